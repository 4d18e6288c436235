/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "journal_record.h"

#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "digest.h"
#include "redact.h"
#include "text.h"

char *journal_record_clean(const char *text)
{
	size_t size = text ? strlen(text) + 1 : 1;
	char *copy = malloc(size);

	if (copy)
		text_clean(copy, size, text, size - 1);
	return copy;
}

char *journal_record_detail(const struct journal_entry *entry)
{
	char *detail = journal_record_clean(entry->detail);

	if (detail)
		redact_text(detail);
	return detail;
}

/* The text may quote a tool or a process name, so it may contain any bytes. */
static json_t *text_value(const char *text)
{
	char *copy = journal_record_clean(text);
	json_t *value = copy ? json_string(copy) : NULL;

	free(copy);
	return value;
}

static void set_text(json_t *record, const char *key, const char *text)
{
	if (text && *text)
		json_object_set_new(record, key, text_value(text));
}

json_t *journal_record_make(const struct journal_entry *entry, const char *node)
{
	char *detail = journal_record_detail(entry);
	json_t *record = json_object();

	json_object_set_new(record, "time", json_real(wall_time()));
	json_object_set_new(record, "boot_ms", json_integer((json_int_t)monotonic_ms()));
	set_text(record, "node", node);
	json_object_set_new(record, "level", json_string(names_level(entry->level)));
	set_text(record, "code", entry->code);
	set_text(record, "problem", entry->problem);
	set_text(record, "service", entry->service);
	set_text(record, "resource", entry->resource);
	set_text(record, "about", entry->about);
	set_text(record, "server", entry->server);
	set_text(record, "start", entry->start);
	set_text(record, "bound", entry->bound);
	json_object_set_new(record, "number", json_integer((json_int_t)entry->number));
	json_object_set_new(record, "text", text_value(entry->text));
	set_text(record, "detail", detail);
	free(detail);
	return record;
}

char *journal_record_line(const json_t *record, size_t *size)
{
	enum { FLAGS = JSON_COMPACT | JSON_REAL_PRECISION(13) };
	size_t length = json_dumpb(record, NULL, 0, FLAGS);
	char *line;

	if (length == 0 || length >= JOURNAL_LINE_SIZE)
		return NULL;
	line = malloc(length + 2);
	if (!line)
		return NULL;
	json_dumpb(record, line, length, FLAGS);
	memcpy(line + length, "\n", 2);
	*size = length + 1;
	return line;
}

/* A NUL byte separates the parts. */
static uint64_t add_part(uint64_t kind, const char *part, size_t length)
{
	return digest_add(digest_add(kind, part, length), "", 1);
}

uint64_t journal_record_kind(const json_t *record)
{
	static const char *const keys[] = {"code", "service", "resource", "about", "server"};
	const char *text = json_string_value(json_object_get(record, "text"));
	uint64_t kind = DIGEST_OF_NOTHING;

	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		const char *value = json_string_value(json_object_get(record, keys[i]));

		kind = add_part(kind, value ? value : "", value ? strlen(value) : 0);
	}
	while (text && *text) {
		size_t length = strcspn(text, " ");

		if (strcspn(text, "0123456789") >= length)
			kind = add_part(kind, text, length);
		text += length + strspn(text + length, " ");
	}
	return kind;
}

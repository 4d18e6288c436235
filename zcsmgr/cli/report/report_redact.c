/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "report_redact.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_shown.h"
#include "program.h"
#include "redact.h"

enum { DUMP_MS = 3000, DUMP_SIZE = 256 * 1024, OPTIONS_SIZE = 1024 };

/* ---- lines ---------------------------------------------------------------------------------- */

/* The "r0.res:12:" with which drbdadm begins an error. The rest quotes the file. */
static size_t place_length(const char *line)
{
	size_t name = strcspn(line, ": \t"), digits;

	if (line[name] != ':' || !memchr(line, '.', name))
		return 0;
	digits = strspn(line + name + 1, "0123456789");
	return digits > 0 && line[name + 1 + digits] == ':' ? name + digits + 2 : 0;
}

static void write_configuration(FILE *out, const char *line)
{
	size_t shown = place_length(line) > 0 ? place_length(line) : config_shown_length(line);

	fprintf(out, "%.*s%s", (int)shown, line, line[shown] ? "..." : "");
}

/* "SOURCE DIRECTORY TYPE OPTIONS 0 0"; any other line stays as it is. */
static void write_mount(FILE *out, const char *line)
{
	char options[OPTIONS_SIZE], shown[OPTIONS_SIZE];
	int from = 0, end = 0;

	sscanf(line, "%*s %*s %*s %n%*s 0 0%n", &from, &end);
	if (end == 0 || line[end] || line[from] != 'r') {
		fputs(line, out);
		return;
	}
	snprintf(options, sizeof(options), "%.*s", (int)strcspn(line + from, " "), line + from);
	config_shown_mount_options(options, shown, sizeof(shown));
	fprintf(out, "%.*s%s 0 0", from, line, shown);
}

/* Earlier daemons logged what a failing alert hook printed, which may be anything. */
static void drop_hook_output(char *line)
{
	static const char before[] = "what it was to tell is kept for a day";
	char *rest = strstr(line, before);

	/* The exit code stands between these words and the output. */
	if (rest && rest[strlen(before)] &&
	    (rest = strstr(rest + strlen(before) + 1, ": ")) != NULL)
		*rest = '\0';
}

/* A secret, or the words that announce it, may have been wrapped onto the next line. */
static void unwrap(char *text)
{
	char *to = text;

	for (const char *from = text; *from; from++) {
		if (from[0] == '\n' && from[1] == ' ')
			from += strspn(from + 1, " ");
		*to++ = *from;
	}
	*to = '\0';
}

static char *redact_lines(enum report_kind kind, char *text)
{
	char *shown = NULL, *line;
	size_t size;
	FILE *out = open_memstream(&shown, &size);

	if (!out)
		return NULL;
	while ((line = strsep(&text, "\n")) != NULL) {
		drop_hook_output(line);
		if (kind == REPORT_CONFIGURATION)
			write_configuration(out, line);
		else if (kind == REPORT_MOUNTS)
			write_mount(out, line);
		else
			fputs(line, out);
		if (text)
			fputc('\n', out);
	}
	fclose(out);
	return shown;
}

/* ---- JSON ----------------------------------------------------------------------------------- */

static void redact_json(json_t *secrets, json_t *json)
{
	const char *key;
	json_t *member;
	size_t index;

	if (json_is_string(json)) {
		char *text = strdup(json_string_value(json));

		if (text) {
			drop_hook_output(text);
			redact_secrets(secrets, text);
		}
		if (!text || json_string_set(json, text) != 0)
			json_string_set(json, "***");
		free(text);
	}
	json_object_foreach(json, key, member)
		redact_json(secrets, member);
	json_array_foreach(json, index, member)
		redact_json(secrets, member);
}

static char *redact_status(json_t *secrets, json_t *status)
{
	/* With the digest and the rest of the file, one could try out the hidden values. */
	json_string_set(json_object_get(json_object_get(status, "config"), "digest"), "...");
	redact_json(secrets, status);
	return json_dumps(status, JSON_INDENT(1) | JSON_REAL_PRECISION(13));
}

/* ---- a part --------------------------------------------------------------------------------- */

/* The shared secret and the arguments of handlers, which errors of drbdadm quote. */
static void add_drbd_secrets(json_t *secrets)
{
	static const char *const argv[] = {"drbdadm", "dump", NULL};
	static char dump[DUMP_SIZE];
	char *rest = dump, *line;

	if (program_read(argv, DUMP_MS, dump, sizeof(dump)) != 0)
		return;
	while ((line = strsep(&rest, "\n")) != NULL) {
		char *hidden = line + config_shown_length(line);
		size_t length;

		if (hidden > line && hidden[-1] == '#')
			continue;
		hidden += strspn(hidden, " \t\"");
		for (length = strlen(hidden); length > 0 && strchr("\";", hidden[length - 1]);)
			hidden[--length] = '\0';
		redact_add_option(secrets, strstr(line, "shared-secret") ? "secret" : "", hidden);
	}
}

char *report_redact(enum report_kind kind, json_t *secrets, char *text)
{
	json_auto_t *status = kind == REPORT_JSON ? json_loads(text, 0, NULL) : NULL;
	char *shown;

	if (kind == REPORT_CONFIGURATION)
		return redact_lines(kind, text);
	add_drbd_secrets(secrets);
	if (status)
		return redact_status(secrets, status);
	if (kind == REPORT_EVENTS)
		unwrap(text);
	shown = redact_lines(kind, text);
	if (shown)
		redact_secrets(secrets, shown);
	return shown;
}

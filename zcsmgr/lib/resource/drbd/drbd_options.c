/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_options.h"

#include <stdio.h>
#include <string.h>

#include "drbd_events.h"

/* One line of a dump: a statement, or the beginning or end of a section. */
struct line {
	const char *text;
	size_t length;	/* without white space around it */
	unsigned depth; /* number of sections around it */
};

struct lines {
	const char *at;
	unsigned depth;
};

enum { DEPTHS = 8 };

static bool next_line(struct lines *lines, struct line *line)
{
	if (!*lines->at)
		return false;
	line->text = lines->at + strspn(lines->at, " \t");
	line->length = strcspn(line->text, "\n");
	lines->at = line->text + line->length + (line->text[line->length] == '\n');
	while (line->length > 0 && strchr(" \t\r", line->text[line->length - 1]))
		line->length--;
	lines->depth -= lines->depth > 0 && line->length == 1 && *line->text == '}';
	line->depth = lines->depth;
	lines->depth += line->length > 0 && line->text[line->length - 1] == '{';
	return true;
}

static bool opens(const struct line *line)
{
	return line->length > 0 && line->text[line->length - 1] == '{';
}

/* Whether the line opens a section of that kind, as "on astapor {" opens one of kind "on". */
static bool is_kind(const struct line *line, const char *kind, size_t length)
{
	return opens(line) && line->length > length && strncmp(line->text, kind, length) == 0 &&
	       line->text[length] == ' ';
}

/*
 * `drbdadm -v dump` repeats options of outer sections in the inner ones, so the innermost sections
 * of that name say what is in force. Returns the line that opens the section around them, such as
 * "connection {"; its text is NULL if the dump has no such section.
 */
static struct line find_scope(const char *dump, const char *section)
{
	struct lines lines = {.at = dump};
	struct line line, around[DEPTHS] = {0}, scope = {0};

	while (next_line(&lines, &line)) {
		if (!opens(&line) || line.depth >= DEPTHS)
			continue;
		around[line.depth] = line;
		if (line.depth == 0 || !is_kind(&line, section, strlen(section)) ||
		    (scope.text && line.depth - 1 <= scope.depth))
			continue;
		scope = around[line.depth - 1];
	}
	return scope;
}

static void take_value(const struct line *line, const char *key, char *value, size_t size)
{
	size_t length = strlen(key);
	const char *text = line->text + length, *end = line->text + line->length;

	if (line->length <= length || strncmp(line->text, key, length) != 0 ||
	    !strchr(" \t;", *text))
		return;
	text += strspn(text, " \t");
	end -= end > text && end[-1] == ';';
	if (text == end)
		snprintf(value, size, "yes");
	else
		snprintf(value, size, "%.*s", (int)(end - text), text);
}

/* Reads the rest of a scope. If it lacks the section, all its options have their defaults. */
static void read_scope(struct lines *lines, unsigned depth, const char *section, const char *key,
		       char *value, size_t size)
{
	bool inside = false;
	struct line line;

	while (next_line(lines, &line) && line.depth > depth) {
		if (line.depth == depth + 1)
			inside = is_kind(&line, section, strlen(section));
		else if (inside && line.depth == depth + 2)
			take_value(&line, key, value, size);
	}
}

/* Unlike other sections, a host's `options` are dumped without those that it inherits. */
static void inherit(const char *dump, const char *section, const char *key, char *value,
		    size_t size)
{
	struct lines lines = {.at = dump};
	struct line line;

	while (next_line(&lines, &line))
		if (line.depth == 0 && is_kind(&line, "resource", strlen("resource")))
			read_scope(&lines, 0, section, key, value, size);
}

bool drbd_option(const char *dump, const char *section, const char *key, unsigned place,
		 char *value, size_t size)
{
	struct lines lines = {.at = dump};
	struct line line, scope = find_scope(dump, section);

	value[0] = '\0';
	if (!scope.text)
		return place == 0;
	while (next_line(&lines, &line)) {
		if (line.depth != scope.depth ||
		    !is_kind(&line, scope.text, strcspn(scope.text, " ")) || place-- > 0)
			continue;
		read_scope(&lines, scope.depth, section, key, value, size);
		if (!*value && strcmp(section, "options") == 0)
			inherit(dump, section, key, value, size);
		return true;
	}
	return false;
}

bool drbd_options_have(const char *dump, const char *key, const char *value)
{
	struct lines lines = {.at = dump};
	struct line line;

	while (next_line(&lines, &line)) {
		char found[64] = "";

		take_value(&line, key, found, sizeof(found));
		if (strcmp(found, value) == 0)
			return true;
	}
	return false;
}

/* Finds the next connection section. Returns its start, and sets *fit to how well its name matches
   node. lines->at is left at its end. */
static const char *next_connection(struct lines *lines, const char *node, int *fit)
{
	char name[CONFIG_NAME_SIZE + 2] = "";
	struct line line;

	while (next_line(lines, &line)) {
		if (!is_kind(&line, "connection", strlen("connection")))
			continue;
		read_scope(lines, line.depth, "net", "_name", name, sizeof(name));
		name[1 + strcspn(name + 1, "\"")] = '\0';
		*fit = drbd_events_name_fit(name + (name[0] == '"'), node);
		return line.text;
	}
	return NULL;
}

bool drbd_options_keep_connection(char *dump, const char *node)
{
	struct lines lines = {.at = dump};
	const char *at, *kept = NULL;
	int fit, best = 0;

	while ((at = next_connection(&lines, node, &fit)) != NULL) {
		if (fit >= best)
			kept = fit > best ? at : NULL;
		best = fit > best ? fit : best;
	}
	lines = (struct lines){.at = dump};
	while (kept && (at = next_connection(&lines, node, &fit)) != NULL)
		if (at != kept)
			memset(dump + (at - dump), ' ', (size_t)(lines.at - at));
	return kept != NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_difference.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_files.h"
#include "config_shown.h"
#include "field.h"
#include "program.h"
#include "text.h"

enum { LINES = 20, LINE_SIZE = 256, OUTPUT_SIZE = 64 * 1024, DIFF_MS = 5000 };

/* Any other word may be a password, in a value or in a comment. */
static size_t key_length(const char *text)
{
	size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz_ \t{}(),;");

	return text[length] == '=' || text[length] == ':' ? length : strspn(text, " \t{}(),;");
}

/* A line of `diff -U0`, which begins with its sign. */
static json_t *describe(const char *line, bool only_keys)
{
	const char *text = line + 1 + strspn(line + 1, " \t");
	size_t length = only_keys ? key_length(text) : config_shown_length(text);
	char shown[LINE_SIZE];

	text_clean(shown, sizeof(shown), text, length);
	return json_sprintf("%c %s%s", line[0], shown, text[length] ? "..." : "");
}

static json_t *lines_of(char *output, bool only_keys)
{
	json_t *lines = json_array();
	unsigned left_out = 0, number = 0;
	char *line;

	while ((line = strsep(&output, "\n")) != NULL) {
		if (number++ < 2 || (line[0] != '-' && line[0] != '+') ||
		    !line[1 + strspn(line + 1, " \t\r")])
			continue; /* the header, a hunk header, or an empty line */
		if (json_array_size(lines) == LINES)
			left_out++;
		else
			json_array_append_new(lines, describe(line, only_keys));
	}
	if (left_out > 0)
		json_array_append_new(lines, json_sprintf("and %u more", left_out));
	return lines;
}

json_t *config_difference(const json_t *here, const json_t *there, bool only_keys)
{
	const char *const argv[] = {"diff", "-a", "-U0", "-", field_text(here, "path"), NULL};
	static char output[OUTPUT_SIZE];
	size_t size;
	char *text = config_files_content(there, &size);
	const struct program program = {.argv = argv,
					.input = text,
					.timeout_ms = DIFF_MS,
					.output = output,
					.output_size = sizeof(output)};
	int code = text ? program_run(&program) : PROGRAM_ERROR;

	free(text);
	return code == 1 ? lines_of(output, only_keys) : json_array(); /* 1: they differ */
}

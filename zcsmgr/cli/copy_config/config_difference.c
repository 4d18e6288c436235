/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_difference.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_files.h"
#include "config_shown.h"
#include "field.h"
#include "program.h"
#include "text.h"

enum { LINES = 20, LINE_SIZE = 256, OUTPUT_SIZE = 64 * 1024, DIFF_MS = 5000 };

/* ---- comments ------------------------------------------------------------------------------- */

/* Returns the end of DRBD's comment "skip { ... }" if one begins there, or else at itself. */
static const char *skip_block(const char *at)
{
	unsigned depth = 0;

	if (strncmp(at, "skip", 4) != 0 || !strchr(" \t\r\n{", at[4]))
		return at;
	for (; *at; at++) {
		if (*at == '{')
			depth++;
		else if (*at == '}' && depth > 0 && --depth == 0)
			return at + 1;
	}
	return at;
}

/* Returns the end of the comment that begins there, or else at itself. */
static const char *skip_comment(const char *at, bool is_libconfig)
{
	const char *end;

	if (*at == '#' || strncmp(at, "//", 2) == 0)
		return at + strcspn(at, "\n");
	if (!is_libconfig)
		return skip_block(at);
	if (strncmp(at, "/*", 2) != 0)
		return at;
	end = strstr(at + 2, "*/");
	return end ? end + 2 : at + strlen(at);
}

/* Overwrites comments with '#'. One line alone does not show that it is in a block comment, where
   an old password can look like a key. */
static void mask_comments(char *text, bool is_libconfig)
{
	bool quoted = false;

	while (*text) {
		const char *end = quoted ? text : skip_comment(text, is_libconfig);

		if (end == text) {
			quoted = *text != '\n' && quoted != (*text == '"');
			text += quoted && text[0] == '\\' && text[1] && text[1] != '\n' ? 2 : 1;
		}
		for (; text < end; text++)
			if (!isspace((unsigned char)*text))
				*text = '#';
	}
}

/* ---- lines ---------------------------------------------------------------------------------- */

/* Any other word may be a password. */
static size_t key_length(const char *text)
{
	size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz_ \t{}(),;");

	return text[length] == '=' || text[length] == ':' ? length : strspn(text, " \t{}(),;");
}

/* number counts from 1. */
static json_t *describe(char sign, const char *file, unsigned long number, bool only_keys)
{
	char text[LINE_SIZE], shown[LINE_SIZE];
	size_t length;

	for (; number > 1 && *file; file++)
		number -= *file == '\n';
	file += strspn(file, " \t");
	snprintf(text, sizeof(text), "%.*s", (int)strcspn(file, "\n"), file);
	length = *text == '#' ? 1 : only_keys ? key_length(text) : config_shown_length(text);
	text_clean(shown, sizeof(shown), text, length);
	return json_sprintf("%c %s%s", sign, shown, text[length] ? "..." : "");
}

/* Takes only line numbers from the output of `diff -U0`, and the text from the masked files. */
static json_t *lines_of(char *output, const char *ours, const char *theirs, bool only_keys)
{
	unsigned long our_line = 0, their_line = 0;
	json_t *lines = json_array();
	unsigned left_out = 0, seen = 0;
	char *line;

	while ((line = strsep(&output, "\n")) != NULL) {
		bool is_ours = line[0] == '+';
		unsigned long number;

		if (strncmp(line, "@@ -", 4) == 0 && strchr(line, '+')) {
			their_line = strtoul(line + 4, NULL, 10);
			our_line = strtoul(strchr(line, '+') + 1, NULL, 10);
		}
		if (seen++ < 2 || (line[0] != '-' && !is_ours))
			continue; /* the header, or a hunk header */
		number = is_ours ? our_line++ : their_line++;
		if (!line[1 + strspn(line + 1, " \t\r")])
			continue;
		if (json_array_size(lines) == LINES)
			left_out++;
		else
			json_array_append_new(lines, describe(line[0], is_ours ? ours : theirs,
							      number, only_keys));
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
	char *ours = config_files_content(here, &size),
	     *theirs = config_files_content(there, &size);
	const struct program program = {.argv = argv,
					.input = theirs,
					.timeout_ms = DIFF_MS,
					.output = output,
					.output_size = sizeof(output)};
	json_t *lines;

	if (ours && theirs && program_run(&program) == 1) { /* 1: they differ */
		mask_comments(ours, only_keys);
		mask_comments(theirs, only_keys);
		lines = lines_of(output, ours, theirs, only_keys);
	} else {
		lines = json_array();
	}
	free(ours);
	free(theirs);
	return lines;
}

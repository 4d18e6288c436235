/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_output.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "redact.h"
#include "text.h"

/* ---- secrets -------------------------------------------------------------------------------- */

static void hide_secrets(const struct fencing_config *fencing, char *output)
{
	bool cut = strlen(output) == AGENT_OUTPUT_SIZE - 1;
	size_t length;

	redact_fencing(fencing, output);
	length = strlen(output);
	if (cut) /* a truncated secret at the end would not have been found */
		output[length > CONFIG_PATH_SIZE ? length - CONFIG_PATH_SIZE : 0] = '\0';
}

/* ---- messages ------------------------------------------------------------------------------- */

/* A Python warning or traceback: a heading, and the indented lines below it. */
static bool is_python_noise(const char *line, bool below)
{
	return (below && isspace((unsigned char)line[0])) || strstr(line, "Warning: ") ||
	       strncmp(line, "Traceback (", 11) == 0;
}

/* Strips the prefix of the fence-agents package, as in "2026-12-22 06:13:34,713 ERROR: Failed:
 * ". */
static const char *message_of(const char *line)
{
	static const char *const labels[] = {"ERROR:", "WARNING:", "root:", " ", "Failed: "};
	const char *message = line + strspn(line, "0123456789-:, ");

	if (strncmp(message, labels[0], 6) != 0 && strncmp(message, labels[1], 8) != 0)
		return line;
	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++)
		if (strncmp(message, labels[i], strlen(labels[i])) == 0)
			message += strlen(labels[i]);
	return message;
}

/* Turns the text into one line of printable characters. */
static void flatten(char *output)
{
	char *to = output;

	for (const char *from = output; *from; from++) {
		if (isgraph((unsigned char)*from))
			*to++ = *from;
		else if (to > output && to[-1] != ' ')
			*to++ = ' ';
	}
	while (to > output && to[-1] == ' ')
		to--;
	*to = '\0';
}

void agent_output_tidy(const struct fencing_config *fencing, char output[AGENT_OUTPUT_SIZE])
{
	char raw[AGENT_OUTPUT_SIZE], *rest = raw, *line;
	const char *before = "";
	bool below = false;

	hide_secrets(fencing, output);
	strcpy(raw, output);
	output[0] = '\0';
	while ((line = strsep(&rest, "\n")) != NULL) {
		const char *message = message_of(line);

		below = is_python_noise(line, below);
		if (below || line[strspn(line, " \t\r")] == '\0' || strcmp(message, before) == 0 ||
		    strcmp(message, "Please use '-h' for usage") == 0)
			continue;
		text_join(output, AGENT_OUTPUT_SIZE, "; ", "%s", message);
		before = message;
	}
	flatten(output);
}

bool agent_output_says_off(const char *line)
{
	size_t length = strlen(line);

	if (length < 3)
		return length == 0;
	return strcasecmp(line + length - 3, "off") == 0 &&
	       (length == 3 || strchr(" :=", line[length - 4])) && !strcasestr(line, "usage");
}

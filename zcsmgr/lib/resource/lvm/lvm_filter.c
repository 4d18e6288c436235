/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lvm_filter.h"

#include <regex.h>
#include <stdio.h>
#include <string.h>

enum { PATTERN_SIZE = 256 };

/* Whether the text of one pattern, "r|^/dev/sd|", matches. Any character may stand for the '|'. */
static bool matches(const char *text, const char *device)
{
	char pattern[PATTERN_SIZE];
	const char *end = text[0] && text[1] ? strrchr(text + 2, text[1]) : NULL;
	regex_t compiled;
	bool found;

	if (!end)
		return false;
	snprintf(pattern, sizeof(pattern), "%.*s", (int)(end - text - 2), text + 2);
	if (regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	found = regexec(&compiled, device, 0, NULL, 0) == 0;
	regfree(&compiled);
	return found;
}

bool lvm_filter_accepts(const char *filter, const char *device)
{
	char text[PATTERN_SIZE];

	/* Patterns are quoted. */
	for (const char *at = strchr(filter, '"'); at; at = strchr(at, '"')) {
		size_t length = strcspn(++at, "\"");

		snprintf(text, sizeof(text), "%.*s", (int)length, at);
		if (matches(text, device))
			return text[0] == 'a';
		at += length + (at[length] == '"');
	}
	return true;
}

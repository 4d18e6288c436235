/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "text.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

size_t text_character(const char *text, size_t left)
{
	const unsigned char *at = (const unsigned char *)text;
	unsigned char least = 0x80, most = 0xbf;
	size_t length;

	if (left == 0)
		return 0;
	length = at[0] < 0x80 ? 1 : at[0] < 0xe0 ? 2 : at[0] < 0xf0 ? 3 : 4;
	if (length == 1)
		return 1;
	if (at[0] < 0xc2 || at[0] > 0xf4 || length > left)
		return 0;
	/* Refuses overlong forms, surrogates, and values above the last code point. */
	if (at[0] == 0xe0)
		least = 0xa0;
	else if (at[0] == 0xed)
		most = 0x9f;
	else if (at[0] == 0xf0)
		least = 0x90;
	else if (at[0] == 0xf4)
		most = 0x8f;
	if (at[1] < least || at[1] > most)
		return 0;
	for (size_t i = 2; i < length; i++)
		if ((at[i] & 0xc0) != 0x80)
			return 0;
	return length;
}

/*
 * Control characters: U+0000 to U+001F, U+007F to U+009F, the line and paragraph separators U+2028
 * and U+2029, and those that change the direction of writing, which can make a text look like
 * another one: U+202A to U+202E, U+2066 to U+2069.
 */
static bool is_control(const char *text, size_t length)
{
	const unsigned char *at = (const unsigned char *)text;

	if (length == 1)
		return iscntrl(at[0]);
	if (length == 2)
		return at[0] == 0xc2 && at[1] < 0xa0;
	return length == 3 && at[0] == 0xe2 &&
	       ((at[1] == 0x80 && at[2] >= 0xa8 && at[2] <= 0xae) ||
		(at[1] == 0x81 && at[2] >= 0xa6 && at[2] <= 0xa9));
}

void text_clean(char *text, size_t size, const char *from, size_t length)
{
	size_t used = 0;

	while (length > 0 && used + 1 < size) {
		size_t character = text_character(from, length);

		if (character == 0 || is_control(from, character)) {
			text[used++] = character == 0 ? '?' : ' ';
			character += character == 0;
		} else if (used + character >= size) {
			break;
		} else {
			memmove(text + used, from, character);
			used += character;
		}
		from += character;
		length -= character;
	}
	text[used] = '\0';
}

void text_append(char *text, size_t size, const char *format, ...)
{
	size_t used = strlen(text);

	text_format_arguments(text + used, size - used, format);
}

void text_join(char *text, size_t size, const char *separator, const char *format, ...)
{
	size_t used;

	if (text[0])
		text_append(text, size, "%s", separator);
	used = strlen(text);
	text_format_arguments(text + used, size - used, format);
}

const char *text_after(const char *text, const char *key)
{
	const char *at = strstr(text, key);

	return at ? at + strlen(key) : "";
}

const char *text_shell_word(const char *word)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+:@,=";
	static char quoted[1024];

	if (*word && word[strspn(word, plain)] == '\0')
		return word;
	snprintf(quoted, sizeof(quoted), "'");
	for (; *word; word++)
		text_append(quoted, sizeof(quoted), *word == '\'' ? "'\\'%c" : "%c", *word);
	text_append(quoted, sizeof(quoted), "'");
	return quoted;
}

enum { LONGEST = 64, FARTHEST = 3 };

/* How many letters must be changed, added or removed to make b of a. */
static unsigned distance(const char *a, const char *b)
{
	unsigned row[LONGEST + 1];
	size_t length = strlen(b);

	if (length > LONGEST || strlen(a) > LONGEST)
		return UINT32_MAX;
	for (size_t i = 0; i <= length; i++)
		row[i] = (unsigned)i;
	for (; *a; a++) {
		unsigned diagonal = row[0]++;

		for (size_t i = 1; i <= length; i++) {
			unsigned best = diagonal + (*a != b[i - 1]);

			if (row[i] + 1 < best)
				best = row[i] + 1;
			if (row[i - 1] + 1 < best)
				best = row[i - 1] + 1;
			diagonal = row[i];
			row[i] = best;
		}
	}
	return row[length];
}

const char *text_nearest(const char *text, const char *const *words)
{
	const char *nearest = NULL;
	unsigned least = FARTHEST + 1;

	for (; *words; words++) {
		unsigned far = distance(text, *words);

		if (far < least && far * 2 <= strlen(text)) {
			least = far;
			nearest = *words;
		}
	}
	return nearest;
}

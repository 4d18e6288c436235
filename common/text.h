/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Handles text that may contain anything: output of tools, file names, mails, other machines. */
#ifndef ZCSMGR_TEXT_H
#define ZCSMGR_TEXT_H

#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

/* The length of the UTF-8 character at text, which has `left` more bytes; 0: it is not valid. */
size_t text_character(const char *text, size_t left);

/*
 * Copies text and makes it harmless: it cannot control a terminal or begin a new line in a log, and
 * is valid UTF-8, as JSON must be. At most size - 1 bytes are written, cut between characters. The
 * result is never longer than the original, so text and from may be the same.
 */
void text_clean(char *text, size_t size, const char *from, size_t length);

/* Writes the arguments after `format` as snprintf() would. Only for a function with `...`, which no
   other function can read. */
#define text_format_arguments(text, size, format)                                                  \
	do {                                                                                       \
		va_list arguments;                                                                 \
                                                                                                   \
		va_start(arguments, format);                                                       \
		vsnprintf(text, size, format, arguments);                                          \
		va_end(arguments);                                                                 \
	} while (0)

/* Adds to the end of a text, as printf() would write it; what does not fit is cut off. */
void text_append(char *text, size_t size, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The same for the next part of a list: the separator comes before it unless the text is empty. */
void text_join(char *text, size_t size, const char *separator, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* A word as it must be typed in a shell. The result is valid until the next call. */
const char *text_shell_word(const char *word);

/* What follows the first occurrence of key; "" if there is none. */
const char *text_after(const char *text, const char *key);

/* Returns the word closest to text, in which at most half of the letters differ, or NULL. words
 * ends with NULL. */
const char *text_nearest(const char *text, const char *const *words);

#endif

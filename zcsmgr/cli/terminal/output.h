/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints text for people: in colour, wrapped to the terminal, without control characters. */
#ifndef ZCSMGR_CLI_OUTPUT_H
#define ZCSMGR_CLI_OUTPUT_H

#include <stddef.h>
#include <stdio.h>

#include "cli.h"

enum output_style {
	OUTPUT_PLAIN,
	OUTPUT_BOLD,
	OUTPUT_GOOD,
	OUTPUT_WARNING,
	OUTPUT_ERROR,
};

/* Makes both streams line-buffered; call it before any output. Otherwise the output of two programs
 * could be interleaved over a slow connection. */
void output_begin(void);

void output_open(enum cli_color color);

/* The number of characters of a UTF-8 text. */
size_t output_columns(const char *text);

/*
 * Writes the text in a style. Control characters become spaces, so that text of a driver or of
 * another machine can neither control the terminal nor break a line.
 */
void output_text(FILE *out, enum output_style style, const char *text);

/* The same, wrapped to the width of the terminal. The cursor is at column `at` before; all lines
   but the first are indented by `indent`. Ends the last line. */
void output_wrap(FILE *out, enum output_style style, const char *text, size_t at, size_t indent);

/* Writes a paragraph as output_wrap() does; if it is indented, further lines are so by two more. */
void output_say(FILE *out, enum output_style style, int indent, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* False after an error, which it has printed: a full disk or a closed pipe must not look
   like success to a script. */
bool output_written(void);

/* Writes "zcsmgr: ..." to standard error. */
void output_error(const char *format, ...) __attribute__((format(printf, 1, 2)));

enum { OUTPUT_DURATION_SIZE = 32 };

/* "0.4 s", "12 s", "3 min 20 s", "2 h 13 min", "5 d 3 h"; returns text. */
const char *output_duration(char text[OUTPUT_DURATION_SIZE], double seconds);

/* The duration since a wall-clock time, which is 0 if that lies in the future; returns text. */
const char *output_age(char text[OUTPUT_DURATION_SIZE], double when);

enum { OUTPUT_FOR_SIZE = OUTPUT_DURATION_SIZE + 8 };

/* ", for 12 s", or nothing if it is less than a second; returns text. */
const char *output_for(char text[OUTPUT_FOR_SIZE], double seconds);

/* The style for a level of control.h: "info", "notice", "warning", "error". */
enum output_style output_level(const char *level);

/* Ends a question on standard error with [y/N], and reads the answer. */
bool output_agrees(void);

#endif

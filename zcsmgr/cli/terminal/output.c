/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "output.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "clocks.h"
#include "control.h"
#include "text.h"

enum {
	WIDTH_LEAST = 60,
	WIDTH_MOST = 100,
	COMMAND_MOST = 50, /* a longer command in a text may be broken */
};

/* Set once by output_open(). */
static bool colored, errors_colored;
static size_t width = WIDTH_MOST;

void output_begin(void)
{
	static char lines[CONTROL_LINE_SIZE], errors[BUFSIZ];

	setvbuf(stdout, lines, _IOLBF, sizeof(lines));
	setvbuf(stderr, errors, _IOLBF, sizeof(errors));
}

static bool wants_color(enum cli_color color, int fd)
{
	const char *no_color = getenv("NO_COLOR");

	if (color != CLI_COLOR_AUTO)
		return color == CLI_COLOR_ALWAYS;
	return isatty(fd) && !(no_color && *no_color);
}

void output_open(enum cli_color color)
{
	struct winsize size;

	colored = wants_color(color, STDOUT_FILENO);
	errors_colored = wants_color(color, STDERR_FILENO);
	if ((ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ||
	     ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0) &&
	    size.ws_col > 0)
		width = size.ws_col < WIDTH_LEAST  ? WIDTH_LEAST
			: size.ws_col > WIDTH_MOST ? WIDTH_MOST
						   : size.ws_col;
}

/* Bytes within a UTF-8 character do not count. */
static size_t count_columns(const char *text, size_t size)
{
	size_t columns = 0;

	for (size_t i = 0; i < size; i++)
		columns += ((unsigned char)text[i] & 0xc0) != 0x80;
	return columns;
}

size_t output_columns(const char *text)
{
	return count_columns(text, strlen(text));
}

static void put(FILE *out, const char *text, size_t size)
{
	while (size > 0) {
		size_t length = text_character(text, size);
		char shown[5];

		length += length == 0;
		text_clean(shown, sizeof(shown), text, length);
		fputs(shown, out);
		text += length;
		size -= length;
	}
}

static const char *begin(FILE *out, enum output_style style)
{
	static const char *const codes[] = {"", "\033[1m", "\033[32m", "\033[33m", "\033[1;31m"};

	return (out == stderr ? errors_colored : colored) ? codes[style] : "";
}

static const char *end(FILE *out, enum output_style style)
{
	return *begin(out, style) ? "\033[0m" : "";
}

void output_text(FILE *out, enum output_style style, const char *text)
{
	fputs(begin(out, style), out);
	put(out, text, strlen(text));
	fputs(end(out, style), out);
}

/* Up to the next space. A command in `backticks` stays in one piece, so that it can be copied. */
static size_t word_length(const char *text)
{
	size_t length = strcspn(text, " \n\t");
	const char *quote = memchr(text, '`', length);
	const char *end = quote ? strchr(quote + 1, '`') : NULL;

	if (!end || end - quote > COMMAND_MOST || (size_t)(end - text) < length)
		return length;
	return (size_t)(end - text) + strcspn(end, " \n\t");
}

void output_wrap(FILE *out, enum output_style style, const char *text, size_t at, size_t indent)
{
	bool first = true;

	fputs(begin(out, style), out);
	while (*text) {
		size_t length = word_length(text), columns = count_columns(text, length);

		if (!first && at + 1 + columns > width) {
			fprintf(out, "\n%*s", (int)indent, "");
			at = indent;
			first = true;
		}
		if (!first && length > 0) {
			fputc(' ', out);
			at++;
		}
		put(out, text, length);
		at += columns;
		first = first && length == 0;
		text += length;
		text += strspn(text, " \n\t");
	}
	fprintf(out, "%s\n", end(out, style));
}

void output_say(FILE *out, enum output_style style, int indent, const char *format, ...)
{
	char text[2048];

	text_format_arguments(text, sizeof(text), format);
	fprintf(out, "%*s", indent, "");
	output_wrap(out, style, text, (size_t)indent, (size_t)(indent ? indent + 2 : 0));
}

bool output_written(void)
{
	if (fflush(stdout) == 0 && !ferror(stdout))
		return true;
	output_error("cannot write to standard output; the output is incomplete");
	return false;
}

void output_error(const char *format, ...)
{
	char text[1024];

	text_format_arguments(text, sizeof(text), format);
	fputs("zcsmgr: ", stderr);
	put(stderr, text, strlen(text));
	fputc('\n', stderr);
}

const char *output_duration(char text[OUTPUT_DURATION_SIZE], double seconds)
{
	/* NaN and absurdly large values count as 0. */
	unsigned long long whole = seconds >= 0 && seconds < 1e15 ? (unsigned long long)seconds : 0;

	if (whole < 10)
		snprintf(text, OUTPUT_DURATION_SIZE, "%.1f s", seconds >= 0 ? seconds : 0.0);
	else if (whole < 60)
		snprintf(text, OUTPUT_DURATION_SIZE, "%llu s", whole);
	else if (whole < 3600)
		snprintf(text, OUTPUT_DURATION_SIZE, "%llu min %llu s", whole / 60, whole % 60);
	else if (whole < 86400)
		snprintf(text, OUTPUT_DURATION_SIZE, "%llu h %llu min", whole / 3600,
			 whole / 60 % 60);
	else
		snprintf(text, OUTPUT_DURATION_SIZE, "%llu d %llu h", whole / 86400,
			 whole / 3600 % 24);
	return text;
}

const char *output_age(char text[OUTPUT_DURATION_SIZE], double when)
{
	double seconds = wall_time() - when;

	return output_duration(text, seconds > 0 ? seconds : 0);
}

const char *output_for(char text[OUTPUT_FOR_SIZE], double seconds)
{
	char duration[OUTPUT_DURATION_SIZE];

	text[0] = '\0';
	if (seconds >= 1)
		snprintf(text, OUTPUT_FOR_SIZE, ", for %s", output_duration(duration, seconds));
	return text;
}

enum output_style output_level(const char *level)
{
	if (strcmp(level, "error") == 0)
		return OUTPUT_ERROR;
	if (strcmp(level, "warning") == 0)
		return OUTPUT_WARNING;
	return OUTPUT_PLAIN;
}

bool output_agrees(void)
{
	char line[16];

	fputs(" [y/N] ", stderr);
	fflush(stderr);
	if (!fgets(line, sizeof(line), stdin))
		return false;
	return strcasecmp(line, "y\n") == 0 || strcasecmp(line, "yes\n") == 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "html.h"

#include <stdarg.h>
#include <stdbool.h>
#include <string.h>
#include <time.h>

#include "text.h"

static void write_text(FILE *out, const char *text, size_t size)
{
	while (size > 0) {
		size_t length = text_character(text, size);
		char clean[5];

		length += length == 0;
		text_clean(clean, sizeof(clean), text, length);
		switch (clean[0]) {
		case '<':
		case '>':
		case '&':
		case '"':
		case '\'':
			fprintf(out, "&#%d;", clean[0]);
			break;
		default:
			fputs(clean, out);
		}
		text += length;
		size -= length;
	}
}

static void write_sentence(FILE *out, const char *text)
{
	const char *begin, *end;

	while ((begin = strchr(text, '`')) != NULL && (end = strchr(begin + 1, '`')) != NULL) {
		write_text(out, text, (size_t)(begin - text));
		fputs("<code>", out);
		write_text(out, begin + 1, (size_t)(end - begin - 1));
		fputs("</code>", out);
		text = end + 1;
	}
	write_text(out, text, strlen(text));
}

void html_write(FILE *out, const char *markup, ...)
{
	va_list texts;

	va_start(texts, markup);
	for (const char *next; (next = strstr(markup, "%s")) != NULL; markup = next + 2) {
		fwrite(markup, 1, (size_t)(next - markup), out);
		write_sentence(out, va_arg(texts, const char *));
	}
	va_end(texts);
	fputs(markup, out);
}

const char *html_class(enum output_style style)
{
	static const char *const classes[] = {
		[OUTPUT_PLAIN] = "plain",     [OUTPUT_BOLD] = "plain",	[OUTPUT_GOOD] = "good",
		[OUTPUT_WARNING] = "warning", [OUTPUT_ERROR] = "error",
	};

	return classes[style];
}

const char *html_moment(char text[HTML_MOMENT_SIZE], double when)
{
	time_t then = (time_t)when, now = time(NULL);
	struct tm local, today;
	bool same_day = localtime_r(&then, &local) && localtime_r(&now, &today) &&
			local.tm_yday == today.tm_yday && local.tm_year == today.tm_year;

	strftime(text, HTML_MOMENT_SIZE, same_day ? "%H:%M:%S" : "%Y-%m-%d %H:%M:%S", &local);
	return text;
}

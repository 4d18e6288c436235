/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "screen.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "clocks.h"

enum {
	ROWS = 512,
	MARK = 2, /* columns at the left */
	MARKED_MS = 10 * 1000,
};

struct row {
	char *words; /* with its subject; identifies the row */
	char *text;
	size_t lines;
	uint64_t changed_ms; /* 0: it was there from the beginning */
};

struct picture {
	struct row rows[ROWS];
	unsigned count;
};

struct screen {
	struct picture next, shown;
	bool began; /* there is an earlier picture */
};

struct screen *screen_open(void)
{
	return isatty(STDOUT_FILENO) ? calloc(1, sizeof(struct screen)) : NULL;
}

static void clear(struct picture *picture)
{
	for (unsigned i = 0; i < picture->count; i++) {
		free(picture->rows[i].words);
		free(picture->rows[i].text);
	}
	picture->count = 0;
}

void screen_close(struct screen *screen)
{
	clear(&screen->next);
	clear(&screen->shown);
	free(screen);
}

void screen_begin(struct screen *screen)
{
	clear(&screen->next);
}

/* ---- rows ----------------------------------------------------------------------------------- */

static uint64_t when_changed(const struct screen *screen, const char *words)
{
	for (unsigned i = 0; i < screen->shown.count; i++)
		if (strcmp(screen->shown.rows[i].words, words) == 0)
			return screen->shown.rows[i].changed_ms;
	return screen->began ? monotonic_ms() : 0;
}

/* Returns an allocated text; NULL: no memory. */
static char *wrap(enum output_style style, int indent, const char *words, const char *running)
{
	char *text = NULL, *whole = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (out && asprintf(&whole, "%s%s", words, running) >= 0) {
		fprintf(out, "%*s", indent, "");
		output_wrap(out, style, whole, (size_t)(MARK + indent),
			    (size_t)(MARK + indent + 2));
		free(whole);
	}
	if (out)
		fclose(out);
	return text;
}

void screen_row(struct screen *screen, const char *about, enum output_style style, int indent,
		const char *words, const char *running)
{
	struct row *row = &screen->next.rows[screen->next.count];

	if (screen->next.count == ROWS || asprintf(&row->words, "%s\n%s", about, words) < 0)
		return;
	row->text = wrap(style, indent, words, running);
	if (!row->text) {
		free(row->words);
		return;
	}
	row->changed_ms = when_changed(screen, row->words);
	row->lines = 0;
	for (const char *at = row->text; (at = strchr(at, '\n')) != NULL; at++)
		row->lines++;
	screen->next.count++;
}

void screen_gap(struct screen *screen)
{
	screen_row(screen, "", OUTPUT_PLAIN, 0, "", "");
}

/* ---- the terminal --------------------------------------------------------------------------- */

/* The last line is where the cursor stays. */
static size_t room(void)
{
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0)
		return SIZE_MAX;
	return size.ws_row - 1u;
}

static size_t height(const struct picture *picture)
{
	size_t lines = 0;

	for (unsigned i = 0; i < picture->count; i++)
		lines += picture->rows[i].lines;
	return lines;
}

bool screen_fits(const struct screen *screen)
{
	return height(&screen->next) <= room();
}

static void show_row(const struct row *row, uint64_t now_ms)
{
	bool marked = row->changed_ms > 0 && now_ms - row->changed_ms < MARKED_MS;
	const char *line = row->text;

	output_text(stdout, OUTPUT_BOLD, marked && *line != '\n' ? "> " : "  ");
	while (*line) {
		size_t length = strcspn(line, "\n");

		/* Overwritten line by line: clearing the screen first would make it flicker. */
		printf("%.*s\033[K\n", (int)length, line);
		line += length + 1;
	}
}

void screen_show(struct screen *screen)
{
	size_t lines = height(&screen->next), most = room();
	uint64_t now_ms = monotonic_ms();
	unsigned first = 0;

	for (; first < screen->next.count && lines > most; first++)
		lines -= screen->next.rows[first].lines;
	fputs(screen->began ? "\033[H" : "\033[H\033[2J", stdout);
	for (unsigned i = first; i < screen->next.count; i++)
		show_row(&screen->next.rows[i], now_ms);
	fputs("\033[J", stdout);
	clear(&screen->shown);
	screen->shown = screen->next;
	screen->next.count = 0;
	screen->began = true;
}

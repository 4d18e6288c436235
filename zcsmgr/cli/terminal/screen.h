/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A terminal display that is redrawn in place. A row whose text has changed is marked for a while.
 */
#ifndef ZCSMGR_CLI_SCREEN_H
#define ZCSMGR_CLI_SCREEN_H

#include <stdbool.h>

#include "output.h"

struct screen;

/* NULL: standard output is no terminal. */
struct screen *screen_open(void);
void screen_close(struct screen *screen);

/* Begins the next picture, or restarts the current one. */
void screen_begin(struct screen *screen);

/* Adds a row, wrapped if it is long. `about` distinguishes rows with the same words. `running`
 * follows the words, and does not count as a change: a time, a percentage. */
void screen_row(struct screen *screen, const char *about, enum output_style style, int indent,
		const char *words, const char *running);

void screen_gap(struct screen *screen);

/* Whether all rows until now have room on the terminal. */
bool screen_fits(const struct screen *screen);

/* Shows the picture. If there is not room for all, the first rows are left out. */
void screen_show(struct screen *screen);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows the progress of a command on standard error. A step gets one line, when it has ended;
   until then a terminal shows it beside the elapsed time. */
#ifndef ZCSMGR_CLI_PROGRESS_H
#define ZCSMGR_CLI_PROGRESS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"

struct progress {
	uint64_t begin_ms, heard_ms;
	bool ticking; /* the terminal shows the elapsed time in a line that has not ended */
	bool move_requested;
	struct {
		const char *verb; /* "starting" or "stopping"; NULL: it has ended */
		char service[CONFIG_NAME_SIZE], resource[CONFIG_NAME_SIZE];
	} step; /* the last one that began */
};

void progress_begin(struct progress *progress);

/* Shows an event, unless it is internal or only begins a step. */
void progress_show(struct progress *progress, const json_t *record);

/* Shows the step that is still running, for a command that stops waiting. */
void progress_give_up(struct progress *progress);

/* Shows the elapsed time, if nothing else was shown for two seconds. */
void progress_tick(struct progress *progress);

/* Wipes the elapsed time; before anything else is printed. */
void progress_clear(struct progress *progress);

#endif

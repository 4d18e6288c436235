/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Polls the status until a condition holds, and shows new events of this node meanwhile. */
#ifndef ZCSMGR_CLI_AWAIT_H
#define ZCSMGR_CLI_AWAIT_H

#include <jansson.h>

#include "cli.h"
#include "progress.h"

struct await {
	const struct cli_options *options;
	struct progress progress; /* all deadlines count from its begin_ms */
	uint64_t shown_ms;	  /* events up to this time have been shown */
};

enum await_result { AWAIT_NOT_YET, AWAIT_REACHED, AWAIT_NEVER };
enum { AWAIT_SIZE = 768 };

/* Checks the status (STATUS in control.h). Unless the condition holds, text says what is missing.
 */
typedef enum await_result await_check_fn(const void *data, const json_t *status,
					 char text[AWAIT_SIZE]);

/* From this call on, Ctrl-C ends the command with a note that the operation continues. */
void await_begin(struct await *await, const struct cli_options *options);

/* Ctrl-C calls the function before it ends the command. It runs in a signal handler. */
void await_at_interrupt(void (*function)(void));

/*
 * CLI_DONE: the condition holds. CLI_FAILED: it never will. CLI_TIMEOUT: not within --timeout, or
 * usual_ms without that option. Then text says what is missing; if it is empty, an error was
 * printed.
 */
enum cli_exit await_until(struct await *await, await_check_fn *check, const void *data,
			  long usual_ms, char text[AWAIT_SIZE]);

/* Returns the newest events of this node; limit 0: all. NULL: as client_open(). */
json_t *await_events(const struct cli_options *options, int limit, enum cli_exit *failure);

#endif

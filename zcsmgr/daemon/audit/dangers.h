/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the findings of `zcsmgr check` that can lose data up to date, between the comparisons.
 *
 * zcsmgr-check runs those checks for one service at a time, and names the files that it has read.
 * They run again when such a file or the mount table changes, and when the service has started or
 * stopped here. They never run while it starts or stops on any node. An idle node forks nothing,
 * except while an error is shown: a fix such as a server's reload changes no file.
 *
 * Each node sends its findings in its report (node_report.h), so every status shows them, beside
 * those of quorum_settings.h. docs/dev/check-errors.md lists them.
 */
#ifndef ZCSMGR_DANGERS_H
#define ZCSMGR_DANGERS_H

#include "changes.h"
#include "comparison.h"

struct dangers_service {
	uint64_t due_ms;  /* of the next check; 0: none is needed */
	uint8_t state;	  /* the service's state on this node, as bits of dangers.c */
	uint8_t failures; /* checks in a row that could not read everything */
};

struct dangers {
	const struct context *context;
	struct comparison *comparison;
	struct changes changes;
	struct dangers_service services[CONFIG_SERVICES];
	json_t *found;	  /* {SERVICE: [finding]} */
	json_t *findings; /* all of them in one array, for this node's report; NULL: none */
	bool is_running, is_paused;
	int checked; /* the service of the running check; CORE_NONE: its result is void */
	struct comparison_output output;
	struct timer timer;
};

void dangers_open(struct dangers *dangers, const struct context *context,
		  struct comparison *comparison);
/* Call after each step of the core. Schedules the checks, and shows all nodes' findings. */
void dangers_follow(struct dangers *dangers, const struct situation *situation);
/* Call while a preflight check runs, which could time out beside these checks on a slow node. A
   check that is running is cancelled, and repeated after the pause. */
void dangers_pause(struct dangers *dangers, bool is_paused);
/* Checks all services now, as for `zcsmgr check`. */
void dangers_recheck(struct dangers *dangers);
/* Call when another configuration is in force. */
void dangers_reloaded(struct dangers *dangers);
/* Call after the worker has ended. */
void dangers_close(struct dangers *dangers);

#endif

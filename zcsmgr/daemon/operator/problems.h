/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Every warning and error of `zcsmgr status` is an event when it begins (PROBLEM) and when it ends
 * (PROBLEM_ENDED), so that alerts report it. The list is compared about once a second, during steps
 * that the daemon makes anyway. A change counts when it has lasted PROBLEMS_HOLD_MS. There is no
 * PROBLEM event if another event has already reported the same topic (topics.h). While a
 * service is not running or frozen, each new cause is another PROBLEM event.
 *
 * Planned work is no alarm. After a node has left cleanly, or has announced a restart of its
 * daemon, what its absence causes is logged as a notice; so is every problem while this daemon is
 * starting. Such a grace period ends when its problems are gone, when a node is lost, or at its
 * limit. What remains then is logged again, at its own level.
 */
#ifndef ZCSMGR_PROBLEMS_H
#define ZCSMGR_PROBLEMS_H

#include "overview.h"

enum { PROBLEMS_HOLD_MS = 5000 };

struct problems {
	const struct context *context;
	struct overview *overview;
	const struct core_update *update;
	struct problem *open; /* a list */
	uint64_t scanned_ms;  /* 0: never */
	struct grace {
		uint64_t limit_ms;  /* 0: there is no grace period */
		uint64_t needed_ms; /* when it last covered a problem */
	} starting, absence;
	uint64_t restart_ms; /* when another daemon announced its restart; 0: none is due */
	bool shutting_down;
	struct timer timer; /* runs only while the daemon makes no steps */
};

/* To be called after each step. */
void problems_follow(struct problems *problems);
/* To be called before each event is logged. Returns the level to log it with. */
enum reason_level problems_weigh(struct problems *problems, const char *code,
				 enum reason_level level);
/* Another daemon has announced its restart. */
void problems_expect_restart(struct problems *problems);
/* This daemon has begun to shut down. */
void problems_expect_shutdown(struct problems *problems);
void problems_close(struct problems *problems);

#endif

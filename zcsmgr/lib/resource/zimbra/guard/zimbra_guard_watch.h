/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The monitor's part of zimbra_guard.h. It waits for changes of Zimbra's settings, data directories
 * and mounts, and polls the running MariaDB. Only after a change does it start a child, which
 * examines and repairs. So the monitor neither forks while idle, nor hangs on a disk.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_GUARD_WATCH_H
#define ZCSMGR_RESOURCE_ZIMBRA_GUARD_WATCH_H

#include <poll.h>

#include "forked.h"
#include "zimbra_guard.h"

enum { ZIMBRA_GUARD_FDS = 3 };

/* All times are 0 while there is none. */
struct zimbra_guard_watch {
	struct driver_context *context; /* NULL: there is nothing to guard */
	int inotify, mounts;
	uint64_t due_ms;		   /* of the next zimbra_guard_watch_advance() */
	struct zimbra_guard_result result; /* of the last examination */
	const char *problem;		   /* for the status; "": there is none */

	struct forked child;
	uint64_t child_began_ms;
	bool was_paused;      /* the last child was not allowed to repair */
	uint64_t changed_ms;  /* the first change that no child has begun to examine */
	uint64_t examines_ms; /* the first change that the child examines */
	uint64_t safe_ms;     /* see zimbra_guard_request */
	uint64_t retry_due_ms;
	uint32_t retry_pause_ms;

	struct zimbra_mariadb mariadb;
	uint64_t mariadb_digest;
	uint64_t ask_due_ms;
	uint64_t silent_ms; /* since when MariaDB has not answered */
};

void zimbra_guard_watch_open(struct zimbra_guard_watch *guard, struct driver_context *context);

void zimbra_guard_watch_fds(const struct zimbra_guard_watch *guard,
			    struct pollfd fds[ZIMBRA_GUARD_FDS]);

/* Call after each poll() of those descriptors, and at due_ms at the latest. Returns whether the
   problem may have changed. */
bool zimbra_guard_watch_advance(struct zimbra_guard_watch *guard,
				const struct pollfd fds[ZIMBRA_GUARD_FDS]);

/* Call when the servers answer again: what has failed without them is retried at once. */
void zimbra_guard_watch_recovered(struct zimbra_guard_watch *guard);

#endif

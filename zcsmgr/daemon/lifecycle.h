/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Signals, and what the service manager is told.
 *
 *	SIGTERM, SIGINT  hand the services over to other nodes, say goodbye, end. A second signal
 *			 changes nothing: impatience must not interrupt a hand-over
 *	SIGUSR1		 end at once and leave the services running (restart, upgrade), even in the
 *			 middle of a hand-over
 *	SIGUSR2		 switch the debug log on or off
 *	SIGHUP		 `zcsmgr reload`
 *
 * The service manager is told READY when it is known what runs on this node, but after 10 s at the
 * latest: a host must boot without corosync.
 */
#ifndef ZCSMGR_LIFECYCLE_H
#define ZCSMGR_LIFECYCLE_H

#include <stdbool.h>
#include <stdint.h>

#include "timer.h"

struct daemon;

struct lifecycle {
	bool ready;
	uint64_t started_ms;
	/* Until then the service manager is asked to be patient; 0: the daemon is not ending. */
	uint64_t ending_until_ms;
	struct timer announcing; /* runs while a restart waits for its announcement */
	struct timer pulse;
};

int lifecycle_open(struct daemon *daemon);
/* To be called when something has happened: tells the service manager. */
void lifecycle_tell(struct daemon *daemon);
/* The message {"restart": true} of comparison.h has come: that daemon is about to end, and leaves
 * its services running. */
void lifecycle_take_restart(struct daemon *daemon, uint32_t sender);
void lifecycle_close(struct daemon *daemon);

#endif

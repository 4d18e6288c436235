/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Signals, and notifications to the service manager.
 *
 *   SIGTERM, SIGINT  move the services to other nodes, leave the cluster, exit. A second signal
 *                    is ignored, so that it cannot interrupt the switchover
 *   SIGUSR1          exit at once and leave the services running (restart, upgrade), even in the
 *                    middle of a switchover
 *   SIGUSR2          turn the debug log on or off
 *   SIGHUP           `zcsmgr reload`
 *
 * READY is sent when the probes of this node are done, but after 10 s at most: a host must be able
 * to boot without Corosync.
 */
#ifndef ZCSMGR_LIFECYCLE_H
#define ZCSMGR_LIFECYCLE_H

#include <stdbool.h>
#include <stdint.h>

#include "timer.h"

struct daemon;

struct lifecycle {
	bool ready;
	bool hands_over; /* the daemon is being stopped, not restarted */
	uint64_t started_ms;
	/* The stop timeout is extended until this time; 0: not shutting down. */
	uint64_t ending_until_ms;
	struct timer announcing; /* runs while a restart waits for its announcement */
	struct timer pulse;
};

int lifecycle_open(struct daemon *daemon);
/* Call after any change. Updates the service manager's status. */
void lifecycle_tell(struct daemon *daemon);
/* Handles the message {"restart": true} of comparison.h: the sender is about to exit and leaves its
 * services running. */
void lifecycle_take_restart(struct daemon *daemon, uint32_t sender);
void lifecycle_close(struct daemon *daemon);

#endif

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

#include "commands.h"
#include "debug_log.h"
#include "overview.h"
#include "problems.h"

struct lifecycle {
	const struct context *context;
	const struct overview *overview;
	const struct core_update *update;
	struct problems *problems;
	struct debug_log *debug_log;
	struct commands *commands;
	bool ready;
	bool hands_over; /* the daemon is being stopped, not restarted */
	uint64_t started_ms;
	/* The stop timeout is extended until this time; 0: not shutting down. */
	uint64_t ending_until_ms;
	struct timer announcing; /* runs while a restart waits for its announcement */
	struct timer pulse;
};

int lifecycle_open(struct lifecycle *lifecycle);
/* Call after any change. Updates the service manager's status. */
void lifecycle_notify(struct lifecycle *lifecycle);
/* Handles PEER_RESTART. */
void lifecycle_receive_restart(struct lifecycle *lifecycle, uint32_t sender);
void lifecycle_close(struct lifecycle *lifecycle);

#endif

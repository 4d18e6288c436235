/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Probes which of Zimbra's servers answer during a start, and reports that to the daemon. A probe
 * keeps its connection between calls: on a host that is busy with the start, answers take time.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PROGRESS_H
#define ZCSMGR_RESOURCE_ZIMBRA_PROGRESS_H

#include "driver.h"
#include "start_progress.h"
#include "zimbra_recovery.h"
#include "zimbra_servers.h"

struct zimbra_progress {
	struct driver_context *context;
	uint32_t enabled;
	bool quiet;			  /* the states of the servers are not reported */
	bool lost_ldap;			  /* no LDAP server answered at some time */
	uint32_t in_state[SERVER_STATES]; /* the set of servers in each state */
	uint64_t probed_ms[ZIMBRA_SERVERS];
	struct zimbra_recovery recovery;
};

/* Reports the enabled servers as waiting. There is one progress at a time. */
void zimbra_progress_begin(struct zimbra_progress *progress, struct driver_context *context);
void zimbra_progress_end(struct zimbra_progress *progress);

/* If the start began without a list of services, reads the one that zmcontrol has written since.
   Those servers are not reported, because nobody saw when they came up. */
void zimbra_progress_catch_up(struct zimbra_progress *progress);

void zimbra_progress_set(struct zimbra_progress *progress, uint32_t set, enum server_state state);

/* Takes a few milliseconds. The servers of the set that answer become SERVER_UP. During a crash
   recovery it moves the deadline (zimbra_recovery.h). */
void zimbra_progress_probe(struct zimbra_progress *progress, uint32_t set);

/* Probes until all enabled servers of the set are up, or until end_ms. Returns whether they are. */
bool zimbra_progress_await(struct zimbra_progress *progress, uint32_t set, uint64_t end_ms);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCE_RACE_H
#define ZCSMGR_CORE_FENCE_RACE_H

#include "model.h"

/* The peer is missing in Corosync's ring from now on. seen: this daemon saw it leave. */
void fence_race_begin(struct core *core, int peer, bool seen);
/* Runs in each step while the peer is missing. */
void fence_race_advance(struct core *core, int peer);
/* A status request to the peer's fence device has ended. After a failure, the outage lasts at least
 * `retry_ms` more, until the next request. */
void fence_race_queried(struct core *core, int peer, bool ok, enum core_probe probe,
			uint64_t retry_ms);
/* Whether this node lacks its quorum, the gateway or its carrier, and so fences nobody now. */
bool fence_race_is_cut_off(const struct core *core, int peer);
/* When this node may power off a peer whose fencing has been due since `due_ms`. */
uint64_t fence_race_start_ms(const struct core *core, int peer, uint64_t due_ms);
/* When that request must have reached the fence device; 0: there is no limit. */
uint64_t fence_race_deadline_ms(const struct core *core, int peer, uint64_t due_ms);
/* `corosync_grace`, as it applies to that peer. */
uint64_t fence_race_grace_ms(const struct core *core, int peer);
/* This node counts as cut off until now, so its delay starts again (rule 4). */
void fence_race_restart(struct core *core, int peer);

#endif

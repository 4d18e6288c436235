/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PLEDGE_H
#define ZCSMGR_CORE_PLEDGE_H

#include "model.h"

/* A state was delivered: updates our notes from what the active node reports. */
void pledge_heard(struct core *core);
/* Gives the pledge if this node is active, and ends it if it could not be kept. */
void pledge_advance(struct core *core, struct service *service);
/* Ends the pledge before this node writes alone. False: the other nodes have not removed their
   notes yet. */
bool pledge_is_over(struct core *core, struct service *service);
/* The node whose note we are waiting to see removed; CORE_NONE: we do not wait. */
int pledge_awaits(const struct core *core, const struct service *service);
/* Whether the DRBD peer is lost and has not written alone, so that our replica is as new. */
bool pledge_is_kept(const struct core *core, const struct service *service);
/* The lease and the watchdog timeout of that lost peer, if it was the active node. */
bool pledge_lease(const struct core *core, const struct service *service, uint32_t *lease_ms,
		  uint32_t *watchdog_ms);
/* Our own acquire raises the epoch, but does not outdate our replica. */
void pledge_acquired(struct core *core, struct service *service, uint64_t epoch);

/* Our part in the pledge, for our state message. */
struct pledge pledge_report(const struct core *core, const struct service *service);
/* Forgets that a pledge proved the replicas equal when this node acquired the service. */
void pledge_forget_equal(struct service *service);

#endif

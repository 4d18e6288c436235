/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PLEDGE_H
#define ZCSMGR_CORE_PLEDGE_H

#include "model.h"

/* A state was delivered: the notes follow what the holder tells. */
void pledge_heard(struct core *core);
/* Gives the pledge if we hold the service, and ends it when it could not be kept. */
void pledge_advance(struct core *core, struct service *service);
/* Before this node goes on without the other copy: it ends the pledge. False: the others have not
   taken back their notes yet. */
bool pledge_is_over(struct core *core, struct service *service);
/* The node that is waited for because of that; CORE_NONE: none is. */
int pledge_awaits(const struct core *core, const struct service *service);
/* The node with the other copy is lost, and has not gone on alone. So the copy here is as new. */
bool pledge_is_kept(const struct core *core, const struct service *service);
/* How long the lease and the watchdog of that lost node run, if it held the service. */
bool pledge_lease(const struct core *core, const struct service *service, uint32_t *lease_ms,
		  uint32_t *watchdog_ms);
/* Our own acquire raises the epoch, but makes our copy no older. */
void pledge_acquired(struct core *core, struct service *service, uint64_t epoch);

/* What this node tells of its part. */
struct pledge pledge_told(const struct core *core, const struct service *service);

#endif

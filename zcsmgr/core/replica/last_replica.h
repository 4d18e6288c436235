/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LAST_REPLICA_H
#define ZCSMGR_CORE_LAST_REPLICA_H

#include "model.h"

/* The kernel here goes on without the other copy: that is of no use until it is renewed. */
void last_replica_begin(struct core *core, struct service *service);
/* The disks are connected: the other copy will be of use again. */
void last_replica_end(struct core *core, struct service *service);
/* This node has begun to use its copy. */
void last_replica_used(struct core *core, struct service *service);
/* Its own acquire raises the epoch, but makes its copy no older. */
void last_replica_acquired(struct service *service, uint64_t epoch);
/* Another node has seen that the claim with the present epoch was ours. */
void last_replica_claimed(struct core *core, struct service *service);

/* Nobody else could serve, whatever has become of the other node. */
bool last_replica_goes_on(const struct service *service);
/* The same is true after a reboot of this node. */
bool last_replica_is_left(const struct core *core, const struct service *service);

#endif

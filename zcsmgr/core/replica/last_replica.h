/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LAST_REPLICA_H
#define ZCSMGR_CORE_LAST_REPLICA_H

#include "model.h"

/* DRBD continues without the peer's replica, which is unusable until it is resynced. */
void last_replica_begin(struct core *core, struct service *service);
/* DRBD is connected, so the peer's replica will be usable again. */
void last_replica_end(struct core *core, struct service *service);
/* This node has begun to use its replica. */
void last_replica_used(struct core *core, struct service *service);
/* Our own acquire raises the epoch, but does not outdate our replica. */
void last_replica_acquired(struct service *service, uint64_t epoch);
/* A peer has seen that the claim with the current epoch was ours. */
void last_replica_claimed(struct core *core, struct service *service);

/* Whether this node runs the service and no other node could, whatever the state of the peer. */
bool last_replica_goes_on(const struct service *service);
/* Whether this node has the only usable replica, even after a reboot. */
bool last_replica_is_left(const struct core *core, const struct service *service);

/* Stores whether the peer's daemon was stopped. */
void last_replica_advance(struct core *core, struct service *service);

#endif

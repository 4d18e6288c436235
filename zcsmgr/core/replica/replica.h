/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_REPLICA_H
#define ZCSMGR_CORE_REPLICA_H

#include "model.h"

/* Whether the local replica certainly has every acknowledged write, so that the service may start
   from it. */
bool replica_current(const struct core *core, const struct service *service);
/* Whether the node takes part in this view and has such a replica, by its own report. */
bool replica_current_at(const struct core *core, const struct service *service, int node);
/* Whether the replica may be used although DRBD would refuse it, which needs a forced promotion. */
bool replica_forced(const struct core *core, const struct service *service);
/* Whether a fence device has reported the DRBD peer off, and we have had no contact since. */
bool replica_peer_was_off(const struct core *core, const struct service *service);
/* Whether the operator has given up the replica of a lost node. */
bool replica_loss_is_accepted(const struct core *core, const struct service *service);

/* The DRBD monitor reports the state of the local disk. */
void replica_storage(struct core *core, struct service *service, const struct storage *storage);
/* The state of another node was delivered. */
void replica_peer_state(struct core *core, struct service *service, int node);
/* The node is lost now (replica_lost), or was already lost when this daemon started. */
void replica_lost(struct core *core, int node);
void replica_recall(struct core *core, int node);
/* Stores for the next daemon whether the node is lost. */
void replica_remember(struct core *core, int node);
/* The cluster's mode has changed: forgets that the replicas were equal. */
void replica_forget(struct core *core);
/* Forgets that for one service, but not in the state file. */
void replica_forget_equal(struct service *service);
/* This node has acquired the service. */
void replica_acquired(struct core *core, struct service *service, uint64_t epoch);
/* Notes that both replicas are equal, or since when DRBD is disconnected with both nodes online.
   Reports at once if the local replica has become up to date, or no longer is. */
void replica_advance(struct core *core, struct service *service);

/* Whether the DRBD peer of that node, which has gone back, certainly has the better replica. This
   one verdict decides starts, automatic resyncs and the advice of `why`. */
bool replica_peer_is_better(const struct core *core, const struct service *service, int node);
/* Whether `ours` has every write that `theirs` has. */
bool replica_as_new_as(const struct storage *ours, const struct storage *theirs);
/* The same, and `ours` has begun a new data generation since. */
bool replica_is_later(const struct storage *ours, const struct storage *theirs);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_STAMPS_H
#define ZCSMGR_CORE_STAMPS_H

#include "model.h"

/* A state of that node was delivered. */
void stamps_heard(struct core *core, struct service *service, int node);
void stamps_advance(struct core *core, struct service *service);
struct stamps stamps_report(const struct service *service);
/* The node's stamps as it has last reported them, or as they are now if the node is ours. */
struct stamps stamps_of(const struct core *core, const struct service *service, int node);
/* A stamp that exceeds all that any node is known to remember. */
uint64_t stamps_next(const struct core *core, const struct service *service);

/* The local replica was emptied for a full resync, so its past no longer matters. */
void stamps_invalidated(struct core *core, struct service *service);
/* The operator has given up the peer's replica, and so accepted the local one. */
void stamps_accepted(struct core *core, struct service *service);
/* This node is not continuous until DRBD replicates again. */
void stamps_end_continuity(struct service *service);

/* Whether DRBD has not connected since the invalidation. Its last report may be older. */
bool stamps_replica_is_empty(const struct service *service);

/* Whether the states of this view have that version, once every daemon knows the others'. */
bool stamps_speak(const struct core *core, unsigned protocol);
/* Whether this node has stamps, by which a rollback of either node would show. */
bool stamps_are_in_use(const struct service *service);
/* Whether the node's last state lacked its stamps, although a later one will have them. */
bool stamps_are_awaited(const struct core *core, const struct service *service, int node);
/* Whether the node, which may be ours, is below the floor that its peer has set. */
bool stamps_is_distrusted(const struct core *core, const struct service *service, int node);
/* Whether the stamps of another node show that it was rolled back, or has lost its state file. */
bool stamps_are_behind(const struct core *core, const struct service *service, int node);
/* Whether the node was rolled back or is distrusted, and still has its old replica. */
bool stamps_went_back(const struct core *core, const struct service *service, int node);
/* Whether that is true of any node. */
bool stamps_any_went_back(const struct core *core, const struct service *service);
/* Whether an online node remembers a higher stamp than ours, or its stamps are awaited. */
bool stamps_may_be_behind(const struct core *core, const struct service *service);
/* Whether the node has gone back, or its stamps are awaited. */
bool stamps_are_suspect(const struct core *core, const struct service *service, int node);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_REPLICA_H
#define ZCSMGR_CORE_REPLICA_H

#include "model.h"

/* Whether the copy here surely has every acknowledged write, so that the service may start from it.
 */
bool replica_current(const struct core *core, const struct service *service);
/* The node is here, and has such a copy: ours, or one of which it has told. */
bool replica_current_at(const struct core *core, const struct service *service, int node);
/* It may, but the kernel calls the copy an old one: it must be promoted by force. */
bool replica_forced(const struct core *core, const struct service *service);

/* A watch tells facts about the disk here. */
void replica_storage(struct core *core, struct service *service, const struct storage *storage);
/* The state of another node was delivered. */
void replica_peer_state(struct core *core, struct service *service, int node);
/* Contact with that node is lost, or was lost already when this daemon began. */
void replica_lost(struct core *core, int node);
void replica_recall(struct core *core, int node);
/* Stores for the next daemon whether the node is lost. */
void replica_remember(struct core *core, int node);
/* The mode has changed. */
void replica_forget(struct core *core);
/* This node has acquired the service. */
void replica_acquired(struct core *core, struct service *service, uint64_t epoch);
/* Remembers that both copies are equal, or since when both nodes are here and their disks are not
   connected. The others are told at once if the copy here has become current, or is no longer. */
void replica_look(struct core *core, struct service *service);

/* `ours` has all that `theirs` has. */
bool replica_as_new_as(const struct storage *ours, const struct storage *theirs);

#endif

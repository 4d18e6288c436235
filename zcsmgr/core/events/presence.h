/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PRESENCE_H
#define ZCSMGR_CORE_PRESENCE_H

#include "model.h"

void presence_connected(struct core *core, uint64_t incarnation);
void presence_disconnected(struct core *core);
/* The process group has changed. */
void presence_members(struct core *core, const struct core_event *event);
/* A process of a present node has sent a valid message. If the group lists that process, it counts
   as the node's daemon from now on. Otherwise returns false. */
bool presence_accept_sender(struct core *core, int index, uint32_t pid);
/* The ring has changed. */
void presence_ring(struct core *core, const struct core_event *event);
void presence_quorum(struct core *core, bool quorate, struct core_ring ring);
/* Applies Corosync's node list, if it was read again. */
void presence_listed(struct core *core);
/* Corosync's node list was read again; presence_listed() applies it. */
void presence_relist(struct core *core);

#endif

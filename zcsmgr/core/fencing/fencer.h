/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCER_H
#define ZCSMGR_CORE_FENCER_H

#include "model.h"

/* Whether a service that is not in maintenance may run on the node. */
bool fencer_concerns(const struct core *core, int node);
/* How much longer than the first fencer this node must wait before it fences the lost node. */
uint64_t fencer_wait_ms(const struct core *core, int lost);

/* Notes that this node has met the peer, and whether the peer is exiting cleanly. The state file
   keeps both until our next reboot. */
void fencer_note_met(struct core *core, int node, bool leaving);
/* Whether the node's last message was a goodbye. It may have come back unseen since. */
bool fencer_saw_leave(const struct core *core, int node);
/* Whether this daemon, or an earlier one since the boot, has met the node. */
bool fencer_has_met(const struct core *core, int node);
/* The daemon of `node` reports that it has met the one with that nodeid. */
void fencer_met(struct node *node, uint32_t nodeid);
/* The node has a new daemon, which has met nobody yet. */
void fencer_forget(struct node *node);

#endif

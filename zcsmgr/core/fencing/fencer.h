/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCER_H
#define ZCSMGR_CORE_FENCER_H

#include "model.h"

/* A service that is not in maintenance may run there. */
bool fencer_concerns(const struct core *core, int node);
/* How much longer this node must wait before it fences that one than the first in turn. */
uint64_t fencer_wait_ms(const struct core *core, int lost);

/* This node is in contact with that one, which may be remembered until it reboots. */
void fencer_note_met(struct core *core, int node);
/* This daemon has been in contact with the node, or an earlier one in this boot. */
bool fencer_has_met(const struct core *core, int node);
/* The daemon of `node` tells that it has heard the one with that nodeid. */
void fencer_met(struct node *node, uint32_t nodeid);
/* Another daemon is there now, which has heard nobody yet. */
void fencer_forget(struct node *node);

#endif

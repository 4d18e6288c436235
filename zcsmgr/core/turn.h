/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_TURN_H
#define ZCSMGR_CORE_TURN_H

#include "model.h"

/* A service that is not in maintenance may run there. */
bool turn_concerns(const struct core *core, int node);
/* How much longer this node must wait before it fences that one than the first in turn. */
uint64_t turn_wait_ms(const struct core *core, int lost);
/* The time that it took to cut the power of that node. */
void turn_measured(struct core *core, int node, uint64_t cut_ms);
/* When, from then on, this node may begin to cut the power of the other one of two. */
uint64_t turn_next_ms(const struct core *core, int lost, uint64_t from_ms);
/* Another node has told that it is cutting our power: it may be gone until then. */
uint64_t turn_doomed_until_ms(const struct core *core);
/* Likewise, if an older protocol keeps that node from telling it. This is only a guess, so an
   operator's order waits for it, but the holder does not give up its turn. */
uint64_t turn_untold_until_ms(const struct core *core, int node);
/* Both nodes spare each other until then. If our turn is the first one, we begin earlier, or the
   other one would cut our power first. */
uint64_t turn_before_theirs_ms(const struct core *core, int lost, uint64_t from_ms);
/* The board of the node has our order, or may have it, and has not acted yet. */
bool turn_awaits_cut(const struct core *core, int node);
/* When an order that was given in our turn must have reached the board. */
uint64_t turn_ends_ms(const struct core *core, int lost, uint64_t begun_ms);
/* A node is lost: of two, who fences first? */
void turn_lost(struct core *core, int node);
/* It was lost before this daemon began. True: an earlier daemon here has seen that, and the node
   has not been back since. */
bool turn_missing(struct core *core, int node);
/* The next daemon here shall know since when the node is lost, or that it is not. */
void turn_remember(struct core *core, int node);

/* This node is in contact with that one, which may be remembered until it reboots. */
void turn_note_met(struct core *core, int node);
/* This daemon has been in contact with the node, or an earlier one in this boot. */
bool turn_has_met(const struct core *core, int node);
/* The daemon of `node` tells that it has heard the one with that nodeid. */
void turn_met(struct node *node, uint32_t nodeid);
/* Another daemon is there now, which has heard nobody yet. */
void turn_forget(struct node *node);

#endif

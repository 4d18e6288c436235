/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_POWER_H
#define ZCSMGR_CORE_POWER_H

#include "model.h"

/* A cut was called off, but the BMC may have the request. If the node is lost soon, it is switched
   on, even if nobody needs it fenced by then. */
void power_may_be_cut(struct core *core, int index);
/* That node is lost, and its BMC may still act: it is too early to switch it on. */
bool power_cut_is_open(struct core *core, int index);
/* If the fencer of the node was lost, perhaps we must switch the node on. */
void power_take_over(struct core *core, int node, bool to_be_fenced);
/* A node that we have switched off is switched on again, even while this daemon ends. */
void power_advance(struct core *core, int node);
/* An agent that switches a node on has ended. */
void power_ended(struct core *core, int node, bool ok);

/* A fence agent here is switching the node on again, or is about to. */
bool power_is_coming(const struct core *core, int node);
/* The node that is lost now may have been fencing those that were lost a moment ago. */
void power_fencer_lost(struct core *core);

/* The node is proved off. Decides whether we must power it on again. */
void power_found_off(struct core *core, int index);

/* The node is back, and needs no power-on. */
void power_forget(struct node *node);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_POWER_H
#define ZCSMGR_CORE_POWER_H

#include "model.h"

/* A power-off was cancelled, but the BMC may have the request. If the node is lost soon, it is
   powered on again, even if it no longer needs to be fenced. */
void power_off_may_follow(struct core *core, int index);
/* Whether the node is lost and its BMC may still act, so that it is too early to power it on. */
bool power_off_is_pending(struct core *core, int index);
/* Decides whether we must power the node on, because the node that fenced it was lost. */
void power_take_over(struct core *core, int node, bool to_be_fenced);
/* Powers on a node that we have powered off, even while this daemon exits. */
void power_advance(struct core *core, int node);
/* A power-on agent has ended. */
void power_ended(struct core *core, int node, bool ok);
/* Begins no further attempt of a power-on that has failed. A running agent is left to finish. */
void power_stop_retries(struct core *core, int node);

/* Whether our fence agent is powering the node on again, or is about to. */
bool power_is_coming(const struct core *core, int node);
/* The node that is lost now may have been fencing nodes that were lost a moment ago. */
void power_fencer_lost(struct core *core);

/* The node is proved off. Decides whether we must power it on again. */
void power_found_off(struct core *core, int index);

/* The node is back, and needs no power-on. */
void power_forget(struct node *node);

#endif

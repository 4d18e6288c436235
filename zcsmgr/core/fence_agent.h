/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCE_AGENT_H
#define ZCSMGR_CORE_FENCE_AGENT_H

#include "model.h"

bool fence_agent_exists(const struct core *core, int node);
/* The node has an agent, which also switches it on again. */
bool fence_agent_switches_on(const struct core *core, int node);
/* The node has one agent, which knows more than to reboot it. So a slow answer is that of a slow
   board, and an order that is given up half-way can be given again. Several agents are called one
   after the other, each perhaps only because those before it have failed. */
bool fence_agent_is_plain(const struct core *core, int node);
/* An agent that was called for the node has surely ended after that time. */
uint64_t fence_agent_ms(const struct core *core, int node);
/* How long its agents need for a status while all is well; 0: not known. Of their last two trials
   the quicker one counts. */
uint64_t fence_agent_usual_ms(const struct core *core, int node);
/* False: there is no room in this update; another step follows at once. */
bool fence_agent_call(struct core *core, int node, enum core_fence_action action);
/* The node is back, or the agent stood still together with this daemon: it is not to cut the node's
   power any more. Its board may have the order already. */
void fence_agent_cancel(struct core *core, int node);
/* It is at work on the node's power, to cut it; or is asked whether it has any. */
bool fence_agent_cuts(const struct core *core, int node);
bool fence_agent_looks(const struct core *core, int node);
/* After a failure: the next call has to wait. */
void fence_agent_back_off(struct core *core, struct node *node);

#endif

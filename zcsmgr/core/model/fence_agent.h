/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCE_AGENT_H
#define ZCSMGR_CORE_FENCE_AGENT_H

#include "model.h"

/* The node has an agent, which also switches it on again. */
bool fence_agent_switches_on(const struct core *core, int node);
/* One of its agents can only reboot it. */
bool fence_agent_reboots(const struct core *core, int node);
/* An agent that was called for the node has surely ended after that time; 0: it has none. */
uint64_t fence_agent_ms(const struct core *core, int node);
/* False: there is no room in this update; another step follows at once. */
bool fence_agent_call(struct core *core, int node, enum core_fence_action action);
/* The node is back, or the agent stood still together with this daemon: it is not to cut the node's
   power any more. Its BMC may have the request already. */
void fence_agent_cancel(struct core *core, int node);
/* An agent is powering the node off. */
bool fence_agent_cuts(const struct core *core, int node);
/* The node's fence device may have our power-off request, and has not acted yet. */
bool fence_agent_awaits_cut(const struct core *core, int node);

#endif

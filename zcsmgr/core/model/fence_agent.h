/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCE_AGENT_H
#define ZCSMGR_CORE_FENCE_AGENT_H

#include "model.h"

/* Whether the node has a fence agent that also powers it on again. */
bool fence_agent_powers_on(const struct core *core, int node);
/* Whether one of the node's fence agents can only reboot it. */
bool fence_agent_reboots(const struct core *core, int node);
/* The longest time that a call of the node's fence agents can take; 0: it has no agent. */
uint64_t fence_agent_ms(const struct core *core, int node);
/* Starts the agent. False: this update is full, and another step follows at once. */
bool fence_agent_call(struct core *core, int node, enum core_fence_action action);
/* Cancels a power-off, because the node is back or the agent stalled together with this daemon. The
   BMC may already have the request. */
void fence_agent_cancel(struct core *core, int node);
/* A status query confirms "off" with a power-off, which must not hit a node that has rejoined. */
void fence_agent_cancel_query(struct core *core, int node);
/* Whether our agent is powering the node off. */
bool fence_agent_is_powering_off(const struct core *core, int node);
/* Whether the node's fence device may have our power-off request, and has not acted yet. Cancelling
   the agent does not recall the request. */
bool fence_agent_awaits_off(const struct core *core, int node);
/* The same for the request of any node in the view. */
bool fence_agent_any_awaits_off(const struct core *core, int node);

#endif

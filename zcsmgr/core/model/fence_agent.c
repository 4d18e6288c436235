/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls and cancels fence agents, and looks up their configured actions and timeouts. */
#include "fence_agent.h"

#include "update.h"

#include <assert.h>

enum { AGENT_SLACK_MS = 10000 }; /* added to the timeouts of `off` and `status` */

static bool is_agent_of(const struct core *core, unsigned agent, int node)
{
	return model_node_named(core, core->config->fencing[agent].node) == node;
}

bool fence_agent_reboots(const struct core *core, int index)
{
	for (unsigned i = 0; i < core->config->fencing_count; i++)
		if (is_agent_of(core, i, index) && core->config->fencing[i].reboot)
			return true;
	return false;
}

bool fence_agent_powers_on(const struct core *core, int index)
{
	for (unsigned i = 0; i < core->config->fencing_count; i++)
		if (is_agent_of(core, i, index) && !core->config->fencing[i].power_on)
			return false;
	return fence_agent_ms(core, index) != 0;
}

uint64_t fence_agent_ms(const struct core *core, int lost)
{
	uint64_t time_ms = 0;

	for (unsigned i = 0; i < core->config->fencing_count; i++)
		if (is_agent_of(core, i, lost))
			time_ms +=
				2 * (uint64_t)core->config->fencing[i].timeout_ms + AGENT_SLACK_MS;
	return time_ms;
}

bool fence_agent_call(struct core *core, int index, enum core_fence_action action)
{
	struct node *node = &core->nodes[index];
	struct core_fence *fence;

	assert(index >= 0 && (unsigned)index < core->settings.node_count);
	assert(action != FENCE_OFF || index != core->self);
	assert(node->agent.id == 0);
	if (core->update->fence_count == CORE_FENCES) {
		core->update->again = true;
		return false;
	}
	fence = &core->update->fences[core->update->fence_count++];
	fence->id = model_next_id(core);
	fence->nodeid = node->nodeid;
	fence->action = action;
	fence->until_ms = action == FENCE_OFF ? node->fencing.deadline_ms : 0;
	node->agent.id = fence->id;
	node->agent.incarnation = node->presence.present ? node->daemon.incarnation : 0;
	node->agent.began_ms = core->now_ms;
	if (action == FENCE_OFF)
		node->agent.off_sent_ms = core->now_ms;
	node->agent.phase = action == FENCE_OFF	 ? FENCING_POWERING_OFF
			    : action == FENCE_ON ? FENCING_POWERING_ON
						 : FENCING_QUERYING;
	return true;
}

void fence_agent_cancel(struct core *core, int index)
{
	/* Only the operator can request the power-off of an online node. That request stands. */
	if (core->nodes[index].agent.phase != FENCING_POWERING_OFF ||
	    core->nodes[index].agent.incarnation != 0)
		return;
	if (update_cancel(core, core->nodes[index].agent.id))
		core->nodes[index].agent.phase = FENCING_CANCELLING;
}

void fence_agent_cancel_query(struct core *core, int index)
{
	if (core->nodes[index].agent.phase == FENCING_QUERYING)
		update_cancel(core, core->nodes[index].agent.id);
}

bool fence_agent_is_powering_off(const struct core *core, int index)
{
	return core->nodes[index].agent.phase == FENCING_POWERING_OFF ||
	       core->nodes[index].agent.phase == FENCING_CANCELLING;
}

bool fence_agent_awaits_off(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t until_ms = model_later(node->agent.off_sent_ms + model_delay_ms(core),
					node->power.cancelled_ms + CONFIG_CUT_MS);

	return fence_agent_is_powering_off(core, index) ||
	       (node->agent.off_sent_ms != 0 && core->now_ms < until_ms);
}

bool fence_agent_any_awaits_off(const struct core *core, int index)
{
	node_each(core, i)
		if (i != core->self && core->nodes[i].presence.present &&
		    core->nodes[i].daemon.state.cuts == core->nodes[index].nodeid)
			return true;
	return fence_agent_awaits_off(core, index);
}

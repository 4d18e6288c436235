/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Powers a fenced node on again, even if the node that fenced it has been lost since. */
#include "power.h"

#include "fence_agent.h"
#include "fencer.h"
#include "update.h"
#include "view.h"

enum {
	POWER_ON_RETRIES = 8, /* some minutes in total */
	RETRY_MS = 5000,      /* doubled after each consecutive failure, */
	RETRY_MAX_MS = 60000, /* up to this */
};

/* Only the node that fences logs FENCING. After a failure the administrators are alerted, and may
   be working on the node, so it is left off. */
bool core_leaves_off(enum reason_code code, bool before)
{
	switch (code) {
	case REASON_FENCING:
	case REASON_FENCED_LATE: /* its BMC may have the request */
		return true;
	case REASON_FENCE_FAILED:
	case REASON_POWERED_ON:
	case REASON_POWER_ON_FAILED:
	case REASON_CONFIRMED_DOWN:
	case REASON_NODE_JOINED:
		return false;
	default:
		return before;
	}
}

void core_left_off(struct core *core, uint32_t nodeid)
{
	int index = model_node(core, nodeid);

	if (index != CORE_NONE)
		core->nodes[index].power.left_off = true;
}

void power_fencer_lost(struct core *core)
{
	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (!node->presence.present && !node->daemon.goodbye && node->daemon.seen &&
		    fencer_concerns(core, i) && node->presence.since_ms < core->now_ms &&
		    core->now_ms < node->presence.since_ms + fence_agent_ms(core, i))
			node->power.left_off = true;
	}
}

void power_off_may_follow(struct core *core, int index)
{
	core->nodes[index].power.left_off = true;
	core->nodes[index].power.cancelled_ms = core->now_ms;
}

bool power_off_is_pending(struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->power.left_off && node->power.cancelled_ms != 0 && !node->presence.in_ring &&
	       !update_is_due(core, node->power.cancelled_ms + CONFIG_CUT_MS);
}

/* The node that fences a peer also powers it on again. At first the BMC may still have the request
   of the lost fencer. */
static bool is_left_to_others(struct core *core, int index, bool to_be_fenced)
{
	const struct node *node = &core->nodes[index];
	uint64_t began_ms = core->nodes[core->self].presence.since_ms;
	uint64_t until_ms = began_ms + fence_agent_ms(core, index);

	if (!update_is_due(core, view_merged_ms(core)))
		return true;
	if (!update_is_due(core, began_ms + CONFIG_CUT_MS))
		return true;
	if (!core->cluster.quorate || node->proof.fenced)
		return false;
	if (fencer_has_met(core, index))
		return to_be_fenced;
	/* If we are alone, or that time has passed, we do not know whether another node has done
	   it. */
	return view_size(core) > 1 && !update_is_due(core, until_ms);
}

/* Powers the node on in place of its lost fencer. More than one node may do so. */
void power_take_over(struct core *core, int index, bool to_be_fenced)
{
	struct node *node = &core->nodes[index];

	if (!node->power.left_off)
		return;
	if (node->presence.in_ring) { /* but its BMC may still have the request */
		uint64_t since_ms = model_later(core->cluster.ring_ms, node->power.cancelled_ms);

		node->power.left_off = !update_is_due(core, since_ms + fence_agent_ms(core, index));
		return;
	}
	if (power_off_is_pending(core, index) || !view_settled(core) ||
	    is_left_to_others(core, index, to_be_fenced))
		return;
	node->power.left_off = false;
	node->power.on_due = model_mode(core) == MODE_FENCING &&
			     fence_agent_powers_on(core, index) && !node->proof.confirmed;
}

void power_advance(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	uint64_t at_ms = model_later(node->retry.next_ms, node->fencing.stays_off_ms);

	if (node->proof.loss_accepted) /* perhaps by a command on another node */
		power_stop_retries(core, index);
	if (!node->power.on_due)
		return;
	if (core->now_ms < at_ms && !core->ending.shutdown && !core->ending.detaching)
		update_wake(core, at_ms);
	else if (fence_agent_call(core, index, FENCE_ON))
		node->power.on_due = false;
}

void power_stop_retries(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (!power_is_coming(core, index) || node->retry.failures == 0)
		return;
	node->power.on_due = false;
	node->retry.failures = node->agent.phase == FENCING_POWERING_ON ? POWER_ON_RETRIES : 0;
}

bool power_is_coming(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->power.on_due || node->agent.phase == FENCING_POWERING_ON;
}

void power_ended(struct core *core, int index, bool ok)
{
	struct node *node = &core->nodes[index];

	if (ok)
		update_record_node(core, REASON_POWERED_ON, index);
	else if (node->retry.failures == 0) /* logged once, not for each attempt */
		update_record_node(core, REASON_POWER_ON_FAILED, index);
	if (!ok && node->retry.failures < POWER_ON_RETRIES && !core->ending.shutdown &&
	    !core->ending.detaching) {
		node->retry.next_ms = core->now_ms + model_pause_ms(node->retry.failures++,
								    RETRY_MS, RETRY_MAX_MS);
		node->power.on_due = true;
		return;
	}
	node->retry.failures = 0;
	node->retry.next_ms = 0;
}

void power_found_off(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	/* A node that was off before this daemon started is left to whoever powered it off. */
	node->power.on_due = fence_agent_powers_on(core, index) &&
			     (node->agent.off_sent_ms != 0 || node->daemon.seen ||
			      node->power.left_off || node->power.on_due);
	node->power.left_off = false;
}

void power_forget(struct node *node)
{
	node->power.on_due = false;
}

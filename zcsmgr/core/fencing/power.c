/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node that was switched off is switched on again, whatever has become of its fencer. */
#include "power.h"

#include "fence_agent.h"
#include "fencer.h"
#include "update.h"
#include "view.h"

enum {
	POWER_ON_RETRIES = 8, /* that is some minutes */
	RETRY_MS = 5000,      /* doubled for each failure in a row, */
	RETRY_MAX_MS = 60000, /* up to this */
};

/* Only the node that fences writes FENCING into its journal. After a failure people have been
   told, and may be at work on the node, so it is left off. */
bool core_leaves_off(enum reason_code code, bool before)
{
	switch (code) {
	case REASON_FENCING:
	case REASON_FENCED_LATE: /* its board may have the order */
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
		core->nodes[index].left_off = true;
}

void power_fencer_lost(struct core *core)
{
	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (!node->present && !node->goodbye && node->seen && fencer_concerns(core, i) &&
		    node->since_ms < core->now_ms &&
		    core->now_ms < node->since_ms + fence_agent_ms(core, i))
			node->left_off = true;
	}
}

void power_may_be_cut(struct core *core, int index)
{
	core->nodes[index].left_off = true;
	core->nodes[index].called_off_ms = core->now_ms;
}

bool power_cut_is_open(struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->left_off && node->called_off_ms != 0 && !node->in_ring &&
	       !update_is_due(core, node->called_off_ms + CONFIG_CUT_MS);
}

/* Whoever fences the node switches it on again. At first its board may still have the order of the
   lost fencer. */
static bool others_see_to_it(struct core *core, int index, bool to_be_fenced)
{
	const struct node *node = &core->nodes[index];
	uint64_t began_ms = core->nodes[core->self].since_ms;
	uint64_t until_ms = began_ms + fence_agent_ms(core, index);

	if (!update_is_due(core, view_merged_ms(core)))
		return true;
	if (!update_is_due(core, began_ms + CONFIG_CUT_MS))
		return true;
	if (!core->quorate || node->fenced)
		return false;
	if (fencer_has_met(core, index))
		return to_be_fenced;
	/* Alone, or after that time, we do not know whether anybody has. */
	return view_size(core) > 1 && !update_is_due(core, until_ms);
}

/* The node is switched on in place of its lost fencer. More than one node may do so. */
void power_take_over(struct core *core, int index, bool to_be_fenced)
{
	struct node *node = &core->nodes[index];

	if (!node->left_off)
		return;
	if (node->in_ring) { /* perhaps not for long: its board may have the order */
		uint64_t since_ms = model_later(core->ring_ms, node->called_off_ms);

		node->left_off = !update_is_due(core, since_ms + fence_agent_ms(core, index));
		return;
	}
	if (power_cut_is_open(core, index) || !view_settled(core) ||
	    others_see_to_it(core, index, to_be_fenced))
		return;
	node->left_off = false;
	node->power_on_due = model_mode(core) == MODE_FENCING &&
			     fence_agent_switches_on(core, index) && !node->confirmed;
}

void power_advance(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	uint64_t at_ms = model_later(node->fence_next_ms, node->stays_off_ms);

	if (!node->power_on_due)
		return;
	if (core->now_ms < at_ms && !core->ending && !core->detaching)
		update_wake(core, at_ms);
	else if (fence_agent_call(core, index, FENCE_ON))
		node->power_on_due = false;
}

bool power_is_coming(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->power_on_due || node->fencing == FENCING_SWITCHES_ON;
}

void power_ended(struct core *core, int index, bool ok)
{
	struct node *node = &core->nodes[index];

	if (ok)
		update_record_node(core, REASON_POWERED_ON, index);
	else if (node->fence_failures == 0) /* people are told once, not for each attempt */
		update_record_node(core, REASON_POWER_ON_FAILED, index);
	if (!ok && node->fence_failures < POWER_ON_RETRIES && !core->ending && !core->detaching) {
		node->fence_next_ms = core->now_ms + model_pause_ms(node->fence_failures++,
								    RETRY_MS, RETRY_MAX_MS);
		node->power_on_due = true;
		return;
	}
	node->fence_failures = 0;
	node->fence_next_ms = 0;
}

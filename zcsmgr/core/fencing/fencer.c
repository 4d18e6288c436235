/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which of several surviving nodes fences a lost node first.
 *
 * All nodes compute the same order from the reported states. Nodes that can fence come first: they
 * have met the lost node, are not about to exit, and have had no recent fence agent failure. The
 * lower nodeid breaks a tie. The first node fences at once. Each further node waits one more agent
 * timeout, so that two nodes do not fence the same target needlessly. Some node therefore always
 * gets to fence, even if those before it are stuck.
 */
#include "fencer.h"

#include "fence_agent.h"
#include "intent.h"
#include "maintenance.h"
#include "storing.h"
#include "view.h"

#include <string.h>

bool fencer_concerns(const struct core *core, int index)
{
	service_each(core, service)
		if (model_lists(service, index) && !maintenance_is_on(service))
			return true;
	return false;
}

void fencer_forget(struct node *node)
{
	memset(node->fencer.met, 0, sizeof(node->fencer.met));
}

void fencer_met(struct node *node, uint32_t nodeid)
{
	unsigned i = 0;

	while (i < CORE_NODES && node->fencer.met[i] != 0 && node->fencer.met[i] != nodeid)
		i++;
	if (i < CORE_NODES)
		node->fencer.met[i] = nodeid;
}

void fencer_note_met(struct core *core, int index, bool leaving)
{
	struct core_durable_node *node = intent_node(core, core->nodes[index].nodeid);
	enum core_met met = leaving ? CORE_MET_LEFT : CORE_MET;

	if (!node || node->met == met || index == core->self)
		return;
	node->met = met;
	storing_begin(core);
}

bool fencer_has_met(const struct core *core, int index)
{
	const struct core_durable_node *node = model_remembered(core, index);

	return core->nodes[index].daemon.seen || (node && node->met != CORE_NOT_MET);
}

bool fencer_saw_leave(const struct core *core, int index)
{
	const struct core_durable_node *node = model_remembered(core, index);

	return node && node->met == CORE_MET_LEFT;
}

static bool has_met(const struct node *node, uint32_t nodeid)
{
	for (unsigned i = 0; i < CORE_NODES; i++)
		if (node->fencer.met[i] == nodeid)
			return true;
	return false;
}

static bool can_fence(const struct core *core, int member, int lost)
{
	const struct node *node = &core->nodes[member];

	return has_met(node, core->nodes[lost].nodeid) && !node->daemon.state.ending &&
	       !node->daemon.state.fence_failed;
}

uint64_t fencer_wait_ms(const struct core *core, int lost)
{
	bool ours = can_fence(core, core->self, lost);
	uint64_t before = 0;

	node_each(core, i) {
		bool theirs = can_fence(core, i, lost);

		if (i == core->self || !view_counts(core, i))
			continue;
		before += theirs != ours ? theirs : core->nodes[i].nodeid < core->settings.nodeid;
	}
	return before * fence_agent_ms(core, lost);
}

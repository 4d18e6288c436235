/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which nodes take part in the decisions of this view, and whether decisions may be made yet. */
#include "view.h"

#include "message.h"

/* A ghost (a member of the process group that is not in Corosync's ring) blocks nobody. */
bool view_counts(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->presence.present && node->presence.in_ring && !node->silence.silent;
}

bool view_heard(const struct core *core, int index)
{
	return view_counts(core, index) && core->nodes[index].daemon.heard;
}

unsigned view_size(const struct core *core)
{
	unsigned count = 0;

	node_each(core, i)
		count += view_counts(core, i);
	return count;
}

bool view_matched(const struct core *core)
{
	return core->cluster.ring_known && core->cluster.quorum_known &&
	       model_same_ring(core->cluster.ring, core->cluster.quorum_ring);
}

unsigned view_protocol(const struct core *core)
{
	unsigned protocol = core->settings.protocol;

	node_each(core, i) {
		if (i != core->self && view_counts(core, i) &&
		    core->nodes[i].daemon.speaks < protocol)
			protocol = core->nodes[i].daemon.speaks;
	}
	return protocol > OLDEST_PROTOCOL ? protocol : OLDEST_PROTOCOL;
}

int view_too_old(const struct core *core, unsigned protocol)
{
	node_each(core, i)
		if (view_counts(core, i) && core->nodes[i].daemon.speaks != 0 &&
		    core->nodes[i].daemon.speaks < protocol)
			return i;
	return CORE_NONE;
}

static bool needs_stack_protocol(const struct service_config *service)
{
	for (unsigned i = 0; i < service->resource_count; i++)
		if (service->resources[i].optional)
			return true;
	return service->resource_count > FEW_RESOURCES || service->needs_count > 0;
}

enum reason_code view_mismatch(const struct core *core, int node, const struct config *config)
{
	unsigned speaks = core->nodes[node].daemon.speaks;

	if (!config || speaks == 0)
		return REASON_WHY_CONFIG;
	if (speaks < MANY_PROTOCOL && config->service_count > FEW_SERVICES)
		return REASON_WHY_OUTGROWN;
	for (unsigned i = 0; speaks < STACK_PROTOCOL && i < config->service_count; i++)
		if (needs_stack_protocol(&config->services[i]))
			return REASON_WHY_OUTGROWN_STACK;
	return REASON_WHY_CONFIG;
}

bool view_settled(const struct core *core)
{
	if (!view_matched(core))
		return false;
	if (core->self == CORE_NONE || !view_counts(core, core->self))
		return false;
	node_each(core, i)
		if (view_counts(core, i) && !core->nodes[i].daemon.heard)
			return false;
	return true;
}

uint64_t view_merged_ms(const struct core *core)
{
	return core->nodes[core->self].presence.since_ms + model_new_ring_ms(core);
}

/* Whether the service runs on DRBD, and only here or on that node. */
static bool is_mirrored_with(const struct core *core, const struct service *service, int index)
{
	return config_next_resource(service->config, RESOURCE_DRBD, NULL) &&
	       service->config->node_count == 2 && core->self != CORE_NONE &&
	       model_lists(service, core->self) && model_lists(service, index);
}

/*
 * A node that was fenced or has said goodbye may return behind a partition, and get the third vote.
 * But its new daemon does not know our lease, so it gets no clearance against us unless it fences
 * us, or has the only usable replica.
 *
 * A witness node remembers our lease, and a new configuration could let it serve. So with more than
 * two nodes, safety rests on the replicas: the witness has none, and a new daemon does not remember
 * its own as current, except by a pledge (pledge.c). tests/model/no_vote.pml proves both cases.
 */
bool view_off_gives_quorum(const struct core *core, int index)
{
	service_each(core, service)
		if (!is_mirrored_with(core, service, index) || service->durable->bound)
			return core->settings.node_count == 2;
	return true;
}

bool view_rest_is_off(const struct core *core)
{
	bool all_confirmed = true;

	node_each(core, i) {
		const struct node *node = &core->nodes[i];

		if (node->presence.in_ring)
			continue;
		if ((node->proof.fenced || node->daemon.goodbye) && view_off_gives_quorum(core, i))
			return true;
		all_confirmed = all_confirmed && node->proof.confirmed;
	}
	return all_confirmed;
}

bool view_quorate(const struct core *core)
{
	return view_matched(core) && (core->cluster.quorate || view_rest_is_off(core));
}

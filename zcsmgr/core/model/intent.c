/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Intents: the operator's standing requests, such as stop, standby or maintenance. They are stored
 * on every node and sent in every state message. The highest sequence number wins, so a node that
 * was down learns what it missed. If two nodes got different requests at the same time, all nodes
 * agree on the higher value.
 */
#include "intent.h"

#include "maintenance.h"
#include "storing.h"

bool intent_merge(struct core_intent *ours, const struct core_intent *theirs)
{
	if (theirs->sequence < ours->sequence)
		return false;
	if (theirs->sequence == ours->sequence && theirs->value <= ours->value)
		return false;
	*ours = *theirs;
	return true;
}

void intent_set(struct core *core, struct core_intent *intent, uint32_t value)
{
	intent->sequence++;
	intent->value = value;
	model_announce(core);
	storing_begin(core);
}

/* Reuses the entries of nodes that are no longer in Corosync's node list. */
struct core_durable_node *intent_node(struct core *core, uint32_t nodeid)
{
	struct core_durable_node *unused = NULL;

	if (nodeid == 0)
		return NULL;
	for (unsigned i = 0; i < CORE_NODES; i++) {
		struct core_durable_node *node = &core->durable.nodes[i];

		if (node->nodeid == nodeid)
			return node;
		if (node->nodeid == 0 && (!unused || unused->nodeid != 0))
			unused = node;
		if (!unused && model_node(core, node->nodeid) == CORE_NONE)
			unused = node;
	}
	if (!unused)
		return NULL;
	*unused = (struct core_durable_node){.nodeid = nodeid};
	return unused;
}

struct core_intent *intent_standby(struct core *core, uint32_t nodeid)
{
	struct core_durable_node *node = intent_node(core, nodeid);

	return node ? &node->standby : NULL;
}

enum standby intent_standby_of(const struct core *core, int index)
{
	const struct core_durable_node *node = model_remembered(core, index);

	return node ? node->standby.value : STANDBY_NONE;
}

bool intent_is_standby(const struct core *core, int index)
{
	return intent_standby_of(core, index) != STANDBY_NONE;
}

/*
 * The intent `stopped` says how much of the stack is wanted. 0: all. 1: nothing. N + 1: the first N
 * resources, on the target node only; higher resources are left to the operator. Older daemons read
 * any value but 0 as "stopped", so they start nothing.
 */
unsigned intent_until(const struct service *service)
{
	uint32_t value = service->durable->stopped.value;

	return value > 1 && value <= service->config->resource_count ? value - 1 : 0;
}

bool intent_is_stopped(const struct service *service)
{
	return service->durable->stopped.value && !intent_until(service);
}

bool intent_allows(const struct core *core, const struct service *service, int node)
{
	return !intent_until(service) || intent_target(core, service) == node;
}

unsigned intent_height(const struct core *core, const struct service *service)
{
	unsigned until = intent_until(service);

	return until && intent_allows(core, service, core->self) ? until
								 : service->config->resource_count;
}

bool intent_wants_up(const struct service *service)
{
	return !intent_is_stopped(service) && !maintenance_is_on(service);
}

int intent_target(const struct core *core, const struct service *service)
{
	uint32_t nodeid = service->durable->target.value;

	return nodeid ? model_node(core, nodeid) : CORE_NONE;
}

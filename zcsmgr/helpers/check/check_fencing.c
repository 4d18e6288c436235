/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that each node can be fenced by its agents, and reports the fencing delay. */
#include <stdio.h>
#include <string.h>

#include "check_subjects.h"
#include "failover_times.h"
#include "findings.h"
#include "topology.h"

/* ---- the agents ----------------------------------------------------------------------------- */

static void report_missing_guest(struct check *check, const char *node)
{
	bool is_running = check->all_nodes_run || strcmp(node, check->node) == 0;
	char object[CONFIG_NAME_SIZE + 16];

	snprintf(object, sizeof(object), CHECK_FENCING "%s", node);
	check_report_add(
		check, is_running ? FINDING_ERROR : FINDING_WARNING, object,
		"every host reports %s as off. If it runs on another host, add an entry for "
		"that host; otherwise correct the plug in the options",
		node);
}

uint64_t check_node_agents(struct check *check, const char *node)
{
	const struct topology topology = topology_of(check->config, node);
	uint64_t answering = 0, off = 0;

	for (unsigned i = 0; i < check->config->fencing_count; i++) {
		enum check_agent found;

		if (strcmp(check->config->fencing[i].node, node) != 0)
			continue;
		found = check_agent(check, &check->config->fencing[i]);
		if (found == AGENT_ANSWERS || found == AGENT_LACKS_GUEST)
			answering |= topology_agent(i);
		if (found == AGENT_LACKS_GUEST)
			off |= topology_agent(i);
	}
	if (topology_wrongly_off(&topology, off) != 0)
		report_missing_guest(check, node);
	return answering;
}

/* Returns whether every node that has agents can be fenced. *any: at least one agent answers. */
static bool check_agents(struct check *check, bool *any)
{
	bool all_fenced = true;

	*any = false;
	for (unsigned i = 0; i < check->config->fencing_count; i++) {
		const char *node = check->config->fencing[i].node;
		struct topology topology;
		uint64_t answering;

		if (!check_is_first_agent(check->config, i))
			continue;
		answering = check_node_agents(check, node);
		check_topology(check, node);
		topology = topology_of(check->config, node);
		*any = *any || answering != 0;
		all_fenced = all_fenced && topology_can_fence(&topology, answering);
	}
	return all_fenced;
}

/* ---- the delay ------------------------------------------------------------------------------ */

/* Reports the delay in effect. A configured delay below the minimum is raised. */
static void report_delay(struct check *check)
{
	const struct config *config = check->config;
	uint64_t delay_ms = failover_delay_ms(config, check->corosync.token_ms);

	check_report_add(check, FINDING_OK, "fencing_delay", "%.1f s%s", (double)delay_ms / 1000,
			 config->fencing_delay_ms != 0 && config->fencing_delay_ms < delay_ms
				 ? " (raised: the configured value is too short)"
				 : "");
}

void check_fencing(struct check *check)
{
	bool any, all = check_agents(check, &any);

	if (any)
		report_delay(check);
	check_mode(check, all);
}

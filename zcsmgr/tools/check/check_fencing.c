/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that each node can be fenced by its agents, and reports the fencing delay. */
#include <string.h>

#include "check_subjects.h"
#include "failover_times.h"

/* ---- the agents ----------------------------------------------------------------------------- */

struct tried {
	const struct config *config;
	enum check_agent found[CONFIG_FENCING];
};

/* The same rule as in the daemon: all agents of the level must succeed. */
static bool level_works(const struct tried *tried, const char *node, uint32_t level)
{
	unsigned answer = 0;

	for (unsigned i = 0; i < tried->config->fencing_count; i++) {
		const struct fencing_config *fencing = &tried->config->fencing[i];

		if (strcmp(fencing->node, node) != 0 || fencing->level != level)
			continue;
		if (tried->found[i] == AGENT_FAILS)
			return false;
		answer += tried->found[i] == AGENT_ANSWERS;
	}
	return answer > 0;
}

static bool node_can_be_fenced(const struct tried *tried, const char *node)
{
	uint32_t level = 0;

	while ((level = config_next_level(tried->config, node, level)) != 0)
		if (level_works(tried, node, level))
			return true;
	return false;
}

/* Returns whether every node that has agents can be fenced. *any: at least one agent answers. */
static bool check_agents(struct check *check, bool *any)
{
	struct tried tried = {.config = check->config};
	bool all_fenced = true;

	*any = false;
	for (unsigned i = 0; i < check->config->fencing_count; i++) {
		tried.found[i] = check_agent(check, &check->config->fencing[i]);
		*any = *any || tried.found[i] == AGENT_ANSWERS;
	}
	for (unsigned i = 0; i < check->config->fencing_count; i++)
		all_fenced =
			all_fenced && node_can_be_fenced(&tried, check->config->fencing[i].node);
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

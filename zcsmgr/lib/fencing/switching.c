/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "switching.h"

#include <stdio.h>

#include "agent_kind.h"
#include "clocks.h"
#include "text.h"

enum {
	ANSWER_MS = 2000, /* minimum wait for every device */
	GRACE_MS = 1000,  /* further wait after the first answer, which is late on a busy node */
};

static bool only_reboots(const struct fencing_config *fencing)
{
	struct agent_kind kind;

	if (!fencing->reboot)
		return false;
	kind = agent_kind_ask(fencing);
	return agent_kind_only_reboots(&kind);
}

bool switching_begin(struct switching *switching, const struct config *config, const char *node,
		     struct agent_memory *memory, char *text, size_t text_size)
{
	size_t size = text_size < AGENT_JOBS_TEXT_SIZE ? text_size : AGENT_JOBS_TEXT_SIZE;
	unsigned count = 0;

	*switching = (struct switching){
		.config = config,
		.node = node,
		.memory = memory,
		.topology = topology_of(config, node),
	};
	for (unsigned i = 0; i < config->fencing_count; i++) {
		if (!topology_has(switching->topology.all, i))
			continue;
		count++;
		if (only_reboots(&config->fencing[i]))
			switching->reboots |= topology_agent(i);
	}
	switching->jobs = agent_jobs_open(config, size / (count ? count : 1));
	snprintf(text, text_size, "%s",
		 switching->jobs ? "" : "cannot start a fence agent: out of memory");
	return switching->jobs != NULL;
}

void switching_end(struct switching *switching, char *text, size_t text_size)
{
	size_t size = text_size < AGENT_JOBS_TEXT_SIZE ? text_size : AGENT_JOBS_TEXT_SIZE;
	const struct topology *topology = &switching->topology;

	switching_stop(switching, topology->all);
	for (unsigned level = 0; level < topology->level_count; level++)
		for (unsigned i = 0; i < switching->config->fencing_count; i++)
			if (topology_has(topology->levels[level] & switching->reported, i))
				text_join(text, size, "; ", "%s",
					  agent_jobs_text(switching->jobs, i));
	agent_jobs_close(switching->jobs);
}

uint64_t switching_in_state(const struct switching *switching, uint64_t agents,
			    enum agent_job_state state)
{
	uint64_t found = 0;

	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (topology_has(agents, i) && agent_jobs_state(switching->jobs, i) == state)
			found |= topology_agent(i);
	return found;
}

bool switching_all_are(const struct switching *switching, uint64_t agents,
		       enum agent_job_state state)
{
	return agents != 0 && switching_in_state(switching, agents, state) == agents;
}

uint64_t switching_with_effect(const struct switching *switching, uint64_t agents,
			       enum agent_result effect)
{
	uint64_t done = switching_in_state(switching, agents, JOB_DONE), found = 0;

	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (topology_has(done, i) && agent_jobs_effect(switching->jobs, i) == effect)
			found |= topology_agent(i);
	return found;
}

void switching_query(struct switching *switching, uint64_t agents)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (topology_has(agents, i))
			agent_jobs_ask(switching->jobs, i);
	switching->queried_ms = monotonic_ms();
}

void switching_start(struct switching *switching, uint64_t agents, enum agent_action action,
		     uint64_t until_ms)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (topology_has(agents, i))
			agent_jobs_fence(switching->jobs, i,
					 topology_has(switching->reboots, i) ? AGENT_REBOOT
									     : action,
					 until_ms);
	switching->reported |= agents;
}

void switching_stop(struct switching *switching, uint64_t agents)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (topology_has(agents, i))
			agent_jobs_stop(switching->jobs, i);
}

bool switching_run(struct switching *switching, uint64_t agents, enum agent_action action,
		   uint64_t until_ms)
{
	switching_start(switching, agents, action, until_ms);
	while (switching_in_state(switching, agents, JOB_PENDING))
		agent_jobs_wait(switching->jobs, SWITCHING_NEVER);
	return switching_all_are(switching, agents, JOB_DONE);
}

uint64_t switching_grace_end_ms(const struct switching *switching)
{
	uint64_t end_ms = monotonic_ms() + GRACE_MS, least_ms = switching->queried_ms + ANSWER_MS;

	return end_ms > least_ms ? end_ms : least_ms;
}

void switching_mark(struct switching *switching, enum agent_mark mark, uint64_t agents, bool set)
{
	agent_memory_change(switching->memory, switching->config, mark, agents, set);
}

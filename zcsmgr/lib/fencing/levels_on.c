/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Powers a fenced node on again. */
#include "levels.h"

#include <stdio.h>

#include "switching.h"

/* ---- a physical server ---------------------------------------------------------------------- */

static bool has_powered_on(const struct switching *switching, unsigned level, uint64_t were_off)
{
	uint64_t agents = switching->topology.levels[level] & ~switching->reboots;

	return (agents & were_off) != 0 && switching_all_are(switching, agents, JOB_DONE);
}

/*
 * The level that powered the node off may not be known. If it was the BMC, the PDUs succeed
 * without any effect. So if any levels report off beforehand, only those count.
 */
static bool power_on_server(struct switching *switching)
{
	const struct topology *topology = &switching->topology;
	uint64_t agents = topology->all & ~switching->reboots;
	uint64_t end_ms = SWITCHING_NEVER, off, silent;

	switching_query(switching, agents);
	while (agent_jobs_wait(switching->jobs, end_ms))
		if (end_ms == SWITCHING_NEVER && switching_in_state(switching, agents, JOB_IS_OFF))
			end_ms = switching_grace_end_ms(switching);
	switching_stop(switching, agents);
	off = switching_in_state(switching, agents, JOB_IS_OFF);
	silent = switching_in_state(switching, agents, JOB_FAILED);
	for (unsigned level = topology->level_count; level-- > 0;)
		switching_run(switching, topology->levels[level] & agents & ~silent, AGENT_ON, 0);
	/* A silent BMC may have just regained power, and its server may stay off unless the BMC
	 * powers it on. Silent devices above a level that has powered the node on are not
	 * needed. */
	for (unsigned level = 0; level < topology->level_count; level++) {
		if (has_powered_on(switching, level, off))
			break;
		switching_start(switching, topology->levels[level] & silent, AGENT_ON, 0);
	}
	while (agent_jobs_wait(switching->jobs, SWITCHING_NEVER))
		;
	for (unsigned level = 0; level < topology->level_count; level++)
		if (has_powered_on(switching, level, off))
			return true;
	return off == 0 && switching_in_state(switching, agents, JOB_DONE) == agents;
}

/* ---- a guest -------------------------------------------------------------------------------- */

static uint64_t powered_off(const struct switching *switching, uint64_t agents)
{
	return agents & switching->memory->marked[MARK_POWERED_OFF];
}

static bool power_on_host(struct switching *switching)
{
	const struct topology *topology = &switching->topology;
	uint64_t agents = powered_off(switching, topology->all & ~topology->hypervisors);

	for (unsigned level = topology->level_count; level-- > 0;)
		switching_run(switching, topology->levels[level] & agents, AGENT_ON, 0);
	switching_mark(switching, MARK_POWERED_OFF, switching_in_state(switching, agents, JOB_DONE),
		       false);
	return powered_off(switching, agents) == 0;
}

static bool guest_is_running(struct switching *switching)
{
	uint64_t agents = switching->topology.hypervisors & ~switching->reboots;

	switching_query(switching, agents);
	while (agent_jobs_wait(switching->jobs, switching->queried_ms + SWITCHING_OBJECTION_MS))
		;
	switching_stop(switching, agents);
	switching->reported |= switching_in_state(switching, agents, JOB_IS_ON);
	return switching_in_state(switching, agents, JOB_IS_ON) != 0;
}

/*
 * A hypervisor also reports off for a guest that is suspended, or runs on another host. Its `on`
 * would resume the old memory, or start a second copy. So only our own power-off is undone, and by
 * one hypervisor. A host that we have powered on starts its guests by itself.
 */
static enum levels_state power_on_guest(struct switching *switching)
{
	const struct topology *topology = &switching->topology;
	uint64_t ours = powered_off(switching, topology->all);
	uint64_t hypervisors = ours & topology->hypervisors;

	if (!power_on_host(switching))
		return LEVELS_UNKNOWN;
	if ((topology->hypervisors & switching->reboots) || guest_is_running(switching))
		return LEVELS_ON;
	if (hypervisors == 0)
		return ours != 0 ? LEVELS_ON : LEVELS_OFF;
	if (!switching_run(switching, topology_agent(topology_first(hypervisors)), AGENT_ON, 0))
		return LEVELS_UNKNOWN;
	switching_mark(switching, MARK_POWERED_OFF, hypervisors, false);
	return LEVELS_ON;
}

/* ---- either --------------------------------------------------------------------------------- */

enum levels_state levels_on(const struct config *config, const char *node,
			    struct agent_memory *memory, char *text, size_t text_size)
{
	struct switching switching;
	enum levels_state state;

	if (!switching_begin(&switching, config, node, memory, text, text_size))
		return LEVELS_UNKNOWN;
	if (switching.topology.hypervisors != 0)
		state = power_on_guest(&switching);
	else
		state = power_on_server(&switching) ? LEVELS_ON : LEVELS_UNKNOWN;
	switching_end(&switching, text, text_size);
	if (state == LEVELS_ON && text[0] == '\0') /* no agent was called */
		snprintf(text, text_size,
			 "no power-on is needed: the fence agent rebooted the node");
	return state;
}

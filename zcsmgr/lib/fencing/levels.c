/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Proves a node off. A BMC without power is silent for 20 to 60 s. Every call therefore starts with
 * a parallel status query to all agents of the node, and continues with the devices that answer.
 *
 * A level's "off" is no proof while one of its objectors reports "on", or still has time to answer.
 * The objectors are the agents of other levels that know the machine's state at least as well: see
 * objectors(). So a level that lacks one of the power supplies cannot overrule the BMC. Nor is it
 * proof if earlier calls have shown the level to be wrong: see distrusted().
 */
#include "levels.h"

#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "switching.h"
#include "text.h"

enum {
	CONFIRM_MS = 5000, /* for the `off` of a level that reports off while another reports on */
	NO_LEVEL = CONFIG_LEVELS,
};

struct proof {
	struct switching switching;
	uint64_t said_on, said_off; /* in the status query */
	uint64_t tried;		    /* agents that were called to power the node off */
	const char *still_on;	    /* an agent that reported on after a power-off; or NULL */
};

/* ---- whom to believe ------------------------------------------------------------------------ */

/* An outlet is also on while the machine is off, and so is a host while its guest is off. So not
   every "on" is an objection. Among unknown agents, the lower level is taken to know better. */
static uint64_t objectors(const struct switching *switching, unsigned level)
{
	const struct topology *topology = &switching->topology;
	uint64_t own = topology->levels[level], agents = topology->hypervisors;

	if ((own & topology->hypervisors) == 0)
		agents |= topology->bmcs;
	if ((own & agents) == 0)
		for (unsigned lower = 0; lower < level; lower++)
			agents |= topology->levels[lower];
	return agents & ~own & ~switching->reboots;
}

/* The agents whose earlier answers keep this level from proving anything. A guest that its
   hypervisor has lost track of is probably on another host, so that host's BMC is ruled out too. */
static uint64_t distrusted(const struct switching *switching, uint64_t level)
{
	const struct topology *topology = &switching->topology;
	const uint64_t *marked = switching->memory->marked;
	uint64_t witnesses =
		topology_switches_host(topology, level) ? level | topology->hypervisors : level;

	return (level & marked[MARK_CONTRADICTED]) |
	       (witnesses & topology_wrongly_off(topology, marked[MARK_MISTAKEN]));
}

static bool can_prove(const struct switching *switching, uint64_t level)
{
	return topology_can_prove(&switching->topology, level) && distrusted(switching, level) == 0;
}

/* Waits until a job ends, and remembers what the status query has shown so far. */
static bool await_answer(struct proof *proof, uint64_t until_ms)
{
	struct switching *switching = &proof->switching;
	const struct topology *topology = &switching->topology;
	const uint64_t *marked = switching->memory->marked;
	bool ended = agent_jobs_wait(switching->jobs, until_ms);

	proof->said_on |= switching_in_state(switching, topology->all, JOB_IS_ON);
	proof->said_off |= switching_in_state(switching, topology->all, JOB_IS_OFF);
	switching_mark(switching, MARK_MISTAKEN, proof->said_on & marked[MARK_MISTAKEN], false);
	for (unsigned level = 0; level < topology->level_count; level++) {
		uint64_t agents = topology->levels[level];

		if ((agents & ~proof->said_off) == 0 &&
		    (objectors(switching, level) & proof->said_on) != 0)
			switching_mark(switching, MARK_CONTRADICTED,
				       agents & ~marked[MARK_CONTRADICTED], true);
	}
	return ended;
}

/* Notes which of these agents of a guest have really powered something off. */
static void note_powered_off(struct switching *switching, uint64_t agents)
{
	if (switching->topology.hypervisors != 0)
		switching_mark(switching, MARK_POWERED_OFF, agents & ~switching->reboots, true);
}

/* ---- off ------------------------------------------------------------------------------------ */

/* Returns the lowest level that is usable and has not been tried, or NO_LEVEL. A level that is
   still silent is passed over, and sets *passed_over. But a host is not powered off merely because
   its hypervisor is slow. */
static unsigned lowest_answering(const struct proof *proof, bool *passed_over)
{
	const struct switching *switching = &proof->switching;
	const struct topology *topology = &switching->topology;
	uint64_t silent = 0;

	*passed_over = false;
	for (unsigned level = 0; level < topology->level_count; level++) {
		uint64_t agents = topology->levels[level];

		if (topology_switches_host(topology, agents) && (silent & topology->hypervisors))
			break;
		if ((agents & ~proof->tried) == 0 ||
		    switching_in_state(switching, agents, JOB_FAILED))
			continue;
		if (switching_in_state(switching, agents, JOB_PENDING)) {
			silent |= agents;
			*passed_over = true;
		} else if (can_prove(switching, agents)) {
			return level;
		}
	}
	return NO_LEVEL;
}

/* Returns the level to try next, or NO_LEVEL if none answers by until_ms. */
static unsigned choose_level(struct proof *proof, uint64_t until_ms)
{
	uint64_t end_ms = until_ms != 0 ? until_ms : SWITCHING_NEVER;
	unsigned level;
	bool passed_over;

	do {
		level = lowest_answering(proof, &passed_over);
		if (level != NO_LEVEL && end_ms > switching_grace_end_ms(&proof->switching))
			end_ms = switching_grace_end_ms(&proof->switching);
	} while (passed_over && await_answer(proof, end_ms));
	return level;
}

/* After a power-off, asks the agents for a fresh status. Separate jobs keep their earlier results
   for the text. */
static bool is_still_on(struct proof *proof, uint64_t agents)
{
	struct switching fresh = proof->switching;
	uint64_t on;

	if (agents == 0)
		return false;
	fresh.jobs = agent_jobs_open(fresh.config, AGENT_JOBS_TEXT_SIZE);
	if (!fresh.jobs)
		return true;
	switching_query(&fresh, agents);
	while (!switching_in_state(&fresh, agents, JOB_IS_ON) &&
	       agent_jobs_wait(fresh.jobs, fresh.queried_ms + SWITCHING_OBJECTION_MS))
		;
	on = switching_in_state(&fresh, agents, JOB_IS_ON);
	agent_jobs_close(fresh.jobs);
	if (on != 0)
		proof->still_on = fresh.config->fencing[topology_first(on)].agent;
	return on != 0;
}

/* The level has powered the node off. An objector that has reported on, or has failed to power the
   node off, is asked again. After a reboot, "on" is no objection. */
static bool is_contradicted(struct proof *proof, unsigned level)
{
	struct switching *switching = &proof->switching;
	uint64_t own = switching->topology.levels[level], agents = objectors(switching, level);

	if (own & switching->reboots)
		return false;
	while (switching_in_state(switching, agents, JOB_PENDING) &&
	       agent_jobs_wait(switching->jobs, switching->queried_ms + SWITCHING_OBJECTION_MS))
		;
	if (!is_still_on(proof, switching_in_state(switching, agents, JOB_IS_ON) |
					(agents & proof->tried)))
		return false;
	switching_mark(switching, MARK_CONTRADICTED, own, true);
	return true;
}

/* The power-off is noted beforehand: the device may carry it out after this process was killed. */
static bool switch_off(struct proof *proof, uint64_t agents, uint64_t until_ms)
{
	struct switching *switching = &proof->switching;
	uint64_t hypervisors = switching->topology.hypervisors;
	uint64_t earlier = switching->memory->marked[MARK_POWERED_OFF];
	uint64_t running = switching_in_state(switching, agents, JOB_IS_ON), was_off, stopped;
	bool done;

	proof->tried |= agents;
	note_powered_off(switching, running);
	done = switching_run(switching, agents, AGENT_OFF, until_ms);
	was_off = switching_with_effect(switching, agents, AGENT_WAS_OFF);
	stopped = switching_with_effect(switching, agents, AGENT_POWERED_OFF) |
		  switching_in_state(switching, running & ~was_off, JOB_DONE);
	note_powered_off(switching, stopped & ~running);
	switching_mark(switching, MARK_POWERED_OFF, running & was_off & ~earlier, false);
	/* The guest is started where it ran, not where an earlier attempt has failed. */
	if (stopped & hypervisors)
		switching_mark(switching, MARK_POWERED_OFF, earlier & hypervisors & ~stopped,
			       false);
	return done;
}

static bool needs_status(const struct switching *switching)
{
	const struct topology *topology = &switching->topology;

	return topology->level_count > 1 || topology->hypervisors != 0 ||
	       distrusted(switching, topology->all) != 0;
}

static bool power_off(struct proof *proof, uint64_t until_ms)
{
	struct switching *switching = &proof->switching;
	const struct topology *topology = &switching->topology;
	unsigned used;
	bool done = false;

	if (needs_status(switching))
		switching_query(switching, topology->all & ~switching->reboots);
	while (!done && (used = choose_level(proof, until_ms)) != NO_LEVEL)
		done = switch_off(proof, topology->levels[used], until_ms) &&
		       !is_contradicted(proof, used);
	/* The failures explain why a higher level was used. */
	for (unsigned level = 0; level < topology->level_count && level != used; level++) {
		switching_stop(switching, topology->levels[level]);
		switching->reported |=
			switching_in_state(switching, topology->levels[level], JOB_FAILED);
	}
	return done;
}

/* ---- status --------------------------------------------------------------------------------- */

/* Whether a level has confirmed "off", and none of its objectors reports on. Sets *pending if only
   an objector's time to answer is in the way. */
static bool is_off(const struct proof *proof, bool *pending)
{
	const struct switching *switching = &proof->switching;

	*pending = false;
	for (unsigned level = 0; level < switching->topology.level_count; level++) {
		uint64_t agents = switching->topology.levels[level];

		if (!switching_all_are(switching, agents & ~switching->reboots, JOB_DONE) ||
		    !can_prove(switching, agents))
			continue;
		if (!switching_in_state(switching, objectors(switching, level) & ~proof->tried,
					JOB_PENDING) ||
		    monotonic_ms() >= switching->queried_ms + SWITCHING_OBJECTION_MS)
			return true;
		*pending = true;
	}
	return false;
}

/* Sends `off` to the levels that have reported off. Returns whether there was one. */
static bool confirm_off(struct proof *proof)
{
	struct switching *switching = &proof->switching;
	uint64_t before = proof->tried;

	for (unsigned level = 0; level < switching->topology.level_count; level++) {
		uint64_t agents = switching->topology.levels[level] & ~switching->reboots;

		if (!switching_all_are(switching, agents, JOB_IS_OFF) ||
		    !can_prove(switching, agents))
			continue;
		switching_start(switching, agents, AGENT_CONFIRM_OFF, 0);
		proof->tried |= agents;
	}
	return proof->tried != before;
}

/* How long the other agents still get, now that one has reported on. A host is nearly always on,
   and its BMC is quicker than its hypervisor. */
static uint64_t patience_ms(const struct proof *proof)
{
	const struct switching *switching = &proof->switching;
	uint64_t hypervisors = switching->topology.hypervisors;
	uint64_t end_ms = switching_grace_end_ms(switching);
	uint64_t least_ms = switching->queried_ms + SWITCHING_OBJECTION_MS;

	return hypervisors != 0 && (proof->said_on & hypervisors) == 0 && end_ms < least_ms
		       ? least_ms
		       : end_ms;
}

static enum levels_state find_state(struct proof *proof)
{
	struct switching *switching = &proof->switching;
	uint64_t agents = switching->topology.all & ~switching->reboots;
	uint64_t grace_ms = SWITCHING_NEVER, confirm_ms = 0, end_ms = SWITCHING_NEVER;
	bool pending;

	switching_query(switching, agents);
	switching->reported = agents;
	while (await_answer(proof, end_ms) && !is_off(proof, &pending)) {
		if (confirm_off(proof))
			confirm_ms = monotonic_ms();
		if (grace_ms == SWITCHING_NEVER && proof->said_on != 0)
			grace_ms = patience_ms(proof);
		end_ms = grace_ms;
		if (switching_in_state(switching, proof->tried, JOB_PENDING) &&
		    end_ms < confirm_ms + CONFIRM_MS)
			end_ms = confirm_ms + CONFIRM_MS;
		if (pending)
			end_ms = switching->queried_ms + SWITCHING_OBJECTION_MS;
	}
	/* A guest may have been started between the status and its confirmation. */
	note_powered_off(switching, switching_with_effect(switching, agents, AGENT_POWERED_OFF));
	if (is_off(proof, &pending))
		return LEVELS_OFF;
	return proof->said_on != 0 ? LEVELS_ON : LEVELS_UNKNOWN;
}

/* ---- results -------------------------------------------------------------------------------- */

/* Goes before the agents' own results, which say "off" and would not explain the failure. */
static void describe_distrust(const struct switching *switching, char *text, size_t text_size)
{
	uint64_t agents = distrusted(switching, switching->topology.all);

	if (agents != 0)
		snprintf(text, text_size,
			 "%s is not trusted, because it reported %s off while the node was running",
			 basename(switching->config->fencing[topology_first(agents)].agent),
			 switching->node);
}

bool levels_off(const struct config *config, const char *node, struct agent_memory *memory,
		uint64_t until_ms, char *text, size_t text_size)
{
	struct proof proof = {0};
	bool done;

	if (!switching_begin(&proof.switching, config, node, memory, text, text_size))
		return false;
	done = power_off(&proof, until_ms);
	if (!done && !proof.still_on)
		describe_distrust(&proof.switching, text, text_size);
	switching_end(&proof.switching, text, text_size);
	if (!done && proof.still_on)
		text_join(text, text_size, "; ",
			  "%s still reports %s as on: check that each level covers all its power "
			  "supplies",
			  proof.still_on, node);
	if (text[0] == '\0') /* no agent was called */
		snprintf(text, text_size,
			 "none of the node's fence agents can prove a power-off; run `zcsmgr "
			 "check`");
	return done;
}

enum levels_state levels_ask(const struct config *config, const char *node,
			     struct agent_memory *memory, char *text, size_t text_size)
{
	struct proof proof = {0};
	enum levels_state state;

	if (!switching_begin(&proof.switching, config, node, memory, text, text_size))
		return LEVELS_UNKNOWN;
	state = find_state(&proof);
	if (state == LEVELS_UNKNOWN)
		describe_distrust(&proof.switching, text, text_size);
	switching_end(&proof.switching, text, text_size);
	if (text[0] == '\0') /* no agent was asked */
		snprintf(text, text_size,
			 "none of the node's fence agents can report the power status; run `zcsmgr "
			 "check`");
	return state;
}

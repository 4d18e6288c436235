/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A BMC without power is silent for 20 to 60 s. Every call therefore starts with a parallel status
 * query to all agents of the node, and continues with the devices that answer.
 *
 * A level's "off" is no proof while one of its objectors reports "on", or still has time to answer.
 * The objectors are the agents of other levels that know the machine's state at least as well: see
 * objectors(). So a level that lacks one of the power supplies cannot overrule the BMC.
 *
 * A set of agents is a bit mask of their indexes in config->fencing.
 */
#include "levels.h"

#include <stdio.h>
#include <string.h>

#include "agent.h"
#include "agent_jobs.h"
#include "agent_kind.h"
#include "clocks.h"
#include "text.h"

enum {
	AGENT_SLACK_MS = 5000, /* beyond the timeouts of an agent's calls */
	ANSWER_MS = 2000,      /* minimum wait for every device */
	GRACE_MS = 1000,   /* further wait after the first answer, which is late on a busy node */
	CONFIRM_MS = 5000, /* for the `off` of a level that reports off while another reports on */
	OBJECTION_MS = 5000, /* for an objector's status; longer, because the proof rests on it */
};

_Static_assert(CONFIG_FENCING <= 64, "a set of agents has 64 bits");

#define NEVER UINT64_MAX

struct switching {
	const struct config *config;
	struct agent_jobs *jobs;
	uint64_t queried_ms;		   /* start of the status query */
	uint64_t all;			   /* the node's agents that may be called */
	uint64_t level[CONFIG_LEVELS + 1]; /* the same by level */
	uint64_t reboots;		   /* agents with no better action than `reboot` */
	uint64_t machines;		   /* agents that are known to see the machine itself */
	uint64_t tried;			   /* agents that were called to power the node off */
	const char *still_on; /* an agent that reported on after a power-off; or NULL */
	uint64_t reported;    /* their results go into the text */
};

/* ---- sets of agents ------------------------------------------------------------------------- */

static bool has(uint64_t agents, unsigned index)
{
	return (agents >> index & 1) != 0;
}

static uint64_t in_state(const struct switching *switching, uint64_t agents,
			 enum agent_job_state state)
{
	uint64_t found = 0;

	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (has(agents, i) && agent_jobs_state(switching->jobs, i) == state)
			found |= UINT64_C(1) << i;
	return found;
}

static bool all_are(const struct switching *switching, uint64_t agents, enum agent_job_state state)
{
	return agents != 0 && in_state(switching, agents, state) == agents;
}

/* An outlet is also on while the machine is off, so not every "on" is an objection. That of a known
   BMC or hypervisor always is. Among other agents, the lower level is taken to know better. */
static uint64_t objectors(const struct switching *switching, unsigned level)
{
	uint64_t agents = switching->machines;

	if ((switching->level[level] & switching->machines) == 0)
		for (unsigned lower = 1; lower < level; lower++)
			agents |= switching->level[lower];
	return agents & ~switching->level[level] & ~switching->reboots;
}

static void query_status(struct switching *switching, uint64_t agents)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (has(agents, i))
			agent_jobs_ask(switching->jobs, i);
	switching->queried_ms = monotonic_ms();
}

/* The deadline for silent devices, if another device has just answered. */
static uint64_t grace_end_ms(const struct switching *switching)
{
	uint64_t end_ms = monotonic_ms() + GRACE_MS, least_ms = switching->queried_ms + ANSWER_MS;

	return end_ms > least_ms ? end_ms : least_ms;
}

static void start(struct switching *switching, uint64_t agents, enum agent_action action,
		  uint64_t until_ms)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (has(agents, i))
			agent_jobs_fence(switching->jobs, i,
					 has(switching->reboots, i) ? AGENT_REBOOT : action,
					 until_ms);
	switching->reported |= agents;
}

static void stop(struct switching *switching, uint64_t agents)
{
	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (has(agents, i))
			agent_jobs_stop(switching->jobs, i);
}

/* Waits for all of them, also after one has failed. Returns whether all have succeeded. */
static bool run(struct switching *switching, uint64_t agents, enum agent_action action,
		uint64_t until_ms)
{
	start(switching, agents, action, until_ms);
	while (in_state(switching, agents, JOB_PENDING))
		agent_jobs_wait(switching->jobs, NEVER);
	return all_are(switching, agents, JOB_DONE);
}

/* ---- off ------------------------------------------------------------------------------------ */

/* Returns the lowest level that has neither failed nor been tried, or 0. A level that is still
   silent is passed over, and sets *passed_over. */
static unsigned lowest_answering(const struct switching *switching, bool *passed_over)
{
	*passed_over = false;
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++) {
		uint64_t agents = switching->level[level];

		if ((agents & ~switching->tried) == 0 || in_state(switching, agents, JOB_FAILED))
			continue;
		if (!in_state(switching, agents, JOB_PENDING))
			return level;
		*passed_over = true;
	}
	return 0;
}

/* Returns the level to try next, or 0 if none answers by until_ms. */
static unsigned choose_level(struct switching *switching, uint64_t until_ms)
{
	uint64_t end_ms = until_ms != 0 ? until_ms : NEVER;
	unsigned level;
	bool passed_over;

	do {
		level = lowest_answering(switching, &passed_over);
		if (level != 0 && end_ms > grace_end_ms(switching))
			end_ms = grace_end_ms(switching);
	} while (passed_over && agent_jobs_wait(switching->jobs, end_ms));
	return level;
}

/* After a power-off, asks the agents for a fresh status. Separate jobs keep their earlier results
   for the text. */
static bool is_still_on(struct switching *switching, uint64_t agents)
{
	struct switching fresh = *switching;
	uint64_t on;

	if (agents == 0)
		return false;
	fresh.jobs = agent_jobs_open(switching->config, AGENT_JOBS_TEXT_SIZE);
	if (!fresh.jobs)
		return true;
	query_status(&fresh, agents);
	while (!in_state(&fresh, agents, JOB_IS_ON) &&
	       agent_jobs_wait(fresh.jobs, fresh.queried_ms + OBJECTION_MS))
		;
	on = in_state(&fresh, agents, JOB_IS_ON);
	agent_jobs_close(fresh.jobs);
	if (on != 0)
		switching->still_on = switching->config->fencing[__builtin_ctzll(on)].agent;
	return on != 0;
}

/* The level has powered the node off. An objector that has reported on, or has failed to power the
   node off, is asked again. After a reboot, "on" is no objection. */
static bool is_contradicted(struct switching *switching, unsigned level)
{
	uint64_t agents = objectors(switching, level);

	if (switching->level[level] & switching->reboots)
		return false;
	while (in_state(switching, agents, JOB_PENDING) &&
	       agent_jobs_wait(switching->jobs, switching->queried_ms + OBJECTION_MS))
		;
	return is_still_on(switching,
			   in_state(switching, agents, JOB_IS_ON) | (agents & switching->tried));
}

static bool has_one_level(const struct switching *switching)
{
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++)
		if (switching->level[level] == switching->all)
			return true;
	return false;
}

static bool power_off(struct switching *switching, uint64_t until_ms)
{
	unsigned used;
	bool done = false;

	if (!has_one_level(switching))
		query_status(switching, switching->all & ~switching->reboots);
	while (!done && (used = choose_level(switching, until_ms)) != 0) {
		switching->tried |= switching->level[used];
		done = run(switching, switching->level[used], AGENT_OFF, until_ms) &&
		       !is_contradicted(switching, used);
	}
	/* The failures explain why a higher level was used. */
	for (unsigned level = 1; level <= CONFIG_LEVELS && level != used; level++) {
		stop(switching, switching->level[level]);
		switching->reported |= in_state(switching, switching->level[level], JOB_FAILED);
	}
	return done;
}

/* ---- on ------------------------------------------------------------------------------------- */

static bool has_powered_on(const struct switching *switching, unsigned level, uint64_t were_off)
{
	uint64_t agents = switching->level[level] & ~switching->reboots;

	return (agents & were_off) != 0 && all_are(switching, agents, JOB_DONE);
}

/*
 * The level that powered the node off is no longer known. If it was the BMC, the PDUs succeed
 * without any effect. So if any levels report off beforehand, only those count.
 */
static bool power_on(struct switching *switching)
{
	uint64_t agents = switching->all & ~switching->reboots, end_ms = NEVER, off, silent;

	query_status(switching, agents);
	while (agent_jobs_wait(switching->jobs, end_ms))
		if (end_ms == NEVER && in_state(switching, agents, JOB_IS_OFF))
			end_ms = grace_end_ms(switching);
	stop(switching, agents);
	off = in_state(switching, agents, JOB_IS_OFF);
	silent = in_state(switching, agents, JOB_FAILED);
	for (unsigned level = CONFIG_LEVELS; level > 0; level--)
		run(switching, switching->level[level] & agents & ~silent, AGENT_ON, 0);
	/* A silent BMC may have just regained power, and its server may stay off unless the BMC
	 * powers it on. Silent devices above a level that has powered the node on are not
	 * needed. */
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++) {
		if (has_powered_on(switching, level, off))
			break;
		start(switching, switching->level[level] & silent, AGENT_ON, 0);
	}
	while (agent_jobs_wait(switching->jobs, NEVER))
		;
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++)
		if (has_powered_on(switching, level, off))
			return true;
	return off == 0 && in_state(switching, agents, JOB_DONE) == agents;
}

/* ---- status --------------------------------------------------------------------------------- */

/* Whether a level has confirmed "off", and none of its objectors reports on. Sets *pending if only
   an objector's time to answer is in the way. */
static bool is_off(const struct switching *switching, bool *pending)
{
	*pending = false;
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++) {
		uint64_t others = objectors(switching, level);

		if (!all_are(switching, switching->level[level] & ~switching->reboots, JOB_DONE) ||
		    in_state(switching, others, JOB_IS_ON))
			continue;
		if (!in_state(switching, others & ~switching->tried, JOB_PENDING) ||
		    monotonic_ms() >= switching->queried_ms + OBJECTION_MS)
			return true;
		*pending = true;
	}
	return false;
}

static enum levels_state find_state(struct switching *switching)
{
	uint64_t agents = switching->all & ~switching->reboots;
	uint64_t grace_ms = NEVER, confirm_ms = 0, end_ms = NEVER;
	bool pending;

	query_status(switching, agents);
	switching->reported = agents;
	while (agent_jobs_wait(switching->jobs, end_ms) && !is_off(switching, &pending)) {
		for (unsigned level = 1; level <= CONFIG_LEVELS; level++) {
			uint64_t these = switching->level[level] & agents;

			if (!all_are(switching, these, JOB_IS_OFF))
				continue;
			start(switching, these, AGENT_CONFIRM_OFF, 0);
			switching->tried |= these;
			confirm_ms = monotonic_ms();
		}
		if (grace_ms == NEVER && in_state(switching, agents, JOB_IS_ON))
			grace_ms = grace_end_ms(switching);
		end_ms = grace_ms;
		if (in_state(switching, switching->tried, JOB_PENDING) &&
		    end_ms < confirm_ms + CONFIRM_MS)
			end_ms = confirm_ms + CONFIRM_MS;
		if (pending)
			end_ms = switching->queried_ms + OBJECTION_MS;
	}
	if (is_off(switching, &pending))
		return LEVELS_OFF;
	return in_state(switching, agents, JOB_IS_ON) ? LEVELS_ON : LEVELS_UNKNOWN;
}

/* ---- all levels ----------------------------------------------------------------------------- */

static bool only_reboots(const struct fencing_config *fencing)
{
	struct agent_kind kind;

	if (!fencing->reboot)
		return false;
	kind = agent_kind_ask(fencing);
	return agent_kind_only_reboots(&kind);
}

static bool begin(struct switching *switching, const struct config *config, const char *node,
		  char *text, size_t text_size)
{
	size_t size = text_size < AGENT_JOBS_TEXT_SIZE ? text_size : AGENT_JOBS_TEXT_SIZE;
	unsigned count = 0;

	*switching = (struct switching){.config = config};
	for (unsigned i = 0; i < config->fencing_count; i++) {
		const struct fencing_config *fencing = &config->fencing[i];

		if (strcmp(fencing->node, node) != 0 || agent_kind_flaw(fencing->agent))
			continue;
		count++;
		switching->all |= UINT64_C(1) << i;
		switching->level[fencing->level] |= UINT64_C(1) << i;
		if (agent_kind_sees_machine(fencing->agent))
			switching->machines |= UINT64_C(1) << i;
		if (only_reboots(fencing))
			switching->reboots |= UINT64_C(1) << i;
	}
	switching->jobs = agent_jobs_open(config, size / (count ? count : 1));
	snprintf(text, text_size, "%s",
		 switching->jobs ? "" : "cannot start a fence agent: out of memory");
	return switching->jobs != NULL;
}

/* Kills the agents that still run, and writes the results, the lowest level first. */
static void end(struct switching *switching, char *text, size_t text_size)
{
	size_t size = text_size < AGENT_JOBS_TEXT_SIZE ? text_size : AGENT_JOBS_TEXT_SIZE;

	stop(switching, switching->all);
	for (unsigned level = 1; level <= CONFIG_LEVELS; level++)
		for (unsigned i = 0; i < switching->config->fencing_count; i++)
			if (has(switching->level[level] & switching->reported, i))
				text_join(text, size, "; ", "%s",
					  agent_jobs_text(switching->jobs, i));
	agent_jobs_close(switching->jobs);
}

bool levels_fence(const struct config *config, const char *node, bool on, uint64_t until_ms,
		  char *text, size_t text_size)
{
	struct switching switching;
	bool done;

	if (!begin(&switching, config, node, text, text_size))
		return false;
	done = on ? power_on(&switching) : power_off(&switching, until_ms);
	end(&switching, text, text_size);
	if (!done && switching.still_on)
		text_join(text, text_size, "; ",
			  "%s still reports %s as on: check that each level covers all its power "
			  "supplies",
			  switching.still_on, node);
	if (text[0] == '\0') /* no agent was called */
		snprintf(text, text_size, "%s",
			 done ? "no power-on is needed: the fence agent rebooted the node"
			      : "none of the node's fence agents can prove a power-off; run "
				"`zcsmgr check`");
	return done;
}

enum levels_state levels_ask(const struct config *config, const char *node, char *text,
			     size_t text_size)
{
	struct switching switching;
	enum levels_state state;

	if (!begin(&switching, config, node, text, text_size))
		return LEVELS_UNKNOWN;
	state = find_state(&switching);
	end(&switching, text, text_size);
	if (text[0] == '\0') /* no agent was asked */
		snprintf(text, text_size,
			 "none of the node's fence agents can report the power status; run `zcsmgr "
			 "check`");
	return state;
}

uint64_t levels_ms(const struct config *config, const char *node)
{
	uint64_t time_ms = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, node) == 0)
			time_ms += (2 + (uint64_t)config->fencing[i].reboot) *
					   config->fencing[i].timeout_ms +
				   AGENT_SLACK_MS;
	return time_ms;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One call of levels.h: runs sets of a node's agents (see topology.h), and collects their results.
 */
#ifndef ZCSMGR_SWITCHING_H
#define ZCSMGR_SWITCHING_H

#include "agent_jobs.h"
#include "agent_memory.h"
#include "topology.h"

#define SWITCHING_NEVER UINT64_MAX

/* For the status of an agent that may contradict another. Long, because a proof rests on it. */
enum { SWITCHING_OBJECTION_MS = 5000 };

struct switching {
	const struct config *config;
	const char *node;
	struct agent_memory *memory;
	struct topology topology;
	struct agent_jobs *jobs;
	uint64_t queried_ms; /* start of the status query */
	uint64_t reboots;    /* agents with no better action than `reboot` */
	uint64_t reported;   /* their results go into the text */
};

/* Empties the text. Returns false, with a text, if there is no memory. */
bool switching_begin(struct switching *switching, const struct config *config, const char *node,
		     struct agent_memory *memory, char *text, size_t text_size);

/* Kills the agents that still run, and adds the results to the text, the lowest level first. */
void switching_end(struct switching *switching, char *text, size_t text_size);

uint64_t switching_in_state(const struct switching *switching, uint64_t agents,
			    enum agent_job_state state);

/* False for an empty set. */
bool switching_all_are(const struct switching *switching, uint64_t agents,
		       enum agent_job_state state);

/* Those whose action has succeeded with this effect. */
uint64_t switching_with_effect(const struct switching *switching, uint64_t agents,
			       enum agent_result effect);

/* These two only queue the jobs; agent_jobs_wait() runs them. */
void switching_query(struct switching *switching, uint64_t agents);
void switching_start(struct switching *switching, uint64_t agents, enum agent_action action,
		     uint64_t until_ms);

void switching_stop(struct switching *switching, uint64_t agents);

/* Waits for all of them, also after one has failed. Returns whether all have succeeded. */
bool switching_run(struct switching *switching, uint64_t agents, enum agent_action action,
		   uint64_t until_ms);

/* The deadline for silent devices, if another device has just answered. */
uint64_t switching_grace_end_ms(const struct switching *switching);

/* Sets or clears a mark in the agents' memory. */
void switching_mark(struct switching *switching, enum agent_mark mark, uint64_t agents, bool set);

#endif

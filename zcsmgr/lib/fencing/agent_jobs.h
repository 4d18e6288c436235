/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs fence agents side by side, each from a worker process. Entries with the same level, agent
 * and address run one after another, since many PDUs accept only one login at a time.
 *
 * A job is named by the index of its entry in config->fencing. The caller must have one thread.
 */
#ifndef ZCSMGR_AGENT_JOBS_H
#define ZCSMGR_AGENT_JOBS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "agent.h"
#include "config.h"

enum { AGENT_JOBS_TEXT_SIZE = 256 }; /* the event log keeps no more */

enum agent_job_state {
	JOB_NONE,    /* never started */
	JOB_PENDING, /* its agent runs, or waits for the device */
	JOB_FAILED,  /* also after it was stopped */
	JOB_IS_ON,   /* the result of `status` */
	JOB_IS_OFF,
	JOB_DONE, /* any other action has succeeded */
};

struct agent_jobs;

/* Each job's text is cut to text_size. NULL: out of memory. */
struct agent_jobs *agent_jobs_open(const struct config *config, size_t text_size);

/* Stops all jobs. */
void agent_jobs_close(struct agent_jobs *jobs);

/* Stops the entry's earlier job. agent_jobs_wait() then starts agent_status() or agent_fence(). */
void agent_jobs_ask(struct agent_jobs *jobs, unsigned index);
void agent_jobs_fence(struct agent_jobs *jobs, unsigned index, enum agent_action action,
		      uint64_t until_ms);

/* Kills the agent of a pending job, and waits for its end. */
void agent_jobs_stop(struct agent_jobs *jobs, unsigned index);

/* Waits until a job ends. Returns false if none is pending, or when monotonic_ms() has reached
   until_ms; with UINT64_MAX the agents' timeouts are the only limit. */
bool agent_jobs_wait(struct agent_jobs *jobs, uint64_t until_ms);

enum agent_job_state agent_jobs_state(const struct agent_jobs *jobs, unsigned index);

/* Of a job in the state JOB_DONE. */
enum agent_result agent_jobs_effect(const struct agent_jobs *jobs, unsigned index);

/* The result of a job that has ended, for the event log. */
const char *agent_jobs_text(const struct agent_jobs *jobs, unsigned index);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_jobs.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

#include "clocks.h"
#include "forked.h"

enum { POLL_MAX_MS = 60000 };

struct job {
	const struct fencing_config *fencing;
	size_t text_size;
	enum agent_job_state state;
	bool is_status_query; /* runs `status`; otherwise the next two fields apply */
	enum agent_action action;
	uint64_t until_ms;
	uint64_t began_ms;
	struct forked worker;
	struct agent_stop stop;
	/* Written by the worker. */
	enum agent_job_state result;
	enum agent_result effect;
	char text[AGENT_JOBS_TEXT_SIZE];
};

/* In memory that is shared with the workers. */
struct agent_jobs {
	const struct config *config;
	size_t text_size;
	struct job job[CONFIG_FENCING];
};

/* ---- workers -------------------------------------------------------------------------------- */

static void work(void *data)
{
	struct job *job = data;
	int status;

	if (!job->is_status_query) {
		job->effect = agent_fence(job->fencing, job->action, job->until_ms, &job->stop,
					  job->text, job->text_size);
		job->result = job->effect != AGENT_FAILED ? JOB_DONE : JOB_FAILED;
		return;
	}
	status = agent_stoppable_status(job->fencing, &job->stop, job->text, job->text_size);
	job->result = status < 0 ? JOB_FAILED : status == 0 ? JOB_IS_OFF : JOB_IS_ON;
}

static void start_worker(struct job *job)
{
	const struct fencing_config *fencing = job->fencing;

	snprintf(job->text, job->text_size, "%.128s for %s was killed", fencing->agent,
		 fencing->node);
	job->worker = forked_start(work, job, 0);
	if (job->worker.pid != 0)
		return;
	job->state = JOB_FAILED;
	snprintf(job->text, job->text_size, "%.128s for %s could not be started: %s",
		 fencing->agent, fencing->node, strerror(errno));
}

static void reap_worker(struct job *job)
{
	forked_finish(&job->worker, job, 0);
	agent_stop(&job->stop); /* a worker that was killed has left its agent running */
	job->state = job->result;
}

/* ---- devices -------------------------------------------------------------------------------- */

static const char *address_of(const struct fencing_config *fencing)
{
	for (unsigned i = 0; i < fencing->option_count; i++)
		if (strcmp(fencing->options[i].name, "ip") == 0 ||
		    strcmp(fencing->options[i].name, "ipaddr") == 0)
			return fencing->options[i].value;
	return "";
}

static bool device_is_busy(const struct agent_jobs *jobs, unsigned index)
{
	const struct fencing_config *fencing = jobs->config->fencing;
	const char *address = address_of(&fencing[index]);

	for (unsigned i = 0; address[0] && i < jobs->config->fencing_count; i++)
		if (jobs->job[i].worker.pid != 0 && fencing[i].level == fencing[index].level &&
		    strcmp(fencing[i].agent, fencing[index].agent) == 0 &&
		    strcmp(address_of(&fencing[i]), address) == 0)
			return true;
	return false;
}

/* Starts the jobs whose device is free. Returns false if one could not be started. */
static bool start_workers(struct agent_jobs *jobs)
{
	for (unsigned i = 0; i < jobs->config->fencing_count; i++) {
		struct job *job = &jobs->job[i];

		if (job->state != JOB_PENDING || job->worker.pid != 0 || device_is_busy(jobs, i))
			continue;
		start_worker(job);
		if (job->state == JOB_FAILED)
			return false;
	}
	return true;
}

/* ---- jobs ----------------------------------------------------------------------------------- */

struct agent_jobs *agent_jobs_open(const struct config *config, size_t text_size)
{
	struct agent_jobs *jobs = mmap(NULL, sizeof(*jobs), PROT_READ | PROT_WRITE,
				       MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (jobs == MAP_FAILED)
		return NULL;
	jobs->config = config;
	jobs->text_size = text_size < AGENT_JOBS_TEXT_SIZE ? text_size : AGENT_JOBS_TEXT_SIZE;
	return jobs;
}

void agent_jobs_close(struct agent_jobs *jobs)
{
	for (unsigned i = 0; i < jobs->config->fencing_count; i++)
		agent_jobs_stop(jobs, i);
	munmap(jobs, sizeof(*jobs));
}

static struct job *new_job(struct agent_jobs *jobs, unsigned index)
{
	struct job *job = &jobs->job[index];

	agent_jobs_stop(jobs, index);
	memset(job, 0, sizeof(*job));
	job->fencing = &jobs->config->fencing[index];
	job->text_size = jobs->text_size;
	job->state = JOB_PENDING;
	job->result = JOB_FAILED;
	job->began_ms = monotonic_ms();
	return job;
}

void agent_jobs_ask(struct agent_jobs *jobs, unsigned index)
{
	new_job(jobs, index)->is_status_query = true;
}

void agent_jobs_fence(struct agent_jobs *jobs, unsigned index, enum agent_action action,
		      uint64_t until_ms)
{
	struct job *job = new_job(jobs, index);

	job->action = action;
	job->until_ms = until_ms;
}

void agent_jobs_stop(struct agent_jobs *jobs, unsigned index)
{
	struct job *job = &jobs->job[index];
	const struct fencing_config *fencing = &jobs->config->fencing[index];

	if (job->state != JOB_PENDING)
		return;
	if (job->worker.pid != 0) {
		agent_stop(&job->stop);
		reap_worker(job);
	}
	job->state = JOB_FAILED;
	snprintf(job->text, jobs->text_size, "%s for %s: no answer within %.0f s", fencing->agent,
		 fencing->node, (double)(monotonic_ms() - job->began_ms) / 1000);
}

/* Returns whether a worker has ended within that time. */
static bool reap_workers(struct agent_jobs *jobs, uint64_t wait_ms)
{
	unsigned count = jobs->config->fencing_count;
	struct pollfd ends[CONFIG_FENCING];

	for (unsigned i = 0; i < count; i++)
		ends[i] = (struct pollfd){
			.fd = jobs->job[i].worker.pid != 0 ? jobs->job[i].worker.fd : -1};
	if (poll(ends, count, wait_ms < POLL_MAX_MS ? (int)wait_ms : POLL_MAX_MS) <= 0)
		return false;
	for (unsigned i = 0; i < count; i++)
		if (ends[i].revents)
			reap_worker(&jobs->job[i]);
	return true;
}

static bool any_is_pending(const struct agent_jobs *jobs)
{
	for (unsigned i = 0; i < jobs->config->fencing_count; i++)
		if (jobs->job[i].state == JOB_PENDING)
			return true;
	return false;
}

bool agent_jobs_wait(struct agent_jobs *jobs, uint64_t until_ms)
{
	while (any_is_pending(jobs)) {
		uint64_t now_ms = monotonic_ms();

		if (!start_workers(jobs) ||
		    reap_workers(jobs, until_ms > now_ms ? until_ms - now_ms : 0))
			return true;
		if (now_ms >= until_ms)
			break;
	}
	return false;
}

enum agent_job_state agent_jobs_state(const struct agent_jobs *jobs, unsigned index)
{
	return jobs->job[index].state;
}

enum agent_result agent_jobs_effect(const struct agent_jobs *jobs, unsigned index)
{
	return jobs->job[index].effect;
}

const char *agent_jobs_text(const struct agent_jobs *jobs, unsigned index)
{
	return jobs->job[index].text;
}

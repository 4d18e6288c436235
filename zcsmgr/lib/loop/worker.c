/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "worker.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "clocks.h"
#include "thread.h"

struct list {
	struct job *first, **last;
};

struct worker {
	qb_loop_t *loop;
	int event;
	pthread_t thread;
	pthread_mutex_t mutex; /* guards what follows */
	pthread_cond_t changed;
	struct list waiting, ended;
	unsigned count;	     /* of the jobs that wait */
	unsigned unfinished; /* started jobs whose done() has not returned; it may submit another */
	bool closing, finished;
};

static void list_clear(struct list *list)
{
	list->first = NULL;
	list->last = &list->first;
}

static void list_add(struct list *list, struct job *job)
{
	job->next = NULL;
	*list->last = job;
	list->last = &job->next;
}

static struct job *list_take(struct list *list)
{
	struct job *job = list->first;

	if (!job)
		return NULL;
	list->first = job->next;
	if (!list->first)
		list->last = &list->first;
	return job;
}

/* Waits for the next job. NULL: the worker is closing, and there will be none. */
static struct job *next_job(struct worker *worker)
{
	struct job *job;

	pthread_mutex_lock(&worker->mutex);
	while (!worker->waiting.first && !(worker->closing && worker->unfinished == 0))
		pthread_cond_wait(&worker->changed, &worker->mutex);
	job = list_take(&worker->waiting);
	if (job) {
		worker->count--;
		worker->unfinished++;
	} else {
		worker->finished = true;
		pthread_cond_broadcast(&worker->changed);
	}
	pthread_mutex_unlock(&worker->mutex);
	return job;
}

static void *work(void *data)
{
	struct worker *worker = data;
	struct job *job;

	while ((job = next_job(worker)) != NULL) {
		job->run(job);
		pthread_mutex_lock(&worker->mutex);
		list_add(&worker->ended, job);
		pthread_cond_broadcast(&worker->changed);
		pthread_mutex_unlock(&worker->mutex);
		eventfd_write(worker->event, 1);
	}
	return NULL;
}

static void run_done_callbacks(struct worker *worker)
{
	for (;;) {
		struct job *job;

		pthread_mutex_lock(&worker->mutex);
		job = list_take(&worker->ended);
		pthread_mutex_unlock(&worker->mutex);
		if (!job)
			return;
		job->done(job);
		pthread_mutex_lock(&worker->mutex);
		worker->unfinished--;
		if (worker->closing) /* otherwise the thread does not wait for this */
			pthread_cond_broadcast(&worker->changed);
		pthread_mutex_unlock(&worker->mutex);
	}
}

static int32_t on_event(int32_t fd, int32_t revents, void *data)
{
	eventfd_t count;

	(void)revents;
	eventfd_read(fd, &count);
	run_done_callbacks(data);
	return 0;
}

static void initialise(struct worker *worker, qb_loop_t *loop)
{
	worker->loop = loop;
	list_clear(&worker->waiting);
	list_clear(&worker->ended);
	pthread_mutex_init(&worker->mutex, NULL);
	thread_make_condition(&worker->changed);
}

static void destroy(struct worker *worker)
{
	if (worker->event >= 0) {
		qb_loop_poll_del(worker->loop, worker->event);
		close(worker->event);
	}
	pthread_cond_destroy(&worker->changed);
	pthread_mutex_destroy(&worker->mutex);
	free(worker);
}

struct worker *worker_open(qb_loop_t *loop)
{
	struct worker *worker = calloc(1, sizeof(*worker));
	int error;

	if (!worker)
		return NULL;
	initialise(worker, loop);
	worker->event = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (worker->event >= 0 &&
	    qb_loop_poll_add(loop, QB_LOOP_HIGH, worker->event, POLLIN, worker, on_event) == 0 &&
	    thread_start(&worker->thread, work, worker) == 0)
		return worker;
	error = errno;
	destroy(worker);
	errno = error;
	return NULL;
}

int worker_submit(struct worker *worker, struct job *job)
{
	int result = -1;

	assert(job->run && job->done);
	pthread_mutex_lock(&worker->mutex);
	if (worker->count < WORKER_JOBS) {
		list_add(&worker->waiting, job);
		worker->count++;
		result = 0;
	}
	pthread_mutex_unlock(&worker->mutex);
	/* After the unlock, or the thread would wake up only to sleep again on the mutex. */
	pthread_cond_broadcast(&worker->changed);
	if (result != 0)
		errno = ENOBUFS;
	return result;
}

static bool is_idle(const struct worker *worker)
{
	return !worker->waiting.first && worker->unfinished == 0;
}

static bool has_finished(const struct worker *worker)
{
	return worker->finished;
}

/* Calls done() for ended jobs while it waits, since done() may submit another job. False: it was
   not reached in time. */
static bool wait_until(struct worker *worker, bool (*reached)(const struct worker *worker),
		       uint32_t patience_ms)
{
	uint64_t until_ms = monotonic_ms() + patience_ms;
	bool is_reached;

	pthread_mutex_lock(&worker->mutex);
	while (!reached(worker) && monotonic_ms() < until_ms) {
		if (!worker->ended.first) {
			thread_wait(&worker->changed, &worker->mutex, until_ms);
			continue;
		}
		pthread_mutex_unlock(&worker->mutex);
		run_done_callbacks(worker);
		pthread_mutex_lock(&worker->mutex);
	}
	is_reached = reached(worker);
	pthread_mutex_unlock(&worker->mutex);
	return is_reached;
}

void worker_wait(struct worker *worker, uint32_t patience_ms)
{
	wait_until(worker, is_idle, patience_ms);
}

static void begin_to_close(struct worker *worker)
{
	pthread_mutex_lock(&worker->mutex);
	worker->closing = true;
	pthread_cond_broadcast(&worker->changed);
	pthread_mutex_unlock(&worker->mutex);
}

bool worker_close(struct worker *worker, uint32_t patience_ms)
{
	if (!worker)
		return true;
	begin_to_close(worker);
	if (!wait_until(worker, has_finished, patience_ms)) {
		/* The thread may still come back and use the worker, so only the loop forgets
		   it. */
		qb_loop_poll_del(worker->loop, worker->event);
		pthread_detach(worker->thread);
		return false;
	}
	pthread_join(worker->thread, NULL);
	destroy(worker);
	return true;
}

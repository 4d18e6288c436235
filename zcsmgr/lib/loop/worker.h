/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A worker thread for jobs that may block: a hung disk must never stop the main loop. Jobs run one
 * after another in the thread; done() is called in the main loop. */
#ifndef ZCSMGR_WORKER_H
#define ZCSMGR_WORKER_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

/* Embedded in the caller's own job. It belongs to the worker from submission until done(). */
struct job {
	void (*run)(struct job *job);  /* in the thread */
	void (*done)(struct job *job); /* in the main loop */
	struct job *next;
};

enum { WORKER_JOBS = 16 }; /* queue length */

struct worker;

/* NULL with errno: no memory, no thread. */
struct worker *worker_open(qb_loop_t *loop);

/* Returns 0, or -1 with ENOBUFS if the queue is full. */
int worker_submit(struct worker *worker, struct job *job);

/* Waits until all jobs have ended and done() was called for each, but no longer than
   patience_ms. */
void worker_wait(struct worker *worker, uint32_t patience_ms);

/* The same, then stops the thread and frees the worker. A hung thread and its jobs are abandoned
 * until the process exits. Returns whether everything has finished. */
bool worker_close(struct worker *worker, uint32_t patience_ms);

#endif

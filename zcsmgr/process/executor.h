/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs everything that may block in child processes. Each has a cgroup, a session and a deadline of
 * its own; its end is learned from a descriptor, its result is read from a socket.
 *
 * At its deadline a child is killed together with all that it has started. What is still alive 2 s
 * later is reported as stuck, and reported once more when it has ended after all.
 *
 * If the next operation of a service is ordered while the end of the one before is being reported,
 * the same child carries it out.
 */
#ifndef ZCSMGR_EXECUTOR_H
#define ZCSMGR_EXECUTOR_H

#include <qb/qbloop.h>
#include <stdbool.h>

#include "driver.h"

struct executor;

/* Who has something done, and is told of it. Each caller has ids of its own. */
struct executor_caller {
	/* It has ended. After OUTCOME_STUCK this is called a second time when the child has died,
	   with OUTCOME_TIMEOUT. text is what the driver or fence agent said, and may be empty. */
	void (*done)(void *data, uint64_t id, enum outcome outcome, const char *text);
	/* One line of what it finds, before its end; NULL: the caller wants none. */
	void (*line)(void *data, uint64_t id, const char *line);
};

/* Callbacks of the watches. */
struct executor_callbacks {
	void (*verdict)(void *data, int service, int resource, enum verdict verdict,
			const char *text);
	void (*storage)(void *data, int service, int resource, const struct storage *storage);
};

/* All callbacks get data, those of the callers, too. */
struct executor *executor_open(qb_loop_t *loop, const char *node,
			       const struct executor_callbacks *callbacks, void *data);

/* An operation on a resource. Orders to the replicated disk at the bottom of a stack may run at the
   same time as another one. */
struct executor_order {
	enum operation operation;
	int resource;
	bool peer_fenced;      /* as in driver.h */
	uint64_t number;       /* as in driver.h */
	const char *directory; /* as in driver.h; must stay valid until the order has ended */
	/* Filled in by the executor: */
	uint64_t deadline_ms;
	bool minor_known;
	int minor; /* as in driver.h */
};

/* Starts an operation. 0, or -1 with errno if there is no process or no socket: then done() is
   not called. */
int executor_run(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		 const struct executor_order *order, const struct service_config *service,
		 int service_index, uint32_t timeout_ms);

/* Runs a function that belongs to no service. It reports lines and an outcome as an operation
   does. */
int executor_call(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		  const char *name, void (*call)(int fd, void *data), void *data,
		  uint32_t timeout_ms);

/* Kills what that caller has ordered. Its end is reported as usual, with OUTCOME_TIMEOUT. */
void executor_cancel(struct executor *executor, const struct executor_caller *caller, uint64_t id);

/*
 * Keeps a watch running for a resource: a child that is started again when it ends, after 1 s at
 * first and up to 30 s later on. A watch that is silent for too long is killed, reported as
 * VERDICT_TIMEOUT, and started again. The service's configuration must outlive the watch.
 */
int executor_watch(struct executor *executor, const struct service_config *service,
		   int service_index, int resource_index);
void executor_unwatch(struct executor *executor, int service_index, int resource_index);

/* Runs the node's fence agents, to switch it on, or to switch it off and prove that it is off.
   OUTCOME_OK: that has succeeded. The child itself gives the order up at until_ms; 0: never. */
int executor_fence(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		   const struct config *config, const char *node, bool on, uint64_t until_ms);

/*
 * Kills what an earlier daemon's children left running in the service's cgroup, but not the
 * payload. To be called before the first probe. False while something there does not die: call it
 * again.
 */
bool executor_sweep(struct executor *executor, const struct service_config *service);

/* To be called before the configuration of a service is freed or changed. Operations that are
   running end with the old one, and their children get no further operation. */
void executor_configuration_ends(struct executor *executor);

/* Kills all children, but not the payload, and frees everything. */
void executor_close(struct executor *executor);

#endif

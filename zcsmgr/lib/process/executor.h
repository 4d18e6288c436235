/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs everything that may block in the helper programs. Each child has its own cgroup, session and
 * deadline. Its exit is detected through a descriptor, and its result is read from a socket.
 *
 * At the deadline, a child is killed with all its descendants. A process that is still alive 2 s
 * later is reported as stuck, and reported again when it finally exits. An operation that makes
 * progress may extend its deadline by config_spare_ms(). That time is also used while DRBD has
 * frozen the service's disk.
 *
 * If a service's next operation is requested from the callback of the previous one, the same child
 * runs it, except after OUTCOME_BUSY.
 *
 * A resource's monitor is called a watch in the code.
 */
#ifndef ZCSMGR_EXECUTOR_H
#define ZCSMGR_EXECUTOR_H

#include <qb/qbloop.h>
#include <stdbool.h>

#include "helpers.h"

enum { EXECUTOR_RESTART_PAUSE_MS = 5000 }; /* for a call without a deadline that has exited */

struct executor;

/* The callbacks of one user of the executor. Each caller has its own ids. */
struct executor_caller {
	/*
	 * The work has finished. After OUTCOME_STUCK this is called again, with OUTCOME_TIMEOUT,
	 * when the child has exited. text is the output of the driver or fence agent, and may be
	 * empty.
	 */
	void (*done)(void *data, uint64_t id, enum outcome outcome, const char *text);
	/* One line of results, sent before done(). May be NULL. */
	void (*line)(void *data, uint64_t id, const char *line);
};

/* Callbacks of the monitors. */
struct executor_callbacks {
	void (*verdict)(void *data, int service, int resource, enum verdict verdict,
			const char *text, unsigned flags); /* of enum process_flag */
	void (*storage)(void *data, int service, int resource, const struct storage *storage);
	/* A problem with DRBD's settings, or "" before a new list of them. May be NULL. */
	void (*line)(void *data, int service, int resource, const char *line);
	/* Operations report repairs here too. */
	void (*repair)(void *data, int service, const char *text);
};

/* data is passed to all callbacks, including those of the callers. node is not copied, so that
 * each new child gets the current name. */
struct executor *executor_open(qb_loop_t *loop, const char *node, const char *run_directory,
			       const struct helpers *helpers,
			       const struct executor_callbacks *callbacks, void *data);

/* Starts an operation. One on the replicated disk may run in parallel with another operation. 0, or
   -1 with errno if there is no process or no socket: then done() is not called. */
int executor_run(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		 const struct task_order *order, const struct service_config *service,
		 int service_index, uint32_t timeout_ms);

/* The same for any task but an operation or a resource's monitor. label: for `ps` and the log.
   timeout_ms 0: the task has no deadline. */
int executor_call(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		  const char *label, const struct task *task, uint64_t timeout_ms);

/* Kills this work of the caller. done() follows as usual, with OUTCOME_TIMEOUT. */
void executor_cancel(struct executor *executor, const struct executor_caller *caller, uint64_t id);

/*
 * Keeps a monitor running for a resource. The child is restarted when it exits, with a backoff from
 * 1 s to 30 s. A monitor that is silent for too long is killed, reported as VERDICT_TIMEOUT, and
 * restarted. The service's configuration must outlive the monitor.
 */
int executor_watch(struct executor *executor, const struct service_config *service,
		   int service_index, int resource_index);
void executor_unwatch(struct executor *executor, int service_index, int resource_index);

/*
 * Kills what an earlier daemon's children left running in the service's cgroup, except the payload.
 * Call before the first probe. False while an operation is still alive: call again.
 */
bool executor_sweep(struct executor *executor, const struct service_config *service);

/* Call before a service's configuration is freed or changed. Running operations finish with the old
 * configuration, and their children are not reused. */
void executor_configuration_ends(struct executor *executor);

/* Kills all children, but not the payload, and frees everything. */
void executor_close(struct executor *executor);

#endif

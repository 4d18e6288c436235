/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The life cycle of a child. It runs until it exits or its deadline expires; then all its
 * descendants are killed. Its end is reported only when none of them is alive: while an unkillable
 * umount still works on a resource, that resource is not stopped, whatever the child reported.
 */
#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <syslog.h>
#include <unistd.h>

#include "clocks.h"
#include "executor_internal.h"
#include "text.h"

enum {
	STUCK_AFTER_MS = 2000,
	POLL_MS = 10,	      /* first poll interval after SIGKILL; it grows */
	POLL_STUCK_MS = 1000, /* poll interval for a stuck child */
	RECORDS_AT_ONCE = 8,  /* read from one child before the others get a turn */
	EXIT_MS = 2000,	      /* time for a child to exit after it has reported its outcome */
};

static void remove_child(struct child *child)
{
	struct child **at = &child->executor->children;

	while (*at != child)
		at = &(*at)->next;
	*at = child->next;
	child->executor->child_count--;
}

static void stop_listening(struct child *child)
{
	if (child->process.fd < 0)
		return;
	/* Remove the descriptor before closing it: libqb's loop sleeps 100 ms in each iteration
	 * that finds a closed descriptor. */
	qb_loop_poll_del(child->executor->loop, child->process.fd);
	close(child->process.fd);
	child->process.fd = -1;
}

static void free_child(struct child *child)
{
	timer_disarm(child->executor->loop, &child->timer);
	stop_listening(child);
	process_close(&child->process);
	free(child);
}

/* ---- reports from a child ------------------------------------------------------------------- */

/* The timer still fires at the old deadline, and is then set again. */
static void extend(struct child *child, uint32_t wanted_ms)
{
	uint32_t more_ms = child->killed_ms ? 0 : MIN(wanted_ms, child->spare_ms);

	child->spare_ms -= more_ms;
	child->deadline_ms += more_ms;
}

void executor_child_postpone(struct executor *executor, int service_index, uint64_t until_ms)
{
	for (struct child *child = executor->children; child; child = child->next)
		if (child->kind == CHILD_OPERATION && child->service_index == service_index &&
		    child->deadline_ms < until_ms)
			extend(child, (uint32_t)(until_ms - child->deadline_ms));
}

static void take_record(struct child *child, const struct process_record *record)
{
	if (record->kind == PROCESS_REPAIR) {
		child->executor->callbacks->repair(child->executor->data, child->service_index,
						   record->text);
		return;
	}
	if (child->kind == CHILD_WATCH) {
		if (child->watch)
			child->watch_reported(child->watch, record);
		return;
	}
	if (record->kind == PROCESS_LINE && child->caller && child->caller->line)
		child->caller->line(child->executor->data, child->id, record->text);
	if (record->kind == PROCESS_EXTEND)
		extend(child, (uint32_t)record->value);
	if (record->kind != PROCESS_OUTCOME)
		return;
	/* A child cannot report itself as stuck: only this process can know that. */
	child->has_outcome = record->value >= OUTCOME_OK && record->value < OUTCOME_STUCK;
	child->outcome = (enum outcome)record->value;
	memcpy(child->text, record->text, sizeof(child->text));
}

static void take_records(struct child *child, unsigned count)
{
	struct process_record record;
	int received = 1;

	while (count-- > 0 && (received = process_receive(&child->process, &record)) > 0)
		take_record(child, &record);
	if (received < 0)
		stop_listening(child);
}

static uint64_t next_check_ms(const struct child *child, uint64_t now_ms)
{
	if (child->stuck)
		return now_ms + POLL_STUCK_MS;
	if (child->killed_ms)
		return now_ms + POLL_MS + (now_ms - child->killed_ms) / 8;
	return child->deadline_ms;
}

static void check_child(void *data);

static void check_at(struct child *child, uint64_t at_ms)
{
	timer_arm(child->executor->loop, QB_LOOP_MED, &child->timer, monotonic_left_ms(at_ms),
		  check_child, child);
}

/* Reports an operation that left nothing running. The child is still alive, and can run the next
 * operation if the callback requests one. */
static void report(struct child *child)
{
	struct executor *executor = child->executor;

	timer_disarm(executor->loop, &child->timer);
	child->kind = CHILD_DONE;
	/* A flush that has given up leaves a thread behind, which holds the file system. */
	executor->reusable = child->outcome == OUTCOME_BUSY ? NULL : child;
	child->caller->done(executor->data, child->id, child->outcome, child->text);
	executor->reusable = NULL;
	if (child->kind != CHILD_DONE)
		return;
	stop_listening(child); /* now its recv() fails, and it ends */
	child->deadline_ms = monotonic_ms() + EXIT_MS;
	check_at(child, child->deadline_ms);
}

/* Returns whether the child has reported its outcome. The outcome is passed on at once if the child
 * has no live descendants. Otherwise the child and all descendants must exit first. */
static bool read_outcome(struct child *child, unsigned count)
{
	take_records(child, count);
	if (!child->has_outcome)
		return false;
	if (child->kind == CHILD_OPERATION && !child->killed_ms &&
	    process_is_alone(&child->process)) {
		report(child);
		return true;
	}
	stop_listening(child);
	child->deadline_ms = monotonic_ms() + EXIT_MS;
	check_at(child, next_check_ms(child, monotonic_ms()));
	return true;
}

/* ---- the end of a child ---------------------------------------------------------------------- */

/* The outcome of a child that has ended, and the text for it. An outcome that the child reported
   counts, however the child ended. */
static enum outcome final_outcome(struct child *child)
{
	uint64_t seconds = (monotonic_ms() - child->started_ms + 500) / 1000;

	if (child->stuck)
		snprintf(child->text, sizeof(child->text),
			 "killed, and finally exited %llu s after it started",
			 (unsigned long long)seconds);
	else if (child->cancelled)
		snprintf(child->text, sizeof(child->text), "cancelled");
	else if (child->has_outcome)
		return child->outcome;
	else if (child->overdue && child->kind == CHILD_WATCH)
		snprintf(child->text, sizeof(child->text), "stopped responding and was killed");
	else if (child->overdue)
		snprintf(child->text, sizeof(child->text), "timed out after %llu s and was killed",
			 (unsigned long long)(child->deadline_ms - child->started_ms + 500) / 1000);
	else
		process_describe(&child->process, child->text, sizeof(child->text));
	return child->stuck || child->overdue ? OUTCOME_TIMEOUT : OUTCOME_FAILED;
}

/* The child is freed before its end is reported, because the callbacks may start and kill
   others. */
static void finish(struct child *child)
{
	void *data = child->executor->data;
	struct child over;

	take_records(child, EXECUTOR_CHILDREN);
	over = *child;
	over.outcome = final_outcome(&over);
	remove_child(child);
	free_child(child);
	switch (over.kind) {
	case CHILD_OPERATION:
		over.caller->done(data, over.id, over.outcome, over.text);
		break;
	case CHILD_WATCH:
		if (over.watch)
			over.watch_ended(over.watch, over.text);
		break;
	case CHILD_DONE:
		break;
	}
}

static void kill_child(struct child *child, uint64_t now_ms)
{
	process_kill(&child->process);
	if (child->killed_ms == 0)
		child->killed_ms = now_ms;
}

static void report_stuck(struct child *child)
{
	char where[128], text[EXECUTOR_TEXT_SIZE];

	child->stuck = true;
	process_whereabouts(&child->process, where, sizeof(where));
	snprintf(text, sizeof(text), "%s", child->has_outcome ? child->text : "");
	text_join(text, sizeof(text), "; ", "still running after SIGKILL: %s", where);
	qb_log(LOG_ERR, "%s: %s", child->name, text);
	if (child->kind == CHILD_OPERATION)
		child->caller->done(child->executor->data, child->id, OUTCOME_STUCK, text);
}

/* Does what is due for a child. The child may be freed when this returns. */
static void check_child(void *data)
{
	struct child *child = data;
	uint64_t now_ms = monotonic_ms();

	timer_disarm(child->executor->loop, &child->timer);
	if (process_gone(&child->process)) {
		finish(child);
		return;
	}
	if (child->process.dead || child->killed_ms) {
		kill_child(child, now_ms); /* with all its descendants */
	} else if (now_ms >= child->deadline_ms) {
		/* The child may have done its work in time, or extended its deadline, while this
		   loop was late. */
		if (!child->has_outcome && read_outcome(child, EXECUTOR_CHILDREN))
			return;
		child->overdue = now_ms >= child->deadline_ms;
		if (child->overdue)
			kill_child(child, now_ms);
	}
	if (next_check_ms(child, now_ms) != UINT64_MAX)
		check_at(child, next_check_ms(child, now_ms));
	if (child->killed_ms && !child->stuck && now_ms >= child->killed_ms + STUCK_AFTER_MS)
		report_stuck(child);
}

void executor_child_kill(struct child *child)
{
	uint64_t now_ms = monotonic_ms();

	child->overdue = true;
	kill_child(child, now_ms);
	check_at(child, next_check_ms(child, now_ms));
}

static int32_t on_records(int32_t fd, int32_t events, void *data)
{
	(void)fd;
	(void)events;
	read_outcome(data, RECORDS_AT_ONCE);
	return 0;
}

void executor_child_read(struct child *child)
{
	take_records(child, EXECUTOR_CHILDREN);
}

static struct child *find_dead(const struct executor *executor)
{
	struct child *child = executor->children;

	/* A child that was freed is no longer in the list, which clang-tidy does not see. */
	while (child && /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc) */
	       (child->process.dead || !process_dead(&child->process)))
		child = child->next;
	return child;
}

void executor_child_reap(struct executor *executor)
{
	struct child *child;

	while ((child = find_dead(executor)) != NULL)
		check_child(child); /* a callback may free other children, so restart the search */
}

/* ---- starting ------------------------------------------------------------------------------- */

/* The child may proceed only once it is supervised. */
static int supervise(struct child *child)
{
	struct process *process = &child->process;
	int error = qb_loop_poll_add(child->executor->loop, QB_LOOP_MED, process->fd, POLLIN, child,
				     on_records);

	if (error != 0) {
		process_close(process);
		errno = -error;
		return -1;
	}
	process_go(process);
	if (child->deadline_ms != UINT64_MAX)
		check_at(child, child->deadline_ms);
	return 0;
}

/* A child that runs operations may be given more of them, so `ps` shows only their service. */
static int start(struct child *child, struct task task)
{
	char own[CGROUP_PATH_SIZE], payload[CGROUP_PATH_SIZE], label[sizeof(child->name)];
	struct executor *executor = child->executor;
	int error;

	executor_cgroup_make(executor, &task, own, payload);
	task.cgroup = own;
	task.payload_cgroup = payload;
	task.node = executor->node;
	task.run_directory = executor->run_directory;
	task.order.deadline_ms = child->deadline_ms;
	if (task.kind == TASK_OPERATION)
		snprintf(label, sizeof(label), "operations of %s", task.service->name);
	else
		memcpy(label, child->name, sizeof(label));
	if (helpers_start(&executor->helpers, &child->process, &task, label) == 0 &&
	    supervise(child) == 0)
		return 0;
	error = errno;
	if (own[0])
		cgroup_tree_remove(own);
	errno = error;
	return -1;
}

struct child *executor_child_start(struct executor *executor, const struct child *pattern,
				   const struct task *task)
{
	struct child *child;

	assert(pattern->kind != CHILD_DONE);
	if (executor->child_count >= EXECUTOR_CHILDREN && !task_runs_fence_agents(task)) {
		qb_log(LOG_ERR, "%s: not started: the limit of %d child processes is reached",
		       pattern->name, EXECUTOR_CHILDREN);
		errno = EAGAIN;
		return NULL;
	}
	child = malloc(sizeof(*child));
	if (!child)
		return NULL;
	*child = *pattern;
	child->executor = executor;
	child->started_ms = monotonic_ms();
	if (start(child, *task) != 0) {
		qb_log(LOG_ERR, "%s: cannot start a process: %s", child->name, strerror(errno));
		free(child);
		return NULL;
	}
	child->next = executor->children;
	executor->children = child;
	executor->child_count++;
	return child;
}

/*
 * Passes the operation to the child that has just finished the previous one. This saves starting
 * a helper between the steps of a start or stop, which is downtime. The child has the configuration
 * that it was started with.
 */
bool executor_child_hand_over(struct executor *executor, const struct child *next,
			      const struct task *task)
{
	struct child *child = executor->reusable;

	if (!child || child->kind != CHILD_DONE || child->service != task->service ||
	    process_order(&child->process, &task->order, sizeof(task->order)) != 0)
		return false;
	child->kind = CHILD_OPERATION;
	child->caller = next->caller;
	child->id = next->id;
	memcpy(child->name, next->name, sizeof(child->name));
	child->started_ms = monotonic_ms();
	child->deadline_ms = next->deadline_ms;
	child->spare_ms = next->spare_ms;
	child->has_outcome = false;
	check_at(child, child->deadline_ms);
	return true;
}

void executor_child_close(struct executor *executor)
{
	while (executor->children) {
		struct child *child = executor->children;

		executor->children = child->next;
		free_child(child);
	}
}

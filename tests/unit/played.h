/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A corosync and an executor that are played: they take the places of cluster.c and executor.c in
 * the one test program that includes this. What is sent comes back, as with a group of one;
 * operations end as they are told to, in the main loop.
 */
#ifndef ZCSMGR_TESTS_PLAYED_H
#define ZCSMGR_TESTS_PLAYED_H

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "call.h"
#include "check.h"
#include "cluster.h"
#include "executor.h"
#include "loop.h"
#include "names.h"
#include "self_reset.h"

enum { PLAYED_LOG = 256 };

/* ---- corosync -------------------------------------------------------------------------------- */

struct sent {
	struct sent *next;
	size_t size;
	uint8_t bytes[];
};

static struct cluster {
	qb_loop_t *loop;
	const struct cluster_callbacks *callbacks;
	void *data;
	bool connected, delivering;
	struct cluster_info info;
	struct sent *sent;
	unsigned sent_count;
	uint64_t ring;
} corosync;

static void corosync_forget(void)
{
	while (corosync.sent) {
		struct sent *sent = corosync.sent;

		corosync.sent = sent->next;
		free(sent);
	}
}

static void corosync_deliver(void *data)
{
	(void)data;
	corosync.delivering = false;
	while (corosync.sent && corosync.connected) {
		struct sent *sent = corosync.sent;

		corosync.sent = sent->next;
		corosync.callbacks->message(corosync.data, corosync.info.local_nodeid,
					    corosync.info.local_pid, sent->bytes, sent->size);
		free(sent);
	}
}

struct cluster *cluster_open(qb_loop_t *loop, const struct cluster_callbacks *callbacks, void *data)
{
	struct cluster_info info = corosync.info;

	memset(&corosync, 0, sizeof(corosync));
	corosync.loop = loop;
	corosync.callbacks = callbacks;
	corosync.data = data;
	corosync.info = info;
	return &corosync;
}

int cluster_send(struct cluster *cluster, const void *bytes, size_t size)
{
	struct sent **end = &cluster->sent, *sent;
	qb_loop_timer_handle handle;

	if (!cluster->connected) {
		errno = ENOTCONN;
		return -1;
	}
	while (*end)
		end = &(*end)->next;
	sent = malloc(sizeof(*sent) + size);
	sent->next = NULL;
	sent->size = size;
	memcpy(sent->bytes, bytes, size);
	*end = sent;
	cluster->sent_count++;
	if (!cluster->delivering)
		qb_loop_timer_add(cluster->loop, QB_LOOP_MED, QB_TIME_NS_IN_MSEC, NULL,
				  corosync_deliver, &handle);
	cluster->delivering = true;
	return 0;
}

bool cluster_connected(const struct cluster *cluster)
{
	return cluster->connected;
}

void cluster_close(struct cluster *cluster)
{
	cluster->connected = false;
	corosync_forget();
}

static inline void corosync_name_nodes(const char *const *names, unsigned count)
{
	strcpy(corosync.info.cluster_name, "zcs");
	corosync.info.local_nodeid = 1;
	corosync.info.local_pid = (uint32_t)getpid();
	corosync.info.token_ms = 1000;
	corosync.info.consensus_ms = 1200;
	corosync.info.node_count = count;
	for (unsigned i = 0; i < count; i++) {
		corosync.info.nodes[i].nodeid = i + 1;
		strcpy(corosync.info.nodes[i].name, names[i]);
	}
}

/* All that a corosync tells that has just been joined; the daemon is alone in its group. */
static inline void corosync_connect(void)
{
	struct cluster_ring ring = {.nodeid = 1, .seq = ++corosync.ring};
	struct cluster_member self = {.nodeid = 1, .pid = corosync.info.local_pid};
	uint32_t nodeid = 1;

	corosync.connected = true;
	corosync.callbacks->connected(corosync.data, &corosync.info);
	corosync.callbacks->members(corosync.data, &self, 1, NULL, 0, &self, 1);
	corosync.callbacks->ring(corosync.data, ring, &nodeid, 1);
	corosync.callbacks->quorum(corosync.data, true, false, ring);
}

/* A message of another node. */
static inline void corosync_tell(uint32_t nodeid, const char *bytes, size_t size)
{
	corosync.callbacks->message(corosync.data, nodeid, 4711, bytes, size);
}

static inline void corosync_disconnect(void)
{
	corosync.connected = false;
	corosync_forget();
	corosync.callbacks->disconnected(corosync.data, "played");
}

/* ---- the executor ---------------------------------------------------------------------------- */

struct played_end {
	enum outcome outcome;
	const char *text;
};

static struct executor {
	qb_loop_t *loop;
	const struct executor_callbacks *callbacks;
	void *data;
	const char *run_directory;
	bool comparison_fails;
	const char *dangers; /* the output of the checks that guard data; NULL: they find nothing */
	unsigned danger_checks;
	bool is_up[CONFIG_SERVICES][CONFIG_RESOURCES];
	bool watched[CONFIG_SERVICES][CONFIG_RESOURCES];
	unsigned watch_count;
	const struct executor_caller *caller; /* of the last order, call or fence agent */
	bool calling;			      /* a call is under way */
	uint64_t call;			      /* its id */
	unsigned call_count;
	int call_fd; /* where a call tells what it finds; 0: it is not carried out */
	uint64_t cancelled;
	bool sweep_fails, run_fails, never_ends;
	uint64_t held; /* the id of the last operation that never ends */
	const struct executor_caller *held_caller;
	char switched_on[CONFIG_NAME_SIZE]; /* the last node that a fence agent was to switch on */
	unsigned sweeps;
	/* How the next of a kind ends, other than well. */
	struct played_end next[OPERATION_PREFLIGHT + 1];
	unsigned run_count;
	char log[PLAYED_LOG][64]; /* "start zimbra/drbd" */
	unsigned log_count;
	void (*on_run)(const char *what);
} played;

/* The machine that is never reset. */
static struct {
	unsigned syncs, resets;
	void (*on_reset)(void);
} machine;

void self_reset_sync(uint32_t patience_ms)
{
	(void)patience_ms;
	machine.syncs++;
}

void self_reset(char *text, size_t size)
{
	snprintf(text, size, "sysrq: none; reboot: Operation not permitted");
	machine.resets++;
	if (machine.on_reset)
		machine.on_reset();
}

struct played_run {
	struct played_run *next;
	qb_loop_timer_handle timer;
	const struct executor_caller *caller;
	uint64_t id;
	struct played_end end;
	char *line; /* reported before the end, and then freed; or NULL */
};

static struct played_run *played_runs; /* under way */

struct executor *executor_open(qb_loop_t *loop, const char *node, const char *run_directory,
			       const struct helpers *helpers,
			       const struct executor_callbacks *callbacks, void *data)
{
	(void)node;
	(void)helpers;
	played.run_directory = run_directory;
	played.loop = loop;
	played.callbacks = callbacks;
	played.data = data;
	return &played;
}

static void played_forget(struct played_run *run)
{
	struct played_run **at = &played_runs;

	while (*at != run)
		at = &(*at)->next;
	*at = run->next;
	free(run->line);
	free(run);
	played.run_count--;
}

static void played_ended(void *data)
{
	struct played_run run = *(struct played_run *)data;

	if (run.line)
		run.caller->line(played.data, run.id, run.line);
	played_forget(data);
	run.caller->done(played.data, run.id, run.end.outcome, run.end.text);
}

static int played_end_soon(const struct executor_caller *caller, uint64_t id, struct played_end end,
			   char *line)
{
	struct played_run *run = malloc(sizeof(*run));

	*run = (struct played_run){.next = played_runs, .caller = caller, .id = id, .end = end};
	run->line = line;
	played_runs = run;
	played.run_count++;
	return qb_loop_timer_add(played.loop, QB_LOOP_MED, QB_TIME_NS_IN_MSEC, run, played_ended,
				 &run->timer);
}

static struct played_end played_result(enum operation operation, int service, int resource)
{
	bool *up = &played.is_up[service][resource];
	struct played_end end = played.next[operation];

	played.next[operation] = (struct played_end){0};
	if (end.text)
		return end;
	end.text = "";
	switch (operation) {
	case OPERATION_PROBE:
		end.outcome = *up ? OUTCOME_UP : OUTCOME_DOWN;
		break;
	case OPERATION_START:
	case OPERATION_STOP:
		*up = operation == OPERATION_START;
		break;
	case OPERATION_DETECT:
	case OPERATION_OUTDATE:
	case OPERATION_RESUME:
	case OPERATION_DISCARD:
	case OPERATION_RECONNECT:
	case OPERATION_HOLD:
	case OPERATION_DISCONNECT:
	case OPERATION_CONNECT:
	case OPERATION_INVALIDATE:
	case OPERATION_PREFLIGHT:
		break;
	}
	return end;
}

int executor_run(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		 const struct task_order *order, const struct service_config *service,
		 int service_index, uint32_t timeout_ms)
{
	char *what = executor->log[executor->log_count++ % PLAYED_LOG];

	(void)timeout_ms;
	if (order->operation >= OPERATION_OUTDATE)
		executor->caller = caller;
	snprintf(what, sizeof(executor->log[0]), "%s %.20s/%.20s",
		 names_operation(order->operation), service->name,
		 service->resources[order->resource].name);
	if (executor->on_run)
		executor->on_run(what);
	if (executor->run_fails) {
		errno = EAGAIN;
		return -1;
	}
	if (executor->never_ends) {
		executor->held = id;
		executor->held_caller = caller;
		return 0;
	}
	return played_end_soon(
		caller, id, played_result(order->operation, service_index, order->resource), NULL);
}

static int played_compare(const struct executor_caller *caller, uint64_t id, const char *input)
{
	json_auto_t *reports = json_loads(input, 0, NULL);
	json_auto_t *findings = check_reports(reports);

	if (played.comparison_fails)
		return played_end_soon(caller, id,
				       (struct played_end){OUTCOME_FAILED, "no program"}, NULL);
	return played_end_soon(caller, id, (struct played_end){OUTCOME_OK, ""},
			       json_dumps(findings, 0));
}

static void played_carry_out(const struct task *task)
{
	pid_t pid = fork();

	if (pid == 0) {
		dup2(played.call_fd, PROCESS_FD);
		call_serve(task);
		_exit(0);
	}
	waitpid(pid, NULL, 0);
}

int executor_call(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		  const char *label, const struct task *task, uint64_t timeout_ms)
{
	(void)label;
	(void)timeout_ms;
	if (task->kind == TASK_COMPARISON)
		return played_compare(caller, id, task->input);
	if (task->kind == TASK_DANGERS) {
		executor->danger_checks++;
		return played_end_soon(caller, id, (struct played_end){OUTCOME_OK, ""},
				       strdup(executor->dangers ? executor->dangers : "{}"));
	}
	if (task->kind == TASK_LDAP_MONITOR)
		return 0; /* runs beside the call that a test waits for, and reports nothing */
	executor->caller = caller;
	if (task->kind == TASK_POWER_ON)
		snprintf(executor->switched_on, sizeof(executor->switched_on), "%s", task->target);
	if (task->kind == TASK_POWER_ON || task->kind == TASK_POWER_OFF)
		return 0;
	if (executor->call_fd)
		played_carry_out(task);
	executor->call = id;
	executor->calling = true;
	executor->call_count++;
	return 0;
}

void executor_cancel(struct executor *executor, const struct executor_caller *caller, uint64_t id)
{
	(void)caller;
	executor->cancelled = id;
}

int executor_watch(struct executor *executor, const struct service_config *service,
		   int service_index, int resource_index)
{
	(void)service;
	if (executor->watched[service_index][resource_index])
		abort(); /* twice */
	executor->watched[service_index][resource_index] = true;
	executor->watch_count++;
	return 0;
}

void executor_unwatch(struct executor *executor, int service_index, int resource_index)
{
	executor->watched[service_index][resource_index] = false;
}

void executor_configuration_ends(struct executor *executor)
{
	(void)executor;
}

bool executor_sweep(struct executor *executor, const struct service_config *service)
{
	(void)service;
	executor->sweeps++;
	return !executor->sweep_fails;
}

void executor_close(struct executor *executor)
{
	while (played_runs) {
		qb_loop_timer_del(executor->loop, played_runs->timer);
		played_forget(played_runs);
	}
}

static inline bool played_did(const char *what)
{
	for (unsigned i = 0; i < played.log_count && i < PLAYED_LOG; i++)
		if (strcmp(played.log[i], what) == 0)
			return true;
	return false;
}

#endif

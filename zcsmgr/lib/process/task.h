/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The work that the daemon gives to a helper program. A task travels in a memory file, which is the
 * helper's standard input, so no password appears in arguments, in the environment or on a disk.
 * The file has the structs as they are in memory: helpers.h makes sure that both sides are of one
 * build.
 */
#ifndef ZCSMGR_TASK_H
#define ZCSMGR_TASK_H

#include "agent_memory.h"
#include "config.h"
#include "operation.h"
#include "process.h"

/* The first argument of a helper that the daemon has started. The second is a label for `ps`. */
#define TASK_ARGUMENT "--task"

enum task_kind {
	/* For zcsmgr-resource. They need `service`, and all but the last two `order.resource`. */
	TASK_OPERATION,	       /* reports one outcome per order */
	TASK_MONITOR,	       /* reports verdicts and storage */
	TASK_LEFTOVER_MONITOR, /* reports lines, as watch_leftover() of driver.h */
	TASK_LDAP_MONITOR,     /* reports lines, as zimbra_ldap_monitor.h */
	TASK_NEEDS_MONITOR,    /* reports lines, as systemd_needs.h */

	/* For zcsmgr-call. The first four need `config`, and the node as `target`. All but the test
	   report each change of `memory` as a line. */
	TASK_POWER_OFF,	  /* OUTCOME_OK: the node is proved off */
	TASK_POWER_ON,	  /* OUTCOME_OK, or OUTCOME_DOWN if a guest was left off on purpose */
	TASK_POWER_QUERY, /* OUTCOME_UP, or OUTCOME_DOWN: the node is proved off */
	TASK_AGENT_TEST,  /* see call/agent_test.c */
	TASK_ALERT,	  /* gives the events in `input` to the command `target` */
	/* These run zcsmgr-check, and report its output in pieces, as lines. */
	TASK_HOST_CHECK, /* checks this host against the configuration file `target` */
	TASK_COMPARISON, /* evaluates the reports of all nodes in `input` */
	TASK_DANGERS,	 /* runs the REQUEST in `input` (findings.h) with the file `target` */
};

/* An operation on a resource. The fields are those of driver.h. */
struct task_order {
	enum operation operation;
	int resource;
	bool peer_fenced, is_active, is_adoption, flush;
	uint64_t number;
	char peer_macs[2048];
	/* Filled in by the executor: */
	uint64_t deadline_ms;
	bool minor_known;
	int minor;
};

/* Pointers that a kind does not need are NULL. */
struct task {
	enum task_kind kind;
	uint32_t pause_ms; /* before the work begins */
	const struct service_config *service;
	struct task_order order;     /* the first one; the helper may be sent more */
	const struct config *config; /* the helper gets only its fence agents */
	const char *target, *input;
	struct agent_memory memory;
	uint64_t until_ms; /* when a power-off is aborted; 0: never */
	bool in_contact;   /* the node whose agents are tested is a member of the cluster */
	/* Filled in by the executor. Empty paths: there are no cgroups. */
	const char *node, *run_directory, *cgroup, *payload_cgroup;
};

static inline bool task_is_for_resource(const struct task *task)
{
	return task->kind <= TASK_NEEDS_MONITOR;
}

static inline bool task_runs_fence_agents(const struct task *task)
{
	return task->kind >= TASK_POWER_OFF && task->kind <= TASK_AGENT_TEST;
}

/* In the daemon. Returns a new memory file that begins with a struct process_repeats, or -1 with
   errno. */
int task_write(const struct task *task);

/* In a helper: reads the task, and does process_begin(). Exits if that fails. */
void task_receive(struct task *task);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Declarations shared by the executor's files. executor.c uses executor_watch.c, which uses
 * executor_child.c and executor_cgroup.c.
 */
#ifndef ZCSMGR_EXECUTOR_INTERNAL_H
#define ZCSMGR_EXECUTOR_INTERNAL_H

#include "cgroup_tree.h"
#include "executor.h"
#include "timer.h"

enum {
	/* Limit of concurrent children, including unkillable ones: two for each resource of the
	   largest configuration. Most are monitors. Each takes one of the usual 1024 descriptors.
	   Fence agents are exempt, so that hung drivers cannot keep them from running. */
	EXECUTOR_CHILDREN = 2 * CONFIG_ALL_RESOURCES,
	EXECUTOR_TEXT_SIZE = 512,
};

enum child_kind {
	CHILD_OPERATION, /* or any other task with a caller */
	CHILD_WATCH,
	CHILD_DONE, /* operation reported: the child gets the next one at once, or exits */
};

struct watch;

struct child {
	struct child *next;
	struct executor *executor;
	enum child_kind kind;
	const struct executor_caller *caller;
	uint64_t id;			      /* the caller's */
	int service_index;		      /* of an operation or a watch */
	const struct service_config *service; /* of an operation; may be freed */
	struct watch *watch;		      /* NULL if the watch was ended */
	/* Callbacks of the monitor, which may be freed when they return. */
	void (*watch_reported)(struct watch *watch, const struct process_record *record);
	void (*watch_ended)(struct watch *watch, const char *how);
	char name[3 * CONFIG_NAME_SIZE]; /* for the log: "start of zimbra/drbd" */
	struct process process;
	uint64_t started_ms, deadline_ms;
	uint32_t spare_ms;  /* by how much the child may still extend its deadline */
	uint64_t killed_ms; /* 0: not killed */
	bool overdue;	    /* killed by this process, at its deadline or before */
	bool cancelled;
	bool stuck;	  /* survived SIGKILL, and was reported */
	bool has_outcome; /* outcome and text came from the child */
	enum outcome outcome;
	char text[EXECUTOR_TEXT_SIZE];
	struct timer timer;
};

struct executor {
	qb_loop_t *loop;
	int ends; /* readable when children have exited */
	const char *node;
	const char *run_directory;
	struct helpers helpers;
	const struct executor_callbacks *callbacks;
	void *data;
	char base[CGROUP_PATH_SIZE]; /* BASE of cgroup_tree.h; empty: there are no cgroups */
	bool cgroup_failed;	     /* the failure to create a cgroup was logged */
	struct child *children;
	unsigned child_count;
	struct child *reusable; /* the child whose operation is being reported, or NULL */
	struct watch *watches;
};

/* ---- executor_cgroup.c ---------------------------------------------------------------------- */

/* Finds BASE, and kills the fence agents that an earlier daemon left there. */
void executor_cgroup_open(struct executor *executor);
/* Creates a child's cgroup and the payload's. Both paths are empty without cgroups; the child runs
 * anyway. */
void executor_cgroup_make(struct executor *executor, const struct task *task, char *own,
			  char *payload);

/* ---- executor_child.c ----------------------------------------------------------------------- */

/*
 * Starts a child that is described by kind, name, deadline_ms and what its kind needs of *child;
 * the rest is filled in. Returns the child, which frees itself when it is gone, or NULL with errno.
 */
struct child *executor_child_start(struct executor *executor, const struct child *child,
				   const struct task *task);

/* Passes the operation to the child whose last operation is being reported. False: there is no such
 * child, or it cannot run this operation. */
bool executor_child_hand_over(struct executor *executor, const struct child *next,
			      const struct task *task);

/* Reads all records that the child has sent so far. */
void executor_child_read(struct child *child);

/* Moves the deadlines of the service's operations to until_ms, as far as their spare_ms allows. */
void executor_child_postpone(struct executor *executor, int service_index, uint64_t until_ms);

/* Kills the child. It is reported and freed later, when it is gone. */
void executor_child_kill(struct child *child);

/* Call when children have exited. Each is reported once its descendants are gone. */
void executor_child_reap(struct executor *executor);

/* Kills and frees all children without reporting them. */
void executor_child_close(struct executor *executor);

/* ---- executor_watch.c ----------------------------------------------------------------------- */

/* The minor number of the disk, as in driver.h. False: it is not known. */
bool executor_watch_minor(const struct executor *executor, int service_index, int resource_index,
			  int *minor);

void executor_watch_close(struct executor *executor);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cgroups of children, and what an earlier daemon's children left running in them. */
#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>
#include <syslog.h>

#include "executor_internal.h"

void executor_cgroup_make(struct executor *executor, const struct task *task, char *own,
			  char *payload)
{
	char directory[CONFIG_NAME_SIZE + 8], parent[CGROUP_PATH_SIZE];
	int made;

	own[0] = payload[0] = '\0';
	if (!executor->base[0])
		return;
	if (task->kind == TASK_OPERATION || task->kind == TASK_MONITOR) {
		snprintf(directory, sizeof(directory), "service-%s", task->service->name);
		made = cgroup_tree_make(payload, CGROUP_PATH_SIZE, executor->base, directory,
					"payload");
		if (made == 0)
			made = cgroup_tree_make(parent, sizeof(parent), executor->base, directory,
						task->kind == TASK_MONITOR ? "monitors"
									   : "children");
	} else {
		made = cgroup_tree_make(parent, sizeof(parent), executor->base,
					task->kind == TASK_POWER_OFF  ? "fencing"
					: task->kind == TASK_POWER_ON ? "power-on"
								      : "calls",
					NULL);
	}
	if (made == 0)
		made = cgroup_tree_make_new(own, CGROUP_PATH_SIZE, parent);
	if (made == 0)
		return;
	own[0] = payload[0] = '\0';
	if (!executor->cgroup_failed)
		qb_log(LOG_WARNING,
		       "cannot create a cgroup in %s: %s; child processes run without one",
		       executor->base, strerror(errno));
	executor->cgroup_failed = true;
}

static bool is_ours(const char *cgroup, void *data)
{
	const struct executor *executor = data;

	for (const struct child *child = executor->children; child; child = child->next)
		if (strcmp(child->process.cgroup, cgroup) == 0)
			return true;
	return false;
}

bool executor_sweep(struct executor *executor, const struct service_config *service)
{
	char directory[2 * CONFIG_NAME_SIZE], path[CGROUP_PATH_SIZE];

	if (!executor->base[0])
		return true;
	snprintf(directory, sizeof(directory), "service-%s", service->name);
	/* A monitor cannot die while it waits for a frozen disk, and only this daemon can resume
	   that disk. So it is not waited for: it starts and stops nothing. */
	if (cgroup_tree_make(path, sizeof(path), executor->base, directory, "monitors") == 0)
		cgroup_tree_sweep(path, is_ours, executor);
	if (cgroup_tree_make(path, sizeof(path), executor->base, directory, "children") != 0)
		return true; /* there is no such cgroup, so nothing lives in it */
	return cgroup_tree_sweep(path, is_ours, executor);
}

static void sweep_others(struct executor *executor)
{
	char path[CGROUP_PATH_SIZE];

	/*
	 * A surviving fence agent could power off a node that has come back. Agents in "power-on"
	 * are left alone: nothing else would power on the node that the earlier daemon powered off.
	 */
	if (cgroup_tree_make(path, sizeof(path), executor->base, "fencing", NULL) == 0)
		cgroup_tree_sweep(path, is_ours, executor);
	if (cgroup_tree_make(path, sizeof(path), executor->base, "calls", NULL) == 0)
		cgroup_tree_sweep(path, is_ours, executor);
}

void executor_cgroup_open(struct executor *executor)
{
	char why[2 * CGROUP_PATH_SIZE];

	if (cgroup_tree_open(executor->base, sizeof(executor->base), why, sizeof(why)) == 0) {
		sweep_others(executor);
		return;
	}
	executor->base[0] = '\0';
	qb_log(LOG_WARNING,
	       "cgroups are unavailable (%s): processes left by an earlier daemon cannot be found, "
	       "and processes that leave a child's session cannot be killed",
	       why);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The cgroups below the daemon's own. They are in the cgroup v2 hierarchy or, without one, in the
 * v1 hierarchy in which systemd keeps its units.
 *
 * Each child gets a cgroup, so that it can be killed with all its descendants. An empty cgroup
 * proves that all of them have exited. A process group cannot prove that: processes can leave it,
 * and it does not show those that hang in the kernel.
 *
 *   BASE/service-NAME/children/N   one operation
 *   BASE/service-NAME/monitors/N   one monitor
 *   BASE/service-NAME/payload      what outlives the daemon, such as Zimbra
 *   BASE/service-NAME/mount-NAME   a mount helper, and the FUSE server that it leaves running
 *   BASE/fencing/N                 a fence agent that powers a node off
 *   BASE/calls/N                   work for no service, such as the host check
 *   BASE/power-on/N                a fence agent that powers a node on; outlives the daemon
 *
 * BASE is the cgroup in which the daemon was started. It is the same at every start of the unit.
 */
#ifndef ZCSMGR_CGROUP_TREE_H
#define ZCSMGR_CGROUP_TREE_H

#include <stdbool.h>
#include <stddef.h>

#include "cgroup.h"

enum cgroup_hierarchy {
	CGROUP_VERSION_2,
	CGROUP_OF_SYSTEMD, /* systemd's own hierarchy of version 1, which has no controllers */
	CGROUP_HIERARCHIES,
};

/*
 * Finds BASE in a hierarchy from /proc/self/mountinfo and /proc/self/cgroup, and changes nothing. A
 * daemon started by a child or the payload of another daemon is inside one of the cgroups above;
 * its path is cut back to that BASE. Returns 0, or -1 with the reason in why.
 */
int cgroup_tree_find(enum cgroup_hierarchy hierarchy, const char *mountinfo, const char *self,
		     char *base, size_t base_size, char *why, size_t why_size);

/* Finds BASE in the first hierarchy in which a child process can enter a new cgroup, and moves
   this process to BASE if it is not there. 0, or -1 with the reasons in why. */
int cgroup_tree_open(char *base, size_t base_size, char *why, size_t why_size);

/* The same as a dry run: only checks for a hierarchy that appears writable. Returns 0, or -1 with
 * the reasons in why. */
int cgroup_tree_look(char *why, size_t why_size);

/* Makes BASE/a/b, or BASE/a if b is NULL, unless it is there, and writes its path to path. 0, or
   -1 with errno. */
int cgroup_tree_make(char *path, size_t path_size, const char *base, const char *a, const char *b);

/* Makes a new cgroup below parent, and writes its path to path. 0, or -1 with errno. */
int cgroup_tree_make_new(char *path, size_t path_size, const char *parent);

/* Removes the cgroup if it is empty. True if it is empty, even if the removal failed. */
bool cgroup_tree_remove(const char *path);

/* Kills all processes in the cgroups directly below path, except in those for which keep()
   returns true, and removes the empty ones. True if there was nothing to kill. */
bool cgroup_tree_sweep(const char *path, bool (*keep)(const char *cgroup, void *data), void *data);

#endif

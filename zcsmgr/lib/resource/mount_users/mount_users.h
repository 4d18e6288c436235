/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds and kills the processes that keep a file system busy. The file system is identified by its
 * device numbers and mount ids, never by a path: a path may lead to another file system by the time
 * it is used, and then the wrong processes would be killed.
 *
 * mount_users_kernel.h finds the users that are not processes.
 *
 * Before Linux 5.6, an open file in transit on a Unix socket cannot be found.
 */
#ifndef ZCSMGR_MOUNT_USERS_H
#define ZCSMGR_MOUNT_USERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "mount_users_place.h"
#include "mount_users_process.h"

enum {
	MOUNT_USERS_MAX = 256, /* signalled per call; further processes are only counted */
	MOUNT_USERS_KILLED_SIZE = 160,
};

struct mount_user {
	struct mount_users_process process;
	unsigned ways; /* of mount_users_search.h */
	bool spared;
	uint64_t signalled_ms; /* when it was first signalled; 0: not yet */
};

/* The processes that were signalled: "bash (901, root), less (902, root)". Those of systemd
   services are listed separately, because the operator must restart them. */
struct mount_users_killed {
	char services[MOUNT_USERS_KILLED_SIZE];
	char others[MOUNT_USERS_KILLED_SIZE];
	unsigned more; /* processes that did not fit */
};

struct mount_users {
	unsigned count; /* number of processes found, may exceed HOLDERS */
	struct mount_user list[MOUNT_USERS_MAX];
	struct mount_users_killed killed;
	char freed[MOUNT_USERS_KILLED_SIZE]; /* processes in whose namespace it was unmounted */
	bool hidden; /* a scan found no process: also peek into socket queues */
};

/*
 * Finds the processes that use the file system, and sends each of them the signal, or none if it is
 * 0. Never signals this process and its ancestors, process 1, root's corosync, kernel threads, and
 * other searches (mount_users_process_mark_search()). Returns 0, or -1 with errno if /proc cannot
 * be read.
 *
 * SIGTERM is sent once to each process. One that has only its current directory or a mount there,
 * such as a shell, has nothing to save, and gets SIGKILL after a second.
 *
 * unmounted: the file system is no longer mounted in this mount namespace. It is then unmounted in
 * all other namespaces too (unless the signal is 0), and the processes of a namespace in which that
 * fails count as users. Until then they do not: most system services have the mount in their own
 * namespace, where it is unmounted together with ours.
 *
 * users is the result of the previous call (initially zero), and is replaced.
 */
int mount_users_signal(const struct mount_users_place *at, bool unmounted, int signal,
		       struct mount_users *users);

/* Whether any of the processes may still exit or be killed. */
bool mount_users_can_exit(const struct mount_users *users);

/* Finds the processes that have path open, such as /dev/drbd0. */
int mount_users_open(const char *path, struct mount_users *users);

/* Writes "java (1234: current directory, open file), ..." for the first ones, and the number of the
   others. */
void mount_users_describe(const struct mount_users *users, char *text, size_t size);

#endif

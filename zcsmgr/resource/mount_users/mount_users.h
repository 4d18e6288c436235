/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the processes that keep a file system busy, and ends them. The file system is identified by
 * its numbers, never by a path: a path may lead to another file system by the time it is
 * used, and then the wrong processes would be killed.
 *
 * What keeps it busy without a process is found by mount_users_kernel.h.
 */
#ifndef ZCSMGR_MOUNT_USERS_H
#define ZCSMGR_MOUNT_USERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "mount_users_place.h"
#include "mount_users_process.h"

enum {
	HOLDERS = 256, /* so many are ended at once; the others are only counted, until the next
			  call */
	MOUNT_USERS_ENDED_SIZE = 160,
};

struct holder {
	struct mount_users_process process;
	unsigned ways; /* of mount_users_search.h */
	bool spared;
	uint64_t asked_ms; /* when it was first asked to end; 0: it was not */
};

/* The processes that were asked to end: "bash (901, root), less (902, root)". Those of systemd's
   services are apart, because somebody must start them again. */
struct mount_users_ended {
	char services[MOUNT_USERS_ENDED_SIZE];
	char others[MOUNT_USERS_ENDED_SIZE];
	unsigned more; /* for which there was no room */
};

struct holders {
	unsigned count; /* number of processes found, may exceed HOLDERS */
	struct holder list[HOLDERS];
	struct mount_users_ended ended;
	char freed[MOUNT_USERS_ENDED_SIZE]; /* those that had it mounted in another mount namespace
					     */
	bool hidden; /* a search has found nobody: look also where it disturbs others */
};

/*
 * Finds the processes that hold the file system, and sends each of them the signal, or none if it
 * is 0. Never signals this process and its ancestors, process 1, root's corosync, and kernel
 * threads. Returns 0, or -1 with errno if /proc cannot be read.
 *
 * With SIGTERM each is asked once to end. What only stands there, such as a shell that has it as
 * current directory, has nothing to save: after a second it gets SIGKILL.
 *
 * unmounted: the file system is no longer mounted in this mount namespace. Then it is unmounted in
 * all others, too (unless the signal is 0), and the processes of those in which that fails count as
 * holders. Before that they do not: most system services have it mounted in a namespace of their
 * own, where it is unmounted together with ours.
 *
 * holders is the result of the last call (all zero at first), and is replaced.
 */
int mount_users_signal(const struct mount_users_place *at, bool unmounted, int signal,
		       struct holders *holders);

/* Whether there is one that may still end, or be killed. */
bool mount_users_can_end(const struct holders *holders);

/* Finds the processes that have the file open that is called so, such as /dev/drbd0. */
int mount_users_open(const char *path, struct holders *holders);

/* Writes "java (1234: current directory, open file), ..." for the first ones, and the number of the
   others. */
void mount_users_describe(const struct holders *holders, char *text, size_t size);

#endif

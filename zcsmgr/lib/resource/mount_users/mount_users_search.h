/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out how a process, with all its threads, uses a file system. */
#ifndef ZCSMGR_MOUNT_USERS_SEARCH_H
#define ZCSMGR_MOUNT_USERS_SEARCH_H

#include <stdbool.h>
#include <sys/types.h>

#include "mount_users_namespaces.h"
#include "mount_users_place.h"
#include "mount_users_sockets.h"

/* How a process uses the file system; a bit mask. MOUNT_USERS_FREED is not a use: the file system
   was just unmounted in the process's mount namespace. */
enum mount_users_way {
	MOUNT_USERS_DIRECTORY = 1, /* its current directory */
	MOUNT_USERS_ROOT = 2,
	MOUNT_USERS_PROGRAM = 4,   /* the program that it runs */
	MOUNT_USERS_FILE = 8,	   /* an open file */
	MOUNT_USERS_MEMORY = 16,   /* a mapped file */
	MOUNT_USERS_SOCKET = 32,   /* a socket bound to a name there */
	MOUNT_USERS_MOUNT = 64,	   /* a mount in another mount namespace */
	MOUNT_USERS_WAITING = 128, /* a descriptor queued in one of its sockets */
	MOUNT_USERS_FREED = 256,
};

struct mount_users_search {
	struct mount_users_place at;
	/* If not NULL, search only for processes that have this path open, such as /dev/drbd0. `at`
	   is then zero. */
	const char *path;
	struct mount_users_sockets sockets;
	bool unmounted; /* also search other mount namespaces */
	struct mount_users_namespaces namespaces;
};

/* folder is a descriptor of /proc/PID. Returns a mask of enum mount_users_way. */
unsigned mount_users_search(struct mount_users_search *search, int folder, pid_t pid);

#endif

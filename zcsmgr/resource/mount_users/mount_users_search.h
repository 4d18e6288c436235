/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out how one process holds a file system, with all of its threads. */
#ifndef ZCSMGR_MOUNT_USERS_SEARCH_H
#define ZCSMGR_MOUNT_USERS_SEARCH_H

#include <stdbool.h>
#include <sys/types.h>

#include "mount_users_namespaces.h"
#include "mount_users_place.h"
#include "mount_users_sockets.h"

/* How a process holds the file system; a set of bits. The last one is no such way: the process had
   it mounted in another mount namespace, where it was just unmounted. */
enum mount_users_way {
	MOUNT_USERS_DIRECTORY = 1, /* its current directory */
	MOUNT_USERS_ROOT = 2,
	MOUNT_USERS_PROGRAM = 4, /* the program that it runs */
	MOUNT_USERS_FILE = 8,	 /* an open file */
	MOUNT_USERS_MEMORY = 16, /* a mapped file */
	MOUNT_USERS_SOCKET = 32, /* a socket bound to a name there */
	MOUNT_USERS_MOUNT = 64,	 /* a mount in another mount namespace */
	MOUNT_USERS_WAITING =
		128, /* a file that was sent to it over a socket, and that it has not taken */
	MOUNT_USERS_FREED = 256,
};

struct mount_users_search {
	struct mount_users_place at;
	/* If not NULL: look only for who has the file open that is called so, such as /dev/drbd0;
	   then `at` is zero. */
	const char *path;
	struct mount_users_sockets sockets;
	bool unmounted; /* look at other mount namespaces, too */
	struct mount_users_namespaces namespaces;
};

/* folder is a descriptor of /proc/PID. Returns the ways. */
unsigned mount_users_search(struct mount_users_search *search, int folder, pid_t pid);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * UNIX sockets keep a file system busy in two ways that no open file shows: they are bound to a
 * name there, or a file waits in them that one process has sent to another one.
 */
#ifndef ZCSMGR_MOUNT_USERS_SOCKETS_H
#define ZCSMGR_MOUNT_USERS_SOCKETS_H

#include <stdbool.h>
#include <sys/types.h>

#include "mount_users_place.h"

enum { MOUNT_USERS_SOCKETS = 256 };

struct mount_users_sockets {
	struct mount_users_place at;
	unsigned count;
	struct {
		ino_t inode;
		bool bound; /* to a name there; otherwise something waits in it */
	} list[MOUNT_USERS_SOCKETS];
};

/* Finds the sockets that are bound to a name there and, if waiting, those in which
   something waits. Finds none if the kernel does not tell. */
void mount_users_sockets(const struct mount_users_place *at, bool waiting,
			 struct mount_users_sockets *sockets);

bool mount_users_socket_is_bound(const struct mount_users_sockets *sockets, ino_t inode);

/*
 * Whether a file of that place waits in a socket, which is descriptor `number` of the process. Only
 * what would be received next can be seen, and only since Linux 5.6: then this process gets a copy
 * of the socket, and reads from it without taking anything.
 */
bool mount_users_socket_carries(const struct mount_users_sockets *sockets, ino_t inode, pid_t pid,
				int number);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A UNIX socket can keep a file system busy in two ways that show no open file: it is bound to a
 * path there, or its queue holds a descriptor that was sent with SCM_RIGHTS.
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
		bool bound; /* to a path there; otherwise its queue is not empty */
	} list[MOUNT_USERS_SOCKETS];
};

/* Finds the sockets that are bound to a path there and, if waiting, those with a non-empty queue.
   Finds none if the kernel lacks sock_diag for UNIX sockets. */
void mount_users_sockets(const struct mount_users_place *at, bool waiting,
			 struct mount_users_sockets *sockets);

bool mount_users_socket_is_bound(const struct mount_users_sockets *sockets, ino_t inode);

/*
 * Whether a descriptor for a file on that file system is queued in a socket, which is descriptor
 * `number` of the process. Only the next message can be seen, and only since Linux 5.6: this
 * process duplicates the socket and reads with MSG_PEEK.
 */
bool mount_users_socket_carries(const struct mount_users_sockets *sockets, ino_t inode, pid_t pid,
				int number);

#endif

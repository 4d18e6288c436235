/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The process at the other end of the control socket, as the kernel describes it, and what it may
   do. */
#ifndef ZCSMGR_PEER_H
#define ZCSMGR_PEER_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

enum { PEER_NO_GROUP = -1 };

struct peer {
	pid_t pid;
	uid_t uid;
	bool may_act;
};

/*
 * root and the members of act_group may act and read, the members of read_group may read. False:
 * the peer may do neither. Its groups count as they were when it connected, supplementary ones
 * included.
 */
bool peer_authorize(int fd, gid_t act_group, gid_t read_group, struct peer *peer);

/* Writes "uid 0 (login uid 1000), pid 4711". With sudo the uid is always 0; the login uid
   identifies the user. */
void peer_describe(const struct peer *peer, char *text, size_t size);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "peer.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "proc.h"

/* The supplementary groups of the peer. Kernels before 4.13 do not report them; then only the
   primary group counts. */
static gid_t *supplementary_groups(int fd, unsigned *count)
{
	socklen_t size = 0;
	gid_t *groups = NULL;

	*count = 0;
	if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, NULL, &size) == 0 || errno != ERANGE)
		return NULL;
	groups = malloc(size); /* bounded by the kernel: 65536 groups */
	if (!groups)
		return NULL;
	if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, &size) == 0)
		*count = (unsigned)(size / sizeof(gid_t));
	return groups;
}

static bool is_member(gid_t group, gid_t primary, const gid_t *groups, unsigned count)
{
	if (group == (gid_t)PEER_NO_GROUP)
		return false;
	if (group == primary)
		return true;
	for (unsigned i = 0; i < count; i++)
		if (groups[i] == group)
			return true;
	return false;
}

bool peer_authorize(int fd, gid_t act_group, gid_t read_group, struct peer *peer)
{
	struct ucred credentials;
	socklen_t size = sizeof(credentials);
	unsigned count;
	gid_t *groups;
	bool may_read;

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &credentials, &size) != 0)
		return false;
	groups = supplementary_groups(fd, &count);
	peer->pid = credentials.pid;
	peer->uid = credentials.uid;
	peer->may_act =
		credentials.uid == 0 || is_member(act_group, credentials.gid, groups, count);
	may_read = peer->may_act || is_member(read_group, credentials.gid, groups, count);
	free(groups);
	return may_read;
}

static bool login_uid(pid_t pid, unsigned long *uid)
{
	char text[16];

	proc_line(pid, "loginuid", text, sizeof(text));
	*uid = strtoul(text, NULL, 10);
	return text[0] &&
	       *uid != (uid_t)-1; /* not set for timers and services, which have no login */
}

void peer_describe(const struct peer *peer, char *text, size_t size)
{
	unsigned long uid;

	if (login_uid(peer->pid, &uid) && uid != peer->uid)
		snprintf(text, size, "uid %u (login uid %lu), pid %d", peer->uid, uid,
			 (int)peer->pid);
	else
		snprintf(text, size, "uid %u, pid %d", peer->uid, (int)peer->pid);
}

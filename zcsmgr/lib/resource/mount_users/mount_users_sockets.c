/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_sockets.h"

#include <fcntl.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cleanup.h"
#include "netlink.h"

#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif
#ifndef SYS_pidfd_getfd
#define SYS_pidfd_getfd 438
#endif

enum {
	FILES = 253, /* the kernel's SCM_MAX_FD: descriptors per message */
	DEPTH = 4,   /* a queued descriptor may be a socket with its own queue */
};

/* ---- which sockets -------------------------------------------------------------------------- */

static bool is_bound_there(const struct nlmsghdr *message, dev_t device)
{
	const struct unix_diag_vfs *place =
		netlink_find(message, sizeof(struct unix_diag_msg), UNIX_DIAG_VFS, sizeof(*place));

	/* The kernel encodes a device as 12 bits of major and 20 bits of minor number. */
	return place &&
	       makedev(place->udiag_vfs_dev >> 20, place->udiag_vfs_dev & 0xfffff) == device;
}

static bool has_something(const struct nlmsghdr *message)
{
	const struct unix_diag_rqlen *queue = netlink_find(message, sizeof(struct unix_diag_msg),
							   UNIX_DIAG_RQLEN, sizeof(*queue));

	return queue && queue->udiag_rqueue > 0;
}

static int see_socket(const struct nlmsghdr *message, void *data)
{
	struct mount_users_sockets *sockets = data;
	const struct unix_diag_msg *socket = mnl_nlmsg_get_payload(message);
	bool bound = is_bound_there(message, sockets->at.device);

	if (sockets->count < MOUNT_USERS_SOCKETS && (bound || has_something(message))) {
		sockets->list[sockets->count].inode = socket->udiag_ino;
		sockets->list[sockets->count++].bound = bound;
	}
	return MNL_CB_OK;
}

void mount_users_sockets(const struct mount_users_place *at, bool waiting,
			 struct mount_users_sockets *sockets)
{
	union netlink_request request;
	struct unix_diag_req *wanted =
		netlink_begin(&request, SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, sizeof(*wanted));

	sockets->at = *at;
	sockets->count = 0;
	wanted->sdiag_family = AF_UNIX;
	wanted->udiag_states = UINT32_MAX;
	wanted->udiag_show = UDIAG_SHOW_VFS | (waiting ? UDIAG_SHOW_RQLEN : 0);
	netlink_ask(NETLINK_SOCK_DIAG, &request, see_socket, sockets);
}

static bool has(const struct mount_users_sockets *sockets, ino_t inode, bool bound)
{
	for (unsigned i = 0; i < sockets->count; i++)
		if (sockets->list[i].inode == inode && sockets->list[i].bound == bound)
			return true;
	return false;
}

bool mount_users_socket_is_bound(const struct mount_users_sockets *sockets, ino_t inode)
{
	return has(sockets, inode, true);
}

/* ---- queued descriptors --------------------------------------------------------------------- */

static bool carries(int socket, const struct mount_users_place *at, unsigned depth);

/* Closes file, which is a duplicate. */
static bool is_there(int file, const struct mount_users_place *at, unsigned depth)
{
	struct statx found;
	bool there = statx(file, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, mount_users_place_mask,
			   &found) == 0 &&
		     (mount_users_place_has(at, &found) ||
		      (S_ISSOCK(found.stx_mode) && carries(file, at, depth + 1)));

	close(file);
	return there;
}

static bool carries(int socket, const struct mount_users_place *at, unsigned depth)
{
	union {
		struct cmsghdr align;
		char room[CMSG_SPACE(FILES * sizeof(int)) + CMSG_SPACE(sizeof(struct ucred))];
	} control;
	char byte;
	struct iovec data = {.iov_base = &byte, .iov_len = sizeof(byte)};
	struct msghdr message = {.msg_iov = &data,
				 .msg_iovlen = 1,
				 .msg_control = &control,
				 .msg_controllen = sizeof(control)};
	int offset = -1, files[FILES];
	socklen_t size = sizeof(offset);
	bool found = false;

	/* A program that has set this offset would read from another place after us. */
	if (depth == DEPTH || getsockopt(socket, SOL_SOCKET, SO_PEEK_OFF, &offset, &size) != 0 ||
	    offset >= 0 ||
	    recvmsg(socket, &message, MSG_PEEK | MSG_DONTWAIT | MSG_CMSG_CLOEXEC) < 0)
		return false;
	for (struct cmsghdr *part = CMSG_FIRSTHDR(&message); part;
	     part = CMSG_NXTHDR(&message, part)) {
		size_t count = (part->cmsg_len - CMSG_LEN(0)) / sizeof(int);

		if (part->cmsg_level != SOL_SOCKET || part->cmsg_type != SCM_RIGHTS)
			continue;
		memcpy(files, CMSG_DATA(part), count * sizeof(int));
		for (size_t i = 0; i < count; i++)
			found = is_there(files[i], at, depth) || found;
	}
	return found;
}

bool mount_users_socket_carries(const struct mount_users_sockets *sockets, ino_t inode, pid_t pid,
				int number)
{
	int process;
	auto_close int socket = -1;

	if (!has(sockets, inode, false))
		return false;
	process = (int)syscall(SYS_pidfd_open, pid, 0);
	if (process < 0)
		return false;
	socket = (int)syscall(SYS_pidfd_getfd, process, number, 0);
	close(process);
	if (socket < 0)
		return false;
	return carries(socket, &sockets->at, 0);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Loop devices whose data lies on a file system, or on the block device itself. The kernel keeps
   the one or the other open for them, without any process. */
#ifndef ZCSMGR_MOUNT_USERS_LOOPS_H
#define ZCSMGR_MOUNT_USERS_LOOPS_H

#include <sys/types.h>

enum { MOUNT_USERS_LOOPS = 16 };

struct mount_users_loop {
	char path[32]; /* /dev/loop0 */
	dev_t device;
};

/* Returns how many there are, at most MOUNT_USERS_LOOPS. device is that of the file system and of
   the block device. */
unsigned mount_users_loops(dev_t device, struct mount_users_loop loops[MOUNT_USERS_LOOPS]);

/* Detaches a loop device that nothing uses. Returns 0, or -1 with errno. */
int mount_users_loop_detach(const struct mount_users_loop *loop);

#endif

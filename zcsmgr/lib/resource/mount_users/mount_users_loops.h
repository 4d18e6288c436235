/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Loop devices that are backed by a file on a file system, or by its block device. The kernel keeps
   that file or device open without any process. */
#ifndef ZCSMGR_MOUNT_USERS_LOOPS_H
#define ZCSMGR_MOUNT_USERS_LOOPS_H

#include <stdbool.h>
#include <sys/types.h>

enum { MOUNT_USERS_LOOPS = 16 };

struct mount_users_loop {
	char path[32]; /* /dev/loop0 */
	dev_t device;
};

/* Returns the number of loop devices, at most MOUNT_USERS_LOOPS. device is matched against both the
   backing file's file system and the backing block device. */
unsigned mount_users_loops(dev_t device, struct mount_users_loop loops[MOUNT_USERS_LOOPS]);

/* Returns a descriptor, or -1 if the loop device is no longer backed by device. While the
   descriptor is open, the kernel cannot give the loop device's number to another file. */
int mount_users_loop_open(const struct mount_users_loop *loop, dev_t device);

/* Whether it is mounted in any mount namespace, below another device, or opened exclusively. */
bool mount_users_loop_is_claimed(const struct mount_users_loop *loop);

/* Detaches a loop device that nothing uses, at its last close. Returns 0, or -1 with errno. */
int mount_users_loop_detach(const struct mount_users_loop *loop);

#endif

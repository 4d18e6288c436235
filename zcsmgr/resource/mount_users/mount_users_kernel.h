/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what keeps a file system busy without a process, so that no signal can end it. */
#ifndef ZCSMGR_MOUNT_USERS_KERNEL_H
#define ZCSMGR_MOUNT_USERS_KERNEL_H

#include <stdbool.h>
#include <stddef.h>

#include "mount_users_place.h"

/*
 * Names loop devices, swap files, NFS exports and, if it is unmounted in this mount namespace,
 * other ones that have it mounted and are kept without a process; each with the command that ends
 * it. text is "" if there are none.
 *
 * unmount: first tries to unmount it in those namespaces.
 */
void mount_users_kernel(const struct mount_users_place *at, bool unmounted, bool unmount,
			char *text, size_t size);

#endif

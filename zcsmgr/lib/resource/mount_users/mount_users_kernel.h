/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the users of a file system that are not processes, and so cannot be killed. */
#ifndef ZCSMGR_MOUNT_USERS_KERNEL_H
#define ZCSMGR_MOUNT_USERS_KERNEL_H

#include <stdbool.h>
#include <stddef.h>

#include "mount_users_place.h"

/*
 * Lists loop devices, swap files and NFS exports, each with the command that removes it. If the
 * file system is unmounted in this mount namespace, also lists the persistent namespaces without a
 * process that still have it mounted. text is "" if there are none.
 *
 * unmount: first try to unmount it in those namespaces.
 */
void mount_users_kernel(const struct mount_users_place *at, bool unmounted, bool unmount,
			char *text, size_t size);

/* Appends only the swap files to text, and the NFS exports if with_exports is set. */
void mount_users_kernel_files(const struct mount_users_place *at, bool with_exports, char *text,
			      size_t size);

/* Whether a path, escaped as in the kernel's tables, is on the file system. */
bool mount_users_kernel_is_on(const char *escaped, const struct mount_users_place *at);

#endif

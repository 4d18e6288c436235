/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Describes who uses a file system, and what a stop has done to those users. */
#ifndef ZCSMGR_FILESYSTEM_USERS_H
#define ZCSMGR_FILESYSTEM_USERS_H

#include "driver.h"
#include "mount_users.h"

enum { FILESYSTEM_USERS_SIZE = 200 };

/* Appends to context->text what the stop removed or killed, and zcsmgr will not restore. */
void filesystem_report_removed(struct driver_context *context, const char *removed,
			       const struct mount_users *users);

/* Describes the users of the file system: processes, and the result of mount_users_kernel(). */
void filesystem_describe_users(const struct mount_users *users, const char *others,
			       char text[FILESYSTEM_USERS_SIZE]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the filesystem driver. */
#ifndef ZCSMGR_FILESYSTEM_H
#define ZCSMGR_FILESYSTEM_H

#include "driver.h"
#include "filesystem_mounts.h"
#include "filesystem_space.h"
#include "filesystem_sysfs.h"
#include "mount_users.h"

enum { FILESYSTEM_USERS_SIZE = 200 };

/* Like filesystem_mounts_read(), but also for shared file systems. */
int filesystem_find(struct driver_context *context, struct filesystem_state *state);

/* Whether the file system is mounted on its directory, and writable. Reads only the mount table. */
enum verdict filesystem_check_mount(struct driver_context *context, struct filesystem_state *state);

/* The monitor's state between checks; initially zero. */
struct filesystem_monitor_state {
	enum filesystem_space space;
	uint64_t retry_ms; /* when to retry a failed "nofail" mount */
	char missing[200]; /* why that mount failed */
};

enum verdict filesystem_monitor(struct driver_context *context);

/* Sets context->text if ext4 has recorded errors on the device. */
void filesystem_report_errors(struct driver_context *context, dev_t device);

/*
 * Mounts exactly as zcsmgr.conf says: fstab is ignored, and there is no fallback to read-only.
 * helper: allow a mount helper such as mount.nfs. Returns 0, or -1 with the cause and perhaps the
 * fix in text.
 */
int filesystem_mount(const struct filesystem_config *config, bool helper, char *text, size_t size);

enum outcome filesystem_stop(struct driver_context *context);

/* Appends to context->text what the stop removed or killed, and zcsmgr will not restore. */
void filesystem_report_removed(struct driver_context *context, const char *removed,
			       const struct mount_users *users);

/* Describes the users of the file system: processes, and the result of mount_users_kernel(). */
void filesystem_describe_users(const struct mount_users *users, const char *others,
			       char text[FILESYSTEM_USERS_SIZE]);

void filesystem_validate(struct driver_context *context, struct driver_report *report);
/* Checks the mount options. zimbra: also check that Zimbra can run from the file system. */
void filesystem_validate_options(const struct filesystem_config *config, bool zimbra,
				 struct driver_report *report);
/* Checks that the options and the file system itself keep synced writes through a power loss. */
void filesystem_validate_durability(const struct filesystem_config *config,
				    const struct filesystem_state *state,
				    struct driver_report *report);
/* Checks that the subvolume in 'options' exists, if that can be tested now. */
void filesystem_validate_subvolume(const struct filesystem_config *config,
				   struct driver_report *report);
void filesystem_watch(struct driver_context *context);

#endif

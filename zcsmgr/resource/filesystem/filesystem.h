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

/* As filesystem_mounts_look(), also for those that others may use as well. */
int filesystem_find(struct driver_context *context, struct filesystem_state *state);

/* Whether the file system is mounted where it should be, and writable. Looks only at the mount
   table. */
enum verdict filesystem_look(struct driver_context *context, struct filesystem_state *state);

/* What a watch remembers from one look to the next; zero at first. */
struct filesystem_memory {
	enum filesystem_space space;
	uint64_t retry_ms; /* when to try again to mount what is missing */
	char missing[200]; /* why it is */
};

enum verdict filesystem_monitor(struct driver_context *context);

/* Sets context->text if ext4 has recorded errors on the device. */
void filesystem_tell_errors(struct driver_context *context, dev_t device);

enum outcome filesystem_stop(struct driver_context *context);

/* Says what nobody brings back when the service has moved. */
void filesystem_tell_losses(struct driver_context *context, const char *removed,
			    const struct holders *holders);

/* Puts into words who uses the file system: processes, and what mount_users_kernel() has found. */
void filesystem_name_users(const struct holders *holders, const char *others,
			   char text[FILESYSTEM_USERS_SIZE]);

void filesystem_validate(struct driver_context *context, struct driver_report *report);
/* Whether it can be mounted with its options; suite: and whether the mail suite can run there. */
void filesystem_validate_options(const struct filesystem_config *config, bool suite,
				 struct driver_report *report);
/* Whether the subvolume is there that 'options' name, as far as that can be seen now. */
void filesystem_validate_subvolume(const struct filesystem_config *config,
				   struct driver_report *report);
void filesystem_watch(struct driver_context *context);

#endif

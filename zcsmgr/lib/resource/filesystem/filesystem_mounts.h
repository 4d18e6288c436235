/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the mount table. Devices are compared by number, because the same device has several names
   (/dev/drbd0, /dev/drbd/by-res/...). */
#ifndef ZCSMGR_FILESYSTEM_MOUNTS_H
#define ZCSMGR_FILESYSTEM_MOUNTS_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "config.h"
#include "mount_users_place.h"

struct filesystem_state {
	char directory[PATH_MAX]; /* as the mount table has it */
	bool device_exists;
	dev_t device;		     /* 0: it does not exist, and nothing is mounted from it */
	struct mount_users_place at; /* the file system, or its device if it is not mounted */
	bool mounted;		     /* the device is mounted at the directory, and visible there */
	bool read_only;		     /* if mounted: because of its options, or after an error */
	bool hidden; /* mounted at the directory, but something else is mounted over it */
	char fstype[CONFIG_NAME_SIZE];	  /* of a mounted disk */
	char other[CONFIG_PATH_SIZE];	  /* source of another mount on the directory */
	char elsewhere[CONFIG_PATH_SIZE]; /* another directory where the device is mounted */
};

struct driver_context;
struct libmnt_fs;

/* Whether the mount is backed by that block device. */
bool filesystem_is_on_device(struct libmnt_fs *fs, dev_t device);

/* Whether the mount is read-only, by its options or after an error. */
bool filesystem_is_read_only(struct libmnt_fs *fs);

/* Sets context->text to "". Returns 0, or -1 if the mount table cannot be read; then context->text
   says so. */
int filesystem_mounts_read(struct driver_context *context, struct filesystem_state *state);

#endif

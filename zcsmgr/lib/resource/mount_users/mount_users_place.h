/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Identifies the file system, or the set of mounts, whose users are searched for. */
#ifndef ZCSMGR_MOUNT_USERS_PLACE_H
#define ZCSMGR_MOUNT_USERS_PLACE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct statx;

struct mount_users_place {
	dev_t device;	/* as in mountinfo; 0: only users of the mount count */
	dev_t files;	/* st_dev of its files: each btrfs subvolume has its own */
	uint64_t mount; /* the mount id; 0: any mount */
	/* Instead of the above: several mounts, by their ids, and their device in mount tables. */
	const int *mounts;
	unsigned mount_count;
	dev_t mapped;
};

/* A whole file system whose files have its device number as st_dev, which is the usual case. */
struct mount_users_place mount_users_place_of(dev_t device);

/* Finds the st_dev and the mount id of a path, without a request to the file system itself. Each is
   0 if unknown. */
void mount_users_place_stat(const char *path, dev_t *files, uint64_t *mount);

extern const unsigned mount_users_place_mask; /* for statx() */

/* Whether the file is on that file system or mount. */
bool mount_users_place_has(const struct mount_users_place *place, const struct statx *file);

/* The id of the mount to which path, below folder, leads; -1: not known. Unlike statx(), this works
   before Linux 5.8. self is a descriptor of /proc/self, or AT_FDCWD to find it by that name. */
int mount_users_place_mount_at(int self, int folder, const char *path);

/* Whether that mount is one of place->mounts. */
bool mount_users_place_has_mount(const struct mount_users_place *place, int mount);

#endif

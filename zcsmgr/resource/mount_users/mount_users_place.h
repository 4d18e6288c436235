/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file system, or the mounts of it, whose users are looked for. */
#ifndef ZCSMGR_MOUNT_USERS_PLACE_H
#define ZCSMGR_MOUNT_USERS_PLACE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct statx;

struct mount_users_place {
	dev_t device;	/* as mount tables have it; 0: only what uses the mount counts */
	dev_t files;	/* as its files have it: with btrfs, each subvolume has another number */
	uint64_t mount; /* the mount's id; 0: however they came there */
	/* Instead of the above: several mounts, by their ids, and their device in mount tables. */
	const int *mounts;
	unsigned mount_count;
	dev_t mapped;
};

/* A whole file system whose files have the same number, as most have. */
struct mount_users_place mount_users_place_of(dev_t device);

/* Finds the last two numbers for a path, without asking the file system itself. They are 0 if they
   are not known. */
void mount_users_place_look(const char *path, dev_t *files, uint64_t *mount);

extern const unsigned mount_users_place_mask; /* for statx() */

/* Whether a file lies there. */
bool mount_users_place_has(const struct mount_users_place *place, const struct statx *file);

/* The id of the mount to which path, below folder, leads; -1: not known. Unlike statx(), this works
   before Linux 5.8. self is a descriptor of /proc/self, or AT_FDCWD to find it by that name. */
int mount_users_place_mount_at(int self, int folder, const char *path);

/* Whether that mount is one of place->mounts. */
bool mount_users_place_has_mount(const struct mount_users_place *place, int mount);

#endif

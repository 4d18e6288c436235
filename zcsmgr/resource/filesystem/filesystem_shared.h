/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * File systems that others may use as well: those of a server, directories that are mounted a
 * second time, and further subvolumes of a btrfs. They have no device that could be asked, or share
 * it. So they are known by their place in the mount table, and only that mount and its aliases
 * (filesystem_alias.h) are touched.
 *
 * Their server may be dead. Nothing here waits for it: what asks it does so aside.
 *
 * With "nofail" among its options, as in fstab, the service does without the mount: it counts as up
 * once it was started, and is mounted when that is possible again.
 */
#ifndef ZCSMGR_FILESYSTEM_SHARED_H
#define ZCSMGR_FILESYSTEM_SHARED_H

#include "filesystem.h"

/* Whether the resource is one of them, and not a file system with a disk to itself. */
bool filesystem_is_shared(const struct driver_context *context);

/* As filesystem_mounts_look(). state->at has the device and the id of its mount, also if that is
   hidden. */
int filesystem_shared_find(struct driver_context *context, struct filesystem_state *state);

/* Whether a mount on the resource's directory is of its 'device'. */
bool filesystem_shared_has_source(const struct filesystem_config *config, struct libmnt_fs *fs);

/* The probe's result if nothing is mounted on the directory in this mount namespace. */
enum outcome filesystem_shared_probe_aliases(struct driver_context *context, const char *directory);

/* Mounts it within that time, and remembers that. Returns 0, or -1 with the reason as text. */
int filesystem_shared_mount(const struct driver_context *context, uint32_t limit_ms, char *text,
			    size_t size);

enum outcome filesystem_shared_start(struct driver_context *context);
enum outcome filesystem_shared_stop(struct driver_context *context);

/* Looks only at the mount table. */
enum verdict filesystem_shared_look(struct driver_context *context);
/* Also asks the file system, and mounts what the service does without. */
enum verdict filesystem_shared_examine(struct driver_context *context,
				       struct filesystem_memory *memory);

/* Whether it answers within that time. Also tells its free space, unless now is NULL. */
bool filesystem_shared_answers(const char *directory, uint32_t limit_ms, struct statvfs *now,
			       int *error);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shared file systems: network file systems, bind mounts, and additional btrfs subvolumes. They
 * have no block device of their own. So they are identified by their entry in the mount table, and
 * only that mount and its aliases (filesystem_alias.h) are touched.
 *
 * The server may be dead, so every access that could block runs in a child (forked.h).
 *
 * With the option "nofail", as in fstab, the mount is optional. It counts as up once it was
 * started, and is mounted as soon as that is possible.
 */
#ifndef ZCSMGR_FILESYSTEM_SHARED_H
#define ZCSMGR_FILESYSTEM_SHARED_H

#include "driver.h"
#include "filesystem_mounts.h"
#include "filesystem_space.h"

/* The monitor's state between checks; initially zero. */
struct filesystem_monitor_state {
	enum filesystem_space space;
	uint64_t retry_ms; /* when to retry a failed "nofail" mount */
	char missing[200]; /* why that mount failed */
};

/* Whether the resource is a shared file system, and not one with its own block device. */
bool filesystem_is_shared(const struct driver_context *context);

/* As filesystem_mounts_read(). state->at has the device and the id of its mount, also if that is
   hidden. */
int filesystem_shared_find(struct driver_context *context, struct filesystem_state *state);

/* The probe's result if nothing is mounted on the directory in this mount namespace. */
enum outcome filesystem_shared_probe_aliases(struct driver_context *context, const char *directory);

/* Mounts within limit_ms, and remembers the mount. Returns 0, or -1 with the cause in text. */
int filesystem_shared_mount(const struct driver_context *context, uint32_t limit_ms, char *text,
			    size_t size);

enum outcome filesystem_shared_start(struct driver_context *context);
enum outcome filesystem_shared_stop(struct driver_context *context);

/* Checks only the mount table. */
enum verdict filesystem_shared_check_mount(struct driver_context *context);
/* Also reads from the file system, and retries a failed "nofail" mount. */
enum verdict filesystem_shared_monitor(struct driver_context *context,
				       struct filesystem_monitor_state *memory);

/* Whether the file system responds within limit_ms. Fills in now and error unless they are NULL. */
bool filesystem_shared_responds(const char *directory, uint32_t limit_ms, struct statvfs *now,
				int *error);

/* Like filesystem_mounts_read(), but also for shared file systems. */
int filesystem_find(struct driver_context *context, struct filesystem_state *state);

#endif

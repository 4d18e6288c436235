/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Mounts one file system with libmount. */
#ifndef ZCSMGR_FILESYSTEM_MOUNT_H
#define ZCSMGR_FILESYSTEM_MOUNT_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

/*
 * Mounts exactly as zcsmgr.conf says: fstab is ignored, and there is no fallback to read-only.
 * helper: allow a mount helper such as mount.nfs. dirsync: add that option. Returns 0, or -1 with
 * the cause and perhaps the fix in text.
 */
int filesystem_mount(const struct filesystem_config *config, bool helper, bool dirsync, char *text,
		     size_t size);

#endif

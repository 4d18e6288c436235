/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_FILESYSTEM_MOUNT_H
#define ZCSMGR_FILESYSTEM_MOUNT_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

/*
 * Mounts it as zcsmgr.conf says, and not otherwise: fstab is ignored, and it never becomes a
 * read-only mount instead. helper: the type's own program may do it, as mount.nfs. Returns 0, or -1
 * with the reason, and perhaps the cure, as text.
 */
int filesystem_mount(const struct filesystem_config *config, bool helper, char *text, size_t size);

#endif

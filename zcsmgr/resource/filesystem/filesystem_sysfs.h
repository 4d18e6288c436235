/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel tells in /sys of a file system and its device. */
#ifndef ZCSMGR_FILESYSTEM_SYSFS_H
#define ZCSMGR_FILESYSTEM_SYSFS_H

#include <stdbool.h>
#include <sys/types.h>

/* Whether the kernel uses the file system in any mount namespace. False, too, for the types that do
   not tell. */
bool filesystem_in_use(dev_t device, const char *fstype);

/* Whether both devices belong to one btrfs that is in use. */
bool filesystem_btrfs_has_both(dev_t one, dev_t other);

/* How many errors ext4 has recorded on the device since its last check; 0 for other file
   systems. */
unsigned filesystem_errors(dev_t device);

/* Whether the device refuses writes. */
bool filesystem_refuses_writes(dev_t device);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the state of a file system and its device from sysfs. */
#ifndef ZCSMGR_FILESYSTEM_SYSFS_H
#define ZCSMGR_FILESYSTEM_SYSFS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/* Whether the file system is mounted in any mount namespace. Always false for types that do not
   show this in sysfs. */
bool filesystem_in_use(dev_t device, const char *fstype);

/* Whether both devices belong to one btrfs that is in use. */
bool filesystem_btrfs_has_both(dev_t one, dev_t other);

/* How many errors ext4 has recorded on the device since its last check; 0 for other file
   systems. */
unsigned filesystem_errors(dev_t device);

/* Both are false unless ext4's driver has the device mounted. The superblock has a say in both, so
   the mount table does not show them. */
bool filesystem_ext4_lacks_journal(dev_t device);
bool filesystem_ext4_lacks_barriers(dev_t device);

/* Whether the block device is read-only. */
bool filesystem_device_is_read_only(dev_t device);

struct filesystem_io {
	uint64_t reading, writing; /* without a unit: they change when requests complete */
};

/* Reads the block layer's counters. All are 0 if the device has none. */
struct filesystem_io filesystem_io_of(dev_t device);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * For `check`: whether it is safe to turn off the flushes of a disk's write cache.
 *
 * A cache counts as volatile if /sys/block/DISK/queue/write_cache shows "write back". For a
 * battery-backed cache, a udev rule can write "write through" there.
 */
#ifndef ZCSMGR_WRITE_CACHE_H
#define ZCSMGR_WRITE_CACHE_H

#include <stdbool.h>

/* Whether the kernel knows of a write cache that needs flushes, in the block device or, if it is
   stacked like DRBD or LVM, in a disk below it. False if there is no such device. */
bool write_cache_is_volatile(const char *device);

#endif

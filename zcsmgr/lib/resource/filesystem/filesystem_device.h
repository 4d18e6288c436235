/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Remembers which device was mounted on the directory, until it is unmounted. Its name is often a
   symbolic link, which udev may remove or point to another disk while the device stays mounted. */
#ifndef ZCSMGR_FILESYSTEM_DEVICE_H
#define ZCSMGR_FILESYSTEM_DEVICE_H

#include <sys/sysmacros.h>
#include <sys/types.h>

#include "config.h"

/* Stored instead of a device if a "nofail" mount failed. No real device has this number. */
#define FILESYSTEM_NOWHERE makedev(4095, 0)

/* Which files a mount shows, as its line in mountinfo says. */
struct filesystem_identity {
	dev_t device;
	char root[2 * CONFIG_PATH_SIZE];
	char source[2 * CONFIG_PATH_SIZE];
	unsigned long long since; /* when it was mounted, in clock ticks since boot; 0: not known */
};

dev_t filesystem_device_remembered(const struct filesystem_config *config); /* 0: none */
void filesystem_device_remember(const struct filesystem_config *config, dev_t device);

/* The same for the files that a shared mount shows. False, and all zero: nothing is remembered. */
bool filesystem_identity_remembered(const struct filesystem_config *config,
				    struct filesystem_identity *identity);
void filesystem_identity_remember(const struct filesystem_config *config,
				  const struct filesystem_identity *identity);

/* Forgets both. */
void filesystem_device_forget(const struct filesystem_config *config);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The active logical volumes of a volume group, read from device-mapper's entries in sysfs. LVM's
   own commands would scan every disk. */
#ifndef ZCSMGR_LVM_VOLUMES_H
#define ZCSMGR_LVM_VOLUMES_H

#include "config.h"

enum { LVM_VOLUMES = 64, LVM_VOLUME_SIZE = 128 };

struct lvm_volumes {
	unsigned count; /* may exceed LVM_VOLUMES */
	struct {
		char device[32]; /* /dev/dm-0 */
		char name[LVM_VOLUME_SIZE];
		bool below; /* another block device is stacked on it */
	} list[LVM_VOLUMES];
};

/* Returns how many there are. volumes may be NULL. */
unsigned lvm_volumes(const char *group, struct lvm_volumes *volumes);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for file systems. */
#ifndef ZCSMGR_FILESYSTEM_H
#define ZCSMGR_FILESYSTEM_H

#include "driver.h"
#include "filesystem_mounts.h"
#include "filesystem_sysfs.h"

void filesystem_validate(struct driver_context *context, struct driver_report *report);
/* For driver_dangers.h. */
void filesystem_validate_dangers(struct driver_context *context, struct driver_report *report);
/* Checks the mount options. zimbra: also check that Zimbra can run from the file system. */
void filesystem_validate_options(const struct filesystem_config *config, bool zimbra,
				 struct driver_report *report);
/* Checks that the options and the file system itself keep synced writes through a power loss. */
void filesystem_validate_durability(const struct filesystem_config *config,
				    const struct filesystem_state *state,
				    struct driver_report *report);
/* Checks that the subvolume in 'options' exists, if that can be tested now. */
void filesystem_validate_subvolume(const struct filesystem_config *config,
				   struct driver_report *report);

#endif

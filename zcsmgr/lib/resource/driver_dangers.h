/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of `check` that guards a resource's data. The daemon runs it after every change. */
#ifndef ZCSMGR_DRIVER_DANGERS_H
#define ZCSMGR_DRIVER_DANGERS_H

#include "driver.h"

/*
 * As driver_validate(), but only for what can lose data: a server or a mount that does not keep
 * synced writes, data outside the replica, and whatever would use the resource on a standby. Names
 * its inputs (validate_inputs.h). The monitors of DRBD and Zimbra follow their own settings.
 */
void driver_validate_dangers(struct driver_context *context, struct driver_report *report);

#endif

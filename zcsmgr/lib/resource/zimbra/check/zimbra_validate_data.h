/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for Zimbra's data: is all of it on the replica, and synced before it is acknowledged? */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_DATA_H
#define ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_DATA_H

#include "driver.h"

/* For Zimbra's own tools, one of which is written in Java. */
enum { ZIMBRA_VALIDATE_DATA_MS = 40 * 1000 };

/* Also checks the certificates. Call it only where Zimbra's file system is mounted. */
void zimbra_validate_data(const struct driver_context *context, struct driver_report *report);

#endif

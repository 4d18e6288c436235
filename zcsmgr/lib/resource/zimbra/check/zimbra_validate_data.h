/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for Zimbra's data: is all of it on the replica, and synced before it is acknowledged? */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_DATA_H
#define ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_DATA_H

#include "driver.h"

/* For Zimbra's own tools, one of which is written in Java. */
enum { ZIMBRA_VALIDATE_DATA_MS = 40 * 1000 };

/* Also checks the certificates. Call it only where Zimbra's file system is mounted. */
void zimbra_validate_data(const struct driver_context *context, struct driver_report *report);

/* Whether the tools are installed that zimbra-check and zimbra-guard need. */
bool zimbra_validate_data_has_tools(const struct zimbra_config *zimbra);

/* Called before a directory is judged. has_parts: its entries are judged too. */
typedef void zimbra_visit_fn(struct driver_report *report, const char *directory, bool has_parts);

/* The same as zimbra_validate_data(), for lines that a script has already printed. Changes them.
   visit may be NULL. */
void zimbra_validate_data_lines(const struct driver_context *context, struct driver_report *report,
				char *lines, zimbra_visit_fn *visit);

#endif

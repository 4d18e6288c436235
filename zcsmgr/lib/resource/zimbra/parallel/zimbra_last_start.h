/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The record of the last complete start, in log/.zcsmgr-start on the replicated disk. It decides
 * whether servers may start with the generated files that are there, before zmconfigd has run. A
 * start removes the record first, so a failed or interrupted start leaves none.
 *
 * The first line is "vips DIGEST": nginx's files contain the VIP. Each other line names a file that
 * zmconfigd wrote, and did not leave empty, during that start.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_LAST_START_H
#define ZCSMGR_RESOURCE_ZIMBRA_LAST_START_H

#include "zimbra_installed.h"

/* Whether the generated files are complete and current. Call it before stale pid files are removed.
 */
bool zimbra_last_start_is_current(const struct driver_context *context, char why[ZIMBRA_WHY_SIZE]);

void zimbra_last_start_remove(const struct driver_context *context);

/* begin: when the start began. */
void zimbra_last_start_write(const struct driver_context *context, time_t begin);

/* Notes the time of a stop, to detect that somebody has run LDAP after it. */
void zimbra_last_start_touch(const struct driver_context *context);

#endif

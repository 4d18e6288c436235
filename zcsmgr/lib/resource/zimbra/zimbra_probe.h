/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out whether Zimbra is up, down or partly running on this node. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PROBE_H
#define ZCSMGR_RESOURCE_ZIMBRA_PROBE_H

#include "driver.h"

/*
 * Half-way through a parallel start or stop the health checks pass, although amavis is down and no
 * mail is delivered. If the operation is killed there, this mark keeps Zimbra from being adopted.
 */
void zimbra_mark_unfinished(const struct driver_context *context, bool unfinished);

enum outcome zimbra_probe(struct driver_context *context);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for Zimbra: whether this host can run it. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_H
#define ZCSMGR_RESOURCE_ZIMBRA_VALIDATE_H

#include <stdbool.h>

#include "driver.h"

/* Changes nothing. Zimbra's file system need not be mounted here. */
void zimbra_validate(struct driver_context *context, struct driver_report *report);

/* The part of it that is quick, and without which a start fails: the user and the ports. */
void zimbra_validate_preflight(struct driver_context *context, struct driver_report *report);

/* The part of it that the daemon follows. Returns whether Zimbra's directory fails over. */
bool zimbra_validate_filesystem(const struct driver_context *context, struct driver_report *report);

/* Reports other servers that listen on Zimbra's ports. Call it only while Zimbra is not running on
   this node. If `checks` leaves out smtp, the node may have a mail server of its own. */
void zimbra_port_conflicts_validate(const struct zimbra_config *zimbra,
				    struct driver_report *report);

/* ---- for unit tests ---- */

/* As mount_users_process_parse_service(), but false for zcsmgr's own, to which Zimbra belongs. */
bool zimbra_port_conflicts_unit(const char *line, void *service);

#endif

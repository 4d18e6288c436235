/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How this node resolves Zimbra's host name, to which slapd binds. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_NAMES_H
#define ZCSMGR_RESOURCE_ZIMBRA_NAMES_H

#include "driver.h"

void zimbra_names_validate(const struct driver_context *context, struct driver_report *report);

#endif

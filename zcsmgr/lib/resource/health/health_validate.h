/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `zcsmgr check` says about the `checks` of a resource. It runs none of them. */
#ifndef ZCSMGR_RESOURCE_HEALTH_VALIDATE_H
#define ZCSMGR_RESOURCE_HEALTH_VALIDATE_H

#include "driver.h"

void health_validate(const struct driver_context *context, struct driver_report *report);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for the agent that makes a name follow the service from site to site. */
#ifndef ZCSMGR_RESOURCE_OCF_DNSUPDATE_H
#define ZCSMGR_RESOURCE_OCF_DNSUPDATE_H

#include "driver.h"

void ocf_dnsupdate_validate(const struct driver_context *context, struct driver_report *report);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The start operation of the Zimbra driver. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_START_H
#define ZCSMGR_RESOURCE_ZIMBRA_START_H

#include "driver.h"

enum outcome zimbra_start(struct driver_context *context);

#endif

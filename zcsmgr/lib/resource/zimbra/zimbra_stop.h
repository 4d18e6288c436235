/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The stop operation of the Zimbra driver. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_STOP_H
#define ZCSMGR_RESOURCE_ZIMBRA_STOP_H

#include "driver.h"

enum outcome zimbra_stop(struct driver_context *context);

#endif

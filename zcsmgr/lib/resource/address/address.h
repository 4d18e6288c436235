/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operations of the address driver that have a file of their own. */
#ifndef ZCSMGR_ADDRESS_H
#define ZCSMGR_ADDRESS_H

#include "driver.h"

void address_validate(struct driver_context *context, struct driver_report *report);
void address_watch(struct driver_context *context);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_MAINTENANCE_H
#define ZCSMGR_CORE_MAINTENANCE_H

#include "model.h"

/* An operator works on the service: what that suspends stands in maintenance.c. */
bool maintenance_is_on(const struct service *service);

#endif

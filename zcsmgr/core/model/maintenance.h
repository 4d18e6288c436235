/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_MAINTENANCE_H
#define ZCSMGR_CORE_MAINTENANCE_H

#include "model.h"

/* Whether the service is in maintenance. maintenance.c lists what that suspends. */
bool maintenance_is_on(const struct service *service);

#endif

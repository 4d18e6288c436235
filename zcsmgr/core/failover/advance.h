/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ADVANCE_H
#define ZCSMGR_CORE_ADVANCE_H

#include "model.h"

void advance_service(struct core *core, struct service *service);

#endif

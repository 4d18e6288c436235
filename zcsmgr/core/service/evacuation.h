/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_EVACUATION_H
#define ZCSMGR_CORE_EVACUATION_H

#include "model.h"

/* Begins to stop the service if it must leave this node. */
void evacuation_consider(struct core *core, struct service *service);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_EVACUATION_H
#define ZCSMGR_CORE_EVACUATION_H

#include "model.h"

/* A service that must leave this node begins to stop. */
void evacuation_consider(struct core *core, struct service *service);

#endif

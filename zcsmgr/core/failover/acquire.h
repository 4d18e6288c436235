/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ACQUIRE_H
#define ZCSMGR_CORE_ACQUIRE_H

#include "model.h"

/* If this node is elected for a stopped service and may have it, it claims the service. */
void acquire_consider(struct core *core, struct service *service);
/* A claim that cannot be written to disk is forgotten if this node is reset. That does not matter
   if no other one has heard of it. */
bool acquire_may_be_forgotten(const struct core *core);

#endif

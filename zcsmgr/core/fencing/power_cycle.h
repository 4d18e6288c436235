/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_POWER_CYCLE_H
#define ZCSMGR_CORE_POWER_CYCLE_H

#include "model.h"

/* Asks for the service's address, if its lost holder alone could serve. */
void power_cycle_consider(struct core *core, struct service *service);
/* The answer. */
void power_cycle_looked(struct core *core, struct service *service, bool answered);
/* The node serves nobody, and no other one could: it is to be switched off and on. */
bool power_cycle_is_due(const struct core *core, int node);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_POWER_CYCLE_H
#define ZCSMGR_CORE_POWER_CYCLE_H

#include "model.h"

/* Probes the VIP, if only the lost active node could run the service. */
void power_cycle_consider(struct core *core, struct service *service);
/* That probe has ended. */
void power_cycle_probed(struct core *core, struct service *service, bool answered);
/* Whether the node must be power-cycled: it serves no clients, and no other node could. */
bool power_cycle_is_due(const struct core *core, int node);

#endif

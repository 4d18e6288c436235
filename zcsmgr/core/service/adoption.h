/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ADOPTION_H
#define ZCSMGR_CORE_ADOPTION_H

#include "model.h"

/* Begins to probe: the daemon has started, or a reload has added the service. */
void adoption_begin(struct core *core, struct service *service);
/* Probes the next resource, or stops the next leftover, unless an operation is in progress. */
void adoption_advance(struct core *core, struct service *service);
/* That probe or stop has ended. */
void adoption_ended(struct core *core, struct service *service, int resource, enum outcome outcome);

#endif

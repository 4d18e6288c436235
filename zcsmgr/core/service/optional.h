/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_OPTIONAL_H
#define ZCSMGR_CORE_OPTIONAL_H

#include "model.h"

/* Whether the resource is optional, by its configuration or because it is on trial. */
bool optional_is(const struct service *service, int resource);
/* The lowest resource on trial that has failed, or CORE_NONE. */
int optional_failed_trial(const struct service *service);
/* The state of that node was delivered, and may end the trial. */
void optional_heard(struct core *core, struct service *service, int node);
/* The resource has failed to start with the stack. Returns how many resources count as up now. */
unsigned optional_start_failed(struct core *core, struct service *service, int resource);
/* The optional resource has failed. Schedules its restart. */
void optional_failed(struct core *core, struct service *service, int resource);
/* The resource was started or stopped with the stack, so it needs no restart. */
void optional_settled(struct service *service, int resource);
/* Call for every operation that ends. True: it was part of a restart, and is dealt with. */
bool optional_ended(struct core *core, struct service *service, enum operation operation,
		    int resource, enum outcome outcome);
/* Begins a restart that is due, or cancels one that holds up more urgent work. */
void optional_advance(struct core *core, struct service *service);
/* `zcsmgr restart`: restarts the optional resource now, as if it had failed. */
void optional_restart(struct core *core, struct service *service, int resource);
/* `zcsmgr cleanup`: the restarts are due now. */
void optional_forget(struct core *core, struct service *service);

#endif

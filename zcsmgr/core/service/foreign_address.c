/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Another machine may have the address of a service that runs on no node: one that does not belong
 * to the cluster, or a node that is out of contact and runs it. So a node that waits to start the
 * service asks who answers: later there is no time. As long as somebody does, only a node whose
 * power was cut is certainly not that machine (clearance.c).
 */
#include "foreign_address.h"

#include "steps.h"
#include "update.h"

void foreign_address_look(struct core *core, struct service *service)
{
	if (service->detect_ms == 0 || update_is_due(core, service->detect_ms + DETECT_INTERVAL_MS))
		steps_detect(core, service);
}

void foreign_address_looked(struct core *core, struct service *service, bool answered)
{
	if (answered != service->foreign)
		core->state_due = true;
	service->foreign = answered;
	service->answered_ms = core->now_ms;
}

void foreign_address_met(struct core *core, struct service *service)
{
	service->foreign = true;
	service->detect_ms = service->answered_ms = core->now_ms;
}

void foreign_address_forget(struct core *core, struct service *service)
{
	service->foreign = false;
	service->detect_ms = 0;
	core->state_due = true;
}

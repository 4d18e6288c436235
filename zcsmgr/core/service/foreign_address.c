/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects that another machine uses the VIP of a stopped service. It may be a machine outside the
 * cluster, or an unreachable node that runs the service. A node that waits to start the service
 * probes the VIP in advance, because there is no time during a failover. While the VIP answers,
 * only a node that was powered off is certainly not that machine (clearance.c).
 */
#include "foreign_address.h"

#include "steps.h"
#include "update.h"

int foreign_address_resource(const struct service *service)
{
	int first = CORE_NONE;

	for (int i = (int)service->config->resource_count - 1; i >= 0; i--) {
		if (service->config->resources[i].type != RESOURCE_ADDRESS)
			continue;
		if (service->vip.foreign && i == service->vip.resource)
			return i;
		first = i;
	}
	return first;
}

void foreign_address_probe(struct core *core, struct service *service, bool ignore_peers)
{
	int resource = foreign_address_resource(service);

	if (resource == CORE_NONE)
		return;
	if (service->vip.detect_ms != 0 &&
	    !update_is_due(core, service->vip.detect_ms + DETECT_INTERVAL_MS))
		return;
	steps_detect(core, service, resource, ignore_peers);
	service->vip.resource = resource;
	service->vip.detect_ms = core->now_ms;
}

void foreign_address_probed(struct core *core, struct service *service, bool answered)
{
	if (answered != service->vip.foreign)
		model_announce(core);
	service->vip.foreign = answered;
	service->vip.answered_ms = core->now_ms;
}

void foreign_address_met(struct core *core, struct service *service, int resource)
{
	service->vip.resource = resource;
	service->vip.foreign = true;
	service->vip.detect_ms = service->vip.answered_ms = core->now_ms;
}

void foreign_address_forget(struct core *core, struct service *service)
{
	service->vip.foreign = false;
	service->vip.detect_ms = 0;
	model_announce(core);
}

void foreign_address_is_ours(struct service *service)
{
	service->vip.foreign = false;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `zcsmgr restart`, on the active node. The resource is stopped and started with those above it, as
 * after a failure, but nothing counts towards `restart.limit`. An optional resource is restarted
 * alone. The node keeps its claim, and DRBD stays Primary. If a resource then fails to stop or to
 * start, that is a failure like any other.
 */
#include "restart.h"

#include "disk.h"
#include "maintenance.h"
#include "optional.h"
#include "phase.h"
#include "service.h"
#include "update.h"

/* The requesting node has checked the service, but by a report that may be out of date. */
static bool may_begin(const struct core *core, const struct service *service)
{
	return service->local.phase == PHASE_ACTIVE && !service->stack.left_above &&
	       service->restart.state != RESTART_UNDER_WAY && service->shrink.goal == 0 &&
	       !maintenance_is_on(service) && !disk_is_frozen(service) && !core->ending.detaching;
}

void restart_requested(struct core *core, struct service *service, int resource, uint64_t request)
{
	int lowest = resource != CORE_NONE ? resource : disk_is_replicated(service);
	bool alone;

	if (!may_begin(core, service) || lowest >= (int)service->stack.up)
		return;
	alone = resource != CORE_NONE && service->config->resources[resource].optional;
	service->restart = (struct service_restart){RESTART_UNDER_WAY, request, lowest, alone};
	update_record(core, alone ? REASON_OPERATOR_RESTART_ALONE : REASON_OPERATOR_RESTART,
		      service, lowest, core->self, 0);
	model_announce(core);
	if (alone)
		optional_restart(core, service, resource);
	else
		service_stop(core, service, (unsigned)lowest, AFTER_RESTART);
}

static enum restart progress(const struct service *service)
{
	int lowest = service->restart.lowest;

	if (!phase_claims(service->local.phase))
		return RESTART_FAILED;
	if (service->local.phase != PHASE_ACTIVE)
		return RESTART_UNDER_WAY;
	if (!service->restart.alone)
		return service->stop.cancelled ? RESTART_FAILED : RESTART_DONE;
	if (!(service->optional.failed & 1U << lowest))
		return RESTART_DONE;
	return service->optional.retries[lowest] == 0 ? RESTART_UNDER_WAY : RESTART_FAILED;
}

void restart_note_end(struct core *core, struct service *service)
{
	if (service->restart.state != RESTART_UNDER_WAY || progress(service) == RESTART_UNDER_WAY)
		return;
	service->restart.state = progress(service);
	model_announce(core);
}

uint32_t restart_optional(const struct service *service)
{
	return service->restart.state == RESTART_UNDER_WAY && service->restart.alone
		       ? 1U << service->restart.lowest
		       : 0;
}

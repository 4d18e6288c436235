/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Stops the resources that a reload removes from the top of a running stack, while the old
 * configuration, which describes them, is still in force. The service stays active. A stop that
 * fails is not retried and does not self-fence the node: the reload is refused instead (reload.c).
 */
#include "shrink.h"

#include "service.h"
#include "steps.h"
#include "update.h"

void shrink_begin(struct service *service, unsigned goal)
{
	service->shrink.goal = goal;
	service->shrink.failed = false;
}

void shrink_end(struct service *service)
{
	service->shrink.goal = 0;
	service->shrink.failed = false;
}

void shrink_advance(struct core *core, struct service *service)
{
	int top = (int)service->stack.up - 1;

	if (service->shrink.goal == 0 || service->shrink.failed ||
	    service->stack.up <= service->shrink.goal || service->local.phase != PHASE_ACTIVE ||
	    service->op.id != 0 || service->monitor.checking ||
	    service->monitor.lost != CORE_NONE ||
	    !steps_in_place(core, service, OPERATION_STOP, top))
		return;
	service->shrink.stopping = true;
	update_record(core, REASON_REMOVING, service, top, core->self, 0);
}

bool shrink_ended(struct core *core, struct service *service, int resource, enum outcome outcome)
{
	if (!service->shrink.stopping)
		return false;
	service->shrink.stopping = false;
	if (service->local.phase != PHASE_ACTIVE)
		return true; /* a stop of the stack has begun, and stops it again */
	if (outcome == OUTCOME_OK) {
		service_lower(core, service);
		return true;
	}
	update_record(core, outcome == OUTCOME_TIMEOUT ? REASON_STOP_TIMEOUT : REASON_STOP_FAILED,
		      service, resource, core->self, 0);
	service->shrink.failed = service->shrink.goal != 0;
	service_check(core, service); /* it may be half down */
	return true;
}

bool shrink_has_taken(const struct service *service, int resource)
{
	if (service->shrink.stopping && resource == service->op.resource)
		return true;
	return resource >= (int)service->config->resource_count ||
	       (service->shrink.goal != 0 && resource >= (int)service->stack.up);
}

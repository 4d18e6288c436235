/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether a resource has failed, from its monitor, its probes and the result of a repair.
 * failures.c decides how many failures are tolerated.
 */
#include "monitoring.h"

#include "disk.h"
#include "failures.h"
#include "maintenance.h"
#include "optional.h"
#include "phase.h"
#include "service.h"
#include "shrink.h"
#include "steps.h"

#include <assert.h>

/* Above a frozen disk no resource answers until the peer is back. That is not a failure. */
static bool is_monitored(const struct service *service, int resource)
{
	return service->local.phase == PHASE_ACTIVE && !maintenance_is_on(service) &&
	       !(resource > 0 && disk_is_frozen(service));
}

/* A monitor reports a vanished resource only once. If that cannot be handled now, it is kept until
   the service is active and its disk is not frozen. */
static void note_lost(struct service *service, int resource)
{
	/* The initial probes of this daemon may have found it up a moment ago. */
	bool was_probed =
		service->local.phase == PHASE_UNKNOWN && resource <= (int)service->monitor.probed;

	if (!phase_claims(service->local.phase) && !was_probed)
		return;
	if (service->local.phase == PHASE_STOPPING && resource >= (int)service->stop.goal)
		return; /* it is being stopped anyway */
	if (service->monitor.lost == CORE_NONE || resource < service->monitor.lost)
		service->monitor.lost = resource;
}

bool core_is_left_alone(const struct core *core, int index, int resource)
{
	const struct service *service = &core->services[index];

	return service->local.phase == PHASE_ACTIVE && service->stack.left_above &&
	       resource >= (int)service->stack.up;
}

/* ---- results --------------------------------------------------------------------------------- */

void monitoring_take(struct core *core, struct service *service, int resource, enum verdict verdict)
{
	bool repairable = failures_repairable(service, resource);

	assert(resource >= 0 && resource < CONFIG_RESOURCES);
	if (core_is_left_alone(core, service->index, resource) ||
	    shrink_has_taken(service, resource))
		return;
	if (verdict == VERDICT_STOPPED) {
		service->monitor.stopped |= 1U << resource;
		verdict = VERDICT_GONE;
	}
	if (verdict == VERDICT_OK && service->monitor.lost == resource && repairable)
		service->monitor.lost = CORE_NONE; /* it has returned by itself */
	if (verdict != VERDICT_GONE && !is_monitored(service, resource))
		verdict = VERDICT_OK; /* if it persists, the monitor reports it again */
	if (verdict == VERDICT_TIMEOUT && service->optional.failed & 1U << resource)
		return; /* its restart is scheduled, and each timeout would be logged */
	if (!failures_are_enough(core, service, resource, verdict))
		return;
	if (optional_is(service, resource) && service->local.phase != PHASE_STOPPED)
		optional_failed(core, service, resource);
	else if (verdict == VERDICT_GONE || repairable)
		note_lost(service, resource);
	else
		service_event(core, service, SERVICE_RESOURCE_FAILED, resource, OUTCOME_FAILED);
}

void monitoring_probed(struct core *core, struct service *service, int resource,
		       enum outcome outcome)
{
	if (service->local.phase != PHASE_ACTIVE || !service->monitor.checking)
		return; /* the phase has changed meanwhile */
	/* If a resource has vanished, this probe may have been cancelled, and is repeated. */
	if (outcome != OUTCOME_UP && optional_is(service, resource) &&
	    service->monitor.lost == CORE_NONE) {
		optional_failed(core, service, resource);
		outcome = OUTCOME_UP;
	}
	if (outcome == OUTCOME_UP) {
		service->monitor.checking = ++service->monitor.probed < service->stack.up;
		if (service->monitor.checking)
			steps_probe(core, service);
		return;
	}
	if ((outcome != OUTCOME_DOWN && outcome != OUTCOME_PARTIAL) ||
	    optional_is(service, resource)) {
		steps_retry_at(service, core->now_ms + PROBE_RETRY_MS);
		return;
	}
	service->monitor.checking = false;
	if (failures_repairable(service, resource))
		note_lost(service, resource);
	else
		service_event(core, service, SERVICE_RESOURCE_FAILED, resource, outcome);
}

/* If the service is stopping or in maintenance, a failed repair is handled later. */
void monitoring_repaired(struct core *core, struct service *service, int resource,
			 enum outcome outcome)
{
	bool ok = outcome == OUTCOME_OK;

	steps_repair_ended(service);
	if (service->local.phase == PHASE_ACTIVE && (ok || is_monitored(service, resource))) {
		service_event(core, service, ok ? SERVICE_STEP_DONE : SERVICE_REPAIR_FAILED,
			      resource, outcome);
		return;
	}
	steps_forget_cancel(service);
	if (!ok)
		note_lost(service, resource);
}

/* ---- vanished resources ---------------------------------------------------------------------- */

static void handle_repairable(struct core *core, struct service *service, int resource)
{
	if (service->op.id != 0) {
		/* Clients are waiting for the repair, so the probe is cancelled. All resources are
		   probed afterwards. */
		if (service->op.kind == OPERATION_PROBE)
			steps_cancel(core, service);
		return;
	}
	service_event(core, service,
		      failures_may_repair(core, service, resource) ? SERVICE_REPAIRABLE_LOST
								   : SERVICE_RESOURCE_FAILED,
		      resource, OUTCOME_FAILED);
}

/* The DRBD monitor also runs during promotion and demotion, and on a busy host its report may date
   from that time. So the resources are probed before anything is stopped. */
static void handle_lost(struct core *core, struct service *service, int lost)
{
	if (failures_repairable(service, lost)) {
		handle_repairable(core, service, lost);
	} else if (service->config->resources[lost].type != RESOURCE_DRBD) {
		service_event(core, service, SERVICE_RESOURCE_FAILED, lost, OUTCOME_FAILED);
	} else if (service->op.id == 0) {
		service->monitor.lost = CORE_NONE;
		service_check(core, service);
	}
}

void monitoring_advance(struct core *core, struct service *service)
{
	if (service->monitor.lost != CORE_NONE && is_monitored(service, service->monitor.lost))
		handle_lost(core, service, service->monitor.lost);
	if (service->monitor.checking && service->op.id == 0 && steps_retry_due(core, service))
		steps_probe(core, service);
}

void monitoring_forget_lost(struct service *service)
{
	service->monitor.lost = CORE_NONE;
}

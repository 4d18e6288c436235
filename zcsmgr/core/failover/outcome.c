/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Passes the result of an operation to the code that waits for it. */
#include "outcome.h"

#include "adoption.h"
#include "disk.h"
#include "drbd_op.h"
#include "foreign_address.h"
#include "handover.h"
#include "monitoring.h"
#include "optional.h"
#include "power_cycle.h"
#include "preflight_check.h"
#include "service.h"
#include "shrink.h"
#include "split_brain.h"
#include "stamps.h"
#include "steps.h"
#include "update.h"

/* A disk that its monitor reports as Primary is in use, even if the probe finds it down. */
static bool is_in_use(const struct service *service, int resource)
{
	return resource == 0 && disk_is_replicated(service) &&
	       service->replica.storage.role == STORAGE_PRIMARY;
}

static void detect_ended(struct core *core, struct service *service, enum outcome outcome)
{
	if (outcome != OUTCOME_OK && outcome != OUTCOME_FOREIGN)
		return;
	foreign_address_probed(core, service, outcome == OUTCOME_FOREIGN);
	power_cycle_probed(core, service, outcome == OUTCOME_FOREIGN);
}

static void ended(struct core *core, struct service *service, enum outcome outcome)
{
	enum operation operation = service->op.kind;
	int resource = service->op.resource;

	steps_ended(service, outcome);
	model_announce(core);
	if (service->child.stuck) {
		service->child.stuck = false;
		update_record(core, REASON_OPERATION_UNSTUCK, service, resource, core->self, 0);
	}
	if (outcome == OUTCOME_DOWN && is_in_use(service, resource))
		outcome = OUTCOME_PARTIAL;
	if (optional_ended(core, service, operation, resource, outcome) ||
	    shrink_ended(core, service, resource, outcome))
		return;
	if (operation == OPERATION_DETECT)
		detect_ended(core, service, outcome);
	else if (service->local.phase == PHASE_UNKNOWN)
		adoption_ended(core, service, resource, outcome);
	else if (operation == OPERATION_PROBE)
		monitoring_probed(core, service, resource, outcome);
	else if (service->op.repairing)
		monitoring_repaired(core, service, resource, outcome);
	else
		service_event(core, service,
			      outcome == OUTCOME_OK ? SERVICE_STEP_DONE : SERVICE_STEP_FAILED,
			      resource, outcome);
}

/* The operation's child cannot be killed. */
static void stuck(struct core *core, struct service *service)
{
	service->child.stuck = true;
	service->child.stuck_ms = core->now_ms;
	model_announce(core);
	update_record(core,
		      service->op.kind == OPERATION_DETECT ? REASON_LOOK_STUCK
							   : REASON_OPERATION_STUCK,
		      service, service->op.resource, core->self, 0);
	/* This node may self-fence before that start has ended. */
	if (service->op.kind == OPERATION_START && service->local.phase == PHASE_STARTING)
		handover_undo(core, service);
}

/* ---- DRBD operations ------------------------------------------------------------------------- */

static enum reason_code failure_of(enum operation operation)
{
	switch (operation) {
	case OPERATION_OUTDATE:
		return REASON_OUTDATE_FAILED;
	case OPERATION_DISCARD:
		return REASON_DISCARD_FAILED;
	case OPERATION_RECONNECT:
		return REASON_RECONNECT_FAILED;
	case OPERATION_HOLD:
	case OPERATION_DISCONNECT:
		return REASON_HOLD_FAILED;
	case OPERATION_CONNECT:
		return REASON_CONNECT_FAILED;
	case OPERATION_INVALIDATE:
		return REASON_INVALIDATE_FAILED;
	default:
		return REASON_RESUME_FAILED;
	}
}

static void drbd_ended(struct core *core, struct service *service, enum outcome outcome)
{
	enum operation operation = service->drbd_op.kind;

	if (drbd_op_ended(service, outcome == OUTCOME_OK))
		update_record(core, failure_of(operation), service, 0, core->self, 0);
	if (operation == OPERATION_INVALIDATE && outcome == OUTCOME_OK)
		stamps_invalidated(core, service);
	if (operation == OPERATION_DISCARD ||
	    (operation == OPERATION_INVALIDATE && service->discard.state == DISCARD_UNDER_WAY &&
	     !service->split.due))
		split_brain_discard_ended(core, service, outcome == OUTCOME_OK);
}

void outcome_take(struct core *core, uint64_t id, enum outcome outcome)
{
	service_each(core, service) {
		if (id != 0 && service->drbd_op.id == id && outcome != OUTCOME_STUCK)
			drbd_ended(core, service, outcome);
		else if (id != 0 && service->preflight.id == id)
			preflight_check_ended(core, service, outcome);
		else if (id != 0 && service->op.id == id && outcome == OUTCOME_STUCK)
			stuck(core, service);
		else if (id != 0 && service->op.id == id)
			ended(core, service, outcome);
	}
}

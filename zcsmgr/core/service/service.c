/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state machine of a service on this node: the actions of the table in service_table.h. */
#include "service.h"

#include "disk.h"
#include "election.h"
#include "failures.h"
#include "foreign_address.h"
#include "handover.h"
#include "intent.h"
#include "last_replica.h"
#include "maintenance.h"
#include "optional.h"
#include "phase.h"
#include "self_fence.h"
#include "steps.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include "service_table.h"
#include "silence.h"

#include <assert.h>

enum { STOP_RETRY_MS = 5000 };

struct trigger {
	enum service_event event;
	int resource;
	enum outcome outcome;
};

typedef void action_fn(struct core *core, struct service *service, const struct trigger *trigger);

void service_hold(struct core *core, struct service *service, uint64_t epoch)
{
	service->stack.epoch = epoch;
	service->stack.last_epoch = epoch;
	service->stack.claim_sequence = core->state.sequence + 1;
	service->durable->held_epoch = epoch;
	storing_begin(core);
}

void service_stop(struct core *core, struct service *service, unsigned goal, enum after_stop after)
{
	assert(after != AFTER_RELEASE || goal == 0);
	if (service->local.phase == PHASE_ACTIVE) /* a restart's downtime begins now */
		service->stack.started_ms = core->now_ms;
	/* The operator may have started the higher resources, so they are stopped, too. */
	if (service->stack.left_above)
		service->stack.up = service->config->resource_count;
	service->stack.left_above = false;
	/* A lower resource that has vanished meanwhile is restarted, too. */
	if (service->monitor.lost != CORE_NONE && (unsigned)service->monitor.lost < goal)
		goal = (unsigned)service->monitor.lost;
	service->stop.goal = goal;
	service->stop.after = after;
	service->stop.failed = service->stop.busy = service->stop.cancelled = false;
	steps_retry_at(service, 0);
	service->monitor.checking = service->monitor.checking && after == AFTER_RESTART;
	service->monitor.lost = CORE_NONE;
	phase_set(core, service, PHASE_STOPPING);
}

void service_release(struct core *core, struct service *service)
{
	/* A peer may start the service as soon as the release is delivered. */
	assert(phase_claims(service->local.phase) && !phase_is_at_work(service));
	service->stack.superseded = false;
	service->start.by_interlock = false;
	service->durable->held_epoch = 0;
	storing_begin(core);
	phase_set(core, service, PHASE_STOPPED);
	update_record(core, REASON_RELEASED, service, CORE_NONE, core->self, 0);
}

void service_set_height(struct core *core, struct service *service, unsigned height)
{
	service->stack.up = height;
	service->stack.left_above = height < service->config->resource_count;
	model_announce(core);
}

void service_lower(struct core *core, struct service *service)
{
	int resource = (int)--service->stack.up;

	assert(resource >= 0);
	optional_settled(service, resource);
	update_record(core, REASON_STOPPED_STEP, service, resource, core->self,
		      core->now_ms - service->op.since_ms);
}

/* ---- actions --------------------------------------------------------------------------------- */

static void begin(struct core *core, struct service *service, const struct trigger *trigger)
{
	(void)trigger;
	service->stack.up = 0;
	service->monitor.lost = CORE_NONE;
	service->stack.started_ms = core->now_ms;
	service->start.view = core->cluster.view;
	service->start.ready = false;
	silence_not_taken(service);
	phase_set(core, service, PHASE_STARTING);
	storing_begin(core); /* the epoch is stored before anything is started */
	service->start.wait_stored = core->store.sequence + 1;
}

/* The start relies on DRBD, which showed a silent node as Secondary (clearance.c). If it no longer
   does, that node is alive and may have the service. */
static bool interlock_broken(const struct service *service)
{
	return service->start.by_interlock &&
	       (service->replica.storage.link != STORAGE_CONNECTED ||
		service->replica.storage.peer_role != STORAGE_SECONDARY);
}

/* The disk is Primary now, and nothing above it is in use yet. The promotion may have taken long,
   so the right to start is checked again. If it is no longer certain, the start ends. */
static bool may_go_on(const struct core *core, const struct service *service)
{
	if (service->stack.up != 1 || !disk_is_replicated(service))
		return true;
	return view_settled(core) && view_quorate(core) &&
	       service->start.view == core->cluster.view && !interlock_broken(service);
}

/* A finished move leaves no preference behind. But a partial stack (`start --until`) stays bound to
   its node. */
static void forget_target(struct core *core, struct service *service)
{
	struct core_intent *target = &service->durable->target;

	if (target->value != 0 && !intent_until(service))
		intent_set(core, target, 0);
}

/* Once the VIP is up, it is this node that answers for it. */
static void note_up(struct service *service, int resource)
{
	if (service->config->resources[resource].type == RESOURCE_ADDRESS)
		foreign_address_is_ours(service);
}

/* After the last resource that is wanted, the service is active. */
static void end_start(struct core *core, struct service *service, const struct trigger *trigger)
{
	if (service->stack.up < intent_height(core, service))
		return;
	service_set_height(core, service, service->stack.up);
	phase_set(core, service, PHASE_ACTIVE);
	if (service->monitor.checking)
		service_check(core, service); /* the restart has interrupted the probes */
	if (service->stack.left_above)
		update_record(core, REASON_ACTIVE_UNTIL, service, trigger->resource, core->self, 0);
	else
		update_record(core, REASON_ACTIVE, service, CORE_NONE, core->self,
			      core->now_ms - service->stack.started_ms);
	failures_started(service);
	forget_target(core, service);
}

static void next(struct core *core, struct service *service, const struct trigger *trigger)
{
	if (service->stack.up++ == 0)
		last_replica_used(core, service);
	note_up(service, trigger->resource);
	optional_settled(service, trigger->resource);
	service->monitor.stopped &= ~(1U << trigger->resource);
	update_record(core, REASON_STARTED, service, trigger->resource, core->self,
		      core->now_ms - service->op.since_ms);
	if (may_go_on(core, service))
		end_start(core, service, trigger);
	else
		service_stop(core, service, 0, AFTER_RELEASE);
}

static void start_higher(struct core *core, struct service *service, const struct trigger *trigger)
{
	(void)trigger;
	service->stack.started_ms = core->now_ms;
	phase_set(core, service, PHASE_STARTING);
	steps_start(core, service);
}

/* The service stays active, and the higher resources keep running. */
static void repair(struct core *core, struct service *service, const struct trigger *trigger)
{
	steps_repair(core, service, trigger->resource);
	if (service->op.id == 0)
		return; /* this update is full: the next step tries again */
	service->monitor.lost = CORE_NONE;
	failures_repairing(core, service);
	update_record(core, REASON_MENDING, service, trigger->resource, core->self, 0);
}

static void repaired(struct core *core, struct service *service, const struct trigger *trigger)
{
	note_up(service, trigger->resource);
	update_record(core, REASON_MENDED, service, trigger->resource, core->self,
		      core->now_ms - service->op.since_ms);
	service_check(core, service);
}

static enum reason_code failure_reason(const struct trigger *trigger)
{
	if (trigger->event == SERVICE_REPAIR_FAILED)
		return REASON_MEND_FAILED;
	if (trigger->event == SERVICE_RESOURCE_FAILED)
		return trigger->outcome == OUTCOME_DOWN ? REASON_RESOURCE_GONE
							: REASON_RESOURCE_FAILED;
	if (trigger->outcome == OUTCOME_TIMEOUT)
		return REASON_START_TIMEOUT;
	return trigger->outcome == OUTCOME_FOREIGN ? REASON_START_FOREIGN : REASON_START_FAILED;
}

static void recover(struct core *core, struct service *service, const struct trigger *trigger)
{
	unsigned resource = (unsigned)trigger->resource;

	if (service->local.phase == PHASE_STARTING) /* it may be half up */
		service->stack.up = resource + 1;
	if (service->op.cancelled && !service->optional.retrying) {
		/* The start was cancelled for a stop. */
		steps_forget_cancel(service);
		service_stop(core, service, 0, AFTER_RELEASE);
		return;
	}
	if (service->local.phase == PHASE_STARTING && optional_is(service, trigger->resource)) {
		note_up(service, trigger->resource); /* it counts as up from now on */
		service->stack.up = optional_start_failed(core, service, trigger->resource);
		end_start(core, service, trigger);
		return;
	}
	if (trigger->outcome == OUTCOME_POSTPONED) { /* no other node or ban would help */
		update_record(core, REASON_START_POSTPONED, service, trigger->resource, core->self,
			      0);
		service_stop(core, service, resource, AFTER_RESTART);
		return;
	}
	/* A package upgrade stops a unit, and does not start it again because it is disabled. */
	if (trigger->event == SERVICE_RESOURCE_FAILED &&
	    service->monitor.stopped & 1U << resource &&
	    failures_may_repair(core, service, trigger->resource)) {
		failures_repairing(core, service);
		update_record(core, REASON_RESOURCE_STOPPED, service, trigger->resource, core->self,
			      0);
		service_stop(core, service, resource, AFTER_RESTART);
		return;
	}
	update_record(core, failure_reason(trigger), service, trigger->resource, core->self, 0);
	if (service->local.phase == PHASE_STARTING && handover_undo(core, service)) {
		service_stop(core, service, 0, AFTER_RELEASE);
		return;
	}
	if (trigger->outcome == OUTCOME_FOREIGN) {
		foreign_address_met(core, service, trigger->resource);
	} else if (failures_restart_here(core, service, trigger->resource)) {
		service_stop(core, service, resource, AFTER_RESTART);
		return;
	} else if (service->durable->target.value == core->settings.nodeid) {
		forget_target(core, service);
	}
	service_stop(core, service, 0, AFTER_RELEASE);
}

static void give_up(struct core *core, struct service *service, const struct trigger *trigger)
{
	(void)trigger;
	if (service->op.id != 0) {
		/* A start in progress is cancelled first. Its end arrives as STEP_FAILED. */
		steps_cancel(core, service);
		return;
	}
	if (service->stack.superseded)
		update_record(core, REASON_SUPERSEDED, service, CORE_NONE, service->claim.node, 0);
	service_stop(core, service, 0, AFTER_RELEASE);
}

static void stop_next(struct core *core, struct service *service, const struct trigger *trigger)
{
	(void)trigger;
	service->stop.failed = false;
	service_lower(core, service);
}

static uint32_t stop_timeout_ms(const struct service *service)
{
	return service->config->resources[service->stack.up - 1].stop_timeout_ms;
}

/* Whether the service leaves a healthy node, for a move, standby or failback. */
static bool is_planned_move(const struct core *core, const struct service *service)
{
	return !core->ending.shutdown && core->self_fence.at_ms == 0 &&
	       !service->stack.superseded && service->stop.after == AFTER_RELEASE &&
	       !intent_is_stopped(service) && !failures_are_pending(service) &&
	       ((intent_target(core, service) != CORE_NONE &&
		 intent_target(core, service) != core->self) ||
		intent_is_standby(core, core->self) ||
		election_failback(core, service) != CORE_NONE);
}

/* Whether the stop is for `zcsmgr restart` only, and not for a failure as well. */
static bool is_planned_restart(const struct service *service)
{
	return service->restart.state == RESTART_UNDER_WAY && !service->restart.alone &&
	       service->stop.after == AFTER_RESTART && !service->stop.cancelled &&
	       service->stop.goal == (unsigned)service->restart.lowest;
}

/* Restarts what was stopped, and withdraws the request. A planned move or restart must not cost the
   service. */
static void cancel_move(struct core *core, struct service *service, int resource)
{
	update_record(core, REASON_STAYS, service, resource, core->self, 0);
	service->durable->preferred_was_unfit = false;
	if (intent_target(core, service) != CORE_NONE)
		intent_set(core, &service->durable->target, 0);
	if (intent_is_standby(core, core->self))
		intent_set(core, intent_standby(core, core->settings.nodeid), 0);
	service->stop.failed = false;
	service->stop.cancelled = true;
	steps_retry_at(service, 0);
	if (service->stack.up < intent_height(core, service)) {
		service->stop.goal = service->stack.up;
		service->stop.after = AFTER_RESTART;
		service->monitor.checking = true; /* the rest may have vanished meanwhile */
		return;
	}
	phase_set(core, service, PHASE_ACTIVE);
	service_check(core, service);
}

/* Whether the disk of a service that the operator has stopped is still in use. No other node waits
   for that stop. */
static bool is_held_up(const struct core *core, const struct service *service)
{
	return intent_is_stopped(service) && !core->ending.shutdown &&
	       core->self_fence.at_ms == 0 && !service->stack.superseded;
}

static void retry_stop(struct core *core, struct service *service, const struct trigger *trigger)
{
	bool busy = trigger->outcome == OUTCOME_BUSY;

	if (busy && (is_planned_move(core, service) || is_planned_restart(service) ||
		     (service->stop.busy && intent_wants_up(service) && !core->ending.shutdown))) {
		cancel_move(core, service, trigger->resource);
		return;
	}
	if (!service->stop.failed)
		update_record(core,
			      trigger->outcome == OUTCOME_TIMEOUT ? REASON_STOP_TIMEOUT
								  : REASON_STOP_FAILED,
			      service, trigger->resource, core->self, 0);
	service->stop.failed = true;
	service->stop.busy = busy && is_held_up(core, service);
	steps_retry_at(service, core->now_ms + STOP_RETRY_MS);
	if (service->stop.busy)
		return;
	if (trigger->outcome == OUTCOME_TIMEOUT ||
	    service->op.retry_ms >= service->op.stop_since_ms + stop_timeout_ms(service))
		self_fence_for_stop(core, service, trigger->resource);
}

static void stop_all(struct core *core, struct service *service, const struct trigger *trigger)
{
	(void)core;
	(void)trigger;
	service->stop.goal = 0;
	service->stop.after = AFTER_RELEASE;
}

/* ---- the table ------------------------------------------------------------------------------ */

static action_fn *const table[PHASE_STOPPING + 1][SERVICE_EVENTS] = {
#define CELL(phase, event, action) [PHASE_##phase][SERVICE_##event] = action,
	SERVICE_TABLE
#undef CELL
};

void service_event(struct core *core, struct service *service, enum service_event event,
		   int resource, enum outcome outcome)
{
	enum core_phase phase = service->local.phase;
	struct trigger trigger = {.event = event, .resource = resource, .outcome = outcome};

	assert(phase <= PHASE_STOPPING && event < SERVICE_EVENTS);
	if (core->update->cell_count < CORE_CELLS) {
		core->update->cells[core->update->cell_count].phase = (uint8_t)phase;
		core->update->cells[core->update->cell_count++].event = (uint8_t)event;
	}
	if (table[phase][event])
		table[phase][event](core, service, &trigger);
	else /* impossible: only logged */
		update_record(core, REASON_INTERNAL, service, resource, core->self,
			      (uint64_t)event);
}

void service_acquired(struct core *core, struct service *service, uint64_t epoch)
{
	if (service->local.phase != PHASE_STOPPED)
		return;
	service->durable->preferred_was_unfit = intent_target(core, service) != core->self;
	service_hold(core, service, epoch);
	service_event(core, service, SERVICE_ACQUIRED, CORE_NONE, OUTCOME_OK);
}

void service_superseded(struct core *core, struct service *service)
{
	if (service->stack.superseded)
		return;
	service->stack.superseded = true;
	/* Both may be at work by now: there is no time to stop anything. */
	if (phase_is_at_work(service) && !maintenance_is_on(service)) {
		self_fence_at_once(core, REASON_RESET_SUPERSEDED, service, service->claim.node);
		return;
	}
	service_event(core, service, SERVICE_YIELD, CORE_NONE, OUTCOME_OK);
}

void service_check(struct core *core, struct service *service)
{
	if (service->local.phase != PHASE_ACTIVE || service->op.id != 0)
		return;
	service->monitor.checking = true;
	service->monitor.probed = 0;
	steps_retry_at(service, core->now_ms);
}

void service_restart_lost(struct service *service)
{
	if (service->stop.after == AFTER_RESTART && service->monitor.lost != CORE_NONE &&
	    service->monitor.lost < (int)service->stop.goal)
		service->stop.goal = (unsigned)service->monitor.lost;
}

void service_found_stopped(struct core *core, struct service *service)
{
	service->stack.up = 0;
	service->durable->held_epoch = 0;
	storing_begin(core);
	phase_set(core, service, PHASE_STOPPED);
}

void service_found_partial(struct core *core, struct service *service)
{
	service->stack.up = service->config->resource_count;
	service->stack.epoch = service->durable->held_epoch;
	service_stop(core, service, 0, AFTER_RELEASE);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Chooses the next action for a local service, in each phase, when no operation is in progress. */
#include "advance.h"

#include "acquire.h"
#include "adoption.h"
#include "clearance.h"
#include "disk.h"
#include "evacuation.h"
#include "failures.h"
#include "handover.h"
#include "intent.h"
#include "jump_doubt.h"
#include "lease.h"
#include "maintenance.h"
#include "monitoring.h"
#include "optional.h"
#include "phase.h"
#include "pledge.h"
#include "power_cycle.h"
#include "preflight_check.h"
#include "replica.h"
#include "restart.h"
#include "self_fence.h"
#include "service.h"
#include "shrink.h"
#include "steps.h"
#include "update.h"
#include "view.h"

/* Checks clearance again, and notes what it rests on, which is rechecked after the promotion. */
static bool is_cleared(struct core *core, struct service *service)
{
	uint8_t cleared[CORE_NODES];
	bool all = clearance_all(core, service, cleared);

	service->start.peer_fenced = true;
	service->start.by_interlock = false;
	node_each(core, i) {
		if (!model_is_other(core, service, i))
			continue;
		service->start.peer_fenced =
			service->start.peer_fenced && cleared[i] == CLEARANCE_FENCED;
		service->start.by_interlock =
			service->start.by_interlock || cleared[i] == CLEARANCE_INTERLOCK;
	}
	return all;
}

/*
 * Whether the first resource may be started. If this daemon has stalled, the peers may have
 * declared it silent and continued without it, so view_settled() requires that a state of ours was
 * delivered since. The right to start ends with the view in which it was given. Only a first start
 * needs clearance, not a restart. An exiting daemon leaves no empty claim, because the next daemon
 * would have to assume a running service.
 */
static bool may_begin(struct core *core, struct service *service)
{
	return !core->ending.detaching && view_settled(core) && view_quorate(core) &&
	       service->start.view == core->cluster.view && lease_allows_start(core) &&
	       (service->start.wait_stored == 0 || is_cleared(core, service));
}

/* A stalled Corosync may have delivered our acquire with the token of a ring that the peers have
   left. But it then delivers nothing more in that ring, so our next state confirms the claim. */
static bool is_confirmed(const struct core *core, const struct service *service)
{
	return model_reached(core->nodes[core->self].daemon.state.sequence,
			     service->stack.claim_sequence);
}

/* The VIP was still being probed when the service was acquired. If that child hangs, this node can
   start nothing. It has not touched any resource, so it releases the service for another node. */
static void end_vip_probe(struct core *core, struct service *service)
{
	if (service->op.kind != OPERATION_DETECT)
		return;
	if (!service->child.stuck) {
		steps_cancel(core, service);
		return;
	}
	service->start.wait_stored = 0;
	service_release(core, service);
}

/* Whether the DRBD peer is not in this view, or DRBD is disconnected. */
static bool is_alone(const struct core *core, const struct service *service)
{
	int other = disk_other_node(core, service, core->self);

	return other != CORE_NONE &&
	       (!view_counts(core, other) || service->replica.storage.link != STORAGE_CONNECTED);
}

static void advance_starting(struct core *core, struct service *service)
{
	if (service->op.id != 0) {
		end_vip_probe(core, service);
		return;
	}
	if (core->store.done < service->start.wait_stored &&
	    !acquire_may_be_forgotten(core, service)) {
		if (!core->store.failed)
			return;
		/* Nothing was touched yet, so the claim simply ends. */
		service_release(core, service);
		return;
	}
	/* A change of view revokes the right to start, but not what has been started. */
	if (service->stack.up == 0 && !may_begin(core, service)) {
		service->start.wait_stored = 0;
		service_release(core, service);
		return;
	}
	if (service->stack.up == 0 && !is_confirmed(core, service))
		return;
	if (service->stack.up == 0 && is_alone(core, service) && !pledge_is_over(core, service))
		return;
	service->start.ready = true;
	if (service->stack.up == 0 && !lease_is_guarded(core))
		return;
	service->start.wait_stored = 0;
	service->start.peers_released = clearance_all_released(core, service);
	service->start.way_back =
		service->start.peers_released && handover_is_way_back(core, service);
	steps_start(core, service);
}

/* The operator has changed how much of the stack is wanted, by `start --until` or a reload. */
static void follow_height(struct core *core, struct service *service)
{
	unsigned height = intent_height(core, service);

	if (service->op.id != 0 || height == service->stack.up || service->shrink.goal != 0 ||
	    !intent_allows(core, service, core->self))
		return;
	if (height > service->stack.up) {
		service_event(core, service, SERVICE_MORE_WANTED, CORE_NONE, OUTCOME_OK);
		return;
	}
	service_set_height(core, service, height);
	monitoring_forget_lost(service);
	service_check(core, service);
	update_record(core, REASON_ACTIVE_UNTIL, service, (int)height - 1, core->self, 0);
}

static void advance_active(struct core *core, struct service *service)
{
	follow_height(core, service);
	if (service->local.phase == PHASE_ACTIVE)
		monitoring_advance(core, service);
	shrink_advance(core, service);
}

static void advance_stopping(struct core *core, struct service *service)
{
	if (service->op.id != 0)
		return;
	service_restart_lost(service);
	if (service->stack.up > service->stop.goal) {
		monitoring_forget_lost(service);
		if (service->op.retry_ms == 0 || steps_retry_due(core, service))
			steps_stop(core, service);
		return;
	}
	if (service->stop.after == AFTER_RELEASE ||
	    (service->missed.perhaps_taken && service->stack.up == 0)) {
		service_release(core, service);
		return;
	}
	service->start.wait_stored = 0;
	service->start.view = core->cluster.view;
	phase_set(core, service, PHASE_STARTING);
	advance_starting(core, service);
}

/* A child that cannot be killed keeps its resource in use. After the stop timeout, this node counts
   as unable to stop the service. */
static void consider_stuck(struct core *core, struct service *service)
{
	uint64_t timeout_ms = 0;

	if (!service->child.stuck || !phase_claims(service->local.phase) ||
	    core->self_fence.at_ms != 0 || service->op.kind == OPERATION_DETECT)
		return;
	if (service->op.kind != OPERATION_STOP)
		timeout_ms = service->config->resources[service->op.resource].stop_timeout_ms;
	if (update_is_due(core, service->child.stuck_ms + timeout_ms))
		self_fence_for_stop(core, service, service->op.resource);
}

void advance_service(struct core *core, struct service *service)
{
	if (jump_doubt_advance(core, service) && phase_is_at_work(service) &&
	    !lease_is_in_doubt(core))
		self_fence_at_once(core, REASON_RESET_SUPERSEDED, service,
				   disk_other_node(core, service, core->self));
	replica_advance(core, service);
	pledge_advance(core, service);
	consider_stuck(core, service);
	restart_note_end(core, service);
	handover_advance(core, service);
	evacuation_consider(core, service);
	preflight_check_advance(core, service);
	failures_lift_ban(core, service);
	/* In maintenance, an operation in progress finishes, and only probes begin. */
	if (maintenance_is_on(service) && service->local.phase != PHASE_UNKNOWN)
		return;
	/* The service may have failed over during a pause. A start would take its VIP back. */
	if (lease_is_in_doubt(core))
		return;
	switch (service->local.phase) {
	case PHASE_UNKNOWN:
		adoption_advance(core, service);
		break;
	case PHASE_STOPPED:
		power_cycle_consider(core, service);
		acquire_consider(core, service);
		break;
	case PHASE_STARTING:
		advance_starting(core, service);
		break;
	case PHASE_ACTIVE:
		advance_active(core, service);
		break;
	case PHASE_STOPPING:
		advance_stopping(core, service);
		break;
	}
	optional_advance(core, service);
}

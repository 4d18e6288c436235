/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Self-fencing. A node resets itself when it cannot stop a service, runs one beyond its lease, or
 * runs one that another node has acquired. After a failed stop, its other services first get some
 * time to move away.
 */
#include "self_fence.h"

#include "disk.h"
#include "election.h"
#include "failures.h"
#include "intent.h"
#include "maintenance.h"
#include "phase.h"
#include "storing.h"
#include "update.h"
#include "view.h"

enum {
	MOVE_AWAY_MS = 60000,  /* for the other services to move away */
	NOTICE_WAIT_MS = 1500, /* for each peer's next state, which acknowledges ours */
};

void self_fence_at_once(struct core *core, enum reason_code why, struct service *service, int node)
{
	if (core->self_fence.at_ms == 0 || core->self_fence.at_ms > core->now_ms)
		update_record(core, why, service, CORE_NONE, node, 0);
	core->self_fence.urgent = true;
	core->self_fence.at_ms = core->now_ms;
	if (core->self_fence.at_ms == 0)
		core->self_fence.at_ms = 1;
}

/* Nothing can be stopped above a frozen disk. The node is not at fault, so it waits. */
static bool is_excused(const struct service *service)
{
	return disk_is_frozen(service) || maintenance_is_on(service);
}

void self_fence_for_stop(struct core *core, struct service *service, int resource)
{
	if (core->self_fence.at_ms != 0 || is_excused(service))
		return;
	core->self_fence.at_ms = core->now_ms + MOVE_AWAY_MS;
	model_announce(core);
	update_record(core, REASON_RESET_STOP, service, resource, core->self, 0);
	/* After the reboot, the node does not get this service again by itself. */
	failures_ban(core, service);
}

/* Whether another service is still moving to another node. */
static bool is_moving_away(const struct core *core, const struct service *service)
{
	if (!phase_claims(service->local.phase) || service->stop.failed || service->child.stuck ||
	    maintenance_is_on(service))
		return false;
	return service->local.phase == PHASE_STOPPING ||
	       election_other(core, service, core->self) != CORE_NONE;
}

/* Whether the service has left this node and is starting on a peer, which needs our replica. */
static bool is_arriving(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	if (service->local.phase != PHASE_STOPPED || !intent_wants_up(service))
		return false;
	if (holder != CORE_NONE && holder != core->self)
		return view_counts(core, holder) &&
		       service->reported.by[holder].phase != PHASE_ACTIVE;
	return service->stack.last_epoch != 0 &&
	       service->stack.last_epoch == service->durable->epoch &&
	       election_other(core, service, core->self) != CORE_NONE;
}

static bool is_waiting(const struct core *core)
{
	if (storing_is_busy(core))
		return true;
	service_each(core, service)
		if (is_moving_away(core, service) || is_arriving(core, service))
			return true;
	return false;
}

/* The peers need not wait for a whole lease if they know that this node no longer feeds its
   watchdog. This daemon may be killed before the reset, so it reports that only once it is
   stored. */
static bool has_notified_peers(struct core *core)
{
	bool all_know = true;

	if (core->self_fence.notice_ms == 0) {
		if (storing_is_busy(core))
			return true;
		core->self_fence.notice_ms = core->now_ms;
		core->self_fence.notice_sequence = core->state.sequence + 1;
		model_announce(core);
	}
	node_each(core, i)
		all_know = all_know && (i == core->self || !view_counts(core, i) ||
					model_reached(core->nodes[i].daemon.acknowledged,
						      core->self_fence.notice_sequence));
	update_wake(core, core->self_fence.notice_ms + NOTICE_WAIT_MS);
	return all_know || core->now_ms >= core->self_fence.notice_ms + NOTICE_WAIT_MS;
}

void self_fence_advance(struct core *core)
{
	if (core->self_fence.at_ms == 0)
		return;
	if (is_waiting(core) && !update_is_due(core, core->self_fence.at_ms))
		return;
	if (!core->self_fence.logged && !core->self_fence.urgent && !has_notified_peers(core))
		return;
	core->update->reset = true;
	if (!core->self_fence.logged)
		update_record_node(core, REASON_RESET, core->self);
	core->self_fence.logged = true;
}

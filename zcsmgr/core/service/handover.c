/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The way back from a planned action: a move, an unforced standby, a failback or a restart. The
 * service was healthy before, so its first failed start is not retried while it is down. The target
 * bans itself, reverses the request and releases the service, and the node where it came from
 * starts it again. After a restart, a standby starts it. A start after a real failure escalates as
 * usual (failures.c).
 *
 * Every node recognises a planned move by the intents at the time of the release, so the way back
 * does not depend on the node that took the command.
 */
#include "handover.h"

#include "election.h"
#include "failures.h"
#include "intent.h"
#include "update.h"

enum {
	UNCLAIMED_MS = 30000, /* after a longer gap, a start is no longer part of the move */
	STRANDED_MS = 15000,  /* longer than `standby` itself waits for a target */
};

void handover_released(struct core *core, struct service *service, int node)
{
	int target = intent_target(core, service);
	bool is_planned = (target != CORE_NONE && target != node) ||
			  intent_is_standby(core, node) || service->config->failback;

	service->handover.released_ms = core->now_ms;
	if (is_planned && service->handover.origin == 0 && !service->reported.by[node].barred)
		service->handover.origin = core->nodes[node].nodeid;
}

void handover_end_standby(struct core *core, int node)
{
	update_record_node(core, REASON_ONLINE, node);
	intent_set(core, intent_standby(core, core->nodes[node].nodeid), STANDBY_NONE);
}

/* Ends the standby if the command was typed on the target, and is lost with that node. Otherwise
   the command ends it sooner (command_node.c), which also works if this daemon is an older one. */
static void consider_lost_target(struct core *core, struct service *service)
{
	bool is_stranded = core->self != CORE_NONE &&
			   service->handover.origin == core->settings.nodeid &&
			   intent_standby_of(core, core->self) == STANDBY_PLAIN &&
			   election_other(core, service, core->self) == CORE_NONE;

	if (update_has_lasted(core, is_stranded, &service->handover.stranded_ms, STRANDED_MS))
		handover_end_standby(core, core->self);
}

void handover_advance(struct core *core, struct service *service)
{
	int holder = service->claim.node;
	bool is_over = holder == CORE_NONE
			       ? core->now_ms > service->handover.released_ms + UNCLAIMED_MS
			       : service->reported.by[holder].phase == PHASE_ACTIVE;

	if (is_over || !intent_wants_up(service) || intent_until(service))
		service->handover.origin = 0;
	consider_lost_target(core, service);
}

static bool is_restarting(const struct service *service)
{
	return service->restart.state == RESTART_UNDER_WAY;
}

/* The node that gets the service instead of a second attempt here; CORE_NONE: there is none. */
static int fallback_node(const struct core *core, const struct service *service)
{
	int origin = model_node(core, service->handover.origin);
	enum reason_code obstacle;

	if (is_restarting(service))
		return election_other(core, service, core->self);
	if (origin == CORE_NONE || origin == core->self ||
	    intent_standby_of(core, origin) == STANDBY_FORCED)
		return CORE_NONE;
	obstacle = election_obstacle(core, service, origin);
	return obstacle == REASON_NONE || obstacle == REASON_WHY_STANDBY ? origin : CORE_NONE;
}

bool handover_undo(struct core *core, struct service *service)
{
	int node = fallback_node(core, service);

	service->handover.origin = 0;
	if (node == CORE_NONE)
		return false;
	update_record(core, REASON_GOING_BACK, service, CORE_NONE, node, 0);
	failures_leave_at_once(core, service);
	/* A failback is tried again when the ban has ended, which a target would prevent. */
	if (intent_target(core, service) == core->self || intent_is_standby(core, node) ||
	    is_restarting(service))
		intent_set(core, &service->durable->target, core->nodes[node].nodeid);
	if (intent_is_standby(core, node))
		handover_end_standby(core, node);
	return true;
}

bool handover_is_way_back(const struct core *core, const struct service *service)
{
	return service->handover.origin == core->settings.nodeid || is_restarting(service) ||
	       service->stop.cancelled;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a service is available, and would remain so after a command. `standby`, `fence` and the
 * end of maintenance can take a service from its active node. They are refused if no other node
 * could run it, unless the operator forces them. A daemon that has just started must first report
 * its state and probe its resources. Such obstacles are brief, so the command waits for them.
 */
#include "availability.h"

#include "clearance.h"
#include "command_wait.h"
#include "disk.h"
#include "election.h"
#include "intent.h"
#include "maintenance.h"
#include "passing.h"
#include "unsafe.h"
#include "update.h"
#include "view.h"

enum core_phase availability_phase(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (node == core->self)
		return service->local.phase;
	return view_counts(core, node) && report->told ? report->phase : PHASE_STOPPED;
}

bool availability_is_active(const struct core *core, const struct service *service, int node)
{
	return node != CORE_NONE && service->claim.node == node && view_heard(core, node) &&
	       availability_phase(core, service, node) == PHASE_ACTIVE;
}

/* Resources that a killed daemon has left may be stopping without any claim. */
bool availability_is_held(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	node_each(core, i)
		if (availability_phase(core, service, i) != PHASE_STOPPED)
			return true;
	return holder != CORE_NONE && view_counts(core, holder);
}

bool availability_is_coming(struct core *core, struct service *service)
{
	enum reason_code why;

	if (!view_settled(core) || availability_is_held(core, service) ||
	    service->failures.start_retry_ms > core->now_ms)
		return true;
	if (election_winner(core, service, &why) == CORE_NONE)
		return false;
	node_each(core, i)
		if (clearance_may_act(core, service, i) && !command_is_proving(core, service, i))
			return false;
	return true;
}

bool availability_is_returning(struct core *core, struct service *service)
{
	enum reason_code why;
	int winner = election_winner(core, service, &why);

	return intent_wants_up(service) &&
	       !availability_is_active(core, service, service->claim.node) &&
	       availability_is_coming(core, service) && winner != CORE_NONE &&
	       election_eligible(core, service, winner);
}

bool availability_soon(struct core *core, const struct command *waiting, struct service *service,
		       int node)
{
	bool soon = !view_settled(core);

	node_each(core, i) {
		enum reason_code obstacle = election_obstacle(core, service, i);

		if ((node == CORE_NONE || node == i) &&
		    (obstacle == REASON_WHY_PROBING || obstacle == REASON_WHY_DISK_UNKNOWN ||
		     obstacle == REASON_WHY_NEEDS_UNKNOWN))
			soon = true;
	}
	return soon && passing_may_wait(core, waiting);
}

/* ---- services that leave their node --------------------------------------------------------- */

/* The node that would give the service up; CORE_NONE: none. */
static int giver_of(const struct core *core, const struct command *waiting,
		    const struct service *service)
{
	int holder = service->claim.node, node = model_node(core, waiting->command.nodeid);
	bool held = holder != CORE_NONE && view_counts(core, holder);
	bool leaves = held && intent_is_standby(core, holder);

	if (intent_is_stopped(service))
		return CORE_NONE;
	if (waiting->command.verb == CORE_VERB_MAINTENANCE)
		return leaves && !waiting->command.on && maintenance_is_on(service) &&
				       (!waiting->service || waiting->service == service)
			       ? holder
			       : CORE_NONE;
	if (waiting->command.verb != CORE_VERB_STANDBY || (held && !leaves))
		return held && holder == node ? node : CORE_NONE;
	/* No node will keep the service, and this node would be the next to get it. */
	return election_eligible(core, service, node) ? node : CORE_NONE;
}

/* Whether the peer's replica no longer gets writes. That shows before Corosync misses a node. */
static bool is_apart(const struct core *core, const struct service *service, int giver)
{
	const struct storage *storage = giver == core->self ? &service->replica.storage
							    : &service->reported.by[giver].storage;

	return disk_is_replicated(service) && storage->link != STORAGE_CONNECTED;
}

/* Why the service would not fail over from the node that the command powers off; or REASON_NONE. */
static enum reason_code why_left_there(const struct core *core, const struct command *waiting,
				       const struct service *service)
{
	if (waiting->command.verb != CORE_VERB_FENCE &&
	    waiting->command.verb != CORE_VERB_CRASH_TEST)
		return REASON_NONE;
	if (maintenance_is_on(service))
		return REASON_WHY_MAINTENANCE;
	return unsafe_drbd(core, service) ? REASON_WHY_UNSAFE_DRBD : REASON_NONE;
}

/* A service that no node would run after the command; NULL: there is none. */
static struct service *would_end(struct core *core, const struct command *waiting)
{
	if (waiting->command.force)
		return NULL;
	service_each(core, service) {
		int giver = giver_of(core, waiting, service);

		if (giver != CORE_NONE && (why_left_there(core, waiting, service) != REASON_NONE ||
					   is_apart(core, service, giver) ||
					   election_other(core, service, giver) == CORE_NONE))
			return service;
	}
	return NULL;
}

/* What keeps the node from running the service, as a reason about that node; or REASON_NONE. */
static enum reason_code obstacle_of(const struct core *core, const struct service *service,
				    int node, int giver)
{
	enum reason_code obstacle = election_obstacle(core, service, node);

	if (!view_counts(core, node) || obstacle == REASON_SHUTDOWN || obstacle == REASON_FENCING)
		return REASON_WHY_ABSENT;
	return obstacle == REASON_NONE && is_apart(core, service, giver) ? REASON_WHY_DISK
									 : obstacle;
}

/* Logs the obstacles, then refuses the command. */
static void refuse(struct core *core, struct command *waiting, struct service *service)
{
	int giver = giver_of(core, waiting, service), until = (int)intent_until(service);
	enum reason_code left_there = why_left_there(core, waiting, service);

	if (until != 0)
		update_record(core, REASON_WHY_UNTIL, service, until - 1, giver, 0);
	if (left_there != REASON_NONE)
		update_record(core, left_there, service, CORE_NONE, CORE_NONE, 0);
	if (waiting->command.verb == CORE_VERB_MAINTENANCE)
		update_record(core, REASON_WHY_STANDBY, service, CORE_NONE, giver, 0);
	node_each(core, i) {
		enum reason_code obstacle = obstacle_of(core, service, i, giver);

		if (i != giver && model_lists(service, i) && obstacle != REASON_NONE)
			update_record(core, obstacle, service, CORE_NONE, i, 0);
	}
	waiting->service = service;
	command_finish(core, waiting, CORE_REFUSED,
		       waiting->command.verb == CORE_VERB_CRASH_TEST ? REASON_REFUSED_NO_OTHER
								     : REASON_REFUSED_LAST,
		       giver);
}

bool availability_elsewhere(struct core *core, struct command *waiting)
{
	struct service *service = would_end(core, waiting);

	if (!service)
		return true;
	if (!availability_soon(core, waiting, service, CORE_NONE))
		refuse(core, waiting, service);
	return false;
}

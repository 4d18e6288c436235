/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands for a service. `move` and `start --until` name a target node, and are refused if the
 * service cannot run there.
 */
#include "verbs.h"

#include "availability.h"
#include "clearance.h"
#include "command_preflight.h"
#include "command_wait.h"
#include "disk.h"
#include "drbd_op.h"
#include "election.h"
#include "intent.h"
#include "maintenance.h"
#include "message.h"
#include "passing.h"
#include "send.h"
#include "split_brain.h"
#include "update.h"
#include "view.h"

/* Continues the command with that target, unless there is a refusal. If the obstacle may pass in a
   moment, the command waits instead. */
static bool may_go_to(struct core *core, struct command *waiting, int target,
		      enum reason_code refusal)
{
	bool may_pass =
		refusal == REASON_REFUSED_NOT_ELIGIBLE || refusal == REASON_REFUSED_NO_OTHER;

	if (refusal == REASON_NONE) {
		waiting->command.nodeid = core->nodes[target].nodeid;
		return true;
	}
	if (!may_pass || !availability_soon(core, waiting, waiting->service, target))
		command_finish(core, waiting, CORE_REFUSED, refusal, target);
	return false;
}

/* Whether no node of this view holds the service, an unreachable node may, and nothing in progress
   would prove otherwise. A request to bring the service here would take effect unexpectedly when
   that node returns. */
static bool may_be_out_of_contact(struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	if (holder != CORE_NONE && view_counts(core, holder))
		return false;
	node_each(core, i)
		if (clearance_may_act(core, service, i) && !command_is_proving(core, service, i))
			return true;
	return false;
}

/* Asks the node for its state, once. Returns whether its last report is newer than the command. */
static bool has_fresh_report(struct core *core, struct command *waiting, int node)
{
	if (waiting->sequence == 0)
		command_poll_peers(core, waiting);
	return command_is_answered_by(core, waiting, node);
}

/* ---- start --until -------------------------------------------------------------------------- */

/* A ban is no obstacle: the command lifts it. And only Zimbra itself needs LDAP. */
static bool may_come(const struct core *core, const struct service *service, int node)
{
	enum reason_code obstacle = election_obstacle(core, service, node);

	return view_settled(core) && (obstacle == REASON_NONE || obstacle == REASON_WHY_BARRED ||
				      obstacle == REASON_WHY_LDAP);
}

/* Why the lower part of the stack cannot be started on *target; REASON_NONE: it can. If the
   operator has named no node, the target is the active node, or this node if there is none. */
static enum reason_code refusal_of_part(struct core *core, const struct command *waiting,
					int *target)
{
	const struct service *service = waiting->service;
	int holder = service->claim.node;

	if (holder != CORE_NONE && !core->nodes[holder].presence.present)
		holder = CORE_NONE;
	*target = holder != CORE_NONE ? holder : core->self;
	if (waiting->command.nodeid)
		*target = model_node(core, waiting->command.nodeid);
	if (maintenance_is_on(service))
		return REASON_REFUSED_MAINTENANCE;
	if (view_too_old(core, UNTIL_PROTOCOL) != CORE_NONE) { /* it would read this as "stopped" */
		*target = view_too_old(core, UNTIL_PROTOCOL);
		return REASON_REFUSED_PROTOCOL;
	}
	if (*target == CORE_NONE)
		return REASON_REFUSED_NODE_UNKNOWN;
	if (!model_lists(service, *target))
		return REASON_REFUSED_NODE_OF_SERVICE;
	if ((holder != CORE_NONE && holder != *target && !may_come(core, service, *target)) ||
	    may_be_out_of_contact(core, service))
		return REASON_REFUSED_NOT_ELIGIBLE;
	return REASON_NONE;
}

static bool begin_part(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;
	int target;
	unsigned until = waiting->command.until;
	enum reason_code refusal = refusal_of_part(core, waiting, &target);

	if (!may_go_to(core, waiting, target, refusal))
		return false;
	update_record(core, REASON_OPERATOR_UNTIL, service, (int)until - 1, target, 0);
	intent_set(core, &service->durable->target, core->nodes[target].nodeid);
	intent_set(core, &service->durable->stopped, until + 1);
	send_cleanup(core, service, model_next_id(core));
	return true;
}

/* ---- start, stop ---------------------------------------------------------------------------- */

enum reason_code start_refusal(struct core *core, struct command *about)
{
	(void)core;
	/* --until needs more checks; see refusal_of_part(). */
	return about->command.until == 0 && maintenance_is_on(about->service)
		       ? REASON_REFUSED_MAINTENANCE
		       : REASON_NONE;
}

bool start_begin(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;

	if (waiting->command.until != 0)
		return begin_part(core, waiting);
	if (command_remember(core, waiting))
		update_record(core, REASON_OPERATOR_START, service, CORE_NONE, CORE_NONE, 0);
	return true;
}

void start_advance(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;
	int holder = service->claim.node;
	uint32_t nodeid = waiting->command.nodeid;

	if (!command_has_arrived(core, waiting))
		return;
	if (availability_is_active(core, service, holder) &&
	    service->reported.by[holder].until == waiting->command.until &&
	    (nodeid == 0 || core->nodes[holder].nodeid == nodeid))
		command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
	else if (command_has_timed_out(core, waiting, availability_is_coming(core, service)))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_START, CORE_NONE);
}

bool stop_begin(struct core *core, struct command *waiting)
{
	if (command_remember(core, waiting))
		update_record(core, REASON_OPERATOR_STOP, waiting->service, CORE_NONE, CORE_NONE,
			      0);
	return true;
}

void stop_advance(struct core *core, struct command *waiting)
{
	if (!command_has_arrived(core, waiting))
		return;
	if (!availability_is_held(core, waiting->service))
		command_finish_if_heard(core, waiting, REASON_DONE, waiting->service);
	else if (command_has_timed_out(core, waiting, true))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_STOP, CORE_NONE);
}

/* ---- restart -------------------------------------------------------------------------------- */

static enum reason_code refuse_for(struct core *core, struct command *about, enum reason_code code,
				   int node)
{
	about->command.nodeid = core->nodes[node].nodeid;
	return code;
}

enum reason_code restart_refusal(struct core *core, struct command *about)
{
	const struct service *service = about->service;
	int holder = service->claim.node, resource = about->command.resource;
	int probing = holder != CORE_NONE ? holder : passing_probing_node(core, service);

	if (view_too_old(core, RESTART_PROTOCOL) != CORE_NONE)
		return refuse_for(core, about, REASON_REFUSED_PROTOCOL,
				  view_too_old(core, RESTART_PROTOCOL));
	if (disk_is_replicated(service) && (resource == 0 || service->config->resource_count == 1))
		return REASON_REFUSED_RESTART_DISK;
	if (intent_is_stopped(service) || intent_until(service))
		return REASON_REFUSED_STOPPED;
	if (maintenance_is_on(service))
		return REASON_REFUSED_MAINTENANCE;
	if (!view_settled(core))
		return REASON_REFUSED_UNSETTLED;
	if (probing != CORE_NONE && service->reported.by[probing].phase == PHASE_UNKNOWN &&
	    passing_state(core, service, probing) == REASON_REFUSED_PROBING)
		return refuse_for(core, about, REASON_REFUSED_PROBING, probing);
	/* A stop would hang on a frozen disk. Without quorum, a stack that has no DRBD disk to keep
	   could not be started again. */
	if (holder == CORE_NONE || !view_counts(core, holder) ||
	    service->reported.by[holder].storage.suspended ||
	    (!view_quorate(core) && !disk_is_replicated(service)))
		return REASON_REFUSED_NOT_UP;
	if (service->reported.by[holder].restart == RESTART_UNDER_WAY)
		return REASON_REFUSED_BUSY;
	if (core->nodes[holder].daemon.state.digest != model_digest(core->config))
		return refuse_for(core, about, REASON_WHY_CONFIG, holder);
	return REASON_NONE;
}

bool restart_begin(struct core *core, struct command *waiting)
{
	int holder = waiting->service->claim.node;

	/* Ask a peer before refusing: its start may have ended, with the report still to come. */
	if (!availability_is_active(core, waiting->service, holder)) {
		if (has_fresh_report(core, waiting, holder) ||
		    command_has_timed_out(core, waiting, false))
			command_finish(core, waiting, CORE_REFUSED, REASON_REFUSED_NOT_UP, holder);
		return false;
	}
	if (!command_preflight(core, waiting, waiting->service, holder))
		return false;
	waiting->command.nodeid = core->nodes[holder].nodeid;
	waiting->deadline_ms += command_timeout_ms(waiting->service); /* for the way back */
	waiting->id = model_next_id(core);
	if (!send_restart(core, waiting->service, waiting->command.resource, waiting->id))
		waiting->deadline_ms = core->now_ms;
	return true;
}

/* The active node reports the result. */
void restart_advance(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);
	bool returning = availability_is_returning(core, waiting->service);
	enum restart state = RESTART_NONE;

	if (node != CORE_NONE && view_counts(core, node) &&
	    waiting->service->reported.by[node].restart_request ==
		    core->cluster.incarnation + waiting->id)
		state = waiting->service->reported.by[node].restart;
	if (state == RESTART_DONE)
		command_finish(core, waiting, CORE_DONE, REASON_DONE, node);
	else if ((state == RESTART_FAILED && !returning) ||
		 command_has_timed_out(core, waiting, state == RESTART_UNDER_WAY || returning))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_RESTART, node);
}

/* ---- move ----------------------------------------------------------------------------------- */

/* Why the service cannot be moved to *target; REASON_NONE: it can. If the operator has named no
   node, *target is chosen here. */
static enum reason_code refusal_of_move(struct core *core, const struct command *waiting,
					int *target)
{
	const struct service *service = waiting->service;

	*target = waiting->command.nodeid ? model_node(core, waiting->command.nodeid)
					  : election_other(core, service, service->claim.node);
	if (intent_is_stopped(service))
		return REASON_REFUSED_STOPPED;
	if (maintenance_is_on(service))
		return REASON_REFUSED_MAINTENANCE;
	if (*target == CORE_NONE)
		return waiting->command.nodeid ? REASON_REFUSED_NODE_UNKNOWN
					       : REASON_REFUSED_NO_OTHER;
	if (!model_lists(service, *target))
		return REASON_REFUSED_NODE_OF_SERVICE;
	if (availability_is_active(core, service, *target))
		return REASON_REFUSED_ALREADY_THERE;
	if (!view_settled(core) || !election_eligible(core, service, *target) ||
	    may_be_out_of_contact(core, service))
		return REASON_REFUSED_NOT_ELIGIBLE;
	return REASON_NONE;
}

/* The service was active on the target at its last report. That may be seconds old: after the death
   of any node, Corosync delivers nothing until it has a new ring. So we ask the target. */
static void confirm_is_there(struct core *core, struct command *waiting, int target)
{
	if (has_fresh_report(core, waiting, target))
		command_finish(core, waiting, CORE_DONE, REASON_REFUSED_ALREADY_THERE, target);
	else if (command_has_timed_out(core, waiting, false))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DELIVERY, CORE_NONE);
}

bool move_begin(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;
	int target;
	enum reason_code refusal = refusal_of_move(core, waiting, &target);

	if (refusal == REASON_REFUSED_ALREADY_THERE) {
		confirm_is_there(core, waiting, target);
		return false;
	}
	if (!may_go_to(core, waiting, target, refusal) ||
	    !command_preflight(core, waiting, service, target))
		return false;
	update_record(core, REASON_OPERATOR_MOVE, service, CORE_NONE, target, 0);
	waiting->deadline_ms += command_timeout_ms(service); /* for the way back */
	waiting->before = service->durable->target.value;
	intent_set(core, &service->durable->target, core->nodes[target].nodeid);
	return true;
}

void move_advance(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;
	int holder = service->claim.node;
	int target = model_node(core, waiting->command.nodeid);
	bool ended = intent_target(core, service) != target;
	bool at_work = availability_is_coming(core, service) && target != CORE_NONE &&
		       (holder == target ? !service->reported.by[target].barred
					 : election_eligible(core, service, target));

	if (availability_is_active(core, service, target) &&
	    command_is_answered_by(core, waiting, target))
		command_finish(core, waiting, CORE_DONE, REASON_DONE, target);
	else if (intent_is_stopped(service))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_OVERRULED,
			       CORE_NONE);
	else if (command_has_timed_out(core, waiting,
				       at_work || availability_is_returning(core, service)) ||
		 (ended && holder != target && availability_is_active(core, service, holder)))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_MOVE, target);
	/* A failed move leaves nothing behind, so the service does not move unexpectedly later. A
	   partial stack keeps its previous target. */
	if (!waiting->used && !ended && !intent_until(service))
		intent_set(core, &service->durable->target, 0);
	else if (!waiting->used && !ended && !availability_is_active(core, service, target))
		intent_set(core, &service->durable->target, waiting->before);
}

/* ---- maintenance ---------------------------------------------------------------------------- */

bool maintenance_begin(struct core *core, struct command *waiting)
{
	bool on = waiting->command.on;
	uint32_t changed;

	if (!availability_elsewhere(core, waiting))
		return false;
	changed = command_remember(core, waiting);
	waiting->already = changed == 0;
	service_each(core, service)
		if (changed & 1u << service->index)
			update_record(core, on ? REASON_MAINTENANCE_ON : REASON_MAINTENANCE_OFF,
				      service, CORE_NONE, CORE_NONE, 0);
	return true;
}

/* A service that was being moved or restarted, or failed to start; NULL: there is none. */
static struct service *not_up(struct core *core, const struct command *waiting)
{
	service_each(core, service)
		if ((!waiting->service || waiting->service == service) &&
		    !intent_is_stopped(service) &&
		    !availability_is_active(core, service, service->claim.node))
			return service;
	return NULL;
}

void maintenance_advance(struct core *core, struct command *waiting)
{
	struct service *down = NULL;

	if (waiting->command.on && !waiting->already)
		down = not_up(core, waiting);
	if (!down)
		heard_advance(core, waiting);
	else if (command_has_arrived(core, waiting))
		command_finish_if_heard(core, waiting, REASON_DONE_NOT_UP, down);
}

/* ---- cleanup -------------------------------------------------------------------------------- */

bool cleanup_begin(struct core *core, struct command *waiting)
{
	waiting->id = model_next_id(core);
	waiting->deadline_ms = core->now_ms;
	if (send_cleanup(core, waiting->service, waiting->id))
		waiting->deadline_ms += DELIVERY_MS;
	return true;
}

/* Each node keeps its own bans. The command waits until no node reports one, because a move that
   follows goes by those reports. An unreachable node has not learned that its bans are lifted. */
void cleanup_advance(struct core *core, struct command *waiting)
{
	if (!command_is_delivered(core, waiting))
		return;
	service_each(core, service)
		node_each(core, j) {
			if ((waiting->service && waiting->service != service) ||
			    !service->reported.by[j].barred)
				continue;
			if (core->nodes[j].presence.present && core->now_ms < waiting->deadline_ms)
				return;
			waiting->service = service;
			command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_CLEANUP, j);
			return;
		}
	command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
}

/* ---- recover-split-brain -------------------------------------------------------------------- */

/* The refusal for a node that is not an idle Secondary. */
static enum reason_code refusal_of_busy_node(struct core *core, const struct command *about,
					     int node)
{
	enum core_phase phase = about->service->reported.by[node].phase;
	enum reason_code passing = passing_state(core, about->service, node);

	if (phase == PHASE_STARTING || phase == PHASE_ACTIVE)
		return REASON_REFUSED_DISCARD_HOLDER;
	if (passing != REASON_NONE)
		return passing;
	/* DRBD's report of the demotion may follow the end of the stop. */
	return passing_may_wait(core, about) ? REASON_REFUSED_IN_TRANSITION
					     : REASON_REFUSED_DISCARD_HOLDER;
}

enum reason_code discard_refusal(struct core *core, struct command *about)
{
	const struct service *service = about->service;
	int node = model_node(core, about->command.nodeid), other;
	int probing = passing_probing_node(core, service);
	enum reason_code obstacle;

	if (node == CORE_NONE)
		return REASON_REFUSED_NODE_UNKNOWN;
	obstacle = split_brain_obstacle(
		core, service, node,
		about->command.verb == CORE_VERB_DISCARD ? &about->command.seen : NULL, &other);
	about->command.nodeid = core->nodes[other].nodeid;
	if (obstacle == REASON_REFUSED_DISCARD_HOLDER)
		return refusal_of_busy_node(core, about, node);
	/* A new daemon may not have brought its disk up, or compared it, yet. */
	if ((obstacle == REASON_REFUSED_UNSETTLED || obstacle == REASON_REFUSED_NOT_SPLIT ||
	     obstacle == REASON_REFUSED_DISCARD_LAST) &&
	    probing != CORE_NONE)
		return refuse_for(core, about, REASON_REFUSED_PROBING, probing);
	if (obstacle == REASON_NONE && split_brain_is_under_way(core, service))
		return REASON_REFUSED_BUSY;
	return obstacle;
}

bool may_discard_begin(struct core *core, struct command *waiting)
{
	const struct service *service = waiting->service;
	int node = model_node(core, waiting->command.nodeid);
	const struct core_generations seen = {
		.lost = service->reported.by[node].storage.current,
		.kept = service->reported.by[disk_other_node(core, service, node)].storage.current,
	};

	waiting->used = false;
	update_answer_seen(core, waiting->command.request, &seen);
	return false;
}

bool discard_begin(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);

	waiting->id = model_next_id(core);
	waiting->deadline_ms = core->now_ms;
	if (send_discard(core, waiting->service, node, &waiting->command.seen, waiting->id))
		waiting->deadline_ms += DELIVERY_MS + DISCARD_MS;
	return true;
}

/* The node whose replica is discarded reports the result. */
void discard_advance(struct core *core, struct command *waiting)
{
	struct service *service = waiting->service;
	int node = model_node(core, waiting->command.nodeid);
	uint64_t request = core->cluster.incarnation + waiting->id;
	enum discard how =
		node == CORE_NONE ? DISCARD_FAILED : split_brain_progress(service, node, request);

	if (how == DISCARD_DONE)
		command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
	else if (how == DISCARD_FAILED)
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DISCARD, node);
	else if (core->now_ms >= waiting->deadline_ms ||
		 (waiting->delivered && how == DISCARD_NONE))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DELIVERY, CORE_NONE);
}

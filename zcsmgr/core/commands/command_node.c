/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands for a node: standby, online, fence, crash-test and confirm-down. */
#include "verbs.h"

#include "availability.h"
#include "command_preflight.h"
#include "command_wait.h"
#include "election.h"
#include "fence_agent.h"
#include "fencing.h"
#include "handover.h"
#include "intent.h"
#include "maintenance.h"
#include "passing.h"
#include "power.h"
#include "send.h"
#include "update.h"
#include "view.h"

/* ---- standby, online ------------------------------------------------------------------------ */

enum reason_code standby_refusal(struct core *core, struct command *about)
{
	return model_node(core, about->command.nodeid) == CORE_NONE ? REASON_REFUSED_NODE_UNKNOWN
								    : REASON_NONE;
}

bool standby_begin(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);

	if (!availability_elsewhere(core, waiting) || !command_preflight_node(core, waiting, node))
		return false;
	service_each(core, service)
		if (service->claim.node == node)
			waiting->deadline_ms += command_timeout_ms(service);
	if (command_remember(core, waiting))
		update_record_node(core, REASON_STANDBY, node);
	return true;
}

/* Whether the node holds a service that it must hand over. *kept is a service that it keeps because
   of maintenance, or NULL. */
static bool hands_over(struct core *core, struct command *waiting, int node, struct service **kept)
{
	bool holds = false;

	*kept = NULL;
	service_each(core, service) {
		bool claims = service->claim.node == node && view_counts(core, node);

		if (maintenance_is_on(service)) {
			holds = holds || availability_phase(core, service, node) == PHASE_UNKNOWN;
			*kept = claims ? service : *kept;
			continue;
		}
		waiting->held |= (unsigned)claims << service->index;
		holds = holds || claims || availability_phase(core, service, node) != PHASE_STOPPED;
	}
	return holds;
}

/* A service that the node has handed over, and that is not active elsewhere yet; or NULL. */
static struct service *not_up_yet(struct core *core, const struct command *waiting)
{
	service_each(core, service)
		if ((waiting->held & 1u << service->index) && intent_wants_up(service) &&
		    !availability_is_active(core, service, service->claim.node))
			return service;
	return NULL;
}

/* Whether the service was tried on another node, which is banned now. */
static bool has_failed_elsewhere(const struct core *core, const struct service *service, int node)
{
	node_each(core, i)
		if (i != node && view_counts(core, i) &&
		    (i == core->self ? service->durable->barred : service->reported.by[i].barred))
			return true;
	return false;
}

/* The request is withdrawn. The command fails once the service is back. */
static void begin_return(struct core *core, struct command *waiting, struct service *service)
{
	waiting->service = service;
	waiting->withdrawn = true;
	waiting->deadline_ms = core->now_ms + command_timeout_ms(service);
}

/* The service that the node has handed over is not active elsewhere yet. If no node can take it,
   the node gets it back, unless the command is forced: the operator may not check again for
   long. */
static void await_successor(struct core *core, struct command *waiting, struct service *service,
			    int node)
{
	bool coming = availability_is_coming(core, service) &&
		      (availability_is_held(core, service) ||
		       election_other(core, service, node) != CORE_NONE);
	bool at_once = waiting->command.force || has_failed_elsewhere(core, service, node);

	if ((coming || !at_once) && !command_has_timed_out(core, waiting, coming))
		return;
	if (waiting->command.force) {
		command_finish_if_heard(core, waiting, REASON_DONE_UNSERVED, service);
		return;
	}
	handover_end_standby(core, node);
	begin_return(core, waiting, service);
}

static void await_return(struct core *core, struct command *waiting, int node)
{
	struct service *service = waiting->service;

	if (availability_is_active(core, service, service->claim.node) ||
	    command_has_timed_out(core, waiting, availability_is_returning(core, service)))
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_STANDBY_NOWHERE,
			       node);
}

void standby_advance(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);
	struct service *kept, *missing;
	bool holds;

	if (node == CORE_NONE) {
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_REFUSED_NODE_UNKNOWN,
			       CORE_NONE);
		return;
	}
	if (waiting->withdrawn) {
		await_return(core, waiting, node);
		return;
	}
	/* The node may hand a service over before all nodes know of the request. */
	holds = hands_over(core, waiting, node, &kept);
	missing = not_up_yet(core, waiting);
	if (missing && !intent_is_standby(core, node) &&
	    has_failed_elsewhere(core, missing, node)) {
		begin_return(core, waiting, missing); /* the target has withdrawn it: handover.c */
		return;
	}
	if (!command_has_arrived(core, waiting))
		return;
	if (holds) {
		if (command_has_timed_out(core, waiting, true))
			command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_STANDBY,
				       node);
	} else if (missing) {
		await_successor(core, waiting, missing, node);
	} else if (kept) {
		waiting->service = kept;
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_STANDBY_KEPT, node);
	} else {
		command_finish_if_heard(core, waiting, REASON_DONE, NULL);
	}
}

bool online_begin(struct core *core, struct command *waiting)
{
	if (command_remember(core, waiting))
		update_record_node(core, REASON_ONLINE, model_node(core, waiting->command.nodeid));
	return true;
}

/* ---- fence, crash-test ---------------------------------------------------------------------- */

enum reason_code fence_refusal(struct core *core, struct command *about)
{
	int node = model_node(core, about->command.nodeid);

	if (node == CORE_NONE)
		return REASON_REFUSED_NODE_UNKNOWN;
	/* A node that fences itself could not report the result. */
	if (node == core->self)
		return REASON_REFUSED_FENCE_SELF;
	/* The node may be about to power us off. Then both would be off. */
	if (about->command.verb == CORE_VERB_CRASH_TEST && !view_counts(core, node))
		return REASON_REFUSED_TEST_ABSENT;
	return fence_agent_ms(core, node) != 0 ? REASON_NONE : REASON_REFUSED_NO_AGENT;
}

bool fence_begin(struct core *core, struct command *waiting)
{
	bool crash_test = waiting->command.verb == CORE_VERB_CRASH_TEST;
	int node = model_node(core, waiting->command.nodeid);

	if (!availability_elsewhere(core, waiting) ||
	    (crash_test && !command_preflight_node(core, waiting, node)))
		return false;
	update_record_node(core, crash_test ? REASON_OPERATOR_CRASH_TEST : REASON_OPERATOR_FENCE,
			   node);
	waiting->deadline_ms = fencing_request(core, node, crash_test) + fence_agent_ms(core, node);
	return true;
}

/* The command is answered when the node is off. The power-on follows later. */
void fence_advance(struct core *core, struct command *waiting)
{
	int index = model_node(core, waiting->command.nodeid);
	const struct node *node = index == CORE_NONE ? NULL : &core->nodes[index];
	bool works = node && (node->fencing.requested || fence_agent_is_powering_off(core, index));
	bool off = node && node->fencing.off_ms >= node->fencing.request_ms;

	if (works && core->now_ms < waiting->deadline_ms)
		return;
	if (off && !works && node->retry.failures == 0) {
		command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
		return;
	}
	if (node)
		fencing_withdraw(core, index);
	command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_FENCE, index);
}

/* ---- confirm-down --------------------------------------------------------------------------- */

int confirm_down_would_lose(const struct core *core, int node)
{
	service_each(core, service) {
		int holder = service->claim.node;
		bool current = holder != CORE_NONE && holder != node && view_counts(core, holder);

		if (!model_lists(service, node))
			continue;
		node_each(core, j)
			current = current ||
				  (view_counts(core, j) && service->reported.by[j].current);
		if (!current || service->jump.doubted)
			return service->index;
	}
	return CORE_NONE;
}

static struct service *connected_disk(struct core *core, int node)
{
	service_each(core, service)
		node_each(core, j)
			if (model_lists(service, node) && model_lists(service, j) &&
			    view_counts(core, j) &&
			    service->reported.by[j].storage.link == STORAGE_CONNECTED)
				return service;
	return NULL;
}

enum reason_code confirm_down_refusal(struct core *core, struct command *about)
{
	int node = model_node(core, about->command.nodeid), probing;

	if (node == CORE_NONE)
		return REASON_REFUSED_NODE_UNKNOWN;
	if (node == core->self || core->nodes[node].presence.present ||
	    core->nodes[node].presence.in_ring)
		return REASON_REFUSED_PRESENT;
	about->service = connected_disk(core, node);
	if (about->service)
		return REASON_REFUSED_DISK_CONNECTED;
	/* The node would boot with an abandoned replica, and with no peer to resync it. Even an
	   attempt that fails may power it on, so the operator must confirm after the last one. */
	if (about->command.accept_loss) {
		power_stop_retries(core, node);
		return power_is_coming(core, node) ? REASON_REFUSED_POWER_ON : REASON_NONE;
	}
	if (confirm_down_would_lose(core, node) == CORE_NONE)
		return REASON_NONE;
	about->service = &core->services[confirm_down_would_lose(core, node)];
	/* A new daemon does not know yet that its replica is up to date. */
	probing = passing_probing_node(core, about->service);
	if (probing == CORE_NONE)
		return view_settled(core) ? REASON_REFUSED_LOSS : REASON_REFUSED_UNSETTLED;
	about->command.nodeid = core->nodes[probing].nodeid;
	return REASON_REFUSED_PROBING;
}

bool confirm_down_begin(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);

	waiting->id = model_next_id(core);
	waiting->deadline_ms = core->now_ms;
	if (send_evidence(core, node, true, waiting->command.accept_loss, waiting->id))
		waiting->deadline_ms += DELIVERY_MS;
	return true;
}

/* The node may have returned while the message was in flight. */
void confirm_down_advance(struct core *core, struct command *waiting)
{
	int node = model_node(core, waiting->command.nodeid);

	if (!command_is_delivered(core, waiting))
		return;
	if (node != CORE_NONE && core->nodes[node].proof.confirmed)
		command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
	else
		command_finish(core, waiting, CORE_REFUSED, REASON_REFUSED_PRESENT, node);
}

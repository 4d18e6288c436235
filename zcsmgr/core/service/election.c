/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which node should run a service. Eligible nodes are ranked by delivered states only, so all
 * members of a view reach the same result:
 *
 *   the active node stays > the operator's target > fewer recent failures > the order in `nodes`
 *
 * A partial stack (`start --until`) runs only on the operator's target.
 */
#include "election.h"

#include "disk.h"
#include "fence_agent.h"
#include "intent.h"
#include "view.h"

static enum reason_code disk_obstacle(const struct service *service,
				      const struct service_state *report)
{
	if (!disk_is_replicated(service) || report->current)
		return REASON_NONE;
	if (!report->storage.known)
		return REASON_WHY_DISK_UNKNOWN;
	if (report->storage.split_brain && !report->current)
		return REASON_WHY_SPLIT_BRAIN;
	if (report->storage.disk != STORAGE_UPTODATE && report->storage.disk != STORAGE_CONSISTENT)
		return REASON_WHY_DISK;
	return REASON_WHY_NO_CURRENT_COPY;
}

/* Only such a node's configuration is the reference while no node holds the service. */
static bool is_fit(const struct core *core, const struct service *service, int node)
{
	return model_lists(service, node) && !intent_is_standby(core, node) &&
	       service->reported.by[node].told &&
	       disk_obstacle(service, &service->reported.by[node]) == REASON_NONE;
}

int election_reference(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;
	int lowest = CORE_NONE, fit = CORE_NONE;

	if (holder != CORE_NONE && view_heard(core, holder))
		return holder;
	node_each(core, i) {
		if (!view_heard(core, i))
			continue;
		if (lowest == CORE_NONE || core->nodes[i].nodeid < core->nodes[lowest].nodeid)
			lowest = i;
		if (is_fit(core, service, i) &&
		    (fit == CORE_NONE || core->nodes[i].nodeid < core->nodes[fit].nodeid))
			fit = i;
	}
	return fit != CORE_NONE ? fit : lowest;
}

/* What keeps the node from running the service at all. A ban, a lost carrier or LDAP, or an
   unwritable state file does not: if all nodes have such a problem, one of them still runs the
   service. */
static enum reason_code hard_obstacle(const struct core *core, const struct service *service,
				      int node)
{
	const struct node *candidate = &core->nodes[node];
	const struct service_state *report = &service->reported.by[node];
	int reference = election_reference(core, service);

	if (!model_lists(service, node))
		return REASON_WHY_NOT_ELIGIBLE;
	if (!candidate->presence.present || !candidate->presence.in_ring)
		return REASON_NODE_LOST;
	if (candidate->silence.silent)
		return REASON_NODE_SILENT;
	if (fence_agent_awaits_off(core, node))
		return REASON_FENCING;
	if (!candidate->daemon.heard)
		return REASON_WHY_STATE;
	if (!report->told || reference == CORE_NONE ||
	    candidate->daemon.state.digest != core->nodes[reference].daemon.state.digest)
		return view_mismatch(core, node, core->config);
	if (candidate->daemon.goodbye || candidate->daemon.state.ending)
		return REASON_SHUTDOWN;
	if (intent_is_standby(core, node))
		return REASON_WHY_STANDBY;
	/* The service is stopped there, but the child that probes the VIP may hang. */
	if (report->phase == PHASE_UNKNOWN || (report->phase == PHASE_STOPPED && report->stuck))
		return REASON_WHY_PROBING;
	if (report->unmet != CORE_NEEDS_MET && disk_obstacle(service, report) == REASON_NONE)
		return report->unmet == CORE_NEEDS_UNKNOWN ? REASON_WHY_NEEDS_UNKNOWN
							   : REASON_WHY_NEEDS;
	return disk_obstacle(service, report);
}

bool election_lacks_gateway(const struct core *core, const struct service *service, int node)
{
	if (core->nodes[node].daemon.state.gateway != CARRIER_LOST ||
	    service->reported.by[node].carrier != CARRIER_OK)
		return false;
	node_each(core, i)
		if (core->nodes[i].daemon.state.gateway == CARRIER_OK &&
		    service->reported.by[i].carrier == CARRIER_OK &&
		    !service->reported.by[i].barred &&
		    hard_obstacle(core, service, i) == REASON_NONE)
			return true;
	return false;
}

enum reason_code election_obstacle(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];
	enum reason_code obstacle = hard_obstacle(core, service, node);

	if (obstacle != REASON_NONE)
		return obstacle;
	if (core->nodes[node].daemon.state.store_failed)
		return REASON_WHY_STORE;
	if (report->barred)
		return REASON_WHY_BARRED;
	if (election_lacks_gateway(core, service, node))
		return REASON_WHY_GATEWAY;
	if (report->carrier == CARRIER_LOST)
		return REASON_WHY_CARRIER;
	return report->ldap == CARRIER_LOST ? REASON_WHY_LDAP : REASON_NONE;
}

bool election_eligible(const struct core *core, const struct service *service, int node)
{
	return election_obstacle(core, service, node) == REASON_NONE;
}

/* Whether a is better than b. Both are eligible, and neither holds the service. */
static bool better_to_start(const struct core *core, const struct service *service, int a, int b,
			    enum reason_code *why)
{
	unsigned a_failures = service->reported.by[a].failures;
	unsigned b_failures = service->reported.by[b].failures;
	int target = intent_target(core, service);

	if (target == a || target == b) {
		*why = REASON_ELECT_TARGET;
		return target == a;
	}
	if (a_failures != b_failures) {
		*why = REASON_ELECT_FAILURES;
		return a_failures < b_failures;
	}
	*why = REASON_ELECT_ORDER;
	return service->places[a] < service->places[b];
}

static bool better(const struct core *core, const struct service *service, int a, int b,
		   enum reason_code *why)
{
	int holder = service->claim.node;

	if (holder == a || holder == b) {
		*why = REASON_ELECT_HOLDER;
		return holder == a;
	}
	return better_to_start(core, service, a, b, why);
}

static int best(const struct core *core, const struct service *service, int but,
		enum reason_code *why)
{
	int winner = CORE_NONE;

	*why = REASON_ELECT_ORDER;
	node_each(core, i) {
		if (i == but || !intent_allows(core, service, i) ||
		    !election_eligible(core, service, i))
			continue;
		if (winner == CORE_NONE || better(core, service, i, winner, why))
			winner = i;
	}
	return winner;
}

static bool is_connected(const struct service_state *report)
{
	return report->carrier != CARRIER_LOST && report->ldap != CARRIER_LOST;
}

/* Whether a is tried before b. In the end, the node that held the service longer ago goes first. */
static bool is_next(const struct core *core, const struct service *service, int a, int b)
{
	bool a_stores = !core->nodes[a].daemon.state.store_failed;
	bool b_stores = !core->nodes[b].daemon.state.store_failed;
	bool a_reachable = is_connected(&service->reported.by[a]);
	bool b_reachable = is_connected(&service->reported.by[b]);

	if (a_stores != b_stores)
		return a_stores;
	if (a_reachable != b_reachable)
		return a_reachable;
	return service->reported.by[a].last_epoch < service->reported.by[b].last_epoch;
}

/* All nodes that could run the service are banned, or lack a carrier or LDAP. They are tried in
 * turn. */
static int next_to_try(const struct core *core, const struct service *service)
{
	int winner = CORE_NONE;

	node_each(core, i) {
		if (!intent_allows(core, service, i) ||
		    hard_obstacle(core, service, i) != REASON_NONE)
			continue;
		if (winner == CORE_NONE || is_next(core, service, i, winner))
			winner = i;
	}
	return winner;
}

int election_winner(const struct core *core, const struct service *service, enum reason_code *why)
{
	int winner = best(core, service, CORE_NONE, why);

	if (winner != CORE_NONE)
		return winner;
	*why = REASON_ELECT_FAILURES;
	return next_to_try(core, service);
}

/* Whether the node's only obstacle is one that passes soon after a boot. That includes the resync
   from a crashed Primary, if the service is on its way back to the node (handover.c). */
static bool is_getting_ready(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];
	enum reason_code obstacle = election_obstacle(core, service, node);
	bool catches_up = obstacle == REASON_WHY_DISK && report->storage.syncing &&
			  intent_target(core, service) == node;

	return (obstacle == REASON_WHY_PROBING || obstacle == REASON_WHY_DISK_UNKNOWN ||
		catches_up || obstacle == REASON_WHY_NO_CURRENT_COPY ||
		obstacle == REASON_WHY_NEEDS_UNKNOWN) &&
	       !report->barred && is_connected(report);
}

int election_awaited(const struct core *core, const struct service *service, int winner)
{
	enum reason_code why;

	node_each(core, i)
		if (i != winner && is_getting_ready(core, service, i) &&
		    (!election_eligible(core, service, winner) ||
		     better(core, service, i, winner, &why)))
			return i;
	return CORE_NONE;
}

int election_other(const struct core *core, const struct service *service, int but)
{
	enum reason_code why;

	return best(core, service, but, &why);
}

/* The service fails back if the preferred node would be elected without our claim, DRBD is
   connected, and the operator did not choose this node. */
int election_failback(const struct core *core, const struct service *service)
{
	enum reason_code why;
	int first;

	if (!service->config->failback || !service->durable->preferred_was_unfit)
		return CORE_NONE;
	first = model_node_named(core, service->config->nodes[0]);
	if (first == CORE_NONE || first == core->self || !intent_allows(core, service, first) ||
	    !view_settled(core) || !election_eligible(core, service, first) ||
	    !better_to_start(core, service, first, core->self, &why))
		return CORE_NONE;
	if (disk_is_replicated(service) && service->replica.storage.link != STORAGE_CONNECTED)
		return CORE_NONE;
	return first;
}

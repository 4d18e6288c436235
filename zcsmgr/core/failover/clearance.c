/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Clearance: the proof that another node cannot be running a service. A failover needs clearance
 * against every other node of the service. Proof against the last known active node is not enough,
 * because an unreachable node may have acquired the service a moment ago. Silence proves nothing.
 *
 *   released   the node is in this view, and reports the service stopped with no child left
 *   left       its daemon exited cleanly: it holds nothing, and acquires nothing any more
 *   interlock  its daemon is gone, hung or cannot probe its resources, but DRBD is connected and
 *              shows it as Secondary; checked again after promotion, before anything is mounted
 *   fenced     its fence agent has powered it off, or found it off, since contact was lost
 *   confirmed  the operator has confirmed that it is off
 *   expired    it left the majority so long ago that its lease and its watchdog have expired,
 *              and it did not have the only usable replica
 *   witnessed  a node that stayed up saw that we were the last active node (last_active.c)
 */
#include "clearance.h"

#include "disk.h"
#include "last_active.h"
#include "lost_lease.h"
#include "peer_state.h"
#include "phase.h"
#include "replica.h"
#include "unsafe.h"
#include "view.h"

static bool interlock(const struct core *core, const struct service *service, int node)
{
	const struct storage *storage = &service->replica.storage;

	/* DRBD reports on a single peer, so the service must have two nodes. */
	return core->nodes[node].presence.in_ring && disk_is_replicated(service) &&
	       service->config->node_count == 2 && storage->known &&
	       storage->link == STORAGE_CONNECTED && storage->peer_role == STORAGE_SECONDARY &&
	       !unsafe_drbd(core, service);
}

static bool released(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	return core->nodes[node].daemon.heard && report->told && report->phase == PHASE_STOPPED &&
	       service->claim.node != node;
}

/* Whether the node's probes have been failing for long, perhaps because its tools are broken. Its
   DRBD role must then give the proof. */
static bool cannot_probe(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];
	uint64_t since_ms = service->reported.unsure_ms[node];

	return core->nodes[node].daemon.heard && report->told && report->phase == PHASE_UNKNOWN &&
	       !report->stuck && since_ms != 0 && core->now_ms >= since_ms + UNSURE_MS;
}

/* An active node with the only usable replica continues without a lease (last_replica.c). It can
   have that only if no replica in this view is up to date. */
bool clearance_by_expiry(const struct core *core, const struct service *service)
{
	if (!disk_is_replicated(service))
		return true;
	node_each(core, i)
		if (replica_current_at(core, service, i))
			return true;
	return false;
}

static enum clearance proof_against(const struct core *core, const struct service *service,
				    int node)
{
	switch (peer_state_of(core, node)) {
	case PEER_STATE_OFF:
		return CLEARANCE_FENCED;
	case PEER_STATE_LEFT:
	case PEER_STATE_LEAVING:
		return CLEARANCE_LEFT;
	case PEER_STATE_CONFIRMED:
		return CLEARANCE_CONFIRMED;
	case PEER_STATE_HERE:
		if (!cannot_probe(core, service, node))
			return released(core, service, node) ? CLEARANCE_RELEASED : CLEARANCE_NONE;
		break;
	case PEER_STATE_LOST:
	case PEER_STATE_DESERTED:
		if (lease_has_expired(core, service, node) && clearance_by_expiry(core, service))
			return CLEARANCE_EXPIRED;
		if (last_active_names_us(core, service))
			return CLEARANCE_WITNESSED;
		break;
	case PEER_STATE_SILENT:
	case PEER_STATE_GHOST:
		break;
	}
	return interlock(core, service, node) ? CLEARANCE_INTERLOCK : CLEARANCE_NONE;
}

/* If another machine answers for the VIP, only a node that was powered off is certainly not that
   machine. */
enum clearance clearance_against(const struct core *core, const struct service *service, int node)
{
	enum clearance proof = proof_against(core, service, node);

	return service->vip.foreign && proof != CLEARANCE_FENCED ? CLEARANCE_NONE : proof;
}

/* A node that may be running the service may rightly answer for the VIP. Without the majority, we
   would not learn that a node which was off is back. */
int clearance_suspect(const struct core *core, const struct service *service)
{
	node_each(core, i) {
		bool unheard = !core->nodes[i].presence.present && !view_quorate(core);

		if (model_is_other(core, service, i) &&
		    (unheard || proof_against(core, service, i) == CLEARANCE_NONE))
			return i;
	}
	return CORE_NONE;
}

bool clearance_all_released(const struct core *core, const struct service *service)
{
	node_each(core, i) {
		enum clearance proof = proof_against(core, service, i);

		if (clearance_is_needed(core, service, i) && proof != CLEARANCE_RELEASED &&
		    proof != CLEARANCE_LEFT && proof != CLEARANCE_FENCED)
			return false;
	}
	return true;
}

/* Whether the last active node is in this view, and has been reachable ever since. Then no other
   node can have taken the service, because that needs clearance against it. */
static bool is_accounted_for(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	if (holder != CORE_NONE && view_counts(core, holder) && !phase_is_untouched(core, service))
		return true;
	if (service->missed.perhaps_taken)
		return false;
	node_each(core, i) {
		uint64_t last_epoch = i == core->self ? service->stack.last_epoch
						      : service->reported.by[i].last_epoch;

		if (view_counts(core, i) && last_epoch != 0 &&
		    last_epoch == service->durable->epoch)
			return true;
	}
	return false;
}

/* An unreachable node may still run what it ran when it was lost. To start the service, it needs
   proof that we are off. It cannot get that in manual mode, or while we have the majority.
   Otherwise it can, even if it was off a moment ago. */
bool clearance_may_act(const struct core *core, const struct service *service, int node)
{
	bool ours = core->cluster.quorate && view_matched(core) && !core->settings.two_node;
	bool proves = model_mode(core) != MODE_MANUAL && !ours;

	if (!model_is_other(core, service, node) || view_counts(core, node))
		return false;
	/* With two_node, a node that was off waits after its boot until it sees us. */
	if (proof_against(core, service, node) != CLEARANCE_NONE &&
	    (!proves || core->settings.two_node))
		return false;
	return proves || !is_accounted_for(core, service);
}

/* There is never clearance against a node that is missing in Corosync's list: nothing is known
   about it. */
static bool all_listed(const struct core *core, const struct service *service)
{
	for (unsigned i = 0; i < service->config->node_count; i++)
		if (model_node_named(core, service->config->nodes[i]) == CORE_NONE)
			return false;
	return true;
}

/* A node with another configuration may hold the service although ours does not list it. */
bool clearance_is_needed(const struct core *core, const struct service *service, int node)
{
	return node != core->self && (model_lists(service, node) || service->claim.node == node);
}

bool clearance_all(const struct core *core, const struct service *service, uint8_t *cleared)
{
	bool all = all_listed(core, service);

	node_each(core, i) {
		cleared[i] = CLEARANCE_NONE;
		if (!clearance_is_needed(core, service, i))
			continue;
		cleared[i] = (uint8_t)clearance_against(core, service, i);
		all = all && cleared[i] != CLEARANCE_NONE;
	}
	return all;
}

/* Proof that was gathered before an acquire was sent says nothing against a later claim in the same
   view. `released`, `left` and `witnessed` prove nothing against a claimant, which has claimed the
   service after that proof. */
bool clearance_supersedes(const struct core *core, const struct claim *claim,
			  enum clearance carried)
{
	if (claim->view == core->cluster.view && core->nodes[claim->node].presence.present)
		return false;
	return carried == CLEARANCE_INTERLOCK || carried == CLEARANCE_FENCED ||
	       carried == CLEARANCE_CONFIRMED || carried == CLEARANCE_EXPIRED;
}

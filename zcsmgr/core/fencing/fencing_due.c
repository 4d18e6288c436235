/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a lost node must be fenced, and from when.
 *
 * A node fences only peers that it has met since it booted. So a freshly booted node fences nobody,
 * unless it knows that its own replica is the newest. The node must have quorum. With two_node that
 * is not always required, because Corosync waits for the peer after each start.
 *
 * A goodbye is no longer proof once we may have missed the node's return, as during a restart of
 * Corosync here. But the node is probably down for maintenance, so it is fenced only if a service
 * waits for that. The same holds for a node that was proved off, and is probably booting.
 *
 * While DRBD is still connected, the lost node's kernel is alive and its Corosync may only be
 * restarting, so corosync_grace passes first. If its Corosync is alive and only the daemon is gone
 * or hung, the node is fenced after `silence`, and only in two cases: it claims a service whose
 * disk is Primary there, or a disk is frozen until the state of its replica is known. The node with
 * the other replica reports these facts. A node whose daemon answers is fenced only if a disk here
 * has waited `silence` for it to outdate its replica: its disk or its DRBD hangs then.
 */
#include "fencing_due.h"

#include "disk.h"
#include "fence_agent.h"
#include "fence_peer.h"
#include "fence_race.h"
#include "fencer.h"
#include "intent.h"
#include "last_active.h"
#include "last_replica.h"
#include "peer_state.h"
#include "phase.h"
#include "pledge.h"
#include "power_cycle.h"
#include "replica.h"
#include "silence.h"
#include "view.h"

bool fencing_could_serve(const struct core *core, int index)
{
	service_each(core, service)
		node_each(core, j)
			if (model_lists(service, index) && j != index &&
			    replica_current_at(core, service, j))
				return true;
	return false;
}

bool fencing_disk_lives(const struct core *core, int index)
{
	service_each(core, service)
		if (disk_reaches(core, service, index))
			return true;
	return false;
}

static bool claims_as_primary(const struct core *core, int index)
{
	service_each(core, service)
		if (service->claim.node == index && disk_shows_primary(core, service, index))
			return true;
	return false;
}

static bool is_frozen_for(const struct core *core, int index)
{
	service_each(core, service) {
		int partner = disk_partner(core, service, index);

		if (partner != CORE_NONE &&
		    (partner == core->self ? fence_peer_asks(core, service)
					   : service->reported.by[partner].asks))
			return true;
	}
	return false;
}

/* Whether a service on this node cannot write or start without proof against that node. */
static bool is_awaited(const struct core *core, int index)
{
	service_each(core, service)
		if (model_lists(service, index) && model_lists(service, core->self) &&
		    intent_wants_up(service) && service->local.phase == PHASE_STOPPED &&
		    service->claim.node == CORE_NONE && !last_active_names_us(core, service))
			return true;
	return is_frozen_for(core, index);
}

/* A lost node that still has a claim may be running the service again. With two_node it may also
   have acquired a free one, so `stop` waits for proof. */
bool fencing_spares(const struct core *core, int index)
{
	service_each(core, service)
		if (service->claim.node == index ||
		    (service->claim.node == CORE_NONE && core->settings.two_node))
			return false;
	return core->nodes[index].proof.was_down && !is_awaited(core, index);
}

/* When DRBD reconnects, this must not move far into the past: the delays of both nodes would then
   end at the same moment. */
uint64_t fencing_lost_ms(const struct core *core, int index)
{
	uint64_t lost_ms = core->nodes[index].race.out_ms;

	if (fencing_disk_lives(core, index))
		lost_ms += fence_race_grace_ms(core, index);
	service_each(core, service)
		if (model_lists(service, index) && service->replica.lost_ms > lost_ms)
			lost_ms = service->replica.lost_ms;
	return lost_ms;
}

/* No node of this view could run the service. But the lost node may hang, and then only its reboot
   restores the service. With two nodes and no third vote, nobody knows which node is cut off, so
   the VIP is probed first (power_cycle.c). */
static uint64_t restart_ms(const struct core *core, int index)
{
	if (core->settings.two_node || !fence_agent_powers_on(core, index) ||
	    fencing_disk_lives(core, index))
		return 0;
	return fencing_lost_ms(core, index) + core->config->corosync_grace_ms;
}

/* Whether this node has booted without the lost one, and knows that its replica is the newest: with
   two_node as the only usable one, with three daemons also as an equal one. The lost node is then
   fenced although no daemon here has met it. */
static bool may_serve_alone(const struct core *core, int index)
{
	service_each(core, service)
		if (model_lists(service, index) && intent_wants_up(service) &&
		    ((core->settings.two_node && last_replica_is_left(core, service)) ||
		     pledge_is_kept(core, service)))
			return true;
	return false;
}

/* With two_node, Corosync waits for the peer after each start, although this daemon may have met
   the peer since the boot. */
static bool needs_no_quorum(const struct core *core, int index)
{
	return core->settings.two_node &&
	       (fencer_has_met(core, index) || may_serve_alone(core, index));
}

/* Without quorum, an active node is about to self-fence unless the lost node is off (lease.c), and
   a standby's replica stays up to date only if its DRBD peer is off. A standby may even replace its
   only peer then (view.c). So both query the power status. They power no node off, because they
   count as cut off (fence_race.c). */
static bool may_query(const struct core *core, int index)
{
	bool lost = !core->nodes[index].presence.in_ring;

	service_each(core, service)
		if (model_has_leases(core) &&
		    (phase_claims(service->local.phase) || disk_peer(core, service) == index))
			return lost;
	return lost && view_off_gives_quorum(core, index);
}

/* If the local Corosync hangs, this node knows nothing about its peers. An exiting daemon only
   checks whether a power-off that it has requested has happened. */
static bool may_fence(const struct core *core, int index)
{
	return model_mode(core) == MODE_FENCING && view_settled(core) &&
	       (core->cluster.quorate || needs_no_quorum(core, index) || may_query(core, index)) &&
	       (!core->ending.shutdown || fence_agent_awaits_off(core, index)) &&
	       !core->ending.detaching && core->self_fence.at_ms == 0 && !silence_is_ours(core);
}

/* When a node in Corosync's ring has been silent for too long. While the local Corosync was
   stalled, all peers seemed silent. */
static uint64_t silent_for_long_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t since_ms =
		node->presence.present ? node->silence.heard_ms : node->presence.since_ms;

	return model_later(since_ms, core->stall.ended_ms) + core->config->silence_ms;
}

/* If each node waits for the other, only the lower nodeid fences. */
bool fencing_awaits_outdate(const struct core *core, int index)
{
	bool awaits = false;

	service_each(core, service) {
		if (service->reported.by[index].asks &&
		    core->nodes[index].nodeid < core->settings.nodeid)
			return false;
		awaits = awaits || fence_peer_awaits(core, service, index);
	}
	return awaits;
}

/* A peer that may be powering us off does not outdate its replica (fence_peer.c). */
static uint64_t outdate_overdue_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t since_ms = model_later(node->fencing.awaited_ms, node->presence.since_ms);
	uint64_t calm_ms = model_later(core->peer_fencing.until_ms, core->stall.ended_ms);

	return model_later(since_ms, calm_ms) + core->config->silence_ms;
}

uint64_t fencing_due_ms(const struct core *core, int index)
{
	bool met = fencer_has_met(core, index);

	/* A node that was just powered off may still be in the view. */
	if (index == core->self || core->nodes[index].proof.fenced || !may_fence(core, index) ||
	    !fencer_concerns(core, index))
		return 0;
	switch (peer_state_of(core, index)) {
	case PEER_STATE_HERE:
	case PEER_STATE_LEAVING:
		return fencing_awaits_outdate(core, index) ? outdate_overdue_ms(core, index) : 0;
	case PEER_STATE_SILENT:
	case PEER_STATE_DESERTED:
		return met && fencing_could_serve(core, index) &&
				       (claims_as_primary(core, index) ||
					is_frozen_for(core, index))
			       ? silent_for_long_ms(core, index)
			       : 0;
	case PEER_STATE_LOST:
		if (!met && !may_serve_alone(core, index))
			return 0;
		if (fencer_saw_leave(core, index) && !is_awaited(core, index))
			return 0;
		return fencing_could_serve(core, index) || power_cycle_is_due(core, index)
			       ? fencing_lost_ms(core, index)
			       : restart_ms(core, index);
	default:
		return 0;
	}
}

/* We have booted alone, and have the only usable replica of one service. But our replica of another
   service is outdated, so the lost node may be running that one. If we powered it off, it would
   power us off after its own boot. */
bool fencing_may_hit_server(const struct core *core, int index)
{
	service_each(core, service)
		if (!fencer_has_met(core, index) && model_lists(service, index) &&
		    !intent_is_stopped(service) &&
		    service->replica.storage.disk == STORAGE_OUTDATED)
			return true;
	return false;
}

bool fencing_has_failed(const struct node *node)
{
	return node->fencing.planned_ms != 0 && node->retry.failures != 0;
}

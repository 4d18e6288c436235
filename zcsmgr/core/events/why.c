/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reasons that `zcsmgr why` gives for the state of a service. */
#include "why.h"

#include "clearance.h"
#include "disk.h"
#include "election.h"
#include "fence_agent.h"
#include "fence_peer.h"
#include "fence_race.h"
#include "fencing.h"
#include "fencing_due.h"
#include "foreign_address.h"
#include "intent.h"
#include "lost_lease.h"
#include "maintenance.h"
#include "peer_state.h"
#include "phase.h"
#include "pledge.h"
#include "replica.h"
#include "rollback.h"
#include "split_brain.h"
#include "stamps.h"
#include "state.h"
#include "unsafe.h"
#include "update.h"
#include "view.h"

static void because_of(const struct core *core, struct core_service_status *status,
		       const struct service *service, enum reason_code code, int resource, int node,
		       uint64_t number)
{
	if (status->why_count < sizeof(status->why) / sizeof(status->why[0]))
		status->why[status->why_count++] =
			update_reason(core, code, service, resource, node, number);
}

static void because(const struct core *core, struct core_service_status *status,
		    const struct service *service, enum reason_code code, int node)
{
	because_of(core, status, service, code, CORE_NONE, node, 0);
}

static uint64_t until(uint64_t at_ms, uint64_t now_ms)
{
	return at_ms > now_ms ? at_ms - now_ms : 0;
}

/* Gives the fencing that is planned or running, unless it has failed. Returns whether there is one.
   A status query during the delay does not end the countdown. */
static bool why_fencing(const struct core *core, struct core_service_status *status,
			const struct service *service, int node, bool frozen)
{
	const struct node *other = &core->nodes[node];
	bool off = fence_agent_is_powering_off(core, node);
	bool running = off || other->agent.phase == FENCING_QUERYING;

	/* A node that is cut off powers nothing off, however long it waits. */
	if (other->retry.failures != 0 ||
	    (other->agent.phase == FENCING_WAITING && fence_race_is_cut_off(core, node)))
		return false;
	if (!off && other->fencing.planned_ms > core->now_ms)
		because_of(core, status, service,
			   frozen ? REASON_WHY_SUSPENDED_DELAY : REASON_WHY_CLEARANCE_DELAY,
			   CORE_NONE, node, other->fencing.planned_ms - core->now_ms);
	else if (running ||
		 (fencing_due_ms(core, node) != 0 && !fencing_may_hit_server(core, node)))
		because_of(core, status, service,
			   frozen ? REASON_WHY_SUSPENDED_FENCING : REASON_WHY_CLEARANCE_FENCING,
			   CORE_NONE, node, running ? core->now_ms - other->agent.began_ms : 0);
	else
		return false;
	return true;
}

static void why_fencing_failed(const struct core *core, struct core_service_status *status,
			       const struct service *service, int node)
{
	if (fencing_has_failed(&core->nodes[node]))
		because_of(core, status, service, REASON_WHY_CLEARANCE_FENCE_FAILED, CORE_NONE,
			   node, fencing_wait_ms(core, node));
	else if (core->nodes[node].fencing.abandoned)
		because(core, status, service, REASON_WHY_FENCE_ABANDONED, node);
}

/* Returns whether the node's lease will clear it. Once the lease has expired, only a machine that
   answers for the VIP can block the start. */
static bool why_leased(const struct core *core, struct core_service_status *status,
		       const struct service *service, int node)
{
	uint64_t expires_ms = lease_expires_ms(core, service, node);

	if (expires_ms == UINT64_MAX || !clearance_by_expiry(core, service))
		return false;
	if (!lease_has_expired(core, service, node))
		because_of(core, status, service, REASON_WHY_CLEARANCE_EXPIRES, CORE_NONE, node,
			   until(expires_ms, core->now_ms));
	return true;
}

/* Why the failover needs the operator. Until Corosync has counted the votes, the lease may yet
   apply. */
static void why_blocked(const struct core *core, struct core_service_status *status,
			const struct service *service, int node)
{
	const struct node *other = &core->nodes[node];

	if (model_has_leases(core) && !view_matched(core))
		return;
	if (fencing_has_failed(other))
		because(core, status, service, REASON_WHY_CLEARANCE_BLOCKED, node);
	else if (lease_expires_ms(core, service, node) != UINT64_MAX)
		because(core, status, service, REASON_WHY_CLEARANCE_ALONE, node);
	else if (lease_is_doubted(core, node) && !other->presence.in_ring)
		because(core, status, service, REASON_WHY_CLEARANCE_QUORUM, node);
	else if (model_mode(core) == MODE_THIRD_VOTE && !other->presence.in_ring)
		because(core, status, service, REASON_WHY_CLEARANCE_UNARMED, node);
	else if (model_mode(core) == MODE_MANUAL)
		because(core, status, service, REASON_WHY_CLEARANCE_MANUAL, node);
	else if (!other->daemon.seen)
		because(core, status, service, REASON_WHY_CLEARANCE_BOOT, node);
}

/* What will prove that a lost node has stopped. A command is advised only if nothing will. */
static void why_lost(const struct core *core, struct core_service_status *status,
		     const struct service *service, int node)
{
	const struct node *other = &core->nodes[node];
	bool fencing, leased;

	if (other->fencing.planned_ms != 0 && !other->presence.in_ring &&
	    fence_race_is_cut_off(core, node)) {
		because(core, status, service, REASON_WHY_CLEARANCE_CUT_OFF, node);
		return;
	}
	fencing = why_fencing(core, status, service, node, false);
	leased = why_leased(core, status, service, node);
	if (!fencing && !leased)
		why_blocked(core, status, service, node);
	why_fencing_failed(core, status, service, node);
}

static void why_not_cleared(const struct core *core, struct core_service_status *status,
			    const struct service *service, int node)
{
	const struct node *other = &core->nodes[node];

	if (service->claim.node == node && !other->presence.present)
		because(core, status, service, REASON_WHY_HOLDER_ABSENT, node);
	if (view_counts(core, node)) {
		const struct service_state *report = &service->reported.by[node];

		if (!other->daemon.heard)
			because(core, status, service, REASON_WHY_STATE, node);
		else if (!report->told)
			because(core, status, service, view_mismatch(core, node, core->config),
				node);
		else if (report->phase == PHASE_UNKNOWN)
			because(core, status, service, REASON_WHY_PROBING, node);
		else if (report->phase != PHASE_STOPPED || !service->vip.foreign)
			because(core, status, service, REASON_WHY_CLEARANCE_RUNS, node);
		return;
	}
	because(core, status, service, REASON_WHY_CLEARANCE, node);
	why_lost(core, status, service, node);
}

static void why_cluster(const struct core *core, struct core_service_status *status,
			const struct service *service)
{
	if (!core->cluster.connected) {
		because(core, status, service, REASON_WHY_NO_COROSYNC, CORE_NONE);
		return;
	}
	if (!view_matched(core)) {
		because(core, status, service, REASON_WHY_RING, CORE_NONE);
		return;
	}
	if (!view_quorate(core))
		because(core, status, service, REASON_WHY_NO_QUORUM, CORE_NONE);
	node_each(core, i)
		if (view_counts(core, i) && !core->nodes[i].daemon.heard)
			because(core, status, service, REASON_WHY_STATE, i);
}

static void why_nodes(const struct core *core, struct core_service_status *status,
		      const struct service *service)
{
	node_each(core, i) {
		enum reason_code obstacle = election_obstacle(core, service, i);

		if (status->barred[i])
			because(core, status, service, REASON_WHY_BARRED, i);
		if (!model_lists(service, i) || !view_counts(core, i))
			continue;
		if (core->nodes[i].daemon.state.gateway == CARRIER_LOST &&
		    obstacle != REASON_WHY_GATEWAY)
			because(core, status, service, REASON_WHY_GATEWAY, i);
		if (service->reported.by[i].ldap == CARRIER_LOST && obstacle != REASON_WHY_LDAP)
			because(core, status, service, REASON_WHY_LDAP, i);
		/* These reasons are already given, as is a lost carrier of the active node. */
		if (obstacle == REASON_NONE || obstacle == REASON_WHY_STATE ||
		    obstacle == REASON_WHY_BARRED || obstacle == REASON_WHY_SPLIT_BRAIN ||
		    (obstacle == REASON_WHY_NO_CURRENT_COPY &&
		     stamps_any_went_back(core, service) &&
		     disk_partner(core, service, i) != CORE_NONE) ||
		    (obstacle == REASON_WHY_CARRIER && core->nodes[i].nodeid == status->holder))
			continue;
		/* Neither a comparison nor `confirm-down` is possible without a listed peer. */
		if (service->config->node_count == 1 &&
		    (obstacle == REASON_WHY_NO_CURRENT_COPY || obstacle == REASON_WHY_DISK))
			obstacle = REASON_WHY_NO_PEER;
		/* The text of SHUTDOWN is about the local daemon only. */
		because_of(core, status, service,
			   obstacle == REASON_SHUTDOWN ? REASON_WHY_ABSENT : obstacle, CORE_NONE, i,
			   obstacle == REASON_WHY_NEEDS ? service->reported.by[i].unmet : 0);
	}
}

static void why_failing(const struct core *core, struct core_service_status *status,
			const struct service *service, const struct service_state *self)
{
	node_each(core, i) {
		const struct service_state *report = state_of_node(core, service, i, self);

		if (i != core->self && !core->nodes[i].presence.present)
			continue;
		if (report->stuck)
			because_of(core, status, service, REASON_WHY_STUCK, report->step, i, 0);
		if (report->stop_failed)
			because_of(core, status, service, REASON_WHY_STOP_FAILED, report->step, i,
				   0);
	}
}

/* The operator will remove the VIP from the machine that is named here, so that must not be the
   active node. */
static void why_foreign(const struct core *core, struct core_service_status *status,
			const struct service *service)
{
	int suspect = clearance_suspect(core, service), address = foreign_address_resource(service);
	int peer = disk_peer(core, service);

	/* A guest that was reported off may only have been suspended, and may be writing alone. */
	if (suspect == CORE_NONE && peer != CORE_NONE && !core->nodes[peer].presence.present &&
	    !replica_current(core, service))
		suspect = peer;
	/* If our Corosync has stalled, we may not know yet which node has taken the service. We do
	   once a heartbeat that was sent after the VIP answered is delivered. */
	if (suspect == CORE_NONE && core->lease.echo_ms < service->vip.answered_ms)
		return;
	if (suspect == CORE_NONE)
		because_of(core, status, service, REASON_WHY_FOREIGN, address, core->self, 0);
	else if (!view_counts(core, suspect))
		because_of(core, status, service, REASON_WHY_ANSWERED, address, suspect, 0);
}

static void why_here(const struct core *core, struct core_service_status *status,
		     const struct service *service)
{
	if (service->vip.foreign)
		why_foreign(core, status, service);
	if (core->self_fence.at_ms != 0)
		because(core, status, service, REASON_WHY_RESET, core->self);
	if (pledge_awaits(core, service) != CORE_NONE)
		because(core, status, service, REASON_WHY_PLEDGE, pledge_awaits(core, service));
	if (core->store.failed)
		because(core, status, service, REASON_WHY_STORE, core->self);
	if (service->failures.start_retry_ms > core->now_ms &&
	    service->local.phase == PHASE_STOPPED && status->holder == 0)
		because_of(core, status, service, REASON_WHY_RETRY, CORE_NONE, core->self,
			   service->failures.start_retry_ms - core->now_ms);
}

static void why_held(const struct core *core, struct core_service_status *status,
		     const struct service *service, int holder)
{
	uint64_t for_ms = until(core->now_ms, service->op.since_ms);
	int next = intent_target(core, service);
	enum carrier carrier = holder == core->self ? service->carrier.state
						    : service->reported.by[holder].carrier;

	if (holder != core->self)
		for_ms = 0;
	if (status->phase == PHASE_ACTIVE && carrier == CARRIER_LOST)
		because(core, status, service, REASON_WHY_CARRIER, holder);
	else if (status->phase == PHASE_ACTIVE && status->until != 0)
		return; /* WHY_UNTIL is already given */
	else if (status->phase == PHASE_ACTIVE)
		because(core, status, service, REASON_WHY_ACTIVE, holder);
	else if (status->phase == PHASE_STARTING && status->step != CORE_NONE)
		because_of(core, status, service, REASON_WHY_STARTING, status->step, holder,
			   for_ms);
	else if (status->phase == PHASE_STOPPING && status->step != CORE_NONE)
		because_of(core, status, service, REASON_WHY_STOPPING, status->step, holder,
			   for_ms);
	else if (status->phase == PHASE_UNKNOWN)
		because(core, status, service, REASON_WHY_PROBING, holder);
	else if (status->phase == PHASE_STOPPED && holder == core->self)
		/* Our claim ends only when the state that reports the release is delivered. */
		because(core, status, service, REASON_RELEASED, holder);
	else /* the node has the claim, but has not reported an operation yet */
		because_of(core, status, service, REASON_ACQUIRED, CORE_NONE, holder,
			   status->epoch);
	if (status->phase == PHASE_UNKNOWN)
		because(core, status, service, REASON_WHY_UNKNOWN, holder);
	if (status->phase == PHASE_STOPPING && next != CORE_NONE && next != holder)
		because(core, status, service, REASON_MOVING, next);
}

/* Without its peer, a node that has rebooted cannot prove that its replica is up to date. The
   operator may know that the peer has been off all the time. */
static void why_last_active(const struct core *core, struct core_service_status *status,
			    const struct service *service)
{
	const struct core_durable_service *durable = service->durable;
	int other = disk_other_node(core, service, core->self);

	if (durable->last_epoch != 0 && durable->last_epoch == durable->epoch &&
	    other != CORE_NONE && !core->nodes[other].presence.present &&
	    election_obstacle(core, service, core->self) == REASON_WHY_NO_CURRENT_COPY)
		because(core, status, service, REASON_WHY_WAS_ACTIVE, core->self);
}

/* Whether the elected peer hears a machine that answers for the VIP, and is none of the nodes. */
static bool waits_for_foreign(const struct core *core, const struct service *service, int winner)
{
	return !service->vip.foreign && service->reported.by[winner].foreign &&
	       phase_is_idle(service) && view_size(core) == core->settings.node_count &&
	       clearance_all_released(core, service);
}

static void why_waiting(const struct core *core, struct core_service_status *status,
			const struct service *service)
{
	enum reason_code why;
	int winner = CORE_NONE;

	if (!core->cluster.connected)
		return;
	if (view_settled(core))
		winner = election_winner(core, service, &why);
	if (winner == CORE_NONE)
		because(core, status, service, REASON_WHY_NOT_ELIGIBLE, CORE_NONE);
	node_each(core, i)
		if (clearance_is_needed(core, service, i) &&
		    clearance_against(core, service, i) == CLEARANCE_NONE)
			why_not_cleared(core, status, service, i);
	if (winner != CORE_NONE && election_awaited(core, service, winner) != CORE_NONE)
		because(core, status, service, REASON_WHY_PREFERRED,
			election_awaited(core, service, winner));
	if (winner != CORE_NONE && waits_for_foreign(core, service, winner))
		because_of(core, status, service, REASON_WHY_FOREIGN,
			   foreign_address_resource(service), winner, 0);
	if (winner != CORE_NONE)
		because(core, status, service, REASON_WHY_ELECTED, winner);
}

/* The online node has not outdated its replica. Only its peer knows when it will be fenced. */
static void why_not_outdated(const struct core *core, struct core_service_status *status,
			     const struct service *service, int node)
{
	const struct node *other = &core->nodes[node];
	bool fences = node == core->self
			      ? model_mode(core) == MODE_FENCING && !maintenance_is_on(service)
			      : fencing_due_ms(core, node) != 0 && other->retry.failures == 0;

	if (fences || other->proof.fenced)
		because_of(core, status, service, REASON_WHY_SUSPENDED_OUTDATE, CORE_NONE, node,
			   until(other->fencing.planned_ms, core->now_ms));
	else
		because(core, status, service, REASON_WHY_SUSPENDED_HUNG, node);
	why_fencing_failed(core, status, service, node);
}

/* What will let the node write without its peer. A command is advised only if nothing will. */
static void why_frozen(const struct core *core, struct core_service_status *status,
		       const struct service *service, int node)
{
	int other = disk_other_node(core, service, node);
	uint64_t alone_ms = node == core->self ? fence_peer_alone_ms(core, service) : UINT64_MAX;
	uint64_t lapses_ms;
	enum peer_state state;
	bool fencing;

	because(core, status, service, REASON_WHY_SUSPENDED, node);
	if (other == CORE_NONE)
		return;
	if (other == core->self ? service->reported.by[node].asks
				: fence_peer_awaits(core, service, other))
		why_not_outdated(core, status, service, other);
	if (other == core->self)
		return;
	if (node == core->self && service->jump.doubted) {
		if (!view_counts(core, other) || !stamps_went_back(core, service, other))
			because(core, status, service, REASON_WHY_SUSPENDED_JUMP, other);
		return;
	}
	state = peer_state_of(core, other);
	if (state != PEER_STATE_LOST && state != PEER_STATE_DESERTED && state != PEER_STATE_SILENT)
		return;
	fencing = why_fencing(core, status, service, other, true);
	if (service->reported.by[node].storage.split_brain) {
		why_fencing_failed(core, status, service, other);
		return; /* no timer resumes I/O then, and confirm-down could lose writes */
	}
	lapses_ms = lease_lapses_ms(core, other);
	if (lapses_ms != UINT64_MAX)
		because_of(core, status, service, REASON_WHY_SUSPENDED_LEASE, CORE_NONE, other,
			   until(lapses_ms, core->now_ms));
	if (alone_ms != UINT64_MAX)
		because_of(core, status, service, REASON_WHY_CONTINUE_ALONE, CORE_NONE, other,
			   until(alone_ms, core->now_ms));
	why_fencing_failed(core, status, service, other);
	/* A node that is online cannot be confirmed down. */
	if (!fencing && lapses_ms == UINT64_MAX && alone_ms == UINT64_MAX &&
	    state != PEER_STATE_SILENT && view_matched(core))
		because(core, status, service, REASON_WHY_SUSPENDED_ABSENT, other);
}

static bool has_doubted_peer(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (model_is_other(core, service, i) && lease_is_doubted(core, i))
			return true;
	return false;
}

/* The command that chooses needs both nodes, and their data generations. Those of a disk that was
   just promoted are read later. */
static bool needs_choice(const struct core *core, const struct service *service, int node)
{
	int other = disk_partner(core, service, node);

	return other != CORE_NONE && disk_of(core, service, node)->generations_known &&
	       (disk_of(core, service, other)->generations_known ||
		disk_of(core, service, other)->disk == STORAGE_DISKLESS) &&
	       !rollback_is_automatic(core, service, node);
}

/* What becomes of the replicas that have gone back. A split brain has its own advice. */
static void why_rolled_back(const struct core *core, struct core_service_status *status,
			    const struct service *service, bool split)
{
	bool undecided = false;

	node_each(core, i) {
		bool stale = stamps_went_back(core, service, i) &&
			     (i == core->self || view_counts(core, i));

		if (stale && needs_choice(core, service, i) && !split) {
			bool advised = replica_peer_is_better(core, service, i);

			because_of(core, status, service, REASON_WHY_ROLLED_BACK_CHOICE, CORE_NONE,
				   i, advised);
			undecided = undecided || !advised;
		} else if (stale ? !split
				 : stamps_of(core, service, i).rollback == ROLLBACK_RESYNC) {
			because(core, status, service, REASON_WHY_ROLLED_BACK, i);
		}
	}
	if (undecided)
		because(core, status, service, REASON_WHY_REPLICAS_DISAGREE, CORE_NONE);
}

/* Follows DRBD 8.4's log, which calls it a split brain if neither replica has a history. That is
   the case when a standby is promoted by force before the pair's first resync. */
static enum reason_code split_code(const struct core *core, const struct service *service, int node)
{
	if (split_brain_is_unrelated(core, service, node) &&
	    (disk_of(core, service, node)->history[0] != 0 ||
	     disk_of(core, service, disk_partner(core, service, node))->history[0] != 0))
		return REASON_WHY_UNRELATED_DATA;
	return REASON_WHY_SPLIT_BRAIN;
}

/* DRBD 9 stays so until one replica is promoted by force, which needs a disconnection. The replicas
   are equal, so the service's first node keeps its own. */
static void why_both_outdated(const struct core *core, struct core_service_status *status,
			      const struct service *service)
{
	const struct storage *storage = &service->replica.storage;

	if (disk_peer(core, service) != CORE_NONE && storage->known &&
	    storage->link == STORAGE_CONNECTED && storage->disk == STORAGE_OUTDATED &&
	    storage->peer_disk == STORAGE_OUTDATED)
		because(core, status, service, REASON_WHY_BOTH_OUTDATED,
			model_node_named(core, service->config->nodes[1]));
}

/* Why the replicas cannot be connected as they are. */
static void why_apart(const struct core *core, struct core_service_status *status,
		      const struct service *service, const struct service_state *self)
{
	enum reason_code split = REASON_NONE;
	int peer = disk_peer(core, service);

	node_each(core, i) {
		const struct service_state *report = state_of_node(core, service, i, self);

		if (report->told && report->storage.known && report->storage.split_brain &&
		    split != REASON_WHY_UNRELATED_DATA)
			split = split_code(core, service, i);
	}
	why_rolled_back(core, status, service, split != REASON_NONE);
	if (service->replica.storage.held && peer != CORE_NONE &&
	    core->nodes[peer].presence.in_ring && !view_counts(core, peer))
		because(core, status, service, REASON_WHY_DISK_HELD, peer);
	if (split != REASON_NONE)
		because(core, status, service, split, CORE_NONE);
}

void why_of_service(const struct core *core, struct core_service_status *status,
		    const struct service *service, int holder, const struct service_state *self)
{
	bool here = holder != CORE_NONE &&
		    (holder == core->self || core->nodes[holder].presence.present);

	why_apart(core, status, service, self);
	node_each(core, i) {
		const struct service_state *report = state_of_node(core, service, i, self);

		if (report->told && report->storage.known && report->storage.suspended &&
		    (i == core->self || view_counts(core, i)))
			why_frozen(core, status, service, i);
	}
	node_each(core, i)
		if (!disk_is_frozen(service) && fence_peer_awaits(core, service, i))
			why_not_outdated(core, status, service, i); /* a promotion waits */
	if (service->config->node_count == 1 && fence_peer_asks(core, service))
		because(core, status, service, REASON_WHY_NO_PEER, core->self);
	if (status->maintenance)
		because(core, status, service, REASON_WHY_MAINTENANCE, CORE_NONE);
	why_failing(core, status, service, self);
	why_here(core, status, service);
	if (status->stopped_by_operator)
		because(core, status, service, REASON_WHY_STOPPED, CORE_NONE);
	if (status->until != 0)
		because_of(core, status, service, REASON_WHY_UNTIL, (int)status->until - 1,
			   intent_target(core, service), 0);
	if (here) {
		why_held(core, status, service, holder);
	} else if (!status->stopped_by_operator && !status->maintenance) {
		why_both_outdated(core, status, service);
		why_cluster(core, status, service);
		why_waiting(core, status, service);
	}
	why_nodes(core, status, service);
	if (!here && core->self != CORE_NONE)
		why_last_active(core, status, service);
	if (service->config->node_count > 1 && unsafe_drbd(core, service))
		because(core, status, service, REASON_WHY_UNSAFE_DRBD, CORE_NONE);
	/* The peers can rely on the lease of a lost node only if its watchdog was armed. */
	if (here && model_mode(core) == MODE_THIRD_VOTE && state_watchdog_ms(core, holder) == 0)
		because(core, status, service, REASON_WHY_UNARMED, holder);
	if (has_doubted_peer(core, service))
		because(core, status, service, REASON_WHY_QUORUM_UNSAFE, CORE_NONE);
	if (status->failures > 0)
		because_of(core, status, service, REASON_WHY_FAILURES, CORE_NONE, core->self,
			   status->failures);
}

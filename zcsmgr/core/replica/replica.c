/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether the local replica is up to date ("current"): it certainly has every acknowledged write.
 *
 * A replica is current if DRBD is connected, if a comparison with the peer's replica shows it, or
 * by memory. That memory, `paired`, says that both replicas were equal when they were last
 * connected. Both daemons must have heard each other at that time, because a peer that does not
 * know us decides by what it knew of our predecessor. The memory ends when the peer may have
 * written alone: when it reports so as the active node, or when the service was acquired again (its
 * epoch rose) while DRBD was disconnected. It does not survive a reboot. After a reboot, a replica
 * is current only by a connected peer, a comparison or the operator's confirmation, or if it is
 * known to be the only usable one (last_replica.c) or equal to the peer's (pledge.c).
 *
 * A new daemon uses what its predecessor stored when it lost the peer, unless the peer has been
 * back since. It does so only without leases: a machine that was paused between the two daemons may
 * have been out of the majority for longer than its clock shows, with no watchdog running.
 *
 * A replica that is only Consistent has lost nothing. DRBD just does not know the peer's state yet;
 * DRBD 9 passes through this state when a Primary vanishes. So the memory stays, but nothing is
 * started from the replica until DRBD has decided. If it cannot, because it does not connect
 * although both nodes are online, the daemons compare the data generations. Any worse disk state
 * ends `paired`.
 *
 * A replica that has gone back in time (stamps.c) is not current. Neither is its peer's, unless the
 * peer remembers it as current, or replica_peer_is_better() says so.
 *
 * A Primary without its peer is frozen until the fence-peer handler is answered (fence_peer.c). The
 * answer comes only when `paired` has ended on the standby, too: because the standby was powered
 * off, has outdated its replica, has been out of the majority for a lease, or has let
 * continue_alone_after pass (expiry.c). In manual mode, an active node that loses us writes
 * alone. There the memory counts only if we were active last, or the peer exited cleanly.
 *
 * With unsafe DRBD settings (unsafe.c), the memory counts only in these two cases, too. A Primary
 * may then have acknowledged writes that we lack, even in our data generation. So the memory begins
 * only when the peer is seen to demote, and equal generations prove nothing without it.
 */
#include "replica.h"

#include "disk.h"
#include "intent.h"
#include "last_active.h"
#include "last_replica.h"
#include "peer_state.h"
#include "phase.h"
#include "pledge.h"
#include "reports.h"
#include "silence.h"
#include "stamps.h"
#include "storing.h"
#include "unsafe.h"
#include "update.h"
#include "view.h"

enum { CONNECT_MS = 20000 }; /* for DRBD to connect after a boot */

/* The active node's replica is up to date by definition, because all writes go to it. */
static bool holds(const struct core *core, const struct service *service)
{
	return service->claim.node == core->self && phase_claims(service->local.phase) &&
	       service->replica.storage.role == STORAGE_PRIMARY;
}

static bool knows_of_us(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (model_is_other(core, service, i) && !core->nodes[i].daemon.seen)
			return false;
	return true;
}

static bool are_equal(const struct core *core, const struct service *service)
{
	return disk_is_in_sync(service) && knows_of_us(core, service) &&
	       !stamps_any_went_back(core, service);
}

static bool other_is_heard(const struct core *core, const struct service *service)
{
	int other = disk_peer(core, service);

	return other != CORE_NONE && view_heard(core, other);
}

/* Before we had the majority, the peer could write alone when its DRBD lost ours. It may have done
   so until we gained the majority, or a little longer, and our DRBD may not know that yet. */
static bool may_be_left(const struct core *core, const struct service *service)
{
	return model_has_leases(core) && !other_is_heard(core, service) &&
	       core->now_ms < core->lease.proved_since_ms + DISK_NOTICE_MS + model_renewal_ms(core);
}

/* Whether unsafe settings may let the peer acknowledge writes that we lack. DRBD's report of a
   promotion can be overtaken by the disconnection, so the peer's own report of a start counts. */
static bool may_lag(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	return peer != CORE_NONE && unsafe_drbd(core, service) && !holds(core, service) &&
	       (disk_has_primary_peer(&service->replica.storage) ||
		service->reported.by[peer].phase == PHASE_STARTING);
}

/* Remembers that both replicas are equal, if they are. */
static void pair(struct core *core, struct service *service)
{
	if (may_lag(core, service)) {
		service->replica.paired = false;
		return;
	}
	if (service->replica.paired && service->replica.paired_epoch == service->durable->epoch)
		return;
	if (!holds(core, service) && (!are_equal(core, service) || may_be_left(core, service) ||
				      core->now_ms >= core->expiry.at_ms))
		return;
	if (service->jump.doubted || (model_has_leases(core) && !core->lease.proved))
		return;
	service->replica.paired = true;
	service->replica.paired_epoch = service->durable->epoch;
}

/* In other modes the peer may write alone without proof that this node is off. A replica that
   expires is up to date only by this daemon's clock. */
static bool outlives_daemon(const struct core *core)
{
	return model_mode(core) == MODE_FENCING && !model_has_leases(core) &&
	       core->expiry.at_ms == UINT64_MAX;
}

/* The caller writes the state file, together with the time of the loss. */
void replica_lost(struct core *core, int node)
{
	service_each(core, service)
		if (model_is_other(core, service, node))
			service->durable->paired_epoch =
				service->replica.paired && outlives_daemon(core)
					? service->replica.paired_epoch
					: 0;
}

void replica_remember(struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	struct core_durable_node *durable = intent_node(core, node->nodeid);
	uint64_t lost_ms = node->presence.in_ring ? 0 : node->race.out_ms;

	if (!durable || index == core->self || durable->lost_ms == lost_ms)
		return;
	durable->lost_ms = lost_ms;
	durable->lost_ring = core->cluster.ring.seq;
	core->durable.peer_alone_after_ms = node->daemon.state.alone_after_ms;
	/* If our own goodbye is out, the next daemon of each node would rely on the other's. */
	durable->lost_cleanly = node->daemon.goodbye && core->ending.goodbye_ms == 0;
	storing_begin(core);
}

/* If the ring is still the one in which an earlier daemon lost the node, it has not been back. */
void replica_recall(struct core *core, int node)
{
	const struct core_durable_node *durable = model_remembered(core, node);

	if (!durable || durable->lost_ms == 0 || durable->lost_ring != core->cluster.ring.seq)
		return;
	if (durable->lost_cleanly)
		reports_recall_goodbye(&core->nodes[node]);
	reports_recall_expiry(&core->nodes[node], core->durable.peer_alone_after_ms);
	silence_begin(core, &core->nodes[node]); /* the wait for that expiry begins again */
	service_each(core, service) {
		if (!outlives_daemon(core) || !model_is_other(core, service, node) ||
		    service->durable->paired_epoch == 0)
			continue;
		service->replica.paired = true;
		service->replica.paired_epoch = service->durable->paired_epoch;
	}
}

void replica_forget_equal(struct service *service)
{
	service->replica.paired = false;
	pledge_forget_equal(service);
}

/* A node that has left may be back, although Corosync's ring is unchanged. */
static void forget_stored_goodbyes(struct core *core)
{
	for (unsigned i = 0; i < CORE_NODES; i++)
		core->durable.nodes[i].lost_cleanly = false;
	storing_begin(core);
}

/* Under the previous configuration, an unreachable node may have written alone. */
void replica_forget(struct core *core)
{
	forget_stored_goodbyes(core);
	service_each(core, service) {
		replica_forget_equal(service);
		service->durable->paired_epoch = 0;
	}
}

bool replica_loss_is_accepted(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (model_lists(service, i) && core->nodes[i].proof.confirmed &&
		    core->nodes[i].proof.loss_accepted)
			return true;
	return false;
}

/* Our own acquire raises the epoch, but does not outdate our replica. */
void replica_acquired(struct core *core, struct service *service, uint64_t epoch)
{
	if (service->durable->paired_epoch != 0 &&
	    service->durable->paired_epoch == service->durable->epoch)
		service->durable->paired_epoch = epoch;
	if (service->replica.paired_epoch == service->durable->epoch)
		service->replica.paired_epoch = epoch;
	if (replica_loss_is_accepted(core, service))
		stamps_accepted(core, service);
	last_active_acquired(service, epoch);
	last_replica_acquired(service, epoch);
	pledge_acquired(core, service, epoch);
}

/* Whether the peer reports that DRBD is disconnected. Our DRBD may not have noticed yet. */
static bool denies(const struct core *core, const struct service *service, int node)
{
	const struct storage *report = &service->reported.by[node].storage;

	return model_is_other(core, service, node) && core->nodes[node].daemon.heard &&
	       report->known && report->link != STORAGE_CONNECTED;
}

/* A node that was off, or had left, can boot behind a partition and serve with the only usable
   replica (last_replica.c). DRBD may then find it before Corosync does. */
static void void_proof_against_peer(struct core *core, const struct service *service)
{
	int peer = disk_other_node(core, service, core->self);

	if (peer == CORE_NONE || core->nodes[peer].presence.in_ring)
		return;
	peer_state_forget(&core->nodes[peer]);
	forget_stored_goodbyes(core);
}

bool replica_peer_was_off(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	return peer != CORE_NONE && core->nodes[peer].proof.was_off;
}

void replica_storage(struct core *core, struct service *service, const struct storage *storage)
{
	struct storage before = service->replica.storage;

	service->replica.storage = *storage;
	if (disk_has_primary_peer(storage) && !disk_has_primary_peer(&before))
		void_proof_against_peer(core, service);
	if (before.link != STORAGE_CONNECTED && storage->link == STORAGE_CONNECTED) {
		service->replica.connected_ms = core->now_ms;
		/* A node that DRBD finds even as Secondary may have the third vote, and may
		   remember its replica as current. So its "off" or goodbye must no longer count
		   (view.c). */
		if (!core->settings.two_node)
			void_proof_against_peer(core, service);
		last_replica_end(core, service);
	}
	if (before.link == STORAGE_CONNECTED && storage->link != STORAGE_CONNECTED) {
		service->replica.lost_ms = core->now_ms;
		service->replica.lost_sequence = core->state.sequence + 1;
	}
	if (storage->link != before.link || storage->disk != before.disk ||
	    storage->role != before.role || storage->peer_role != before.peer_role ||
	    storage->peer_disk != before.peer_disk || storage->suspended != before.suspended ||
	    storage->split_brain != before.split_brain || storage->known != before.known ||
	    storage->current != before.current)
		model_announce(core);
	if (!storage->known)
		return;
	/* The history compares known states only, so a restart of the monitor is no change. */
	before = service->replica.last_known;
	service->replica.last_known = *storage;
	if (storage->split_brain && !before.split_brain)
		update_record(core, REASON_DISK_SPLIT_BRAIN, service, CORE_NONE, CORE_NONE, 0);
	if (storage->suspended != before.suspended)
		update_record(core,
			      storage->suspended ? REASON_DISK_SUSPENDED : REASON_DISK_RESUMED,
			      service, CORE_NONE, CORE_NONE, 0);
	if (before.known &&
	    (before.link == STORAGE_CONNECTED) != (storage->link == STORAGE_CONNECTED))
		update_record(core,
			      storage->link == STORAGE_CONNECTED ? REASON_DISK_CONNECTED
								 : REASON_DISK_DISCONNECTED,
			      service, CORE_NONE, CORE_NONE, 0);
	node_each(core, i)
		service->replica.denied = service->replica.denied || denies(core, service, i);
	service->replica.denied = service->replica.denied && storage->link == STORAGE_CONNECTED;
	if (storage->disk < STORAGE_CONSISTENT)
		service->replica.paired = false;
}

/* A state of another node was delivered. */
void replica_peer_state(struct core *core, struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (!model_lists(service, node))
		return; /* it has no replica, so its report says nothing about ours */
	service->replica.denied =
		service->replica.storage.link == STORAGE_CONNECTED && denies(core, service, node);
	/* If DRBD has connected although it was to be held, it may have copied old blocks here. */
	if (stamps_went_back(core, service, node) && report->storage.link == STORAGE_CONNECTED &&
	    service->replica.storage.link == STORAGE_CONNECTED)
		service->replica.paired = false;
	if ((service->replica.storage.link == STORAGE_CONNECTED && !service->replica.denied) ||
	    holds(core, service) || stamps_are_suspect(core, service, node))
		return;
	/* An active node that is frozen, or still sees DRBD connected, writes nothing that we
	   lack. */
	if (phase_claims(report->phase) && report->storage.role == STORAGE_PRIMARY &&
	    report->storage.link != STORAGE_CONNECTED && !report->storage.suspended)
		service->replica.paired = false;
}

/* Our replica is as new if it has the same data generation, or a later one. */
bool replica_as_new_as(const struct storage *ours, const struct storage *theirs)
{
	if (!ours->generations_known || !theirs->generations_known)
		return false;
	return ours->current == theirs->current || ours->bitmap == theirs->current ||
	       ours->history[0] == theirs->current || ours->history[1] == theirs->current;
}

bool replica_is_later(const struct storage *ours, const struct storage *theirs)
{
	return replica_as_new_as(ours, theirs) && !replica_as_new_as(theirs, ours);
}

static bool has_memory(const struct service *service)
{
	return service->replica.paired && service->replica.paired_epoch == service->durable->epoch;
}

/* Whether the peer has not been active since the memory began: we were active last, or the peer
   has exited cleanly. */
static bool was_peer_idle(const struct core *core, const struct service *service)
{
	if (service->stack.last_epoch == service->replica.paired_epoch)
		return true;
	node_each(core, i)
		if (model_is_other(core, service, i) && !core->nodes[i].daemon.goodbye)
			return false;
	return true;
}

/* Whether the memory `paired` counts; see the head of this file. */
static bool is_paired(const struct core *core, const struct service *service)
{
	if (!has_memory(service) || (unsafe_drbd(core, service) && !was_peer_idle(core, service)))
		return false;
	if (model_has_leases(core))
		return core->lease.proved || replica_peer_was_off(core, service);
	return model_mode(core) == MODE_FENCING || was_peer_idle(core, service);
}

static bool is_known(const struct core *core, int node)
{
	return core->nodes[node].daemon.goodbye || view_heard(core, node);
}

/*
 * The accuser may have gone back too, so it needs evidence: it is continuous, or has the later
 * generation. A later generation can be of an abandoned history, which only the accused node's
 * state file would show. A replica with a bitmap generation may have acknowledged writes since its
 * rollback. And a node whose system disk alone was restored has an old stamp, but the later
 * generation. With unsafe settings, a continuous node may lack writes of the same generation.
 */
bool replica_peer_is_better(const struct core *core, const struct service *service, int node)
{
	int other = disk_other_node(core, service, node);
	const struct storage *old = disk_of(core, service, node);
	const struct storage *peers = disk_of(core, service, other);
	const struct stamps stamps = stamps_of(core, service, other);

	if (peers->disk < STORAGE_OUTDATED || !peers->generations_known ||
	    !old->generations_known || stamps_went_back(core, service, other) ||
	    stamps.rollback == ROLLBACK_RESYNC)
		return false;
	if (old->disk == STORAGE_INCONSISTENT)
		return true;
	if (old->bitmap != 0 || replica_is_later(old, peers))
		return false;
	return (stamps.continuous && !unsafe_drbd(core, service)) ||
	       (replica_is_later(peers, old) && stamps_of(core, service, node).own != 0);
}

/* Whether this node needs no verdict against a peer that has gone back. */
static bool trusts_itself(const struct core *core, const struct service *service)
{
	return is_paired(core, service) || replica_loss_is_accepted(core, service);
}

/* Compares our replica with those of online nodes, and of nodes that reported theirs at a clean
   exit. 1: ours is as new; 0: ours may be older; -1: there is nothing to compare with. */
static int compare(const struct core *core, const struct service *service)
{
	int result = -1;

	node_each(core, i) {
		const struct service_state *report = &service->reported.by[i];

		if (!model_is_other(core, service, i) || !report->storage.known ||
		    !is_known(core, i) || report->storage.disk == STORAGE_INCONSISTENT)
			continue;
		if (i == disk_peer(core, service) && stamps_went_back(core, service, i) &&
		    !replica_peer_is_better(core, service, i))
			return trusts_itself(core, service) ? -1 : 0;
		if (stamps_are_behind(core, service, i))
			continue;
		/* Its next write may begin a new generation, which DRBD does not report. */
		if (report->storage.role == STORAGE_PRIMARY && !report->storage.suspended)
			return 0;
		if (!replica_as_new_as(&service->replica.storage, &report->storage))
			return 0;
		if (unsafe_drbd(core, service) && !has_memory(service) &&
		    !replica_is_later(&service->replica.storage, &report->storage))
			continue;
		if (!stamps_are_awaited(core, service, i))
			result = 1;
	}
	return result;
}

/* Whether, as far as the online nodes know, no other replica can have writes that ours lacks. In
   manual mode the operator always decides, and may know more. */
static bool is_last_replica(const struct core *core, const struct service *service)
{
	return model_mode(core) != MODE_MANUAL && last_replica_is_left(core, service) &&
	       compare(core, service) != 0;
}

/* The peer was removed from the service, after DRBD had outdated its replica for this node. */
static bool has_outlived_peer(const struct service *service)
{
	return service->config->node_count == 1 && service->durable->last_epoch != 0 &&
	       service->replica.storage.peer_disk == STORAGE_OUTDATED &&
	       service->durable->last_epoch == service->durable->epoch;
}

/* Whether both nodes have been online long enough for DRBD to connect, but it has not. The daemons
   must then compare the replicas. */
static bool stays_apart(const struct core *core, const struct service *service)
{
	uint64_t apart_ms = service->replica.apart_ms;

	return apart_ms != 0 && core->now_ms >= apart_ms + CONNECT_MS;
}

/* Whether the online peer may have writes that our unused replica lacks. The operator may then have
   given ours up, so it must not count as the only usable one once the peer is gone again. */
static bool is_contested(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	return !phase_claims(service->local.phase) &&
	       service->replica.storage.role == STORAGE_SECONDARY &&
	       other_is_heard(core, service) && !stamps_are_awaited(core, service, peer) &&
	       service->replica.storage.generations_known &&
	       service->reported.by[peer].storage.generations_known && compare(core, service) == 0;
}

void replica_advance(struct core *core, struct service *service)
{
	unsafe_advance(core, service);
	pair(core, service);
	if (is_contested(core, service))
		last_replica_end(core, service);
	last_replica_advance(core, service);
	if (!service->replica.storage.known || service->replica.storage.link == STORAGE_CONNECTED ||
	    !other_is_heard(core, service))
		service->replica.apart_ms = 0;
	else if (service->replica.apart_ms == 0)
		service->replica.apart_ms = core->now_ms;
	if (replica_current(core, service) != service->replica.was_current) {
		service->replica.was_current = !service->replica.was_current;
		model_announce(core); /* a move to this node may be requested at any moment */
	}
}

/* Whether the operator has had the peer's replica emptied, and so kept ours. */
static bool is_kept(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	return peer != CORE_NONE && view_heard(core, peer) &&
	       service->reported.by[peer].stamps.rollback == ROLLBACK_RESYNC &&
	       service->reported.by[peer].storage.disk == STORAGE_INCONSISTENT;
}

/* A replica is promoted by force only if the operator has given up the peer's. An Outdated one
   needs that. So may any other with unsafe settings: DRBD refuses it if the handler gives no
   answer. */
bool replica_forced(const struct core *core, const struct service *service)
{
	const struct storage *storage = &service->replica.storage;

	if (!disk_is_replicated(service) || !storage->known || storage->disk < STORAGE_OUTDATED ||
	    storage->link == STORAGE_CONNECTED || !storage->generations_known)
		return false;
	if (storage->disk == STORAGE_OUTDATED)
		return replica_loss_is_accepted(core, service) || is_kept(core, service);
	return storage->unsafe && storage->role == STORAGE_SECONDARY &&
	       replica_loss_is_accepted(core, service);
}

/* Whether the connection shows that we have every write, or will once the peer has demoted. With
   unsafe settings, a Primary whose daemon does not answer would have to be fenced instead. */
static bool is_replicating(const struct core *core, const struct service *service)
{
	return service->replica.storage.link == STORAGE_CONNECTED && !service->replica.denied &&
	       !stamps_any_went_back(core, service) &&
	       (!unsafe_awaits_demotion(core, service) || other_is_heard(core, service));
}

/* Whether this node has gone back in time, or cannot rule that out yet. A node that writes alone
   continues; see rollback_must_self_fence(). After a rollback with memory, DRBD still shows the old
   connection for a moment. */
static bool may_have_gone_back(const struct core *core, const struct service *service)
{
	if (last_replica_goes_on(service) || replica_loss_is_accepted(core, service))
		return false;
	return stamps_went_back(core, service, core->self) ||
	       (!holds(core, service) &&
		(service->replica.storage.link != STORAGE_CONNECTED || service->jump.doubted) &&
		stamps_may_be_behind(core, service));
}

bool replica_current(const struct core *core, const struct service *service)
{
	const struct storage *storage = &service->replica.storage;
	int compared;

	if (!disk_is_replicated(service))
		return true;
	if (!storage->known || !storage->configured ||
	    service->discard.state == DISCARD_UNDER_WAY || stamps_replica_is_empty(service) ||
	    may_have_gone_back(core, service))
		return false;
	/* After a boot without the peer, the replica stays Consistent until DRBD connects. */
	if (storage->disk == STORAGE_CONSISTENT)
		return storage->link != STORAGE_CONNECTED &&
		       ((stays_apart(core, service) && compare(core, service) == 1) ||
			is_last_replica(core, service) || pledge_is_kept(core, service) ||
			replica_loss_is_accepted(core, service));
	if (storage->disk != STORAGE_UPTODATE)
		return replica_forced(core, service);
	if (storage->split_brain) /* both have unique writes: the operator decides */
		return replica_loss_is_accepted(core, service);
	if (holds(core, service) || is_replicating(core, service))
		return true;
	compared = compare(core, service);
	if (compared >= 0)
		return compared;
	if (is_paired(core, service) || last_active_names_us(core, service) ||
	    is_last_replica(core, service) || pledge_is_kept(core, service) ||
	    has_outlived_peer(service))
		return true;
	return replica_loss_is_accepted(core, service);
}

bool replica_current_at(const struct core *core, const struct service *service, int node)
{
	return model_lists(service, node) && view_counts(core, node) &&
	       (node == core->self ? replica_current(core, service)
				   : service->reported.by[node].current);
}

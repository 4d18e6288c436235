/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Recovery from a split brain. Each replica has writes that the other lacks, and the operator
 * chooses which to discard. Both must never be discarded, and an old request must never discard
 * newer writes. The same request chooses between replicas with unrelated data, or after a rollback
 * (rollback.c). DRBD cannot find the differences then, so the replica is invalidated.
 *
 * So the request names the data generations of both replicas as the operator saw them, and is valid
 * only in the view in which it was sent. The first request of a view stands, for all members alike,
 * until the node that it names has reported the result; any other request is void. A node that is
 * still discarding when the view changes reports that in its state, and no request is sent before
 * all states are received.
 *
 * A partition can still leave each node with its own request. DRBD refuses a connection on which
 * both sides would discard. An invalidation needs no connection, so it waits until the peer has
 * acknowledged a later state of ours, and thereby the request.
 */
#include "split_brain.h"

#include "disk.h"
#include "drbd_op.h"
#include "phase.h"
#include "replica.h"
#include "stamps.h"
#include "update.h"
#include "view.h"

static bool generations_diverge(const struct storage *a, const struct storage *b)
{
	return a->generations_known && b->generations_known && a->disk >= STORAGE_OUTDATED &&
	       b->disk >= STORAGE_OUTDATED && !replica_as_new_as(a, b) && !replica_as_new_as(b, a);
}

/* DRBD detects a split brain when it connects. A daemon that started later recognises it by the
   data generations. */
static bool have_diverged(const struct storage *a, const struct storage *b)
{
	if (a->link == STORAGE_CONNECTED || b->link == STORAGE_CONNECTED)
		return false;
	return a->split_brain || b->split_brain || generations_diverge(a, b);
}

/* DRBD resyncs after a split brain only if the bitmaps or the histories share a generation. It is
   shown only the two latest of a history, so a few split brains count as unrelated, too. */
static bool are_unrelated(const struct storage *a, const struct storage *b)
{
	for (unsigned i = 0; i < 2; i++)
		if (a->history[i] != 0 &&
		    (a->history[i] == b->history[0] || a->history[i] == b->history[1]))
			return false;
	return a->generations_known && b->generations_known && have_diverged(a, b) &&
	       (a->bitmap == 0 || a->bitmap != b->bitmap) && !replica_as_new_as(a, b) &&
	       !replica_as_new_as(b, a);
}

bool split_brain_is_unrelated(const struct core *core, const struct service *service, int node)
{
	int other = disk_partner(core, service, node);

	return other != CORE_NONE &&
	       are_unrelated(disk_of(core, service, node), disk_of(core, service, other));
}

bool split_brain_is_known(const struct core *core, const struct service *service)
{
	const struct storage *ours = &service->replica.storage;
	int other =
		core->self == CORE_NONE ? CORE_NONE : disk_other_node(core, service, core->self);
	const struct service_state *theirs;

	if (other == CORE_NONE || !view_heard(core, other))
		return ours->split_brain;
	theirs = &service->reported.by[other];
	/* A replica that was emptied has no writes of its own, whatever its peer still reports. */
	if (stamps_are_awaited(core, service, other) || stamps_replica_is_empty(service) ||
	    theirs->stamps.rollback == ROLLBACK_RESYNC)
		return false;
	/* A rollback explains generations that have diverged. A distrusted replica is in a split
	   brain if both nodes have written alone. */
	if (stamps_is_distrusted(core, service, other) ||
	    stamps_is_distrusted(core, service, core->self))
		return generations_diverge(ours, &theirs->storage) && ours->bitmap != 0 &&
		       theirs->storage.bitmap != 0;
	return !stamps_any_went_back(core, service) && have_diverged(ours, &theirs->storage);
}

bool split_brain_is_under_way(const struct core *core, const struct service *service)
{
	if (service->split.view == core->cluster.view && !service->split.ended)
		return true;
	node_each(core, i)
		if (view_counts(core, i) && service->reported.by[i].discard == DISCARD_UNDER_WAY)
			return true;
	return false;
}

static bool knows_disk(const struct service *service, int node)
{
	const struct storage *storage = &service->reported.by[node].storage;

	/* A broken disk has no generations. */
	return storage->known && (storage->generations_known || storage->disk <= STORAGE_DISKLESS);
}

static enum reason_code absence(const struct core *core, const struct service *service, int node,
				int other, int *about)
{
	int sides[2] = {node, other};

	for (int i = 0; i < 2; i++) {
		*about = sides[i];
		if (!view_counts(core, sides[i]))
			return REASON_REFUSED_DISCARD_ABSENT;
	}
	*about = node;
	if (!view_settled(core) || !knows_disk(service, node) || !knows_disk(service, other))
		return REASON_REFUSED_UNSETTLED;
	return REASON_NONE;
}

enum reason_code split_brain_obstacle(const struct core *core, const struct service *service,
				      int node, const struct core_generations *seen, int *about)
{
	int other = disk_other_node(core, service, node);
	const struct service_state *lost, *kept;
	enum reason_code missing;

	*about = node;
	if (!model_lists(service, node))
		return REASON_REFUSED_NODE_OF_SERVICE;
	if (other == CORE_NONE)
		return REASON_REFUSED_NO_PAIR;
	missing = absence(core, service, node, other, about);
	if (missing != REASON_NONE)
		return missing;
	lost = &service->reported.by[node];
	kept = &service->reported.by[other];
	if (!have_diverged(&lost->storage, &kept->storage) && !stamps_any_went_back(core, service))
		return REASON_REFUSED_NOT_SPLIT;
	if (service->claim.node == node || lost->phase != PHASE_STOPPED ||
	    lost->storage.role != STORAGE_SECONDARY)
		return REASON_REFUSED_DISCARD_HOLDER;
	if (seen && (lost->storage.current != seen->lost || kept->storage.current != seen->kept))
		return REASON_REFUSED_DISCARD_CHANGED;
	*about = other;
	if (kept->storage.disk < STORAGE_OUTDATED)
		return REASON_REFUSED_DISCARD_LAST;
	return REASON_NONE;
}

/* ---- a request ------------------------------------------------------------------------------- */

static void end(struct core *core, struct service *service, enum discard how)
{
	service->discard.state = how;
	model_announce(core);
}

void split_brain_requested(struct core *core, struct service *service, int node,
			   const struct core_generations *seen, uint64_t request)
{
	if (split_brain_is_under_way(core, service))
		return;
	service->split.view = core->cluster.view;
	service->split.ended = false;
	service->split.request = request;
	service->split.nodeid = core->nodes[node].nodeid;
	service->split.seen = *seen;
	service->split.sequence = core->state.sequence + 1;
	service->split.due =
		core->self == node ||
		(disk_other_node(core, service, node) == core->self && core->self != CORE_NONE);
	if (core->self != node)
		return;
	service->discard.request = request;
	end(core, service, DISCARD_UNDER_WAY);
}

/* The local state of our disk is more recent than our last report of it. */
static bool may_begin(const struct core *core, const struct service *service)
{
	int about;

	return service->split.view == core->cluster.view && phase_is_idle(service) &&
	       !phase_is_acquiring(core, service) &&
	       service->replica.storage.role == STORAGE_SECONDARY &&
	       (service->replica.storage.link != STORAGE_CONNECTED ||
		stamps_any_went_back(core, service)) &&
	       split_brain_obstacle(core, service, core->self, &service->split.seen, &about) ==
		       REASON_NONE;
}

static void begin_to_discard(struct core *core, struct service *service)
{
	bool in_full = stamps_any_went_back(core, service) ||
		       split_brain_is_unrelated(core, service, core->self);

	if (may_begin(core, service)) {
		const struct node *peer = &core->nodes[disk_other_node(core, service, core->self)];

		if (in_full && !model_reached(peer->daemon.acknowledged, service->split.sequence))
			return;
		service->split.due = !drbd_op_begin(
			core, service, in_full ? OPERATION_INVALIDATE : OPERATION_DISCARD,
			REASON_DISCARDING, core->self);
		return;
	}
	service->split.due = false;
	update_record(core, REASON_DISCARD_FAILED, service, CORE_NONE, core->self, 0);
	end(core, service, DISCARD_FAILED);
}

static void begin(struct core *core, struct service *service)
{
	if (service->split.nodeid == core->settings.nodeid)
		begin_to_discard(core, service);
	else if (service->split.view == core->cluster.view &&
		 !(service->replica.storage.held && stamps_any_went_back(core, service)))
		service->split.due =
			!drbd_op_begin(core, service, OPERATION_RECONNECT, REASON_DISCARDING,
				       model_node(core, service->split.nodeid));
	else
		service->split.due = false;
}

void split_brain_discard_ended(struct core *core, struct service *service, bool ok)
{
	if (ok)
		update_record(core, REASON_DISCARDED, service, 0, core->self, 0);
	end(core, service, ok ? DISCARD_DONE : DISCARD_FAILED);
}

enum discard split_brain_progress(const struct service *service, int node, uint64_t request)
{
	const struct service_state *report = &service->reported.by[node];

	if (report->discard_order == request)
		return report->discard;
	return service->split.request == request ? DISCARD_UNDER_WAY : DISCARD_NONE;
}

/* An invalidation needs no connection, so it may be done before the peer has begun to reconnect. */
static void check_end(struct core *core, struct service *service)
{
	int node = model_node(core, service->split.nodeid);
	const struct service_state *report;

	if (node == CORE_NONE || service->split.ended)
		return;
	report = &service->reported.by[node];
	if (report->discard_order != service->split.request || report->discard <= DISCARD_UNDER_WAY)
		return;
	service->split.ended = true;
	if (report->discard != DISCARD_DONE)
		service->split.due = false;
	else if (node != core->self)
		stamps_accepted(core, service);
}

/* DRBD does not get to see the split brain of a distrusted replica, which is held. */
static void log_held_split(struct core *core, struct service *service)
{
	bool is_split = split_brain_is_known(core, service) && stamps_any_went_back(core, service);

	if (is_split && !service->split.logged)
		update_record(core, REASON_DISK_SPLIT_BRAIN, service, CORE_NONE, CORE_NONE, 0);
	if (is_split != service->split.logged)
		model_announce(core);
	service->split.logged = is_split;
}

void split_brain_advance(struct core *core)
{
	service_each(core, service) {
		log_held_split(core, service);
		if (service->split.request == 0)
			continue;
		if (service->split.due && service->drbd_op.id == 0)
			begin(core, service);
		check_end(core, service);
	}
}

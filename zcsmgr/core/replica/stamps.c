/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects a node that has gone back in time, because it was rolled back to a snapshot or restored
 * from a backup. DRBD cannot see that: its data generation changes only at a disconnection.
 *
 * For each replica a node has a stamp, which rises every STAMP_MS and at a shutdown. The node
 * stores the stamp before it reports it, and its peer stores the highest one that it has heard. The
 * state file goes back together with the replica. So a node whose stamp is lower than its peer
 * remembers has gone back.
 *
 * A stamp rises only while the peer answers and finds nothing wrong, so it cannot catch up by
 * itself. Each new stamp exceeds all that any node remembers. So a witness node can store the lower
 * stamp of the two replicas, which keeps a node that has gone back from starting without its peer.
 *
 * A stamp is also at least the wall time. After a rollback of both nodes, a mere counter would stay
 * below that of the abandoned history, and a snapshot of that history would accuse the good node.
 *
 * A node is "continuous" if its daemon has run without a clock jump since it last saw DRBD
 * replicate. Such a node cannot have gone back, whatever its stamp is. A node that is not
 * continuous also counts as gone back if its stamp is below its peer's floor; see distrust.c.
 * A new state file has the stamp 0, and could hide a rollback of either node. So the floor is at
 * least 1 once the peer has had a stamp.
 */
#include "stamps.h"

#include "disk.h"
#include "message.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include <sys/param.h>

enum {
	STAMP_MS = 10000,
	SLOTS = 2, /* of the state file; a daemon uses the older one if the newer one is damaged */
};

bool stamps_speak(const struct core *core, unsigned protocol)
{
	return view_too_old(core, protocol) == CORE_NONE && core->settings.protocol >= protocol;
}

bool stamps_replica_is_empty(const struct service *service)
{
	return service->stamp.invalidated_ms > service->replica.connected_ms;
}

bool stamps_are_in_use(const struct service *service)
{
	return service->durable->stamp != 0 || service->durable->peer_stamp != 0;
}

bool stamps_are_awaited(const struct core *core, const struct service *service, int node)
{
	return node != CORE_NONE && service->reported.by[node].told &&
	       !service->reported.by[node].stamps.told &&
	       core->nodes[node].daemon.speaks >= STAMP_PROTOCOL &&
	       stamps_speak(core, STAMP_PROTOCOL);
}

/* An emptied replica begins again with the stamp 0. */
static bool is_below(struct stamps stamps, uint64_t floor)
{
	return stamps.told && stamps.own < floor && !stamps.continuous &&
	       (stamps.own != 0 || stamps.rollback != ROLLBACK_RESYNC);
}

/* A connection that has lasted needs no bitmap, so the floor applies only after its end. */
bool stamps_is_distrusted(const struct core *core, const struct service *service, int node)
{
	int peer = disk_peer(core, service), accuser = node == peer ? core->self : peer;

	if (peer == CORE_NONE || (node != peer && node != core->self) ||
	    !stamps_speak(core, DISTRUST_PROTOCOL))
		return false;
	return disk_of(core, service, accuser)->known &&
	       disk_of(core, service, accuser)->link != STORAGE_CONNECTED &&
	       is_below(stamps_of(core, service, node), stamps_of(core, service, accuser).floor);
}

bool stamps_are_behind(const struct core *core, const struct service *service, int node)
{
	const struct stamps *report = &service->reported.by[node].stamps;
	bool lower = report->own < service->durable->peer_stamp && node == disk_peer(core, service);

	if (stamps_is_distrusted(core, service, node))
		return lower;
	return report->rollback == ROLLBACK_STALE || (lower && report->own != 0);
}

bool stamps_went_back(const struct core *core, const struct service *service, int node)
{
	if (node == CORE_NONE || !model_lists(service, node) || !disk_is_replicated(service))
		return false;
	if (node == core->self)
		return service->durable->rollback == ROLLBACK_STALE;
	return stamps_are_behind(core, service, node) || stamps_is_distrusted(core, service, node);
}

bool stamps_any_went_back(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (stamps_went_back(core, service, i))
			return true;
	return false;
}

static bool is_behind(const struct service *service, int node)
{
	return service->durable->stamp != 0 &&
	       service->durable->stamp < service->reported.by[node].stamps.peer;
}

bool stamps_may_be_behind(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (i != core->self && view_heard(core, i) &&
		    (stamps_are_awaited(core, service, i) || is_behind(service, i)))
			return true;
	return false;
}

bool stamps_are_suspect(const struct core *core, const struct service *service, int node)
{
	return stamps_are_awaited(core, service, node) || stamps_went_back(core, service, node);
}

static void set_rollback(struct core *core, struct service *service, enum core_rollback rollback)
{
	if (service->durable->rollback == rollback)
		return;
	service->durable->rollback = rollback;
	storing_begin(core);
	model_announce(core);
}

static void witness(struct core *core, struct service *service, const struct stamps *report)
{
	if (MIN(report->own, report->peer) <= service->durable->peer_stamp)
		return;
	service->durable->peer_stamp = MIN(report->own, report->peer);
	storing_begin(core);
}

/* The peer's stamp is stored with the next write, at the latest when the peer is lost. */
void stamps_heard(struct core *core, struct service *service, int node)
{
	const struct stamps *report = &service->reported.by[node].stamps;
	struct core_durable_service *durable = service->durable;
	bool was_known = service->stamp.logged;
	int stale;

	if (core->self != CORE_NONE && !model_lists(service, core->self))
		witness(core, service, report);
	if (node != disk_peer(core, service) || !report->told)
		return;
	if (is_behind(service, node) || stamps_is_distrusted(core, service, core->self))
		set_rollback(core, service, ROLLBACK_STALE);
	if (report->own > durable->peer_stamp) {
		durable->peer_stamp = report->own;
		service->stamp.heard_ms = core->now_ms;
	}
	service->stamp.logged = stamps_any_went_back(core, service);
	if (!service->stamp.logged || was_known)
		return;
	stale = stamps_went_back(core, service, node) ? node : core->self;
	update_record(core,
		      stamps_is_distrusted(core, service, stale) ? REASON_REPLICA_DISTRUSTED
								 : REASON_NODE_ROLLED_BACK,
		      service, CORE_NONE, stale, 0);
}

/* A node that returns with its memory counts the peer as heard until Corosync's token has timed
   out. So the peer must have answered since the last clock jump. */
static bool is_in_contact(const struct core *core, const struct service *service, int peer)
{
	return view_heard(core, peer) && view_heard(core, core->self) &&
	       service->reported.by[peer].stamps.told && !stamps_any_went_back(core, service) &&
	       model_reached(core->nodes[peer].daemon.acknowledged, service->jump.sequence);
}

/* A node that has gone back is held, so a connection clears this node even without the peer's
   daemon. But a node that returns with its memory shows its old connection until DRBD has had the
   time to notice the loss. */
static bool is_replicating(const struct core *core, const struct service *service, int peer)
{
	uint64_t resumed_ms = MAX(service->jump.at_ms, core->stall.ended_ms);

	if (is_in_contact(core, service, peer))
		return service->replica.storage.link == STORAGE_CONNECTED &&
		       service->reported.by[peer].storage.link == STORAGE_CONNECTED;
	return disk_is_in_sync(service) && view_heard(core, core->self) &&
	       !stamps_any_went_back(core, service) &&
	       core->now_ms >= MAX(resumed_ms, service->replica.connected_ms) + DISK_NOTICE_MS;
}

/* The peer must have confirmed the present stamp, since no clock may show a rollback. A stamp must
   not pass a floor before it is known whether that applies. */
static bool may_rise(const struct core *core, const struct service *service, int peer)
{
	const struct stamps *report = &service->reported.by[peer].stamps;

	return is_in_contact(core, service, peer) && report->peer >= service->durable->stamp &&
	       !is_below(stamps_report(service), report->floor);
}

uint64_t stamps_next(const struct core *core, const struct service *service)
{
	uint64_t stamp = MAX(service->durable->stamp, service->durable->peer_stamp);

	node_each(core, i) {
		const struct stamps *report = &service->reported.by[i].stamps;

		stamp = MAX(stamp, MAX(report->peer, i == core->self ? 0 : report->floor));
	}
	return MAX(stamp + 1, core->steps.wall_s);
}

/* The new stamp is reported once it is stored. */
static void raise_stamp(struct core *core, struct service *service)
{
	service->stamp.before = stamps_report(service).own;
	service->stamp.store = core->store.sequence + SLOTS;
	service->durable->stamp = stamps_next(core, service);
	storing_begin(core);
}

/* Returns whether the stamp is in both slots of the state file. */
static bool finish_storing(struct core *core, struct service *service)
{
	if (core->store.done >= service->stamp.store)
		service->stamp.store = 0;
	else if (!storing_is_busy(core))
		storing_begin(core);
	return service->stamp.store == 0;
}

/* All services use the same periods, so that their stamps share the writes. A shutdown begins a new
   period, so that a snapshot that was taken just before it is recognised. */
void stamps_advance(struct core *core, struct service *service)
{
	uint64_t period = (core->now_ms / STAMP_MS + 1) * 2 + core->ending.shutdown;
	int peer = disk_peer(core, service);

	if (service->durable->rollback == ROLLBACK_RESYNC && disk_is_in_sync(service) &&
	    !stamps_replica_is_empty(service))
		set_rollback(core, service, ROLLBACK_NONE);
	if (peer != CORE_NONE && is_replicating(core, service, peer))
		service->stamp.met_ms = core->now_ms;
	if (!finish_storing(core, service) || peer == CORE_NONE ||
	    period == service->stamp.period || !may_rise(core, service, peer))
		return;
	service->stamp.period = period;
	raise_stamp(core, service);
}

struct stamps stamps_report(const struct service *service)
{
	return (struct stamps){
		.told = true,
		.own = service->stamp.store != 0 ? service->stamp.before : service->durable->stamp,
		.peer = service->durable->peer_stamp,
		.rollback = service->durable->rollback,
		.floor = MAX(service->durable->stamp_floor, service->durable->peer_stamp != 0),
		.continuous = service->stamp.met_ms > service->jump.at_ms};
}

struct stamps stamps_of(const struct core *core, const struct service *service, int node)
{
	return node == core->self ? stamps_report(service) : service->reported.by[node].stamps;
}

/* The peer's stamp may be lower than we remember, if the operator has kept a replica that had gone
   back. We must still store it at once, since the resync copies that replica. */
void stamps_invalidated(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;
	int peer = disk_peer(core, service);

	durable->rollback = ROLLBACK_RESYNC;
	durable->stamp = durable->stamp_floor = 0;
	durable->peer_stamp = peer == CORE_NONE ? 0 : service->reported.by[peer].stamps.own;
	service->stamp = (struct service_stamp){.invalidated_ms = core->now_ms};
	storing_begin(core);
	model_announce(core);
}

void stamps_end_continuity(struct service *service)
{
	service->stamp.met_ms = 0;
}

void stamps_accepted(struct core *core, struct service *service)
{
	set_rollback(core, service, ROLLBACK_NONE);
}

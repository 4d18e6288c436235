/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects a node that has gone back in time, because it was rolled back to a snapshot or restored
 * from a backup. DRBD cannot see that: its data generation changes only at a disconnection.
 *
 * For each replica a node has a stamp, which rises every STAMP_MS. The node stores the stamp before
 * it reports it, and its peer stores the highest one that it has heard. The state file goes back
 * together with the replica. So a node whose stamp is lower than its peer remembers has gone back.
 *
 * A stamp rises only while the peer answers and finds nothing wrong, so it cannot catch up by
 * itself. 0 is the stamp of a new state file or an emptied replica, and says nothing about the
 * past. Each new stamp exceeds all that any node remembers. So a witness node can store the lower
 * stamp of the two replicas, which keeps a node that has gone back from starting without its peer.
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

/* Whether the states of this view have stamps, once every daemon knows the others' versions. */
static bool is_spoken(const struct core *core)
{
	node_each(core, i)
		if (view_counts(core, i) && core->nodes[i].daemon.speaks != 0 &&
		    core->nodes[i].daemon.speaks < STAMP_PROTOCOL)
			return false;
	return core->settings.protocol >= STAMP_PROTOCOL;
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
	       core->nodes[node].daemon.speaks >= STAMP_PROTOCOL && is_spoken(core);
}

bool stamps_went_back(const struct core *core, const struct service *service, int node)
{
	const struct stamps *report;

	if (node == CORE_NONE || !model_lists(service, node) || !disk_is_replicated(service))
		return false;
	if (node == core->self)
		return service->durable->rollback == ROLLBACK_STALE;
	report = &service->reported.by[node].stamps;
	return report->rollback == ROLLBACK_STALE ||
	       (report->own != 0 && report->own < service->durable->peer_stamp &&
		node == disk_peer(core, service));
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

	if (core->self != CORE_NONE && !model_lists(service, core->self))
		witness(core, service, report);
	if (node != disk_peer(core, service) || !report->told)
		return;
	if (is_behind(service, node))
		set_rollback(core, service, ROLLBACK_STALE);
	durable->peer_stamp = MAX(durable->peer_stamp, report->own);
	service->stamp.logged = stamps_any_went_back(core, service);
	if (service->stamp.logged && !was_known)
		update_record(core, REASON_NODE_ROLLED_BACK, service, CORE_NONE,
			      stamps_went_back(core, service, node) ? node : core->self, 0);
}

/* A node that returns with its memory counts the peer as heard until Corosync's token has timed
   out. So the peer must also have confirmed the present stamp. */
static bool may_rise(const struct core *core, const struct service *service, int peer)
{
	const struct stamps *report = &service->reported.by[peer].stamps;

	return view_heard(core, peer) && view_heard(core, core->self) && report->told &&
	       report->peer >= service->durable->stamp && !stamps_any_went_back(core, service);
}

static uint64_t highest(const struct core *core, const struct service *service)
{
	uint64_t stamp = MAX(service->durable->stamp, service->durable->peer_stamp);

	node_each(core, i)
		stamp = MAX(stamp, service->reported.by[i].stamps.peer);
	return stamp;
}

/* All services use the same periods, so that their stamps share the writes. */
void stamps_advance(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;
	uint64_t period = core->now_ms / STAMP_MS + 1;
	int peer = disk_peer(core, service);

	if (durable->rollback == ROLLBACK_RESYNC && disk_is_in_sync(service) &&
	    !stamps_replica_is_empty(service))
		set_rollback(core, service, ROLLBACK_NONE);
	if (core->store.done < service->stamp.store) {
		if (!storing_is_busy(core))
			storing_begin(core);
		return;
	}
	service->stamp.store = 0;
	if (peer == CORE_NONE || period == service->stamp.period || !may_rise(core, service, peer))
		return;
	service->stamp.period = period;
	service->stamp.before = durable->stamp;
	service->stamp.store = core->store.sequence + SLOTS;
	durable->stamp = highest(core, service) + 1;
	storing_begin(core);
}

struct stamps stamps_report(const struct service *service)
{
	return (struct stamps){.told = true,
			       .own = service->stamp.store != 0 ? service->stamp.before
								: service->durable->stamp,
			       .peer = service->durable->peer_stamp,
			       .rollback = service->durable->rollback};
}

void stamps_invalidated(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;

	if (durable->rollback == ROLLBACK_STALE)
		durable->rollback = ROLLBACK_RESYNC;
	durable->stamp = durable->peer_stamp = 0;
	service->stamp = (struct service_stamp){.invalidated_ms = core->now_ms};
	storing_begin(core);
	model_announce(core);
}

void stamps_accepted(struct core *core, struct service *service)
{
	set_rollback(core, service, ROLLBACK_NONE);
}

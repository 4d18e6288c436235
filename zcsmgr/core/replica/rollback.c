/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps a replica that has gone back in time (stamps.c) away from its peer, and has it resynced.
 *
 * In its handshake, DRBD would take such a replica for up to date, or even copy its old blocks over
 * the peer's. So a disconnected replica is held: DRBD does not connect until the peer's daemon has
 * answered, with a good stamp. Either node's hold is enough. The driver brings a resource up held.
 *
 * Stamps rise only between two daemons. So when either daemon is stopped, DRBD is disconnected and
 * held, as if that node were off. DRBD's bitmap then covers all writes since the last stamp. A
 * restart of a daemon disconnects nothing, nor does a stop that would leave a Primary frozen.
 *
 * A replica that has gone back is invalidated, so that DRBD resyncs all of it. That needs no
 * command if the peer is continuous and serves, and the old replica was not being written alone.
 * Otherwise the operator chooses, as after a split brain (split_brain.c).
 */
#include "rollback.h"

#include "disk.h"
#include "distrust.h"
#include "drbd_op.h"
#include "intent.h"
#include "last_replica.h"
#include "maintenance.h"
#include "message.h"
#include "phase.h"
#include "replica.h"
#include "stamps.h"
#include "update.h"
#include "view.h"

/* Much less than Corosync's token: a node can be rolled back before Corosync misses it. */
enum { OVERDUE_MS = 500 };

/* A Primary that was replaced during a pause is about to self-fence. DRBD would refuse it, and
   would not try to connect again. */
static bool is_replaced(const struct storage *primary, const struct storage *other)
{
	if (primary->role != STORAGE_PRIMARY || primary->disk != STORAGE_UPTODATE)
		return false;
	return other->role == STORAGE_PRIMARY || replica_is_later(other, primary);
}

static bool is_either_leaving(const struct core *core, int peer)
{
	return core->settings.protocol >= DISTRUST_PROTOCOL &&
	       (core->ending.leaving_ms != 0 || core->nodes[peer].daemon.goodbye);
}

static bool may_connect(struct core *core, const struct service *service, int peer)
{
	const struct storage *ours = &service->replica.storage;
	const struct storage *theirs = &service->reported.by[peer].storage;
	uint64_t heartbeat_ms =
		core->nodes[peer].silence.heard_ms + core->config->state_interval_ms;

	if (!stamps_are_in_use(service))
		return true;
	/* The promotion comes first, or DRBD 9 would leave both replicas Outdated. */
	if (replica_forced(core, service) || is_either_leaving(core, peer))
		return false;
	return view_heard(core, peer) && view_heard(core, core->self) &&
	       !update_is_due(core, heartbeat_ms + OVERDUE_MS) &&
	       !stamps_are_awaited(core, service, peer) && !stamps_any_went_back(core, service) &&
	       !is_replaced(ours, theirs) && !is_replaced(theirs, ours);
}

static bool would_freeze_peer(const struct service *service)
{
	return disk_has_primary_peer(&service->replica.storage) && !service->replica.denied;
}

/* A Primary freezes, so only its own daemon disconnects it, and only if the fence-peer handler will
   be answered as soon as the peer has left. */
static bool is_to_disconnect(const struct core *core, const struct service *service, int peer)
{
	const struct storage *storage = &service->replica.storage;

	if (!is_either_leaving(core, peer) || !stamps_are_in_use(service) ||
	    storage->link != STORAGE_CONNECTED || would_freeze_peer(service))
		return false;
	if (storage->role != STORAGE_PRIMARY)
		return true;
	return core->ending.leaving_ms == 0 && storage->disk == STORAGE_UPTODATE &&
	       phase_claims(service->local.phase) && service->stack.up > 0 &&
	       view_heard(core, core->self) && !service->jump.doubted && !service->durable->bound;
}

bool rollback_awaits_hold(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	if (peer == CORE_NONE || service->durable->floor_due_ms == 0)
		return false;
	if (!would_freeze_peer(service))
		return service->replica.storage.role == STORAGE_SECONDARY;
	return core->ending.goodbye_ms != 0 && view_counts(core, peer) &&
	       stamps_speak(core, DISTRUST_PROTOCOL);
}

/* A peer that is not continuous may come from a backup, too. The old replica may then have the mail
   whose loss was accepted, and the operator may want to save it. */
bool rollback_is_automatic(const struct core *core, const struct service *service, int node)
{
	const struct storage *old = disk_of(core, service, node);
	int other = disk_other_node(core, service, node);

	if (other == CORE_NONE || maintenance_is_on(service) ||
	    !replica_current_at(core, service, other) ||
	    !replica_peer_is_better(core, service, node))
		return false;
	return old->disk == STORAGE_INCONSISTENT ||
	       (stamps_of(core, service, other).continuous && intent_wants_up(service));
}

/* An active node that writes alone continues, as in a split brain, unless the peer can do better.
   A peer that has gone back stays disconnected, so suspended I/O may never resume: if the local
   disk has failed, and after a clock jump (jump_doubt.c). In the second case the operator can still
   keep our replica, so we self-fence only when the service must stop. */
bool rollback_must_self_fence(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	if (peer == CORE_NONE || !phase_claims(service->local.phase) ||
	    service->replica.storage.role != STORAGE_PRIMARY)
		return false;
	if (stamps_went_back(core, service, core->self))
		return !last_replica_goes_on(service) || replica_current_at(core, service, peer);
	if (!stamps_went_back(core, service, peer) || maintenance_is_on(service))
		return false;
	if (service->replica.storage.disk != STORAGE_UPTODATE)
		return disk_is_frozen(service);
	return service->jump.doubted && (intent_is_stopped(service) || core->ending.shutdown);
}

static bool is_to_invalidate(const struct core *core, const struct service *service, int peer)
{
	const struct service_state *report = &service->reported.by[peer];
	bool serves = report->phase == PHASE_ACTIVE && !report->storage.suspended;

	return (serves || service->replica.storage.disk == STORAGE_INCONSISTENT) &&
	       stamps_went_back(core, service, core->self) && phase_is_idle(service) &&
	       !phase_is_acquiring(core, service) &&
	       service->replica.storage.role == STORAGE_SECONDARY && view_heard(core, peer) &&
	       view_heard(core, core->self) && !stamps_are_suspect(core, service, peer) &&
	       rollback_is_automatic(core, service, core->self);
}

static void advance_disk(struct core *core, struct service *service)
{
	const struct storage *storage = &service->replica.storage;
	int peer = disk_peer(core, service);
	int absent = core->ending.leaving_ms != 0 ? core->self : peer;

	if (storage->listening && peer != CORE_NONE && !may_connect(core, service, peer))
		drbd_op_begin(core, service, OPERATION_HOLD, REASON_DISK_HELD, absent);
	else if (storage->held && (peer == CORE_NONE || may_connect(core, service, peer)))
		drbd_op_begin(core, service, OPERATION_CONNECT, REASON_NONE, peer);
	else if (peer != CORE_NONE && is_to_disconnect(core, service, peer))
		drbd_op_begin(core, service, OPERATION_DISCONNECT, REASON_DISCONNECTING, absent);
	else if (peer != CORE_NONE && is_to_invalidate(core, service, peer))
		drbd_op_begin(core, service, OPERATION_INVALIDATE, REASON_INVALIDATING, peer);
}

void rollback_advance(struct core *core)
{
	service_each(core, service) {
		distrust_advance(core, service);
		stamps_advance(core, service);
		if (service->replica.storage.known && service->drbd_op.id == 0)
			advance_disk(core, service);
	}
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps a replica that has gone back in time (stamps.c) away from its peer, and has it resynced.
 *
 * In its handshake, DRBD would take such a replica for up to date, or even copy its old blocks over
 * the peer's. So a disconnected replica is held: DRBD does not connect until the peer's daemon has
 * answered, with a good stamp. Either node's hold is enough. The driver brings a resource up held.
 *
 * A replica that has gone back is invalidated, so that DRBD resyncs all of it. That needs no
 * command if the peer's replica is current, and the old one was not being written alone. Otherwise
 * the operator chooses, as after a split brain (split_brain.c).
 */
#include "rollback.h"

#include "disk.h"
#include "drbd_op.h"
#include "last_replica.h"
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
	return other->role == STORAGE_PRIMARY ||
	       (replica_as_new_as(other, primary) && !replica_as_new_as(primary, other));
}

static bool may_connect(struct core *core, const struct service *service, int peer)
{
	const struct storage *ours = &service->replica.storage;
	const struct storage *theirs = &service->reported.by[peer].storage;
	uint64_t heartbeat_ms =
		core->nodes[peer].silence.heard_ms + core->config->state_interval_ms;

	if (!stamps_are_in_use(service))
		return true;
	return view_heard(core, peer) && view_heard(core, core->self) &&
	       !update_is_due(core, heartbeat_ms + OVERDUE_MS) &&
	       !stamps_are_awaited(core, service, peer) && !stamps_any_went_back(core, service) &&
	       !is_replaced(ours, theirs) && !is_replaced(theirs, ours);
}

/* With a bitmap generation, the node may have acknowledged writes since its rollback. */
bool rollback_is_automatic(const struct core *core, const struct service *service, int node)
{
	const struct storage *old = disk_of(core, service, node);
	int other = disk_other_node(core, service, node);

	return other != CORE_NONE && replica_current_at(core, service, other) &&
	       (!old->generations_known || old->bitmap == 0 || old->disk < STORAGE_OUTDATED);
}

/* An active node that writes alone continues, as in a split brain, unless the peer can do better.
 */
bool rollback_must_self_fence(const struct core *core, const struct service *service)
{
	int peer = disk_peer(core, service);

	return peer != CORE_NONE && stamps_went_back(core, service, core->self) &&
	       phase_claims(service->local.phase) &&
	       service->replica.storage.role == STORAGE_PRIMARY &&
	       (!last_replica_goes_on(service) || replica_current_at(core, service, peer));
}

static bool is_to_invalidate(const struct core *core, const struct service *service, int peer)
{
	return stamps_went_back(core, service, core->self) && phase_is_idle(service) &&
	       !phase_is_acquiring(core, service) &&
	       service->replica.storage.role == STORAGE_SECONDARY && view_heard(core, peer) &&
	       view_heard(core, core->self) && !stamps_are_suspect(core, service, peer) &&
	       rollback_is_automatic(core, service, core->self);
}

static void advance_disk(struct core *core, struct service *service)
{
	const struct storage *storage = &service->replica.storage;
	int peer = disk_peer(core, service);

	if (storage->listening && peer != CORE_NONE && !may_connect(core, service, peer))
		drbd_op_begin(core, service, OPERATION_HOLD, REASON_DISK_HELD, peer);
	else if (storage->held && (peer == CORE_NONE || may_connect(core, service, peer)))
		drbd_op_begin(core, service, OPERATION_CONNECT, REASON_NONE, peer);
	else if (peer != CORE_NONE && is_to_invalidate(core, service, peer))
		drbd_op_begin(core, service, OPERATION_INVALIDATE, REASON_INVALIDATING, peer);
}

void rollback_advance(struct core *core)
{
	service_each(core, service) {
		stamps_advance(core, service);
		if (service->replica.storage.known && service->drbd_op.id == 0)
			advance_disk(core, service);
	}
}

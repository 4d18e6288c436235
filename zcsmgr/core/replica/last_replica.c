/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether this node has the only usable replica.
 *
 * When the active node loses the peer's replica, DRBD resumes I/O once that replica cannot be used
 * without a resync (fence_peer.c). From then on no other node can run the service. So this node
 * needs no majority to continue, and may start the service again after a reboot. That right rests
 * on two facts. The state file says that this node was active last and wrote alone. DRBD's metadata
 * say that the replica has writes which the peer lacks. Both end when DRBD reconnects, the second
 * only with the resync. The first also ends when another node is seen to run the service, which
 * means that an operator has abandoned this replica.
 *
 * Only one node can have this right, unless an operator has abandoned its replica. That node must
 * then not be started alone with its old state file, as `confirm-down --accept-loss` warns.
 */
#include "last_replica.h"

#include "disk.h"
#include "phase.h"
#include "silence.h"
#include "storing.h"
#include "view.h"

void last_replica_begin(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;

	/* The disk becomes Primary now, even if the start is cancelled and never succeeds. */
	if (phase_claims(service->local.phase))
		last_replica_used(core, service);
	if (durable->alone_epoch == durable->epoch)
		return;
	durable->alone_epoch = durable->epoch;
	storing_begin(core);
}

void last_replica_end(struct core *core, struct service *service)
{
	if (service->durable->alone_epoch == 0)
		return;
	service->durable->alone_epoch = 0;
	storing_begin(core);
}

void last_replica_advance(struct core *core, struct service *service)
{
	int peer = disk_peer(core, service);
	const struct node *node;

	if (peer == CORE_NONE)
		return;
	node = &core->nodes[peer];
	if (!(node->presence.present || node->daemon.goodbye) ||
	    service->durable->peer_stopped == node->daemon.goodbye)
		return;
	service->durable->peer_stopped = node->daemon.goodbye;
	storing_begin(core);
}

void last_replica_used(struct core *core, struct service *service)
{
	if (service->durable->last_epoch == service->stack.epoch)
		return;
	service->durable->last_epoch = service->stack.epoch;
	storing_begin(core);
}

void last_replica_acquired(struct service *service, uint64_t epoch)
{
	struct core_durable_service *durable = service->durable;

	if (durable->last_epoch != 0 && durable->last_epoch == durable->epoch)
		durable->last_epoch = epoch;
	if (durable->alone_epoch != 0 && durable->alone_epoch == durable->epoch)
		durable->alone_epoch = epoch;
}

/* This node was lost before it received its own acquire. */
void last_replica_claimed(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;

	if (durable->alone_epoch == 0 || durable->alone_epoch != durable->last_epoch ||
	    durable->alone_epoch + 1 != durable->epoch)
		return;
	durable->alone_epoch = durable->last_epoch = durable->epoch;
	storing_begin(core);
}

static bool is_alone(const struct service *service)
{
	return disk_is_replicated(service) && service->durable->alone_epoch != 0 &&
	       service->durable->alone_epoch == service->durable->epoch &&
	       service->replica.storage.known && service->replica.storage.link != STORAGE_CONNECTED;
}

bool last_replica_goes_on(const struct service *service)
{
	return is_alone(service) && phase_claims(service->local.phase);
}

/* A node was a member for a moment, and may have run the service since. Or the daemon of a member
   has not sent its state yet, and the operator may have abandoned our replica. But a daemon that
   was stopped, and does not join soon, counts like a node that is off. */
static bool may_be_outdated(const struct core *core, const struct service *service)
{
	if (core->self == CORE_NONE || core->now_ms < view_merged_ms(core))
		return true;
	node_each(core, i) {
		const struct node *node = &core->nodes[i];

		if (node->daemon.unheard && model_lists(service, i))
			return true;
		if (i != core->self && node->presence.in_ring && !node->daemon.heard &&
		    model_remembered(core, i) &&
		    (node->presence.present || !service->durable->peer_stopped ||
		     core->now_ms < core->cluster.ring_ms + silence_ms(core)))
			return true;
	}
	return false;
}

bool last_replica_is_left(const struct core *core, const struct service *service)
{
	const struct storage *storage = &service->replica.storage;

	if (may_be_outdated(core, service))
		return false;
	return is_alone(service) && service->durable->last_epoch == service->durable->epoch &&
	       storage->generations_known && storage->bitmap != 0 &&
	       (storage->disk == STORAGE_UPTODATE || storage->disk == STORAGE_CONSISTENT);
}

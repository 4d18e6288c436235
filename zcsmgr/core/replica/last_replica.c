/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The only copy that is of use.
 *
 * When a holder has lost the other copy, its kernel goes on once that copy cannot be used any more
 * without being renewed (fence_peer.c). From then on no other node can serve. So this one needs no
 * majority to go on, and after a reboot it has the right to serve again: it remembers on disk that
 * it held the service last, and that the kernel went on alone; and DRBD's metadata tell that the
 * copy has writes which the other one lacks. Both end when the disks are connected again, and DRBD
 * ends its part only with the resync. The first one ends, too, when another node is seen to serve:
 * an operator has given this copy up.
 *
 * Only one node can have this right, unless an operator has given its copy up. Then that node must
 * not be started alone with its state file, which `confirm-down --accept-loss` says.
 */
#include "last_replica.h"

#include "disk.h"
#include "phase.h"
#include "storing.h"
#include "view.h"

void last_replica_begin(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;

	/* The disk becomes Primary now, even if its start is broken off and never ends well. */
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

/* This node was lost before its own acquire was delivered here. */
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

/* A node was here for a moment, and may have held the service since. Or the daemon of one that is
   here has not told yet what it knows: the operator may have given our copy up. */
static bool may_be_outdated(const struct core *core, const struct service *service)
{
	if (core->self == CORE_NONE || core->now_ms < view_merged_ms(core))
		return true;
	node_each(core, i) {
		const struct node *node = &core->nodes[i];

		if (node->daemon.unheard && model_lists(service, i))
			return true;
		if (i != core->self && node->presence.in_ring && !node->daemon.heard &&
		    model_remembered(core, i))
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

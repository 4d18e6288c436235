/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Queries about the replicated disk of a service, if it has one. */
#include "disk.h"

#include "view.h"

bool disk_is_replicated(const struct service *service)
{
	return service->config->resource_count > 0 &&
	       service->config->resources[0].type == RESOURCE_DRBD;
}

int disk_other_node(const struct core *core, const struct service *service, int node)
{
	int other = CORE_NONE;

	if (!disk_is_replicated(service) || service->config->node_count != 2)
		return CORE_NONE;
	node_each(core, i)
		if (i != node && model_lists(service, i))
			other = i;
	return other;
}

int disk_peer(const struct core *core, const struct service *service)
{
	return core->self != CORE_NONE && model_lists(service, core->self)
		       ? disk_other_node(core, service, core->self)
		       : CORE_NONE;
}

const struct storage *disk_of(const struct core *core, const struct service *service, int node)
{
	return node == core->self ? &service->replica.storage : &service->reported.by[node].storage;
}

int disk_partner(const struct core *core, const struct service *service, int node)
{
	int other = model_lists(service, node) ? disk_other_node(core, service, node) : CORE_NONE;

	return other != CORE_NONE && view_counts(core, other) ? other : CORE_NONE;
}

/* The disk of the node's partner; NULL: DRBD is not known to be connected. */
static const struct storage *connected_to(const struct core *core, const struct service *service,
					  int node)
{
	int partner = disk_partner(core, service, node);
	const struct storage *storage;

	if (partner == CORE_NONE)
		return NULL;
	storage = disk_of(core, service, partner);
	return storage->known && storage->link == STORAGE_CONNECTED ? storage : NULL;
}

bool disk_reaches(const struct core *core, const struct service *service, int node)
{
	return connected_to(core, service, node) != NULL;
}

bool disk_has_primary_peer(const struct storage *storage)
{
	return storage->link == STORAGE_CONNECTED && storage->peer_role == STORAGE_PRIMARY;
}

bool disk_shows_primary(const struct core *core, const struct service *service, int node)
{
	const struct storage *storage = connected_to(core, service, node);

	return storage && disk_has_primary_peer(storage);
}

bool disk_is_in_sync(const struct service *service)
{
	const struct storage *storage = &service->replica.storage;

	return storage->known && storage->link == STORAGE_CONNECTED &&
	       storage->disk == STORAGE_UPTODATE && storage->peer_disk == STORAGE_UPTODATE &&
	       !service->replica.denied;
}

bool disk_is_frozen(const struct service *service)
{
	return disk_is_replicated(service) && service->replica.storage.known &&
	       service->replica.storage.suspended;
}

/* A claim is stored before the start and removed after the stop, so nothing may be running. The
   disk shows that long before the slow probes of the higher resources do. */
bool disk_may_be_held(const struct service *service)
{
	if (service->local.phase != PHASE_UNKNOWN || service->durable->held_epoch == 0)
		return false;
	if (disk_is_replicated(service) && service->replica.storage.known)
		return service->replica.storage.role == STORAGE_PRIMARY;
	return !service->adoption.disk_unused;
}

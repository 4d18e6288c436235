/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node that stayed up remembers the last active node of a service, as a witness for an active
 * node that has rebooted and forgotten.
 *
 * No other node has taken the service since we ran it if we have the majority, the majority knows
 * no higher epoch, and one of its members saw us as the last active node. But an isolated node may
 * have its own acquire delivered only to itself. So a witness forgets when it loses a node that
 * could have sent an acquire.
 *
 * A node that has itself stored that it has the only usable replica (last_replica.c) needs no
 * witness.
 *
 * DRBD must prove the rest: it has known the peer disk as Outdated since the two were last
 * connected. A replica that has merely lost its Primary is UpToDate as well, but does not know the
 * peer disk as Outdated.
 */
#include "last_active.h"

#include "disk.h"
#include "last_replica.h"
#include "view.h"

void last_active_claim(struct core *core, struct service *service, int node, uint64_t epoch)
{
	service->last_active.nodeid = core->nodes[node].nodeid;
	service->last_active.epoch = epoch;
}

void last_active_forget(struct core *core)
{
	service_each(core, service)
		service->last_active.nodeid = 0;
}

/* The lost node may have acquired a service that no node held. */
void last_active_lost(struct core *core, int node)
{
	service_each(core, service) {
		int holder = service->claim.node;

		if (model_lists(service, node) &&
		    service->last_active.nodeid != core->nodes[node].nodeid &&
		    (holder == CORE_NONE || holder == node ||
		     !core->nodes[holder].presence.present))
			service->last_active.nodeid = 0;
	}
}

uint32_t last_active_report(const struct service *service)
{
	return service->last_active.epoch == service->durable->epoch ? service->last_active.nodeid
								     : 0;
}

void last_active_heard(struct core *core, struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (node == core->self || report->last_holder != core->settings.nodeid ||
	    report->epoch == 0 || report->epoch != service->durable->epoch)
		return;
	service->last_active.witness_view = core->cluster.view;
	service->last_active.witness_epoch = report->epoch;
	last_replica_claimed(core, service);
}

bool last_active_names_us(const struct core *core, const struct service *service)
{
	/* With two_node, quorum is a real majority only while both nodes are in the ring. */
	if ((!core->settings.two_node || core->cluster.ring_size == 2) && core->cluster.quorate &&
	    view_settled(core) && last_replica_is_left(core, service))
		return true;
	return disk_is_replicated(service) && service->replica.storage.known &&
	       service->replica.storage.disk == STORAGE_UPTODATE &&
	       service->replica.storage.peer_disk == STORAGE_OUTDATED &&
	       service->replica.storage.link != STORAGE_CONNECTED && !core->settings.two_node &&
	       core->cluster.quorate && view_matched(core) &&
	       service->last_active.witness_view == core->cluster.view &&
	       service->last_active.witness_epoch == service->durable->epoch;
}

void last_active_acquired(struct service *service, uint64_t epoch)
{
	if (service->last_active.witness_epoch == service->durable->epoch)
		service->last_active.witness_epoch = epoch;
}

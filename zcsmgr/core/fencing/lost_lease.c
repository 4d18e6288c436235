/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the majority may conclude that the lease of a lost node has expired; see lease.c. */
#include "lost_lease.h"

#include "disk.h"
#include "failover_times.h"
#include "pledge.h"
#include "update.h"
#include "view.h"

/* This node has no replica of the service. Whether the node that has one reports that DRBD is
   connected to the lost node, and that the lost node is Primary. */
static bool is_joined_elsewhere(const struct core *core, const struct service *service, int index)
{
	int other = disk_partner(core, service, index);

	return other != CORE_NONE && other != core->self && view_heard(core, other) &&
	       disk_shows_primary(core, service, index);
}

void lease_disk_reported(struct core *core, struct service *service, int node, bool was)
{
	bool is = service->reported.by[node].storage.link == STORAGE_CONNECTED;

	if (node == core->self || was == is)
		return;
	if (is)
		service->peer_disks.connected_ms = core->now_ms;
	else
		service->peer_disks.lost_ms = core->now_ms;
}

/* The last time at which a node that wrote alone may have renewed its lease: DRBD reconnected after
   the node was lost, which gave it a new lease. 0: that did not happen. */
static uint64_t last_joined_ms(const struct core *core, int index)
{
	uint64_t last_ms = 0;

	service_each(core, service) {
		bool connected = service->replica.storage.link == STORAGE_CONNECTED;
		uint64_t at_ms = connected ? core->now_ms : service->replica.lost_ms;

		if (is_joined_elsewhere(core, service, index))
			return core->now_ms;
		if (model_lists(service, index) &&
		    service->peer_disks.connected_ms > core->nodes[index].race.out_ms &&
		    service->peer_disks.lost_ms > last_ms)
			last_ms = service->peer_disks.lost_ms;
		if (!model_lists(service, index) ||
		    service->replica.connected_ms <= core->nodes[index].race.out_ms ||
		    (connected && service->replica.storage.peer_role != STORAGE_PRIMARY))
			continue;
		if (at_ms > last_ms)
			last_ms = at_ms;
	}
	return last_ms;
}

/*
 * From this time on, the node cannot have renewed its lease: we have had the majority without it
 * for longer than its Corosync can have continued on stale membership. While our Corosync was
 * stalled, a quorum device may have voted for that node.
 */
static uint64_t last_renewal_ms(const struct core *core, int index)
{
	uint64_t at_ms = model_later(core->nodes[index].race.out_ms, core->cluster.ring_ms);

	at_ms = model_later(at_ms, core->cluster.quorate_ms);
	if (core->settings.device_ms != 0)
		at_ms = model_later(at_ms, core->stall.ended_ms);
	return model_later(at_ms, last_joined_ms(core, index)) + model_renewal_ms(core);
}

bool lease_is_doubted(const struct core *core, int index)
{
	return model_has_leases(core) && (core->settings.doubted >> index & 1) != 0;
}

static bool may_conclude(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return model_has_leases(core) && core->cluster.quorate && view_matched(core) &&
	       !node->presence.in_ring && !node->presence.present && !lease_is_doubted(core, index);
}

uint64_t lease_expires_ms(const struct core *core, const struct service *service, int index)
{
	uint32_t lease_ms = core->nodes[index].daemon.state.lease_ms;
	uint32_t watchdog_ms = core->nodes[index].daemon.state.watchdog_ms;

	if (!may_conclude(core, index))
		return UINT64_MAX;
	if ((watchdog_ms == 0 || lease_ms == 0) &&
	    (!service || !pledge_lease(core, service, &lease_ms, &watchdog_ms)))
		return UINT64_MAX;
	return last_renewal_ms(core, index) + failover_expiry_ms(lease_ms, watchdog_ms);
}

bool lease_has_expired(const struct core *core, const struct service *service, int index)
{
	return core->lease.proof_ms >= lease_expires_ms(core, service, index);
}

/* If we got the majority later, the node may have had it first; see expiry.c. */
bool lease_is_short(const struct core *core, int index)
{
	uint32_t lease_ms = core->nodes[index].daemon.state.replica_lease_ms;

	return lease_ms != 0 && last_renewal_ms(core, index) <= core->expiry.acknowledged_ms +
									lease_ms +
									model_renewal_ms(core);
}

/* Never earlier than `since_ms`. A paused node without an RTC may not notice that its clock has
   stopped, so its watchdog must have had the time to fire, too. */
static uint64_t lapses_ms(const struct core *core, int index, uint64_t since_ms)
{
	const struct node_state *state = &core->nodes[index].daemon.state;
	uint64_t lease_ms = model_later(state->lease_ms, core->index.lease_ms);
	uint64_t watchdog_ms = model_later(state->watchdog_ms, core->config->watchdog_timeout_ms);
	uint64_t at_ms;

	if (!may_conclude(core, index))
		return UINT64_MAX;
	at_ms = last_renewal_ms(core, index) +
		(lease_is_short(core, index)
			 ? failover_replica_expiry_ms(state->replica_lease_ms)
			 : failover_expiry_ms((uint32_t)model_later(lease_ms, watchdog_ms), 0));
	return at_ms < since_ms ? since_ms : at_ms;
}

uint64_t lease_lapses_ms(const struct core *core, int index)
{
	return lapses_ms(core, index, 0);
}

bool lease_has_lapsed(const struct core *core, int index, uint64_t since_ms)
{
	return core->lease.proof_ms >= lapses_ms(core, index, since_ms);
}

static void await_proof(struct core *core, uint64_t at_ms)
{
	if (update_is_due(core, at_ms) && core->lease.proof_ms < at_ms &&
	    core->outbox.state_sent_ms < at_ms)
		model_announce(core);
}

void lease_await_expiry(struct core *core, struct service *service, int index)
{
	await_proof(core, lease_expires_ms(core, service, index));
}

void lease_await_lapse(struct core *core, int index, uint64_t since_ms)
{
	await_proof(core, lapses_ms(core, index, since_ms));
}

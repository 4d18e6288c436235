/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * If the standby loses all power, so does its BMC. It cannot be fenced then, and the active node's
 * disk stays frozen. So each node may promise in its heartbeats that its replicas expire. They
 * count as up to date only for that time after it sent the last heartbeat that the peer
 * acknowledged, unless the peer is proved off by then. The active node waits a little longer, and
 * then writes alone. So it does not matter when either node notices the loss, only that the
 * standby's clock runs.
 *
 * With two_node the time is `continue_alone_after` (tests/model/alone.pml). With a quorum device it
 * is the replica lease (replica_lease.pml). The active node then needs the majority throughout its
 * wait (lost_lease.c), so a heartbeat that proves the majority renews the replica lease too.
 */
#include "expiry.h"

#include "message.h"
#include "phase.h"
#include "update.h"

uint32_t continue_alone_after_ms(const struct core *core)
{
	if (!core->settings.two_node || model_mode(core) != MODE_FENCING)
		return 0;
	return (uint32_t)failover_continue_alone_ms(core->config, core->settings.token_ms);
}

/* A replica also counts as up to date while DRBD is connected, and the peer may notice the
   disconnection late. So the whole time must have passed since the disconnection, too. */
uint64_t expiry_of_peer_ms(const struct core *core, int peer, uint64_t disconnected_ms)
{
	uint32_t after_ms = core->nodes[peer].daemon.state.alone_after_ms;
	uint64_t at_ms =
		core->nodes[peer].silence.heard_ms + failover_expiry_ms(after_ms, 0) + CORE_JUMP_MS;

	if (after_ms == 0 || continue_alone_after_ms(core) == 0)
		return UINT64_MAX;
	return model_later(at_ms, disconnected_ms + after_ms);
}

void expiry_check(struct core *core)
{
	if (core->now_ms < core->expiry.at_ms)
		return;
	service_each(core, service) {
		if (!service->replica.paired || phase_claims(service->local.phase))
			continue;
		service->replica.paired = false;
		if (service->replica.storage.link != STORAGE_CONNECTED)
			update_record(core,
				      model_has_leases(core) ? REASON_REPLICA_LEASE_ENDED
							     : REASON_REPLICA_EXPIRED,
				      service, CORE_NONE, core->self, 0);
	}
}

/* A daemon from which we have received nothing yet may still receive our promise. A peer that waits
   for the replica lease first allows for late renewals, and an acknowledged heartbeat is not late.
 */
static uint64_t promised_ms(const struct core *core, const struct node *peer)
{
	unsigned protocol = core->settings.protocol;

	if (peer->daemon.speaks != 0 && peer->daemon.speaks < protocol)
		protocol = peer->daemon.speaks;
	if (core->index.replica_lease_ms != 0 && protocol >= REPLICA_LEASE_PROTOCOL)
		return core->index.replica_lease_ms + model_renewal_ms(core);
	return protocol >= RACE_PROTOCOL ? continue_alone_after_ms(core) : 0;
}

static void follow_present(struct core *core, int peer)
{
	const struct node *node = &core->nodes[peer];
	const struct heartbeat *heartbeat = model_heartbeat(core, node->daemon.acknowledged);
	uint64_t after_ms = promised_ms(core, node);

	/* The peer may rely on our next heartbeat before we get its acknowledgement. */
	if (after_ms != 0 && core->expiry.at_ms > core->now_ms + after_ms)
		core->expiry.at_ms = core->now_ms + after_ms;
	if (!heartbeat || !model_is_acknowledged(core, peer))
		return;
	core->expiry.at_ms =
		after_ms != 0 ? model_later(core->expiry.at_ms, heartbeat->sent_ms + after_ms)
			      : UINT64_MAX;
	core->expiry.acknowledged_ms = heartbeat->sent_ms;
	core->expiry.lease_ms = core->index.replica_lease_ms;
}

/* The peer relies on the replica lease only if it got the majority soon after the loss, and has
   kept it (lost_lease.c). If it has an RTC, our own majority at a later time rules that out. */
static bool is_outvoted(const struct core *core, const struct node *peer)
{
	uint32_t soon_ms = core->expiry.lease_ms + (uint32_t)model_renewal_ms(core);

	return !peer->presence.in_ring && peer->daemon.state.replica_lease_ms != 0 &&
	       core->expiry.lease_ms != 0 &&
	       core->expiry.lease_ms == core->index.replica_lease_ms &&
	       core->lease.proof_ms >= peer->race.out_ms + failover_replica_expiry_ms(soon_ms);
}

static void follow_peer(struct core *core, int peer)
{
	const struct node *node = &core->nodes[peer];

	if (node->presence.present)
		follow_present(core, peer);
	if (core->now_ms >= core->expiry.at_ms)
		return;
	if (!node->presence.present && (node->proof.fenced || node->proof.confirmed ||
					node->daemon.goodbye || is_outvoted(core, node)))
		core->expiry.at_ms = UINT64_MAX;
	else if (core->expiry.lease_ms <= core->index.replica_lease_ms)
		core->expiry.at_ms = model_later(core->expiry.at_ms,
						 core->lease.proof_ms + core->expiry.lease_ms);
}

void expiry_advance(struct core *core)
{
	node_each(core, i)
		if (i != core->self && model_may_serve(core, i))
			follow_peer(core, i);
	if (core->now_ms < core->expiry.at_ms)
		update_wake(core, core->expiry.at_ms);
}

void expiry_clock_jumped(struct core *core)
{
	if (core->expiry.at_ms == UINT64_MAX)
		return;
	core->expiry.at_ms = core->now_ms;
	model_changed(core); /* earlier heartbeats are older than they seem */
}

void expiry_init(struct core *core)
{
	core->expiry.at_ms = UINT64_MAX;
}

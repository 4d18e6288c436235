/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `continue_alone_after`, for two nodes with fence agents and no third vote. If the standby loses
 * all power, so does its BMC. It cannot be fenced then, and the active node's disk stays frozen.
 *
 * With this setting, each node promises in its heartbeats that its replicas expire. They count as
 * up to date only for that time after it sent the last heartbeat that the peer acknowledged, unless
 * the peer is proved off by then. The active node waits a little longer, from the last message that
 * it received, and then writes alone. So it does not matter when either node notices the loss, only
 * that the standby's clock runs. Model: tests/model/alone.pml.
 */
#include "continue_alone.h"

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
uint64_t continue_alone_ms(const struct core *core, int peer, uint64_t disconnected_ms)
{
	uint32_t after_ms = core->nodes[peer].daemon.state.alone_after_ms;
	uint64_t at_ms =
		core->nodes[peer].silence.heard_ms + failover_expiry_ms(after_ms, 0) + CORE_JUMP_MS;

	if (after_ms == 0 || continue_alone_after_ms(core) == 0)
		return UINT64_MAX;
	return model_later(at_ms, disconnected_ms + after_ms);
}

void continue_alone_check(struct core *core)
{
	if (core->now_ms < core->expiry.at_ms)
		return;
	service_each(core, service) {
		if (!service->replica.paired || phase_claims(service->local.phase))
			continue;
		service->replica.paired = false;
		if (service->replica.storage.link != STORAGE_CONNECTED)
			update_record(core, REASON_REPLICA_EXPIRED, service, CORE_NONE, core->self,
				      0);
	}
}

/* A daemon from which we have received nothing yet may still receive our promise. */
static void follow_peer(struct core *core, int peer)
{
	const struct node *node = &core->nodes[peer];
	const struct heartbeat *heartbeat = model_heartbeat(core, node->daemon.acknowledged);
	bool older = (node->daemon.speaks != 0 && node->daemon.speaks < RACE_PROTOCOL) ||
		     core->settings.protocol < RACE_PROTOCOL;
	uint32_t after_ms = older ? 0 : continue_alone_after_ms(core);

	if (!node->presence.present) {
		if ((node->proof.fenced || node->proof.confirmed || node->daemon.goodbye) &&
		    core->now_ms < core->expiry.at_ms)
			core->expiry.at_ms = UINT64_MAX;
		return;
	}
	if (heartbeat && model_is_acknowledged(core, peer))
		core->expiry.at_ms = after_ms != 0 ? heartbeat->sent_ms + after_ms : UINT64_MAX;
	/* The peer may rely on our next heartbeat before we get its acknowledgement. */
	if (after_ms != 0 && core->expiry.at_ms > core->now_ms + after_ms)
		core->expiry.at_ms = core->now_ms + after_ms;
}

void continue_alone_advance(struct core *core)
{
	node_each(core, i)
		if (i != core->self && model_may_serve(core, i))
			follow_peer(core, i);
	if (core->now_ms < core->expiry.at_ms)
		update_wake(core, core->expiry.at_ms);
}

void continue_alone_clock_jumped(struct core *core)
{
	if (core->expiry.at_ms == UINT64_MAX)
		return;
	core->expiry.at_ms = core->now_ms;
	model_changed(core); /* earlier heartbeats are older than they seem */
	update_record_node(core, REASON_CLOCK_JUMPED, core->self);
	continue_alone_check(core);
}

void continue_alone_init(struct core *core)
{
	core->expiry.at_ms = UINT64_MAX;
}

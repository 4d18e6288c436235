/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Detects hung daemons: a peer that sends no messages, and stalls of our own daemon. */
#include "silence.h"

#include "fence_agent.h"
#include "peer_state.h"
#include "reports.h"
#include "update.h"

enum { SILENT_MS = 5000 }; /* at least; see silence_ms() */

void silence_heard(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	node->silence.heard_ms = core->now_ms;
	if (!node->silence.silent)
		return;
	node->silence.silent = false;
	update_record_node(core, REASON_NODE_HEARD, index);
}

/* Each node sends its state once an interval, and some of these messages may be lost or late. After
   the loss of a node, no message arrives from any node until Corosync has noticed the loss. */
uint64_t silence_ms(const struct core *core)
{
	uint64_t late_ms = 3ULL * core->config->state_interval_ms;
	uint64_t lost_ms =
		core->config->state_interval_ms + model_new_ring_ms(core) + CONFIG_PROMPT_MS / 2;

	return model_later(SILENT_MS, model_later(late_ms, lost_ms));
}

/* Our disk may have been Secondary meanwhile. A peer that misses this daemon accepts that as
   clearance to take the service (clearance.c). */
static bool may_have_been_secondary(const struct service *service)
{
	return (service->local.phase == PHASE_STARTING && service->stack.up == 0) ||
	       (service->local.phase == PHASE_STOPPING && service->stack.up <= 1);
}

void silence_missed(struct core *core)
{
	service_each(core, service)
		if (may_have_been_secondary(service))
			silence_may_be_taken(service);
}

/*
 * If this daemon has stalled, the peers may have declared it silent and continued without it, and
 * the messages that arrive now are stale. So the view is settled again only when a state sent from
 * now on is delivered. The peers count from our last message, which was sent before the stall, so
 * half of silence_ms() is enough. `lost_ms` is the length of a pause that the clock does not show.
 */
void silence_check_self(struct core *core, uint64_t lost_ms)
{
	uint64_t passed_ms = core->now_ms - core->stall.stepped_ms + lost_ms;
	bool stalled = core->stall.stepped_ms != 0 && passed_ms >= silence_ms(core) / 2;

	core->stall.stepped_ms = core->now_ms;
	if (!stalled || !core->cluster.connected || core->self == CORE_NONE)
		return;
	silence_missed(core);
	peer_state_forget_absent(core);
	node_each(core, i)
		fence_agent_cancel(core, i);
	silence_stalled(core, passed_ms); /* Corosync may have stalled, too: see lease.c */
	core->stall.sequence = core->state.sequence;
	reports_await(&core->nodes[core->self]);
	model_announce(core);
	update_record_node(core, REASON_SLEPT, core->self);
}

/* Not even our own heartbeats are delivered. */
bool silence_is_ours(const struct core *core)
{
	return core->now_ms >
	       core->lease.echo_ms + core->config->state_interval_ms + CONFIG_PROMPT_MS;
}

/* A hung daemon remains a member of the process group. Only its silence reveals it. */
void silence_check(struct core *core)
{
	uint64_t limit_ms = silence_ms(core);

	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (!node->presence.present || node->silence.silent || i == core->self)
			continue;
		if (!update_is_due(core, node->silence.heard_ms + limit_ms))
			continue;
		node->silence.silent = true;
		update_record(core, REASON_NODE_SILENT, NULL, CORE_NONE, i,
			      core->now_ms - node->silence.heard_ms);
	}
}

void silence_stalled(struct core *core, uint64_t length_ms)
{
	core->stall.ended_ms = core->now_ms;
	core->stall.length_ms = length_ms;
}

void silence_forget(struct node *node)
{
	node->silence.silent = false;
}

void silence_begin(const struct core *core, struct node *node)
{
	node->silence.heard_ms = core->now_ms;
}

void silence_may_be_taken(struct service *service)
{
	service->missed.perhaps_taken = true;
}

void silence_not_taken(struct service *service)
{
	service->missed.perhaps_taken = false;
}

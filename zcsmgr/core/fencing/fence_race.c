/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two nodes that have lost each other must not power each other off. A BMC acts seconds after a
 * request, even if the sender is off by then. D is the fencing delay: time enough for one node to
 * notice the loss, send its request, and for the BMC to act.
 *
 *   1. A node that has quorum by a real majority fences at once.
 *   2. With two_node and `gateway`: a node that reaches the gateway, and not its peer, fences at
 *      once. A node that reaches neither fences nobody. `stall_grace` switches this rule off.
 *   3. Otherwise a node waits D for each rank. The active node has rank 0, the standby rank 1. A
 *      node that is not sure that its peer ranks by the same facts has rank 2 or 3, by nodeid.
 *   4. A node that was itself cut off since the loss counts from the end of that, and waits longer:
 *      D under rules 1 and 2, and until all ranks have passed under rule 3. Under rule 3, an outage
 *      of the fence device does not count if it ends well before the node's turn.
 *
 * The rules decide only when to fence. None of them proves that the peer is off.
 * Model: tests/model/delay.pml.
 */
#include "fence_race.h"

#include "carrier.h"
#include "failover_times.h"
#include "fence_agent.h"
#include "fencer.h"
#include "message.h"
#include "phase.h"
#include "view.h"

enum {
	RANKS = 4,
	OLD_GRACE_MS = 5000, /* a standby of protocol 5 fences after D, whatever the grace is */
};

/* The node that holds more services comes first, by the states that both have; then the lower
   nodeid. */
static unsigned rank(const struct core *core, int peer)
{
	bool lower = core->settings.nodeid < core->nodes[peer].nodeid;
	int lead = 0;

	if (!core->settings.two_node)
		return RANKS - 1; /* without quorum, for an operator's request */
	if (core->nodes[peer].daemon.state.ending)
		return 0; /* a node that shuts down or self-fences fences nobody */
	if (!model_is_acknowledged(core, peer))
		return lower ? 2 : 3;
	service_each(core, service)
		lead += phase_claims(service->local.phase) -
			phase_claims(service->reported.by[peer].phase);
	return lead > 0 || (lead == 0 && lower) ? 0 : 1;
}

/* An older peer fences without probing the gateway. */
static bool has_won(const struct core *core, const struct node *node)
{
	if (!core->settings.two_node)
		return core->cluster.quorate;
	return node->race.probe == PROBE_GATEWAY_ONLY && node->daemon.speaks >= RACE_PROTOCOL;
}

/* Whether Corosync or this daemon has stalled, so that the peer noticed the loss much earlier. But
   a heartbeat that was in flight at the loss may be delivered only with the new ring. */
static bool is_late(const struct core *core)
{
	uint64_t ring_ms = model_new_ring_ms(core), slack_ms = core->settings.token_ms / 4;
	uint64_t notice_ms = core->config->state_interval_ms + ring_ms + CONFIG_PROMPT_MS;
	bool with_ring = core->now_ms < core->stall.ended_ms + slack_ms &&
			 core->stall.length_ms < ring_ms + slack_ms;

	return core->now_ms > core->lease.echo_ms + notice_ms ||
	       (core->stall.ended_ms != 0 && core->now_ms < core->stall.ended_ms + notice_ms &&
		!with_ring);
}

void fence_race_begin(struct core *core, int peer, bool seen)
{
	core->nodes[peer].race.out_ms = core->now_ms;
	core->nodes[peer].race.probe = PROBE_UNKNOWN;
	core->nodes[peer].race.cut_off_ms =
		!seen || (core->settings.two_node && is_late(core)) ? core->now_ms : 0;
}

bool fence_race_is_cut_off(const struct core *core, int peer)
{
	if (!core->settings.two_node)
		return view_matched(core) && !core->cluster.quorate;
	return carrier_is_lost(core) ||
	       (failover_gateway_breaks_ties(core->config) && core->gateway.state == CARRIER_LOST &&
		core->nodes[peer].race.probe != PROBE_PEER);
}

/* Maintenance counts as being cut off; an operator's `fence` waits for the end of neither.
   Heartbeats are delayed by the loss itself, and while Corosync waits for a quorum device. */
void fence_race_advance(struct core *core, int peer)
{
	struct node *node = &core->nodes[peer];
	uint64_t settled_ms = model_later(node->race.out_ms,
					  core->settings.two_node ? 0 : core->cluster.quorate_ms);
	bool cut_off = (fence_race_is_cut_off(core, peer) || !fencer_concerns(core, peer)) &&
		       !node->fencing.requested;

	if (cut_off)
		fence_agent_cancel(core, peer);
	if (core->cluster.view == 0 || cut_off ||
	    (core->stall.ended_ms == core->now_ms && view_matched(core) &&
	     core->now_ms > settled_ms + CONFIG_PROMPT_MS))
		node->race.cut_off_ms = core->now_ms;
}

/* Under rule 3 a node need not reach the fence device before its own turn. But the same outage may
   have cut the cluster links, and they need some time to come back. */
static bool is_before_turn(const struct core *core, int peer, uint64_t end_ms)
{
	const struct node_race *race = &core->nodes[peer].race;
	uint64_t delay_ms = model_delay_ms(core);

	return core->settings.two_node && !failover_gateway_breaks_ties(core->config) &&
	       race->cut_off_ms == 0 &&
	       end_ms + delay_ms / 4 < race->out_ms + rank(core, peer) * delay_ms;
}

/* A fence device that answers late was unreachable. That counts only once, because an agent may
   always be slow. A peer that has answered on the clients' network may already have fenced by rule
   3. */
void fence_race_queried(struct core *core, int peer, bool ok, enum core_probe probe,
			uint64_t retry_ms)
{
	struct node *node = &core->nodes[peer];
	bool late = core->now_ms > node->agent.began_ms + model_delay_ms(core) / 4;
	bool outage = !ok || node->retry.failures != 0 || (late && node->race.cut_off_ms == 0);

	if ((outage && !is_before_turn(core, peer, core->now_ms + (ok ? 0 : retry_ms))) ||
	    (core->settings.two_node && probe == PROBE_NOBODY && !node->fencing.requested))
		node->race.cut_off_ms = core->now_ms;
	if (node->race.probe != PROBE_PEER)
		node->race.probe = probe;
}

uint64_t fence_race_start_ms(const struct core *core, int peer, uint64_t due_ms)
{
	const struct node *node = &core->nodes[peer];
	uint64_t delay_ms = model_delay_ms(core), back_ms = node->race.cut_off_ms;

	if (node->presence.in_ring)
		return due_ms;
	if (has_won(core, node))
		return back_ms != 0 ? model_later(back_ms + delay_ms, due_ms) : due_ms;
	if (back_ms != 0)
		due_ms = model_later(back_ms, due_ms) + RANKS * delay_ms;
	return due_ms + rank(core, peer) * delay_ms;
}

/* A later request could act when the peer's delay is over. A node that misses this deadline counts
   as cut off, and has none the next time. An interrupted reboot could not be proved. */
uint64_t fence_race_deadline_ms(const struct core *core, int peer, uint64_t due_ms)
{
	const struct node *node = &core->nodes[peer];

	if (node->presence.in_ring || node->race.cut_off_ms != 0 || has_won(core, node) ||
	    fence_agent_reboots(core, peer))
		return 0;
	return fence_race_start_ms(core, peer, due_ms) + model_delay_ms(core) - CONFIG_CUT_MS;
}

uint64_t fence_race_grace_ms(const struct core *core, int peer)
{
	uint64_t grace_ms = core->config->corosync_grace_ms;
	bool hurries = core->nodes[peer].daemon.speaks < RACE_PROTOCOL && rank(core, peer) == 0;

	return hurries && grace_ms > OLD_GRACE_MS ? OLD_GRACE_MS : grace_ms;
}

void fence_race_restart(struct core *core, int peer)
{
	core->nodes[peer].race.cut_off_ms = core->now_ms;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Fence agents, and the management boards that they talk to. A board takes an order at once and
 * carries it out some seconds later, whatever has become of the agent by then. An agent that cannot
 * reach its board goes on trying for some time, so its order may arrive late.
 */
#include "internal.h"
#include "message.h"

enum {
	HELD_UP_MS = 5000, /* on its way to the board; the nodes may have lost each other since */
	REACH_MIN_MS = 300,
	REACH_MAX_MS = 1200,
	JITTER_MS = 200,    /* of a slow agent */
	AGAIN_MS = 1000,    /* between two tries to reach a board, and between two looks */
	GIVE_UP_MS = 20000, /* it was not reached */
	TIMEOUT_MS = 60000, /* the order had no effect */
	ACTS_MIN_MS = 500,  /* a board, after it has taken an order */
	ACTS_MAX_MS = 8000,
};

/* Each board has its own time. */
static uint64_t acts_ms(const struct sim *sim, int node)
{
	uint64_t luck = (sim->seed + (uint64_t)node + 1) * 0x9e3779b97f4a7c15;

	return sim->machines[node].board_ms
		       ? sim->machines[node].board_ms
		       : ACTS_MIN_MS + (luck >> 32) % (ACTS_MAX_MS - ACTS_MIN_MS + 1);
}

/* Before an agent gives an order, it asks whether that would change anything. */
static uint64_t reach_ms(struct sim *sim, int target, enum core_fence_action action)
{
	const struct machine *machine = &sim->machines[target];
	uint64_t sessions = action == FENCE_ASK ? 1 : 2;

	if (machine->fence_slow_ms != 0)
		return machine->fence_slow_ms;
	if (machine->session_ms != 0)
		return sessions * (machine->session_ms + random_between(sim, 0, JITTER_MS));
	return sessions * random_between(sim, REACH_MIN_MS, REACH_MAX_MS);
}

void fence_try_agents(struct sim *sim, int node)
{
	for (uint32_t i = 0; i < sim->cluster.node_count; i++) {
		const struct machine *target = &sim->machines[i];
		uint64_t time_ms = target->session_ms != 0 ? target->session_ms : REACH_MAX_MS;

		if (target->fence_slow_ms != 0)
			time_ms = target->fence_slow_ms;
		if (!target->fence_fails)
			core_agent_answered(sim->machines[node].core, i + 1, (uint32_t)time_ms);
	}
}

/* The target may still begin to fence, since the protocol cannot tell it of an order. */
static bool is_untold(const struct sim *sim, int node, int target)
{
	unsigned ours = sim->machines[node].protocol, theirs = sim->machines[target].protocol;

	return corosync_reaches(sim, node, target) &&
	       sim->machines[node].board_at_ms <= sim->now_ms &&
	       ((ours != 0 && ours < CUT_PROTOCOL) || (theirs != 0 && theirs < CUT_PROTOCOL));
}

static enum shot cause_of(const struct sim *sim, int node, int target)
{
	const struct machine *machine = &sim->machines[node];

	if (machine->fence_requests[target] == 0)
		return SHOT_BY_A_NODE;
	if (is_untold(sim, node, target))
		return SHOT_BY_BLIND_ORDER;
	for (unsigned i = 0; i < CORE_NODES; i++)
		if (core_durable(machine->core)->nodes[i].nodeid == (uint32_t)target + 1 &&
		    core_durable(machine->core)->nodes[i].met)
			return SHOT_BY_ORDER;
	return SHOT_BY_BLIND_ORDER;
}

void fence_call(struct sim *sim, int node, const struct core_fence *fence)
{
	int target = (int)fence->nodeid - 1;

	if (fence->action == FENCE_OFF)
		verify_fence(sim, node, target);
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++) {
		struct agent *agent = &sim->agents[i];

		if (agent->used)
			continue;
		*agent = (struct agent){.used = true,
					.action = fence->action,
					.by = node,
					.target = target,
					.cause = cause_of(sim, node, target),
					.in_contact = corosync_reaches(sim, node, target),
					.id = fence->id,
					.until_ms = fence->until_ms,
					.life = sim->machines[node].life,
					.boots = sim->machines[node].boots,
					.since_ms = sim->now_ms};
		queue_add(sim, reach_ms(sim, target, fence->action), EVENT_AGENT, node)->number = i;
		return;
	}
}

/* A new daemon ends the agents of its predecessor that were switching a node off. */
void fence_sweep(struct sim *sim, int node)
{
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++)
		if (sim->agents[i].by == node && sim->agents[i].action != FENCE_ON)
			sim->agents[i].boots = UINT64_MAX; /* fence_go_on() then ends it */
}

static void end(struct sim *sim, struct agent *agent, bool ok)
{
	struct notice notice = {.event.type = CORE_FENCE};

	agent->used = false;
	if (!sim->machines[agent->by].core || sim->machines[agent->by].life != agent->life)
		return;
	notice.event.fence.nodeid = (uint32_t)agent->target + 1;
	notice.event.fence.id = agent->id;
	notice.event.fence.ok = ok;
	notice.event.fence.off = ok && !sim->machines[agent->target].power;
	daemon_tell(sim, agent->by, &notice);
}

void fence_cancel(struct sim *sim, int node, uint64_t id)
{
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++)
		if (sim->agents[i].used && sim->agents[i].by == node && sim->agents[i].id == id)
			sim->agents[i].cancelled = true;
}

static void order(struct sim *sim, struct agent *agent)
{
	struct machine *machine = &sim->machines[agent->target];
	uint64_t at_ms = sim->now_ms + acts_ms(sim, agent->target);

	if (agent->cause == SHOT_BY_ORDER && agent->in_contact &&
	    sim->now_ms > agent->since_ms + HELD_UP_MS)
		agent->cause = SHOT_BY_BLIND_ORDER;
	agent->taken = true;
	agent->since_ms = sim->now_ms;
	if (at_ms < machine->board_at_ms) /* one order after the other */
		at_ms = machine->board_at_ms;
	machine->board_at_ms = at_ms;
	machine->cause = agent->cause;
	queue_add(sim, at_ms - sim->now_ms, EVENT_BOARD, agent->target)->number =
		agent->action == FENCE_ON;
}

void fence_go_on(struct sim *sim, unsigned index)
{
	struct agent *agent = &sim->agents[index];
	const struct machine *by = &sim->machines[agent->by],
			     *target = &sim->machines[agent->target];
	uint64_t passed_ms = sim->now_ms - agent->since_ms;

	if (machine_stands_still(by)) {
		queue_add(sim, 500, EVENT_AGENT, agent->by)->number = index;
		return;
	}
	if (!by->power || by->boots != agent->boots) {
		agent->used = false;
		return;
	}
	if (agent->cancelled ||
	    (agent->until_ms != 0 && clock_of(sim, agent->by) >= agent->until_ms)) {
		end(sim, agent, false);
		return;
	}
	if (!target->fence_fails) {
		if (agent->action == FENCE_ASK ||
		    (agent->taken && target->power == (agent->action == FENCE_ON))) {
			end(sim, agent, true);
			return;
		}
		if (!agent->taken)
			order(sim, agent);
	}
	if (passed_ms >= (agent->taken ? TIMEOUT_MS : GIVE_UP_MS))
		end(sim, agent, false);
	else
		queue_add(sim, AGAIN_MS + target->session_ms, EVENT_AGENT, agent->by)->number =
			index;
}

void fence_board_acts(struct sim *sim, int node, bool on)
{
	struct machine *machine = &sim->machines[node];

	if (on) {
		machine_boot(sim, node);
		return;
	}
	if (!machine->power)
		return;
	machine_crash(sim, node, "is switched off by its board");
	machine->shot = machine->cause;
	verify_shot(sim);
}

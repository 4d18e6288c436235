/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Fence agents and their BMCs. A BMC accepts a request at once and executes it some seconds later,
 * even if the agent has died by then. An agent that cannot reach its BMC retries for some time, so
 * its request may arrive late. A BMC without power is silent for 20 to 60 s; if there is a second
 * level, its PDU answers meanwhile.
 *
 * A hypervisor reports a suspended guest as off, and a power-off leaves its saved memory alone. A
 * power-on would resume that guest, so zcsmgr powers on only a guest that it has powered off.
 */
#include "failover_times.h"
#include "internal.h"

#include <string.h>

enum {
	LEVEL_MS = 1500, /* the first level gets this head start */
	REACH_MIN_MS = 300,
	REACH_MAX_MS = 1200,
	JITTER_MS = 200,       /* of a slow agent */
	AGAIN_MS = 1000,       /* between attempts to reach a BMC, and between status polls */
	GIVE_UP_MS = 20000,    /* it was not reached */
	SILENT_MAX_MS = 60000, /* the same for a BMC without power, with some agents */
	TIMEOUT_MS = 60000,    /* the request had no effect */
	ACTS_MIN_MS = 500,     /* a BMC, after it has accepted a request */
	ACTS_MAX_MS = 8000,
};

/* Each BMC has its own delay. */
static uint64_t acts_ms(const struct sim *sim, int node)
{
	uint64_t luck = (sim->seed + (uint64_t)node + 1) * 0x9e3779b97f4a7c15;

	return sim->machines[node].bmc_delay_ms
		       ? sim->machines[node].bmc_delay_ms
		       : ACTS_MIN_MS + (luck >> 32) % (ACTS_MAX_MS - ACTS_MIN_MS + 1);
}

static bool uses_pdu(const struct sim *sim, int node)
{
	for (unsigned i = 0; i < sim->config->fencing_count && sim->machines[node].bmc_dead; i++)
		if (sim->config->fencing[i].level > 1 &&
		    strcmp(sim->config->fencing[i].node, sim->cluster.names[node]) == 0)
			return true;
	return false;
}

bool fence_is_reachable(const struct sim *sim, int node)
{
	return !sim->machines[node].fence_fails &&
	       (!sim->machines[node].bmc_dead || uses_pdu(sim, node));
}

bool fence_is_prompt(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return fence_is_reachable(sim, node) && !machine->fence_blind && !machine->fence_locked &&
	       machine->fence_slow_ms == 0 && machine->session_ms == 0 &&
	       machine->bmc_delay_ms <= ACTS_MAX_MS;
}

bool fence_says_off(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	if (uses_pdu(sim, node))
		return machine->outlet_off;
	return !machine->power || machine->suspended || machine->fence_blind;
}

static uint64_t give_up_ms(const struct sim *sim, const struct agent *agent)
{
	if (agent->taken)
		return TIMEOUT_MS;
	return GIVE_UP_MS + (sim->machines[agent->target].bmc_dead
				     ? sim->seed * 1000 % (SILENT_MAX_MS - GIVE_UP_MS)
				     : 0);
}

/* A status of "off" is confirmed by a power-off. Before an agent sends a request, it checks whether
   that would change anything. */
static uint64_t reach_ms(struct sim *sim, int target, enum core_fence_action action)
{
	const struct machine *machine = &sim->machines[target];
	uint64_t sessions = action == FENCE_ASK && !fence_says_off(sim, target) ? 1 : 2;

	if (machine->fence_slow_ms != 0)
		return machine->fence_slow_ms;
	if (machine->session_ms != 0)
		return sessions * (machine->session_ms + random_between(sim, 0, JITTER_MS));
	return sessions * random_between(sim, REACH_MIN_MS, REACH_MAX_MS);
}

void fence_call(struct sim *sim, int node, const struct core_fence *fence)
{
	int target = (int)fence->nodeid - 1;

	if (fence->action == FENCE_OFF) {
		sim->machines[target].confirmed_down = false;
		verify_fence(sim, node, target);
	}
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++) {
		struct agent *agent = &sim->agents[i];

		if (agent->used)
			continue;
		*agent = (struct agent){.used = true,
					.action = fence->action,
					.by = node,
					.target = target,
					.cause = sim->machines[node].fence_requests[target]
							 ? SHOT_BY_COMMAND
							 : SHOT_BY_A_NODE,
					.id = fence->id,
					.until_ms = fence->until_ms,
					.life = sim->machines[node].life,
					.boots = sim->machines[node].boots,
					.since_ms = sim->now_ms};
		queue_add(sim,
			  reach_ms(sim, target, fence->action) +
				  (uses_pdu(sim, target) ? LEVEL_MS : 0),
			  EVENT_AGENT, node)
			->number = i;
		return;
	}
}

/* A new daemon kills its predecessor's agents that were powering a node off. */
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
	notice.event.fence.off = ok && fence_says_off(sim, agent->target);
	notice.event.fence.probe = lan_probe(sim, agent->by, agent->target);
	if (notice.event.fence.off && sim->machines[agent->target].suspended)
		sim->machines[agent->target].was_reported_off = true;
	daemon_notify(sim, agent->by, &notice);
}

void fence_cancel(struct sim *sim, int node, uint64_t id)
{
	array_each(agent, sim->agents, sizeof(sim->agents) / sizeof(sim->agents[0])) {
		if (!agent->used || agent->by != node || agent->id != id)
			continue;
		agent->cancelled = true;
		if (agent->action == FENCE_OFF)
			sim->machines[agent->target].off_pending_ms =
				agent->since_ms +
				failover_delay_ms(sim->config, sim->cluster.token_ms);
	}
}

static void order(struct sim *sim, struct agent *agent)
{
	struct machine *machine = &sim->machines[agent->target];
	uint64_t at_ms = sim->now_ms + acts_ms(sim, agent->target);

	machine->power_off_ms = at_ms - agent->since_ms;
	agent->taken = true;
	agent->since_ms = sim->now_ms;
	if (at_ms < machine->bmc_done_ms) /* one request at a time */
		at_ms = machine->bmc_done_ms;
	machine->bmc_done_ms = at_ms;
	machine->cause = agent->cause;
	if (agent->action == FENCE_OFF) {
		machine->shot_by = agent->by;
		machine->shot_life = agent->life;
		machine->command_timed_out = false;
	}
	queue_add(sim, at_ms - sim->now_ms, EVENT_BMC, agent->target)->number =
		agent->action == FENCE_ON;
}

static bool skips_power_on(const struct agent *agent, const struct machine *target)
{
	return agent->action == FENCE_ON && !agent->taken && target->guest &&
	       target->shot == SHOT_NOT;
}

void fence_go_on(struct sim *sim, unsigned index)
{
	struct agent *agent = &sim->agents[index];
	const struct machine *by = &sim->machines[agent->by],
			     *target = &sim->machines[agent->target];
	uint64_t passed_ms = sim->now_ms - agent->since_ms;

	if (machine_is_stalled(by)) {
		queue_add(sim, 500, EVENT_AGENT, agent->by)->number = index;
		return;
	}
	if (!by->power || by->boots != agent->boots) {
		agent->used = false;
		return;
	}
	if (skips_power_on(agent, target)) {
		end(sim, agent, true);
		return;
	}
	if (agent->cancelled || target->fence_blind ||
	    (agent->until_ms != 0 && clock_of(sim, agent->by) >= agent->until_ms)) {
		end(sim, agent, false);
		return;
	}
	if (fence_is_reachable(sim, agent->target)) {
		if (agent->action == FENCE_ASK ||
		    (agent->taken &&
		     fence_says_off(sim, agent->target) != (agent->action == FENCE_ON))) {
			end(sim, agent, true);
			return;
		}
		if (!agent->taken)
			order(sim, agent);
	}
	if (passed_ms < give_up_ms(sim, agent)) {
		queue_add(sim, AGAIN_MS + target->session_ms, EVENT_AGENT, agent->by)->number =
			index;
		return;
	}
	if (agent->action == FENCE_OFF && agent->taken && agent->cause == SHOT_BY_COMMAND)
		sim->machines[agent->target].command_timed_out = true;
	end(sim, agent, false);
}

/* An agent waits for the node's power-off, and the daemon that has started that agent works. */
static bool is_watched(const struct sim *sim, int node)
{
	array_each(agent, sim->agents, sizeof(sim->agents) / sizeof(sim->agents[0]))
		if (agent->used && agent->target == node && agent->taken && !agent->cancelled &&
		    agent->life == sim->machines[agent->by].life &&
		    !machine_is_stalled(&sim->machines[agent->by]))
			return true;
	return false;
}

void fence_bmc_acts(struct sim *sim, int node, bool on)
{
	struct machine *machine = &sim->machines[node];

	machine->outlet_off = uses_pdu(sim, node) && !on;
	if (on) {
		machine_boot(sim, node);
		return;
	}
	if (!machine->power || machine->suspended || machine->fence_locked)
		return;
	machine_crash(sim, node, "is powered off by its BMC");
	sim->numbers.power_offs++;
	machine->shot = machine->cause;
	machine->shot_unwatched = !is_watched(sim, node);
	machine->left_to_operator = machine->confirmed_down;
	machine->power_on_due_since_ms = sim->now_ms;
	verify_shot(sim);
}

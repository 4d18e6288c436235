/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operator's commands. What the operator confirms is true, except in `lie`. */
#include "internal.h"

enum { PREFLIGHT_WAIT_MS = 50 };

static bool can_obey(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return daemon_runs(sim, node) && !machine_is_stalled(machine) && !machine->daemon_frozen;
}

static void accept_loss(struct sim *sim, int absent)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		int index = volume_side(sim, absent, i);

		if (index == CORE_NONE)
			continue;
		writer_forgive(sim, i, sim->volumes[i].nodes[1 - index]);
		sim->machines[absent].given_up = sim->loss_accepted = true;
	}
}

/* The generation that the daemon knows, or is about to hear of. It may be out of date: DRBD 9
   begins a new generation at the first write, without an event. */
static uint64_t reported_generation(const struct sim *sim, int service, int side)
{
	const struct volume *volume = &sim->volumes[service];
	int node = volume->nodes[side];

	return sim->storage_due[node] ? volume->sides[side].current
				      : sim->machines[node].told[service].current;
}

/* Notes which replicas the operator was shown before confirming, as the real command does. */
static void see_copies(struct sim *sim, const struct sim_action *action,
		       struct core_generations *seen)
{
	int side = volume_side(sim, action->other, action->service);
	struct volume *volume = &sim->volumes[action->service];

	if (side == CORE_NONE)
		return;
	seen->lost = reported_generation(sim, action->service, side);
	seen->kept = reported_generation(sim, action->service, 1 - side);
	volume->sides[side].ordered = (struct core_generations){
		.lost = volume->sides[side].current, .kept = volume->sides[1 - side].current};
}

bool operator_command(struct sim *sim, const struct sim_action *action)
{
	static const enum core_verb verbs[SIM_VERBS] = {
		[SIM_START] = CORE_VERB_START,
		[SIM_START_UNTIL] = CORE_VERB_START,
		[SIM_STOP] = CORE_VERB_STOP,
		[SIM_RESTART] = CORE_VERB_RESTART,
		[SIM_RESTART_FORCE] = CORE_VERB_RESTART,
		[SIM_MOVE] = CORE_VERB_MOVE,
		[SIM_MOVE_FORCE] = CORE_VERB_MOVE,
		[SIM_STANDBY] = CORE_VERB_STANDBY,
		[SIM_STANDBY_FORCE] = CORE_VERB_STANDBY,
		[SIM_ONLINE] = CORE_VERB_ONLINE,
		[SIM_MAINTENANCE] = CORE_VERB_MAINTENANCE,
		[SIM_CLEANUP] = CORE_VERB_CLEANUP,
		[SIM_CONFIRM_DOWN] = CORE_VERB_CONFIRM_DOWN,
		[SIM_ACCEPT_LOSS] = CORE_VERB_CONFIRM_DOWN,
		[SIM_LIE] = CORE_VERB_CONFIRM_DOWN,
		[SIM_FENCE] = CORE_VERB_FENCE,
		[SIM_CRASH_TEST] = CORE_VERB_CRASH_TEST,
		[SIM_RELOAD] = CORE_VERB_RELOAD,
		[SIM_RECOVER] = CORE_VERB_DISCARD,
	};
	struct core_command command = {
		.verb = verbs[action->verb],
		.service = action->service,
		.resource = action->resource,
		.nodeid = action->other == CORE_NONE ? 0 : (uint32_t)action->other + 1,
		.on = action->flag,
		.accept_loss = action->verb == SIM_ACCEPT_LOSS,
		.force = action->verb == SIM_STANDBY_FORCE || action->verb == SIM_MOVE_FORCE ||
			 action->verb == SIM_RESTART_FORCE,
	};
	int node = action->node;

	for (int i = 0; node == CORE_NONE && i < (int)sim->cluster.node_count; i++)
		if (can_obey(sim, i) && sim->machines[i].connected)
			node = i;
	if (node == CORE_NONE || !can_obey(sim, node))
		return false;
	if (command.verb == CORE_VERB_CONFIRM_DOWN) {
		if (action->verb == SIM_LIE)
			sim->lied = true;
		else if (sim->machines[action->other].power)
			return false;
		sim->machines[action->other].left_to_operator = true;
		sim->machines[action->other].confirmed_down = true;
		if (command.accept_loss)
			accept_loss(sim, action->other);
	}
	/* 0 means the whole stack, so also "up to the last resource". */
	if (action->verb == SIM_START_UNTIL &&
	    action->resource + 1 < (int)sim->config->services[action->service].resource_count)
		command.until = (unsigned)action->resource + 1;
	if (command.verb == CORE_VERB_DISCARD)
		see_copies(sim, action, &command.seen);
	daemon_obey(sim, &command, node);
	return true;
}

void sim_await_preflight(struct sim *sim)
{
	while (sim->in_preflight && sim->now_ms < sim->ordered_ms + PREFLIGHT_WAIT_MS &&
	       !sim_violation(sim)->found)
		sim_run(sim, sim->now_ms + 1);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * L1: two nodes that power each other off stay off until an operator comes. That breaks the
 * promise, except in the classes that docs/dev/exceptions.md lists. Those are counted.
 */
#include "internal.h"
#include "message.h"

enum { TOGETHER_MS = 5000 }; /* two outages that begin and end within this time count as one */

static bool is_cut_off(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return !machine_has_working_daemon(machine) || !lan_reaches_gateway(sim, node) ||
	       !fence_is_reachable(sim, 1 - node) || sim->machines[1 - node].fence_blind ||
	       (sim->cluster.quorum == SIM_QDEVICE && !machine->vote);
}

/* Notes when each of two nodes last had a fault of its own since it lost its peer. */
void verify_cut_off(struct sim *sim)
{
	if (sim->cluster.node_count != 2 || sim->config->fencing_count == 0)
		return;
	for (int i = 0; i < 2; i++) {
		struct machine *machine = &sim->machines[i];

		if (machine->power && is_cut_off(sim, i)) {
			if (machine->cut_off_ms == 0)
				machine->cut_off_since_ms = sim->now_ms;
			machine->cut_off_ms = sim->now_ms;
		} else if (machine->power && machine->memory.contact_ms == sim->now_ms) {
			machine->cut_off_ms = 0;
		}
	}
}

/* The class that one node alone brings about; EXCUSE_NONE: none. */
static enum sim_excuse class_of_node(const struct sim *sim, const struct machine *machine)
{
	uint32_t token_ms = sim->cluster.token_ms;

	if (machine->shot == SHOT_BY_COMMAND)
		return EXCUSE_BOTH_OFF_OPERATOR;
	if (machine->protocol != 0 && machine->protocol < RACE_PROTOCOL)
		return EXCUSE_BOTH_OFF_UPGRADE;
	/* It was paused since its last contact, and may misjudge when it lost its peer. */
	if (sim->cluster.quorum == SIM_TWO_NODE && machine->woken_ms != 0 &&
	    machine->woken_ms + TOGETHER_MS > machine->memory.contact_ms)
		return EXCUSE_BOTH_OFF_PAUSED;
	if (failover_delay_needed_ms(token_ms, machine->power_off_ms) >
	    failover_delay_ms(sim->config, token_ms))
		return EXCUSE_BOTH_OFF_SLOW_DEVICE;
	return EXCUSE_NONE;
}

static bool are_apart(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms + TOGETHER_MS || b_ms > a_ms + TOGETHER_MS;
}

/* A BMC still acts on a request that was sent before the split ended. */
static bool lan_was_split(const struct sim *sim)
{
	uint64_t delay_ms = failover_delay_ms(sim->config, sim->cluster.token_ms);

	return sim->lan_split ||
	       (sim->lan_joined_ms != 0 && sim->now_ms < sim->lan_joined_ms + delay_ms);
}

static enum sim_excuse class_of(const struct sim *sim)
{
	uint64_t a_ms = sim->machines[0].cut_off_ms, b_ms = sim->machines[1].cut_off_ms;

	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		if (class_of_node(sim, &sim->machines[i]) != EXCUSE_NONE)
			return class_of_node(sim, &sim->machines[i]);
	if (lan_was_split(sim) && failover_gateway_breaks_ties(sim->config) &&
	    sim->cluster.quorum == SIM_TWO_NODE)
		return EXCUSE_BOTH_OFF_SPLIT_LAN;
	if (a_ms != 0 && b_ms != 0 && sim->cluster.quorum == SIM_QDEVICE)
		return EXCUSE_BOTH_OFF_VOTE_MOVED;
	if (a_ms != 0 && b_ms != 0 &&
	    (are_apart(a_ms, b_ms) ||
	     are_apart(sim->machines[0].cut_off_since_ms, sim->machines[1].cut_off_since_ms)))
		return EXCUSE_BOTH_OFF_CUT_OFF;
	return EXCUSE_NONE;
}

void verify_shot(struct sim *sim)
{
	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		if (sim->machines[i].shot == SHOT_NOT)
			return;
	if (class_of(sim) == EXCUSE_NONE)
		broken(sim, "L1", "the nodes powered each other off");
	else
		excuse(sim, class_of(sim));
}

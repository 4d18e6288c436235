/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Snapshots of a virtual machine, and rollbacks to them: of its disks alone, or with its memory. */
#include "action.h"

#include <stdlib.h>
#include <string.h>

enum { RETRY_MS = 10 };

struct snapshot {
	struct machine machine; /* as if it had been paused */
	struct side sides[CONFIG_SERVICES];
	/* The contents of machine.core. A core has pointers into itself, so it can be restored only
	   to the same address; see snapshot_keeps(). */
	void *core;
};

bool snapshot_keeps(const struct sim *sim, int node, const struct core *core)
{
	for (unsigned i = 0; i < SIM_SNAPSHOTS; i++)
		if (sim->snapshots[node][i] && sim->snapshots[node][i]->machine.core == core)
			return true;
	return false;
}

static void free_snapshot(struct sim *sim, int node, unsigned number)
{
	struct snapshot *snapshot = sim->snapshots[node][number];

	if (!snapshot)
		return;
	sim->snapshots[node][number] = NULL;
	if (snapshot->machine.core != sim->machines[node].core &&
	    !snapshot_keeps(sim, node, snapshot->machine.core))
		free(snapshot->machine.core);
	free(snapshot->core);
	free(snapshot);
}

void snapshot_free_all(struct sim *sim, int node)
{
	for (unsigned i = 0; i < SIM_SNAPSHOTS; i++)
		free_snapshot(sim, node, i);
}

/* ---- taking one ------------------------------------------------------------------------------ */

/* A snapshot cannot hold the simulator's pending events, so it waits until the node has none. */
static bool is_busy(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	for (unsigned i = 0; i < sim->queue_count; i++) {
		const struct event *event = sim->queue[i];

		if (event->node == node &&
		    (event->kind == EVENT_NOTICE || event->kind == EVENT_STORED ||
		     event->kind == EVENT_STAGED || event->kind == EVENT_POWERED ||
		     event->kind == EVENT_DAEMON || event->kind == EVENT_CONNECT))
			return true;
	}
	for (unsigned i = 0; i < SIM_CHILDREN; i++)
		if (machine->children[i].used)
			return true;
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++)
		if (sim->agents[i].used && sim->agents[i].by == node)
			return true;
	return machine->inbox || machine->forming || machine->held_count != 0 ||
	       machine->missed_count != 0;
}

static void *allocate(size_t size)
{
	void *memory = calloc(1, size);

	if (!memory)
		abort();
	return memory;
}

void snapshot_take(struct sim *sim, int node, unsigned number)
{
	const struct machine *machine = &sim->machines[node];
	struct snapshot *snapshot;

	if (is_busy(sim, node)) {
		queue_add(sim, RETRY_MS, EVENT_SNAPSHOT, node)->number = number;
		return;
	}
	free_snapshot(sim, node, number);
	snapshot = sim->snapshots[node][number] = allocate(sizeof(*snapshot));
	snapshot->machine = *machine;
	if (!machine->paused) {
		snapshot->machine.clock_ms = clock_of(sim, node);
		snapshot->machine.clock_at_ms = sim->now_ms;
	}
	snapshot->machine.paused = snapshot->machine.soft_watchdog = true;
	if (machine->fed_ms > sim->now_ms)
		snapshot->machine.fed_ms = sim->now_ms;
	if (machine->core)
		snapshot->core = memcpy(allocate(core_size()), machine->core, core_size());
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (side_of(sim, node, i))
			snapshot->sides[i] = *side_of(sim, node, i);
}

bool action_snapshot(struct sim *sim, const struct sim_action *action)
{
	if (action->number >= SIM_SNAPSHOTS)
		return false;
	snapshot_take(sim, action->node, (unsigned)action->number);
	return true;
}

/* ---- going back to it ------------------------------------------------------------------------ */

/* No replica has the writes that only this one had: the administrator has destroyed them. */
static void restore_replicas(struct sim *sim, int node, const struct snapshot *snapshot)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		if (!side_of(sim, node, i))
			continue;
		*side_of(sim, node, i) = snapshot->sides[i];
		writer_forgive_destroyed(sim, i);
	}
}

/* The node's TCP connections are of the past, so its peers get a reset. */
static void break_connections(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	for (int i = 0; i < (int)sim->config->service_count; i++) {
		int index = volume_side(sim, node, i);

		if (index != CORE_NONE &&
		    sim->volumes[i].sides[1 - index].link == STORAGE_CONNECTED)
			volume_lost(sim, i, 1 - index);
	}
	/* Corosync cannot catch up with a ring whose messages it has forgotten. So the node gets a
	   ring that no other node has, even one that was rolled back, too. */
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (i != node && sim->machines[i].ring.seq == machine->ring.seq)
			machine->ring.nodeid = SIM_NODES + 1 + (uint32_t)node;
}

/* The counters that make pending events void keep rising, and the BMC is outside of the machine. */
static void restore_memory(struct sim *sim, int node, const struct snapshot *snapshot)
{
	struct machine *machine = &sim->machines[node];
	const struct machine now = *machine;

	*machine = snapshot->machine;
	memcpy(&machine->fence_fails, &now.fence_fails,
	       sizeof(now) - offsetof(struct machine, fence_fails));
	memcpy(machine->starts, now.starts, sizeof(now.starts));
	machine->boots = now.boots + 1;
	machine->life = machine->watchdog_life = now.life + 1;
	machine->form_id = now.form_id + 1;
	machine->votes_id = now.votes_id + 1;
	machine->watchdog_at_ms = 0;
	if (snapshot->core)
		memcpy(machine->core, snapshot->core, core_size());
	break_connections(sim, node);
	verify_restored(sim, node);
	sim->changed = true;
}

/* The system disk has the state file, and the installed version of zcsmgr. */
static void restore_system(struct machine *machine, const struct snapshot *snapshot)
{
	machine->durable = snapshot->machine.durable;
	machine->old_durable = snapshot->machine.old_durable;
	machine->protocol = snapshot->machine.protocol;
}

bool action_rollback(struct sim *sim, const struct sim_action *action)
{
	const struct snapshot *snapshot = action->number < SIM_SNAPSHOTS
						  ? sim->snapshots[action->node][action->number]
						  : NULL;
	struct machine *machine = &sim->machines[action->node];
	bool with_memory = action->verb == SIM_ROLLBACK_MEMORY;

	if (!snapshot || machine->dead || machine->bmc_dead ||
	    (with_memory && !snapshot->machine.power))
		return false;
	machine_crash(sim, action->node, "is powered off for the rollback");
	sim->old_state |= node_bit(action->node);
	if (action->verb == SIM_RESTORE_SYSTEM)
		verify_state_lost(sim, action->node);
	else
		restore_replicas(sim, action->node, snapshot);
	if (with_memory) {
		restore_memory(sim, action->node, snapshot);
		return true;
	}
	restore_system(machine, snapshot);
	volume_power_lost(sim, action->node);
	return true;
}

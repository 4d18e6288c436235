/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * S1 and S4 for a guest that is replaced while it is paused together with its watchdog, or
 * suspended, or that is rolled back with its memory. Its resources are still up when it resumes. It
 * must acknowledge no write, and must self-fence as soon as it can know.
 */
#include "internal.h"

enum { SELF_FENCE_MS = 5000 };

bool verify_counts_as_off(const struct sim *sim, int node)
{
	return sim->machines[node].was_reported_off ||
	       (has_leases(sim) && machine_is_overdue(sim, node));
}

static void note_replaced(struct sim *sim, int node, int successor, bool by_lease)
{
	struct machine *machine = &sim->machines[node];

	machine->zombie = true;
	machine->replaced.by = successor;
	machine->replaced.by_lease = by_lease;
	machine->replaced.life = machine->life;
	machine->replaced.knows_since_ms = sim->now_ms;
	excuse(sim, EXCUSE_REPLACED_GUEST);
}

void verify_replacing(struct sim *sim, int node, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		struct machine *machine = &sim->machines[i];

		if (i == node || machine->zombie || !verify_counts_as_off(sim, i) ||
		    !runs_any(sim, i, service))
			continue;
		note_replaced(sim, i, node, !machine->was_reported_off);
	}
}

void verify_restored(struct sim *sim, int node)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		int side = volume_side(sim, node, i);

		if (side != CORE_NONE && runs_any(sim, node, i) && !sim->machines[node].zombie)
			note_replaced(sim, node, sim->volumes[i].nodes[1 - side], false);
	}
}

/* Its RTC shows that its lease is over, or it hears its successor. */
static bool can_know(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];
	int successor = machine->replaced.by;

	if (!machine_has_working_daemon(machine) || machine->reset_fails)
		return false;
	if (machine->replaced.by_lease && !machine->no_rtc &&
	    machine->replaced.life == machine->life)
		return true;
	return machine_has_working_daemon(&sim->machines[successor]) &&
	       machine->memory.contact_ms + 2 * (uint64_t)sim->config->state_interval_ms >
		       sim->now_ms;
}

static bool shares_a_service(const struct sim *sim, int node)
{
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (runs_any(sim, node, i) && runs_any(sim, sim->machines[node].replaced.by, i))
			return true;
	return false;
}

void verify_replaced(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->zombie)
		return;
	if (!can_know(sim, node) || !shares_a_service(sim, node))
		machine->replaced.knows_since_ms = sim->now_ms;
	else if (sim->now_ms >= machine->replaced.knows_since_ms + SELF_FENCE_MS)
		broken(sim, "S1", "%s was replaced during its pause, and does not self-fence",
		       name_of(sim, node));
}

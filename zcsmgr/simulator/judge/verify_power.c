/* SPDX-License-Identifier: GPL-2.0-or-later */
/* L1: a node that zcsmgr has powered off is powered on again. */
#include "internal.h"

#include <string.h>

enum { POWER_ON_MS = 200000 }; /* a fencer that has rebooted first gives its peer time to boot */

static bool is_configured_to_power_on(const struct sim *sim, int node)
{
	const struct config *config = sim->machines[sim->machines[node].shot_by].config;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, sim->cluster.names[node]) == 0)
			return config->fencing[i].power_on;
	return false;
}

bool verify_awaits_power_on(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->shot != SHOT_NOT && !machine->left_to_operator && !machine->dead &&
	       !machine->bmc_dead && !machine->given_up && is_configured_to_power_on(sim, node);
}

void verify_power_on(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	const struct machine *fencer = &sim->machines[machine->shot_by];

	if (!verify_awaits_power_on(sim, node))
		return;
	if (!fence_is_prompt(sim, node) || fencer->shot != SHOT_NOT || machine->command_timed_out ||
	    (!fencer->booted && sim->cluster.node_count > 2) ||
	    (machine->shot_unwatched && fencer->life != machine->shot_life))
		machine->left_to_operator = true;
	else if (!machine_has_working_daemon(fencer) || fencer->fence_requests[node] != 0)
		machine->power_on_due_since_ms = sim->now_ms;
	else if (sim->now_ms >= machine->power_on_due_since_ms + POWER_ON_MS)
		broken(sim, "L1", "%s has powered %s off, and does not power it on again",
		       name_of(sim, machine->shot_by), name_of(sim, node));
}

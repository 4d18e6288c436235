/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks S6: a command that reports success has had its effect. */
#include "internal.h"

static const struct core_intent *maintenance(const struct sim *sim, int node, int service)
{
	const struct core *core = sim->machines[node].core;

	return core ? &core_durable(core)->services[service].maintenance : NULL;
}

/*
 * The daemon does not know of the command yet, and would still act on the service that it runs. It
 * may also know of a newer command. A daemon that has just started acts on nothing before it has
 * heard the others.
 */
static bool has_not_heard(struct sim *sim, int node, int service,
			  const struct core_command *command)
{
	const struct core_intent *its = maintenance(sim, node, service);

	if (!its || !runs_any(sim, node, service) || its->value == command->on ||
	    sim_status(sim, node)->services[service].phase == PHASE_UNKNOWN)
		return false;
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		const struct core_intent *other = maintenance(sim, i, service);

		if (other && other->value == command->on && other->sequence >= its->sequence)
			return true;
	}
	return false;
}

/* Since the last command was given. */
static bool has_run(const struct sim *sim, int node, int service)
{
	return runs_any(sim, node, service) || (sim->run_by[service] & node_bit(node)) ||
	       sim->run_ms[service][node] >= sim->ordered_ms;
}

static bool has_run_anywhere(const struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (has_run(sim, i, service))
			return true;
	return false;
}

/* The service has been there since, or the node off; it may have changed again. */
static void verify_came_true(struct sim *sim, const struct core_command *command)
{
	int node = (int)command->nodeid - 1;

	switch (command->verb) {
	case CORE_VERB_START:
		if (command->until == 0 && !has_run_anywhere(sim, command->service))
			broken(sim, "S6", "start reported success, but %s did not run on any node",
			       sim->config->services[command->service].name);
		break;
	case CORE_VERB_MOVE:
		if (node >= 0 && !has_run(sim, node, command->service))
			broken(sim, "S6", "move reported success, but %s did not run on %s",
			       sim->config->services[command->service].name, name_of(sim, node));
		break;
	case CORE_VERB_FENCE:
	case CORE_VERB_CRASH_TEST:
		if (sim->machines[node].power && !sim->machines[node].was_reported_off &&
		    sim->machines[node].boots == sim->ordered_boots)
			broken(sim, "S6", "a command reported success, but %s was not powered off",
			       name_of(sim, node));
		break;
	default:
		break;
	}
}

static bool is_undone(struct sim *sim, const struct core_command *command, int node, int service)
{
	bool meant = command->service == CORE_NONE || command->service == service;

	switch (command->verb) {
	case CORE_VERB_STOP:
		return meant && runs_any(sim, node, service);
	case CORE_VERB_STANDBY:
		return command->nodeid == (uint32_t)node + 1 && runs_any(sim, node, service);
	case CORE_VERB_MAINTENANCE:
		return meant && has_not_heard(sim, node, service, command);
	default:
		return false;
	}
}

/* S6: a command is answered "done" only when it is done. */
void verify_done(struct sim *sim, int node, const struct core_command *command)
{
	if (sim->lied && excuse(sim, EXCUSE_FALSE_CONFIRMATION))
		return;
	verify_came_true(sim, command);
	for (int i = 0; i < (int)sim->config->service_count; i++)
		for (int j = 0; j < (int)sim->cluster.node_count; j++) {
			if (!is_undone(sim, command, j, i))
				continue;
			if (sim->machines[node].zombie || sim->machines[j].zombie ||
			    verify_counts_as_off(sim, j))
				excuse(sim, EXCUSE_REPLACED_GUEST);
			else if (sim->machines[j].by_hand[i])
				excuse(sim, EXCUSE_STARTED_BY_HAND);
			else
				broken(sim, "S6", "a command reported success, but %s still has %s",
				       name_of(sim, j), sim->config->services[i].name);
		}
}

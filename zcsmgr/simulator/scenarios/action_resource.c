/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Faults of disks and resources, and what people do to them by hand. */
#include "action.h"

bool action_fail_disk(struct sim *sim, const struct sim_action *action)
{
	int index = volume_side(sim, action->node, action->service);
	struct volume *volume = &sim->volumes[action->service];

	if (index == CORE_NONE || volume->sides[index].failed)
		return false;
	/* The last replica that is surely up to date never fails: without it no promise could be
	   kept. */
	if (volume->sides[1 - index].failed || volume->sides[1 - index].fresh ||
	    !volume->sides[1 - index].consistent ||
	    (!volume->sides[index].split &&
	     volume->sides[1 - index].current != volume->sides[index].current) ||
	    sim_lacks(sim, volume->nodes[1 - index], action->service) > 0)
		return false;
	volume_fail(sim, action->node, action->service);
	return true;
}

/* Only a standby's: a Primary's hang would stop the writes, which its monitors then report. */
bool action_hang_drbd(struct sim *sim, const struct sim_action *action)
{
	if (!sim->machines[action->node].booted)
		return false;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (runs_any(sim, action->node, i) || starts_any(sim, action->node, i))
			return false;
	sim->machines[action->node].drbd_hung = sim->was_unwatched = true;
	link_changed(sim);
	return true;
}

bool action_slow_resync(struct sim *sim, const struct sim_action *action)
{
	sim->slow_resync = action->flag;
	return true;
}

bool action_replace_disk(struct sim *sim, const struct sim_action *action)
{
	int index = volume_side(sim, action->node, action->service);

	if (index == CORE_NONE || !sim->volumes[action->service].sides[index].failed)
		return false;
	volume_replace(sim, action->node, action->service);
	return true;
}

bool action_replace_node(struct sim *sim, const struct sim_action *action)
{
	struct sim_action no_state = {.verb = SIM_STORE_LOST, .node = action->node};

	if (!action_change_store(sim, &no_state))
		return false;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (side_of(sim, action->node, i))
			volume_replace(sim, action->node, i);
	return true;
}

bool action_fail(struct sim *sim, const struct sim_action *action)
{
	struct order *order = NULL;

	for (unsigned i = 0; i < sim->fail_count; i++)
		if (sim->fails[i].times == 0)
			order = &sim->fails[i];
	if (!order && sim->fail_count < SIM_ORDERS)
		order = &sim->fails[sim->fail_count++];
	if (!order)
		return false;
	*order = (struct order){.node = action->node,
				.service = action->service,
				.resource = action->resource,
				.operation = action->operation,
				.end = action->end,
				.times = action->number ? (unsigned)action->number : 1};
	return true;
}

static bool is_volume(const struct sim *sim, const struct sim_action *action)
{
	return action->resource == 0 && sim->volumes[action->service].nodes[0] != CORE_NONE;
}

bool action_break_resource(struct sim *sim, const struct sim_action *action)
{
	if (!sim_is_up(sim, action->node, action->service, action->resource) ||
	    is_volume(sim, action))
		return false;
	resource_went_down(sim, action->node, action->service, action->resource,
			   action->verb == SIM_STOP_BY_HAND ? VERDICT_STOPPED : VERDICT_GONE);
	return true;
}

bool action_make_sick(struct sim *sim, const struct sim_action *action)
{
	if (!sim_is_up(sim, action->node, action->service, action->resource) ||
	    is_volume(sim, action))
		return false;
	resource_fell_sick(sim, action->node, action->service, action->resource,
			   action->verb == SIM_MUTE ? VERDICT_TIMEOUT : VERDICT_FAILED);
	return true;
}

bool action_unstick(struct sim *sim, const struct sim_action *action)
{
	child_unstick(sim, action->node);
	return true;
}

bool action_needed(struct sim *sim, const struct sim_action *action)
{
	if (sim->config->services[action->service].needs_count == 0)
		return false;
	sim->machines[action->node].lacks_unit[action->service] = !action->flag;
	daemon_notify_needs(sim, action->node);
	return true;
}

bool action_ldap(struct sim *sim, const struct sim_action *action)
{
	sim->machines[action->node].probes_ldap[action->service] = true;
	sim->machines[action->node].lacks_ldap[action->service] = !action->flag;
	daemon_notify_needs(sim, action->node);
	return true;
}

bool action_foreign(struct sim *sim, const struct sim_action *action)
{
	sim->foreign[action->service] = action->flag;
	return true;
}

bool action_arp_cache(struct sim *sim, const struct sim_action *action)
{
	sim->arp_cache = action->flag;
	return true;
}

bool action_obstacle(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = &sim->machines[action->node];

	if (action->operation == OPERATION_STOP)
		machine->stop_obstacles[action->service] |= 1U << action->resource;
	if (action->operation == OPERATION_START)
		machine->start_obstacles[action->service] |= 1U << action->resource;
	return action->operation == OPERATION_STOP || action->operation == OPERATION_START;
}

/* Somebody starts the service by hand, after making sure that nothing of it is up anywhere. */
bool action_by_hand(struct sim *sim, const struct sim_action *action)
{
	int index = volume_side(sim, action->node, action->service);
	const struct side *side;

	if (!sim->machines[action->node].power || index == CORE_NONE)
		return false;
	side = &sim->volumes[action->service].sides[index];
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		for (unsigned j = 0; j < sim->config->services[action->service].resource_count; j++)
			if (sim_is_up(sim, i, action->service, (int)j) ||
			    sim->machines[i].up[action->service][j] != RES_DOWN ||
			    sim->machines[i].core)
				return false;
	if (side->held)
		link_connect_by_hand(sim, action->service);
	if (side->disk != STORAGE_UPTODATE || side->link != STORAGE_CONNECTED)
		return false;
	sim->machines[action->node].by_hand[action->service] = true;
	resource_by_hand(sim, action->node, action->service);
	return true;
}

/* Only where Zimbra's files are, and only while Zimbra is left to the operator. */
bool action_install(struct sim *sim, const struct sim_action *action)
{
	const struct core *core = sim->machines[action->node].core;
	int last = (int)sim->config->services[action->service].resource_count - 1;

	if (!sim->machines[action->node].power ||
	    machine_is_stalled(&sim->machines[action->node]) || !core ||
	    !core_is_left_alone(core, action->service, last))
		return false;
	return resource_install(sim, action->node, action->service, last);
}

bool action_set_drbd(struct sim *sim, const struct sim_action *action)
{
	struct drbd_settings *settings = &sim->drbd_settings;

	if (action->verb == SIM_DONT_CARE)
		settings->dont_care[action->node] = action->flag;
	else if (action->verb == SIM_NO_HANDLER)
		settings->no_handler[action->node] = action->flag;
	else if (action->verb == SIM_PROTOCOL_A)
		settings->protocol_a = action->flag;
	else if (action->verb == SIM_TWO_PRIMARIES)
		settings->two_primaries = action->flag;
	else
		settings->discards = action->flag;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		volume_changed(sim, i);
	return true;
}

bool action_leftover(struct sim *sim, const struct sim_action *action)
{
	return resource_leave(sim, action->node, action->service, action->resource);
}

/* The node was replaced while its watchdog was paused, and cannot stop on its suspended disk. */
static bool is_stale_primary(const struct sim *sim, const struct volume *volume, int index)
{
	return sim->machines[volume->nodes[index]].zombie && volume->sides[index].suspended;
}

/* The operator resets a stale Primary, and keeps its peer's replica.
 */
bool action_discard(struct sim *sim, const struct sim_action *action)
{
	const struct volume *volume = &sim->volumes[action->service];
	int index = volume_side(sim, action->node, action->service);

	if (index == CORE_NONE || !sim_is_split(sim, action->service) ||
	    is_stale_primary(sim, volume, 1 - index))
		return false;
	if (is_stale_primary(sim, volume, index))
		machine_reset(sim, action->node, "is reset by the operator");
	else if (volume->sides[index].role == STORAGE_PRIMARY)
		return false;
	volume_discard(sim, action->node, action->service);
	return true;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of resources: what is up on a node, what that needs, and how it fails. */
#include "internal.h"

enum { MONITOR_MS = 5000 };

enum resource_type resource_type_of(const struct sim *sim, int service, int resource)
{
	return sim->config->services[service].resources[resource].type;
}

bool resource_is_replicated(const struct sim *sim, int service, int resource)
{
	return resource_type_of(sim, service, resource) == RESOURCE_DRBD && resource == 0;
}

bool sim_is_up(const struct sim *sim, int node, int service, int resource)
{
	int side = volume_side(sim, node, service);

	if (!sim->machines[node].power)
		return false;
	if (resource_is_replicated(sim, service, resource))
		return side != CORE_NONE &&
		       sim->volumes[service].sides[side].role == STORAGE_PRIMARY;
	return sim->machines[node].up[service][resource] == RES_UP;
}

bool resource_serves(const struct sim *sim, int node, int service)
{
	/* A reload may have changed the top of the stack. */
	const struct config *in_force = sim->machines[node].config;
	const struct service_config *config =
		&(in_force ? in_force : sim->config)->services[service];

	for (unsigned i = 0; i < config->resource_count; i++)
		if (!config->resources[i].optional && !sim_is_up(sim, node, service, (int)i))
			return false;
	return true;
}

void resource_set(struct sim *sim, int node, int service, int resource, enum condition state)
{
	struct machine *machine = &sim->machines[node];

	machine->up[service][resource] = state;
	machine->leftover[service][resource] = false;
	machine->sick[service][resource] = VERDICT_OK;
	sim->changed = true;
	if (state != RES_UP && resource_type_of(sim, service, resource) == RESOURCE_ZIMBRA)
		writer_lost(sim, service, node);
	if (state == RES_UP && resource_type_of(sim, service, resource) == RESOURCE_ADDRESS)
		sim->announced[service] = node_bit(node);
	if (state == RES_UP && resource_serves(sim, node, service))
		verify_serving(sim, node, service);
}

bool resource_has_its_base(const struct sim *sim, int node, int service, int resource)
{
	const struct service_config *config = &sim->config->services[service];
	enum resource_type needs = resource_type_of(sim, service, resource) == RESOURCE_ZIMBRA
					   ? RESOURCE_FILESYSTEM
					   : RESOURCE_DRBD;

	if (resource_type_of(sim, service, resource) == RESOURCE_ADDRESS)
		return true;
	for (int i = 0; i < resource; i++)
		if (config->resources[i].type == needs && !sim_is_up(sim, node, service, i))
			return false;
	return true;
}

bool resource_is_used(const struct sim *sim, int node, int service, int resource)
{
	const struct service_config *config = &sim->config->services[service];
	enum resource_type type = resource_type_of(sim, service, resource);

	for (unsigned i = (unsigned)resource + 1; i < config->resource_count; i++) {
		bool uses = ((type == RESOURCE_DRBD || type == RESOURCE_LVM) &&
			     config->resources[i].type == RESOURCE_FILESYSTEM) ||
			    (type == RESOURCE_DRBD && config->resources[i].type == RESOURCE_LVM) ||
			    (type == RESOURCE_FILESYSTEM &&
			     config->resources[i].type == RESOURCE_ZIMBRA);

		if (uses && sim->machines[node].up[service][i] != RES_DOWN &&
		    !sim->machines[node].leftover[service][i])
			return true;
	}
	return false;
}

bool resource_is_frozen(struct sim *sim, int node, int service, int resource)
{
	const struct side *side = side_of(sim, node, service);

	return side && side->suspended &&
	       resource_type_of(sim, service, resource) != RESOURCE_ADDRESS && resource > 0;
}

/* The client network is separate from the cluster links: every running node with a carrier answers
 * there. */
bool resource_answers_elsewhere(const struct sim *sim, int node,
				const struct core_operation *operation)
{
	int service = operation->service, resource = operation->resource;

	if (sim->foreign[service])
		return true;
	if (operation->ignore_peers)
		return false;
	if (sim->arp_cache && sim->announced[service] & ~node_bit(node))
		return true;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (i != node && sim_is_up(sim, i, service, resource) &&
		    !machine_is_stalled(&sim->machines[i]) && !sim->machines[i].unplugged)
			return true;
	return false;
}

/* ---- faults ---------------------------------------------------------------------------------- */

static void notify_verdict(struct sim *sim, int node, int service, int resource,
			   enum verdict verdict)
{
	struct notice notice = {.event.type = CORE_WATCH};

	notice.event.watch.service = service;
	notice.event.watch.resource = resource;
	notice.event.watch.verdict = verdict;
	if (daemon_runs(sim, node))
		daemon_notify_later(sim, node, 10, &notice);
}

void resource_went_down(struct sim *sim, int node, int service, int resource, enum verdict verdict)
{
	resource_set(sim, node, service, resource, RES_DOWN);
	/* Without its file system, only Zimbra's processes are left. */
	for (int i = resource + 1; i < (int)sim->config->services[service].resource_count; i++)
		if (!resource_has_its_base(sim, node, service, i) &&
		    sim->machines[node].up[service][i] == RES_UP)
			resource_set(sim, node, service, i, RES_HALF);
	notify_verdict(sim, node, service, resource, verdict);
}

void resource_broke(struct sim *sim, int node, int service, int resource)
{
	resource_went_down(sim, node, service, resource, VERDICT_GONE);
}

void resource_fell_sick(struct sim *sim, int node, int service, int resource, enum verdict verdict)
{
	struct event *event;

	sim->machines[node].sick[service][resource] = verdict;
	event = queue_add(sim, 100, EVENT_MONITOR, node);
	event->service = service;
	event->number = (uint64_t)resource;
}

void resource_monitor(struct sim *sim, int node, int service, int resource)
{
	enum verdict verdict = sim->machines[node].sick[service][resource];
	struct event *event;

	if (verdict == VERDICT_OK || !sim_is_up(sim, node, service, resource))
		return;
	/* A monitor is a process, and stalls with its node. */
	if (!machine_is_stalled(&sim->machines[node]))
		notify_verdict(sim, node, service, resource, verdict);
	event = queue_add(sim, MONITOR_MS, EVENT_MONITOR, node);
	event->service = service;
	event->number = (uint64_t)resource;
}

bool resource_install(struct sim *sim, int node, int service, int resource)
{
	if (resource_type_of(sim, service, resource) != RESOURCE_ZIMBRA ||
	    !resource_has_its_base(sim, node, service, resource) ||
	    resource_is_frozen(sim, node, service, resource))
		return false;
	if (sim_is_up(sim, node, service, resource))
		resource_broke(sim, node, service, resource);
	else
		resource_set(sim, node, service, resource, RES_UP);
	return true;
}

void resource_by_hand(struct sim *sim, int node, int service)
{
	bool waits;

	if (volume_side(sim, node, service) != CORE_NONE)
		volume_promote(sim, node, service, &waits);
	if (volume_side(sim, node, service) != CORE_NONE && !sim_is_up(sim, node, service, 0))
		return; /* a Secondary cannot be mounted */
	for (unsigned i = 0; i < sim->config->services[service].resource_count; i++)
		if (!resource_is_replicated(sim, service, (int)i))
			resource_set(sim, node, service, (int)i, RES_UP);
}

/* Leaves a VIP or a Zimbra process on a node that does not have the service. */
bool resource_leave(struct sim *sim, int node, int service, int resource)
{
	struct machine *machine = &sim->machines[node];
	enum resource_type type = resource_type_of(sim, service, resource);

	if (!machine->power || (type != RESOURCE_ADDRESS && type != RESOURCE_ZIMBRA) ||
	    starts_any(sim, node, service))
		return false;
	for (unsigned i = 0; i < sim->config->services[service].resource_count; i++)
		if (sim_is_up(sim, node, service, (int)i) || machine->up[service][i] != RES_DOWN)
			return false;
	machine->up[service][resource] = type == RESOURCE_ADDRESS ? RES_UP : RES_HALF;
	machine->leftover[service][resource] = true;
	return true;
}

void resource_clear(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	for (unsigned i = 0; i < sim->config->service_count; i++)
		for (unsigned j = 0; j < sim->config->services[i].resource_count; j++)
			if (machine->leftover[i][j])
				resource_set(sim, node, (int)i, (int)j, RES_DOWN);
}

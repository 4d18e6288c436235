/* SPDX-License-Identifier: GPL-2.0-or-later */
/* L1, recovery: decides whether a service may stay down until an operator comes. */
#include "internal.h"

#include <string.h>

static bool is_lost(const struct sim *sim, int node)
{
	return !sim->machines[node].power || machine_is_stalled(&sim->machines[node]);
}

static bool can_be_fenced(const struct sim *sim, int node)
{
	return sim->config->fencing_count > 0 && fence_is_reachable(sim, node) &&
	       !sim->machines[node].fence_locked;
}

static bool can_be_rebooted(const struct sim *sim, int node)
{
	return sim->machines[node].power && !sim->machines[node].suspended &&
	       can_be_fenced(sim, node);
}

static bool has_met(const struct sim *sim, int node, int other)
{
	return sim->machines[node].met & node_bit(other);
}

/* Its daemon answers, but its replica cannot be marked outdated. */
static bool has_hung_disk(const struct sim *sim, int node)
{
	for (unsigned i = 0; i < sim->fail_count; i++)
		if (sim->fails[i].node == node && sim->fails[i].operation == OPERATION_OUTDATE &&
		    sim->fails[i].times > 0)
			return true;
	return sim->machines[node].drbd_hung;
}

/* With wait_for_all, corosync gives no quorum before all votes were there at once. `zcsmgr check`
   warns of that setting. two_node implies it, but there the only usable replica is reason enough to
   prove the peer off. */
static bool waits_for_all(const struct sim *sim, bool replicated)
{
	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		if (sim->machines[i].power && sim->machines[i].seen_all)
			return false;
	return sim->cluster.wait_for_all || (sim->cluster.quorum == SIM_TWO_NODE && !replicated);
}

static bool has_a_node(const struct sim *sim, const struct service_config *service)
{
	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		for (unsigned j = 0; j < service->node_count; j++)
			if (!is_lost(sim, (int)i) && !sim->machines[i].drbd_hung &&
			    strcmp(sim->cluster.names[i], service->nodes[j]) == 0)
				return true;
	return false;
}

/* A daemon that shuts down waits for its frozen disks, and so starts no other service either. It
   fences nobody, so only a lease ends that wait, and only above a good disk. */
static bool ends_in_vain(const struct sim *sim)
{
	array_each(volume, sim->volumes, sim->config->service_count) {
		for (int j = 0; j < 2 && volume->nodes[0] != CORE_NONE; j++) {
			const struct machine *machine = &sim->machines[volume->nodes[j]];
			int peer = volume->nodes[1 - j];

			if (!machine->core || machine->wanted || !volume->sides[j].suspended)
				continue;
			if (is_lost(sim, peer)
				    ? !has_leases(sim) || volume->sides[j].disk != STORAGE_UPTODATE
				    : has_hung_disk(sim, peer))
				return true;
		}
	}
	return false;
}

/* A lease proves nothing to a node without the third vote. A running service resumes its writes
   without proof in manual mode, and by continue_alone_after. */
static bool lacks_proof(const struct sim *sim, int node, int lost, int service)
{
	if (has_leases(sim) && !sim->qdevice_cut[node])
		return false;
	if (can_be_fenced(sim, lost))
		return resource_serves(sim, node, service) && !has_met(sim, node, lost);
	return !resource_serves(sim, node, service) ||
	       (sim->config->fencing_count > 0 && !verify_knows_expiry(sim, node, service));
}

static enum sim_excuse of_survivor(const struct sim *sim, int node, int lost, int service)
{
	enum sim_excuse doubt = verify_doubt(sim, node, service);

	if (lacks_proof(sim, node, lost, service))
		return EXCUSE_NO_PROOF;
	if (!can_be_fenced(sim, lost) && has_leases(sim) && sim->machines[lost].lost_unguarded &&
	    !resource_serves(sim, node, service))
		return EXCUSE_WATCHDOG_DISARMED;
	/* A hung node can be rebooted, by a node that has met it. */
	if (can_be_rebooted(sim, lost))
		return has_met(sim, node, lost) ? EXCUSE_NONE : EXCUSE_SURVIVOR_REBOOTED;
	/* Only a pause can have hidden a failover from a node that still runs the service. */
	if (resource_serves(sim, node, service) && doubt != EXCUSE_SURVIVOR_PAUSED)
		return EXCUSE_NONE;
	return doubt;
}

static bool has_complete_replica(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];

	for (int i = 0; i < 2; i++) {
		const struct side *side = &volume->sides[i];
		int node = volume->nodes[i];

		if ((!is_lost(sim, node) || can_be_rebooted(sim, node)) && !side->failed &&
		    !side->fresh && side->consistent &&
		    (!side->outdated || !is_lost(sim, volume->nodes[1 - i])) &&
		    writer_lacks(sim, service, side) == 0)
			return true;
	}
	return false;
}

static bool is_split_by_operator(const struct sim *sim, int service)
{
	return (sim_is_split(sim, service) || link_has_parted(sim, service)) &&
	       (sim->loss_accepted || sim->lied || sim->cluster.drbd_fencing == SIM_DRBD_DONT_CARE);
}

static enum sim_excuse find_excuse(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];

	if (is_split_by_operator(sim, service))
		return EXCUSE_SPLIT_BRAIN;
	if (!has_a_node(sim, &sim->config->services[service]))
		return EXCUSE_NO_NODE;
	if (ends_in_vain(sim))
		return EXCUSE_FROZEN_SHUTDOWN;
	if (waits_for_all(sim, volume->nodes[0] != CORE_NONE))
		return EXCUSE_WAIT_FOR_ALL;
	if (volume->nodes[0] == CORE_NONE)
		return EXCUSE_NONE;
	if (!has_complete_replica(sim, service))
		return EXCUSE_NO_COMPLETE_REPLICA;
	for (int i = 0; i < 2; i++)
		if (is_lost(sim, volume->nodes[i]))
			return of_survivor(sim, volume->nodes[1 - i], volume->nodes[i], service);
	for (int i = 0; i < 2; i++) {
		if (!has_hung_disk(sim, volume->nodes[i]))
			continue;
		if (!can_be_fenced(sim, volume->nodes[i]))
			return EXCUSE_HUNG_STANDBY;
		if (sim->machines[volume->nodes[i]].boots > 1 &&
		    verify_doubt(sim, volume->nodes[1 - i], service) == EXCUSE_SURVIVOR_REBOOTED)
			return EXCUSE_SURVIVOR_REBOOTED;
	}
	return EXCUSE_NONE;
}

bool sim_is_in_sync(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];

	for (int i = 0; i < 2 && volume->nodes[0] != CORE_NONE; i++)
		if (volume->sides[i].link != STORAGE_CONNECTED ||
		    volume->sides[i].disk != STORAGE_UPTODATE || !link_works(sim, service))
			return false;
	return true;
}

bool sim_is_excused(struct sim *sim, int service)
{
	enum sim_excuse found = find_excuse(sim, service);

	if (found == EXCUSE_NONE)
		return false;
	sim->numbers.operator_needed = 1;
	return excuse(sim, found);
}

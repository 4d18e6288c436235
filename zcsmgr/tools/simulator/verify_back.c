/* SPDX-License-Identifier: GPL-2.0-or-later */
/* L1, recovery: decides whether a service may stay down, because no surviving node can know that no
   write would be lost. */
#include "internal.h"
#include "message.h"

#include <string.h>

enum { HEARTBEATS_MS = 5000 }; /* from a heartbeat to the last message after its acknowledgement */

/* Without the majority for a lease, a node may have been outvoted by another one, which then goes
   on alone. */
bool has_leases(const struct sim *sim)
{
	return sim->config->watchdog_set && sim->cluster.quorum != SIM_TWO_NODE;
}

/* By a fence agent, or by the watchdog of a node that is out of the majority. */
static bool can_be_proved_off(const struct sim *sim, int node)
{
	return (sim->config->fencing_count > 0 && fence_is_reachable(sim, node)) || has_leases(sim);
}

static bool are_connected(const struct sim *sim, int node, int other, int service)
{
	int side = volume_side(sim, node, service);

	return side != CORE_NONE && volume_side(sim, other, service) != CORE_NONE &&
	       sim->volumes[service].sides[side].link == STORAGE_CONNECTED;
}

void verify_claimed(struct sim *sim, int node, const struct reason *acquired)
{
	if (acquired->number > sim->claims[acquired->service].epoch) {
		sim->claims[acquired->service].epoch = acquired->number;
		sim->claims[acquired->service].nodeid = acquired->node;
		sim->claims[acquired->service].known_to = 0;
	}
	if (acquired->number == sim->claims[acquired->service].epoch)
		sim->claims[acquired->service].known_to |= node_bit(node);
}

/* A node whose daemon and disks were in contact with another one can judge later whether that one
   has gone on without it, as long as its daemon lives and the majority is here. */
void verify_heard(struct sim *sim, int node, int other)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->quorate || machine->quorate_ring.seq != machine->ring.seq ||
	    machine->throttle_ms > 0)
		return;
	if (other != node && machine->lose == 0 && machine->wild == 0)
		machine->renewed_ms = sim->now_ms;
	/* Its lease is a little shorter, as it is renewed only after some time. */
	if (has_leases(sim) && sim->now_ms >= machine->sure_ms + sim->config->watchdog_lease_ms / 2)
		memset(machine->knows, 0, sizeof(machine->knows));
	machine->sure_ms = sim->now_ms;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		if (other == node || !are_connected(sim, node, other, i))
			continue;
		machine->knows[i] |= node_bit(other);
		machine->forgot[i] = false;
	}
}

/* With continue_alone_after the proof must come in time, and to the daemon that has heard the other
   node. That daemon counts from an earlier heartbeat of its own. */
static bool has_expired(const struct sim *sim, const struct machine *machine)
{
	uint64_t after_ms = failover_continue_alone_ms(sim->config, sim->cluster.token_ms);
	uint64_t until_ms =
		machine->proved_ms > machine->renewed_ms ? machine->proved_ms : sim->now_ms;

	return after_ms != 0 && sim->cluster.quorum == SIM_TWO_NODE &&
	       (machine->renewed_ms == 0 ||
		until_ms + HEARTBEATS_MS >= machine->renewed_ms + after_ms);
}

void verify_proved_off(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (machine->proved_ms <= machine->renewed_ms)
		machine->proved_ms = sim->now_ms;
}

/* What it has not written yet is lost with it. */
static bool is_written(const struct machine *machine, int service)
{
	const struct core_durable_service *its = &core_durable(machine->core)->services[service];
	const struct core_durable_service *written = &machine->durable.services[service];

	return its->epoch == written->epoch && its->last_epoch == written->last_epoch &&
	       its->alone_epoch == written->alone_epoch &&
	       its->paired_epoch == written->paired_epoch && its->noted == written->noted;
}

/* The right to serve alone ends when the disks connect, even if the resync does not end. */
static bool has_met_again(const struct sim *sim, int node, int service)
{
	int index = volume_side(sim, node, service);
	const struct side *side = &sim->volumes[service].sides[index == CORE_NONE ? 0 : index];

	return index != CORE_NONE && side->link == STORAGE_CONNECTED && side->bitmap != 0;
}

/* Without leases the next daemon goes by what this one has stored when it lost the other node, if
   Corosync still has the ring that is named there. */
void verify_ended(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	for (int i = 0; i < (int)sim->config->service_count; i++) {
		machine->forgot[i] = machine->forgot[i] || !is_written(machine, i) ||
				     has_met_again(sim, node, i);
		if (sim->claims[i].nodeid != (uint32_t)node + 1)
			sim->claims[i].known_to &= ~node_bit(node);
		for (unsigned j = 0; j < CORE_NODES; j++) {
			const struct core_durable_node *other = &machine->durable.nodes[j];

			if (other->nodeid != 0 &&
			    (has_leases(sim) || other->lost_ms == 0 || !machine->corosync ||
			     other->lost_ring != machine->ring.seq))
				machine->knows[i] &= ~node_bit((int)other->nodeid - 1);
		}
	}
}

/* Its disk and that of another node say that the dead one has not gone on alone. */
static bool is_noted(const struct sim *sim, int node, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (i != node && sim->machines[i].power &&
		    sim->machines[i].durable.services[service].noted)
			return sim->machines[node].durable.services[service].noted;
	return false;
}

/* Messages of protocol 3 do not say who held a service last. */
static bool witnesses_can_tell(const struct sim *sim)
{
	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		if (sim->machines[i].power && sim->machines[i].protocol == OLDEST_PROTOCOL)
			return false;
	return true;
}

/* A node was lost before it heard its own acquire, and no daemon that heard it can report it. */
static bool claim_is_unknown(const struct sim *sim, int service)
{
	uint32_t known_to = sim->claims[service].known_to;

	if (sim->claims[service].epoch == 0)
		return false;
	if (!witnesses_can_tell(sim))
		known_to &= node_bit((int)sim->claims[service].nodeid - 1);
	return known_to == 0;
}

/* Nobody has seen whether the dead node had gone on alone. Only writes that its replica lacks, or a
   pledge, show that it had not. */
static bool cannot_know(const struct sim *sim, int node, int dead, int service,
			const struct side *side)
{
	const struct machine *machine = &sim->machines[node];

	return !sim->machines[dead].power &&
	       (!(machine->knows[service] & node_bit(dead)) || has_expired(sim, machine)) &&
	       !is_noted(sim, node, service) &&
	       (machine->forgot[service] || claim_is_unknown(sim, service) || side->bitmap == 0);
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
			if (sim->machines[i].power &&
			    strcmp(sim->cluster.names[i], service->nodes[j]) == 0)
				return true;
	return false;
}

/* A daemon that shuts down waits for its frozen disks, and so starts no other service either. It
   fences nobody, so only a lease ends that wait, and only above a good disk. */
static bool ends_in_vain(const struct sim *sim)
{
	for (unsigned i = 0; i < sim->config->service_count; i++) {
		const struct volume *volume = &sim->volumes[i];

		for (int j = 0; j < 2 && volume->nodes[0] != CORE_NONE; j++) {
			const struct machine *machine = &sim->machines[volume->nodes[j]];

			if (machine->core && !machine->wanted && volume->sides[j].suspended &&
			    !sim->machines[volume->nodes[1 - j]].power &&
			    (!has_leases(sim) || volume->sides[j].disk != STORAGE_UPTODATE))
				return true;
		}
	}
	return false;
}

enum sim_excuse sim_excuse(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];
	bool whole = volume->nodes[0] == CORE_NONE;

	if (sim_is_split(sim, service) || link_has_parted(sim, service))
		return EXCUSE_PARTED;
	if (volume->nodes[0] == CORE_NONE && !has_a_node(sim, &sim->config->services[service]))
		return EXCUSE_NO_NODE;
	if (ends_in_vain(sim))
		return EXCUSE_NO_PROOF;
	if (waits_for_all(sim, volume->nodes[0] != CORE_NONE))
		return EXCUSE_WAITS_FOR_ALL;
	for (int i = 0; i < 2 && volume->nodes[0] != CORE_NONE; i++) {
		const struct side *side = &volume->sides[i];

		if (!sim->machines[volume->nodes[i]].power) {
			if (!can_be_proved_off(sim, volume->nodes[i]))
				return EXCUSE_NO_PROOF;
			continue;
		}
		if (cannot_know(sim, volume->nodes[i], volume->nodes[1 - i], service, side))
			return EXCUSE_CANNOT_KNOW;
		whole = whole || (!side->failed && !side->fresh && side->consistent &&
				  writer_lacks(sim, service, side) == 0);
	}
	return whole ? EXCUSE_NONE : EXCUSE_NO_WHOLE_COPY;
}

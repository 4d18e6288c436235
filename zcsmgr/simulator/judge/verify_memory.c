/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * L1: whether a surviving node can know that its lost peer has not written alone. It can, unless
 * something has happened to it since the two were last in contact, with DRBD connected.
 */
#include "internal.h"
#include "message.h"

#include <sys/param.h>

enum {
	HEARTBEATS_MS = 5000, /* from a heartbeat to the last message after its acknowledgement */
	NEW_DAEMON_MS = 2000, /* until the peer has acknowledged a new daemon's first heartbeat */
	STORE_MS = 1000,      /* from a new ring until the daemon has stored it */
	QUERY_MS = 6000,      /* to hear "off" from a prompt fence device */
	POWER_OFF_MS = 20000, /* from the end of the fencing delay until such a device says "off" */
	/* What docs/fencing.md promises with the times of `zcsmgr setup`: the replica lease, and
	   the time for the standby to get the vote, which the page rounds to 15 s. */
	MANUAL_REPLICA_LEASE_MS = 11000,
	MANUAL_WINDOW_MS = 14500,
};

/* Without the majority for a lease, a node may have been outvoted by another one, which then goes
   on alone. */
bool has_leases(const struct sim *sim)
{
	return sim->config->watchdog_set && sim->cluster.quorum != SIM_TWO_NODE;
}

/* By continue_alone_after; 0: the replica does not expire. */
static uint64_t replica_expiry_ms(const struct sim *sim)
{
	if (sim->cluster.quorum != SIM_TWO_NODE)
		return 0;
	return failover_continue_alone_ms(sim->config, sim->cluster.token_ms);
}

/* With these times or longer ones, the manual's figures are the least that the judge demands. So a
   core with a shorter replica lease gets no wider excuse. */
static bool has_times_of_setup(const struct sim *sim)
{
	return sim->cluster.token_ms >= 1000 && sim->cluster.consensus_ms >= 1200 &&
	       sim->cluster.sync_timeout_ms >= 6000 && sim->config->state_interval_ms >= 1000;
}

/* 0: only the lease of services applies to the standby's replica. */
static uint32_t replica_lease_ms(const struct sim *sim)
{
	struct corosync_times times = sim_corosync_times(&sim->cluster);
	uint32_t lease_ms = failover_replica_lease_ms(sim->config, &times);

	if (sim->cluster.node_count != 2 || lease_ms == 0)
		return 0;
	return has_times_of_setup(sim) ? MAX(lease_ms, MANUAL_REPLICA_LEASE_MS) : lease_ms;
}

/* How long after its last contact the standby needs the majority, or its peer's "off". A lease
   counts from the heartbeat before the last one. */
static uint64_t window_ms(const struct sim *sim)
{
	struct corosync_times times = sim_corosync_times(&sim->cluster);
	uint32_t short_ms = replica_lease_ms(sim);

	if (short_ms != 0)
		return MAX(failover_replica_expiry_ms(short_ms),
			   has_times_of_setup(sim) ? MANUAL_WINDOW_MS : 0);
	return failover_lease_ms(sim->config, &times) -
	       2 * (uint64_t)sim->config->state_interval_ms;
}

void verify_booted(struct sim *sim, int node)
{
	for (int i = 0; i < CONFIG_SERVICES; i++)
		sim->machines[node].memory.doubt[i] = EXCUSE_SURVIVOR_REBOOTED;
}

void verify_paused(struct sim *sim, int node, uint64_t pause_ms)
{
	if (pause_ms <= CORE_JUMP_MS)
		return;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		sim->machines[node].memory.doubt[i] = EXCUSE_SURVIVOR_PAUSED;
	sim->machines[node].memory.awake_ms = sim->now_ms + HEARTBEATS_MS;
}

void verify_state_lost(struct sim *sim, int node)
{
	for (int i = 0; i < CONFIG_SERVICES; i++)
		sim->machines[node].memory.state_lost[i] = true;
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

static bool are_connected(const struct sim *sim, int node, int other, int service)
{
	int side = volume_side(sim, node, service);

	return side != CORE_NONE && volume_side(sim, other, service) != CORE_NONE &&
	       sim->volumes[service].sides[side].link == STORAGE_CONNECTED;
}

/* Asked when the node has the majority. A quorum that ends soon after the loss of the peer proves
   nothing, and the replica's own lease lasts only until the peer could have resumed alone. */
static bool has_lease_ended(const struct sim *sim, const struct memory *memory)
{
	struct corosync_times times = sim_corosync_times(&sim->cluster);
	uint64_t heartbeats_ms = 2 * (uint64_t)sim->config->state_interval_ms;
	uint64_t gap_ms = sim->now_ms - memory->majority_ms + heartbeats_ms;
	uint64_t held_ms = memory->majority_ms - memory->contact_ms;

	if (gap_ms <= 2 * heartbeats_ms)
		return false;
	if (held_ms < failover_lease_after_hang_ms(sim->config, &times))
		return sim->now_ms >= memory->contact_ms + window_ms(sim);
	if (replica_lease_ms(sim) != 0 &&
	    held_ms < failover_standby_loss_ms(sim->config, &times, true) + HEARTBEATS_MS)
		return gap_ms >= replica_lease_ms(sim);
	return gap_ms >= failover_lease_ms(sim->config, &times);
}

/* After a stall, Corosync may report the old quorum until its token and the quorum device's vote
   have timed out, even if the peer has got that vote meanwhile. A stall of the daemon alone counts
   too, because the daemon cannot tell whether Corosync has stalled with it. */
static void note_stall(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (machine->booted && !machine->corosync)
		machine->memory.corosync_was_down = true;
	if (machine_has_stalled_part(machine)) {
		machine->memory.stale_ms = SIM_NEVER;
	} else if (machine->memory.stale_ms == SIM_NEVER) {
		struct corosync_times times = sim_corosync_times(&sim->cluster);

		machine->memory.stale_ms = sim->now_ms + times.token_ms + times.device_ms;
	}
}

void verify_heard(struct sim *sim, int node, int other)
{
	struct machine *machine = &sim->machines[node];
	struct memory *memory = &machine->memory;

	if (other != node && !sim->machines[other].suspended)
		sim->machines[other].was_reported_off = false;
	if (!machine->quorate || machine->quorate_ring.seq != machine->ring.seq ||
	    machine->throttle_ms > 0 || machine->daemon_frozen)
		return;
	if (memory->life != machine->life && memory->awake_ms < sim->now_ms + NEW_DAEMON_MS)
		memory->awake_ms = sim->now_ms + NEW_DAEMON_MS;
	memory->life = machine->life;
	/* After a restart of Corosync, a moment of quorum does not renew the lease. */
	if (memory->corosync_was_down)
		memory->stale_ms = MAX(memory->stale_ms, sim->now_ms + NEW_DAEMON_MS);
	memory->corosync_was_down = false;
	if (other == node && sim->now_ms < memory->stale_ms)
		return;
	if (has_leases(sim) && has_lease_ended(sim, memory))
		memory->lease_ended = true;
	memory->majority_ms = sim->now_ms;
	if (other == node || volume_side(sim, other, 0) == CORE_NONE || machine->lose != 0 ||
	    machine->wild != 0)
		return; /* only a message from the node with the other replica is contact */
	memory->contact_ms = sim->now_ms;
	memory->loss_ring = 0;
	memory->missed_loss = false;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		if (!are_connected(sim, node, other, i) || sim->now_ms < memory->awake_ms)
			continue;
		memory->doubt[i] = EXCUSE_NONE;
		memory->state_lost[i] = memory->lease_ended = memory->was_cut_off = false;
	}
}

/* ---- when the peer could have been proved off ------------------------------------------------ */

static bool is_in_maintenance(const struct sim *sim, const struct machine *machine)
{
	for (unsigned i = 0; i < sim->config->service_count; i++)
		if (machine->durable.services[i].maintenance.value)
			return true;
	return false;
}

static bool can_fence(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine_has_working_daemon(machine) && machine->wanted &&
	       machine->config->fencing_count > 0 && !is_in_maintenance(sim, machine) &&
	       (sim->cluster.quorum != SIM_TWO_NODE || lan_reaches_gateway(sim, node));
}

/* Corosync delivers nothing until it has counted the votes of its new ring. */
static bool has_heard_of_loss(const struct machine *machine, int peer)
{
	return !(machine->ring_nodes & node_bit(peer)) &&
	       machine->quorate_ring.seq == machine->ring.seq;
}

/* A peer that is off needs only a query. A hung peer must be powered off at the end of the fencing
   delay, for which the node must not have been cut off itself. */
static void note_proof(struct sim *sim, int node, int peer)
{
	struct memory *memory = &sim->machines[node].memory;
	const struct machine *lost = &sim->machines[peer];
	uint64_t delay_ms;

	if (lost->booted && !machine_is_stalled(lost)) {
		memory->provable_ms = memory->device_since_ms = memory->off_since_ms = SIM_NEVER;
		return;
	}
	memory->was_cut_off = memory->was_cut_off || !can_fence(sim, node);
	if (!can_fence(sim, node) || !fence_is_prompt(sim, peer)) {
		memory->device_since_ms = memory->off_since_ms = SIM_NEVER;
		return;
	}
	if (memory->provable_ms != SIM_NEVER)
		return;
	if (memory->device_since_ms == SIM_NEVER)
		memory->device_since_ms = sim->now_ms;
	if (lost->power || !fence_says_off(sim, peer) ||
	    !has_heard_of_loss(&sim->machines[node], peer))
		memory->off_since_ms = SIM_NEVER;
	else if (memory->off_since_ms == SIM_NEVER)
		memory->off_since_ms = sim->now_ms;
	delay_ms = failover_delay_ms(sim->config, sim->cluster.token_ms);
	if (memory->off_since_ms != SIM_NEVER && sim->now_ms >= memory->off_since_ms + QUERY_MS)
		memory->provable_ms = memory->off_since_ms + QUERY_MS;
	else if (!memory->was_cut_off &&
		 memory->device_since_ms <= memory->contact_ms + delay_ms / 2 &&
		 sim->now_ms >= memory->contact_ms + delay_ms + POWER_OFF_MS)
		memory->provable_ms = sim->now_ms;
}

static void note_loss(struct sim *sim, int node, int peer)
{
	struct machine *machine = &sim->machines[node];

	if (machine->memory.loss_ring != 0 || (machine->ring_nodes & node_bit(peer)))
		return;
	machine->memory.loss_ring = machine->ring.seq;
	machine->memory.loss_ring_ms = sim->now_ms;
}

void verify_proofs(struct sim *sim)
{
	const int *nodes = sim->volumes[0].nodes;

	for (int i = 0; i < 2 && nodes[0] != CORE_NONE; i++) {
		note_stall(sim, nodes[i]);
		note_loss(sim, nodes[i], nodes[1 - i]);
		note_proof(sim, nodes[i], nodes[1 - i]);
	}
}

/* The peer could have resumed its writes alone before anything could prove it off. */
static bool is_proof_late(const struct sim *sim, const struct memory *memory)
{
	if (has_leases(sim))
		return memory->lease_ended &&
		       memory->provable_ms > memory->contact_ms + window_ms(sim);
	return replica_expiry_ms(sim) != 0 &&
	       memory->provable_ms > memory->contact_ms + replica_expiry_ms(sim) - HEARTBEATS_MS;
}

/* ---- what outlives a daemon ------------------------------------------------------------------ */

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

/* A replica that cannot expire stays current, if the daemon had stored the loss of the peer and
   Corosync's membership has not changed since. */
static bool has_stored_loss(const struct sim *sim, int node, int service)
{
	const struct machine *machine = &sim->machines[node];
	int side = volume_side(sim, node, service);

	if (side == CORE_NONE || has_leases(sim) || replica_expiry_ms(sim) != 0 ||
	    !machine->corosync)
		return false;
	array_each(other, machine->durable.nodes, CORE_NODES)
		if (other->nodeid == (uint32_t)sim->volumes[service].nodes[1 - side] + 1)
			return other->lost_ms != 0 && other->lost_ring == machine->ring.seq;
	return false;
}

void verify_ended(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (machine->memory.loss_ring == 0 || sim->now_ms < machine->memory.loss_ring_ms + STORE_MS)
		machine->memory.missed_loss = true;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		if (!is_written(machine, i) || has_met_again(sim, node, i))
			machine->memory.state_lost[i] = true;
		if (sim->claims[i].nodeid != (uint32_t)node + 1)
			sim->claims[i].known_to &= ~node_bit(node);
		if (machine->memory.doubt[i] == EXCUSE_NONE && !has_stored_loss(sim, node, i))
			machine->memory.doubt[i] = EXCUSE_SURVIVOR_RESTARTED;
	}
}

bool verify_knows_expiry(const struct sim *sim, int node, int service)
{
	const struct machine *machine = &sim->machines[node];

	return replica_expiry_ms(sim) != 0 &&
	       (machine->memory.doubt[service] != EXCUSE_SURVIVOR_RESTARTED ||
		(!machine->memory.missed_loss && machine->memory.loss_ring == machine->ring.seq));
}

/* Its disk and that of a witness node say that the lost node has not gone on alone. */
static bool has_pledge(const struct sim *sim, int node, int service)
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

enum sim_excuse verify_doubt(const struct sim *sim, int node, int service)
{
	const struct memory *memory = &sim->machines[node].memory;
	const struct side *side = &sim->volumes[service].sides[volume_side(sim, node, service)];
	enum sim_excuse cause = memory->doubt[service];

	if (cause == EXCUSE_NONE && is_proof_late(sim, memory))
		cause = EXCUSE_LATE_PROOF;
	if (cause == EXCUSE_NONE || has_pledge(sim, node, service))
		return EXCUSE_NONE;
	if (side->bitmap == 0)
		return cause;
	/* This node has written alone, so its peer cannot have. */
	return memory->state_lost[service] || claim_is_unknown(sim, service) ? EXCUSE_STATE_LOST
									     : EXCUSE_NONE;
}

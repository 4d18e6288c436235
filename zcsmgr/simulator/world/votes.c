/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Quorum, and the votes of the quorum device. The daemon hears of quorum on another socket than of
 * the group, a little earlier or later. With a quorum device the new answer may come up to
 * sync_timeout later; until then the old one is valid.
 */
#include "internal.h"

static unsigned votes_of(uint32_t nodes)
{
	unsigned votes = 0;

	for (; nodes; nodes &= nodes - 1)
		votes++;
	return votes;
}

static bool has_contact(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->power && machine->corosync && !machine->corosync_frozen &&
	       !machine->frozen && !machine->paused && !sim->qdevice_cut[node];
}

static bool count(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	unsigned votes = votes_of(machine->ring_nodes);
	unsigned expected = sim->cluster.node_count;
	bool quorate;

	if (votes == expected)
		machine->seen_all = true;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (machine->ring_nodes & node_bit(i) && sim->machines[i].seen_all &&
		    sim->machines[i].ring_nodes == machine->ring_nodes)
			machine->seen_all = true;
	if (sim->cluster.quorum == SIM_QDEVICE) {
		expected++;
		votes += machine->vote;
	}
	if (sim->cluster.quorum == SIM_TWO_NODE || sim->cluster.one_vote)
		quorate = votes >= 1;
	else
		quorate = votes >= expected / 2 + 1;
	if ((sim->cluster.quorum == SIM_TWO_NODE || sim->cluster.wait_for_all) &&
	    !machine->seen_all)
		quorate = false;
	return quorate;
}

void votes_notify_current(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct notice notice = {
		.event = {.type = CORE_QUORUM,
			  .quorum = {.quorate = machine->quorate, .ring = machine->quorate_ring}}};
	uint64_t at_ms = sim->now_ms + random_next(sim) % 4;

	if (!machine->connected || machine->quorate_ring.seq == 0)
		return;
	/* Messages on the quorum socket keep their own order, whatever the group's messages do. */
	if (at_ms < machine->quorum_notified_ms)
		at_ms = machine->quorum_notified_ms;
	machine->quorum_notified_ms = at_ms;
	daemon_notify_later(sim, node, at_ms - sim->now_ms, &notice);
}

void votes_count(struct sim *sim, int node, uint64_t id)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->power || !machine->corosync || id != machine->votes_id)
		return;
	if (machine->corosync_frozen || machine_is_stalled(machine)) {
		queue_add(sim, 500, EVENT_VOTES, node)->number = id; /* when the node runs again */
		return;
	}
	machine->quorate = count(sim, node);
	machine->quorate_ring = machine->ring;
	votes_notify_current(sim, node);
}

static void count_later(struct sim *sim, int node, uint64_t delay_ms)
{
	queue_add(sim, delay_ms, EVENT_VOTES, node)->number = ++sim->machines[node].votes_id;
}

/* By conf/corosync.conf the device asks the nodes whether they have the file system mounted. */
static int mounted_on(const struct sim *sim)
{
	for (int i = 0; sim->cluster.heuristics && i < (int)sim->cluster.node_count; i++)
		if (has_contact(sim, i) && sim_is_up(sim, i, 0, 1))
			return i;
	return CORE_NONE;
}

/*
 * The device votes for one partition only (algorithm ffsplit): for the largest that it can reach.
 * Among equal ones the heuristics decide. Without them it stays with the one that has its vote, or
 * chooses the one with the lowest node.
 */
static int choose_side(const struct sim *sim)
{
	int best = CORE_NONE, preferred = mounted_on(sim);
	unsigned most = 0;

	if (preferred == CORE_NONE)
		preferred = sim->vote_side;
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		uint32_t heard = 0;
		unsigned votes;

		if (!has_contact(sim, i))
			continue;
		for (int j = 0; j < (int)sim->cluster.node_count; j++)
			if (sim->machines[i].ring_nodes & node_bit(j) && has_contact(sim, j))
				heard |= node_bit(j);
		votes = votes_of(heard);
		if (votes > most ||
		    (votes == most && preferred != CORE_NONE && heard & node_bit(preferred) &&
		     !(best != CORE_NONE &&
		       sim->machines[best].ring_nodes & node_bit(preferred)))) {
			best = i;
			most = votes;
		}
	}
	return best;
}

/* It has lost the vote in this ring, and does not know that yet. */
static bool keeps_old_quorum(struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->quorate && machine->quorate_ring.seq == machine->ring.seq &&
	       !count(sim, node);
}

void votes_qdevice(struct sim *sim)
{
	int side, before = sim->vote_side;

	if (sim->cluster.quorum != SIM_QDEVICE)
		return;
	side = choose_side(sim);
	sim->vote_side = side;
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		struct machine *machine = &sim->machines[i];
		bool vote = side != CORE_NONE && has_contact(sim, i) &&
			    sim->machines[side].ring_nodes & node_bit(i) && machine->corosync &&
			    machine->ring_nodes == sim->machines[side].ring_nodes;
		bool had = machine->vote;

		if (side != CORE_NONE && !(sim->machines[side].ring_nodes & node_bit(i)))
			machine->outvoted = true;
		if (vote == had || !machine->corosync)
			continue;
		/* The device has taken the vote back or has hung up, and then its client notifies
		   corosync at once. So a node learns of that before it gets the vote again. */
		if (vote && machine->outvoted && keeps_old_quorum(sim, i))
			votes_count(sim, i, machine->votes_id);
		machine->outvoted = machine->outvoted && !vote;
		machine->vote = vote;
		/* A partition that loses the vote knows that before another one gets it. But a node
		   that has lost the device itself learns it up to the device's timeout later. */
		if (!vote)
			count_later(
				sim, i,
				random_between(sim, 1,
					       has_contact(sim, i)
						       ? 500
						       : 1000 + sim->cluster.device_timeout_ms));
		else
			count_later(sim, i,
				    before != CORE_NONE && before != side
					    ? random_between(sim, 1000, SIM_VOTE_MS)
					    : random_between(sim, 20, 500));
	}
}

void votes_ring(struct sim *sim, int node)
{
	if (sim->cluster.quorum != SIM_QDEVICE) {
		count_later(sim, node, random_next(sim) % 4);
		return;
	}
	/* A vote is valid for one ring only, so the device is asked again. */
	votes_qdevice(sim);
	if (random_one_in(sim, 4))
		count_later(sim, node, random_between(sim, 1, sim->cluster.sync_timeout_ms));
	else
		count_later(sim, node, random_between(sim, 20, 500));
}

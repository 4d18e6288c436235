/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How corosync forms rings.
 *
 * In an intact ring, all members receive all messages in the same order, each at its own time. If a
 * member cannot be reached, the token no longer circulates, and new messages are accepted but held
 * back. After the token and consensus timeouts, each partition forms a ring of its own, each at its
 * own time. Before that, its nodes share the messages of the old ring that at least one of them
 * has. The messages that were held back are then sent in the new ring. A member that did not notice
 * the interruption (it was frozen, or restarted quickly) finds the others both in `left` and in
 * `joined` of one change.
 */
#include "internal.h"

#include <string.h>

static bool lives(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->power && machine->corosync && !machine->frozen && !machine->paused &&
	       !machine->corosync_frozen;
}

/* Both directions must work: corosync's Totem protocol needs them. */
bool corosync_reaches(const struct sim *sim, int a, int b)
{
	return a == b ||
	       (lives(sim, a) && lives(sim, b) && !sim->ring_cut[a][b] && !sim->ring_cut[b][a]);
}

static bool same_ring(const struct machine *a, const struct machine *b)
{
	return a->ring.nodeid == b->ring.nodeid && a->ring.seq == b->ring.seq;
}

/* The token circulates in the node's ring. */
bool corosync_is_intact(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	if (!lives(sim, node) || machine->forming)
		return false;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (machine->ring_nodes & node_bit(i) &&
		    (!corosync_reaches(sim, node, i) || !same_ring(machine, &sim->machines[i])))
			return false;
	return true;
}

/* ---- rings ----------------------------------------------------------------------------------- */

/* The nodes that can form a ring with this one: in ascending order, all reach each other. */
static uint32_t reachable(const struct sim *sim, int node)
{
	uint32_t all = 0;

	for (int first = 0; first < (int)sim->cluster.node_count; first++) {
		uint32_t clique = 0;

		if (all & node_bit(first) || !lives(sim, first))
			continue;
		for (int i = 0; i < (int)sim->cluster.node_count; i++) {
			bool fits = !(all & node_bit(i)) && lives(sim, i) &&
				    corosync_reaches(sim, first, i);

			for (int j = 0; j < (int)sim->cluster.node_count; j++)
				if (clique & node_bit(j) && !corosync_reaches(sim, i, j))
					fits = false;
			if (fits)
				clique |= node_bit(i);
		}
		if (clique & node_bit(node))
			return clique;
		all |= clique;
	}
	return node_bit(node);
}

static bool is_formed(const struct sim *sim, int node, uint32_t members)
{
	const struct machine *machine = &sim->machines[node];

	if (machine->ring_nodes != members)
		return false;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (members & node_bit(i) && !same_ring(machine, &sim->machines[i]))
			return false;
	return true;
}

/* An interruption was over before a new ring was formed. */
static void go_on(struct sim *sim, int node)
{
	group_deliver_missed(sim, node, sim->machines[node].ring_nodes);
	group_send_held(sim, node);
	sim->machines[node].form_id++;
	sim->machines[node].gathers = 0;
}

void corosync_links_changed(struct sim *sim)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		struct machine *machine = &sim->machines[i];
		uint32_t members = reachable(sim, i);
		bool lost = false;
		uint64_t delay_ms;
		struct event *event;

		if (!lives(sim, i))
			continue;
		if (corosync_is_intact(sim, i) && is_formed(sim, i, members)) {
			go_on(sim, i);
			continue;
		}
		/* What happens to a node that is lost already does not hold up the others. */
		if (machine->gathers == members)
			continue;
		machine->gathers = members;
		for (int j = 0; j < (int)sim->cluster.node_count; j++)
			lost = lost || (machine->ring_nodes & node_bit(j) &&
					(!corosync_reaches(sim, i, j) ||
					 !same_ring(machine, &sim->machines[j])));
		delay_ms = lost ? random_between(sim, sim->cluster.token_ms / 2,
						 sim->cluster.token_ms) +
					   sim->cluster.consensus_ms
				: random_between(sim, 300, 1100);
		event = queue_add(sim, delay_ms, EVENT_DETECT, i);
		event->number = ++machine->form_id;
	}
}

/* While the new ring is being formed, nothing is sent or delivered. */
void corosync_detect(struct sim *sim, int node, uint64_t id)
{
	uint32_t members = reachable(sim, node);

	if (id != sim->machines[node].form_id)
		return;
	sim->machines[node].gathers = 0;
	if (!lives(sim, node))
		return;
	/* If it was about to form another ring, it must still learn that this one goes on. */
	if (is_formed(sim, node, members) && !sim->machines[node].forming)
		return;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (members & node_bit(i))
			sim->machines[i].forming = true;
	queue_add(sim, 6, EVENT_FORM, node)->number = sim->machines[node].ring.seq;
}

static void install(struct sim *sim, int node, struct core_ring ring, uint32_t members,
		    uint32_t together)
{
	struct machine *machine = &sim->machines[node];
	uint32_t left = machine->group & ~together;
	uint32_t joined = 0, pids[SIM_NODES];

	memcpy(pids, machine->group_pid, sizeof(pids));
	machine->ghosts &= left;
	left &= ~machine->ghosts;
	machine->group &= together;
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		const struct machine *other = &sim->machines[i];

		if (!(members & node_bit(i)) || together & node_bit(i) ||
		    !(other->group & node_bit(i)))
			continue;
		joined |= node_bit(i);
		machine->group_pid[i] = other->group_pid[i];
	}
	machine->ring = ring;
	machine->ring_nodes = members;
	if (left)
		group_notify_members(sim, node, left, CORE_NODEDOWN, 0, pids);
	machine->group |= joined;
	if (joined)
		group_notify_members(sim, node, 0, CORE_LEAVE, joined, pids);
	group_notify_ring(sim, node);
	votes_ring(sim, node);
}

/* Whether all of them have stopped to send, so that no message of the old rings is under way. */
static bool are_forming(const struct sim *sim, uint32_t members)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (members & node_bit(i) && !sim->machines[i].forming)
			return false;
	return true;
}

void corosync_form(struct sim *sim, int node, uint64_t old_seq)
{
	uint32_t members = reachable(sim, node), together[SIM_NODES] = {0};
	bool formed = is_formed(sim, node, members), forming = are_forming(sim, members);
	struct core_ring ring = {0};
	int first;

	/* Another node has formed a ring meanwhile. What has changed since is noticed later. */
	if (!formed && sim->machines[node].ring.seq != old_seq)
		return;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		sim->machines[i].forming = sim->machines[i].forming && !(members & node_bit(i));
	if (!lives(sim, node) || (!formed && !forming))
		return;
	if (formed) {
		for (int i = 0; i < (int)sim->cluster.node_count; i++)
			if (members & node_bit(i))
				go_on(sim, i);
		return;
	}
	for (int i = (int)sim->cluster.node_count - 1; i >= 0; i--) {
		if (!(members & node_bit(i)))
			continue;
		ring.nodeid = (uint32_t)i + 1;
		if (sim->machines[i].highest_seq > ring.seq)
			ring.seq = sim->machines[i].highest_seq;
	}
	ring.seq += 4;
	/* Only nodes that come from the same ring have received the same messages. */
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		for (int j = 0; j < (int)sim->cluster.node_count; j++)
			if (members & node_bit(i) && members & node_bit(j) &&
			    same_ring(&sim->machines[i], &sim->machines[j]))
				together[i] |= node_bit(j);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		if (!(members & node_bit(i)))
			continue;
		sim->machines[i].forming = true;
		group_deliver_missed(sim, i, together[i]);
		sim->machines[i].highest_seq = ring.seq;
		sim->machines[i].form_id++;
		sim->machines[i].gathers = 0;
	}
	/* Each node reads the members of the others before any of these change. */
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (members & node_bit(i))
			install(sim, i, ring, members, together[i]);
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (members & node_bit(i))
			sim->machines[i].forming = false;
	first = (int)(random_next(sim) % sim->cluster.node_count);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		int sender = (first + i) % (int)sim->cluster.node_count;

		if (members & node_bit(sender))
			group_send_held(sim, sender);
	}
}

/* ---- its life -------------------------------------------------------------------------------- */

void corosync_start(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	machine->corosync = true;
	machine->corosync_stops = machine->corosync_frozen = false;
	machine->seen_all = false;
	machine->vote = false;
	machine->group = machine->ghosts = 0;
	machine->ring.nodeid = (uint32_t)node + 1;
	machine->ring.seq = machine->highest_seq += 4;
	machine->ring_nodes = node_bit(node);
	machine->quorate = false;
	machine->forming = false;
	machine->gathers = 0;
	votes_ring(sim, node);
	corosync_links_changed(sim);
}

static void gone(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct notice notice = {.event.type = CORE_DISCONNECTED, .pid = machine->pid};

	machine->corosync = machine->corosync_frozen = false;
	machine->group = machine->ghosts = 0;
	machine->quorate = false;
	for (unsigned i = 0; i < machine->held_count; i++)
		parcel_drop(machine->held[i]);
	machine->held_count = 0;
	for (unsigned i = 0; i < machine->missed_count; i++)
		parcel_drop(machine->missed[i]);
	machine->missed_count = 0;
	machine->throttle_ms = 0;
	if (daemon_runs(sim, node)) {
		machine->connected = false;
		daemon_notify_later(sim, node, random_between(sim, 50, 850), &notice);
		queue_add(sim, RECONNECT_MS, EVENT_CONNECT, node)->number = machine->life;
	}
	corosync_links_changed(sim);
	votes_qdevice(sim);
}

void corosync_kill(struct sim *sim, int node)
{
	gone(sim, node);
}

void corosync_stop(struct sim *sim, int node)
{
	/* The other nodes hear PROCDOWN of the daemon, and never NODEDOWN afterwards. */
	if (sim->machines[node].group & node_bit(node))
		group_send_control(sim, node, false, CORE_PROCDOWN);
	sim->machines[node].corosync_stops = true;
	queue_add(sim, 60, EVENT_COROSYNC, node)->number = sim->machines[node].boots;
}

void corosync_stopped(struct sim *sim, int node)
{
	uint32_t others = sim->machines[node].ring_nodes & ~node_bit(node);

	if (!sim->machines[node].corosync)
		return;
	gone(sim, node);
	if (!sim->machines[node].corosync_stops)
		corosync_start(sim, node);
	/* corosync has said goodbye, so the others need not wait for the token timeout. */
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (others & node_bit(i) && lives(sim, i))
			queue_add(sim, 20, EVENT_DETECT, i)->number = sim->machines[i].form_id;
}

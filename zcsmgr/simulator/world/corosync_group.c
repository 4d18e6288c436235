/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The process group of the daemons: its messages and its members. See corosync.c for the rules. */
#include "internal.h"

#include <stdlib.h>
#include <string.h>

/* ---- messages -------------------------------------------------------------------------------- */

static struct parcel *make_parcel(const struct sim *sim, int sender, const uint8_t *bytes,
				  uint16_t size)
{
	struct parcel *parcel = malloc(sizeof(*parcel) + size);

	if (!parcel)
		abort();
	memset(parcel, 0, sizeof(*parcel));
	parcel->references = 1;
	parcel->sender = sender;
	parcel->size = size;
	parcel->pid = sim->machines[sender].pid;
	if (size > 0)
		memcpy(parcel->bytes, bytes, size);
	return parcel;
}

void parcel_drop(struct parcel *parcel)
{
	if (--parcel->references == 0)
		free(parcel);
}

/* Sends the message to all members of the ring, in the order of the ring. */
static void put_in_order(struct sim *sim, int node, struct parcel *parcel)
{
	const struct machine *machine = &sim->machines[node];

	parcel->ring = machine->ring;
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		struct machine *receiver = &sim->machines[i];
		uint64_t at_ms = sim->now_ms + 1 + random_next(sim) % 3;

		if (!(machine->ring_nodes & node_bit(i)))
			continue;
		if (at_ms < receiver->last_delivery_ms)
			at_ms = receiver->last_delivery_ms;
		receiver->last_delivery_ms = at_ms;
		parcel->references++;
		queue_add(sim, at_ms - sim->now_ms, EVENT_DELIVER, i)->parcel = parcel;
	}
}

static void send(struct sim *sim, int node, struct parcel *parcel)
{
	struct machine *machine = &sim->machines[node];
	unsigned room = HELD_PARCELS;

	/* corosync itself announces that a daemon joins or leaves, and always has room for that. */
	if (parcel->kind == PARCEL_JOIN || parcel->kind == PARCEL_LEAVE)
		room += HELD_CONTROLS;
	if (!machine->power || !machine->corosync) {
		parcel_drop(parcel);
		return;
	}
	if (machine->held_count == 0 && corosync_is_intact(sim, node)) {
		put_in_order(sim, node, parcel);
		parcel_drop(parcel);
	} else if (machine->held_count < room) {
		machine->held[machine->held_count++] = parcel;
	} else {
		parcel_drop(parcel); /* refused; daemons repeat their state anyway */
	}
}

void group_send_held(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	for (unsigned i = 0; i < machine->held_count; i++) {
		put_in_order(sim, node, machine->held[i]);
		parcel_drop(machine->held[i]);
	}
	machine->held_count = 0;
}

void group_send(struct sim *sim, int node, const uint8_t *bytes, uint16_t size)
{
	struct machine *machine = &sim->machines[node];
	uint8_t wild[CORE_MESSAGE_SIZE];

	if (machine->lose > 0) {
		machine->lose--;
		return;
	}
	if (machine->wild > 0) {
		machine->wild--;
		bytes = wild_numbers(bytes, size, wild);
	}
	if (machine->throttle_ms > 0)
		queue_add(sim, machine->throttle_ms, EVENT_SEND, node)->parcel =
			make_parcel(sim, node, bytes, size);
	else
		send(sim, node, make_parcel(sim, node, bytes, size));
}

void group_take(struct sim *sim, int node, struct event *event)
{
	struct parcel *parcel = event->parcel;

	event->parcel = NULL;
	if (parcel->pid == sim->machines[node].pid)
		send(sim, node, parcel);
	else
		parcel_drop(parcel); /* the daemon that sent it has ended meanwhile */
}

void group_send_control(struct sim *sim, int node, bool joins, enum core_leave reason)
{
	struct parcel *parcel = make_parcel(sim, node, NULL, 0);

	parcel->kind = joins ? PARCEL_JOIN : PARCEL_LEAVE;
	parcel->reason = reason;
	send(sim, node, parcel);
}

/* A node in this partition has the message, so all of its nodes get it. */
static bool is_recovered(const struct sim *sim, int node, const struct parcel *parcel)
{
	if (corosync_reaches(sim, node, parcel->sender))
		return true;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (parcel->received & node_bit(i) && corosync_reaches(sim, node, i))
			return true;
	return false;
}

/* ---- members --------------------------------------------------------------------------------- */

static void fill_members(const struct sim *sim, int node, struct notice *notice)
{
	const struct machine *machine = &sim->machines[node];

	notice->event.members.member_count = 0;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if ((machine->group | machine->ghosts) & node_bit(i))
			notice->members[notice->event.members.member_count++] =
				(struct core_member){.nodeid = (uint32_t)i + 1,
						     .pid = machine->group_pid[i]};
}

void group_notify_members(struct sim *sim, int node, uint32_t left, enum core_leave reason,
			  uint32_t joined, const uint32_t *left_pid)
{
	struct notice notice = {.event.type = CORE_MEMBERS};

	if (!sim->machines[node].connected)
		return;
	fill_members(sim, node, &notice);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		if (left & node_bit(i))
			notice.left[notice.event.members.left_count++] =
				(struct core_member){(uint32_t)i + 1, left_pid[i], reason};
		if (joined & node_bit(i))
			notice.joined[notice.event.members.joined_count++] = (struct core_member){
				(uint32_t)i + 1, sim->machines[node].group_pid[i], CORE_LEAVE};
	}
	daemon_notify(sim, node, &notice);
}

void group_notify_ring(struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];
	struct notice notice = {.event = {.type = CORE_RING, .ring = {.ring = machine->ring}}};

	if (!machine->connected)
		return;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (machine->ring_nodes & node_bit(i))
			notice.nodeids[notice.event.ring.nodeid_count++] = (uint32_t)i + 1;
	daemon_notify(sim, node, &notice);
}

static void deliver_join(struct sim *sim, int node, const struct parcel *parcel)
{
	struct machine *machine = &sim->machines[node];

	machine->group |= node_bit(parcel->sender);
	machine->ghosts &= ~node_bit(parcel->sender);
	machine->group_pid[parcel->sender] = parcel->pid;
	/* A corosync that was stalled may report a daemon that has exited since. */
	if (parcel->sender == node && machine->core && parcel->pid == machine->pid) {
		machine->connected = true;
		group_notify_ring(sim, node);
		votes_notify_current(sim, node);
	}
	group_notify_members(sim, node, 0, CORE_LEAVE, node_bit(parcel->sender), NULL);
}

static void deliver_leave(struct sim *sim, int node, const struct parcel *parcel)
{
	struct machine *machine = &sim->machines[node];
	uint32_t pids[SIM_NODES];

	if (!(machine->group & node_bit(parcel->sender)) ||
	    machine->group_pid[parcel->sender] != parcel->pid)
		return;
	memcpy(pids, machine->group_pid, sizeof(pids));
	machine->group &= ~node_bit(parcel->sender);
	machine->ghosts &= ~node_bit(parcel->sender);
	group_notify_members(sim, node, node_bit(parcel->sender), parcel->reason, 0, pids);
}

static void hand_over(struct sim *sim, int node, struct parcel *parcel)
{
	struct machine *machine = &sim->machines[node];
	struct notice notice;

	parcel->received |= node_bit(node);
	if (parcel->kind == PARCEL_JOIN) {
		deliver_join(sim, node, parcel);
	} else if (parcel->kind == PARCEL_LEAVE) {
		deliver_leave(sim, node, parcel);
	} else if (machine->connected && machine->group & node_bit(parcel->sender)) {
		verify_heard(sim, node, parcel->sender);
		parcel->references++;
		notice.event.type = CORE_MESSAGE;
		notice.event.message.nodeid = (uint32_t)parcel->sender + 1;
		notice.event.message.pid = parcel->pid;
		notice.event.message.bytes = parcel->bytes;
		notice.event.message.size = parcel->size;
		notice.parcel = parcel;
		daemon_notify(sim, node, &notice);
	}
}

void group_deliver(struct sim *sim, int node, struct parcel *parcel)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->power || !machine->corosync || machine->ring.seq != parcel->ring.seq ||
	    machine->ring.nodeid != parcel->ring.nodeid)
		return;
	if (machine->missed_count == 0 && is_recovered(sim, node, parcel)) {
		hand_over(sim, node, parcel);
	} else if (machine->missed_count < sizeof(machine->missed) / sizeof(machine->missed[0])) {
		parcel->references++;
		machine->missed[machine->missed_count++] = parcel;
	}
}

/* Delivers missed messages that one of these nodes has sent or received. */
void group_deliver_missed(struct sim *sim, int node, uint32_t among)
{
	struct machine *machine = &sim->machines[node];
	unsigned count = machine->missed_count;

	machine->missed_count = 0;
	for (unsigned i = 0; i < count; i++) {
		struct parcel *parcel = machine->missed[i];

		if (among & (node_bit(parcel->sender) | parcel->received))
			hand_over(sim, node, parcel);
		parcel_drop(parcel);
	}
}

void group_join(struct sim *sim, int node)
{
	group_send_control(sim, node, true, CORE_LEAVE);
}

void group_leave(struct sim *sim, int node, enum core_leave reason)
{
	sim->machines[node].connected = false;
	group_send_control(sim, node, false, reason);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who is here: corosync's ring, the process group in it, and quorum.
 *
 * The view is the totem ring id and the sorted (nodeid, pid) list of the group. Group and quorum
 * come on two sockets in any order, so they count together only when both name the same ring.
 */
#include "presence.h"

#include "digest.h"
#include "fence_race.h"
#include "fencer.h"
#include "fencing.h"
#include "intent.h"
#include "last_active.h"
#include "lease.h"
#include "peer_state.h"
#include "phase.h"
#include "power.h"
#include "replica.h"
#include "silence.h"
#include "update.h"
#include "view.h"

enum { RING_STEP = 4 }; /* by which corosync raises a ring's number for the next one */

static bool member_before(struct core_member a, struct core_member b)
{
	return a.nodeid != b.nodeid ? a.nodeid < b.nodeid : a.pid < b.pid;
}

/* A member of the group whose node is missing in the ring is a ghost. The others may not see it. */
static bool is_ghost(const struct core *core, uint32_t nodeid)
{
	int index = model_node(core, nodeid);

	return core->ring_known && index != CORE_NONE && !core->nodes[index].in_ring;
}

static void update_view(struct core *core)
{
	uint64_t view = DIGEST_OF_NOTHING;

	view = digest_add_number(view, core->ring.nodeid);
	view = digest_add_number(view, core->ring.seq);
	for (unsigned i = 0; i < core->member_count; i++) {
		if (is_ghost(core, core->members[i].nodeid))
			continue;
		view = digest_add_number(view, core->members[i].nodeid);
		view = digest_add_number(view, core->members[i].pid);
	}
	if (view == 0) /* 0 is "none" */
		view = 1;
	if (view == core->view)
		return;
	core->view = view;
	node_each(core, i)
		core->nodes[i].heard = false;
	service_each(core, service)
		service->view_epoch = 0;
	core->state_due = true;
}

static void keep_members(struct core *core, const struct core_member *members, unsigned count)
{
	core->member_count = 0;
	for (unsigned i = 0; i < count && core->member_count < CORE_NODES * 2; i++) {
		unsigned at = core->member_count++;

		for (; at > 0 && member_before(members[i], core->members[at - 1]); at--)
			core->members[at] = core->members[at - 1];
		core->members[at] = members[i];
	}
}

static const struct core_member *find_member(const struct core *core, uint32_t nodeid)
{
	for (unsigned i = 0; i < core->member_count; i++)
		if (core->members[i].nodeid == nodeid)
			return &core->members[i];
	return NULL;
}

/* This is another daemon than the one that we knew: what we knew of that one is void. */
static void appeared(struct core *core, int index, uint32_t pid)
{
	struct node *node = &core->nodes[index];

	node->present = true;
	node->pid = pid;
	node->incarnation = 0;
	node->heard = false;
	node->silent = false;
	node->since_ms = core->now_ms;
	node->heard_ms = core->now_ms;
	node->speaks = 0;
	node->acknowledged = 0;
	fencer_forget(node);
	model_changed(core);
	if (node->away) /* meanwhile it may have been set up anew */
		node->state.watchdog_ms = node->state.lease_ms = 0;
	node->away = false;
	peer_state_forget(node);
	model_forget_state(core, index);
	node->leaps = false;
	fencing_forget(core, index);
	if (index != core->self)
		update_record_node(core, REASON_NODE_JOINED, index);
}

/* The node may have acquired a free service just now, and nobody else has heard it. The same may be
   true of a claim of ours. */
static void consider_acquired(struct core *core, int index)
{
	service_each(core, service)
		if ((service->claim.node == CORE_NONE || phase_is_untouched(core, service)) &&
		    model_lists(service, index) && intent_wants_up(service))
			service->perhaps_taken = true;
}

static void vanished(struct core *core, int index, enum core_leave reason)
{
	struct node *node = &core->nodes[index];

	if (!node->present)
		return;
	if (core->self != CORE_NONE && index != core->self && !node->goodbye)
		power_fencer_lost(core);
	node->unheard = !node->seen;
	node->away = node->away || reason == CORE_NODEDOWN;
	node->present = false;
	node->heard = false;
	node->silent = false;
	node->since_ms = core->now_ms;
	if (index == core->self)
		return;
	if (node->goodbye)
		update_record_node(core, REASON_NODE_LEFT, index);
	else if (reason == CORE_NODEDOWN)
		update_record_node(core, REASON_NODE_LOST, index);
	else
		update_record_node(core, REASON_NODE_PROCDOWN, index);
	if (!node->goodbye) {
		consider_acquired(core, index);
		last_active_lost(core, index);
		return;
	}
	service_each(core, service)
		if (service->claim.node == index)
			service->claim.node = CORE_NONE;
}

void presence_connected(struct core *core, uint64_t incarnation)
{
	core->connected = true;
	core->incarnation = incarnation;
	core->ring_known = false;
	core->quorum_known = false;
	core->member_count = 0;
	core->view = 0;
	core->state_sent_ms = 0;
	peer_state_forget_absent(core); /* an agent may have ended while nothing was seen */
	silence_missed(core);
	lease_connected(core);
	update_record_node(core, REASON_CONNECTED, CORE_NONE);
}

/* What happens from here on is not seen, so no proof against any node survives: a node that was
   proved off may be switched on, join others and start a service meanwhile. */
void presence_disconnected(struct core *core)
{
	core->connected = false;
	core->ring_known = false;
	core->quorum_known = false;
	core->quorate = false;
	core->member_count = 0;
	core->view = 0;
	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (node->present)
			node->since_ms = core->now_ms;
		node->present = false;
		node->away = true;
		if (node->in_ring) {
			node->in_ring = false;
			fence_race_begin(core, i, false);
			replica_remember(core, i);
		}
		node->heard = false;
		node->silent = false;
		peer_state_forget(node);
	}
	service_each(core, service)
		service->acquire_sent_ms = 0;
	last_active_forget(core);
	update_record_node(core, REASON_DISCONNECTED, CORE_NONE);
}

static bool is_joining(const struct core_event *event, uint32_t nodeid)
{
	for (unsigned i = 0; i < event->members.joined_count; i++)
		if (event->members.joined[i].nodeid == nodeid)
			return true;
	return false;
}

void presence_members(struct core *core, const struct core_event *event)
{
	for (unsigned i = 0; i < event->members.left_count; i++) {
		int index = model_node(core, event->members.left[i].nodeid);

		if (index != CORE_NONE)
			vanished(core, index, event->members.left[i].reason);
		/* Corosync tells the new ring next. Until then it is unknown to which ring this
		   belongs. */
		if (event->members.left[i].reason == CORE_NODEDOWN)
			core->ring_known = false;
	}
	keep_members(core, event->members.members, event->members.member_count);
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		const struct core_member *member = find_member(core, node->nodeid);

		if (member && node->present && member->pid != node->pid)
			vanished(core, i, CORE_PROCDOWN);
		if (member && !node->present &&
		    (!is_ghost(core, node->nodeid) || is_joining(event, node->nodeid)))
			appeared(core, i, member->pid);
		else if (!member)
			vanished(core, i, CORE_NODEDOWN);
	}
	update_view(core);
	update_record(core, REASON_VIEW, NULL, CORE_NONE, CORE_NONE, core->member_count);
}

static bool is_in_ring(const struct core *core, uint32_t nodeid)
{
	for (unsigned i = 0; i < core->ring_size; i++)
		if (core->ring_nodeids[i] == nodeid)
			return true;
	return false;
}

/* Others have formed a ring without this node. Alone with a quorum device it cannot tell. */
static bool may_have_missed_rings(const struct core *core, const struct core_event *event)
{
	return event->ring.ring.seq > core->ring.seq + RING_STEP ||
	       (core->settings.device_ms != 0 && event->ring.nodeid_count == 1);
}

void presence_ring(struct core *core, const struct core_event *event)
{
	if (may_have_missed_rings(core, event))
		lease_missed(core);
	core->ring_known = true;
	core->ring = event->ring.ring;
	core->ring_ms = core->now_ms;
	core->ring_size = 0;
	for (unsigned i = 0; i < event->ring.nodeid_count && i < CORE_NODES * 2; i++)
		core->ring_nodeids[core->ring_size++] = event->ring.nodeids[i];
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		bool in_ring = is_in_ring(core, node->nodeid), lost = node->in_ring && !in_ring;

		if (lost) {
			replica_lost(core, i);
			fence_race_begin(core, i, true);
		} else if (!in_ring && node->out_ms == 0) {
			replica_recall(core, i);
			fence_race_begin(core, i, false);
		}
		node->in_ring = in_ring;
		node->away = node->away || !in_ring;
		if (!in_ring)
			vanished(core, i, CORE_NODEDOWN); /* even if the group still has it */
		if (lost || in_ring)
			replica_remember(core, i);
	}
	update_view(core);
}

/* The list of nodes was read anew, and may name a node that had joined before. */
void presence_listed(struct core *core)
{
	if (!core->relisted || !core->ring_known)
		return;
	core->relisted = false;
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		const struct core_member *member = find_member(core, node->nodeid);

		node->in_ring = is_in_ring(core, node->nodeid);
		if (member && node->in_ring && !node->present)
			appeared(core, i, member->pid);
	}
	update_view(core);
}

void presence_quorum(struct core *core, bool quorate, struct core_ring ring)
{
	if (!core->quorum_known || !core->quorate || !model_same_ring(core->quorum_ring, ring))
		core->quorate_ms = core->now_ms;
	if (quorate != core->quorate)
		update_record_node(core, quorate ? REASON_QUORATE : REASON_INQUORATE, CORE_NONE);
	/* A quorum device may vote here later than on the other node. If that one dies before we
	   have a lease, our copy does not count as equal. So the heartbeat does not wait. */
	if (quorate && model_has_leases(core) && !core->lease_proved)
		core->state_due = true;
	core->quorum_known = true;
	core->quorate = quorate;
	core->quorum_ring = ring;
}

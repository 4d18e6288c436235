/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Membership: Corosync's ring, the process group of the daemons, and quorum.
 *
 * The view is the totem ring id plus the sorted (nodeid, pid) list of the group. Group and quorum
 * events arrive on two sockets in any order, so they are combined only when both name the same
 * ring.
 *
 * A node has one daemon, but the group may list a dead process beside it, and perhaps only on some
 * nodes: Corosync 3.1 replays the member list of a sync that was aborted. Of a node's processes,
 * the one that has last sent a valid message counts, and only that one is in the view.
 */
#include "presence.h"

#include "acquire.h"
#include "claim.h"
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
#include "reports.h"
#include "silence.h"
#include "update.h"

enum { RING_STEP = 4 }; /* Corosync's increment between two ring numbers */

static bool member_before(struct core_member a, struct core_member b)
{
	return a.nodeid != b.nodeid ? a.nodeid < b.nodeid : a.pid < b.pid;
}

/* A ghost is a member of the process group whose node is not in the ring. Peers may not see it. */
static bool is_ghost(const struct core *core, uint32_t nodeid)
{
	int index = model_node(core, nodeid);

	return core->cluster.ring_known && index != CORE_NONE &&
	       !core->nodes[index].presence.in_ring;
}

/* The node's daemon in the process group, or NULL. */
static const struct core_member *find_member(const struct core *core, uint32_t nodeid)
{
	int index = model_node(core, nodeid);
	const struct core_member *found = NULL;

	array_each(member, core->cluster.members, core->cluster.member_count)
		if (member->nodeid == nodeid &&
		    (!found ||
		     (index != CORE_NONE && member->pid == core->nodes[index].presence.pid)))
			found = member;
	return found;
}

static void update_view(struct core *core)
{
	uint64_t view = DIGEST_OF_NOTHING;

	view = digest_add_number(view, core->cluster.ring.nodeid);
	view = digest_add_number(view, core->cluster.ring.seq);
	array_each(member, core->cluster.members, core->cluster.member_count) {
		if (is_ghost(core, member->nodeid) || member != find_member(core, member->nodeid))
			continue;
		view = digest_add_number(view, member->nodeid);
		view = digest_add_number(view, member->pid);
	}
	if (view == 0) /* 0 is "none" */
		view = 1;
	if (view == core->cluster.view)
		return;
	core->cluster.view = view;
	reports_await_all(core);
	claim_new_view(core);
	model_announce(core);
}

static void keep_members(struct core *core, const struct core_member *members, unsigned count)
{
	core->cluster.member_count = 0;
	for (unsigned i = 0; i < count && core->cluster.member_count < CORE_NODES * 2; i++) {
		unsigned at = core->cluster.member_count++;

		for (; at > 0 && member_before(members[i], core->cluster.members[at - 1]); at--)
			core->cluster.members[at] = core->cluster.members[at - 1];
		core->cluster.members[at] = members[i];
	}
}

/* The node has a new daemon, so what we knew about the previous one is void. */
static void appeared(struct core *core, int index, uint32_t pid)
{
	struct node *node = &core->nodes[index];

	node->presence.present = true;
	node->presence.pid = pid;
	reports_daemon_joined(core, index, node->presence.away);
	silence_forget(node);
	node->presence.since_ms = core->now_ms;
	silence_begin(core, node);
	fencer_forget(node);
	model_changed(core);
	node->presence.away = false;
	peer_state_forget(node);
	fencing_forget(core, index);
	if (index != core->self)
		update_record_node(core, REASON_NODE_JOINED, index);
}

/* The node may just have acquired a free service, and no other node has received that. The same may
   be true of a claim of ours. */
static void consider_acquired(struct core *core, int index)
{
	service_each(core, service)
		if ((service->claim.node == CORE_NONE || phase_is_untouched(core, service)) &&
		    model_lists(service, index) && intent_wants_up(service))
			silence_may_be_taken(service);
}

static void vanished(struct core *core, int index, enum core_leave reason)
{
	struct node *node = &core->nodes[index];

	if (!node->presence.present)
		return;
	if (core->self != CORE_NONE && index != core->self && !node->daemon.goodbye)
		power_fencer_lost(core);
	reports_daemon_left(node);
	node->presence.away = node->presence.away || reason == CORE_NODEDOWN;
	node->presence.present = false;
	silence_forget(node);
	node->presence.since_ms = core->now_ms;
	if (index == core->self)
		return;
	if (node->daemon.goodbye)
		update_record_node(core, REASON_NODE_LEFT, index);
	else if (reason == CORE_NODEDOWN)
		update_record_node(core, REASON_NODE_LOST, index);
	else
		update_record_node(core, REASON_NODE_PROCDOWN, index);
	if (!node->daemon.goodbye) {
		consider_acquired(core, index);
		last_active_lost(core, index);
		return;
	}
	claim_node_left(core, index);
}

void presence_connected(struct core *core, uint64_t incarnation)
{
	core->cluster.connected = true;
	core->cluster.incarnation = incarnation;
	core->cluster.ring_known = false;
	core->cluster.quorum_known = false;
	core->cluster.member_count = 0;
	core->cluster.view = 0;
	model_forget_announced(core);
	peer_state_forget_absent(core); /* an agent may have ended while we saw nothing */
	silence_missed(core);
	lease_connected(core);
	update_record_node(core, REASON_CONNECTED, CORE_NONE);
}

/* We see nothing from now on, so no proof against any node survives. A node that was proved off may
   meanwhile be powered on, join other nodes and start a service. */
void presence_disconnected(struct core *core)
{
	core->cluster.connected = false;
	core->cluster.ring_known = false;
	core->cluster.quorum_known = false;
	core->cluster.quorate = false;
	core->cluster.member_count = 0;
	core->cluster.view = 0;
	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (node->presence.present)
			node->presence.since_ms = core->now_ms;
		node->presence.present = false;
		node->presence.away = true;
		if (node->presence.in_ring) {
			node->presence.in_ring = false;
			fence_race_begin(core, i, false);
			replica_remember(core, i);
		}
		reports_await(node);
		silence_forget(node);
	}
	peer_state_forget_absent(core);
	service_each(core, service)
		acquire_forget_attempt(service);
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

		if (index != CORE_NONE &&
		    event->members.left[i].pid == core->nodes[index].presence.pid)
			vanished(core, index, event->members.left[i].reason);
		/* Corosync reports the new ring next. Until then, the ring of this event is
		   unknown. */
		if (event->members.left[i].reason == CORE_NODEDOWN)
			core->cluster.ring_known = false;
	}
	keep_members(core, event->members.members, event->members.member_count);
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		const struct core_member *member = find_member(core, node->nodeid);

		if (member && node->presence.present && member->pid != node->presence.pid)
			vanished(core, i, CORE_PROCDOWN);
		if (member && !node->presence.present &&
		    (!is_ghost(core, node->nodeid) || is_joining(event, node->nodeid)))
			appeared(core, i, member->pid);
		else if (!member)
			vanished(core, i, CORE_NODEDOWN);
	}
	update_view(core);
	update_record(core, REASON_VIEW, NULL, CORE_NONE, CORE_NONE, core->cluster.member_count);
}

bool presence_accept_sender(struct core *core, int index, uint32_t pid)
{
	struct node *node = &core->nodes[index];

	if (pid == node->presence.pid)
		return true;
	array_each(member, core->cluster.members, core->cluster.member_count)
		if (member->nodeid == node->nodeid && member->pid == pid) {
			vanished(core, index, CORE_PROCDOWN);
			appeared(core, index, pid);
			update_view(core);
			return true;
		}
	return false;
}

static bool is_in_ring(const struct core *core, uint32_t nodeid)
{
	for (unsigned i = 0; i < core->cluster.ring_size; i++)
		if (core->cluster.ring_nodeids[i] == nodeid)
			return true;
	return false;
}

/* Whether other nodes may have formed a ring without this one. A node that is alone with a quorum
   device cannot know. */
static bool may_have_missed_rings(const struct core *core, const struct core_event *event)
{
	return event->ring.ring.seq > core->cluster.ring.seq + RING_STEP ||
	       (core->settings.device_ms != 0 && event->ring.nodeid_count == 1);
}

void presence_ring(struct core *core, const struct core_event *event)
{
	if (may_have_missed_rings(core, event))
		lease_missed(core);
	core->cluster.ring_known = true;
	core->cluster.ring = event->ring.ring;
	core->cluster.ring_ms = core->now_ms;
	core->cluster.ring_size = 0;
	for (unsigned i = 0; i < event->ring.nodeid_count && i < CORE_NODES * 2; i++)
		core->cluster.ring_nodeids[core->cluster.ring_size++] = event->ring.nodeids[i];
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		bool in_ring = is_in_ring(core, node->nodeid),
		     lost = node->presence.in_ring && !in_ring;

		if (lost) {
			replica_lost(core, i);
			fence_race_begin(core, i, true);
		} else if (!in_ring && node->race.out_ms == 0) {
			replica_recall(core, i);
			fence_race_begin(core, i, false);
		}
		node->presence.in_ring = in_ring;
		node->presence.away = node->presence.away || !in_ring;
		if (!in_ring)
			vanished(core, i, CORE_NODEDOWN); /* even if the group still has it */
		if (lost || in_ring)
			replica_remember(core, i);
	}
	update_view(core);
}

/* The new list may name a node that has already joined. */
void presence_listed(struct core *core)
{
	if (!core->cluster.relisted || !core->cluster.ring_known)
		return;
	core->cluster.relisted = false;
	node_each(core, i) {
		struct node *node = &core->nodes[i];
		const struct core_member *member = find_member(core, node->nodeid);

		node->presence.in_ring = is_in_ring(core, node->nodeid);
		if (member && node->presence.in_ring && !node->presence.present)
			appeared(core, i, member->pid);
	}
	update_view(core);
}

void presence_quorum(struct core *core, bool quorate, struct core_ring ring)
{
	if (!core->cluster.quorum_known || !core->cluster.quorate ||
	    !model_same_ring(core->cluster.quorum_ring, ring))
		core->cluster.quorate_ms = core->now_ms;
	if (quorate != core->cluster.quorate)
		update_record_node(core, quorate ? REASON_QUORATE : REASON_INQUORATE, CORE_NONE);
	if (quorate && !core->cluster.quorate)
		peer_state_quorum_returned(core);
	/* A quorum device may vote here later than on the peer. If the peer dies before we have a
	   lease, our replica does not count as equal. So the heartbeat is sent at once. */
	if (quorate && model_has_leases(core) && !core->lease.proved)
		model_announce(core);
	core->cluster.quorum_known = true;
	core->cluster.quorate = quorate;
	core->cluster.quorum_ring = ring;
}

void presence_relist(struct core *core)
{
	core->cluster.relisted = true;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "membership.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/random.h>

#include "clocks.h"
#include "node_list.h"
#include "records.h"

enum { RETRY_MS = 5000 }; /* for a mismatch of the configuration and Corosync's node list */

void membership_set_problem(struct membership *membership, const char *problem)
{
	if (strcmp(membership->problem, problem) == 0)
		return;
	snprintf(membership->problem, sizeof(membership->problem), "%s", problem);
	if (problem[0])
		records_note(membership->context, REASON_ERROR, "NOT_READY", NULL, problem, NULL);
	console_changed(membership->context->console);
}

/* ---- quorum --------------------------------------------------------------------------------- */

/* The set of the nodes in the ring, as in quorum_settings.h. */
static uint32_t nodes_in_ring(const struct membership *membership)
{
	const struct core_settings *settings = &membership->context->settings;
	uint32_t nodes = 0;

	for (unsigned i = 0; i < settings->node_count; i++)
		if (membership_has(membership, settings->nodes[i].nodeid))
			nodes |= 1U << i;
	return nodes;
}

static uint32_t nodes_in_group(const struct membership *membership)
{
	uint32_t nodes = 0;

	array_each(member, membership->in_group, membership->group.members.member_count) {
		int index = context_node_index(membership->context, member->nodeid);

		if (index != CORE_NONE)
			nodes |= 1U << index;
	}
	return nodes;
}

static bool has_quorum(const struct membership *membership)
{
	return membership->quorate &&
	       quorum_settings_counts(membership->quorum_settings, nodes_in_ring(membership),
				      membership->needs_device) &&
	       (!membership->needs_device || quorum_server_counts(membership->quorum_server));
}

/* Corosync's quorum may stay the same while the vote ceases to count, or counts again. */
static void review_quorum(struct membership *membership)
{
	struct core_event *event = &membership->quorum;

	if (event->type != CORE_QUORUM || event->quorum.quorate == has_quorum(membership))
		return;
	event->quorum.quorate = !event->quorum.quorate;
	context_step(membership->context, event, NULL);
}

/* Passes the doubted nodes and their effect on quorum to the core, and reports this node's faults.
 */
static void review_settings(struct membership *membership)
{
	const struct context *context = membership->context;

	if (!context->core)
		return;
	quorum_settings_review(membership->quorum_settings, nodes_in_group(membership));
	if (quorum_settings_doubted(membership->quorum_settings) != context->settings.doubted)
		membership->hooks->node_list_changed(context->daemon);
	review_quorum(membership);
	context->publish(context->daemon);
}

void membership_receive_report(struct membership *membership, uint32_t sender, const json_t *report)
{
	quorum_server_receive(membership->quorum_server, sender, report);
	quorum_settings_receive(membership->quorum_settings, sender, report,
				nodes_in_group(membership));
	review_settings(membership);
}

/* ---- creating the core ---------------------------------------------------------------------- */

static void report_connected(const struct context *context)
{
	struct core_event event = {.type = CORE_CONNECTED};

	/* 0 means "not heard yet", so the lowest bit is always set. */
	if (getrandom(&event.connected.incarnation, sizeof(event.connected.incarnation), 0) < 0)
		qb_log(LOG_ERR, "getrandom: %s", strerror(errno));
	event.connected.incarnation |= 1;
	context_step(context, &event, NULL);
}

/* Replays the kept notifications to the core, in Corosync's order. */
static void replay_notifications(struct membership *membership)
{
	report_connected(membership->context);
	context_step(membership->context, &membership->group, NULL);
	context_step(membership->context, &membership->ring, NULL);
	context_step(membership->context, &membership->quorum, NULL);
	review_settings(membership);
}

static void try_create_core(void *data)
{
	struct membership *membership = data;

	if (membership->context->core || !cluster_connected(membership->context->cluster))
		return;
	if (membership->hooks->create_core(membership->context->daemon))
		replay_notifications(membership);
	else if (!membership->retry.handle)
		timer_arm(membership->context->loop, QB_LOOP_LOW, &membership->retry, RETRY_MS,
			  try_create_core, membership);
}

/* ---- callbacks ------------------------------------------------------------------------------ */

void membership_check_nodes(struct membership *membership)
{
	char problem[sizeof(membership->problem)] = "";

	node_list_fits(&membership->info, membership->context->config, problem, sizeof(problem));
	membership_set_problem(membership, problem);
}

static void take_info(struct membership *membership, const struct cluster_info *info)
{
	membership->info = *info;
	if (!membership->context->core)
		return;
	membership_check_nodes(membership);
	membership->hooks->node_list_changed(membership->context->daemon);
	quorum_server_compare(membership->quorum_server);
	review_settings(membership);
}

static void on_connected(void *data, const struct cluster_info *info)
{
	struct membership *membership = data;

	take_info(membership, info);
	if (membership->context->core)
		report_connected(membership->context);
	else
		try_create_core(membership);
}

static void on_disconnected(void *data, const char *why)
{
	struct core_event event = {.type = CORE_DISCONNECTED};
	struct membership *membership = data;

	qb_log(LOG_WARNING, "disconnected from Corosync: %s", why);
	membership->group = membership->ring = membership->quorum = (struct core_event){0};
	membership->redundancy = (struct cluster_redundancy){0};
	context_step(membership->context, &event, NULL);
}

static enum core_leave leave_reason(enum cluster_leave_reason reason)
{
	switch (reason) {
	case CLUSTER_LEAVE:
		return CORE_LEAVE;
	case CLUSTER_PROCDOWN:
		return CORE_PROCDOWN;
	case CLUSTER_NODEDOWN:
		break;
	}
	return CORE_NODEDOWN;
}

static unsigned take_members(struct core_member *to, const struct cluster_member *from,
			     unsigned count)
{
	if (count > MEMBERSHIP_GROUP)
		count = MEMBERSHIP_GROUP;
	for (unsigned i = 0; i < count; i++)
		to[i] = (struct core_member){.nodeid = from[i].nodeid,
					     .pid = from[i].pid,
					     .reason = leave_reason(from[i].reason)};
	return count;
}

static void on_members(void *data, const struct cluster_member *members, unsigned member_count,
		       const struct cluster_member *left, unsigned left_count,
		       const struct cluster_member *joined, unsigned joined_count)
{
	struct core_member gone[MEMBERSHIP_GROUP], new[MEMBERSHIP_GROUP];
	struct core_event event = {.type = CORE_MEMBERS};
	struct membership *membership = data;

	quorum_server_forget_reports(membership->quorum_server);
	event.members.members = event.members.joined = membership->in_group;
	event.members.member_count = event.members.joined_count =
		take_members(membership->in_group, members, member_count);
	membership->group = event; /* to a core created later, all members have just joined */
	event.members.left = gone;
	event.members.left_count = take_members(gone, left, left_count);
	event.members.joined = new;
	event.members.joined_count = take_members(new, joined, joined_count);
	context_step(membership->context, &event, NULL);
	if (joined_count > 0)
		membership->hooks->joined(membership->context->daemon);
}

static void on_ring(void *data, struct cluster_ring ring, const uint32_t *nodeids,
		    unsigned nodeid_count)
{
	struct membership *membership = data;
	struct core_event *event = &membership->ring;

	*event = (struct core_event){.type = CORE_RING};
	event->ring.ring = (struct core_ring){.nodeid = ring.nodeid, .seq = ring.seq};
	event->ring.nodeids = membership->in_ring;
	event->ring.nodeid_count = MIN(nodeid_count, MEMBERSHIP_GROUP);
	memcpy(membership->in_ring, nodeids, event->ring.nodeid_count * sizeof(*nodeids));
	context_step(membership->context, event, NULL);
}

static void on_quorum(void *data, bool quorate, bool needs_device, struct cluster_ring ring)
{
	struct membership *membership = data;
	struct core_event *event = &membership->quorum;

	membership->quorate = quorate;
	membership->needs_device = needs_device;
	*event = (struct core_event){.type = CORE_QUORUM};
	event->quorum.quorate = has_quorum(membership);
	event->quorum.ring = (struct core_ring){.nodeid = ring.nodeid, .seq = ring.seq};
	context_step(membership->context, event, NULL);
}

uint64_t membership_silence_ms(const struct membership *membership, uint32_t nodeid)
{
	int index = context_node_index(membership->context, nodeid);
	uint64_t heard_ms = index != CORE_NONE ? membership->heard_ms[index] : 0;

	return heard_ms != 0 ? monotonic_ms() - heard_ms : 0;
}

static void on_message(void *data, uint32_t nodeid, uint32_t pid, const void *bytes, size_t size)
{
	struct core_event event = {.type = CORE_MESSAGE};
	struct membership *membership = data;
	struct peer_message message;
	int index = context_node_index(membership->context, nodeid);

	if (index != CORE_NONE)
		membership->heard_ms[index] = monotonic_ms();
	if (peer_message_decode(bytes, size, &message)) {
		if (membership->context->core && !membership->context->left)
			membership->hooks->message(membership->context->daemon, nodeid, &message);
		json_decref(message.storage);
		return;
	}
	review_quorum(membership); /* a heartbeat would renew the lease */
	event.message.nodeid = nodeid;
	event.message.pid = pid;
	event.message.bytes = bytes;
	event.message.size = size;
	context_step(membership->context, &event, NULL);
}

static void on_reloaded(void *data, const struct cluster_info *info)
{
	struct core_event event = {.type = CORE_TICK};
	struct membership *membership = data;

	take_info(membership, info);
	context_step(membership->context, &event, NULL);
	try_create_core(membership);
}

static void on_redundancy(void *data, const struct cluster_redundancy *redundancy)
{
	struct membership *membership = data;

	membership->redundancy = *redundancy;
	if (membership->context->core)
		membership->context->publish(membership->context->daemon);
}

static void on_counting(void *data, const struct cluster_quorum *quorum)
{
	struct membership *membership = data;

	quorum_settings_observe(membership->quorum_settings, quorum);
	review_settings(membership);
}

static void on_qdevice(void *data, const struct cluster_qdevice *client)
{
	struct membership *membership = data;
	const struct core_settings *settings = &membership->context->settings;
	struct corosync_times times;

	quorum_server_observe(membership->quorum_server, client);
	review_quorum(membership);
	if (!membership->context->core)
		return;
	times = quorum_server_times(membership->quorum_server);
	if (times.device_ms != settings->device_ms || times.sync_ms != settings->sync_ms)
		membership->hooks->node_list_changed(membership->context->daemon);
	review_settings(membership);
}

const struct cluster_callbacks membership_callbacks = {
	.connected = on_connected,
	.disconnected = on_disconnected,
	.members = on_members,
	.ring = on_ring,
	.quorum = on_quorum,
	.message = on_message,
	.reloaded = on_reloaded,
	.redundancy = on_redundancy,
	.counting = on_counting,
	.qdevice = on_qdevice,
};

bool membership_has(const struct membership *membership, uint32_t nodeid)
{
	for (unsigned i = 0; i < membership->ring.ring.nodeid_count; i++)
		if (membership->in_ring[i] == nodeid)
			return true;
	return false;
}

void membership_close(struct membership *membership)
{
	timer_disarm(membership->context->loop, &membership->retry);
	if (membership->context->cluster)
		cluster_close(membership->context->cluster);
}

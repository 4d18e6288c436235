/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "membership.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/random.h>

#include "clocks.h"
#include "config_guard.h"
#include "daemon.h"
#include "json_message.h"
#include "node_list.h"
#include "unfinished_fencing.h"
#include "unshared.h"

enum { RETRY_MS = 5000 }; /* for a mismatch of the configuration and Corosync's node list */

/* Logs a problem once, not at every attempt. */
static void set_problem(struct daemon *daemon, const char *problem)
{
	if (strcmp(daemon->membership.problem, problem) == 0)
		return;
	snprintf(daemon->membership.problem, sizeof(daemon->membership.problem), "%s", problem);
	if (problem[0])
		records_note(daemon, REASON_ERROR, "NOT_READY", NULL, problem, NULL);
	console_changed(daemon->console);
}

/* ---- creating the core ---------------------------------------------------------------------- */

static void take_settings(struct daemon *daemon)
{
	const struct cluster_info *info = &daemon->membership.info;
	struct core_settings *settings = &daemon->settings;
	struct corosync_times times = {info->token_ms, info->consensus_ms, info->qdevice_ms,
				       info->qdevice_sync_ms};

	*settings = core_settings_of(info->local_nodeid, info->two_node, times);
	settings->node_count = info->node_count < CORE_NODES ? info->node_count : CORE_NODES;
	for (unsigned i = 0; i < settings->node_count; i++) {
		settings->nodes[i].nodeid = info->nodes[i].nodeid;
		snprintf(settings->nodes[i].name, sizeof(settings->nodes[i].name), "%s",
			 info->nodes[i].name);
	}
}

static void report_connected(struct daemon *daemon)
{
	struct core_event event = {.type = CORE_CONNECTED};

	/* 0 means "not heard yet", so the lowest bit is always set. */
	if (getrandom(&event.connected.incarnation, sizeof(event.connected.incarnation), 0) < 0)
		qb_log(LOG_ERR, "getrandom: %s", strerror(errno));
	event.connected.incarnation |= 1;
	daemon_step(daemon, &event, NULL);
}

/* Replays the kept notifications to the core, in Corosync's order. */
static void replay_notifications(struct daemon *daemon)
{
	report_connected(daemon);
	daemon_step(daemon, &daemon->membership.group, NULL);
	daemon_step(daemon, &daemon->membership.ring, NULL);
	daemon_step(daemon, &daemon->membership.quorum, NULL);
}

/* Rereads the configuration, now that this node's name is known. On failure, returns NULL and fills
 * in problem. */
static struct config *read_config(struct daemon *daemon, char *problem, size_t size)
{
	struct config_error error;
	struct config *config;

	if (!node_list_is_usable(&daemon->membership.info, problem, size))
		return NULL;
	config = in_force_load(daemon, node_list_self(&daemon->membership.info)->name, &error);
	if (!config)
		snprintf(problem, size, "%s", error.text);
	return config;
}

/* A configuration that non-root users can write is only logged: an upgrade must not leave running
 * services without a daemon. `zcsmgr reload` refuses such a file. */
static void log_exposure(struct daemon *daemon)
{
	char exposed[3 * CONFIG_PATH_SIZE], text[4 * CONFIG_PATH_SIZE + 8];
	enum config_exposure exposure = config_guard_file(daemon->config, exposed, sizeof(exposed));

	if (exposure == CONFIG_GUARDED)
		return;
	snprintf(text, sizeof(text), "%s: %s", daemon->config->path, exposed);
	records_note(daemon, exposure == CONFIG_WRITABLE ? REASON_ERROR : REASON_WARNING,
		     "CONFIG_EXPOSED", NULL, text, NULL);
}

static bool load_config(struct daemon *daemon)
{
	char problem[sizeof(daemon->membership.problem)];
	struct config *config = read_config(daemon, problem, sizeof(problem));

	if (!config) {
		set_problem(daemon, problem);
		return false;
	}
	free(daemon->config);
	daemon->config = config;
	snprintf(daemon->node, sizeof(daemon->node), "%s",
		 node_list_self(&daemon->membership.info)->name);
	log_exposure(daemon);
	return true;
}

static bool make_core(struct daemon *daemon)
{
	void *memory;

	if (!load_config(daemon))
		return false;
	take_settings(daemon);
	memory = unshared_new(core_size());
	if (memory)
		daemon->core = core_init(memory, daemon->config, &daemon->settings,
					 state_file_loaded(daemon->state_file));
	if (!memory || resources_open(daemon) != 0) {
		unshared_free(memory, core_size());
		daemon->core = NULL;
		set_problem(daemon, "out of memory");
		return false;
	}
	set_problem(daemon, "");
	journal_set_node(daemon->journal, daemon->node);
	unfinished_fencing_recall(daemon);
	alerts_begin(daemon);
	return true;
}

static void try_create_core(void *data)
{
	struct daemon *daemon = data;

	if (daemon->core || !cluster_connected(daemon->cluster))
		return;
	if (make_core(daemon))
		replay_notifications(daemon);
	else if (!daemon->membership.retry.handle)
		timer_arm(daemon->loop, QB_LOOP_LOW, &daemon->membership.retry, RETRY_MS,
			  try_create_core, daemon);
}

/* ---- callbacks ------------------------------------------------------------------------------ */

/* Once the core exists, a mismatched node list is logged but stops nothing. */
static void take_info(struct daemon *daemon, const struct cluster_info *info)
{
	char problem[sizeof(daemon->membership.problem)] = "";

	daemon->membership.info = *info;
	if (!daemon->core)
		return;
	node_list_fits(info, daemon->config, problem, sizeof(problem));
	set_problem(daemon, problem);
	take_settings(daemon);
	core_settings(daemon->core, &daemon->settings);
	agents_ask_again(daemon);
}

static void on_connected(void *data, const struct cluster_info *info)
{
	struct daemon *daemon = data;

	take_info(daemon, info);
	if (daemon->core)
		report_connected(daemon);
	else
		try_create_core(daemon);
}

static void on_disconnected(void *data, const char *why)
{
	struct core_event event = {.type = CORE_DISCONNECTED};
	struct daemon *daemon = data;
	struct membership *membership = &daemon->membership;

	qb_log(LOG_WARNING, "disconnected from Corosync: %s", why);
	membership->group = membership->ring = membership->quorum = (struct core_event){0};
	membership->redundancy = (struct cluster_redundancy){0};
	daemon_step(daemon, &event, NULL);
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
	struct daemon *daemon = data;
	struct membership *membership = &daemon->membership;

	event.members.members = event.members.joined = membership->in_group;
	event.members.member_count = event.members.joined_count =
		take_members(membership->in_group, members, member_count);
	membership->group = event; /* to a core created later, all members have just joined */
	event.members.left = gone;
	event.members.left_count = take_members(gone, left, left_count);
	event.members.joined = new;
	event.members.joined_count = take_members(new, joined, joined_count);
	daemon_step(daemon, &event, NULL);
	if (joined_count > 0)
		comparison_joined(daemon);
}

static void on_ring(void *data, struct cluster_ring ring, const uint32_t *nodeids,
		    unsigned nodeid_count)
{
	struct daemon *daemon = data;
	struct membership *membership = &daemon->membership;
	struct core_event *event = &membership->ring;

	*event = (struct core_event){.type = CORE_RING};
	event->ring.ring = (struct core_ring){.nodeid = ring.nodeid, .seq = ring.seq};
	event->ring.nodeids = membership->in_ring;
	event->ring.nodeid_count = MIN(nodeid_count, MEMBERSHIP_GROUP);
	memcpy(membership->in_ring, nodeids, event->ring.nodeid_count * sizeof(*nodeids));
	daemon_step(daemon, event, NULL);
}

static void on_quorum(void *data, bool quorate, struct cluster_ring ring)
{
	struct daemon *daemon = data;
	struct core_event *event = &daemon->membership.quorum;

	*event = (struct core_event){.type = CORE_QUORUM};
	event->quorum.quorate = quorate;
	event->quorum.ring = (struct core_ring){.nodeid = ring.nodeid, .seq = ring.seq};
	daemon_step(daemon, event, NULL);
}

static void take_complaints(struct daemon *daemon, uint32_t sender, json_t *message)
{
	const struct core_event tick = {.type = CORE_TICK};

	if (sender == daemon->settings.nodeid ||
	    !complaints_take(&daemon->complaints, sender, message))
		return;
	starts_take_report(daemon, sender, complaints_report_in(message));
	daemon_step(daemon, &tick, NULL); /* the service's availability may have changed */
}

/* Messages between daemons that the core never sees. False: the message is for the core. */
static bool take_json_message(struct daemon *daemon, uint32_t sender, const void *bytes,
			      size_t size)
{
	static const struct {
		const char *mark;
		void (*take)(struct daemon *daemon, uint32_t sender, json_t *message);
	} kinds[] = {
		{LOSSES_MARK, losses_take},
		{COMPLAINTS_MARK, take_complaints},
		{COMPARISON_MARK, comparison_take},
	};
	json_t *message;

	for (unsigned i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		if (!json_message_open(kinds[i].mark, bytes, size, &message))
			continue;
		if (daemon->core && !daemon->left)
			kinds[i].take(daemon, sender, message);
		json_decref(message);
		return true;
	}
	return false;
}

uint64_t membership_silence_ms(const struct daemon *daemon, uint32_t nodeid)
{
	for (unsigned i = 0; i < daemon->settings.node_count; i++)
		if (daemon->settings.nodes[i].nodeid == nodeid &&
		    daemon->membership.heard_ms[i] != 0)
			return monotonic_ms() - daemon->membership.heard_ms[i];
	return 0;
}

static void note_heard(struct daemon *daemon, uint32_t nodeid)
{
	for (unsigned i = 0; i < daemon->settings.node_count; i++)
		if (daemon->settings.nodes[i].nodeid == nodeid)
			daemon->membership.heard_ms[i] = monotonic_ms();
}

static void on_message(void *data, uint32_t nodeid, uint32_t pid, const void *bytes, size_t size)
{
	struct core_event event = {.type = CORE_MESSAGE};

	note_heard(data, nodeid);
	if (take_json_message(data, nodeid, bytes, size))
		return;
	event.message.nodeid = nodeid;
	event.message.pid = pid;
	event.message.bytes = bytes;
	event.message.size = size;
	daemon_step(data, &event, NULL);
}

static void on_reloaded(void *data, const struct cluster_info *info)
{
	struct core_event event = {.type = CORE_TICK};
	struct daemon *daemon = data;

	take_info(daemon, info);
	daemon_step(daemon, &event, NULL);
	try_create_core(daemon);
}

static void on_redundancy(void *data, const struct cluster_redundancy *redundancy)
{
	struct daemon *daemon = data;

	daemon->membership.redundancy = *redundancy;
	if (daemon->core)
		daemon_publish(daemon);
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
};

bool membership_has(const struct membership *membership, uint32_t nodeid)
{
	for (unsigned i = 0; i < membership->ring.ring.nodeid_count; i++)
		if (membership->in_ring[i] == nodeid)
			return true;
	return false;
}

void membership_close(struct daemon *daemon)
{
	timer_disarm(daemon->loop, &daemon->membership.retry);
	if (daemon->cluster)
		cluster_close(daemon->cluster);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Passes Corosync's notifications on to the core. Quorum that rests on the quorum device is passed
 * on only while its vote counts (quorum_server.h). Nor is quorum passed on that unsafe settings
 * give this node without its peer's knowledge (quorum_settings.h).
 *
 * The core is created only when Corosync has identified this node, and its node list matches the
 * configuration. Until then the latest notifications are kept here, and replayed to the new core:
 * leaving and rejoining the group would disturb the other nodes.
 */
#ifndef ZCSMGR_MEMBERSHIP_H
#define ZCSMGR_MEMBERSHIP_H

#include "quorum_server.h"
#include "quorum_settings.h"

enum { MEMBERSHIP_GROUP = 64 }; /* members of the group: there may be more than nodes */

struct membership_hooks {
	bool (*create_core)(struct daemon *);	    /* false: called again in a few seconds */
	void (*node_list_changed)(struct daemon *); /* or the times or doubts; only with a core */
	void (*joined)(struct daemon *);
	void (*message)(struct daemon *, uint32_t sender, const struct peer_message *);
};

struct membership {
	const struct context *context;
	const struct membership_hooks *hooks;
	struct quorum_server *quorum_server;
	struct quorum_settings *quorum_settings;
	struct cluster_info info;
	struct cluster_redundancy redundancy;
	/* The latest notification of each kind, for a core that is created later; a tick if there
	 * was none. */
	struct core_event group, ring, quorum;
	bool quorate, needs_device; /* as Corosync reports it; `quorum` has what counts */
	struct core_member in_group[MEMBERSHIP_GROUP];
	uint32_t in_ring[MEMBERSHIP_GROUP];
	char problem[1024]; /* why there is no core, or what is wrong with the node list */
	uint64_t heard_ms[CORE_NODES]; /* time of each node's last message; 0: none yet */
	struct timer retry;
};

extern const struct cluster_callbacks membership_callbacks;

/* Logs a problem once, not at every attempt. "": there is none. */
void membership_set_problem(struct membership *membership, const char *problem);
/* Compares the configuration with Corosync's node list, after either has changed. Once the core
 * exists, a mismatch is reported but stops nothing. */
void membership_check_nodes(struct membership *membership);
/* Call for each delivered report (node_report.h), including this node's own. */
void membership_receive_report(struct membership *membership, uint32_t sender,
			       const json_t *report);
/* Whether the node is in Corosync's ring. */
bool membership_has(const struct membership *membership, uint32_t nodeid);
/* Time since the node's last message; 0: there was none. */
uint64_t membership_silence_ms(const struct membership *membership, uint32_t nodeid);
void membership_close(struct membership *membership);

#endif

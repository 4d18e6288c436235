/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether the quorum device's vote counts.
 *
 * One quorum server votes for one partition. Two servers give each node a majority of its own, and
 * then neither a lease nor the right to fence first proves anything. So the nodes report the server
 * that their corosync-qdevice is connected to, and each node stores the server on which all have
 * last agreed. A vote counts only while it comes from that server. Once the reports differ, no vote
 * counts until they agree again. To the core, a vote that does not count is a missing vote.
 *
 * The rule is local, so it also holds for a node that changes its server behind a partition, by a
 * reboot or by a restart of corosync-qdevice. A node that has stored nothing yet stores the first
 * server that it sees, so a pair keeps its vote during an upgrade from a release without reports.
 */
#ifndef ZCSMGR_QUORUM_SERVER_H
#define ZCSMGR_QUORUM_SERVER_H

#include "context.h"

struct quorum_server {
	const struct context *context;
	const struct cluster_info *info;
	struct cluster_qdevice client; /* this node's */
	uint32_t agreed;	       /* digest of the agreed server, or a special value */
	/* Each node's server, by name, as reported since the process group last changed. "": not
	   connected; null: its release reports none. */
	json_t *reported;
};

/* Call at startup. Reads the agreed server from the state directory. */
void quorum_server_recall(struct quorum_server *server);
/* Call when this node's client has changed. */
void quorum_server_observe(struct quorum_server *server, const struct cluster_qdevice *client);
/* Call for each delivered report (node_report.h), including this node's own. Needs a core. */
void quorum_server_receive(struct quorum_server *server, uint32_t sender, const json_t *report);
/* Compares the reports again. Call when Corosync's configuration has changed. Needs a core. */
void quorum_server_compare(struct quorum_server *server);
/* Call when the process group has changed. All nodes then report again. */
void quorum_server_forget_reports(struct quorum_server *server);

/* Corosync's times. The quorum device's are the longer of the configured and the loaded ones. */
struct corosync_times quorum_server_times(const struct quorum_server *server);

/* Whether a vote counts at this moment. Does not block. */
bool quorum_server_counts(const struct quorum_server *server);
/* Whether the vote does not count for another reason than a lost connection. */
bool quorum_server_is_doubted(const struct quorum_server *server);

#endif

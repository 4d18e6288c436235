/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether a node's absence from the majority proves anything.
 *
 * A lease rests on two premises (premises.h): only one partition has quorum, and the nodes count
 * with the same times. Each node checks its running Corosync, and reports the result. A peer is
 * doubted if either node is at fault, or if their settings differ. The core then waits for fencing
 * or the operator instead of that peer's lease. Quorum itself still counts, so nothing is stopped.
 * A doubt ends only while the peer is present: behind a partition it may have had quorum too.
 *
 * A fault that begins behind a partition, as with `corosync-quorumtool -e 1`, cannot be reported.
 * The peer relies on this node's lease, so only a true majority counts as quorum here.
 */
#ifndef ZCSMGR_QUORUM_SETTINGS_H
#define ZCSMGR_QUORUM_SETTINGS_H

#include "context.h"

/* What is known about another node. It outlasts the node's absence. */
struct quorum_peer {
	uint32_t nodeid;  /* 0: unused */
	json_t *settings; /* as it last reported them; NULL: it has not, or its release is older */
	bool has_fault;	  /* the same */
	bool trusts_us;	  /* our last report that it has received named no fault */
	bool is_doubted;
};

struct quorum_settings {
	const struct context *context;
	const struct cluster_info *info;
	const struct cluster_qdevice *client;
	struct cluster_quorum running; /* as last read; needed_votes 0: not yet */
	json_t *settings, *faults;     /* this node's */
	json_t *differences;	       /* findings about this node and a peer */
	struct quorum_peer peers[CORE_NODES];
};

void quorum_settings_observe(struct quorum_settings *quorum, const struct cluster_quorum *running);

/* The following need a core. A set of nodes has a bit for each index in Corosync's node list. */

/* Call for each delivered report (node_report.h), including this node's own. in_group: the nodes
   that have received it. */
void quorum_settings_receive(struct quorum_settings *quorum, uint32_t sender, const json_t *report,
			     uint32_t in_group);
/* Applies the rules again. Call after any of their inputs has changed. */
void quorum_settings_review(struct quorum_settings *quorum, uint32_t in_group);

/* The set of the doubted nodes. */
uint32_t quorum_settings_doubted(const struct quorum_settings *quorum);
/* Whether Corosync's quorum counts. needs_device: as in cluster.h. */
bool quorum_settings_counts(const struct quorum_settings *quorum, uint32_t in_ring,
			    bool needs_device);

void quorum_settings_close(struct quorum_settings *quorum);

#endif

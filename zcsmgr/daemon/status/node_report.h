/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Facts that decide a failover and that only one node can observe: whether that node can fence the
 * others, whether it can write its state, and its quorum server. With them goes its version.
 *
 *   REPORT: {"cannot_fence": [NODEID, ...], "can_fence": those whose agents all answered,
 *            "answered": {NAME: the wall_time() of that test, for each of "can_fence"},
 *            "state_directory": why it is not writable, or "", "version": "0.2.0",
 *            "quorum_server": as in struct cluster_qdevice, "vote_doubted": BOOLEAN,
 *            "dangers": its findings that can lose data, if there are any,
 *            "premises", "quorum_faults": premises_settings(), and premises_faults() if there are
 * any, "starts", "saved": as in start_report.h and saved_report.h, if there are any}
 *
 * A report is sent in PEER_STATUS. Older daemons send none, which counts as "nothing is wrong".
 */
#ifndef ZCSMGR_NODE_REPORT_H
#define ZCSMGR_NODE_REPORT_H

#include <jansson.h>

#include "situation.h"

#define NODE_REPORT_PREMISES	  "premises"
#define NODE_REPORT_QUORUM_FAULTS "quorum_faults"

/* Returns the REPORT of this node, as a new reference. */
json_t *node_report_build(const struct situation *situation);

/* The following take nodes by their index in the status. */
bool node_report_cannot_fence(const struct situation *situation, unsigned node, unsigned target);
/* Both are false before the first test. */
bool node_report_can_fence(const struct situation *situation, unsigned node, unsigned target);
/* Whether this node's last fencing action or query has failed, and no test has succeeded since. */
bool node_report_fencing_failed(const struct situation *situation, unsigned target);
/* When the target's agents last answered a test of another node, by that node's clock; 0: unknown.
 */
double node_report_answer_time(const struct situation *situation, unsigned target);
/* A new line as of situation_line(); NULL: the state directory of that node is writable. */
json_t *node_report_state_line(const struct situation *situation, unsigned node);
/* The same; NULL: no node doubts the quorum device's vote. service: its index, or CORE_NONE. */
json_t *node_report_vote_line(const struct situation *situation, int service);
/* Appends the "quorum_faults" and the "dangers" of the node to the array. */
void node_report_add_dangers(const struct situation *situation, unsigned node, json_t *findings);
/* Adds the reported fields to the node's object in the status. An unknown value is null. */
void node_report_show(const struct situation *situation, unsigned node, json_t *object);

#endif

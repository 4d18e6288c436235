/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the daemon and zcsmgr-check exchange to compare the nodes. They may be of different
 * versions, as the nodes may, so these formats only grow.
 *
 *   HOST: {"facts": FACTS of host.h, "findings": [{"finding": "ok" | "warning" | "error",
 *          "object", "text", "risk", "cause"}],
 *          "clock": SECONDS by which that clock is ahead of ours,
 *          "quorum_server": the one that corosync-qdevice is connected to, or "",
 *          "premises": {SETTING: the number that the running Corosync uses},
 *          "agents_off": [agent_memory_id() of each fence agent that has reported off, in hex],
 *          "runs": {SERVICE: {KIND: a record of snapshot_runs.h}},
 *          "timers": {each timer of a backup or a rehearsal that fits this node: is it enabled}}
 *      or {"problem": why the checks did not run, "unchecked": true if the node has not answered}
 *   REPORTS: {"astapor": HOST, ...}
 *
 * The checks that guard the data of one service (daemon/audit/dangers.h):
 *
 *   REQUEST: {"node", "service", "standby": another node runs the service,
 *             "unarmed": the watchdog should be armed, and is not}
 *   DANGERS: {"findings": as in HOST, "unreadable": {each object that was not checked: true},
 *             "inputs": {DIRECTORY: [patterns of the names in it that the findings depend on]}}
 */
#ifndef ZCSMGR_FINDINGS_H
#define ZCSMGR_FINDINGS_H

enum {
	CHECK_HOST_MS = 120 * 1000, /* to check one host, including its fence agents */
	COMPARISON_MS = CHECK_HOST_MS + 10 * 1000, /* for the answers of all nodes */
};

/* Prefixes of the objects whose errors break a failover. Peers of other versions compare
   these texts, so they must not change. */
#define CHECK_ADDRESS "corosync's address"
#define CHECK_MANAGER "another cluster manager"
#define CHECK_FENCING "fencing " /* the node follows, then the agent if it has several */

/* For nodes that use different quorum servers, in `zcsmgr status` and in `zcsmgr check`. */
#define QUORUM_SERVER_FIX                                                                          \
	"Set quorum.device.net.host to the same IP address in corosync.conf on all nodes, run "    \
	"`corosync-cfgtool -R`, and then `systemctl restart corosync-qdevice` on each node"

/* The cause of a problem that the DRBD monitor shows in the status itself. */
#define CHECK_CAUSE_DRBD_SETTING "drbd-setting"

/* The prefix of the object of a difference in `same_files`. */
#define CHECK_SAME_FILE "file "

/* The prefix of the object of a backup or a rehearsal that has failed or is overdue. */
#define CHECK_SNAPSHOT_RUN "last "

/* The prefix of the object of the timer of a backup or a rehearsal. */
#define CHECK_TIMER "timer "

/* The object of a data directory that is not on DRBD, from the service and the path.
   zcsmgr/admin/snapshot/coverage.py reads it, and the finding's text up to the first colon.
 */
#define CHECK_DATA_OUTSIDE "data of %s in %s"

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `zcsmgr internal-query SUBJECT ARGUMENT...`: applies the daemon's rules for the program in
 * zcsmgr/admin/, which has no copy of them. It needs no daemon, changes nothing, and prints
 * one JSON object. This is no interface for users, but the caller may be another node with another
 * version.
 *
 * fence-agent AGENT OPTION...
 *     {"flaw": what the agent does instead of a power-off, or null,
 *      "options": {OPTION: {"withheld": as agent_input_withheld(), "secret": BOOLEAN}...}}
 *
 * config [NODE], with a zcsmgr.conf on standard input
 *     {"errors": [TEXT...], "has_secrets": BOOLEAN, "guests": for each node that a hypervisor
 * fences,
 *      {"risks": [TEXT...] of check_topology(), "needs_host": whether a dead host defeats fencing}}
 *     With NODE, which must be running, its fence agents are tested from this host.
 *
 * drbd RESOURCE VOLUME CONFIG
 *     {"role", "disk", "size_kib", and for the near peer "connection", "replication", "peer_disk",
 *      "out_of_sync_kib": each a text as DRBD prints it, or "" if DRBD has no such object,
 *      "ambiguous": whether there are several peers with a disk, and the near one is unidentified}
 *     CONFIG is the path of zcsmgr.conf, which names the near peer. The file need not exist.
 *
 * round-trip MILLISECONDS
 *     {"is_wan": BOOLEAN, "times": the advised ones, as in struct round_trip_times,
 *      "cost", "privacy", "third_site", "no_third_vote": the texts of round_trip.h}
 *
 * drbd-tuning MBIT lan|wan TIMEOUT
 *     {"net": [LINE...], "disk": [LINE...]} for a replication link of that speed; 0: unknown
 *     TIMEOUT is DRBD's option of that name.
 *
 * stacks IN_FORCE EDITED, the paths of two versions of zcsmgr.conf
 *     {"changed": [SERVICE...] that are added, removed, or get another stack,
 *      "need_stop": those of them that cannot take the change while they run,
 *      "kept": ["SERVICE/RESOURCE"...] that differ at most in how they are monitored or started,
 *      "exposure": how non-root users can read or change EDITED, or ""}
 *
 * parts CONFIG NODE PART...
 *     {"findings": as of `zcsmgr check` with that zcsmgr.conf on this host, whose name is NODE}
 *     PART is one of
 *     - "all", "alerts", "fencing NODE", "SERVICE/RESOURCE"
 *     - "settings": the quick checks of the cluster's settings
 *     - "monitor SERVICE/RESOURCE", "restart SERVICE/RESOURCE": the monitor or the preflight check,
 *       on the active node
 *     - "KEY=VALUE": the later parts assume that time of corosync.conf, or logging.to_syslog
 *
 * quorum-client CONFIG
 *     {"is_current": whether corosync-qdevice is running, with the settings that Corosync has}
 */
#ifndef ZCSMGR_QUERY_H
#define ZCSMGR_QUERY_H

/* arguments: the subject and its arguments. Returns the exit code; stderr explains a failure. */
int query_run(int count, char **arguments);

#endif

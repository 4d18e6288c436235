/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of reasons; see reasons.h. Codes are stable: scripts read them in the event log. */
#ifndef ZCSMGR_REASONS_TABLE_H
#define ZCSMGR_REASONS_TABLE_H

/* clang-format off */
#define REASONS \
	REASON(NONE, INFO, "", "") \
	/* cluster */ \
	REASON(CONNECTED, INFO, "connected to corosync", "") \
	REASON(DISCONNECTED, WARNING, "lost the connection to corosync: running services keep running, but nothing is started or fenced", "") \
	REASON(VIEW, INFO, "cluster membership: {n} online", "") \
	REASON(NODE_JOINED, NOTICE, "{node} joined the cluster", "") \
	REASON(NODE_LEFT, NOTICE, "{node} left the cluster cleanly and runs no service", "") \
	REASON(NODE_PROCDOWN, WARNING, "zcsmgrd on {node} is no longer running", "") \
	REASON(NODE_LOST, WARNING, "{node} is unreachable[; last heard from {s} s ago]", "") \
	REASON(NODE_SILENT, WARNING, "zcsmgrd on {node} has sent no heartbeat for {s} s", "") \
	REASON(NODE_HEARD, INFO, "zcsmgrd on {node} is responding again", "") \
	REASON(NODE_LEAPS, ERROR, "rejected a message from {node}: its counters are impossibly high", "If this recurs, run `systemctl restart zcsmgr` on {node}, and report a bug with the event log") \
	REASON(QUORATE, NOTICE, "this partition has quorum", "") \
	REASON(INQUORATE, WARNING, "this partition has no quorum", "") \
	/* service */ \
	REASON(PROBED_UP, NOTICE, "{service}: already running on this node; adopted without a restart", "") \
	REASON(PROBED_DOWN, INFO, "{service}: not running on this node", "") \
	REASON(PROBED_PARTIAL, WARNING, "{service}: only partly running on this node; stopping its resources", "") \
	REASON(PROBED_HALF_UP, NOTICE, "{service}: only partly running on this node; left as it is because of maintenance mode", "") \
	REASON(LEFTOVER, WARNING, "{service}: resource {resource} is running on this node, which is not the active node; stopping it", "") \
	REASON(LEFTOVER_STAYS, ERROR, "{service}: resource {resource} is still running, or running again, on this node, which is not the active node", "Find out what starts it") \
	REASON(ELECTED, NOTICE, "{service}: {node} was elected to run it", "") \
	REASON(CLEARED_RELEASED, INFO, "{service}: not running on {node}, as reported by zcsmgrd there", "") \
	REASON(CLEARED_INTERLOCK, INFO, "{service}: not running on {node}: DRBD is connected and shows {node} as Secondary", "") \
	REASON(CLEARED_FENCED, NOTICE, "{service}: not running on {node}, which was fenced", "") \
	REASON(CLEARED_CONFIRMED, NOTICE, "{service}: not running on {node}, which the operator confirmed down", "") \
	REASON(CLEARED_EXPIRED, NOTICE, "{service}: not running on {node}, whose lease and watchdog have expired", "") \
	REASON(CLEARED_WITNESSED, NOTICE, "{service}: not running on {node}: another node confirms that this node was active last, and the local disk marks the replica on {node} as outdated", "") \
	REASON(CLEARED_LEFT, INFO, "{service}: not running on {node}, which left the cluster cleanly", "") \
	REASON(ACQUIRED, NOTICE, "{service}: acquired by {node} (epoch {n})", "") \
	REASON(STARTING, INFO, "{service}: starting resource {resource}", "") \
	REASON(STARTED, INFO, "{service}: resource {resource} started in {s} s", "") \
	REASON(ACTIVE_UNTIL, NOTICE, "{service}: started up to resource {resource} on {node}; the remaining resources are left to the operator", "") \
	REASON(ACTIVE, NOTICE, "{service}: active on {node}[ after {s} s]", "") \
	REASON(STOPPING, INFO, "{service}: stopping resource {resource}", "") \
	REASON(STOPPED_STEP, INFO, "{service}: resource {resource} stopped in {s} s", "") \
	REASON(RELEASED, NOTICE, "{service}: released by {node}", "") \
	REASON(START_POSTPONED, NOTICE, "{service}: the start of resource {resource} is repeated, and counts as no failure", "") \
	REASON(START_FAILED, ERROR, "{service}: resource {resource} failed to start", "") \
	REASON(START_TIMEOUT, ERROR, "{service}: resource {resource} did not start within its start_timeout", "") \
	REASON(START_FOREIGN, ERROR, "{service}: resource {resource} is in use by another machine", "") \
	REASON(STOP_FAILED, ERROR, "{service}: resource {resource} failed to stop", "") \
	REASON(STOP_TIMEOUT, ERROR, "{service}: resource {resource} did not stop within its stop_timeout", "") \
	REASON(STAYS, ERROR, "{service}: resource {resource} is busy and cannot be stopped; the service stays on {node}, and its stopped resources are restarted", "") \
	REASON(OPERATION_STUCK, ERROR, "{service}: an operation on resource {resource} is hung and cannot be killed; the service is not released", "") \
	REASON(OPERATION_UNSTUCK, NOTICE, "{service}: the hung operation on resource {resource} has ended", "") \
	REASON(LOOK_STUCK, ERROR, "{service}: {node} cannot check whether the VIP is in use: the probe is hung and cannot be killed", "") \
	REASON(RESOURCE_FAILED, ERROR, "{service}: resource {resource} failed", "") \
	REASON(RESOURCE_GONE, ERROR, "{service}: resource {resource} disappeared", "") \
	REASON(RESOURCE_STOPPED, NOTICE, "{service}: resource {resource} was stopped outside zcsmgr; restarting it and the resources above it. This does not count as a failure", "") \
	REASON(RESOURCE_NO_ANSWER, WARNING, "{service}: the monitor of resource {resource} timed out", "") \
	REASON(RESOURCE_WAITS, NOTICE, "{service}: the monitor of resource {resource} timed out while writes wait for the standby. This does not count as a failure", "") \
	REASON(MENDING, WARNING, "{service}: resource {resource} disappeared; restoring it without restarting the resources above it", "") \
	REASON(MENDED, NOTICE, "{service}: resource {resource} restored in {s} s", "") \
	REASON(MEND_FAILED, ERROR, "{service}: resource {resource} could not be restored", "") \
	REASON(MEND_ENDLESS, ERROR, "{service}: resource {resource} keeps disappearing: something removes it. This now counts as a failure", "") \
	REASON(OPTIONAL_FAILED, WARNING, "{service}: optional resource {resource} failed; restarting it alone in {s} s", "") \
	REASON(OPTIONAL_FAILED_AGAIN, NOTICE, "{service}: optional resource {resource} failed again; restarting it alone in {s} s", "") \
	REASON(OPTIONAL_RETRY, INFO, "{service}: restarting optional resource {resource}", "") \
	REASON(OPTIONAL_RESTARTED, NOTICE, "{service}: optional resource {resource} is running again", "") \
	REASON(CARRIER_LOST, WARNING, "{service}: the VIP's interface on {node} has no carrier, or is missing", "Check the cable, the switch and the interface's name") \
	REASON(CARRIER_OK, NOTICE, "{service}: the VIP's interface on {node} has a carrier again", "") \
	REASON(GATEWAY_LOST, WARNING, "{node} cannot reach the gateway", "Check its uplink, and `gateway` in zcsmgr.conf") \
	REASON(GATEWAY_OK, NOTICE, "{node} can reach the gateway again", "") \
	REASON(CARRIER_MOVE, WARNING, "{service}: failover begins: clients cannot reach {node}, but can reach another node", "") \
	REASON(LDAP_LOST, WARNING, "{service}: {node} reaches none of Zimbra's LDAP servers", "Run `zcsmgr check`, which names the servers") \
	REASON(LDAP_OK, NOTICE, "{service}: {node} reaches an LDAP server again", "") \
	REASON(LDAP_MOVE, WARNING, "{service}: failover begins: {node} reaches no LDAP server, but another node does", "") \
	REASON(NEEDS_MOVE, WARNING, "{service}: failover begins: needed unit {unit} is not active on {node}, and another node is eligible", "") \
	REASON(STORE_MOVE, WARNING, "{service}: switchover begins: {node} cannot write its state file, so its system disk may have failed, and another node is eligible", "") \
	REASON(RESTART, NOTICE, "{service}: restarting resource {resource} on this node (restart {n} within restart.window)", "") \
	REASON(MOVE_FAILED_HERE, NOTICE, "{service}: no restarts left on {node}; stopping it there for failover", "") \
	REASON(GOING_BACK, WARNING, "{service}: the planned start has failed and is not retried; handing the service over to {node}", "") \
	REASON(BARRED, WARNING, "{service}: banned from {node} until you run `zcsmgr cleanup {service}`, or until it has run well for at least restart.window", "") \
	REASON(UNBARRED, NOTICE, "{service}: no longer banned from {node}", "") \
	REASON(RETRY_LATER, WARNING, "{service}: failed on every eligible node; retrying in {s} s", "") \
	REASON(SUPERSEDED, ERROR, "{service}: {node} acquired it with a higher epoch; stopping it on this node", "") \
	REASON(LEASE_UNRENEWED, ERROR, "corosync reports quorum, but delivered nothing in time to renew the lease", "It may have stalled, or waited for a slow node; see its log") \
	REASON(LEASE_ENDED, ERROR, "lease expired: this node has had no proof of quorum for too long and still runs resources; self-fencing", "") \
	REASON(LEASE_LAPSED, WARNING, "lease lapsed: this node may have been without quorum for too long, so its replicas must be proved up to date again, unless the peer was found off", "") \
	REASON(REPLICA_EXPIRED, ERROR, "{service}: the replica on {node} no longer counts as up to date: continue_alone_after has passed, so the peer may be writing alone", "") \
	REASON(REPLICA_LEASE_ENDED, WARNING, "{service}: the replica on {node} no longer counts as up to date: {node} has been without quorum for longer than the replica lease, so the peer may be writing alone", "") \
	REASON(CONTINUING_ALONE, WARNING, "{service}: resuming writes without the peer's replica: {node} could not be fenced within continue_alone_after", "") \
	REASON(CLOCK_JUMPED, NOTICE, "the clock of {node} jumped, as after a pause of a virtual machine: it neither writes alone nor takes over until its peer has answered", "") \
	REASON(RESET_STOP, ERROR, "{service}: resource {resource} cannot be stopped; this node will self-fence", "") \
	REASON(RESET_SUPERSEDED, ERROR, "{service}: running on this node, but {node} has acquired it; self-fencing", "") \
	REASON(RESET, ERROR, "self-fencing: this node reboots now", "") \
	REASON(WATCHDOG_ARMED, NOTICE, "watchdog armed with a timeout of {s} s", "") \
	REASON(WATCHDOG_DISARMED, NOTICE, "watchdog is not armed", "") \
	REASON(WATCHDOG_KEPT, WARNING, "watchdog stays armed, because not every node knows that zcsmgrd is exiting. It reboots this node unless zcsmgrd runs again within half the watchdog timeout", "") \
	REASON(OUTDATING, NOTICE, "{service}: marking the local replica outdated: {node} continues without it", "") \
	REASON(OUTDATE_FAILED, ERROR, "{service}: failed to mark the local replica outdated; retrying", "") \
	REASON(FENCE_PEER_ASKED, WARNING, "{service}: DRBD called the fence-peer handler", "") \
	REASON(FENCE_PEER_ANSWERED, NOTICE, "{service}: DRBD fence-peer handler returned {n} ({meaning})", "") \
	REASON(RESUMING, NOTICE, "{service}: resuming suspended DRBD I/O without the peer", "") \
	REASON(RESUME_FAILED, ERROR, "{service}: failed to resume suspended DRBD I/O; retrying", "") \
	REASON(DISCARDING, WARNING, "{service}: the operator requested to discard the changes that only the replica on {node} has", "") \
	REASON(DISCARDED, NOTICE, "{service}: the local replica discarded its changes and resyncs from the peer", "") \
	REASON(DISCARD_FAILED, ERROR, "{service}: failed to discard the changes of the local replica, which is unchanged", "") \
	REASON(RECONNECT_FAILED, ERROR, "{service}: the local replica is kept, but the peer has not reconnected to it", "") \
	REASON(NODE_ROLLED_BACK, ERROR, "{service}: {node} has gone back in time, as after a rollback to a snapshot or a restore from a backup. Its replica lacks the writes since then, and is kept away from its peer", "") \
	REASON(REPLICA_DISTRUSTED, WARNING, "{service}: the replica on {node} needs a full resync: its state file is new, it was given up under protocol A or B, or DRBD may have replicated while zcsmgr could not watch {node} for a rollback", "") \
	REASON(RESET_ROLLED_BACK, ERROR, "{service}: a node may have been rolled back, so the service cannot continue on this node; self-fencing", "") \
	REASON(INVALIDATING, NOTICE, "{service}: discarding the local replica for a full resync from {node}", "") \
	REASON(DISCONNECTING, NOTICE, "{service}: disconnecting DRBD, because zcsmgr on {node} is stopping. Replication resumes when zcsmgr runs there again", "") \
	REASON(INVALIDATE_FAILED, ERROR, "{service}: failed to prepare the local replica for a full resync", "") \
	REASON(DISK_HELD, INFO, "{service}: DRBD does not connect until zcsmgrd on {node} answers, in case that node is rolled back", "") \
	REASON(HOLD_FAILED, ERROR, "{service}: failed to keep DRBD disconnected from the absent peer; retrying", "") \
	REASON(CONNECT_FAILED, ERROR, "{service}: failed to let DRBD connect to the peer; retrying", "") \
	REASON(MOVING, NOTICE, "{service}: moving to {node}", "") \
	/* fencing and operator */ \
	REASON(SLEPT, WARNING, "zcsmgrd was stalled or paused: its view of the other nodes may be out of date", "") \
	REASON(REVIVING, WARNING, "{service}: the VIP does not answer, and only {node} has an up-to-date replica; {node} will be power-cycled", "") \
	REASON(OUTDATE_OVERDUE, ERROR, "{node} has not marked its replica outdated, and DRBD cannot write until it does; its disk or DRBD may hang", "") \
	REASON(FENCING, WARNING, "fencing {node}", "") \
	REASON(FENCED, WARNING, "{node} was fenced and is powered off", "") \
	REASON(FENCED_LATE, NOTICE, "fencing of {node} cancelled: the node came back before it was powered off", "") \
	REASON(FENCE_FAILED, ERROR, "fencing of {node} failed[; retrying, with a power-off in {s} s at the earliest]", "") \
	REASON(FENCE_DELAYED, NOTICE, "the fence device of {node} answers again, and reports it on; to avoid a fence race, its power-off waits {s} s", "") \
	REASON(FENCE_ABANDONED, ERROR, "the power-off of {node} did not act within {s} s, and was given up to avoid a fence race; it is retried later", "Check the fence device; a virtual machine may be locked by a backup") \
	REASON(POWERED_ON, NOTICE, "{node} was powered on again", "") \
	REASON(POWER_ON_FAILED, WARNING, "failed to power {node} on again", "") \
	REASON(LEFT_OFF, WARNING, "{node} stays off: zcsmgr starts only a virtual machine that it has powered off itself", "Make sure that {node} is not suspended or running on another host, then start it") \
	REASON(AGENT_FAILS, WARNING, "the fence agent for {node} does not respond, so {node} cannot be fenced if it fails", "For details, run `zcsmgr check`") \
	REASON(AGENT_MISTAKEN, WARNING, "a fence agent reports {node} as powered off, but {node} is online, so that agent cannot fence it. The node may have been migrated, a power supply left off, or the agent may point to another machine", "For the fix, run `zcsmgr check`") \
	REASON(AGENT_DEGRADED, WARNING, "a fence agent for {node} does not respond; another fencing level can still fence {node}", "For details, run `zcsmgr check`") \
	REASON(AGENT_WORKS, NOTICE, "the fence agent for {node} works again", "") \
	REASON(CONFIRMED_DOWN, WARNING, "the operator confirmed that {node} is down", "") \
	REASON(STANDBY, NOTICE, "{node} is in standby", "") \
	REASON(ONLINE, NOTICE, "{node} is online", "") \
	REASON(MAINTENANCE_ON, NOTICE, "{service}: maintenance mode is on; zcsmgr does not start, stop or move it", "") \
	REASON(MAINTENANCE_OFF, NOTICE, "{service}: maintenance mode is off", "") \
	REASON(OPERATOR_STOP, NOTICE, "{service}: the operator requested a stop", "") \
	REASON(OPERATOR_START, NOTICE, "{service}: the operator requested a start", "") \
	REASON(OPERATOR_UNTIL, NOTICE, "{service}: the operator requested a start up to resource {resource} on {node}", "") \
	REASON(OPERATOR_RESTART, NOTICE, "{service}: the operator requested a restart of resource {resource} and the resources above it", "") \
	REASON(OPERATOR_RESTART_ALONE, NOTICE, "{service}: the operator requested a restart of optional resource {resource}", "") \
	REASON(OPERATOR_MOVE, NOTICE, "{service}: the operator requested a move to {node}", "") \
	REASON(OPERATOR_FENCE, WARNING, "the operator requested fencing of {node} (power off, then on)", "") \
	REASON(OPERATOR_CRASH_TEST, WARNING, "the operator requested a crash test: {node} will be powered off to test failover", "") \
	REASON(POWER_CUT, WARNING, "{node} was powered off for the crash test", "") \
	REASON(CLEANED_UP, NOTICE, "{service}: failure counts and bans cleared", "") \
	REASON(SHUTDOWN, NOTICE, "zcsmgrd is shutting down and handing over its services", "") \
	REASON(DETACH, NOTICE, "zcsmgrd is exiting and leaves its services running", "") \
	REASON(STORE_FAILED, ERROR, "cannot write the state file: this node will not take over any service, and hands its services to a standby that is ready", "") \
	REASON(STORE_LEAPS, WARNING, "the state file had impossibly high counters: they are ignored, and learned again from the other nodes", "") \
	REASON(CONFIG_STAGED, INFO, "a new configuration is staged on this node", "") \
	REASON(REMOVING, NOTICE, "{service}: stopping resource {resource}, which the new configuration removes", "") \
	REASON(INTERNAL, ERROR, "internal error: unexpected event {n}", "Please report a bug with the event log") \
	REASON(CONFIG_SWITCHED, NOTICE, "the new configuration is in effect on all nodes", "") \
	/* storage */ \
	REASON(DISK_CONNECTED, INFO, "{service}: DRBD is connected", "") \
	REASON(DISK_DISCONNECTED, WARNING, "{service}: DRBD is disconnected", "") \
	REASON(DISK_SPLIT_BRAIN, ERROR, "{service}: DRBD split brain: each replica has writes that the other lacks", "") \
	REASON(DISK_FAILED, WARNING, "{service}: the disk on {node} failed; failover to the node with the good disk begins", "") \
	REASON(DISK_SUSPENDED, WARNING, "{service}: DRBD suspended I/O until the peer's state is known", "") \
	REASON(DISK_RESUMED, NOTICE, "{service}: DRBD resumed I/O", "") \
	/* why: what a service waits for */ \
	REASON(WHY_ACTIVE, INFO, "{service}: active on {node}", "") \
	REASON(WHY_STARTING, WARNING, "{service}: not up yet: starting resource {resource} on {node}[ for {s} s]", "") \
	REASON(WHY_STOPPING, WARNING, "{service}: going down: stopping resource {resource} on {node}[ for {s} s]", "") \
	REASON(WHY_PROBING, INFO, "{service}: {node} is still probing its resources", "") \
	REASON(WHY_NO_COROSYNC, ERROR, "this node is not connected to corosync", "Start it: `systemctl start corosync`") \
	REASON(WHY_NO_QUORUM, WARNING, "this partition has no quorum", "Start the other nodes, or for each one that is powered off, run `zcsmgr confirm-down NODE`") \
	REASON(WHY_RING, INFO, "corosync is still forming the membership: its quorum and its process group do not agree yet", "") \
	REASON(WHY_STATE, INFO, "{node} has not sent its state since the membership changed", "") \
	REASON(WHY_STOPPED, NOTICE, "{service}: stopped by the operator", "To start it, run `zcsmgr start {service}`") \
	REASON(WHY_UNTIL, NOTICE, "{service}: started by the operator only up to resource {resource}, and only on {node}", "To start the rest, run `zcsmgr start {service}`") \
	REASON(WHY_MAINTENANCE, NOTICE, "{service}: in maintenance mode", "To end it, run `zcsmgr maintenance off {service}`") \
	REASON(WHY_CLEARANCE, NOTICE, "{service}: may still be running on {node}; there is no proof yet that it has stopped", "") \
	REASON(WHY_CLEARANCE_FENCING, WARNING, "{service}: failover waits for the fencing of {node} to finish[; its fence agent has been running for {s} s]", "") \
	REASON(WHY_CLEARANCE_DELAY, WARNING, "{service}: failover waits: {node} will be fenced in {s} s unless it comes back", "") \
	REASON(WHY_CLEARANCE_CUT_OFF, ERROR, "{service}: failover is blocked: this node has no quorum or is cut off from the client network, so it does not power {node} off", "Check the third vote, the cable and the gateway. Only if {node} is powered off, run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_FENCE_FAILED, ERROR, "{service}: fencing of {node} failed; retrying[, with a power-off in {s} s at the earliest]", "") \
	REASON(WHY_FENCE_ABANDONED, ERROR, "{service}: the last power-off of {node} did not act in time, and was given up", "Check the fence device; a virtual machine may be locked by a backup. To end the wait, power {node} off yourself") \
	REASON(WHY_CLEARANCE_BLOCKED, ERROR, "{service}: failover is blocked: {node} cannot be fenced", "Make sure that {node} is powered off, then run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_MANUAL, WARNING, "{service}: failover is blocked: {node} may still run it, and has no fence agent", "Make sure that {node} is powered off, then run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_BOOT, WARNING, "{service}: start is blocked: {node} has not been seen since zcsmgrd started", "Start {node}, or make sure that it is powered off and run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_EXPIRES, WARNING, "{service}: failover waits for {node} to self-fence: its lease or watchdog expires within {s} s", "") \
	REASON(WHY_CLEARANCE_ALONE, WARNING, "{service}: failover is blocked: {node} may have the only up-to-date replica, in which case it continues without quorum and does not self-fence", "") \
	REASON(WHY_CLEARANCE_QUORUM, WARNING, "{service}: failover is blocked: {node} may have quorum too, because Corosync's settings are unsafe or differ between the nodes", "Make sure that {node} is powered off, then run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_UNARMED, WARNING, "{service}: failover is blocked: the watchdog of {node} was disarmed, or may have been disarmed since the last contact", "Make sure that {node} is powered off, then run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_CLEARANCE_RUNS, INFO, "{service}: {node} reports that it still runs some of the resources", "") \
	REASON(WHY_FOREIGN, ERROR, "{service}: another machine answers for the VIP (resource {resource})", "Find that machine and stop it") \
	REASON(WHY_ANSWERED, WARNING, "{service}: a machine answers for the VIP (resource {resource}), possibly the unreachable {node}", "Do not confirm {node} down while it is running") \
	REASON(WHY_NOT_ELIGIBLE, INFO, "{service}: no online node can run it", "") \
	REASON(WHY_STANDBY, INFO, "{node} is in standby", "To end that, run `zcsmgr online {node}`") \
	REASON(WHY_ABSENT, INFO, "{node} is unreachable, or zcsmgrd is stopping or not running there", "") \
	REASON(WHY_BARRED, WARNING, "{service}: banned from {node}, where it has failed", "To lift the ban, run `zcsmgr cleanup {service}`") \
	REASON(WHY_CARRIER, WARNING, "{service}: the VIP's interface on {node} has no carrier or is missing, so clients cannot reach it there", "Check the cable, the switch and the interface's name") \
	REASON(WHY_GATEWAY, WARNING, "{service}: {node} cannot reach the gateway, so clients behind it cannot reach the service there", "Check the uplink of {node}, and `gateway` in zcsmgr.conf") \
	REASON(WHY_LDAP, WARNING, "{service}: {node} reaches none of Zimbra's LDAP servers, which Zimbra needs to start and to serve users", "Run `zcsmgr check`, which names the servers") \
	REASON(WHY_NEEDS, WARNING, "{service}: needed unit {unit} is not active on {node}, so {node} is not eligible", "Run `systemctl start {unit}` there") \
	REASON(WHY_NEEDS_UNKNOWN, WARNING, "{service}: {node} is not eligible until systemd there reports the state of the units in `needs`", "") \
	REASON(WHY_CONFIG, WARNING, "{node} has a different zcsmgr.conf", "Run `zcsmgr copy-config --apply` on the node that has the right one") \
	REASON(WHY_OUTGROWN, WARNING, "zcsmgr on {node} is too old for more than 8 services", "Upgrade it") \
	REASON(WHY_OUTGROWN_STACK, WARNING, "zcsmgr on {node} is too old for more than 8 resources in a stack, `optional` and `needs`", "Upgrade it") \
	REASON(WHY_NO_CURRENT_COPY, WARNING, "{service}: the replica on {node} may be outdated", "Start the peer so that the replicas can be compared. If the peer is lost for good, `zcsmgr confirm-down {absent} --accept-loss` gives up any writes that only the peer has") \
	REASON(WHY_UNSAFE_DRBD, WARNING, "{service}: no automatic failover, because DRBD has been replicating with an unsafe setting", "Correct the resource file on both nodes as `zcsmgr why` shows, then run `drbdadm adjust RESOURCE` on each") \
	REASON(WHY_NO_PEER, ERROR, "{service}: {node} cannot use its replica alone: the peer was removed from `nodes`, but its replica may be as new or newer", "Put the peer back into corosync.conf and zcsmgr.conf, run `corosync-cfgtool -R` and `systemctl restart zcsmgr`, then `zcsmgr why`") \
	REASON(WHY_WAS_ACTIVE, NOTICE, "{service}: {node} was the last known active node, so its replica lacks writes only if the peer has run the service since. {node} cannot rule that out by itself", "") \
	REASON(WHY_BOTH_OUTDATED, ERROR, "{service}: DRBD is connected, but both replicas are Outdated, as after a resync from an Outdated one", "The replicas are equal, but may lack writes that only a replaced disk had. To accept that, shut {node} down, run `zcsmgr confirm-down {node} --accept-loss` on its peer, and boot {node} once the service runs") \
	REASON(WHY_DISK, WARNING, "{service}: the replica on {node} is not up to date", "") \
	REASON(WHY_DISK_UNKNOWN, INFO, "{service}: the state of the replica on {node} is not known yet", "") \
	REASON(WHY_SPLIT_BRAIN, ERROR, "{service}: DRBD split brain: each replica has writes that the other lacks", "Choose the one to discard with `zcsmgr recover-split-brain {service} --discard NODE`, which first shows and saves the mail that only NODE has") \
	REASON(WHY_UNRELATED_DATA, ERROR, "{service}: DRBD refuses to connect, because the replicas have no common data generation (unrelated data), as after a restore from an old backup", "Choose the one to overwrite completely with `zcsmgr recover-split-brain {service} --discard NODE`, which first shows and saves the mail that only NODE has") \
	REASON(WHY_DISK_HELD, NOTICE, "{service}: DRBD connects only when zcsmgrd on {node} has answered", "If it does not run there, start it: `systemctl start zcsmgr`") \
	REASON(WHY_ROLLED_BACK, WARNING, "{service}: the replica on {node} was rolled back, restored or replaced. It cannot be used before a full resync from its peer, which zcsmgr starts by itself", "") \
	REASON(WHY_ROLLED_BACK_CHOICE, ERROR, "{service}: {node} may have been rolled back or restored. zcsmgr does not start the full resync by itself", "[The peer's replica is newer; to keep it, run `zcsmgr recover-split-brain {service} --discard {node}`]") \
	REASON(WHY_REPLICAS_DISAGREE, ERROR, "{service}: zcsmgr's state files and DRBD's metadata do not prove which replica is newer", "Choose the one to overwrite with `zcsmgr recover-split-brain {service} --discard NODE`, which first shows when each replica was last written, and saves the mail that only NODE has") \
	REASON(WHY_SUSPENDED, WARNING, "{service}: DRBD on {node} has suspended I/O until the peer's state is known", "") \
	REASON(WHY_SUSPENDED_FENCING, WARNING, "{service}: writes resume when the fencing of {node} has finished[; its fence agent has been running for {s} s]", "") \
	REASON(WHY_SUSPENDED_DELAY, WARNING, "{service}: writes resume when {node} comes back or is fenced; it will be fenced in {s} s", "") \
	REASON(WHY_SUSPENDED_OUTDATE, WARNING, "{service}: DRBD waits until {node} has marked its replica outdated. If its disk or DRBD hangs, {node} will be fenced[ in {s} s]", "") \
	REASON(WHY_SUSPENDED_HUNG, WARNING, "{service}: DRBD waits until {node} has marked its replica outdated", "If this lasts, its disk or DRBD hangs: power {node} off, or reset it with `echo b >/proc/sysrq-trigger` there") \
	REASON(WHY_SUSPENDED_JUMP, ERROR, "{service}: writes resume when {node} answers: this node may have been paused, and {node} may have run the service meanwhile", "Start {node}. If it is lost for good, `zcsmgr confirm-down {node} --accept-loss` gives up any writes that only {node} has") \
	REASON(WHY_SUSPENDED_LEASE, WARNING, "{service}: writes resume without {node} within {s} s, when its lease has expired", "") \
	REASON(WHY_CONTINUE_ALONE, WARNING, "{service}: writes resume without {node} within {s} s (continue_alone_after)", "") \
	REASON(WHY_PLEDGE, WARNING, "{service}: waiting for {node} to store on disk that this node continues without the peer's replica", "Make sure that zcsmgrd is running on {node}") \
	REASON(WHY_SUSPENDED_ABSENT, WARNING, "{service}: DRBD I/O is suspended until the state of {node} is known", "Make sure that {node} is powered off, then run `zcsmgr confirm-down {node}[ --accept-loss]`") \
	REASON(WHY_RESET, ERROR, "{node} is about to self-fence", "") \
	REASON(WHY_STUCK, ERROR, "{service}: an operation on resource {resource} is hung on {node} and cannot be killed; the node must be rebooted", "") \
	REASON(WHY_STOP_FAILED, ERROR, "{service}: resource {resource} failed to stop on {node}; retrying", "") \
	REASON(WHY_RETRY, WARNING, "{service}: failed on every eligible node; retrying in {s} s", "") \
	REASON(WHY_STORE, ERROR, "{node} cannot write its state file, so it will not take over any service, and hands its services to a standby that is ready", "Repair its system disk") \
	REASON(WHY_ELECTED, INFO, "{service}: {node} is next in line to start it", "") \
	REASON(WHY_PREFERRED, INFO, "{service}: waiting briefly for its preferred node, {node}, to become ready", "") \
	REASON(WHY_HOLDER_ABSENT, NOTICE, "{service}: was active on {node} when contact was lost", "") \
	/* status: whether a service is up */ \
	REASON(WHY_UNKNOWN, WARNING, "{service}: state not known yet: {node} is still probing its resources", "") \
	REASON(WHY_NOWHERE, ERROR, "{service}: not running on any node", "") \
	REASON(WHY_UNSEEN, ERROR, "{service}: not running on any reachable node", "") \
	REASON(WHY_IN_DOUBT, INFO, "{service}: active on {node}, but degraded", "") \
	/* status: resources and disks; a tool's output may follow */ \
	REASON(WHY_RESOURCE_FAILED, ERROR, "{service}: resource {resource} failed on {node}", "") \
	REASON(WHY_KEEPS_FAILING, ERROR, "{service}: {node} keeps failing", "") \
	REASON(WHY_NOT_STARTED, WARNING, "{service}: resource {resource} failed to start on {node}", "") \
	REASON(WHY_OPTIONAL_FAILED, WARNING, "{service}: optional resource {resource} failed on {node}, and is being retried", "") \
	REASON(WHY_COMPLAINT, WARNING, "{service}: resource {resource} on {node}", "") \
	REASON(WHY_DRBD_SETTING, WARNING, "{service}: on {node}", "") \
	REASON(WHY_NO_ANSWER, WARNING, "{service}: resource {resource} on {node} does not respond", "") \
	REASON(WHY_LEFTOVER, WARNING, "{service}: resource {resource} is running on {node}, which is not the active node", "") \
	REASON(WHY_FAILURES, NOTICE, "{service}: failure count on {node} is {n} within restart.window", "To clear it, run `zcsmgr cleanup {service}`") \
	REASON(WHY_INSPECT, NOTICE, "{service}: to read its logs or delete files, mount its disk with `zcsmgr start {service} --until {resource} --on {node}`. After the fix, run `zcsmgr start {service}`", "") \
	REASON(WHY_UNLINKED, WARNING, "{service}: DRBD on {node} is not connected", "") \
	REASON(WHY_SAVED, NOTICE, "{service}: {node} has the saved files of a discarded replica", "") \
	REASON(WHY_SAVED_INCOMPLETE, NOTICE, "{service}: {node} has an incomplete copy of a replica's files", "") \
	/* status: the cluster and its nodes */ \
	REASON(WHY_UNSETTLED, NOTICE, "the nodes are still exchanging their states", "") \
	REASON(WHY_MANUAL, NOTICE, "manual mode: not every node has a fence agent, so failover from a lost node waits for `zcsmgr confirm-down NODE`", "") \
	REASON(WHY_QUORUM_UNSAFE, NOTICE, "{service}: Corosync's settings are unsafe or differ between the nodes. If a node becomes unreachable, it must be fenced or confirmed down", "Run `zcsmgr check` for the fix") \
	REASON(WHY_UNARMED, NOTICE, "{service}: the watchdog of {node} is not armed (see `zcsmgr history` there). If {node} becomes unreachable, failover may wait for `zcsmgr confirm-down {node}`", "") \
	REASON(WHY_DEAF, ERROR, "corosync is hung on this node: no messages arrive from any node", "Run `systemctl kill --signal=KILL corosync` before this node is fenced; systemd restarts Corosync, and the services keep running") \
	REASON(WHY_OUT, WARNING, "{node} is offline", "") \
	REASON(WHY_OUT_FENCED, WARNING, "{node} is offline: it was fenced", "") \
	REASON(WHY_OUT_CONFIRMED, WARNING, "{node} is offline: the operator confirmed it down", "") \
	REASON(WHY_OUT_WITNESS, WARNING, "{node} is offline: without its vote, the next failure may stop all services", "") \
	REASON(WHY_NO_DAEMON, WARNING, "zcsmgrd is not running on {node}", "Run `systemctl start zcsmgr` there") \
	REASON(WHY_SILENT, WARNING, "zcsmgrd on {node} is a cluster member, but sends no heartbeats", "Run `systemctl restart zcsmgr` there; its services keep running") \
	REASON(WHY_QUIET, WARNING, "{node} has sent no heartbeat for several seconds and may be unreachable", "") \
	REASON(WHY_LINK_DOWN, WARNING, "a Corosync link from {other} to {node} is down", "") \
	REASON(WHY_DEVICE_LOST, WARNING, "the quorum device does not vote for {node}: it is unreachable from there, or votes for another partition", "Check corosync-qnetd, and run `corosync-qdevice-tool -s` on {node}") \
	REASON(WHY_DEVICE_STOPPED, WARNING, "the quorum device does not vote for {node}: corosync-qdevice is not running on {node}", "Run `systemctl start corosync-qdevice` there") \
	REASON(WHY_QUORUM_SERVERS, WARNING, "the quorum device's vote does not count until all nodes have reported the same quorum host", "") \
	REASON(WHY_OLDER, NOTICE, "zcsmgr on {node} is older than on the other nodes, which use its protocol", "") \
	/* status: whether failover would work */ \
	REASON(WHY_CANNOT_FENCE, WARNING, "{other} cannot fence {node}: the fence agent fails or gives a wrong answer there", "Run `zcsmgr check` on {other}") \
	REASON(WHY_STATE_DIRECTORY, WARNING, "{node} cannot start services until the file system of its state directory is repaired", "") \
	REASON(WHY_NOT_ACTIVE, INFO, "{service}: not active", "For the reason, run `zcsmgr why {service}`") \
	REASON(WHY_ONLY_NODE, INFO, "{service}: no standby is configured", "Add a node to its `nodes` in zcsmgr.conf") \
	REASON(WHY_MISSING, INFO, "{node} is offline, or zcsmgrd is not running there", "Start the node, and zcsmgr on it") \
	REASON(WHY_VOTE_MISSING, INFO, "{node} is offline, and its vote may be needed for quorum", "Start the node") \
	REASON(WHY_NO_FENCING, INFO, "failover needs an operator, because not every node has a fence agent", "Add the missing ones to `fencing` in zcsmgr.conf, then run `zcsmgr copy-config --apply`") \
	REASON(WHY_NOT_CURRENT, INFO, "{service}: the replica on {node} may be outdated until DRBD has connected and resynced it", "") \
	REASON(WHY_RESYNC, INFO, "{service}: the replica on {node} is resyncing[ ({n} % done)]", "Wait until it is up to date") \
	/* why a node was elected */ \
	REASON(ELECT_TARGET, INFO, "{service}: {node} was chosen by the operator", "") \
	REASON(ELECT_HOLDER, INFO, "{service}: {node} is already the active node", "") \
	REASON(ELECT_FAILURES, INFO, "{service}: {node} has the fewest failures", "") \
	REASON(ELECT_ORDER, INFO, "{service}: {node} comes first in `nodes`", "") \
	/* refusals of commands */ \
	REASON(REFUSED_NODE_UNKNOWN, ERROR, "no such node in corosync's nodelist", "") \
	REASON(REFUSED_NODE_OF_SERVICE, ERROR, "{service}: {node} is not in its `nodes` in zcsmgr.conf", "") \
	REASON(REFUSED_PRESENT, ERROR, "{node} is online and cannot be confirmed down", "Shut it down or power it off first") \
	REASON(REFUSED_POWER_ON, ERROR, "{node} is being powered on by its fence agent", "Wait until it is back; then the replicas are compared. If it is still off after the agent's timeout, repeat this command") \
	REASON(REFUSED_DISK_CONNECTED, ERROR, "{service}: DRBD is connected to {node}, so {node} is not down", "") \
	REASON(REFUSED_LOSS, ERROR, "{service}: the local replica may lack writes that {node} has acknowledged", "Start {node}, or add --accept-loss to lose them") \
	REASON(REFUSED_NOT_ELIGIBLE, ERROR, "{service}: {node} cannot run it now", "For the reason, run `zcsmgr why {service}`") \
	REASON(REFUSED_ALREADY_THERE, INFO, "{service}: already on {node}", "") \
	REASON(REFUSED_STOPPED, ERROR, "{service}: stopped by the operator", "Run `zcsmgr start {service}` first") \
	REASON(REFUSED_MAINTENANCE, ERROR, "{service}: in maintenance mode", "Run `zcsmgr maintenance off {service}` first") \
	REASON(REFUSED_NOT_UP, ERROR, "{service}: cannot be restarted now: it is not active, or lacks quorum, or its disk is frozen", "For the reason, run `zcsmgr why {service}`") \
	REASON(REFUSED_RESTART_DISK, ERROR, "{service}: a restart leaves DRBD Primary", "To demote it, run `zcsmgr stop {service}`, then `zcsmgr start {service}`") \
	REASON(REFUSED_DISCONNECTED, ERROR, "this node is not connected to the cluster, so it cannot coordinate the command with the other nodes", "") \
	REASON(REFUSED_NO_OTHER, ERROR, "{service}: no other node can run it now", "For the reason, run `zcsmgr why {service}`") \
	REASON(REFUSED_LAST, ERROR, "{service}: no other node can run it now, so it would be down", "Wait until `zcsmgr status` is OK, or add --force to accept the downtime") \
	REASON(REFUSED_PREFLIGHT, ERROR, "{service}: keeps running, because the preflight check on {node} has failed", "") \
	REASON(REFUSED_BUSY, ERROR, "another command of this kind is still running", "Wait until it has finished") \
	REASON(REFUSED_RELOAD_MEMBERS, ERROR, "{node} does not have the same new configuration; all nodes keep the old one", "Run `zcsmgr copy-config --apply` on the node where you edited it") \
	REASON(REFUSED_RELOAD_BAD, ERROR, "{node} rejected the new configuration; all nodes keep the old one", "") \
	REASON(REFUSED_RELOAD_OLDER, ERROR, "zcsmgr on {node} is too old for more than 8 resources in a stack, `optional` and `needs`; all nodes keep the old configuration", "Upgrade it first") \
	REASON(REFUSED_RELOAD_RUNNING, ERROR, "{service}: running on {node}, but the new configuration changes or removes it; all nodes keep the old one", "Stop the service first") \
	REASON(REFUSED_RELOAD_NODE, ERROR, "{service}: may be running on {node}, which the new configuration removes from its `nodes`", "Move the service first, or if {node} is powered off, run `zcsmgr confirm-down {node}`") \
	REASON(REFUSED_SHUTDOWN, ERROR, "zcsmgrd is shutting down", "") \
	REASON(REFUSED_NOT_SPLIT, ERROR, "{service}: DRBD is not in split brain, so there is nothing to discard", "See `zcsmgr status`") \
	REASON(REFUSED_NO_PAIR, ERROR, "{service}: has no DRBD resource with two replicas, so there is nothing to discard", "") \
	REASON(REFUSED_DISCARD_ABSENT, ERROR, "{node} is offline, and split-brain recovery needs both nodes", "Start {node} first") \
	REASON(REFUSED_DISCARD_HOLDER, ERROR, "{service}: {node} is the active node, or DRBD Primary", "Run `zcsmgr stop {service}` first, or discard the peer's replica") \
	REASON(REFUSED_DISCARD_LAST, ERROR, "{service}: the replica on {node}, which would be kept, is not usable", "Repair it first") \
	REASON(REFUSED_DISCARD_CHANGED, ERROR, "{service}: the replicas have changed since they were shown", "Repeat the command to see their current state") \
	REASON(REFUSED_UNSETTLED, ERROR, "the nodes are still exchanging their states", "Try again in a moment") \
	REASON(REFUSED_PROBING, ERROR, "{service}: {node} is still probing its resources", "Try again in a moment. If this lasts, run `zcsmgr why {service}`") \
	REASON(REFUSED_IN_TRANSITION, ERROR, "{service}: still starting or stopping on {node}", "Try again in a moment. If this lasts, run `zcsmgr why {service}`") \
	REASON(REFUSED_PROTOCOL, ERROR, "zcsmgr on {node} is too old for this command", "Upgrade it first") \
	REASON(REFUSED_FENCE_SELF, ERROR, "{node} cannot power itself off", "Run this command on another node") \
	REASON(REFUSED_TEST_ABSENT, ERROR, "{node} is offline", "Start it before the crash test") \
	REASON(REFUSED_NO_AGENT, ERROR, "{node} has no fence agent", "Add one to `fencing` in zcsmgr.conf, then run `zcsmgr copy-config --apply`") \
	REASON(DONE, INFO, "done", "") \
	REASON(DONE_ALREADY, INFO, "nothing to do: already in the requested state", "") \
	REASON(DONE_NOT_UP, WARNING, "{service}: in maintenance mode, but not up", "It will not be started until you run `zcsmgr maintenance off {service}`") \
	REASON(DONE_UNSERVED, WARNING, "{service}: down, because {node} is in standby", "It stays down until another node can run it, or you run `zcsmgr online {node}`") \
	REASON(FAILED_START, ERROR, "{service}: did not become active", "For the reason, run `zcsmgr why {service}`") \
	REASON(FAILED_STOP, ERROR, "{service}: did not stop in time", "For the reason, run `zcsmgr why {service}`") \
	REASON(FAILED_RESTART, ERROR, "{service}: the restart on {node} did not complete", "Run `zcsmgr why {service}`, and see `zcsmgr history --last 20` on {node}") \
	REASON(FAILED_STANDBY, ERROR, "{node} is in standby, but still runs resources", "For the reason, run `zcsmgr why`") \
	REASON(FAILED_DELIVERY, ERROR, "the command could not be sent to the cluster", "Try again when `zcsmgr status` shows this node online and the nodes have exchanged their states") \
	REASON(FAILED_DISCARD, ERROR, "{service}: the replica could not be discarded", "See `zcsmgr history --last 20` on {node}, then try again") \
	REASON(FAILED_UNHEARD, ERROR, "{node} is unreachable and has not received this command. Whatever runs there keeps running; {node} applies the command when it is back", "") \
	REASON(FAILED_OVERRULED, ERROR, "a later command requested the opposite", "See `zcsmgr history --last 20`") \
	REASON(FAILED_STORE, ERROR, "{node} cannot write its state file: the command is in effect now, but may be lost when zcsmgrd exits", "") \
	REASON(FAILED_STANDBY_NOWHERE, ERROR, "{service}: did not come up on another node, so {node} has left standby", "For the reason, run `zcsmgr why {service}`") \
	REASON(FAILED_STANDBY_KEPT, ERROR, "{service}: stays on {node} because of maintenance mode. {node} is in standby, and hands it over when maintenance ends", "") \
	REASON(FAILED_CLEANUP, ERROR, "{service}: still banned from {node}, which is unreachable", "Repeat the command when {node} is back") \
	REASON(FAILED_RELOAD, ERROR, "{node} has not applied the new configuration", "Check `zcsmgr status`, then repeat the command") \
	REASON(FAILED_RELOAD_START, ERROR, "{service}: the added resource {resource} failed to start on {node}; the other resources keep running", "For the reason, run `zcsmgr why {service}`. To correct its settings, remove it from the configuration and reload, then add it again") \
	REASON(FAILED_FENCE, ERROR, "failed to power off {node}", "See `zcsmgr history --last 20`, and test the fence agent with `zcsmgr check`") \
	REASON(FAILED_MOVE, ERROR, "{service}: failed to move to {node}", "For the reason, run `zcsmgr why {service}`")
/* clang-format on */

/*
 * Most events are logged only by the node that acts. These are logged by every node. Those
 * that are not in the table come from the daemon, not from the core.
 */
#define REASONS_OF_ALL_NODES                                                                       \
	"VIEW", "QUORATE", "INQUORATE", "ELECTED", "ACQUIRED", "ACTIVE_UNTIL", "ACTIVE",           \
		"RELEASED", "CLEANED_UP", "CONFIG_STAGED", "CONFIG_SWITCHED", "DISK_CONNECTED",    \
		"DISK_DISCONNECTED", "DISK_SPLIT_BRAIN", "TAKEOVER_IN_DOUBT",                      \
		"DURABILITY_IN_DOUBT", "DELIVERY_FAILS", "NODE_ROLLED_BACK", "PROBLEM",            \
		"PROBLEM_ENDED", "REPLICA_DISTRUSTED"
/* Logged by every node except the one that the event is about. */
#define REASONS_OF_OTHER_NODES                                                                     \
	"NODE_JOINED", "NODE_LEFT", "NODE_PROCDOWN", "NODE_LOST", "NODE_SILENT", "NODE_HEARD",     \
		"NODE_LEAPS", "FENCED", "CONFIRMED_DOWN"

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of reasons; see reasons.h. Codes are stable: scripts read them in the journal. */
#ifndef ZCSMGR_REASONS_TABLE_H
#define ZCSMGR_REASONS_TABLE_H

/* clang-format off */
#define REASONS \
	REASON(NONE, INFO, "") \
	/* cluster */ \
	REASON(CONNECTED, INFO, "connected to corosync") \
	REASON(DISCONNECTED, WARNING, "contact with corosync is lost: services that run keep running, nothing is started or fenced") \
	REASON(VIEW, INFO, "nodes present: {n}") \
	REASON(NODE_JOINED, NOTICE, "{node} has joined") \
	REASON(NODE_LEFT, NOTICE, "{node} has left in order and holds nothing") \
	REASON(NODE_PROCDOWN, WARNING, "the daemon of {node} is gone") \
	REASON(NODE_LOST, WARNING, "contact with {node} is lost[; it was last heard {s} s ago]") \
	REASON(NODE_SILENT, WARNING, "the daemon of {node} has been silent for {s} s") \
	REASON(NODE_HEARD, INFO, "{node} is heard again") \
	REASON(NODE_LEAPS, ERROR, "a message of {node} has impossibly high numbers and is refused; if this happens again, run `systemctl restart zcsmgr` there, and please report it with the journal") \
	REASON(QUORATE, NOTICE, "this partition is quorate") \
	REASON(INQUORATE, WARNING, "this partition is not quorate") \
	/* service */ \
	REASON(PROBED_UP, NOTICE, "{service} runs here already; it is adopted without a restart") \
	REASON(PROBED_DOWN, INFO, "{service} is not running here") \
	REASON(PROBED_PARTIAL, WARNING, "only a part of {service} is up here; that part is stopped") \
	REASON(PROBED_HALF_UP, NOTICE, "only a part of {service} is up here; it is in maintenance, so it is left as it is") \
	REASON(LEFTOVER, WARNING, "{resource} of {service} was found on this node, which does not hold {service}: it is stopped") \
	REASON(LEFTOVER_STAYS, ERROR, "{resource} of {service} is still on this node, or there again, although this node does not hold {service}: find out what starts it") \
	REASON(ELECTED, NOTICE, "{node} is elected for {service}") \
	REASON(CLEARED_RELEASED, INFO, "{service} does not run on {node}: its daemon says that it holds nothing") \
	REASON(CLEARED_INTERLOCK, INFO, "{service} does not run on {node}: DRBD is connected and shows {node} as Secondary") \
	REASON(CLEARED_FENCED, NOTICE, "{service} does not run on {node}: the node was fenced") \
	REASON(CLEARED_CONFIRMED, NOTICE, "{service} does not run on {node}: the operator confirmed that the node is down") \
	REASON(CLEARED_EXPIRED, NOTICE, "{service} does not run on {node}: the node's lease and its watchdog have run out") \
	REASON(CLEARED_WITNESSED, NOTICE, "{service} does not run on {node}: another node has seen that this node held it last, and the disk here knows that the copy on {node} is outdated") \
	REASON(CLEARED_LEFT, INFO, "{service} does not run on {node}: the node left in order") \
	REASON(ACQUIRED, NOTICE, "{node} has acquired {service}, epoch {n}") \
	REASON(STARTING, INFO, "{resource} of {service} is being started") \
	REASON(STARTED, INFO, "{resource} of {service} is started, after {s} s") \
	REASON(ACTIVE_UNTIL, NOTICE, "{service} is up to {resource} on {node}; the resources above are left to the operator") \
	REASON(ACTIVE, NOTICE, "{service} is active on {node}[, after {s} s]") \
	REASON(STOPPING, INFO, "{resource} of {service} is being stopped") \
	REASON(STOPPED_STEP, INFO, "{resource} of {service} is stopped, after {s} s") \
	REASON(RELEASED, NOTICE, "{node} has released {service}") \
	REASON(START_FAILED, ERROR, "{resource} of {service} could not be started") \
	REASON(START_TIMEOUT, ERROR, "{resource} of {service} was not up within its start timeout") \
	REASON(START_FOREIGN, ERROR, "{resource} of {service} is used by another machine") \
	REASON(STOP_FAILED, ERROR, "{resource} of {service} could not be stopped") \
	REASON(STOP_TIMEOUT, ERROR, "{resource} of {service} was not down within its stop timeout") \
	REASON(STAYS, ERROR, "{resource} of {service} is in use and cannot be stopped, so {service} stays on {node}, and what was stopped of it is started again") \
	REASON(OPERATION_STUCK, ERROR, "a process that works on {resource} of {service} cannot be killed; the service is not released") \
	REASON(OPERATION_UNSTUCK, NOTICE, "the process that worked on {resource} of {service} and could not be killed has ended") \
	REASON(LOOK_STUCK, ERROR, "{node} cannot find out which machine answers for the address of {service}: the process that asks cannot be killed") \
	REASON(RESOURCE_FAILED, ERROR, "{resource} of {service} has failed") \
	REASON(RESOURCE_GONE, ERROR, "{resource} of {service} has vanished") \
	REASON(RESOURCE_NO_ANSWER, WARNING, "{resource} of {service} does not answer in time") \
	REASON(MENDING, WARNING, "{resource} of {service} was lost: it is restored, and the resources above it are left running") \
	REASON(MENDED, NOTICE, "{resource} of {service} is restored, after {s} s") \
	REASON(MEND_FAILED, ERROR, "{resource} of {service} could not be restored") \
	REASON(MEND_ENDLESS, ERROR, "{resource} of {service} is lost again and again: something removes it, and that now counts as a failure") \
	REASON(CARRIER_LOST, WARNING, "{node} has no carrier on the interface of {service}: look at the cable and the switch") \
	REASON(CARRIER_OK, NOTICE, "{node} has a carrier again on the interface of {service}") \
	REASON(GATEWAY_LOST, WARNING, "{node} does not reach the gateway: check its uplink, and `gateway` in zcsmgr.conf") \
	REASON(GATEWAY_OK, NOTICE, "{node} reaches the gateway again") \
	REASON(CARRIER_MOVE, WARNING, "clients of {service} cannot reach {node}, but they can reach another node: {service} moves there") \
	REASON(RESTART, NOTICE, "{resource} of {service} is restarted here; this is restart {n} within the restart window") \
	REASON(MOVE_FAILED_HERE, NOTICE, "{service} has used up its restarts on {node} and moves away") \
	REASON(BARRED, WARNING, "{node} is barred for {service} until `zcsmgr cleanup {service}`, or until {service} has run well elsewhere for long") \
	REASON(UNBARRED, NOTICE, "{node} is no longer barred for {service}") \
	REASON(RETRY_LATER, WARNING, "{service} has failed on every node that could run it; it is tried again in {s} s") \
	REASON(SUPERSEDED, ERROR, "{service} was acquired by {node} with a higher epoch: it is stopped here") \
	REASON(LEASE_ENDED, ERROR, "this node has been out of the majority for longer than its lease and still holds something: it is reset") \
	REASON(LEASE_LAPSED, WARNING, "this node may have been out of the majority for longer than its lease: whether its copies are current must be proved again") \
	REASON(REPLICA_EXPIRED, ERROR, "the replica of {service} on {node} no longer counts as current: continue_alone_after has passed, so the peer may be writing alone") \
	REASON(CONTINUING_ALONE, WARNING, "{node} could not be fenced within continue_alone_after: {service} resumes writing without its replica") \
	REASON(CLOCK_JUMPED, NOTICE, "the clock of {node} has jumped, as after a pause of a virtual machine: its replicas count as current only while DRBD is connected or once the peer has answered") \
	REASON(RESET_STOP, ERROR, "{resource} of {service} cannot be stopped: this node is going to be reset") \
	REASON(RESET_SUPERSEDED, ERROR, "{service} runs here, but {node} has acquired it: this node is reset") \
	REASON(RESET, ERROR, "this node is reset") \
	REASON(WATCHDOG_ARMED, NOTICE, "the watchdog is armed, it fires after {s} s") \
	REASON(WATCHDOG_DISARMED, NOTICE, "the watchdog is not armed") \
	REASON(WATCHDOG_KEPT, WARNING, "the watchdog stays armed, since not every node knows that this daemon ends; it resets this node unless a daemon runs again within half its timeout") \
	REASON(OUTDATING, NOTICE, "the copy of {service} here is marked outdated: {node} goes on without it") \
	REASON(OUTDATE_FAILED, ERROR, "the copy of {service} here could not be marked outdated; it is tried again") \
	REASON(FENCE_PEER_ASKED, WARNING, "the kernel asks what has become of the other copy of {service}") \
	REASON(FENCE_PEER_ANSWERED, NOTICE, "the kernel is told what has become of the other copy of {service}: answer {n}") \
	REASON(RESUMING, NOTICE, "the frozen disk of {service} is resumed without its peer") \
	REASON(RESUME_FAILED, ERROR, "the frozen disk of {service} could not be resumed; it is tried again") \
	REASON(DISCARDING, WARNING, "the operator discards the changes that only the copy of {service} on {node} has") \
	REASON(DISCARDED, NOTICE, "the copy of {service} here has discarded its own changes and is renewed from the other one") \
	REASON(DISCARD_FAILED, ERROR, "the changes of the copy of {service} here could not be discarded: the copy is as it was") \
	REASON(RECONNECT_FAILED, ERROR, "the copy of {service} here is kept, but the other one has not connected to it") \
	REASON(MOVING, NOTICE, "{service} moves to {node}") \
	/* fencing and operator */ \
	REASON(SLEPT, WARNING, "this daemon stood still for a while: what it knew of other nodes may be out of date") \
	REASON(REVIVING, WARNING, "no machine answers for the address of {service}, and only {node} has a current copy: {node} will be switched off and on") \
	REASON(FENCING, WARNING, "{node} is being fenced") \
	REASON(FENCED, WARNING, "{node} is fenced: it is switched off") \
	REASON(FENCED_LATE, NOTICE, "{node} is back before its power was cut: that is called off") \
	REASON(FENCE_FAILED, ERROR, "fencing {node} has failed[; it is tried again in {s} s]") \
	REASON(POWERED_ON, NOTICE, "{node} is switched on again") \
	REASON(POWER_ON_FAILED, WARNING, "{node} could not be switched on again") \
	REASON(AGENT_FAILS, WARNING, "the fence agent of {node} does not answer, so {node} could not be fenced if it were lost; `zcsmgr check` tries the agents and tells more") \
	REASON(AGENT_MISTAKEN, WARNING, "a fence agent of {node} says that {node} is off, although it is in contact: switch on the power supply that was left off, or correct the address, plug or port in the agent's options if it asks about another machine; `zcsmgr check` tries the agents") \
	REASON(AGENT_DEGRADED, WARNING, "a fence agent of {node} does not answer; another fencing level can still fence {node}; run `zcsmgr check`") \
	REASON(AGENT_WORKS, NOTICE, "the fence agent of {node} works again") \
	REASON(CONFIRMED_DOWN, WARNING, "the operator confirms that {node} is down") \
	REASON(STANDBY, NOTICE, "{node} is in standby") \
	REASON(ONLINE, NOTICE, "{node} is online") \
	REASON(MAINTENANCE_ON, NOTICE, "{service} is in maintenance: it is left alone") \
	REASON(MAINTENANCE_OFF, NOTICE, "maintenance of {service} has ended") \
	REASON(OPERATOR_STOP, NOTICE, "the operator stops {service}") \
	REASON(OPERATOR_START, NOTICE, "the operator starts {service}") \
	REASON(OPERATOR_UNTIL, NOTICE, "the operator wants {service} up to {resource} only, on {node}") \
	REASON(OPERATOR_MOVE, NOTICE, "the operator moves {service} to {node}") \
	REASON(OPERATOR_FENCE, WARNING, "the operator has {node} switched off and on") \
	REASON(OPERATOR_CRASH_TEST, WARNING, "the operator has the power of {node} cut, to see that its services are taken over") \
	REASON(POWER_CUT, WARNING, "the power of {node} is cut for the test") \
	REASON(CLEANED_UP, NOTICE, "the failures of {service} are forgotten, and no node is barred for it any more") \
	REASON(SHUTDOWN, NOTICE, "this daemon shuts down and hands its services over") \
	REASON(DETACH, NOTICE, "this daemon ends and leaves its services running") \
	REASON(STORE_FAILED, ERROR, "the state file cannot be written: this node takes over nothing") \
	REASON(STORE_LEAPS, WARNING, "the state file had impossibly high numbers: they are ignored, and learned again from the other nodes") \
	REASON(CONFIG_STAGED, INFO, "a new configuration is ready on this node") \
	REASON(INTERNAL, ERROR, "an event ({n}) came that should be impossible; please report this with the journal") \
	REASON(CONFIG_SWITCHED, NOTICE, "the new configuration is in force on every node") \
	/* storage */ \
	REASON(DISK_CONNECTED, INFO, "the disks of {service} are connected") \
	REASON(DISK_DISCONNECTED, WARNING, "the disks of {service} are no longer connected") \
	REASON(DISK_SPLIT_BRAIN, ERROR, "the disks of {service} are in split brain: each side has writes that the other lacks") \
	REASON(DISK_FAILED, WARNING, "the disk of {service} on {node} has failed: {service} moves to the node with the good disk") \
	REASON(DISK_SUSPENDED, WARNING, "the kernel has frozen the disk of {service} until it knows what has become of its peer") \
	REASON(DISK_RESUMED, NOTICE, "the disk of {service} is no longer frozen") \
	/* why: what a service waits for */ \
	REASON(WHY_ACTIVE, INFO, "{service} is active on {node}, nothing is in its way") \
	REASON(WHY_STARTING, WARNING, "{service} is not served yet: {resource} is being started on {node}[, for {s} s]") \
	REASON(WHY_STOPPING, WARNING, "{service} is not served: {resource} is being stopped on {node}[, for {s} s]") \
	REASON(WHY_PROBING, INFO, "{node} is still finding out what of {service} is up there") \
	REASON(WHY_NO_COROSYNC, ERROR, "this node has no contact with corosync; start it (systemctl start corosync)") \
	REASON(WHY_NO_QUORUM, WARNING, "this partition is not quorate; bring the other nodes up, or confirm each absent one with `zcsmgr confirm-down NODE`") \
	REASON(WHY_RING, INFO, "corosync is still forming its ring: its quorum and its process group do not agree on it yet") \
	REASON(WHY_STATE, INFO, "{node} has not sent its state since the membership changed") \
	REASON(WHY_STOPPED, NOTICE, "the operator has stopped {service}; `zcsmgr start {service}` starts it") \
	REASON(WHY_UNTIL, NOTICE, "the operator has started {service} up to {resource} only, and on {node} alone; `zcsmgr start {service}` starts the rest") \
	REASON(WHY_MAINTENANCE, NOTICE, "{service} is in maintenance; `zcsmgr maintenance off {service}` ends that") \
	REASON(WHY_CLEARANCE, NOTICE, "{node} may still be running {service}: nothing proves that it is not") \
	REASON(WHY_CLEARANCE_FENCING, WARNING, "{node} is being fenced, or its fence agent is asked for it; {service} waits for the end of that") \
	REASON(WHY_CLEARANCE_DELAY, WARNING, "{node} will be fenced in {s} s") \
	REASON(WHY_CLEARANCE_CUT_OFF, ERROR, "{node} is not fenced, because this node is cut off from the clients' network: check its cable and the gateway; if you see that {node} is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_CLEARANCE_FENCE_FAILED, ERROR, "{node} could not be fenced; this is tried again in {s} s; if you see that it is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_CLEARANCE_MANUAL, WARNING, "no fence agent is configured for {node}; if you see that it is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_CLEARANCE_BOOT, WARNING, "{node} has not been seen since this daemon started; if you see that it is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_CLEARANCE_EXPIRES, WARNING, "{node} is reset by its lease or its watchdog within {s} s") \
	REASON(WHY_CLEARANCE_ALONE, WARNING, "{node} may have the only current copy of {service}; then it goes on without the majority, and nothing resets it") \
	REASON(WHY_CLEARANCE_UNARMED, WARNING, "the watchdog of {node} was not known to be armed; if you see that it is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_CLEARANCE_RUNS, INFO, "{node} says that it still holds something of {service}") \
	REASON(WHY_FOREIGN, ERROR, "another machine answers for {resource} of {service}: find that machine and stop it") \
	REASON(WHY_ANSWERED, WARNING, "a machine answers for {resource} of {service}, and it may be {node}, which is out of contact: if {node} is running, do not confirm that it is down") \
	REASON(WHY_NOT_ELIGIBLE, INFO, "no present node can run {service}") \
	REASON(WHY_STANDBY, INFO, "{node} is in standby; `zcsmgr online {node}` ends that") \
	REASON(WHY_ABSENT, INFO, "{node} is out of contact, or zcsmgr does not run there") \
	REASON(WHY_BARRED, WARNING, "{node} failed with {service} too often; `zcsmgr cleanup {service}` lets it try again") \
	REASON(WHY_CARRIER, WARNING, "{node} has no carrier on the interface of {service}: no client can reach it there; look at the cable and the switch") \
	REASON(WHY_GATEWAY, WARNING, "{node} does not reach the gateway: clients behind it cannot reach {service} there; check the uplink of {node}, and `gateway` in zcsmgr.conf") \
	REASON(WHY_CONFIG, WARNING, "{node} has another zcsmgr.conf; make the files equal and run `zcsmgr reload`") \
	REASON(WHY_OUTGROWN, WARNING, "the zcsmgr of {node} is too old for more than 8 services; upgrade it") \
	REASON(WHY_NO_CURRENT_COPY, WARNING, "the copy of {service} on {node} may lack writes; bring the other node up so that the copies are compared, or accept the loss with `zcsmgr confirm-down NODE --accept-loss`") \
	REASON(WHY_DISK, WARNING, "the disk of {service} on {node} is not up to date") \
	REASON(WHY_DISK_UNKNOWN, INFO, "the disk of {service} on {node} is not known yet") \
	REASON(WHY_SPLIT_BRAIN, ERROR, "the disks of {service} are in split brain: each side has writes that the other lacks; decide which to lose: `zcsmgr recover-split-brain {service} --discard NODE` shows them first") \
	REASON(WHY_SUSPENDED, WARNING, "the kernel has frozen the disk of {service} on {node} until it knows what has become of its peer") \
	REASON(WHY_CONTINUE_ALONE, WARNING, "{service} resumes writing without {node} in {s} s at the latest (continue_alone_after)") \
	REASON(WHY_PLEDGE, WARNING, "{service} waits until {node} has noted on disk that it goes on without the other copy; see to it that zcsmgr runs there") \
	REASON(WHY_SUSPENDED_ABSENT, WARNING, "the disk of {service} is frozen until it is known what has become of {node}; if you see that it is off: `zcsmgr confirm-down {node}`") \
	REASON(WHY_RESET, ERROR, "{node} is about to be reset") \
	REASON(WHY_STUCK, ERROR, "a process that works on {resource} of {service} cannot be killed on {node}; the node must be reset") \
	REASON(WHY_STOP_FAILED, ERROR, "{resource} of {service} cannot be stopped on {node}; it is tried again") \
	REASON(WHY_RETRY, WARNING, "{service} failed everywhere; it is tried again in {s} s") \
	REASON(WHY_STORE, ERROR, "the state file of {node} cannot be written, so {node} takes over nothing") \
	REASON(WHY_ELECTED, INFO, "{node} is elected for {service}: {service} waits for it") \
	REASON(WHY_PREFERRED, INFO, "{node} is preferred for {service}, which waits a moment until that node is ready") \
	REASON(WHY_HOLDER_ABSENT, NOTICE, "{node} held {service} when contact was lost") \
	/* status: who is served */ \
	REASON(WHY_UNKNOWN, WARNING, "it is not known yet whether {service} is served: {node} is still finding out what of it is up") \
	REASON(WHY_NOWHERE, ERROR, "{service} runs nowhere") \
	REASON(WHY_UNSEEN, ERROR, "{service} runs on no node that is seen from here") \
	REASON(WHY_IN_DOUBT, INFO, "{service} is active on {node}, but not all is right with it") \
	/* status: resources and disks; a tool's words may follow */ \
	REASON(WHY_RESOURCE_FAILED, ERROR, "{resource} of {service} has failed on {node}") \
	REASON(WHY_NOT_STARTED, WARNING, "{resource} of {service} could not be started on {node}") \
	REASON(WHY_COMPLAINT, WARNING, "{resource} of {service} on {node}") \
	REASON(WHY_NO_ANSWER, WARNING, "{resource} of {service} on {node} does not answer") \
	REASON(WHY_LEFTOVER, WARNING, "{resource} of {service} is running on {node}, where {service} is not active") \
	REASON(WHY_FAILURES, NOTICE, "failures of {service} on {node} within its window: {n}; `zcsmgr cleanup {service}` forgets them") \
	REASON(WHY_UNLINKED, WARNING, "the disk of {service} on {node} is not connected") \
	/* status: the cluster and its nodes */ \
	REASON(WHY_UNSETTLED, NOTICE, "the nodes are still telling each other their states") \
	REASON(WHY_MANUAL, NOTICE, "mode manual: not every node has a fence agent, so the services of a node that is lost wait for `zcsmgr confirm-down NODE`") \
	REASON(WHY_UNARMED, NOTICE, "the watchdog of {node} is not armed (`zcsmgr history` there says why): if contact with that node is lost, {service} may have to wait for `zcsmgr confirm-down {node}`") \
	REASON(WHY_DEAF, ERROR, "corosync hangs on this node: nothing arrives from any node; restart it (systemctl restart corosync: the services keep running)") \
	REASON(WHY_OUT, WARNING, "{node} is not in the cluster") \
	REASON(WHY_OUT_FENCED, WARNING, "{node} is out of the cluster: it was fenced") \
	REASON(WHY_OUT_CONFIRMED, WARNING, "{node} is out of the cluster: the operator confirmed that it is down") \
	REASON(WHY_OUT_WITNESS, WARNING, "{node} is not in the cluster: without its vote, the next loss may stop all services") \
	REASON(WHY_NO_DAEMON, WARNING, "zcsmgr does not run on {node}; start it there (systemctl start zcsmgr)") \
	REASON(WHY_SILENT, WARNING, "the daemon of {node} is in the cluster, but sends nothing; restart it there (systemctl restart zcsmgr: its services keep running)") \
	REASON(WHY_QUIET, WARNING, "nothing has come from {node} for some seconds: contact with it is being lost") \
	REASON(WHY_OLDER, NOTICE, "zcsmgr on {node} is older than on other nodes, which work by its protocol") \
	/* status: whether failover would work */ \
	REASON(WHY_CANNOT_FENCE, WARNING, "{other} cannot fence {node}: the fence agent fails or gives a wrong answer there; run `zcsmgr check` on {other}") \
	REASON(WHY_STATE_DIRECTORY, WARNING, "{node} cannot start services until the file system of its state directory is repaired") \
	REASON(WHY_NOT_ACTIVE, INFO, "{service} is not active; `zcsmgr why {service}` shows the reason") \
	REASON(WHY_ONLY_NODE, INFO, "{service} has no other node; add one to its `nodes` in zcsmgr.conf") \
	REASON(WHY_MISSING, INFO, "{node} is missing; start it, and zcsmgr on it") \
	REASON(WHY_VOTE_MISSING, INFO, "{node} is missing, and its vote may be needed for quorum; start it") \
	REASON(WHY_NO_FENCING, INFO, "failover needs an operator, because not every node has a fence agent; add the missing ones to `fencing` in zcsmgr.conf, then run `zcsmgr reload`") \
	REASON(WHY_NOT_CURRENT, INFO, "the replica of {service} on {node} may lack writes; `zcsmgr status {service}` shows its state") \
	REASON(WHY_RESYNC, INFO, "the replica of {service} on {node} is being resynced[ ({n} % done)]; wait until it is up to date") \
	/* why a node was elected */ \
	REASON(ELECT_TARGET, INFO, "{node}: the operator's choice") \
	REASON(ELECT_HOLDER, INFO, "{node}: it holds {service}") \
	REASON(ELECT_FAILURES, INFO, "{node}: {service} has failed least often there") \
	REASON(ELECT_ORDER, INFO, "{node}: it comes first in the order of the nodes") \
	/* refusals of commands */ \
	REASON(REFUSED_NODE_UNKNOWN, ERROR, "there is no such node in corosync's node list") \
	REASON(REFUSED_NODE_OF_SERVICE, ERROR, "{node} is not among the nodes of {service}") \
	REASON(REFUSED_PRESENT, ERROR, "{node} is present: a node that is up cannot be confirmed down; shut it down or pull its plug first") \
	REASON(REFUSED_POWER_ON, ERROR, "{node} is being switched on again by its fence agent: wait until it is back, then the copies are compared") \
	REASON(REFUSED_DISK_CONNECTED, ERROR, "the disks of {service} are connected to {node}: it is not down") \
	REASON(REFUSED_LOSS, ERROR, "the copy of {service} here may lack writes that {node} has acknowledged; add --accept-loss to lose them, or bring {node} up") \
	REASON(REFUSED_NOT_ELIGIBLE, ERROR, "{node} cannot run {service} now; `zcsmgr why {service}` tells the reason") \
	REASON(REFUSED_ALREADY_THERE, INFO, "{service} is on {node} already") \
	REASON(REFUSED_STOPPED, ERROR, "{service} is stopped; `zcsmgr start {service}` first") \
	REASON(REFUSED_MAINTENANCE, ERROR, "{service} is in maintenance; `zcsmgr maintenance off {service}` first") \
	REASON(REFUSED_DISCONNECTED, ERROR, "this node has no contact with the cluster, so the nodes cannot agree on anything") \
	REASON(REFUSED_NO_OTHER, ERROR, "no other node can run {service} now; `zcsmgr why {service}` tells the reason") \
	REASON(REFUSED_LAST, ERROR, "no other node can run {service} now, so its users would be without it; add --force if you want that") \
	REASON(REFUSED_BUSY, ERROR, "another command of this kind is still running; wait until it has ended") \
	REASON(REFUSED_RELOAD_MEMBERS, ERROR, "{node} does not have the same new configuration: the old one stays in force everywhere") \
	REASON(REFUSED_RELOAD_BAD, ERROR, "the new configuration is refused on {node}: the old one stays in force everywhere") \
	REASON(REFUSED_RELOAD_RUNNING, ERROR, "the new configuration changes or removes {service}, which runs on {node}: stop it first; the old one stays in force everywhere") \
	REASON(REFUSED_RELOAD_NODE, ERROR, "the new configuration takes {node} out of the `nodes` of {service}, and {node} may be running {service}: move {service} away first, or if {node} is off: `zcsmgr confirm-down {node}`") \
	REASON(REFUSED_SHUTDOWN, ERROR, "this daemon is shutting down") \
	REASON(REFUSED_NOT_SPLIT, ERROR, "the disks of {service} are not in split brain: there is nothing to discard; `zcsmgr status` shows them") \
	REASON(REFUSED_NO_PAIR, ERROR, "{service} does not have two copies on a DRBD resource, so there is no copy to discard") \
	REASON(REFUSED_DISCARD_ABSENT, ERROR, "{node} is absent: both nodes must be up to end a split brain; bring it up first") \
	REASON(REFUSED_DISCARD_HOLDER, ERROR, "{node} holds {service}, or has its disk Primary: `zcsmgr stop {service}` first, or discard the other side") \
	REASON(REFUSED_DISCARD_LAST, ERROR, "the disk of {service} on {node}, which would be kept, is not usable: repair it first") \
	REASON(REFUSED_DISCARD_CHANGED, ERROR, "the disks of {service} have changed since you were shown them; repeat the command to see them as they are now") \
	REASON(REFUSED_UNSETTLED, ERROR, "the nodes are still telling each other their states; try again in a moment") \
	REASON(REFUSED_PROTOCOL, ERROR, "the zcsmgr of {node} is too old for that; upgrade it first") \
	REASON(REFUSED_FENCE_SELF, ERROR, "{node} cannot cut its own power; give this command on another node") \
	REASON(REFUSED_TEST_ABSENT, ERROR, "{node} is absent: bring it up before you test what happens without it") \
	REASON(REFUSED_NO_AGENT, ERROR, "no fence agent is configured for {node}; add one to `fencing` in zcsmgr.conf, then `zcsmgr reload`") \
	REASON(DONE, INFO, "done") \
	REASON(DONE_ALREADY, INFO, "nothing to do: this is so already") \
	REASON(DONE_NOT_UP, WARNING, "{service} is in maintenance, but not up: nobody starts it before `zcsmgr maintenance off {service}`") \
	REASON(DONE_UNSERVED, WARNING, "{node} is in standby, and nobody serves {service} until `zcsmgr online {node}`, or until another node can") \
	REASON(FAILED_START, ERROR, "{service} could not be started; `zcsmgr why {service}` tells the reason") \
	REASON(FAILED_STOP, ERROR, "{service} could not be stopped in time; `zcsmgr why {service}` tells the reason") \
	REASON(FAILED_STANDBY, ERROR, "{node} is in standby but still holds something; `zcsmgr why` tells the reason") \
	REASON(FAILED_DELIVERY, ERROR, "the command could not be sent to the cluster; try again when `zcsmgr status` shows this node connected and settled") \
	REASON(FAILED_DISCARD, ERROR, "the disks of {service} are still split and nothing was discarded; `zcsmgr history --last 20` on {node} tells why, then try again") \
	REASON(FAILED_UNHEARD, ERROR, "{node} is out of contact and has not received this command: whatever runs there goes on as before, and {node} obeys as soon as it is back") \
	REASON(FAILED_OVERRULED, ERROR, "meanwhile another command has ordered the opposite; `zcsmgr history --last 20` shows it") \
	REASON(FAILED_STORE, ERROR, "the state file of {node} cannot be written: the order is followed now, but may be forgotten when this daemon ends") \
	REASON(FAILED_STANDBY_NOWHERE, ERROR, "no other node has {service} up, which {node} had handed over, so {node} is online again and may take it back; `zcsmgr why {service}` tells more") \
	REASON(FAILED_STANDBY_KEPT, ERROR, "{node} is in standby but keeps {service}, which is in maintenance, and hands it over when that ends") \
	REASON(FAILED_CLEANUP, ERROR, "{node} is out of contact and stays barred for {service}; repeat this when it is back") \
	REASON(FAILED_RELOAD, ERROR, "{node} has not put the new configuration in force; look at `zcsmgr status`, then repeat this") \
	REASON(FAILED_FENCE, ERROR, "{node} could not be switched off; `zcsmgr history --last 20` tells more, and `zcsmgr check` tries its agent") \
	REASON(FAILED_MOVE, ERROR, "{service} could not be moved to {node}; `zcsmgr why {service}` tells the reason")
/* clang-format on */

/*
 * Most records are written by the one node that acts. These are written by every node, about the
 * same event. The last three are records of the daemon itself.
 */
#define REASONS_OF_ALL_NODES                                                                       \
	"VIEW", "QUORATE", "INQUORATE", "ELECTED", "ACQUIRED", "ACTIVE_UNTIL", "ACTIVE",           \
		"RELEASED", "CLEANED_UP", "CONFIG_STAGED", "CONFIG_SWITCHED", "DISK_CONNECTED",    \
		"DISK_DISCONNECTED", "DISK_SPLIT_BRAIN", "TAKEOVER_IN_DOUBT", "PROBLEM",           \
		"PROBLEM_ENDED"
/* By every node but the one that the record is about. */
#define REASONS_OF_OTHER_NODES                                                                     \
	"NODE_JOINED", "NODE_LEFT", "NODE_PROCDOWN", "NODE_LOST", "NODE_SILENT", "NODE_HEARD",     \
		"NODE_LEAPS", "FENCED", "CONFIRMED_DOWN"

#endif

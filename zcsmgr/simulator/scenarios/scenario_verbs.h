/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What can happen, as scenario files spell it: SIM_VERB(ID, text, arguments, meaning).
 * Arguments: n node, m another node, s service, r resource, o operation, e end, N number,
 * t time, V version, b on|off; in brackets: may be left out. No include guard: see simulator.h.
 */
/* power */
SIM_VERB(BOOT, "boot", "n", "power on: the machine boots, then corosync, then the daemon")
SIM_VERB(CRASH, "crash", "n", "sudden power loss")
SIM_VERB(DIE, "die", "n", "permanent power loss: nothing powers the node on before `mend`")
SIM_VERB(OUTAGE, "outage", "n", "the node and its BMC lose all power, until `boot` or `mend`")
SIM_VERB(REBOOT, "reboot", "n", "a clean reboot: the services move first")
SIM_VERB(FREEZE, "freeze", "n", "the whole node hangs; its clock keeps running")
SIM_VERB(PAUSE, "pause", "n", "the whole node is paused with its clock (a paused guest)")
SIM_VERB(SUSPEND, "suspend", "n",
	 "the guest is paused with its watchdog, and its hypervisor reports it off")
SIM_VERB(THAW, "thaw", "n", "it resumes")
SIM_VERB(SNAPSHOT, "snapshot", "n [N]",
	 "a snapshot of that number is taken of its disks and memory")
SIM_VERB(ROLLBACK, "rollback", "n [N]",
	 "the node is powered off, and its disks go back to the snapshot; `boot` starts it")
SIM_VERB(ROLLBACK_MEMORY, "rollback-memory", "n [N]",
	 "its disks and its memory go back to the snapshot; `thaw` resumes it")
SIM_VERB(RESTORE_SYSTEM, "restore-system", "n [N]",
	 "as `rollback`, but only the system disk goes back, and the replicas stay")
SIM_VERB(DRIFT, "drift", "n N", "its clock is wrong by so many parts in a million (+ 1,000,000)")
/* corosync and the daemon */
SIM_VERB(KILL_COROSYNC, "kill-corosync", "n", "corosync is killed")
SIM_VERB(STOP_COROSYNC, "stop-corosync", "n", "corosync is stopped cleanly")
SIM_VERB(START_COROSYNC, "start-corosync", "n", "corosync is started")
SIM_VERB(FREEZE_COROSYNC, "freeze-corosync", "n", "only corosync hangs")
SIM_VERB(THAW_COROSYNC, "thaw-corosync", "n", "it resumes")
SIM_VERB(RESUME_COROSYNC, "resume-corosync", "n",
	 "it resumes, at first with the token of its old ring")
SIM_VERB(KILL_DAEMON, "kill-daemon", "n",
	 "the daemon is killed; the service manager starts it again")
SIM_VERB(DETACH, "detach", "n [V]",
	 "the daemon is restarted, in that protocol version; services keep running")
SIM_VERB(STOP_DAEMON, "stop-daemon", "n", "the daemon is stopped and hands its services over")
SIM_VERB(START_DAEMON, "start-daemon", "n [V]",
	 "the daemon is started, speaking a protocol version")
SIM_VERB(FREEZE_DAEMON, "freeze-daemon", "n", "only the daemon hangs")
SIM_VERB(HANG_DAEMON, "hang-daemon", "n", "the daemon's main loop hangs, while its watchdog is fed")
SIM_VERB(THAW_DAEMON, "thaw-daemon", "n", "it resumes")
SIM_VERB(LOSE, "lose", "n N", "corosync accepts the node's next N messages, and loses them")
SIM_VERB(THROTTLE, "throttle", "n t", "corosync takes the node's messages only after that time")
SIM_VERB(WILD, "wild", "n N",
	 "the daemon's next N messages have numbers from the end of their range")
SIM_VERB(GHOST, "ghost", "n m",
	 "the first node's group keeps the second as a member when it is lost")
/* links */
SIM_VERB(CUT, "cut", "n [m]", "the node is cut off (from the other), cluster and replication links")
SIM_VERB(HEAL, "heal", "", "every link works again")
SIM_VERB(RING_CUT, "ring-cut", "n [m]", "the cluster link alone is cut")
SIM_VERB(RING_HEAL, "ring-heal", "", "every cluster link works again")
SIM_VERB(ONE_WAY, "one-way", "n m", "what the first sends does not reach the second")
SIM_VERB(REPL_CUT, "repl-cut", "", "the replication link alone is cut")
SIM_VERB(REPL_HEAL, "repl-heal", "", "the replication link works again")
SIM_VERB(REPL_SLOW, "repl-slow", "b", "the writes of a connected Primary wait for its peer")
SIM_VERB(UNPLUG, "unplug", "n", "its client interface loses its carrier")
SIM_VERB(PLUG, "plug", "n", "the carrier returns")
SIM_VERB(UPLINK_CUT, "uplink-cut", "n",
	 "the node keeps its carrier, but does not reach the gateway")
SIM_VERB(UPLINK_HEAL, "uplink-heal", "n", "it reaches the gateway again")
SIM_VERB(LAN_SPLIT, "lan-split", "b", "the client network is split, with a gateway on each side")
SIM_VERB(QDEVICE_CUT, "qdevice-cut", "n", "the node loses contact with the quorum device")
SIM_VERB(QDEVICE_HEAL, "qdevice-heal", "", "every node has contact with the quorum device again")
/* disks and resources */
SIM_VERB(DISK_FAIL, "disk-fail", "n s", "DRBD's backing disk fails")
SIM_VERB(DISK_REPLACE, "disk-replace", "n s", "it is replaced and attached again")
SIM_VERB(REPLACE_NODE, "replace-node", "n",
	 "the node, which is off, is replaced by a machine with empty disks and no state file")
SIM_VERB(SLOW_RESYNC, "slow-resync", "b", "no resync ends while this is on")
SIM_VERB(DRBD_HANG, "drbd-hang", "n", "DRBD hangs on that standby until a reboot or `mend`")
SIM_VERB(DONT_CARE, "dont-care", "n b", "DRBD on that node has `fencing dont-care`")
SIM_VERB(NO_HANDLER, "no-handler", "n b", "DRBD on that node has no fence-peer handler")
SIM_VERB(PROTOCOL_A, "protocol-a", "b", "DRBD acknowledges a write before the peer has it")
SIM_VERB(TWO_PRIMARIES, "two-primaries", "b", "DRBD allows two Primaries")
SIM_VERB(DISCARDS, "discards", "b",
	 "DRBD discards the Secondary's changes after a split brain, until a daemon connects it")
SIM_VERB(FAIL, "fail", "n s r o e [N]", "the next N such operations end that way")
SIM_VERB(BREAK, "break", "n s r", "the resource vanishes, and its monitor notices")
SIM_VERB(STOP_BY_HAND, "stop-by-hand", "n s r", "somebody stops the resource in order")
SIM_VERB(SICK, "sick", "n s r", "its monitor reports a failure until it is restarted")
SIM_VERB(MUTE, "mute", "n s r", "its monitor does not answer until it is restarted")
SIM_VERB(UNSTICK, "unstick", "n", "unkillable child processes finally exit")
SIM_VERB(NEEDED, "needed", "n s b", "the first unit that the service needs is started or stopped")
SIM_VERB(LDAP, "ldap", "n s b", "the node probes remote LDAP servers, and reaches one or none")
SIM_VERB(FOREIGN, "foreign", "s b", "another machine answers for the service's VIP")
SIM_VERB(ARP_CACHE, "arp-cache", "b",
	 "the switch answers for a VIP with the MAC address of the last node that had it")
SIM_VERB(OBSTACLE, "obstacle", "n s r o",
	 "the running resource is well, but its stop is busy or its start fails")
SIM_VERB(BY_HAND, "by-hand", "n s", "somebody connects DRBD, and starts the whole service by hand")
SIM_VERB(INSTALL, "install", "n s", "an installer works there: it starts or stops Zimbra by itself")
SIM_VERB(LEFTOVER, "leftover", "n s r",
	 "its VIP or processes are found there, though the service is not")
/* fence agents, watchdogs, state files */
SIM_VERB(FENCE_FAILS, "fence-fails", "n b", "the agent for that node fails, and changes nothing")
SIM_VERB(FENCE_BLIND, "fence-blind", "n b",
	 "the agent does not find that node: its status says off, and its power-off fails")
SIM_VERB(FENCE_LOCKED, "fence-locked", "n b",
	 "the node's fence device accepts a power-off, and never carries it out")
SIM_VERB(FENCE_SLOW, "fence-slow", "n t", "an agent needs that time to reach the BMC of that node")
SIM_VERB(AGENT_SLOW, "agent-slow", "n t",
	 "the agent for that node always needs that time for each request to its BMC")
SIM_VERB(BOARD, "board", "n t", "the node's BMC executes a request only after that time")
SIM_VERB(RESET_FAILS, "reset-fails", "n b", "the node cannot reboot itself; only its watchdog can")
SIM_VERB(NO_RTC, "no-rtc", "n", "from now on, no clock shows the node that it was paused")
SIM_VERB(SOFT_WATCHDOG, "soft-watchdog", "n", "from now on, `pause` also pauses its watchdog")
SIM_VERB(GUEST, "guest", "n",
	 "the node is a virtual machine: `soft-watchdog`, and its fence device is its hypervisor")
SIM_VERB(STORE_FAILS, "store-fails", "n b", "its state file cannot be written")
SIM_VERB(STORE_HANGS, "store-hangs", "n b", "a write of its state file does not return")
SIM_VERB(STORE_LOST, "store-lost", "n", "its state file is gone when the daemon starts next")
SIM_VERB(STORE_STALE, "store-stale", "n",
	 "its state file is an old one when the daemon starts next")
SIM_VERB(STORE_WILD, "store-wild", "n",
	 "its state file has numbers from the end of their range when the daemon starts next")
SIM_VERB(CONFIG, "config", "n N",
	 "the file that a reload finds there, by number; 0: a bad one, "
	 "3: one with another lease, 4: one with a shorter stack, 5: one without watchdog, "
	 "6: one without fence agents, 7: one without the first node of the first service")
/* the operator */
SIM_VERB(START, "start", "s", "zcsmgr start")
SIM_VERB(START_UNTIL, "start-until", "s r [m]", "zcsmgr start --until that resource, on that node")
SIM_VERB(STOP, "stop", "s", "zcsmgr stop")
SIM_VERB(RESTART, "restart", "s [r]", "zcsmgr restart")
SIM_VERB(RESTART_FORCE, "restart-force", "s [r]", "zcsmgr restart --force")
SIM_VERB(MOVE, "move", "s [m]", "zcsmgr move")
SIM_VERB(MOVE_FORCE, "move-force", "s [m]", "zcsmgr move --force")
SIM_VERB(STANDBY, "standby", "m", "zcsmgr standby")
SIM_VERB(STANDBY_FORCE, "standby-force", "m", "zcsmgr standby --force")
SIM_VERB(ONLINE, "online", "m", "zcsmgr online")
SIM_VERB(MAINTENANCE, "maintenance", "s b", "zcsmgr maintenance")
SIM_VERB(CLEANUP, "cleanup", "s", "zcsmgr cleanup")
SIM_VERB(CONFIRM_DOWN, "confirm-down", "m", "zcsmgr confirm-down; it must be true")
SIM_VERB(ACCEPT_LOSS, "accept-loss", "m", "zcsmgr confirm-down --accept-loss")
SIM_VERB(LIE, "lie", "m", "zcsmgr confirm-down though it is on: the promises no longer hold")
SIM_VERB(FENCE, "fence", "m", "zcsmgr fence")
SIM_VERB(CRASH_TEST, "crash-test", "m", "zcsmgr crash-test")
SIM_VERB(RELOAD, "reload", "", "zcsmgr reload")
SIM_VERB(RECOVER, "recover-split-brain", "m s",
	 "zcsmgr recover-split-brain --discard: that node's changes are discarded")
SIM_VERB(DISCARD, "discard", "n s",
	 "split brain by hand: that node's changes are discarded. A suspended Primary that was "
	 "replaced while its watchdog was paused is reset first, and is never the one kept")

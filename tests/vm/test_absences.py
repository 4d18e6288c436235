# SPDX-License-Identifier: GPL-2.0-or-later
"""Rollbacks, shutdowns and blackouts while a daemon, a node or the quorum host is absent. As in
test_sequences.py, they follow one another on one pair of the recommended installation, while mail flows, and
each ends with a move, a count of the mails and a comparison of the replicas.

Each test leaves the journals of both nodes in vm-logs/ of the build directory."""

import contextlib
import time

import pytest

from support.lab import shipped
from support.vm.machines import DRBD_9, NAMES
from support.vm.sequences import (active, advice, assert_full_resync_from, follow, mail,  # noqa: F401
                                  move_and_verify, recover)
from support.vm.snapshots import (LARGE_FILE, RECOVERY_S, KernelLog, Pair, saved_journals,  # noqa: F401
                                  write_after_snapshot)

LAB = {"mode": "recommended"}
CONFIGURATION = "/etc/zcsmgr/zcsmgr.conf"
UNWATCHED_S = 180 + 15  # docs/virtual-machines.md, "Other causes of a full resync"
CHOICE_S = 3 * 20  # after a boot, an election waits 20 s for DRBD to connect
PROMOTION_S = 3


@pytest.fixture(scope="module")
def kind():
    return Pair


def systemctl(lab, node, verb, check=True):
    return lab.exec(node, "systemctl", verb, "zcsmgr", check=check, timeout=RECOVERY_S)


def wait_quorate(lab, node):
    def is_quorate():
        status = lab.status(node)
        return status and status["settled"] and status["quorate"]
    lab.until(f"{NAMES[node - 1]} has quorum", is_quorate, RECOVERY_S, 0.2)


def start_beside_stopped_zcsmgr(lab, node):
    """If the start fails, `why` must ask for zcsmgr on the peer, and the operator starts it."""
    wait_quorate(lab, node)
    started = lab.zcsmgr(node, "start", "zimbra", check=False, timeout=400)
    print(started.stdout, started.stderr)
    if started.returncode != 0:
        assert advice(lab, node, "systemctl start zcsmgr")[0]
        systemctl(lab, 3 - node, "start")
        if lab.wait_ready() != node:
            lab.zcsmgr(node, "move", "zimbra", NAMES[node - 1], timeout=400)
    lab.wait_active(node)


def test_a_node_is_rolled_back_after_a_trial_beside_a_stopped_zcsmgr(lab, active, passive, mail):
    """If the trial reached a standby without a daemon, no node would know that after the rollback."""
    lab.zcsmgr(active, "stop", "zimbra", timeout=400)
    for node in (passive, active):
        systemctl(lab, node, "stop")
    with mail.may_be_lost():
        lab.snapshot(active, memory=False)
        systemctl(lab, active, "start")
        start_beside_stopped_zcsmgr(lab, active)
        write_after_snapshot(lab, active, mail)
        lab.roll_back(active, memory=False)
    wait_quorate(lab, active)
    systemctl(lab, passive, "start")
    lab.wait_settled(RECOVERY_S)
    lab.zcsmgr(active, "start", "zimbra", check=False, timeout=400)  # it may have to wait for a choice
    recover(lab, newest=passive)
    move_and_verify(lab, mail)


def test_the_standby_is_rolled_back_after_a_start_beside_its_stopped_zcsmgr(lab, active, passive, mail):
    """After its restart, the daemon of the active node does not remember that its peer has said goodbye."""
    lab.zcsmgr(active, "stop", "zimbra", timeout=400)
    systemctl(lab, passive, "stop")
    lab.snapshot(passive, memory=False)
    systemctl(lab, active, "restart")
    start_beside_stopped_zcsmgr(lab, active)
    checksum = write_after_snapshot(lab, active, mail)

    log = KernelLog(lab, active)
    lab.roll_back(passive, memory=False)
    recover(lab, newest=active)
    assert all(part == "SyncSource" for part, _ in log.resyncs())
    assert move_and_verify(lab, mail) == passive
    assert lab.exec(passive, "cksum", LARGE_FILE).stdout == checksum


def assert_choice_stays_open(lab, complete):
    """Nothing starts, and no node advises discarding the replica of the node `complete`."""
    end = time.monotonic() + CHOICE_S
    while time.monotonic() < end:
        for node in lab.nodes:
            assert not lab.facts(node)["primary"], f"{NAMES[node - 1]} has not waited for the operator"
            assert advice(lab, node, f"zcsmgr recover-split-brain zimbra --discard {NAMES[complete - 1]}") \
                == (None, None)
        time.sleep(3)


def test_the_active_node_is_restored_after_the_standby_had_no_daemon(lab, active, passive, mail):
    """The backup has the active node's distrust of the standby, but only the standby has all mail."""
    lab.put(passive, CONFIGURATION, lab.zcsmgr_conf() + "a typing error\n")
    try:
        assert systemctl(lab, passive, "restart", check=False).returncode != 0
    finally:
        lab.put(passive, CONFIGURATION, lab.zcsmgr_conf())
    time.sleep(UNWATCHED_S)
    lab.snapshot(active, memory=False)
    checksum = write_after_snapshot(lab, active, mail)
    assert not lab.pids(passive, "zcsmgrd")
    assert lab.exec(passive, "drbdadm", "cstate", "optzimbra").stdout.strip() == "Connected"

    log = KernelLog(lab, passive)
    lab.roll_back(active, memory=False, power_on=False)
    systemctl(lab, passive, "start")
    lab.until("the lost node is fenced", lambda: lab.news(passive, "FENCED"), 60, 0.2)  # or its boot would be
    lab.switch_on(active)
    lab.wait_settled(RECOVERY_S)
    assert_choice_stays_open(lab, complete=passive)

    assert recover(lab, newest=passive), "the operator must choose"
    assert_full_resync_from(log)
    assert lab.exec(move_and_verify(lab, mail), "cksum", LARGE_FILE).stdout == checksum


@contextlib.contextmanager
def quorum_host_down(lab):
    lab.stop_qnetd()
    try:
        lab.until("both nodes miss the vote",
                  lambda: all(lab.is_told(node, "quorum device") for node in lab.nodes), pause=0.2)
        yield
    finally:
        lab.start_qnetd()


@contextlib.contextmanager
def slow_promotion(lab, node):
    program = "/usr/sbin/drbdsetup" if DRBD_9 else "/lib/drbd/drbdsetup-84"
    lab.put(node, program + ".slow", f"""#!/bin/bash
[ "$1" != primary ] || sleep {PROMOTION_S}
exec -a "$0" {program}.real "$@"
""")
    lab.exec(node, "sh", "-ec", 'ln "$0" "$0.real"; chmod +x "$0.slow"; mv "$0.slow" "$0"', program)
    try:
        yield
    finally:
        lab.exec(node, "mv", program + ".real", program)


def test_the_active_node_is_shut_down_while_the_quorum_host_is_down(lab, active, passive, mail):
    """systemd stops Corosync just after zcsmgr, so the standby loses its quorum before it has the replica to
    itself. An emulated systemd takes a second for that, and the promotion must take longer."""
    with quorum_host_down(lab):
        with slow_promotion(lab, passive):
            lab.shut_down(active)
            lab.wait_active(passive)
        assert not lab.status(passive)["quorate"]
        servers = lab.suite(passive)
        mail.wait_acknowledged(int(shipped.LEASE_S * lab.MAILS_A_SECOND))  # no lease ends the service
        assert lab.suite(passive) == servers
    lab.switch_on(active)
    assert recover(lab, newest=passive) == []
    move_and_verify(lab, mail)


def test_a_node_returns_with_its_state_file_after_a_blackout_and_an_accepted_loss(lab, active, passive, mail):
    """The standby has all acknowledged mail, but cannot know that. So none may be lost."""
    lost, survivor = active, passive
    lab.bmc_unplug(lost)
    for node in (lost, survivor):
        lab.crash(node)
    lab.switch_on(survivor)
    command = lab.until("`why` offers to accept the loss", lambda: advice(
        lab, survivor, "zcsmgr confirm-down [a-z]+ --accept-loss")[0], RECOVERY_S, 0.2)
    assert follow(lab, survivor, command)
    lab.wait_active(survivor)
    mail.wait_acknowledged()

    log = KernelLog(lab, survivor)
    lab.switch_on(lost)
    lab.bmc_plug(lost)
    followed, resyncs = recover(lab, newest=survivor), log.resyncs()
    print(f"resyncs on {NAMES[survivor - 1]}: {resyncs}")
    assert followed == [], "the node has not returned unattended"
    # DRBD also copies the extents of the lost node's activity log. These are within the file system, which
    # covers three quarters of the volume.
    assert resyncs and all(part == "SyncSource" and share < 0.8 for part, share in resyncs)
    move_and_verify(lab, mail)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Sequences of the manual's procedures, one after another on one pair of the recommended installation, while
mail flows. The operator follows the manual, and runs the commands that `zcsmgr why` prints. Each sequence
ends with a move, a count of the mails and a comparison of the replicas.

Each test leaves the journals of both nodes in vm-logs/ of the build directory."""

import os
import re
import time

import pytest

from support.lab import cluster, qnetd, shipped
from support.vm.machines import NAMES
from support.vm.sequences import (active, advice, assert_full_resync_from, follow, mail,  # noqa: F401
                                  move_and_verify, recover)
from support.vm.snapshots import (LARGE_FILE, RECOVERY_S, KernelLog, Pair, saved_journals,  # noqa: F401
                                  wait_writing_alone, write_after_snapshot)

LAB = {"mode": "recommended"}
NEW_QUORUM_HOST = "10.77.3.10"
# A node self-fences or is taken for lost within its lease, and the failover follows.
PARTITION_S = 2 * shipped.LEASE_S + shipped.STALL_GRACE_S


@pytest.fixture(scope="module")
def kind():
    return Pair


def stop_zcsmgr(lab, standby):
    lab.exec(standby, "systemctl", "stop", "zcsmgr", timeout=RECOVERY_S)
    lab.wait_disconnected(3 - standby)


def test_the_standby_is_rolled_back_to_a_time_when_zcsmgr_was_stopped(lab, active, passive, mail):
    lab.zcsmgr(active, "standby", NAMES[passive - 1])
    stop_zcsmgr(lab, passive)
    lab.snapshot(passive, memory=False)
    checksum = write_after_snapshot(lab, active, mail)

    log = KernelLog(lab, active)
    lab.roll_back(passive, memory=False)
    log.wait_reconnected()
    lab.zcsmgr(active, "online", NAMES[passive - 1])
    assert recover(lab, newest=active) == []
    assert all(part == "SyncSource" for part, _ in log.resyncs())

    assert move_and_verify(lab, mail) == passive
    assert lab.exec(passive, "cksum", LARGE_FILE).stdout == checksum


def test_the_active_node_is_rolled_back_while_zcsmgr_is_stopped_on_the_standby(lab, active, passive, mail):
    """The active node writes alone, so the rollback takes the only replica of its newest mail."""
    stop_zcsmgr(lab, passive)
    mail.wait_acknowledged()
    with mail.may_be_lost():
        lab.snapshot(active, memory=False)
        write_after_snapshot(lab, active, mail)
        lab.roll_back(active, memory=False)
    lab.exec(passive, "systemctl", "start", "zcsmgr", timeout=RECOVERY_S)
    recover(lab, newest=active)
    move_and_verify(lab, mail)


def test_a_node_returns_after_its_peer_was_restored_and_the_loss_was_accepted(lab, active, passive, mail):
    restored, repaired = passive, active
    with mail.may_be_lost():
        lab.snapshot(restored, memory=False)
        write_after_snapshot(lab, active, mail)
        # As a Secondary the other node leaves DRBD no activity log, and no generation of its own.
        lab.zcsmgr(restored, "move", "zimbra", NAMES[restored - 1], timeout=400)
        lab.wait_ready()
        lab.bmc_unplug(repaired)
        lab.crash(repaired)
        lab.roll_back(restored, memory=False)

    command = lab.until("`why` offers to accept the loss", lambda: advice(
        lab, restored, "zcsmgr confirm-down [a-z]+ --accept-loss")[0], RECOVERY_S, 0.2)
    assert follow(lab, restored, command)
    lab.wait_active(restored)
    mail.wait_acknowledged()

    # docs/troubleshooting.md, "Bring a node back after a loss was accepted"
    log = KernelLog(lab, restored)
    lab.boot_with(repaired, "systemd.mask=zcsmgr.service")
    lab.exec(repaired, "rm", "/var/lib/zcsmgr/state")
    lab.shut_down(repaired)  # QEMU would keep the kernel command line over a reboot
    lab.switch_on(repaired)
    lab.bmc_plug(repaired)
    recover(lab, newest=restored)
    assert_full_resync_from(log)
    move_and_verify(lab, mail)


def test_one_node_is_restored_from_before_a_rollback_of_both(lab, active, passive, mail):
    """The snapshot has the memory of the active node, so that this returns before a failover."""
    # docs/virtual-machines.md, "Roll back both nodes"
    lab.zcsmgr(active, "stop", "zimbra", timeout=400)
    with mail.may_be_lost():
        for node in lab.nodes:
            lab.snapshot(node, memory=False)
        lab.zcsmgr(active, "start", "zimbra", timeout=400)
        restored = lab.wait_ready()
        write_after_snapshot(lab, restored, mail)
        mail.wait_acknowledged(45)  # the abandoned history is the longer one
        lab.snapshot(restored, memory=True, name="abandoned")
        for node in lab.nodes:
            lab.crash(node)
    for node in lab.nodes:
        lab.roll_back(node, memory=False)
    lab.wait_settled(RECOVERY_S)
    lab.wait_sync()
    lab.zcsmgr(restored, "start", "zimbra", timeout=400)
    lab.zcsmgr(restored, "move", "zimbra", NAMES[restored - 1], timeout=400)
    assert lab.wait_ready() == restored
    mail.wait_acknowledged(10)

    untouched = 3 - restored
    log = KernelLog(lab, untouched)
    lab.roll_back(restored, memory=True, name="abandoned")
    lab.until("the rollback is noticed", lambda: not lab.is_ready())
    recover(lab, newest=untouched)
    assert_full_resync_from(log)
    move_and_verify(lab, mail)


def test_the_system_disk_of_a_node_that_wrote_alone_is_restored(lab, active, passive, mail):
    lab.snapshot(active, memory=False)
    write_after_snapshot(lab, active, mail)
    lab.shut_down(passive)
    mail.wait_acknowledged()
    lab.shut_down(active)
    lab.roll_back(active, memory=False, disks=("root",))
    lab.switch_on(passive)
    assert recover(lab, newest=active) == ["WHY_REPLICAS_DISAGREE"]
    move_and_verify(lab, mail)


def test_an_outdated_replica_is_kept_after_a_rollback_of_its_peer(lab, active, passive, mail):
    lab.snapshot(active, memory=False)
    checksum = write_after_snapshot(lab, active, mail)
    with mail.may_be_lost():
        lab.repl_cut()
        lab.wait_disk(passive, "Outdated")
        wait_writing_alone(lab, active)
        log = KernelLog(lab, passive)
        lab.roll_back(active, memory=False)
    lab.repl_heal()
    assert recover(lab, newest=passive), "the loss must be the operator's choice"
    assert_full_resync_from(log)
    assert lab.exec(move_and_verify(lab, mail), "cksum", LARGE_FILE).stdout == checksum


def start_second_quorum_server(lab):
    lab.add_machine("new", "power", NEW_QUORUM_HOST + "/24")
    os.mkdir(lab.path("new"))
    lab._start_outside("new-qnetd", ["nsenter", f"--net=/proc/{lab.holder('new')}/ns/net",
                                     *qnetd.server(cluster.PACKAGES, lab.path("new"))])


def quorum_server_warning(lab, node):
    status = lab.status(node) or {"attention": []}
    return next((line["text"] for line in status["attention"]
                 if qnetd.ADDRESS in line["text"] and NEW_QUORUM_HOST in line["text"]), None)


def corosync_has_quorum(lab, node):
    return re.search("Quorate: +Yes", lab.exec(node, "corosync-quorumtool", "-s", check=False).stdout)


def test_the_nodes_use_two_quorum_servers_and_are_partitioned(lab, active, passive, mail):
    """Corosync gives each node a majority, and the partition cuts off the BMCs too."""
    start_second_quorum_server(lab)
    for node in lab.nodes:
        lab.put(node, "/etc/corosync/corosync.conf",
                lab.corosync_conf().replace(qnetd.ADDRESS, NEW_QUORUM_HOST))
    lab.exec(active, "corosync-cfgtool", "-R")
    lab.exec(passive, "systemctl", "restart", "corosync-qdevice")  # as its next reboot would
    for node in lab.nodes:
        lab.until("status names both servers", lambda node=node: quorum_server_warning(lab, node))
        assert not lab.service(node)["failover"]["ready"]
    mail.wait_acknowledged()

    boot_id = lab.read_boot_id(active)
    for node in lab.nodes:
        lab.bmc_unplug(node)
    lab.cut()
    end = time.monotonic() + PARTITION_S
    lab.wait_why(passive, "WHY_NO_QUORUM")
    lab.until("Corosync counts the second server's vote", lambda: corosync_has_quorum(lab, passive))
    while time.monotonic() < end:
        assert lab.exec(passive, "drbdadm", "role", "optzimbra").stdout.startswith("Secondary")
        time.sleep(2)
    lab.until("the active node has self-fenced", lambda: lab.has_rebooted(active, boot_id), RECOVERY_S, 1)
    lab.renew_observer(active)

    # The reboot has brought the active node to the new server too.
    lab.heal()
    for node in lab.nodes:
        lab.bmc_plug(node)
    assert recover(lab, newest=active) == []
    move_and_verify(lab, mail)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A node's disks go back to a snapshot, as in docs/virtual-machines.md. tests/vm/test_rollback.py has
real DRBD, and snapshots with memory."""

import filecmp
import signal

import pytest

from support.lab.rollback import Snapshot
from support.lab.telling import telling
from support.lab.watched import NAMES
from support.waiting import until

LAB = {"mode": "fencing"}


def replicas_are_equal(lab):
    lab.zcsmgr(1, "stop", "zimbra")
    images = [lab.node_path(node, "disk", "optzimbra.img") for node in lab.nodes]
    equal = filecmp.cmp(*images, shallow=False)
    lab.zcsmgr(1, "start", "zimbra")
    return equal


def serve_from(lab, node):
    lab.wait_sync()
    until("the rollback is repaired", lambda: "WHY_ROLLED_BACK" not in lab.why(node))
    lab.zcsmgr(node, "move", "zimbra", NAMES[node - 1])
    lab.wait_active(node)


def cstate(lab, node):
    return lab.exec(node, "drbdadm", "cstate", "optzimbra").stdout.strip()


def stop_daemon(lab, node):
    lab.exec(node, "touch", "/run/lab/no-restart")
    lab.kill(node, "zcsmgrd", signal.SIGTERM)
    until("zcsmgrd has ended", lambda: not lab.pids(node, "zcsmgrd"))


def discard(lab, node):
    lab.zcsmgr(node, "recover-split-brain", "zimbra", "--discard", NAMES[node - 1], "--yes")


@pytest.mark.parametrize("node", (1, 2), ids=("active", "standby"))
def test_a_node_that_was_rolled_back_gets_a_full_resync(lab, mail, tmp_path, node):
    with telling(lab) as told:
        snapshot = Snapshot(lab, node, tmp_path)
        snapshot.grow_old()
        snapshot.restore()
        peer = 3 - node
        until("DRBD waits for the node's daemon", lambda: cstate(lab, peer) == "StandAlone")
        assert lab.storage(peer)["link"] == "Connecting"
        snapshot.start()
        until("an alert names the node", lambda: any(
            event["code"] == "NODE_ROLLED_BACK" and event["about"] == NAMES[node - 1]
            for each in lab.nodes for event in told.by(each)), 60)
        lab.wait_active(peer)
        serve_from(lab, node)
    assert len(lab.news(peer, "NODE_ROLLED_BACK")) == 1
    assert replicas_are_equal(lab)


def test_a_crash_causes_no_full_resync(lab, mail):
    lab.lose_power(1)
    lab.restore_power(1)
    lab.wait_back(1)
    serve_from(lab, 1)
    assert not lab.news(2, "NODE_ROLLED_BACK")


def test_one_command_starts_a_pair_that_was_restored_from_two_backups(lab, tmp_path):
    first = Snapshot(lab, 2, tmp_path)
    lab.exec(1, "sh", "-c", "echo kept >/opt/zimbra/between && sync -f /opt/zimbra")
    first.grow_old()
    second = Snapshot(lab, 1, tmp_path)
    for step in (first.restore, second.restore, first.start, second.start):
        step()
    for node in lab.nodes:
        lab.wait_why(node, "WHY_ROLLED_BACK_CHOICE")
    why = " ".join(lab.zcsmgr(1, "why", check=False).stdout.split())
    assert "`zcsmgr recover-split-brain zimbra --discard NODE`" in why and "--discard braavos" not in why
    assert lab.service(1)["phase"] == "stopped"
    discard(lab, 2)
    lab.wait_active(1)
    serve_from(lab, 2)
    assert lab.exec(2, "cat", "/opt/zimbra/between").stdout == "kept\n"


def test_a_snapshot_of_a_stopped_standby_loses_no_mail(lab, mail, tmp_path):
    suite = lab.suite(1)
    stop_daemon(lab, 2)
    assert cstate(lab, 2) == "StandAlone"
    until("DRBD is disconnected", lambda: cstate(lab, 1) == "StandAlone")
    snapshot = Snapshot(lab, 2, tmp_path)
    mail.flows()
    snapshot.restore()
    snapshot.start()
    lab.wait_back(2)
    assert lab.suite(1) == suite
    serve_from(lab, 2)
    assert replicas_are_equal(lab)
    assert not lab.news(2, "INVALIDATING")


def test_a_daemon_that_leaves_two_secondaries_disconnects_drbd(lab, tmp_path):
    lab.zcsmgr(1, "stop", "zimbra")
    stop_daemon(lab, 2)
    assert cstate(lab, 2) == "StandAlone"
    snapshot = Snapshot(lab, 2, tmp_path)
    lab.zcsmgr(1, "start", "zimbra")
    lab.exec(1, "sh", "-c", "echo kept >/opt/zimbra/later && sync -f /opt/zimbra")
    snapshot.restore()
    snapshot.start()
    lab.wait_back(2)
    serve_from(lab, 2)
    assert lab.exec(2, "cat", "/opt/zimbra/later").stdout == "kept\n"
    assert replicas_are_equal(lab)
    assert not lab.news(2, "INVALIDATING")


def test_after_a_restore_of_the_system_disk_the_last_writes_decide(lab, tmp_path):
    system = Snapshot(lab, 1, tmp_path, disks=("state.img",))
    system.grow_old()
    lab.crash(2)
    lab.exec(1, "sh", "-c", "echo kept >/opt/zimbra/alone && sync -f /opt/zimbra")
    lab.lose_power(2)
    system.restore()
    for node in lab.nodes:
        lab.restore_power(node)
    for node in lab.nodes:
        lab.wait_why(node, "WHY_REPLICAS_DISAGREE")
    assert "--discard astapor" not in " ".join(lab.zcsmgr(1, "why", check=False).stdout.split())
    shown = lab.zcsmgr(1, "recover-split-brain", "zimbra", "--discard", "astapor", check=False).stdout
    assert "about to discard the replica that was written later" in " ".join(shown.split())
    discard(lab, 2)
    lab.wait_active(1)
    serve_from(lab, 2)
    assert lab.exec(2, "cat", "/opt/zimbra/alone").stdout == "kept\n"


def test_the_manual_repairs_a_rollback_of_the_drbd_disk_alone(lab, mail, tmp_path):
    snapshot = Snapshot(lab, 2, tmp_path, disks=("disk",))
    mail.flows()
    lab.zcsmgr(1, "standby", "braavos")
    snapshot.restore()
    snapshot.start()
    lab.wait_back(2)
    lab.wait_sync()
    lab.exec(2, "drbdadm", "invalidate", "optzimbra")
    until("the resync has finished",
          lambda: lab.exec(2, "drbdadm", "dstate", "optzimbra").stdout.strip() == "UpToDate/UpToDate", 60)
    lab.zcsmgr(1, "online", "braavos")
    serve_from(lab, 2)
    assert replicas_are_equal(lab)


def test_unrelated_data_is_named_and_resynced(lab, mail, tmp_path):
    snapshot = Snapshot(lab, 2, tmp_path, disks=("disk",))
    for _ in range(3):
        lab.exec(2, "drbdadm", "disconnect", "optzimbra")
        mail.flows()
        assert lab.storage(2)["link"] == "StandAlone", "the operator's disconnect stands"
        until("status names the fix", lambda: lab.is_told(1, "run `drbdadm connect RESOURCE`"), 20)
        lab.exec(2, "drbdadm", "connect", "optzimbra")
        lab.wait_sync()
    snapshot.restore()
    snapshot.start()
    for node in lab.nodes:
        lab.wait_why(node, "WHY_UNRELATED_DATA")
    assert "WHY_SPLIT_BRAIN" not in lab.why(1)
    discard(lab, 2)
    serve_from(lab, 2)
    assert replicas_are_equal(lab)

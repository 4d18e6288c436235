# SPDX-License-Identifier: GPL-2.0-or-later
"""One virtual machine of the recommended installation is rolled back to a snapshot while mail flows. DRBD
cannot detect that, so zcsmgr must. Crashes, stops and reboots must not be mistaken for a rollback.

Each test leaves the journals of both nodes in vm-logs/ of the build directory."""

import pytest

from support.lab.stage import counted
from support.vm.machines import NAMES
from support.vm.snapshots import (LARGE_FILE, RECOVERY_S, KernelLog, Pair, reboot,  # noqa: F401
                                  rollback_events, saved_journals, wait_writing_alone, write_after_snapshot)

LAB = {"mode": "recommended"}


@pytest.fixture(scope="module")
def kind():
    return Pair


@pytest.mark.parametrize("role, memory, after_failover", [
    pytest.param("active", False, False, id="active-disks"),
    pytest.param("standby", False, False, id="standby-disks"),
    pytest.param("active", True, False, id="active-memory"),
    pytest.param("standby", True, False, id="standby-memory"),
    pytest.param("active", False, True, id="active-disks-after-failover")])
def test_a_rollback_loses_no_mail(lab, active, request, role, memory, after_failover):
    victim = active if role == "active" else 3 - active
    survivor = 3 - victim
    with counted(lab, request.node.name, lab.MAILS_A_SECOND) as mail:
        assert lab.wait_ready() == active
        lab.snapshot(victim, memory)
        checksum = write_after_snapshot(lab, lab.wait_ready(), mail)
        assert lab.wait_ready() == active, "taking the snapshot has caused a failover"

        log = KernelLog(lab, survivor)
        lab.roll_back(victim, memory, power_on=not after_failover)
        if after_failover:
            wait_writing_alone(lab, survivor)
            lab.switch_on(victim)
        log.wait_reconnected()
        target, resyncs = 3 - lab.wait_ready(), log.resyncs()
        print(f"resyncs on {NAMES[survivor - 1]}: {resyncs}")
        assert all(part == "SyncSource" for part, _ in resyncs), "the current replica was overwritten"
        assert any(share > 0.99 for _, share in resyncs), "the old replica counts as up to date"
        mail.flows()
        lab.zcsmgr(target, "move", "zimbra", NAMES[target - 1], timeout=400)
        assert lab.wait_ready() == target

    assert lab.exec(target, "cksum", LARGE_FILE).stdout == checksum
    lab.zcsmgr(target, "verify", timeout=900)
    assert rollback_events(lab)


def crash_and_boot(lab, node):
    lab.crash(node)
    lab.switch_on(node)


def crash_and_boot_late(lab, node):
    lab.crash(node)
    wait_writing_alone(lab, 3 - node)
    lab.switch_on(node)


def stop_and_start(lab, node):
    lab.exec(node, "systemctl", "stop", "zcsmgr", timeout=RECOVERY_S)
    wait_writing_alone(lab, 3 - node)
    lab.wait_disconnected(3 - node)
    lab.exec(node, "systemctl", "start", "zcsmgr", timeout=RECOVERY_S)


def restart(lab, node):
    lab.exec(node, "systemctl", "restart", "zcsmgr", timeout=RECOVERY_S)
    lab.wait_back(node)


def assert_no_full_resync(lab, mail, faults):
    """Each of the ten faults happens to the active node, and then to the standby."""
    steps = [(fault, role) for fault in faults for role in ("active", "standby")]
    assert len(steps) == 20
    resyncs, active = [], lab.wait_ready()
    for number, (fault, role) in enumerate(steps, 1):
        victim = active if role == "active" else 3 - active
        log = KernelLog(lab, 3 - victim)
        fault(lab, victim)
        if fault is not restart:
            log.wait_reconnected()
        active = lab.wait_ready()
        mail.flows()
        shares = [share for _, share in log.resyncs()]
        print(f"{number}: {fault.__name__} of the {role} node {NAMES[victim - 1]}: resynced",
              ", ".join(f"{share:.1%}" for share in shares) or "nothing", flush=True)
        # After a crash DRBD copies the extents of its activity log. These are within the file system, which
        # covers three quarters of the volume.
        assert all(share < 0.8 for share in shares)
        assert fault is not restart or "conn(" not in log.text(), "a restart has disconnected DRBD"
        assert not rollback_events(lab)
        resyncs += shares
    assert resyncs, "no resync was recognised in DRBD's log"


def test_twenty_crashes_and_reboots_cause_no_full_resync(lab, active, mail):
    assert_no_full_resync(lab, mail,
                          2 * (crash_and_boot, reboot, crash_and_boot, reboot, crash_and_boot_late))


def test_twenty_stops_and_reboots_cause_no_full_resync(lab, active, mail):
    assert_no_full_resync(lab, mail, 2 * (stop_and_start, restart, reboot, stop_and_start, restart))
    lab.zcsmgr(lab.wait_ready(), "verify", timeout=900)

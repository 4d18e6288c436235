# SPDX-License-Identifier: GPL-2.0-or-later
"""Starts that fail at each step on one node, and stops that hang."""

import subprocess

import pytest

from support.lab.shadowing import shadow, unshadow
from support.waiting import until


class Promotion:
    def begin(self, lab):
        shadow(lab, 2, "drbdadm", '[ "$1" = primary ] && '
               '{ echo "State change failed: (-1) unknown" >&2; exit 11; }')

    def end(self, lab):
        unshadow(lab, 2, "drbdadm")


class Mount:
    def begin(self, lab):
        lab.exec(2, "rmdir", "/opt/zimbra")

    def end(self, lab):
        lab.exec(2, "mkdir", "-p", "/opt/zimbra")


class Address:
    """The interface goes while the start is under way; before it, nobody would move there."""

    def begin(self, lab):
        shadow(lab, 2, "drbdadm", '[ "$1" = primary ] && ip link set eth0 down && '
               "ip link set eth0 name eth9 && ip link set eth9 up")

    def end(self, lab):
        unshadow(lab, 2, "drbdadm")
        lab.exec(2, "sh", "-ec", "ip link set eth9 down; ip link set eth9 name eth0; "
                 "ip link set eth0 up")


class Suite:
    def begin(self, lab):
        lab.exec(2, "touch", "/run/lab/zmcontrol-start-fail")

    def end(self, lab):
        lab.exec(2, "rm", "-f", "/run/lab/zmcontrol-start-fail")


STEPS = {"drbd": Promotion(), "filesystem": Mount(), "address": Address(),
         "zimbra": Suite()}


@pytest.mark.parametrize("step", STEPS)
def test_a_start_that_fails_on_one_node_ends_on_the_other(lab, mail, step):
    STEPS[step].begin(lab)
    try:
        force = ["--force"] if step == "filesystem" else []  # the preflight check finds that fault
        result = lab.zcsmgr(1, "move", "zimbra", "braavos", *force, check=False, timeout=180)
        assert result.returncode == 2
        lab.wait_active(1)
        mail.flows()
        assert lab.service(1)["nodes"][1]["barred"]
        assert not lab.facts(2)["primary"]
    finally:
        STEPS[step].end(lab)


def test_a_busy_mount_is_freed(lab):
    holder = subprocess.Popen(lab.command(1, ["sh", "-c", "cd /opt/zimbra/store && "
                                              "trap '' TERM; while :; do sleep 1; done"]))
    try:
        until("it holds the mount", lambda: lab.exec(
            1, "sh", "-c", "ls -l /proc/[0-9]*/cwd 2>/dev/null | grep -c zimbra/store",
            check=False).stdout.strip() not in ("", "0"))
        lab.zcsmgr(2, "move", "zimbra", "braavos")
        lab.wait_active(2)
    finally:
        holder.kill()
        holder.wait()


def move_that_cannot_stop(lab):
    """Orders it from the other node, without a preflight check; returns the operator's waiting command."""
    return subprocess.Popen(lab.command(2, ["zcsmgr", "move", "zimbra", "braavos", "--force"]),
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def expect_reset(lab, mover):
    """The node is reset; the service waits for proof, and is kept from that node afterwards."""
    lab.wait_reset(1)
    lab.wait_why(2, "WHY_CLEARANCE_MANUAL")
    assert not lab.facts(2)["primary"]
    lab.zcsmgr(2, "confirm-down", "astapor", "--yes", "--accept-loss")
    lab.wait_active(2)
    mover.wait(60)
    lab.boot(1)
    lab.wait_back(1)
    lab.wait_sync()
    codes = [record["code"] for record in lab.history(1)]
    assert {"STOP_FAILED", "STOP_TIMEOUT"} & set(codes)  # written before the reset
    assert codes.count("RESET_STOP") == codes.count("RESET") >= 1
    assert lab.service(2)["nodes"][0]["barred"]
    refused = lab.zcsmgr(2, "move", "zimbra", "astapor", check=False)
    assert refused.returncode == 1
    lab.zcsmgr(2, "cleanup", "zimbra")
    lab.zcsmgr(2, "move", "zimbra", "astapor")
    lab.wait_active(1)


SPARED = "corosync-copy"  # a name with which nobody of root's is ended


def hold_disk(lab):
    """By a private copy of the mount in another namespace: unmounted here, yet the disk is busy."""
    holder = subprocess.Popen(
        lab.command(1, ["unshare", "--mount", "--propagation", "private", "sh", "-ec",
                        f"cp /bin/sleep /run/lab/{SPARED}; cd /opt/zimbra; exec /run/lab/{SPARED} 1000"]))
    until("the copy is there", lambda: lab.pids(1, SPARED))
    return holder


def test_a_disk_that_stays_busy_costs_the_node_a_reset(lab):
    hold_disk(lab)
    expect_reset(lab, move_that_cannot_stop(lab))


def test_hanging_drbd_tools_cost_the_node_a_reset(lab):
    shadow(lab, 1, "drbdadm", '[ "$1" = secondary ] && while :; do sleep 1; done')
    expect_reset(lab, move_that_cannot_stop(lab))


def test_a_stop_that_comes_late_is_none_that_failed(lab):
    holder = hold_disk(lab)
    mover = move_that_cannot_stop(lab)
    until("only the disk is left", lambda: lab.facts(1)["primary"] and not lab.facts(1)["mounted"])
    lab.kill(1, SPARED)
    holder.wait()
    assert mover.wait(90) == 0
    lab.wait_active(2)
    assert lab.is_on(1)
    assert not lab.service(2)["nodes"][0]["barred"]

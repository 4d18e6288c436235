# SPDX-License-Identifier: GPL-2.0-or-later
"""Each alert of monitoring/ is raised by what it is about, and by nothing else. test_split_brain.py has
one more."""

import contextlib
import fcntl

import pytest

from support.lab.alarms import Watch
from support.lab.switch import switch

LAB = {"mode": "fencing"}


@pytest.fixture
def watch(lab, tmp_path):
    watch = Watch(lab, tmp_path)
    watch.sees_nothing()
    yield watch
    lab.restore()
    watch.sees_nothing()
    watch.judge()


@contextlib.contextmanager
def held_off(lab, *nodes):
    """Nobody can switch them on, so they stay as they are fenced."""
    with contextlib.ExitStack() as locks:
        for node in nodes:
            file = locks.enter_context(open(lab.node_path(node, "power.lock"), "w", encoding="ascii"))
            fcntl.flock(file, fcntl.LOCK_EX)
            lab.crash(node)
        yield


def test_a_node_is_lost(lab, watch):
    with held_off(lab, 2):
        watch.sees("NodeLost", "DaemonDown", "NobodyWouldTakeOver", "CopyNotCurrent", astapor=1,
                   braavos=None)


def test_all_nodes_are_lost(lab, watch):
    with held_off(lab, 1, 2):
        watch.sees("NobodyAnswers", "DaemonDown", astapor=None, braavos=None)


def test_the_active_node_is_lost_and_cannot_be_fenced(lab, watch):
    lab.bmc_unplug(1)
    lab.crash(1)
    watch.sees("NotServed", "NodeLost", "DaemonDown", astapor=None, braavos=2)


def test_a_daemon_is_down(lab, watch):
    lab.exec(2, "touch", "/run/lab/no-restart")
    lab.kill(2, "zcsmgrd")
    watch.sees("DaemonDown", "NobodyWouldTakeOver", astapor=1, braavos=2)


def test_a_node_is_left_in_standby(lab, watch):
    lab.zcsmgr(1, "standby", "braavos")
    watch.sees("NobodyWouldTakeOver", astapor=1, braavos=1)
    lab.zcsmgr(1, "online", "braavos")


def test_a_copy_is_left_behind(lab, watch):
    lab.cut("disk")
    lab.until("the link on that cable is down", lambda: lab.is_told(1, "Corosync link"))
    watch.sees("CopyNotCurrent", "LinkDown", "NobodyWouldTakeOver", astapor=1, braavos=1)


def test_clients_do_not_get_through(lab, watch):
    switch(lab, "lan1", "nomaster")
    try:
        watch.sees("InDoubt", astapor=1, braavos=1)
    finally:
        switch(lab, "lan1", "master", "lan")


def test_what_the_operator_stops_raises_no_alert(lab, watch):
    lab.zcsmgr(1, "stop", "zimbra")
    watch.sees_nothing()
    lab.zcsmgr(1, "start", "zimbra")

# SPDX-License-Identifier: GPL-2.0-or-later
"""A planned command ends with mail served: an obstacle refuses it, and a failed start is undone.
tests/sim/planned enumerates the cases, and test_preflight.py has all obstacles, without the daemon."""

import contextlib
import json

import pytest

from support.lab import obstacles
from support.lab.watched import NAMES, VIP

LAB = {"mode": "fencing"}
MOVE, STANDBY, RESTART = ("move", "zimbra", "braavos"), ("standby", "astapor"), ("restart", "zimbra")
CRASH_TEST = ("crash-test", "--yes", "--force")  # there, --force only accepts the lab's durability


@contextlib.contextmanager
def until_undone(lab, node, command, undo):
    lab.exec(node, *command.split())
    try:
        yield
    finally:
        lab.exec(node, *undo.split())


def duplicate_vip(lab):
    return obstacles.duplicate_vip(lab.client, VIP), "duplicate address"


def overlay(lab):
    return obstacles.overlay(obstacles.on_node(lab, 1), "/opt/zimbra"), "filesystem: an overlay"


def assert_refused(lab, node, command, cause):
    answer = lab.zcsmgr(node, "--json", *command, check=False)
    assert answer.returncode == 1, answer.stdout
    assert json.loads(answer.stdout)["code"] == "REFUSED_PREFLIGHT"
    assert cause in json.loads(answer.stdout)["text"]
    assert ("--force" in answer.stdout) == (command != CRASH_TEST)


@pytest.mark.parametrize("obstacle", [overlay, duplicate_vip])
def test_an_obstacle_refuses_every_command_without_an_interruption(lab, mail, obstacle):
    suite = lab.suite(1)
    condition, cause = obstacle(lab)
    with condition:
        for node, command in ((2, MOVE), (1, MOVE), (2, STANDBY), (2, RESTART), (2, CRASH_TEST)):
            assert_refused(lab, node, command, cause)
    assert lab.suite(1) == suite
    assert not lab.news(1, "STOPPING")
    assert obstacle is duplicate_vip or mail.failures() == 0  # the client is the second host
    lab.zcsmgr(2, *MOVE)


def test_an_obstacle_on_the_standby_refuses_a_move_but_no_restart(lab):
    with until_undone(lab, 2, "mv /opt/zimbra /opt/elsewhere", "mv /opt/elsewhere /opt/zimbra"):
        assert_refused(lab, 1, MOVE, "mkdir -p /opt/zimbra")
        assert_refused(lab, 1, STANDBY, "on braavos has failed")
        assert not lab.news(1, "STOPPING")
        lab.zcsmgr(1, *RESTART)


def test_a_frozen_file_system_is_named_although_the_check_cannot_end(lab):
    with until_undone(lab, 1, "fsfreeze -f /opt/zimbra", "fsfreeze -u /opt/zimbra"):
        assert_refused(lab, 2, MOVE, "fsfreeze -u /opt/zimbra")
    lab.until("the move is accepted", lambda: lab.zcsmgr(2, *MOVE, check=False).returncode == 0, pause=0.5)
    assert not lab.news(1, "RESET_STOP")


def assert_goes_back(lab, command, failing, cause):
    """The command is typed on the node that takes the service, which knows least of the failure."""
    other = 3 - failing
    answer = lab.zcsmgr(other, *command, check=False)
    assert answer.returncode == 2
    assert lab.service(other)["phase"] == "active" and lab.facts(other)["addresses"] == [VIP]
    text = " ".join(answer.stderr.split())
    assert f"It is active on {NAMES[other - 1]}. The cause: " in text and cause in text
    for node in lab.nodes:
        assert cause in " ".join(lab.zcsmgr(node, "why", check=False).stdout.split())
    assert len(lab.news(failing, "GOING_BACK")) == 1 and not lab.news(failing, "RESTART")
    assert not any(node["standby"] for node in lab.status(other)["nodes"])


@pytest.mark.parametrize("command, failing", [(MOVE, 2), (STANDBY, 2), (RESTART, 1)],
                         ids=("move", "standby", "restart"))
def test_a_failed_start_is_undone(lab, mail, command, failing):
    fault = "/run/lab/zmcontrol-start-fail"
    with until_undone(lab, failing, f"touch {fault}", f"rm {fault}"):
        assert_goes_back(lab, command, failing, f"resource zimbra failed to start on {NAMES[failing - 1]}")
    mail.flows()
    lab.zcsmgr(1, "cleanup", "zimbra")
    lab.zcsmgr(1, "move", "zimbra", NAMES[failing - 1])


def test_a_forced_move_returns_to_a_duplicate_vip(lab):
    with obstacles.duplicate_vip(lab.client, VIP):
        assert_goes_back(lab, (*MOVE, "--force"), 2, "duplicate address")

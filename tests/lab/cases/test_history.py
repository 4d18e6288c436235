# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr history` states an outage as the test's own clock has measured it."""

import json
import os
import time

import pytest
from pytest import approx

from support.lab.cluster import NAMES
from support.lab.daemons import restart_daemon

LAB = {"mode": "fencing"}
TOLERANCE_S = 2  # a heartbeat's interval, and the test's own commands


@pytest.fixture
def dead_bmcs(lab):
    open(lab.path("bmc-fail"), "w", encoding="ascii").close()
    yield
    os.unlink(lab.path("bmc-fail"))


def shown(lab, node):
    return " ".join(lab.zcsmgr(node, "history").stdout.split())


def last_outage(lab, node):
    events = json.loads(lab.zcsmgr(node, "--json", "history").stdout)
    return [event for event in events if event["code"].startswith("OUTAGE")][-1]


def began(outage):
    return outage["time"] - outage["number"] / 1000


def ended(lab, node):
    lab.until("the outage has ended", lambda: last_outage(lab, node)["code"] == "OUTAGE_ENDED")
    return last_outage(lab, node)


def test_a_blocked_failover_is_an_open_outage_from_the_loss_of_power(lab, dead_bmcs):
    lab.crash(1)
    lost = time.time()
    lab.wait_why(2, "WHY_CLEARANCE_BLOCKED")
    assert "astapor: device answer" not in " ".join(lab.zcsmgr(2, "status", check=False).stdout.split())
    lab.zcsmgr(2, "cleanup", "zimbra")
    assert "the outage is still open" in shown(lab, 2)
    lab.zcsmgr(2, "confirm-down", "astapor", "--yes")
    lab.wait_active(2)
    outage = ended(lab, 2)
    assert began(outage) == approx(lost, abs=TOLERANCE_S) and "bound" not in outage
    assert shown(lab, 2).startswith("zimbra: failover to braavos")
    assert "0.0 s last heartbeat from astapor" in shown(lab, 2)


def fail_everywhere(lab):
    """Returns when the first failure was logged."""
    for node in lab.nodes:
        lab.exec(node, "touch", "/run/lab/zmcontrol-start-fail")
    lab.kill(1, "master")
    lab.until("it has failed on both nodes",
              lambda: any(lab.news(node, "RETRY_LATER") for node in lab.nodes), 120, 0.5)
    return lab.news(1, "RESOURCE_FAILED")[0]["time"]


def repair(lab):
    for node in lab.nodes:
        lab.exec(node, "rm", "/run/lab/zmcontrol-start-fail")
    lab.zcsmgr(1, "cleanup", "zimbra")
    return lab.wait_holder()


def test_after_failed_starts_both_nodes_state_the_same_outage(lab):
    failed = fail_everywhere(lab)
    for node in lab.nodes:
        assert "the outage is still open: not served for" in shown(lab, node)
    holder = repair(lab)
    first, second = (ended(lab, node) for node in lab.nodes)
    assert began(first) <= failed + 0.1
    assert began(second) == approx(began(first), abs=1)
    assert second["number"] == approx(first["number"], abs=1000)
    assert first["about"] == second["about"] == NAMES[holder - 1]
    assert "zimbra: resource zimbra failed" in shown(lab, 1)


def test_frozen_writes_are_an_open_outage_that_outlasts_the_daemon(lab, mail, dead_bmcs):
    lab.crash(2)
    lost = time.time()
    lab.wait_why(1, "WHY_SUSPENDED")
    assert "the outage is still open: not served for" in shown(lab, 1)
    logged = f'"boot_ms":{last_outage(lab, 1)["boot_ms"]},.*"OUTAGE"'
    lab.until("the event is in the file", lambda: lab.exec(
        1, "grep", logged, "/var/lib/zcsmgr/journal.jsonl", check=False).stdout)
    restart_daemon(lab, 1)
    lab.wait_why(1, "WHY_SUSPENDED_ABSENT")
    lab.wait_active(1)
    assert "the outage is still open: not served for at most" in shown(lab, 1)
    lab.zcsmgr(1, "confirm-down", "braavos", "--yes")
    mail.flows()
    assert began(ended(lab, 1)) == approx(lost, abs=TOLERANCE_S)
    assert "zimbra: served again by astapor after at most" in shown(lab, 1)


def test_a_start_in_two_steps_is_one_outage_on_the_standby_too(lab):
    lab.zcsmgr(2, "stop", "zimbra")
    lab.zcsmgr(2, "start", "zimbra", "--until", "address", "--on", "astapor")
    lab.mark()
    lab.zcsmgr(2, "start", "zimbra")
    first, second = (ended(lab, node) for node in lab.nodes)
    assert len(lab.news(2, "OUTAGE_ENDED")) == 1
    assert second["number"] == approx(first["number"], abs=1000)


def test_a_restart_of_either_daemon_is_no_outage(lab):
    before = [shown(lab, node) for node in lab.nodes]
    for node in lab.nodes:
        restart_daemon(lab, node)
        lab.wait_back(node)
        lab.wait_active(1, seen_from=2)
    assert [shown(lab, node) for node in lab.nodes] == before

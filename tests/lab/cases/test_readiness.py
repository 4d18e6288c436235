# SPDX-License-Identifier: GPL-2.0-or-later
"""One answer to "would failover work now?" on every node, and an alert for every problem."""

import os
import signal
from collections.abc import Iterator

import pytest

from support.lab.cluster import Cluster, write
from support.lab.stage import own_cluster
from support.lab.telling import CONF, Told, telling
from support.waiting import until

LAB = {"mode": "fencing"}


@pytest.fixture
def told(lab: Cluster) -> Iterator[Told]:
    """The reload starts new monitors, which would bring up a disk that a test has just taken down."""
    before = {node: set(lab.drbd_streams(node)) for node in lab.nodes}
    with telling(lab) as hook:
        until("the new monitors follow DRBD",
              lambda: all(set(lab.drbd_streams(node)) - before[node] for node in lab.nodes))
        yield hook


def wait_answer(lab: Cluster, code: str | None) -> None:
    """Both nodes name that reason against a failover; None: both say that it would work."""
    def says(node: int) -> bool:
        answer = lab.service(node)["failover"]
        return code in [reason["code"] for reason in answer["reasons"]] if code else answer["ready"]

    for node in lab.nodes:
        until(f"node {node} answers {code}", lambda: says(node))
        assert f'takeover_ready{{service="zimbra"}} {int(not code)}' in lab.zcsmgr(node, "metrics").stdout


def delivered(told: Told) -> list[dict]:
    return told.by(1) + told.by(2)


def test_a_standby_that_cannot_fence_is_not_ready_until_check_finds_it_fixed(lab: Cluster) -> None:
    write(lab.path("bmc-fail"), "astapor")
    lab.zcsmgr(1, "reload")
    wait_answer(lab, "WHY_CANNOT_FENCE")
    assert lab.zcsmgr(1, "status", check=False).returncode == 1
    refused = lab.zcsmgr(2, "crash-test", "--yes", check=False)
    assert refused.returncode == 1 and "braavos cannot fence astapor" in refused.stderr
    os.unlink(lab.path("bmc-fail"))
    lab.zcsmgr(1, "check", check=False)
    wait_answer(lab, None)


def test_a_standby_without_carrier_is_not_ready(lab: Cluster) -> None:
    lab.unplug(2, "lan")
    wait_answer(lab, "WHY_CARRIER")
    lab.plug(2)
    wait_answer(lab, None)


def test_a_standby_with_a_read_only_state_directory_is_not_ready(lab: Cluster) -> None:
    lab.exec(2, "mount", "-o", "bind,ro", "/var/lib/zcsmgr", "/var/lib/zcsmgr")
    try:
        wait_answer(lab, "WHY_STATE_DIRECTORY")
    finally:
        lab.exec(2, "umount", "--lazy", "/var/lib/zcsmgr")
    wait_answer(lab, None)


def test_a_move_to_a_node_without_the_mount_point_stops_nothing(lab: Cluster) -> None:
    suite = lab.suite(1)
    lab.exec(2, "mv", "/opt/zimbra", "/opt/elsewhere")
    try:
        lab.zcsmgr(1, "check", check=False)
        wait_answer(lab, "TAKEOVER_IN_DOUBT")
        for command in ("move", "zimbra", "braavos"), ("move", "zimbra"), ("standby", "astapor"):
            refused = lab.zcsmgr(1, *command, check=False)
            assert refused.returncode == 1
            assert "zimbra/filesystem on braavos" in " ".join(refused.stderr.split())
        assert lab.suite(1) == suite
    finally:
        lab.exec(2, "mv", "/opt/elsewhere", "/opt/zimbra")
        lab.zcsmgr(1, "check", check=False)
    lab.zcsmgr(1, "move", "zimbra", "braavos")


def test_a_detached_disk_on_the_standby_alerts_once_and_so_does_its_repair(lab: Cluster, told: Told) -> None:
    def alerts(code: str) -> list[str]:
        return [event["level"] for event in delivered(told)
                if (event["code"], event.get("problem"), event.get("about")) == (code, "WHY_DISK", "braavos")]

    lab.exec(2, "drbdadm", "detach", "optzimbra")
    until("the disk is reported", lambda: alerts("PROBLEM"))
    lab.exec(2, "drbdadm", "attach", "optzimbra")
    until("its repair is reported", lambda: alerts("PROBLEM_ENDED"))
    assert alerts("PROBLEM") == alerts("PROBLEM_ENDED") == ["warning"]


def test_planned_work_alerts_nobody(lab: Cluster) -> None:
    """A move, a reboot of the standby, and a restart of each daemon."""
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.kill(1, "zcsmgrd", signal.SIGTERM)
    until("the daemon has ended", lambda: not lab.pids(1, "zcsmgrd"))
    lab.exec(1, "drbdadm", "down", "optzimbra")
    lab.crash(1)
    until("the absence is logged", lambda: lab.news(2, "PROBLEM"))
    lab.switch_on(1)
    lab.wait_back(1)
    lab.wait_sync()
    until("its end is logged", lambda: lab.news(2, "PROBLEM_ENDED"))
    for node in lab.nodes:
        lab.kill(node, "zcsmgrd", signal.SIGUSR1)
        until("the daemon has ended", lambda: not lab.pids(node, "zcsmgrd"))
        lab.start_daemon(node)
        lab.wait_settled()
    assert [event["text"] for node in lab.nodes for event in lab.news(node)
            if event["level"] in ("warning", "error") and event["code"] != "SLEPT"] == []


@own_cluster("no-fence-agents")
def test_a_dead_active_node_in_manual_mode_is_an_error(lab: Cluster) -> None:
    for node in lab.nodes:
        lab.put(node, CONF, lab.zcsmgr_conf().split("fencing = (")[0])
    lab.zcsmgr(1, "reload")
    wait_answer(lab, "WHY_NO_FENCING")
    lab.crash(1)
    problem = until("it is logged", lambda: [event for event in lab.news(2, "PROBLEM")
                                             if event["problem"] == "WHY_UNSEEN"])
    assert [event["level"] for event in problem] == ["error"]
    lost, = lab.news(2, "NODE_LOST")
    assert lost["number"] >= 1000  # it was last heard at least Corosync's token earlier
    lab.zcsmgr(2, "confirm-down", "astapor", "--yes", "--accept-loss")
    lab.wait_active(2)
    assert "last heartbeat from astapor" in lab.zcsmgr(2, "history").stdout

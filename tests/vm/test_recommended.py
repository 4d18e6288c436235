# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation on real kernels: fence agents, a quorum device under Debian's unit, and
watchdogs, with the times of conf/."""

import time

import pytest

from support.lab.watched import NAMES
from support.vm.machines import Machines

LAB = {"mode": "recommended"}
STALL_S = 25


class TwoProcessors(Machines):
    # As docs/virtual-machines.md requires. Corosync runs at real-time priority, and can occupy a single
    # processor for minutes after both nodes have started it at once.
    PROCESSORS = "2"


@pytest.fixture(scope="module")
def kind():
    """Machines of its own: those that the other tests share have no third vote."""
    return TwoProcessors


@pytest.fixture
def active(lab):
    node = lab.wait_holder()
    lab.until("a failover is possible", lambda: lab.service(node)["failover"]["ready"])
    return node


def test_the_active_node_loses_power_in_a_burst_of_mail(lab, active, passive, burst):
    lab.crash(active)
    burst.calm()
    lab.wait_active(passive)
    burst.flows()
    codes = [record["code"] for record in lab.news(passive)]  # in order: their times may be equal
    assert codes.index("FENCED") < codes.index("ACQUIRED")
    assert [event["number"] for event in lab.news(passive, "FENCE_PEER_ANSWERED")] == [7]
    lab.wait_powered_on(active)
    lab.wait_back(active)
    assert lab.service(active)["holder"] == NAMES[passive - 1]
    assert not lab.facts(active)["primary"]


def test_a_paused_active_node_is_neither_fenced_nor_restarted(lab, active, mail):
    servers, boots = lab.suite(active), [lab.boot_id(node) for node in lab.nodes]
    lab.freeze(active)
    time.sleep(STALL_S)
    lab.thaw(active)
    mail.flows()
    lab.wait_settled()
    lab.wait_sync()
    assert lab.suite(active) == servers
    assert [lab.boot_id(node) for node in lab.nodes] == boots


def test_a_crash_of_corosync_on_both_nodes_restarts_nothing(lab, active, mail):
    servers = lab.suite(active)
    killed = {node: lab.kill(node, "corosync") for node in lab.nodes}
    for node in lab.nodes:
        lab.until("systemd has restarted Corosync",
                  lambda node=node: lab.pids(node, "corosync") not in ([], killed[node]))
        lab.until("the quorum device votes", lambda node=node: "Total votes:      3" in
                  lab.exec(node, "corosync-quorumtool", "-s", check=False).stdout)
    lab.wait_settled()
    mail.flows()
    assert lab.suite(active) == servers


def test_a_hung_active_node_is_fenced(lab, active, passive, mail):
    lab.freeze(active)
    lab.wait_active(passive)
    mail.flows()
    assert lab.news(passive, "CLEARED_FENCED")
    lab.wait_back(active)

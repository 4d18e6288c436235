# SPDX-License-Identifier: GPL-2.0-or-later
"""Corosync's process group lists a second process of a node, as it does after a sync that was aborted."""

import subprocess

import pytest

from support.lab.cluster import BUILD
from support.lab.daemons import restart_daemon
from support.lab.watched import NAMES

LAB = {"mode": "fencing"}


@pytest.mark.parametrize("node", [1, 2], ids=["active", "standby"])
def test_a_silent_member_with_a_lower_pid_does_not_hide_the_daemon(lab, mail, node):
    def wait_members(count):
        lab.until(f"the group has {count} members", lambda: all(
            (views := lab.news(one, "VIEW")) and views[-1]["number"] == count for one in lab.nodes))

    command = lab.command(node, [f"{BUILD}/bin/cluster_probe"])
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL):
        wait_members(3)
        restart_daemon(lab, node)
        lab.wait_back(node)
        assert int(lab.pids(node, "cluster_probe")[0]) < int(lab.pids(node, "zcsmgrd")[0])
        lab.until("failover is ready",
                  lambda: all(lab.service(one)["failover"]["ready"] for one in lab.nodes))
        lab.zcsmgr(1, "move", "zimbra", NAMES[1])
        lab.mark()
    wait_members(2)
    assert [event for one in lab.nodes for event in lab.news(one, "NODE_PROCDOWN")] == []

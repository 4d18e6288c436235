# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster with two quorum hosts, and waits for their votes."""

import os
import re

import pytest

from support.lab import qnetd
from support.lab.cluster import PACKAGES, Cluster
from support.waiting import until


def votes(lab, node):
    """How many corosync counts there."""
    text = lab.exec(node, "corosync-quorumtool", "-s", check=False).stdout
    return next((int(line.split()[2]) for line in text.splitlines()
                 if line.startswith("Total votes:")), 0)


def wait_votes(lab, number):
    until(f"every node counts {number} votes",
          lambda: all(votes(lab, node) == number for node in lab.nodes), 40, 0.2)


OLD, NEW = qnetd.ADDRESS, "10.77.3.10"


class TwoServers(Cluster):
    def start_qnetd(self):
        super().start_qnetd()
        self.add_machine("new", "vote", NEW + "/24")
        os.mkdir(self.path("new"))
        self._start_outside("new-qnetd", ["nsenter", f"--net=/proc/{self.holder('new')}/ns/net",
                                          *qnetd.server(PACKAGES, self.path("new"))])


@pytest.fixture(scope="module")
def kind():
    return TwoServers


def warning(lab, node):
    return next((one["text"] for one in (lab.status(node) or {"attention": []})["attention"]
                 if "the same quorum host" in one["text"]), None)


def connected_to(lab, node):
    """By the kernel's account."""
    return re.findall(r"(\S+):5403\b", lab.exec(node, "ss", "-Htn", "state", "established").stdout)


def wait_ready(lab, address):
    until(f"both nodes use {address}",
          lambda: all(connected_to(lab, node) == [address] for node in lab.nodes))
    until("both daemons know that", lambda: all(
        (one["quorum_server"] or "").startswith(f"{address} ") for node in lab.nodes
        for one in lab.status(node)["nodes"]), pause=0.2)
    until("failover is ready", lambda: all(lab.service(node)["failover"]["ready"] and not warning(lab, node)
                                           for node in lab.nodes), 40, 0.5)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation, with the times of conf/, is upgraded from the previous release while mail
flows. Clients notice nothing, and no replica is taken for one that was rolled back."""

import re

import pytest

from support.lab.cgroups import read
from support.lab.releases import RELEASED, VERSIONS, cluster, released, upgrade  # noqa: F401
from support.lab.shipped import RECOMMENDED
from support.waiting import until

LAB = RECOMMENDED
SOAK_S = 25  # long enough for each node to store and announce two stamps
BLOCK_BYTES = 4096


@pytest.fixture(scope="module")
def commit():
    return list(RELEASED)[-1]


class DrbdLog:
    """What DRBD logs on both nodes from now on."""

    def __init__(self, lab):
        self.paths = [lab.node_path(node, "drbd.log") for node in lab.nodes]
        self.starts = [len(read(path)) for path in self.paths]

    def text(self):
        return "".join(read(path)[start:] for path, start in zip(self.paths, self.starts))

    def resynced_bytes(self):
        return [int(blocks) * BLOCK_BYTES for blocks in re.findall(r"will send (\d+) blocks", self.text())]


def wait_ready(lab):
    until("both nodes are ready for a failover",
          lambda: all(lab.service(node)["failover"]["ready"] for node in lab.nodes), 60, 0.2)


def soak(lab, mail):
    wanted = mail.acknowledged() + SOAK_S * lab.MAILS_A_SECOND
    until("mail keeps flowing", lambda: mail.acknowledged() >= wanted, 8 * SOAK_S, 0.5)
    wait_ready(lab)


def test_the_upgrade_interrupts_nothing_and_causes_no_full_resync(cluster, mail):
    lab = cluster
    wait_ready(lab)
    log, suite, failures = DrbdLog(lab), lab.suite(1), mail.failures()
    for node in (2, 1):
        upgrade(lab, node)
        soak(lab, mail)
    assert [lab.status(node)["protocol"] for node in lab.nodes] == 2 * [max(VERSIONS)]
    assert mail.failures() == failures
    assert lab.suite(1) == suite
    assert log.text() == "", "DRBD has changed its state"

    # The first reconnection after the upgrade is the first time that the nodes compare their stamps.
    lab.crash(2)
    mail.flows(60)
    lab.switch_on(2)
    lab.wait_back(2)
    until("DRBD has resynced", log.resynced_bytes, 60)
    wait_ready(lab)
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    mail.flows()
    assert sum(log.resynced_bytes()) < lab.DISK_MB * 2**20 / 2
    assert not any(lab.news(node, code) for node in lab.nodes
                   for code in ("NODE_ROLLED_BACK", "REPLICA_DISTRUSTED"))

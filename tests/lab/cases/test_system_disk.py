# SPDX-License-Identifier: GPL-2.0-or-later
"""The file system that holds the state of zcsmgr and Corosync fails on the active node."""

from support.lab.cluster import Cluster
from support.lab.witness import Witness


def test_the_service_leaves_a_read_only_system_disk(lab: Cluster, mail: Witness) -> None:
    # As ext4 does after an I/O error.
    lab.exec(1, "mount", "-o", "remount,abort", "/var/lib/zcsmgr")
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert len(lab.news(1, "STORE_MOVE")) == 1
    assert "WHY_STORE" in lab.why(1) and "WHY_STORE" in lab.why(2)
    refused = lab.zcsmgr(2, "move", "zimbra", "astapor", check=False)
    assert refused.returncode == 1 and "cannot run it now" in refused.stdout + refused.stderr

    suite = lab.suite(2)
    lab.crash(1)
    lab.boot(1)
    lab.wait_back(1)
    lab.wait_sync()
    assert lab.suite(2) == suite

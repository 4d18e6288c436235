# SPDX-License-Identifier: GPL-2.0-or-later
"""The daemon follows a reload of corosync.conf."""

import shipped

LAB = {"mode": "third-vote", "token": shipped.TOKEN_MS, "lease": 10, "qdevice": shipped.QDEVICE}
LONGER_S = 30


def test_the_lease_follows_the_sync_timeout_of_the_quorum_device(lab):
    def lease_left_s():
        return lab.status(1)["lease_left_s"] or 0

    assert lab.until("the active node has a lease", lease_left_s) < LONGER_S
    conf = lab.corosync_conf().replace(f"sync_timeout: {shipped.QDEVICE_SYNC_MS}",
                                       f"sync_timeout: {LONGER_S * 1000}")
    for node in lab.nodes:
        lab.put(node, "/etc/corosync/corosync.conf", conf)
    lab.exec(1, "corosync-cfgtool", "-R")
    lab.until("the lease outlasts the new sync_timeout", lambda: lease_left_s() > LONGER_S)

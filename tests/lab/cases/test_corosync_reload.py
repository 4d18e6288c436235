# SPDX-License-Identifier: GPL-2.0-or-later
"""The daemon follows a reload of corosync.conf, and knows what the running programs have not loaded."""

import json

import pytest

from support.lab import shipped
from support.lab.by_hand import type_on
from support.manual import advice

LAB = {"mode": "third-vote", "token": shipped.TOKEN_MS, "lease": 10, "qdevice": shipped.QDEVICE}
LONGER_S = 30


def reload(lab, conf, nodes=(1, 2)):
    for node in nodes:
        lab.put(node, "/etc/corosync/corosync.conf", conf)
    lab.exec(1, "corosync-cfgtool", "-R")


def doubts(lab):
    """The findings of a check about the premises of the proofs."""
    return [one["text"] for one in json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
            if one.get("risk") == "proof"]


def test_the_lease_follows_the_sync_timeout_of_the_quorum_device(lab):
    def lease_left_s():
        return lab.status(1)["lease_left_s"] or 0

    def restart_as_advised():
        found = doubts(lab)
        assert len(found) == 2 and lab.is_told(1, "braavos has not loaded the new quorum.device.sync_timeout")
        for node in lab.nodes:
            type_on(lab, node, advice.script(found[0]))
        lab.until("failover is ready", lambda: lab.service(1)["failover"]["ready"], pause=0.5)

    assert lab.until("the active node has a lease", lease_left_s) < LONGER_S
    reload(lab, lab.corosync_conf().replace(f"sync_timeout: {shipped.QDEVICE_SYNC_MS}",
                                            f"sync_timeout: {LONGER_S * 1000}"))
    lab.until("the lease outlasts the new sync_timeout", lambda: lease_left_s() > LONGER_S)
    restart_as_advised()
    lab.until("both clients have loaded it", lambda: not doubts(lab))

    reload(lab, lab.corosync_conf())
    old = lab.kill(1, "zcsmgrd")  # a new daemon has no longer lease left over
    lab.until("a new daemon runs", lambda: lab.pids(1, "zcsmgrd") not in ([], old))
    lab.wait_back(1)
    lab.until("the lease outlasts the loaded sync_timeout", lambda: lease_left_s() > LONGER_S)
    restart_as_advised()
    lab.until("both clients have loaded it", lambda: not doubts(lab))
    assert not lab.is_told(1, "has not loaded")


@pytest.mark.parametrize("old, new, nodes, text", [
    ("host: 10.77.3.9", "host: 10.77.3.9\nport: 5404", (1, 2), "not loaded the new quorum.device.net.host"),
    ("ffsplit", "lms", (1, 2), "has not loaded the new quorum.device.net.algorithm"),
    ("tls: off", "tls: off\ntie_breaker: 2", (1, 2), "has not loaded the new quorum.device.net.tie_breaker"),
    (f"token: {shipped.TOKEN_MS}", "token: 1500", (2,), "token is 1000 on astapor, but 1500 on braavos"),
], ids=["port", "algorithm", "tie_breaker", "token"])
def test_a_setting_that_is_not_in_force_everywhere_is_a_warning(lab, old, new, nodes, text):
    reload(lab, lab.corosync_conf().replace(old, new), nodes)
    for node in lab.nodes:  # the files are equal again
        lab.put(node, "/etc/corosync/corosync.conf", lab.corosync_conf())
    assert any(text in one for one in doubts(lab))
    assert all(lab.is_told(node, text) for node in lab.nodes)
    lab.exec(1, "corosync-cfgtool", "-R")
    assert not doubts(lab) and not lab.is_told(1, text)

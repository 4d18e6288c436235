# SPDX-License-Identifier: GPL-2.0-or-later
"""With `gateway` set, the nodes probe the gateway and each other on the clients' network."""

import json
import time

from support.lab.cluster import Cluster
from support.lab.witness import Witness

LAB = {"mode": "fencing", "token": 1000, "gateway": True}
CARRIER_GRACE_S = 10
FENCING_DELAY_S = 21


def wait_until_peer_answers(lab: Cluster, node: int, address: str) -> None:
    lab.until("the peer answers", lambda: any(
        record["code"] == "PEER_PROBE_OK" and address in record["text"]
        for record in lab.history(node)))


def test_each_node_learns_where_its_peer_answers(lab: Cluster) -> None:
    wait_until_peer_answers(lab, 1, "172.17.18.192")
    wait_until_peer_answers(lab, 2, "172.17.18.191")
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
    for node in ("astapor", "braavos"):
        assert any(one.get("node") == node and one["text"] == "172.17.18.1 answers on eth0"
                   for one in findings)


def test_the_service_moves_only_to_a_node_that_reaches_the_gateway(lab: Cluster,
                                                                   mail: Witness) -> None:
    before = lab.suite(1)
    lab.gateway_cut(1)
    time.sleep(1)  # so that the active node is usually the first to notice
    lab.gateway_cut(2)
    for node in lab.nodes:
        lab.until("the gateway is lost", lambda n=node: lab.news(n, "GATEWAY_LOST"))
    time.sleep(CARRIER_GRACE_S + 2)  # nothing may happen
    assert lab.suite(1) == before
    assert not lab.news(2, "ACQUIRED")
    assert not lab.news(1, "OUTAGE") and not lab.news(2, "OUTAGE")

    lab.gateway_heal(2)
    lab.wait_active(2)
    mail.flows()
    waited = lab.news(2, "ACQUIRED")[0]["time"] - lab.news(2, "GATEWAY_OK")[0]["time"]
    assert waited >= CARRIER_GRACE_S - 1
    outage = lab.until("the outage has ended", lambda: lab.news(2, "OUTAGE_ENDED"))[0]
    assert (CARRIER_GRACE_S - 1) * 1000 <= outage["number"] <= (waited + CARRIER_GRACE_S) * 1000
    assert not lab.news(1, "FENCING") and not lab.news(2, "FENCING")
    lab.gateway_heal(1)
    lab.until("the gateway is back", lambda: lab.news(1, "GATEWAY_OK"))


def test_an_active_node_that_hangs_is_fenced_without_the_delay(lab: Cluster, mail: Witness) -> None:
    wait_until_peer_answers(lab, 2, "172.17.18.191")
    lab.hang(1)
    hung = time.time()
    lab.wait_active(2)
    mail.flows()
    # Without the gateway the power-off only begins after the delay.
    assert lab.news(2, "FENCED")[0]["time"] - hung < FENCING_DELAY_S
    lab.wait_back(1)

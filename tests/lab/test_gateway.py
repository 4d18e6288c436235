# SPDX-License-Identifier: GPL-2.0-or-later
"""With `gateway` set, the nodes probe the gateway and each other on the clients' network."""

from cluster import Cluster

LAB = {"mode": "fencing", "token": 1000, "gateway": True}


def test_each_node_learns_where_its_peer_answers(lab: Cluster) -> None:
    for node, address in ((1, "172.17.18.192"), (2, "172.17.18.191")):
        lab.until("the peer answers",
                  lambda n=node, a=address: any(
                      record["code"] == "PEER_PROBE_OK" and a in record["text"]
                      for record in lab.history(n)))

# SPDX-License-Identifier: GPL-2.0-or-later
"""No client gets through to the service, though all cables are in order."""

from support.lab.cluster import Cluster
from support.lab.switch import switch


def test_an_uplink_that_is_lost_stands_in_the_status_of_both_nodes(lab: Cluster) -> None:
    before = lab.suite(1)
    switch(lab, "lan1", "nomaster")
    try:
        for node in lab.nodes:
            lab.until("it is told", lambda n=node: lab.is_told(n, "braavos gets no answer"), 120)
            assert lab.is_told(node, "uplink behind eth0")
            assert lab.service(node)["users"]["state"] == "in doubt"
    finally:
        switch(lab, "lan1", "master", "lan")
    lab.until("it is over", lambda: lab.news(1, "ADDRESS_FINE"), 60)
    assert lab.service(2)["users"]["state"] == "served"
    assert lab.suite(1) == before
    assert not lab.news(2, "ACQUIRED"), "no takeover follows from it"

# SPDX-License-Identifier: GPL-2.0-or-later
"""A restart of the network deletes the VIP's bridge, and creates it again."""

import time

import pytest

from support.lab.reloading import reload_with
from support.lab.stage import reset

GRACE_S = 20
LAB = {"mode": "fencing", "carrier_grace": GRACE_S}


def create_bridge(lab, node):
    lab.exec(node, "sh", "-ec", f"""
        ip address flush dev eth0
        ip link add br0 address "$(cat /sys/class/net/eth0/address)" type bridge
        ip link set eth0 master br0; ip address add 172.17.18.19{node}/24 dev br0; ip link set br0 up""")


@pytest.fixture(scope="module", autouse=True)
def bridges(built):
    reset(built, home=True)
    built.zcsmgr(1, "stop", "zimbra")
    for node in built.nodes:
        create_bridge(built, node)
    reload_with(built, built.zcsmgr_conf().replace('"eth0"', '"br0"'))


@pytest.mark.parametrize("before", ["true", "ip address flush dev br0"], ids=["networkd", "ifdown"])
def test_the_vip_returns_with_its_interface(lab, mail, before):
    servers = lab.suite(1)
    lab.exec(1, "sh", "-c", f"{before}; ip link delete br0")
    lab.wait_why(1, "WHY_CARRIER")
    time.sleep(7)  # longer than a start waits for a carrier
    create_bridge(lab, 1)
    mail.flows()
    assert lab.suite(1) == servers and not lab.news(1, "STOPPING") and not lab.news(1, "BARRED")
    lab.until("failover is ready", lambda: lab.service(1)["failover"]["ready"])


def test_the_service_moves_after_the_grace_if_the_interface_stays_away(lab, mail):
    lab.exec(1, "ip", "link", "delete", "br0")
    lab.wait_active(2)
    lost, moved = lab.news(1, "CARRIER_LOST")[0], lab.news(1, "STOPPING")[0]
    assert moved["time"] - lost["time"] >= GRACE_S - 1 and not lab.news(1, "BARRED")
    create_bridge(lab, 1)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A switch answers for the VIP from its cache, with the MAC address of the former active node."""

from support.lab import obstacles
from support.lab.watched import VIP


def test_the_service_moves_there_and_back(lab):
    with obstacles.answering_switch(obstacles.on_switch(lab), VIP):
        for node, name in ((2, "braavos"), (1, "astapor")):
            lab.kill(node, "zcsmgrd")  # the new daemon must learn the addresses too
            lab.wait_back(node)
            lab.wait_sync("zimbra")
            lab.zcsmgr(1, "move", "zimbra", name, "--timeout", "20")
            lab.wait_active(node)
            assert not lab.is_told(node, "duplicate address")


def test_the_preflight_of_a_healthy_pair_passes(lab, mail):  # noqa: ARG001
    macs = {node: lab.exec(node, "ip", "-brief", "link", "show", "eth0").stdout.split()[2] for node in (1, 2)}
    lab.exec(1, "zcsmgr-resource", "preflight", "zimbra", "--peer-macs", macs[2], "--active")
    lab.exec(2, "zcsmgr-resource", "preflight", "zimbra", "--peer-macs", macs[1])

# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes in a machine room: each of them lives on for seconds after its management board has
said yes, so that it can still give the other's board an order. And the boards are lost together with
the links, and back together with them."""

import subprocess
import time

import pytest

from support.lab.cluster import NAMES, VIP_PINNED, read, write
from support.lab.reloading import exchange_heartbeats, reloaded
from support.waiting import until

LAB = {"mode": "fencing", "token": 1000}  # the shorter, the sooner the second node gives its order


def test_a_board_obeys_later_although_the_sender_is_dead(lab):
    """As all below relies on."""
    order = f"action=off\nip={lab.path('bmc.sock')}\nplug=braavos\n"
    with subprocess.Popen(lab.command(1, ["fence_lab"]), stdin=subprocess.PIPE, text=True) as agent:
        agent.stdin.write(order)
        agent.stdin.close()
        until("it is accepted", lambda: "off braavos -> accepted" in read(lab.path("bmc.log")))
        lab.crash(1)
    assert lab.is_on(2)
    until("it is carried out", lambda: not lab.is_on(2))


def wait_off_and_on(lab, passive, active):
    """The passive node loses its power and has it again, and the other one sees to that."""
    before = lab.init_pid(passive)
    lab.until("the passive node is switched off and on again, or the active one off",
              lambda: lab.init_pid(passive) not in (None, before) or not lab.is_on(active), 90)
    assert lab.is_on(active), "the node that has the service was switched off"


@pytest.mark.parametrize("seconds", (4, 8))
def test_of_two_healthy_nodes_that_lose_each_other_one_survives(lab, mail, active, passive, seconds):
    lab.set_boards(seconds)
    before = lab.suite(active)
    lab.cut()
    wait_off_and_on(lab, passive, active)
    lab.heal()
    lab.wait_back(passive)
    mail.flows()
    assert lab.suite(active) == before


def agents(lab):
    """The calls under way on each node."""
    return [set(lab.exec(node, "pgrep", "-x", "fence_lab", check=False).stdout.split())
            for node in lab.nodes]


def test_the_switch_behind_all_links_and_boards_restarts(lab, mail, active, passive):
    before = lab.suite(active)
    lab.network_off()
    lab.until("they have lost each other",
              lambda: all(lab.news(node, "NODE_LOST") for node in lab.nodes))
    earlier = agents(lab)
    lab.until("each one waits for the other one's board",
              lambda: all(now - old for now, old in zip(agents(lab), earlier)), 120)
    lab.network_on()
    time.sleep(2 * lab.options["board_s"])  # what the boards accept at once is done by then
    assert lab.is_on(active), "the node that has the service was switched off"
    lab.wait_powered_on(passive)
    lab.wait_back(passive)
    mail.flows()
    assert lab.suite(active) == before


def test_a_bmc_that_always_answers_slowly_does_not_prevent_failover(lab, mail, active, passive):
    """If a slow agent counted as an outage of the BMC, the standby would wait for four more fencing
    delays."""
    lab.set_boards(1)
    write(lab.path("bmc-slow"), "3.2")
    lab.freeze(active)
    lab.wait_active(passive, seconds=80)
    mail.flows()


def power_offs(lab):
    """How many requests to power off each node's BMC has accepted."""
    log = read(lab.path("bmc.log"))
    return [log.count(f"off {NAMES[node - 1]} -> accepted") for node in lab.nodes]


def test_with_a_pinned_service_exactly_one_node_survives_a_partition(lab, mail):
    """Each node runs one service, and only astapor may run its own. Both must count that service,
    or each would rank itself first."""
    pinned = f"""{{ name = "pinned"; nodes = [ "astapor" ];
  stack = ( {{ type = "address"; ip = "{VIP_PINNED}/24"; interface = "eth0"; }} ); }},"""
    lab.set_boards(4)
    with reloaded(lab, lab.zcsmgr_conf().replace("services = (", "services = (" + pinned)):
        lab.wait_active(1, "pinned", seen_from=2)
        lab.zcsmgr(1, "move", "zimbra", "braavos")
        mail.flows()
        exchange_heartbeats(lab)
        before, survivor = power_offs(lab), lab.init_pid(1)
        lab.cut()
        wait_off_and_on(lab, 2, 1)  # in a tie the lower nodeid fences first
        lab.wait_active(1)
        mail.flows()
        lab.heal()
        lab.wait_back(2)
        assert power_offs(lab) == [before[0], before[1] + 1]
        assert lab.init_pid(1) == survivor
        lab.zcsmgr(1, "stop", "pinned")

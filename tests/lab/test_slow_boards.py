# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes in a machine room: each of them lives on for seconds after its management board has
said yes, so that it can still give the other's board an order. And the boards are lost together with
the links, and back together with them."""

import subprocess
import time

import pytest

from cluster import NAMES, read, until, write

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
    lab.until("the passive node is on", lambda: lab.is_on(passive))
    lab.wait_back(passive)
    mail.flows()
    assert lab.suite(active) == before


def test_a_board_that_always_answers_slowly_costs_no_turn(lab, mail, active, passive):
    """If its agent were taken to have waited for the board, the takeover would come after minutes."""
    def answers():
        return read(lab.path("bmc.log")).count(f"status {NAMES[active - 1]} -> on")

    lab.set_boards(1)
    write(lab.path("bmc-slow"), "3.2")
    before = answers()
    lab.kill(passive, "zcsmgrd")
    lab.until("the next daemon has tried the agent", lambda: answers() > before)
    lab.until("no agent is at work", lambda: not any(agents(lab)))
    lab.freeze(active)
    lab.wait_active(passive, seconds=80)
    mail.flows()

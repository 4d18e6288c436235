# SPDX-License-Identifier: GPL-2.0-or-later
"""Cables and switches: lan has the clients and a ring of the cluster, disk the replication and
another ring."""

from support.lab import stories

LAB = {"mode": "fencing"}


def test_a_silent_partition_costs_the_passive_its_power(lab, mail, active, passive):
    before = lab.suite(active)
    lab.cut()
    # Seen from outside: in emulation, a look at the journal takes half the time from the agent.
    lab.until("one of them is off", lambda: not all(lab.is_on(node) for node in lab.nodes))
    assert lab.is_on(active), "the node that has the service was switched off"
    lab.until("it is fenced", lambda: lab.news(active, "FENCED"))
    lab.heal()
    mail.flows()
    lab.wait_settled()
    lab.wait_active(active, seen_from=passive)
    assert lab.suite(active) == before


def test_the_passive_loses_one_cable_after_the_other(lab, mail, active, passive):
    stories.the_passive_loses_one_cable_after_the_other(lab, mail, active, passive)


def test_the_active_loses_its_clients(lab, mail, active, passive):
    lab.unplug(active, "lan")
    lab.wait_active(passive)
    mail.flows()
    assert not lab.news(passive, "FENCING")


def test_the_active_loses_all_cables(lab, mail, active, passive):
    lab.unplug(active)
    lab.wait_active(passive)
    mail.flows()

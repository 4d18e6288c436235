# SPDX-License-Identifier: GPL-2.0-or-later
"""A node with a BMC, and with two power supplies on two switched sockets."""

import os
import re

from support.lab.cluster import write
from support.lab.reloading import reloaded
from support.waiting import until

# A silent BMC holds its agent for longer than any test waits.
LAB = {"mode": "fencing", "token": 1000, "pdus": True, "silent_s": 0, "agent_timeout": 600}


def wait_switched_on(lab):
    lab.wait_powered_on(1)
    lab.wait_back(1)


def test_without_its_bmc_a_node_loses_both_power_supplies(lab, mail):
    write(lab.path("bmc-fail"), "astapor")
    lab.kill(1, "corosync")
    lab.wait_active(2, seconds=90)
    mail.flows()
    wait_switched_on(lab)


def test_pdus_do_not_wait_for_a_bmc_that_has_died_with_its_node(lab, mail):
    lab.lose_power(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert "fence_lab for astapor: no answer" in lab.news(2, "FENCED")[0]["detail"]
    lab.restore_power(1)
    wait_switched_on(lab)


def test_one_power_supply_that_stays_on_proves_nothing(lab):
    write(lab.path("bmc-fail"), "astapor astapor/right")
    lab.crash(1)
    lab.wait_why(2, "WHY_CLEARANCE_FENCE_FAILED", seconds=90)
    assert not lab.facts(2)["primary"]
    os.unlink(lab.path("bmc-fail"))
    lab.wait_active(2, seconds=90)
    wait_switched_on(lab)


def test_an_outlet_that_is_off_does_not_overrule_a_bmc_that_reports_on(lab, mail):
    """Level 2 lacks astapor's right power supply, on which it keeps running."""
    incomplete, count = re.subn(r'  \{ node[^\n]*\n[^\n]*"astapor/right"[^\n]*\n', "",
                                lab.zcsmgr_conf())
    assert count == 1
    with reloaded(lab, incomplete):
        lab.set_fault(1, "left")
        write(lab.path("bmc-fail"), "braavos braavos/left braavos/right")  # astapor loses the race
        lab.cut("ring", "disk")
        fenced = until("astapor is fenced", lambda: lab.news(2, "FENCED"), 120)
        assert "astapor is on" not in fenced[0]["detail"]
        lab.wait_active(2, seconds=90)
        mail.flows()

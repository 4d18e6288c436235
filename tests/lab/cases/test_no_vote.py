# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation while its quorum host is down."""

import signal

from support.lab.shipped import RECOMMENDED
from support.waiting import until

LAB = {**RECOMMENDED, "rtc": True}


def is_quorate(lab, node):
    return (lab.status(node) or {}).get("quorate")


def test_a_node_that_is_off_is_replaced_and_does_no_harm_when_it_returns_with_the_vote(lab, mail):
    lab.stop_qnetd()
    until("both nodes miss the vote", lambda: all(lab.is_told(node, "quorum device") for node in lab.nodes))
    lab.unplug(2, "vote")
    lab.crash(1)
    lab.cut()  # it will boot behind a partition
    lab.wait_active(2)
    mail.flows()
    assert lab.news(2, "CLEARED_FENCED") and not is_quorate(lab, 2)
    before = lab.pids(2, "master")

    lab.wait_powered_on(1)
    lab.start_qnetd()
    until("the old active node has the vote", lambda: is_quorate(lab, 1), 60, 0.5)
    lab.wait_why(1, "WHY_CLEARANCE_BOOT")
    mail.flows()
    assert not lab.facts(1)["primary"] and not is_quorate(lab, 2)

    lab.heal()
    lab.plug(2)
    lab.wait_back(1)
    lab.wait_sync()
    assert lab.pids(2, "master") == before
    assert not lab.news(1, "FENCING")


def test_an_active_node_that_shuts_down_is_replaced(lab, mail):
    """As systemd does it: Corosync stops as soon as zcsmgr has ended. The machine stays on."""
    lab.stop_qnetd()
    until("both nodes miss the vote", lambda: all(lab.is_told(node, "quorum device") for node in lab.nodes))
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd", signal.SIGTERM)
    until("zcsmgrd has ended", lambda: not lab.pids(1, "zcsmgrd"), pause=0.01)
    lab.kill(1, "corosync", signal.SIGTERM)
    until("the standby has lost quorum", lambda: is_quorate(lab, 2) is False, 60)
    lab.wait_active(2)
    mail.flows()

    lab.zcsmgr(2, "stop", "zimbra", check=False)  # it cannot vouch for a peer that may have the vote
    assert not lab.facts(2)["primary"]
    lab.zcsmgr(2, "start", "zimbra")
    mail.flows()
    assert not is_quorate(lab, 2) and not lab.news(2, "FENCED")

# SPDX-License-Identifier: GPL-2.0-or-later
"""A quorum device beside fence agents: the side with the vote switches the other off."""


from support.waiting import until

LAB = {"mode": "fencing", "qdevice": {"algorithm": "ffsplit"}}


def test_a_holder_without_the_majority_is_switched_off(lab, mail):
    lab.unplug(1, "ring", "disk", "vote")  # clients still reach it
    lab.wait_active(2)
    mail.flows()
    assert lab.news(2, "CLEARED_FENCED")
    lab.wait_powered_on(1)
    lab.wait_back(1)


def test_when_the_nodes_lose_each_other_the_holder_goes_on(lab, mail):
    before = lab.pids(1, "master")
    lab.separate(1, 2)
    until("the holder has fenced the other one", lambda: lab.news(1, "FENCED"), 60)
    mail.flows()
    assert lab.pids(1, "master") == before

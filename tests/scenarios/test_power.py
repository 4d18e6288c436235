# SPDX-License-Identifier: GPL-2.0-or-later
"""Power cuts, while mail flows, with fence agents for both nodes."""

import pytest

from support.lab import stories
from support.lab.stories import answers, first
from support.lab.watched import NAMES
from support.lab.witness import Witness

LAB = {"mode": "fencing"}


def test_the_active_loses_its_power_in_a_burst_of_mail(lab, burst, active, passive):
    stories.the_active_loses_its_power_in_a_burst_of_mail(lab, burst, active, passive)


def test_the_passive_loses_its_power(lab, mail, active, passive):
    before, failures = lab.suite(active), mail.failures()
    lab.crash(passive)
    lab.until("the disk is frozen", lambda: lab.news(active, "DISK_SUSPENDED"))
    lab.until("it goes on", lambda: lab.storage(active).get("suspended") is False)
    mail.flows()
    assert answers(lab, active) in ([7], [7, 7])  # DRBD calls the handler again when it is held
    # The BMC's "off" was the proof, so no delay was waited for; and mail failed only until then.
    assert not lab.news(active, "FENCING")
    frozen_s = first(lab, active, "DISK_RESUMED") - first(lab, active, "DISK_SUSPENDED")
    assert mail.failures() - failures <= frozen_s / lab.MAIL_TIMEOUT + 2
    failures = mail.failures()
    lab.until("the power switch has switched it on again", lambda: lab.is_on(passive))
    lab.wait_back(passive)
    assert mail.failures() == failures
    assert lab.suite(active) == before
    assert lab.service(passive)["holder"] == NAMES[active - 1]


@pytest.mark.parametrize("copies", ("equal", "one old"))
def test_both_lose_their_power_and_come_back_one_after_the_other(lab, mail, active, passive, copies):
    if copies == "one old":
        lab.cut("disk")  # the active goes on alone
        lab.wait_disk(passive, "Outdated")
        mail.flows()
    for node in lab.nodes:
        lab.crash(node)
    # Apart, each is the one that comes first: it waits for the other, whose copy may be newer.
    lab.cut()
    for node in lab.nodes:
        lab.boot(node)
    # Who went on alone may serve alone, but gives the other one time to come.
    for node, code in ((active, "DELAY" if copies == "one old" else "BOOT"), (passive, "BOOT")):
        lab.wait_why(node, f"WHY_CLEARANCE_{code}")
        assert "WHY_NO_QUORUM" in lab.why(node)
    assert [lab.facts(node)["primary"] for node in lab.nodes] == [[], []]
    lab.heal()
    lab.wait_holder()  # either, once its copy is renewed: the count of mails tells
    mail.flows()


def test_the_power_switch_cannot_be_reached(lab, mail, active, passive):
    lab.bmc_unplug(active)
    lab.crash(active)
    lab.wait_why(passive, "WHY_CLEARANCE_FENCE_FAILED")
    assert not lab.facts(passive)["primary"]
    lab.bmc_plug(active)
    lab.wait_active(passive, seconds=90)
    mail.flows()


def test_the_operator_accepts_a_copy_that_lacks_mail(lab, active, passive):
    """The active went on alone, and then lost its power for good: all that is left is Outdated."""
    mails = Witness(lab, lab.MAILS_A_SECOND)
    mails.flows()
    lab.cut("disk")
    lab.wait_disk(passive, "Outdated")
    mails.flows(60)
    lab.bmc_unplug(active)
    lab.crash(active)
    mails.stop()
    lab.until("its death is seen", lambda: lab.news(passive, "NODE_LOST"))
    lab.wait_why(passive, "WHY_DISK")
    confirm = "confirm-down", NAMES[active - 1], "--yes"
    refused = lab.zcsmgr(passive, *confirm, check=False)
    assert refused.returncode == 1
    assert "--accept-loss" in refused.stdout + refused.stderr
    assert not lab.facts(passive)["primary"]

    lab.zcsmgr(passive, *confirm, "--accept-loss")
    lab.wait_active(passive)
    assert lab.count_mails(mails)["lost"]  # it is the old copy

    lab.heal()
    lab.bmc_plug(active)
    lab.switch_on(active)
    lab.wait_back(active)
    for node in lab.nodes:
        lab.wait_why(node, "WHY_SPLIT_BRAIN")
    assert lab.service(active)["holder"] == NAMES[passive - 1]
    lab.zcsmgr(passive, "recover-split-brain", "--discard", NAMES[active - 1], "--without-saving", "--yes")
    lab.wait_sync()
    lab.zcsmgr(passive, "move", "zimbra", NAMES[active - 1])

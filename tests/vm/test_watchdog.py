# SPDX-License-Identifier: GPL-2.0-or-later
"""Two machines with watchdogs and a quorum device, instead of fence agents: a node that holds the
service and loses the majority, or stands still, is gone before the other one takes over.

Corosync and the device have their default times. With ZCSMGR_ROUNDS=20 each loss comes 20 times, and
the device has short times, as a round takes some minutes."""

import itertools
import signal
import time

import pytest

from support.lab.stage import reset
from support.vm.third_vote import (ROUNDS, SHORT, configure, daemon_stands_still, gone_before_taken_over,
                                   links_are_cut)

LEASE_S = 16 if SHORT else 40  # as in zcsmgr.conf
DECISION_S = itertools.cycle((15, 0, 25, 5, 20, 10))  # of up to 30 s, the default of sync_timeout


@pytest.fixture(scope="module")
def built(built):
    before = built.options["mode"]
    built.start_qnetd()
    reset(built, home=False)
    configure(built, "third-vote")
    yield built
    built.restore()
    built.wait_settled()
    configure(built, before)
    built.stop_qnetd()


# ---- what happens to the active node ------------------------------------------------------------


def corosync_stands_still(lab, node):
    lab.kill(node, "corosync", signal.SIGSTOP)


def memory_is_full(lab, node):
    """All that the machine has, taken by a process that the kernel ends last."""
    lab.start(node, "choom", "-n", "-1000", "--", "python3", "-c",
              "kept = []\nwhile True: kept.append(bytearray(b'x') * 2**20)")


def vote_is_cut_first(lab, node):
    """Two of three votes are left, and nobody notices."""
    lab.unplug(node, "power")
    time.sleep(LEASE_S + 5)
    lab.unplug(node)


def vote_is_cut_last(lab, node):
    """While the device decides between the two nodes, or after it has chosen this one."""
    lab.cut("lan", "disk")
    time.sleep(next(DECISION_S))
    links_are_cut(lab, node)


def links_are_cut_after_the_device_was_restarted(lab, node):
    lab.stop_qnetd()
    lab.start_qnetd()
    links_are_cut(lab, node)


FAULTS = (daemon_stands_still, corosync_stands_still, memory_is_full, links_are_cut,
          vote_is_cut_first, vote_is_cut_last, links_are_cut_after_the_device_was_restarted)


# ---- what is seen -------------------------------------------------------------------------------


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
@pytest.mark.parametrize("number", ROUNDS)
def test_the_loser_is_gone_before_the_other_takes_over(lab, mail, active, passive, fault, number):
    gone_before_taken_over(lab, mail, active, passive, fault)


def test_nobody_waits_for_the_lease_of_a_node_that_is_back(lab, mail, active):
    """It says that it holds nothing, and one of them serves again."""
    boot = lab.boot_id(active)
    daemon_stands_still(lab, active)
    lab.until("it was reset", lambda: lab.boot_id(active) not in (boot, None), 60)
    lab.wait_holder()
    mail.flows()


def test_nobody_is_reset_when_the_nodes_lose_each_other(lab, mail, active):
    """The device decides for the one with the mail."""
    before, boots = lab.suite(active), [lab.boot_id(node) for node in lab.nodes]
    lab.cut("lan", "disk")
    time.sleep(2 * LEASE_S)
    mail.flows()
    lab.heal()
    lab.wait_settled()
    lab.wait_sync()
    assert lab.suite(active) == before
    assert [lab.boot_id(node) for node in lab.nodes] == boots

# SPDX-License-Identifier: GPL-2.0-or-later
"""Unsafe settings of the real DRBD lose no mail, in the recommended installation with the times of conf/."""

import pytest

from support.lab import unsafe_drbd
from support.lab.watched import NAMES
from support.vm.machines import Machines

LAB = {"mode": "recommended"}


class TwoProcessors(Machines):
    PROCESSORS = "2"  # as docs/virtual-machines.md requires


@pytest.fixture(scope="module")
def kind():
    return TwoProcessors


def test_a_change_in_the_kernel_alone_is_seen(lab, active):
    unsafe_drbd.wait_ready(lab)
    for verb, option in ("net-options", "--protocol=B"), ("disk-options", "--fencing=dont-care"):
        lab.exec(active, "drbdadm", verb, option, "optzimbra")
        unsafe_drbd.wait_no_failover(lab)
        lab.until("the fix is shown", lambda: lab.is_told(3 - active, "run `drbdadm adjust optzimbra`"))
        unsafe_drbd.adjust(lab)
        unsafe_drbd.wait_ready(lab)


@pytest.mark.parametrize("name", ["protocol-a", "no-handler", "defaults"])
def test_a_partition_loses_no_mail(lab, mail, active, name):
    with unsafe_drbd.in_file(lab, name):
        unsafe_drbd.adjust(lab)
        unsafe_drbd.wait_shown(lab, name)
        unsafe_drbd.wait_no_failover(lab)
        lab.zcsmgr(active, "move", "zimbra", NAMES[2 - active])
        mail.flows()
        unsafe_drbd.partition(lab, 3 - active)
        lab.wait_up(3 - active)
        lab.wait_holder(seconds=180)
        mail.flows(60)


def test_the_nodes_reconnect_without_a_policy_that_discards(lab, mail, active, passive):
    with unsafe_drbd.in_file(lab, "discards"):
        unsafe_drbd.adjust(lab)
        unsafe_drbd.wait_no_failover(lab)
        lab.crash(passive)
        lab.wait_powered_on(passive)
        lab.wait_back(passive, 180)
        lab.wait_sync()
        assert not unsafe_drbd.kernel_has_policy(lab)
        unsafe_drbd.wait_shown(lab, "discards")


def test_only_an_accepted_loss_lets_the_standby_take_over_without_a_handler(lab, active):
    """Last, because it leaves one node given up."""
    unsafe_drbd.wait_ready(lab)
    unsafe_drbd.write_file(lab, lab.drbd_res().replace("fence-peer \"", "# \""))
    unsafe_drbd.wait_no_failover(lab)
    lab.bmc_unplug(active)
    lab.crash(active)
    unsafe_drbd.accept_loss(lab, active)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Two guests on two Proxmox hosts with the shipped times and no third vote, so that only fence_pve can
allow a failover."""

import pytest

from support.hypervisors.proxmox_hosts import ProxmoxHosts
from support.lab import shipped
from support.lab.stage import counted, reset

LAB = shipped.PAIR


@pytest.fixture(scope="module")
def kind():
    return ProxmoxHosts


def test_check_warns_that_the_death_of_a_host_is_not_covered(lab):
    warning, = lab.findings(1, "WARNING")
    assert "a host" in warning and "quorum device" in warning and "BMC loses" not in warning


def test_a_hibernated_guest_is_replaced_and_not_resumed(lab, mail):
    lab.suspend(1)
    lab.wait_active(2)
    mail.flows()
    lab.until("braavos leaves astapor off", lambda: lab.news(2, "LEFT_OFF"), 60, 1)
    assert lab.is_suspended(1)
    lab.crash(1)
    lab.switch_on(1)
    lab.wait_back(1)


def test_a_guest_that_a_backup_has_locked_is_reported_as_not_fenced(lab, mail):
    lab.set_fault(1, "locked")
    lab.hang(1)
    lab.wait_why(2, "WHY_FENCE_ABANDONED", seconds=120)
    assert not lab.news(2, "FENCED") and not lab.facts(2)["primary"]
    lab.crash(1)  # the administrator aborts the backup, and stops the guest
    lab.wait_active(2)
    mail.flows()
    lab.wait_powered_on(1)
    lab.wait_back(1)


def test_a_replaced_guest_that_is_resumed_self_fences_and_gets_a_resync(built):
    """Without the audit: for a moment both nodes have the VIP."""
    reset(built, home=True)
    with counted(built, "resumed", built.MAILS_A_SECOND) as mail:
        built.suspend(1)
        built.wait_active(2)
        mail.flows()
        built.start_guest(1)
        built.wait_reset(1)
        built.switch_on(1)
        built.wait_back(1)
        built.wait_sync(seconds=120)

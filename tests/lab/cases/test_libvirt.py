# SPDX-License-Identifier: GPL-2.0-or-later
"""Two guests on two libvirt hosts, with Debian's fence_virsh and no third vote. After a migration the old
host reports the guest as off, and its `off` succeeds."""

import pytest

from support.hypervisors.guests import HOSTS
from support.hypervisors.libvirt_hosts import LibvirtHosts
from support.lab import shipped
from support.lab.reloading import exchange_heartbeats, reloaded
from support.waiting import until

LAB = shipped.PAIR


@pytest.fixture(scope="module")
def kind():
    return LibvirtHosts


@pytest.fixture
def migrated(lab):
    """braavos has just moved to astapor's host."""
    lab.migrate(2, 1)
    yield
    for host in HOSTS:
        lab.connect_host(host)
    if lab.running_on(2) == [1]:
        lab.migrate(2, 2)


def with_own_host_only(lab):
    text = lab.zcsmgr_conf()
    return (text.replace(",\n" + lab.virsh_entry(1, 2, level=2), "")
            .replace(lab.virsh_entry(2, 1) + ",\n", ""))


def test_check_accepts_a_guest_that_is_off_on_its_other_host(lab):
    assert lab.findings(1, "ERROR") == []
    warning, = lab.findings(1, "WARNING")
    assert "power loss: " in warning and "host" in warning
    assert not lab.is_told(1, "fence agent")


def test_a_migrated_guest_is_fenced_and_started_on_its_new_host_only(lab, migrated, mail):
    before = lab.init_pid(2)
    lab.cut("ring", "disk")
    lab.until("braavos is powered on again", lambda: lab.news(1, "POWERED_ON"), 90, 1)
    mail.flows()
    assert lab.running_on(2) == [1]
    lab.wait_powered_on(2)
    assert lab.init_pid(2) != before
    lab.heal()
    lab.wait_back(2)


def test_the_old_host_proves_nothing_while_the_new_host_is_silent(lab, migrated, mail):
    lab.disconnect_host(1)
    lab.cut("ring", "disk")
    lab.until("fencing fails", lambda: lab.news(1, "FENCE_FAILED"), 60, 1)
    assert not lab.news(1, "FENCED")
    lab.heal()
    lab.wait_back(2)


def test_an_agent_that_has_lost_its_guest_proves_nothing_even_after_a_restart(lab, migrated, mail):
    with reloaded(lab, with_own_host_only(lab)):
        until("astapor notices the migration", lambda: lab.news(1, "AGENT_MISTAKEN"), 60, 1)
        lab.disconnect_host(2)  # so that the next daemon cannot find out by itself
        old = lab.kill(1, "zcsmgrd")
        until("a new daemon runs", lambda: lab.pids(1, "zcsmgrd") not in ([], old))
        lab.wait_back(1)
        exchange_heartbeats(lab)
        lab.cut("ring", "disk")
        lab.connect_host(2)
        lab.wait_why(1, "WHY_CLEARANCE_FENCE_FAILED")
        lab.wait_active(2, seconds=120)
        mail.flows()
        lab.wait_powered_on(1)
        lab.heal()
        lab.wait_back(1)
        assert not lab.news(1, "FENCED")
        assert lab.running_on(2) == [1]
        lab.wait_sync()


def test_a_saved_guest_is_replaced_and_not_resumed(lab, mail):
    lab.managed_save(1)
    lab.wait_active(2)
    mail.flows()
    lab.until("braavos leaves astapor off", lambda: lab.news(2, "LEFT_OFF"), 60, 1)
    assert lab.running_on(1) == []
    lab.crash(1)  # its memory is discarded, as the manual advises
    lab.virsh(1, "start", "--force-boot", "astapor")
    lab.wait_powered_on(1)
    lab.wait_back(1)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Disks that only a real kernel has."""

from support.lab.slow_standby import names_standby, slow_link
from support.lab.watched import NAMES
from support.vm.resync_rate import rate


def test_the_disk_of_the_active_fails(lab, mail, active, passive):
    lab.disk_fail(active)
    lab.wait_active(passive)
    mail.flows()
    assert lab.news(active, "DISK_FAILED")
    assert lab.storage(active)["disk"] == "Diskless"
    lab.disk_mend(active)
    lab.exec(active, "drbdadm", "attach", "optzimbra")
    lab.wait_sync()


def test_a_copy_that_is_being_renewed_is_not_moved_to(lab, mail, active, passive):
    lab.unplug(passive, "disk")
    lab.wait_disk(passive, "Outdated")
    lab.exec(active, "sh", "-ec", "dd if=/dev/zero of=/opt/zimbra/store/filler bs=1M count=64 "
             "conv=fsync; rm /opt/zimbra/store/filler", timeout=240)
    rate(lab, 1)
    lab.plug(passive)
    lab.until("it is being renewed", lambda: lab.storage(passive).get("syncing"))
    refused = lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1], check=False)
    assert refused.returncode == 1
    assert "WHY_DISK" in refused.stdout + " ".join(lab.why(active) + lab.why(passive))
    mail.flows()
    rate(lab, 200)
    lab.wait_sync()
    lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1])
    mail.flows()


def test_a_slow_standby_is_named_and_can_be_left_behind(lab, mail, active, passive):
    suite = lab.suite(active)
    with slow_link(lab, active, "2mbit"):
        for node in lab.nodes:
            lab.until("the standby is named", lambda: names_standby(lab, node, passive), 20)
        assert lab.storage(active)["link"] == "Connected"
        assert lab.is_told(active, "`drbdadm disconnect --force optzimbra`")
        lab.exec(active, "drbdadm", "disconnect", "--force", "optzimbra")
        mail.flows()
        assert not lab.is_told(active, "writes wait")
    lab.exec(active, "drbdadm", "connect", "optzimbra")
    lab.wait_sync()
    assert lab.suite(active) == suite


def test_a_hung_local_disk_is_not_blamed_on_the_standby(lab, mail, active):
    lab.exec(active, "dmsetup", "suspend", "--nolockfs", "--noflush", "optdisk")
    try:
        lab.until("a timeout counts", lambda: lab.news(active, "RESOURCE_NO_ANSWER"), pause=0.2)
        assert not lab.is_told(active, "writes wait")
    finally:
        lab.exec(active, "dmsetup", "resume", "optdisk")
    assert lab.news(active, "RESOURCE_WAITS") == []

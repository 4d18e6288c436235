# SPDX-License-Identifier: GPL-2.0-or-later
"""What a server's own system does: packages, systemd, shutdown, a kernel that hangs."""

import signal

from support.lab.watched import NAMES


def restarts(lab, node):
    return int(lab.exec(node, "systemctl", "show", "-P", "NRestarts", "zcsmgr").stdout)


def test_upgrades_of_zcsmgr_and_corosync_interrupt_nothing(lab, mail, active):
    before, failures = lab.suite(active), mail.failures()
    for package, version in (("zcsmgr-next", "9.0.0"), ("zcsmgr", "0."), ("corosync", "3.")):
        name = package.removesuffix("-next")
        daemon = lab.pids(active, name + "d" * (name == "zcsmgr"))
        lab.exec(active, "dpkg", "-i", "--force-downgrade", f"/root/{package}.deb", timeout=240)
        assert lab.exec(active, "dpkg-query", "-Wf", "${Version}", name).stdout.startswith(version)
        assert lab.pids(active, name + "d" * (name == "zcsmgr")) not in ([], daemon)
        lab.wait_settled()
        lab.wait_active(active)
        mail.flows()
        assert lab.suite(active) == before
        assert mail.failures() == failures


def test_the_only_node_that_can_serve_keeps_its_package(lab, mail, active, passive):
    failures = mail.failures()
    lab.exec(passive, "systemctl", "stop", "zcsmgr")
    refused = lab.exec(active, "apt-get", "-y", "remove", "zcsmgr", check=False, timeout=240)
    assert refused.returncode != 0
    assert f"{NAMES[passive - 1]} is offline" in refused.stdout  # apt gives dpkg a terminal
    lab.exec(passive, "systemctl", "start", "zcsmgr")
    lab.wait_settled()
    mail.flows()
    assert mail.failures() == failures


def test_a_daemon_that_crashes_leaves_no_core_where_they_are_piped_to_a_program(lab, mail, active):
    """As Ubuntu's apport and Red Hat's abrt have it: such programs get cores whatever the limit is."""
    lab.put(active, "/root/take", "#!/bin/sh\ncat >/run/core.$1\n")
    lab.exec(active, "sh", "-ec", "chmod 755 /root/take; sysctl -w kernel.core_pattern='|/root/take %e'; "
             "sh -c 'kill -SEGV $$' || test -s /run/core.sh")
    daemon = lab.kill(active, "zcsmgrd", signal.SIGSEGV)
    lab.until("systemd has started it again", lambda: lab.pids(active, "zcsmgrd") not in ([], daemon), 60)
    assert lab.exec(active, "sh", "-c", "ls /run/core.*").stdout.split() == ["/run/core.sh"]
    lab.wait_settled()
    mail.flows()


def test_a_daemon_that_hangs_is_replaced_by_systemd(lab, mail, active):
    before, failures, count = lab.suite(active), mail.failures(), restarts(lab, active)
    lab.kill(active, "zcsmgrd", signal.SIGSTOP)
    lab.until("systemd's watchdog has replaced it", lambda: restarts(lab, active) == count + 1, 60)
    lab.wait_settled()
    lab.wait_active(active)
    assert lab.suite(active) == before
    assert mail.failures() == failures


def test_stopped_and_rebooted_it_hands_over_in_order(lab, mail, active, passive):
    lab.exec(active, "systemctl", "stop", "zcsmgr", timeout=180)
    assert not lab.facts(active)["primary"]
    lab.wait_active(passive)
    mail.flows()
    lab.exec(active, "systemctl", "start", "zcsmgr")
    lab.wait_settled()
    lab.wait_sync()
    boot = lab.boot_id(passive)
    lab.start(passive, "systemctl", "reboot")  # its agent may end before it has answered
    lab.wait_active(active)
    mail.flows()
    lab.until("it is up again", lambda: lab.boot_id(passive) not in (boot, None), 60)
    lab.wait_back(passive)
    assert lab.service(passive)["holder"] == NAMES[active - 1]
    # Nobody was fenced, and the network went last: the others heard that all was released.
    assert lab.news(active, "CLEARED_RELEASED") or lab.news(active, "CLEARED_LEFT")
    assert not lab.news(active, "FENCING") and not lab.news(passive, "FENCING")


def test_an_unmount_that_hangs_costs_the_node_a_reset(lab, mail, active, passive):
    lab.exec(active, "fsfreeze", "-f", "/opt/zimbra")
    boot = lab.boot_id(active)
    refused = lab.zcsmgr(active, "move", "zimbra", check=False)
    assert refused.returncode == 1 and "fsfreeze -u /opt/zimbra" in " ".join(refused.stderr.split())
    lab.start(active, "zcsmgr", "move", "--force", "zimbra", NAMES[passive - 1])
    lab.until("it has reset itself", lambda: lab.boot_id(active) not in (boot, None), 90)
    lab.wait_active(passive)
    mail.flows()
    lab.wait_back(active)
    assert lab.news(active, "RESET_STOP")

# SPDX-License-Identifier: GPL-2.0-or-later
"""A setting that can lose data reaches the status within seconds, and leaves it when it is fixed. One that
voids a lease also stops the failover that would rest on it. No test here runs `zcsmgr check`."""

from support.lab import shipped
from support.lab.cluster import Cluster
from support.lab.comparison import put  # noqa: F401
from support.lab.dangers import reaped, wait_idle, wait_ok, wait_shown
from support.lab.quorum_hosts import wait_votes
from support.lab.watched import VIP

LAB = shipped.RECOMMENDED
COROSYNC = "/etc/corosync/corosync.conf"


def reload_corosync(lab: Cluster, text: str, *nodes: int) -> None:
    for node in nodes:
        lab.put(node, COROSYNC, text)
    lab.exec(1, "corosync-cfgtool", "-R")


def test_a_mount_at_boot_is_shown_also_by_a_new_daemon(lab, put):  # noqa: F811
    put(2, "/etc/fstab", "/dev/drbd0 /opt/zimbra ext4 defaults 0 0\n")
    wait_shown(lab, "zimbra/filesystem on braavos")
    assert "remove that line" in lab.news(1, "TAKEOVER_IN_DOUBT")[0]["detail"]
    old = lab.kill(2, "zcsmgrd")
    lab.until("a new daemon runs", lambda: lab.pids(2, "zcsmgrd") not in ([], old))
    lab.wait_back(2)
    wait_shown(lab, "zimbra/filesystem on braavos")
    lab.exec(2, "sed", "-i", "s/defaults/noauto/", "/etc/fstab")
    wait_ok(lab)


def test_another_cluster_manager_is_shown_when_it_is_enabled(lab, put):  # noqa: F811
    link = "/etc/systemd/system/new.target.wants/keepalived.service"
    put(1, "/etc/keepalived/keepalived.conf", f"virtual_ipaddress {{ {VIP} }}\n")
    put(1, link, "")
    wait_shown(lab, "another cluster manager on astapor")
    lab.exec(1, "mv", link, "/run/disabled")
    wait_ok(lab)


def test_a_remount_without_barriers_is_shown_but_other_changes_start_no_check(lab):
    wait_idle(lab, 3)
    before = reaped(lab)
    lab.exec(1, "sh", "-ec", "mkdir -p /run/login; mount -t tmpfs login /run/login; echo >>/etc/motd")
    wait_idle(lab, 3)
    assert reaped(lab) == before
    lab.exec(1, "mount", "-o", "remount,nobarrier", "/opt/zimbra")
    wait_shown(lab, "/opt/zimbra has barriers off")
    assert lab.service(2)["failover"]["ready"]
    lab.exec(1, "mount", "-o", "remount,barrier", "/opt/zimbra")
    wait_ok(lab)


def test_a_quorum_without_a_majority_is_shown_and_stops_nothing(lab, mail):
    before, failures = lab.suite(1), mail.failures()
    reload_corosync(lab, lab.corosync_conf().replace("\tdevice {", "\texpected_votes: 1\n\tdevice {"), 1, 2)
    wait_shown(lab, "1 of the nodes' 2 votes give braavos quorum")
    assert "WHY_QUORUM_UNSAFE" in lab.why(2)
    assert lab.service(2)["failover"]["ready"]  # by fencing
    reload_corosync(lab, lab.corosync_conf(), 1, 2)
    wait_ok(lab)
    assert "WHY_QUORUM_UNSAFE" not in lab.why(2)
    assert (lab.suite(1), mail.failures()) == (before, failures)


def test_with_different_times_the_standby_waits_for_proof_instead_of_a_lease(lab, mail):
    wait_votes(lab, 3)
    reload_corosync(lab, lab.corosync_conf().replace(f"token: {shipped.TOKEN_MS}", "token: 1500"), 1)
    wait_shown(lab, f"token is 1500 on astapor, but {shipped.TOKEN_MS} on braavos")
    lab.bmc_silence(1)
    lab.crash(1)
    lab.until("braavos has the majority", lambda: lab.news(2, "NODE_LOST") and lab.status(2)["settled"] and
              lab.status(2)["quorate"])
    assert "WHY_QUORUM_UNSAFE" in lab.why(2) and "WHY_CLEARANCE_EXPIRES" not in lab.why(2)
    lab.zcsmgr(2, "confirm-down", "astapor", "--yes")
    lab.wait_active(2)
    lab.boot(1)
    lab.wait_back(1)
    reload_corosync(lab, lab.corosync_conf(), 1)
    lab.wait_sync()
    wait_ok(lab)

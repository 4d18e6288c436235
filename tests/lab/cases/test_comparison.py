# SPDX-License-Identifier: GPL-2.0-or-later
"""What differs between the nodes is found before a takeover fails by it."""

import json
from collections.abc import Callable

import pytest

from support.lab.cluster import Cluster
from support.lab.comparison import check, differences, put  # noqa: F401
from support.lab.reloading import reloaded
from support.manual import advice
from support.zimbra.package_cluster import FAKE_TOOLS

SPOOL = "/var/spool/cron/crontabs/zimbra"
BOOT = "/etc/systemd/system/multi-user.target.wants/corosync.service"

SUITE = {  # what its installation writes outside of the shared disk
    "/etc/sudoers.d/02_zimbra": "%zimbra ALL=NOPASSWD:/opt/zimbra/libexec/zmmailboxdmgr\n",
    "/etc/security/limits.d/zimbra.conf": "zimbra soft nofile 524288\n",
    "/etc/rsyslog.d/60-zimbra.conf": "local0.* -/var/log/zimbra.log\nmail.* -/var/log/zimbra.log\n",
    "/etc/logrotate.d/zimbra": "/var/log/zimbra.log {\n    daily\n}\n",
    SPOOL: "# ZIMBRASTART\n0 * * * * /opt/zimbra/libexec/zmstatuslog\n",
}

DIFFERENT = [  # file, what stands there, what takes its place, what is told of it
    ("/etc/passwd", "zimbra:x:6997:6997", "zimbra:x:7997:6997", "ids of user zimbra"),
    ("/etc/passwd", "postfix:x:6998:", "postfix:x:7998:", "ids of user postfix"),
    ("/etc/group", "postfix:x:6998:", "postfix:x:6998:zimbra", "groups of user zimbra"),
    ("/etc/group", "postdrop:x:6999:", "postdrop:x:7999:", "id of group postdrop"),
    ("/etc/hosts", "172.17.18.191", "172.17.18.199", "address of astapor"),
    ("/etc/hosts", "zcs-ha.got.com", "mail.got.com", "name of 172.17.18.190"),
    ("/etc/corosync/corosync.conf", "token: ", "token: 1", "/etc/corosync/corosync.conf"),
    ("/etc/zcsmgr/zcsmgr.conf", "window = 600", "window = 601", "zcsmgr.conf"),
    ("/etc/drbd.d/optzimbra.res", "ping-int 1;", "ping-int 2;", "DRBD resource optzimbra"),
    ("/sys/module/drbd/version", "8.4.11", "8.4.7", "DRBD's kernel module"),
    ("/etc/sudoers.d/02_zimbra", "%zimbra", "%nobody", "Zimbra's sudoers"),
    ("/etc/security/limits.d/zimbra.conf", "524288", "1024", "Zimbra's limits"),
    ("/etc/rsyslog.d/60-zimbra.conf", "mail.*", "mail.err", "Zimbra's lines in rsyslog.conf"),
    ("/etc/logrotate.d/zimbra", "daily", "yearly", "/etc/logrotate.d/zimbra"),
    (SPOOL, "0 *", "1 *", "Zimbra's crontab"),
]


@pytest.fixture
def installed(lab, put):
    """The suite's files lie on both nodes."""
    for node in lab.nodes:
        for path, text in SUITE.items():
            put(node, path, text)


def test_every_difference_is_told_with_its_cure(lab, put, installed):
    assert differences(lab, 1) == {}
    for path, old, new, _ in DIFFERENT:
        text = lab.exec(2, "cat", path).stdout
        assert old in text
        put(2, path, text.replace(old, new))
    put(2, BOOT, "")
    found = differences(lab, 1)
    assert set(found) == {*(told for *_, told in DIFFERENT), "start at boot of corosync",
                          "membership in group postfix"}
    for one in found.values():
        difference, cure = one["text"].split(". ", 1)
        assert "braavos" in difference and len(cure) > 20, one


def test_differences_are_removed_by_the_advised_commands(lab, put, installed):
    put(2, SPOOL, SUITE[SPOOL].replace("0 *", "1 *"))
    put(2, "/etc/group", lab.exec(2, "cat", "/etc/group").stdout + "mailers:x:2003:\n")
    put(1, "/etc/group", lab.exec(1, "cat", "/etc/group").stdout + "mailers:x:2003:zimbra\n")
    found = differences(lab, 1)
    show, install = advice.commands(found["Zimbra's crontab"]["text"].replace("USER", "zimbra"))
    crontab = lab.exec(1, "sh", "-c", f"{FAKE_TOOLS}/{show}").stdout
    lab.exec(2, "sh", "-c", f'printf %s "$0" | {FAKE_TOOLS}/{install.replace("FILE", "-")}', crontab)
    lab.exec(2, "sh", "-c", advice.script(found["groups of user zimbra"]["text"]) + " mailers zimbra")
    assert differences(lab, 1) == {}


def test_who_is_at_home_on_the_shared_disk_must_be_on_both_nodes(lab, put):
    passwd = lab.exec(2, "cat", "/etc/passwd").stdout
    put(2, "/etc/passwd", passwd + "anna:x:2001:2001::/opt/zimbra/home/anna:/bin/sh\n"
        "bert:x:2002:2002::/home/bert:/bin/sh\n")
    found = differences(lab, 1)
    assert list(found) == ["ids of user anna"]
    assert found["ids of user anna"]["text"].startswith("none on astapor, 2001:2001 on braavos. ")


def test_how_a_file_is_written_makes_no_difference(lab, put, installed):
    for path in ["/etc/passwd", "/etc/group"]:
        lines = lab.exec(2, "cat", path).stdout.splitlines()
        put(2, path, "\n".join(reversed(lines)) + "\n")
    for path in ["/etc/corosync/corosync.conf", "/etc/zcsmgr/zcsmgr.conf",
                 "/etc/drbd.d/optzimbra.res", *list(SUITE)[1:]]:
        text = lab.exec(2, "cat", path).stdout
        put(2, path, "# of braavos\n\n" + text.replace(" ", "   "))
    assert differences(lab, 1) == {}


def test_what_would_break_a_takeover_stands_in_the_status_until_it_is_mended(lab, put):
    passwd = lab.exec(2, "cat", "/etc/passwd").stdout
    put(2, "/etc/passwd", passwd.replace("zimbra:x:6997:6997", "zimbra:x:7997:6997"))
    found = differences(lab, 2)["ids of user zimbra"]
    assert found["finding"] == "error"
    assert found["text"].startswith("6997:6997 on astapor, 7997:6997 on braavos. ")
    for node in lab.nodes:
        status = lab.zcsmgr(node, "status", check=False)
        assert "the nodes differ in ids of user zimbra" in status.stdout
        assert status.returncode == 1
    lab.put(2, "/etc/passwd", passwd)
    assert differences(lab, 1) == {}
    for node in lab.nodes:
        assert "differ" not in lab.zcsmgr(node, "status", check=False).stdout


def test_the_files_of_a_service_are_compared(lab: Cluster, put: Callable[..., None]) -> None:
    text = lab.exec(1, "cat", "/etc/zcsmgr/zcsmgr.conf").stdout
    listed = 'same_files = [ "/etc/app/*.conf", "/etc/app/cert", "/etc/app/typo" ]; restart ='
    for node in lab.nodes:
        put(node, "/etc/app/main.conf", "password = hunter2\n")
        put(node, "/etc/ssl/app.pem", "old")
        lab.exec(node, "ln", "-s", "/etc/ssl/app.pem", "/etc/app/cert")
        put(node, "/etc/zcsmgr/zcsmgr.conf", text.replace("restart =", listed))
    try:
        lab.zcsmgr(1, "reload")
        assert differences(lab, 1) == {}
        assert [one["text"].split(":")[0] for one in check(lab, 1) if one["finding"] == "warning" and
                one["object"] == "zimbra/same_files"] == ["/etc/app/typo"] * 2
        put(1, "/etc/ssl/app.pem", "new")
        put(2, "/etc/app/more.conf", "")
        assert set(differences(lab, 2)) == {"file /etc/app/*.conf", "file /etc/app/cert"}
        assert all(lab.is_told(node, "the nodes differ in file /etc/app/cert") for node in lab.nodes)
        assert lab.service(1)["switchover"]["ready"]
        report = lab.exec(1, "zcsmgrd", "--tell-host", "--node", "astapor").stdout
        assert "same./etc/app/*.conf" in report and "hunter2" not in report
    finally:
        for node in lab.nodes:
            lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)
        lab.zcsmgr(1, "reload")
    assert differences(lab, 1) == {}


def test_checking_an_edited_file_alerts_nobody(lab: Cluster, put: Callable[..., None]) -> None:
    def doubts() -> list[dict]:
        return [record for node in lab.nodes
                for record in json.loads(lab.zcsmgr(node, "--json", "history", "--all").stdout)
                if record["code"] == "TAKEOVER_IN_DOUBT"]

    assert differences(lab, 1) == {}
    before = doubts()
    text = lab.exec(1, "cat", "/etc/zcsmgr/zcsmgr.conf").stdout
    put(1, "/etc/zcsmgr/zcsmgr.conf", text.replace('"/dev/drbd0"', '"/dev/drbd7"'))
    assert "zcsmgr.conf" in differences(lab, 1)
    for node in lab.nodes:
        assert "failover may fail" not in lab.zcsmgr(node, "status", check=False).stdout
    assert doubts() == before


def test_a_reload_that_fixes_a_finding_clears_it(lab):
    with reloaded(lab, lab.zcsmgr_conf().replace("restart =", 'same_files = [ "/etc/hostname" ]; restart =')):
        for node in lab.nodes:
            lab.put(node, "/etc/hostname", f"node{node}\n")
        assert "file /etc/hostname" in differences(lab, 1)
        assert lab.is_told(1, "the nodes differ in file /etc/hostname")
    lab.until("the finding is gone", lambda: not lab.is_told(1, "/etc/hostname"), 40, 0.5)


def test_what_the_other_node_finds_on_its_host_is_told_here(lab, put):
    put(2, "/etc/fstab", "/dev/drbd0 /opt/zimbra ext4 defaults 0 0\n")
    put(2, BOOT.replace("corosync", "zimbra"), "")
    found = [one for one in check(lab, 1) if one["finding"] == "error"]
    assert [(one["node"], one["object"]) for one in found] == [
        ("braavos", "zimbra/filesystem"), ("braavos", "zimbra/zimbra")]
    assert "remove that line" in found[0]["text"]
    assert "systemctl disable 'zimbra.service'" in found[1]["text"]
    assert "zimbra/filesystem on braavos" in lab.zcsmgr(1, "status", check=False).stdout


def test_a_pipe_in_place_of_a_file_is_not_waited_for(lab, put):
    put(2, "/etc/logrotate.d/zimbra", "x\n")
    lab.exec(2, "sh", "-c", "rm /etc/logrotate.d/zimbra && mkfifo /etc/logrotate.d/zimbra")
    assert "/etc/logrotate.d/zimbra" not in differences(lab, 1)


def test_without_the_daemon_this_host_alone_is_looked_at(lab):
    result = lab.zcsmgr(2, "--socket", "/run/nobody", "check", check=False)
    assert "only this node was checked" in result.stdout
    assert result.returncode == 1  # by the lab's two_node without fencing

# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's lines for operating a pair, typed as printed, one after the other on one pair."""

import re
import subprocess

import pytest

from support.lab import shipped
from support.lab.by_hand import ssh_to
from support.lab.cluster import SOURCE, Cluster, read, write
from support.lab.reloading import distribute, exchange_heartbeats, reloaded
from support.lab.split_brain import part
from support.lab.stage import reset
from support.lab.watched import VIP
from support.manual.reader import Installed, printed

LAB = {"mode": "fencing", "token": shipped.TOKEN_MS, "board_s": 0.2, "continue_alone_after": 60}
CONFIG = "/etc/zcsmgr/zcsmgr.conf"


class Pair(Installed, Cluster):
    def search_path(self):
        return f"{self.path('by-hand')}:{super().search_path()}"

    def serving(self):
        return [node for node in self.nodes if self.facts(node)["mail"]]


@pytest.fixture(scope="module")
def kind():
    return Pair


def test_the_pair_is_inspected(lab):
    for expected, *lines in (
            ("zimbra: OK on astapor", "zcsmgr status", "zcsmgr status zimbra"),
            ("astapor", "zcsmgr why", "zcsmgr why zimbra", "zcsmgr history", "zcsmgr history --all",
             "zcsmgr history --last 50", "zcsmgr history --since 1h", "zcsmgr history --since 2h"),
            ('"holder": ?"astapor"', "zcsmgr status --json"),
            ('"code": ?"[A-Z_]+"', "zcsmgr history --json"),
            ('service="zimbra"', "zcsmgr metrics"),
            (r"zcsmgr \d+\.\d+", "zcsmgr version", "zcsmgr --version"),
            ("Usage: zcsmgr move", "zcsmgr move --help"),
            ("address.* up", "/usr/libexec/zcsmgr/zcsmgr-resource probe zimbra"),
            ("zimbra", "/usr/libexec/zcsmgr/zcsmgr-resource monitor zimbra zimbra"),
            ("zcsmgr-resource", "ps -ef"), ("Recv-Q", "ss -xp"), (VIP, "ip address"),
            ("connected", "corosync-cfgtool -s"), ("role:Primary", "drbdadm status"),
            ("resource-and-stonith", "drbdadm dump"), ("postdrop:x:", "getent group postdrop")):
        for line in lines:
            assert re.search(expected, lab.enter(1, line)), line


def test_the_monitor_follows_a_move(lab, tmp_path):
    screen = tmp_path / "screen"
    with screen.open("w") as file, subprocess.Popen(lab.command(1, ["zcsmgr", "monitor"]), stdout=file):
        try:
            lab.until("the status is shown", lambda: "OK on astapor" in screen.read_text())
            lab.enter(1, "zcsmgr move zimbra")
            lab.until("the move is shown", lambda: "OK on braavos" in screen.read_text())
        finally:
            lab.kill(1, "zcsmgr")


def test_the_service_is_moved_stopped_and_started(lab, mail):
    for line, serving in (("zcsmgr move zimbra braavos", [2]), ("zcsmgr move zimbra astapor", [1]),
                          ("zcsmgr standby astapor", [2]), ("zcsmgr online astapor", [2]),
                          ("zcsmgr standby braavos", [1]), ("zcsmgr online braavos", [1]),
                          ("zcsmgr standby", [2]), ("zcsmgr online", [2]), ("zcsmgr stop zimbra", []),
                          ("zcsmgr start zimbra --until address --on astapor", [])):
        lab.enter(1, line)
        assert lab.serving() == serving, line
    assert lab.facts(1)["mounted"] and lab.facts(1)["addresses"]
    lab.enter(1, "echo written-by-hand >/opt/zimbra/note; sync -f /opt/zimbra")
    lab.enter(2, f"grep -q written-by-hand {lab.node_path(2, 'disk', 'optzimbra.img')}")
    lab.enter(1, "zcsmgr start zimbra")
    before = lab.pids(1, "master")
    lab.enter(2, "zcsmgr restart zimbra zimbra")
    assert before and lab.pids(1, "master") not in ([], before)


def test_maintenance_and_bans_are_ended(lab, mail):
    for service in " zimbra", "":
        lab.enter(1, f"zcsmgr maintenance on{service}")
        assert "maintenance" in lab.enter(1, "zcsmgr move zimbra", codes=[1])
        lab.enter(1, f"zcsmgr maintenance off{service}")
        lab.exec(2, "touch", "/run/lab/zmcontrol-start-fail")
        lab.enter(1, "zcsmgr move zimbra", codes=[2])
        lab.wait_active(1)
        assert "banned" in lab.enter(1, "zcsmgr why")
        lab.enter(1, f"zcsmgr cleanup{service}")
        assert "banned" not in lab.enter(1, "zcsmgr why")


def test_the_debug_log_is_switched(lab):
    def switches():
        return len(re.findall("debug log", read(lab.node_path(1, "zcsmgrd.log")), re.I))

    daemon = lab.pids(1, "zcsmgrd")
    for count in 1, 2:
        lab.enter(1, printed("kill -USR2"))
        lab.until("the daemon logs the setting", lambda: switches() == count)
    assert lab.pids(1, "zcsmgrd") == daemon


def test_a_file_is_checked_copied_and_loaded(lab):
    lab.put(1, "/root/zcsmgr.conf.new", lab.zcsmgr_conf().replace("eth0", "eth9"))
    assert "eth9" in lab.enter(1, "zcsmgr check --config /root/zcsmgr.conf.new", codes=[2])
    with reloaded(lab, lab.zcsmgr_conf()), ssh_to(lab, 2):
        for window, line in ("601", "zcsmgr copy-config"), ("602", "zcsmgr copy-config braavos"):
            lab.put(1, CONFIG, lab.zcsmgr_conf().replace("600", window))
            lab.enter(1, line, "yes")
            assert window in lab.enter(2, f"cat {CONFIG}")
        lab.mark()
        lab.enter(1, "zcsmgr reload")
        assert all(lab.news(node, "CONFIG_SWITCHED") for node in lab.nodes)


def test_an_alert_is_set_up(lab):
    """The service itself is the relay."""
    def await_mail(subject):
        lab.until("the mail has arrived", lambda: lab.enter(
            1, f"grep -rls '^Subject: {subject}' /opt/zimbra/store", codes=[0, 1, 2]))

    lab.enter(1, "cp /usr/share/doc/zcsmgr/examples/alert-mail /etc/zcsmgr")
    lab.enter(1, f"sed -i 's/smtp.example.org/{VIP}/; s/587/25/; s/= True/= False/; s/example.org/got.com/' "
              "/etc/zcsmgr/alert-mail")
    with reloaded(lab, lab.zcsmgr_conf()), ssh_to(lab, 2):
        lab.put(1, CONFIG, lab.zcsmgr_conf() + 'alerts = ( { command = "/etc/zcsmgr/alert-mail"; } );\n')
        lab.enter(1, "zcsmgr alert-test")
        await_mail("astapor: ")
        lab.enter(1, "zcsmgr copy-config --apply", "yes")
        assert "alert-mail" in lab.enter(2, "cat /run/zcsmgr/in-force.conf")
        lab.enter(2, "zcsmgr alert-test")
        await_mail("braavos: ")


def test_a_report_has_both_nodes(lab):
    with ssh_to(lab, 2):
        lab.enter(1, "zcsmgr report", "yes")
    names = lab.enter(1, "tar -tf zcsmgr-report-*")
    assert "astapor/" in names and "braavos/" in names


def test_a_scenario_is_simulated(lab):
    assert "active on braavos" in lab.enter(1, printed("printf 'boot all"))


def test_a_cib_is_imported_and_checked(lab):
    write(lab.path("by-hand", "cibadmin"), f"#!/bin/sh\ncat {SOURCE}/tests/cli/pacemaker/thesis.xml\n", 0o755)
    assert "services = (" in lab.enter(1, "zcsmgr import", codes=[1])
    assert "mode: manual" in lab.enter(1, printed("(umask 077; zcsmgr"), codes=[1]), \
        "the CIB has no fence device"
    assert lab.enter(1, "stat -c %a zcsmgr.conf; grep -c '^services' zcsmgr.conf").split() == ["600", "1"]


def test_drbd_is_disconnected_and_connected(lab, mail):
    lab.enter(1, "drbdadm disconnect --force optzimbra")
    lab.until("the replicas are apart", lambda: not lab.in_sync())
    mail.flows()
    lab.enter(1, "drbdadm connect optzimbra")
    lab.wait_sync()


def test_failovers_are_tested(lab, mail):
    epoch = lab.service(1)["epoch"]
    lab.enter(2, "zcsmgr crash-test --move", "yes\nyes")
    assert lab.serving() == [1] and lab.service(1)["epoch"] == epoch + 2
    for line in "zcsmgr crash-test", "zcsmgr fence astapor":
        reset(lab, home=True)
        boot = lab.init_pid(1)
        lab.enter(2, line, "yes")
        lab.wait_active(2)
        lab.wait_powered_on(1)
        assert lab.serving() == [2] and lab.init_pid(1) != boot


def test_a_lost_node_is_confirmed_down(lab, mail):
    exchange_heartbeats(lab)
    lab.bmc_unplug(1)
    lab.crash(1)
    lab.until("the loss is noticed", lambda: lab.news(2, "NODE_LOST"))
    lab.enter(2, "zcsmgr confirm-down astapor", "yes")
    lab.wait_active(2)


def test_either_side_of_a_split_brain_is_discarded(built):
    """part() lets only braavos have the mailbox 7."""
    lab = built
    reset(lab, home=True)
    distribute(lab, lab.zcsmgr_conf().partition("fencing = (")[0])
    lab.zcsmgr(1, "reload")
    part(lab)
    lab.enter(1, "zcsmgr recover-split-brain zimbra --discard braavos", "discard braavos")
    reset(lab, home=True)
    lab.enter(1, "test ! -e /opt/zimbra/store/0/7")
    lab.enter(1, "test -e /opt/zimbra/.zcsmgr-saved/*-braavos/files/opt/zimbra/store/0/7")
    part(lab)
    lab.enter(1, "zcsmgr stop zimbra")
    lab.enter(1, "zcsmgr recover-split-brain --discard astapor", "discard astapor")
    reset(lab, home=True)
    lab.enter(1, "test -e /opt/zimbra/store/0/7")

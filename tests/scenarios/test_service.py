# SPDX-License-Identifier: GPL-2.0-or-later
"""The service itself: moved, broken, hanging, full."""

import pytest

from support.lab.watched import NAMES, VIP

LAB = {"mode": "fencing"}


@pytest.mark.lab
def test_moved_it_is_served_there_and_back_again(lab, mail, active, passive):
    for target in (passive, active):
        lab.zcsmgr(passive, "move", "zimbra", NAMES[target - 1])
        assert lab.service(active)["holder"] == NAMES[target - 1]
        mail.flows()
    assert lab.service(active)["target"] is None
    assert not lab.news(passive, "FENCING")


def kill_mail(lab, node):
    lab.kill(node, "master")


def unmount(lab, node):
    lab.exec(node, "umount", "-l", "/opt/zimbra")


@pytest.mark.parametrize("first, second", (
    (kill_mail, kill_mail), pytest.param(unmount, kill_mail, marks=pytest.mark.lab)))
def test_what_vanishes_is_restarted_once_then_it_moves(lab, mail, active, passive, first, second):
    first(lab, active)
    lab.until("it is restarted", lambda: lab.news(active, "RESTART"))
    lab.wait_active(active)
    mail.flows()
    second(lab, active)
    lab.wait_active(passive)
    mail.flows()
    assert lab.service(passive)["nodes"][active - 1]["barred"]
    assert "cleanup" in lab.zcsmgr(passive, "status", check=False).stdout


def test_an_address_that_vanishes_is_back_before_anybody_notices(lab, mail, active):
    before = lab.suite(active)
    lab.exec(active, "sh", "-c", f"ip address del $(ip -o address show dev eth0 | "
             f"grep -o '{VIP}/[0-9]*') dev eth0")
    lab.until("it is back", lambda: lab.news(active, "MENDED"))
    mail.flows()
    assert lab.suite(active) == before
    assert not lab.news(active, "RESTART")


def test_a_zmcontrol_that_hangs_keeps_it_from_nowhere(lab, mail, active, passive):
    lab.exec(active, "sh", "-c", "mkdir -p /run/lab; touch /run/lab/zmcontrol-stop-hang")
    lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1], timeout=240)
    lab.wait_active(passive)
    mail.flows()
    assert lab.pids(active, "zmconfigd") == []
    lab.exec(active, "mv", "/run/lab/zmcontrol-stop-hang", "/run/lab/zmcontrol-start-hang")
    moved = lab.zcsmgr(passive, "move", "zimbra", NAMES[active - 1], check=False,
                       timeout=200 * lab.PATIENCE)  # for two starts that time out
    assert moved.returncode == 2
    lab.wait_active(passive)
    mail.flows()
    assert lab.service(passive)["nodes"][active - 1]["barred"]
    assert not lab.facts(active)["primary"]


def test_a_full_file_system_refuses_mail_and_loses_none(lab, mail, active):
    before, failures = lab.suite(active), mail.failures()
    lab.exec(active, "sh", "-c", "cd /opt/zimbra; fallocate -l $(df -B1 --output=avail . | tail -1) "
             "filler; dd if=/dev/zero of=filler bs=4k oflag=append conv=notrunc; true")
    lab.until("mail is refused", lambda: mail.failures() > failures + 5)
    assert lab.service(active)["phase"] == "active"
    lab.exec(active, "rm", "/opt/zimbra/filler")
    mail.flows()
    assert lab.suite(active) == before

# SPDX-License-Identifier: GPL-2.0-or-later
"""The lower part of the stack, while the mail suite is installed or upgraded by other hands."""

from support.lab.watched import NAMES

SUITE = "/opt/zimbra/bin/zmcontrol"


def suite(lab, node, word):
    """As an administrator types it, or an installer."""
    lab.exec(node, "setpriv", "--reuid", "zimbra", "--regid", "zimbra", "--init-groups", SUITE,
             word, timeout=60 * lab.PATIENCE)


def up_to(lab, node):
    service = lab.service(node)
    return service["until"], service["holder"], service["phase"]


def test_an_upgrade_by_other_hands_and_a_restart_of_the_daemon(lab, active, mail):
    lab.zcsmgr(active, "start", "zimbra", "--until", "address")
    assert lab.pids(active, "master"), "a suite that runs is left running"
    suite(lab, active, "stop")
    suite(lab, active, "start")
    suite(lab, active, "stop")
    assert up_to(lab, active) == ("address", NAMES[active - 1], "active")
    lab.kill(active, "zcsmgrd")
    lab.wait_back(active)
    lab.wait_active(active)
    suite(lab, active, "start")
    master = lab.pids(active, "master")
    lab.zcsmgr(3 - active, "start", "zimbra")
    assert up_to(lab, active) == (None, NAMES[active - 1], "active")
    assert lab.pids(active, "master") == master, "it was taken over as it ran"


def test_the_node_is_lost_meanwhile(lab, active, passive):
    lab.zcsmgr(active, "start", "zimbra", "--until", "address")
    suite(lab, active, "stop")
    lab.crash(active)
    lab.until("its death is seen", lambda: lab.news(passive, "NODE_LOST"))
    assert "WHY_UNTIL" in lab.why(passive)
    lab.zcsmgr(passive, "confirm-down", NAMES[active - 1], "--yes", "--accept-loss")
    assert "zimbra: not running on any node" in lab.zcsmgr(passive, "status", check=False).stdout
    assert not lab.facts(passive)["primary"]
    lab.boot(active)
    lab.wait_active(active)
    assert up_to(lab, passive) == ("address", NAMES[active - 1], "active")
    assert not lab.pids(active, "master")


def test_stop_gives_all_of_it_back(lab, active):
    lab.zcsmgr(active, "start", "zimbra", "--until", "address")
    lab.zcsmgr(active, "stop", "zimbra")
    facts = lab.facts(active)
    assert not facts["primary"] and not lab.pids(active, "master")


def test_two_new_nodes_where_the_suite_is_installed_last(lab, active):
    """It fails on both, until the operator wants no more than the installer needs."""
    away = "cd /opt/zimbra && mkdir .away && mv [!.]* .away/"
    back = "cd /opt/zimbra && mv .away/* . && rmdir .away"
    name = NAMES[active - 1]
    lab.zcsmgr(active, "start", "zimbra", "--until", "filesystem")
    suite(lab, active, "stop")
    lab.exec(active, "sh", "-ec", away)
    failed = lab.zcsmgr(active, "start", "zimbra", "--timeout", "15", check=False)
    assert failed.returncode != 0
    lab.zcsmgr(active, "start", "zimbra", "--until", "address", "--on", name)
    assert up_to(lab, active) == ("address", name, "active")
    lab.exec(active, "sh", "-ec", back)
    suite(lab, active, "start")
    lab.zcsmgr(active, "start", "zimbra")
    assert up_to(lab, active) == (None, name, "active")

# SPDX-License-Identifier: GPL-2.0-or-later
"""The upgrade from 0.6.0, which left Zimbra's settings alone, while mail flows. The tests run in order."""

import os

import pytest

from support.lab.releases import released, upgrade  # noqa: F401
from support.lab.shipped import RECOMMENDED
from support.zimbra.unsynced import (PATIENCE_S, SETTINGS, complaint, in_force, losses, make,
                                     ready_to_fail_over, wait_fine, wait_shown)
from support.zimbra.zimbra_clients import Deliveries, read_mailbox
from support.zimbra.zimbra_cluster import STORE2, ZimbraCluster

LAB = {**RECOMMENDED, "settings": "", "store2": "noatime"}
MAILS_A_SECOND = 10
MAILBOXD_KEYS = ("blob_fsync", "redolog_fsync")
AT_ONCE = [name for name in SETTINGS if name not in MAILBOXD_KEYS]


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture(scope="module")
def commit():
    return "e9e14b45"


def downgrade(lab, programs):
    """Afterwards that release has mounted the disks and started Zimbra. Returns the active node."""
    node = ready_to_fail_over(lab)
    for one in lab.nodes:
        lab.replace_daemon(one, os.path.join(programs, "zcsmgrd"))
    lab.wait_settled()
    for verb in "stop", "start":
        lab.zcsmgr(node, verb, "zimbra", timeout=PATIENCE_S)
    return ready_to_fail_over(lab)


def upgrade_under_mail(lab, node):
    """Returns the settings that were in force when the new daemon had adopted Zimbra."""
    def servers():
        return [lab.pids(node, name) for name in ("slapd", "mysqld", "master")], lab.events(node, "launch")

    read_mailbox(lab)
    before = servers()
    with Deliveries(lab, MAILS_A_SECOND) as mails:
        for one in 3 - node, node:
            mails.wait_flowing()
            upgrade(lab, one)
        lab.wait_active(node)
        left = in_force(lab, node)
        mails.wait_flowing()
    assert mails.failures == 0 and servers() == before and not lab.news(node, "STOPPING")
    return left


def test_the_upgrade_makes_zimbra_sync_without_an_interruption(built, released):
    node = downgrade(built, released)
    make(built, node, *AT_ONCE)
    assert in_force(built, node) == AT_ONCE and complaint(built, node) == ""
    assert upgrade_under_mail(built, node) == []
    wait_fine(built, node)
    assert losses(built, ready_to_fail_over(built), built.crash) == set()


def test_what_needs_a_restart_is_shown_and_a_move_fixes_it(built, released):
    node = downgrade(built, released)
    make(built, node, *MAILBOXD_KEYS)
    built.exec(node, "sh", "-ec", f"chown zimbra {STORE2}; sync -f {STORE2}")
    built.as_zimbra(node, f"zmvolume -a -n second -t primaryMessage -p {STORE2} && zmvolume -sc -id 3 && "
                          "zmmailboxdctl restart norewrite")
    assert upgrade_under_mail(built, node) == []
    wait_shown(built, "mailboxd may have started with its syncs off")
    built.as_zimbra(node, "zmmailboxdctl restart norewrite")
    wait_shown(built, "Volume second is on a second file system without `dirsync`")

    built.zcsmgr(node, "move", "zimbra", timeout=PATIENCE_S)
    wait_fine(built, 3 - node)
    assert losses(built, ready_to_fail_over(built), built.crash) == set()

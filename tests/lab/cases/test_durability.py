# SPDX-License-Identifier: GPL-2.0-or-later
"""What Zimbra has acknowledged, after a power cut and a failover. Each repair has a control without it, which
must lose data. The tests run in this order."""

import os

import pytest

from support.lab.watched import NAMES
from support.zimbra.unsynced import (DEFAULTS, PATIENCE_S, losses, make, ready_to_fail_over, wait_fine,
                                     wait_shown)
from support.zimbra.zimbra_clients import MailLoad
from support.zimbra.zimbra_cluster import STORE2, ZimbraCluster

# InnoDB writes its log once a second, and the kernel commits a file system's journal by itself.
# Either may happen between an acknowledgement and the power cut.
CONTROL_CUTS = 5


@pytest.fixture(scope="module", params=["ext4", "xfs"], name="built")
def _built(request):
    lab = ZimbraCluster(f"{ZimbraCluster().base}-{os.getpid()}")
    lab.down()
    lab.up(fstype=request.param, store2="noatime", mode="fencing", board_s=0.2)
    try:
        lab.wait_active(1, seconds=PATIENCE_S)
        lab.exec(1, "sh", "-ec", f"chown zimbra {STORE2}; sync -f {STORE2}; sync -f /opt/zimbra")
        yield lab
    finally:
        lab.down()


def assert_loses(lab, expected, endanger):
    """endanger(node) creates the danger on the active node."""
    def cut_power(node):
        lab.crash(node)
        lab.set_knob("hold-zmlocalconfig", False)

    lost = set()
    for _ in range(CONTROL_CUTS):
        node = ready_to_fail_over(lab)
        endanger(node)
        lost |= losses(lab, node, cut_power)
        if lost >= expected:
            break
    assert lost == expected


def test_nothing_is_lost_right_after_the_first_start(built):
    node = ready_to_fail_over(built)
    with MailLoad(built, 8) as mails:
        mails.wait_flowing()
        assert losses(built, node, built.crash) == set()
    assert mails.count(3 - node).lost == 0


def test_zimbras_defaults_lose_mail_and_an_account_while_the_repair_hangs(built):
    """The failover does not wait for that repair."""
    def endanger(node):
        built.set_knob("hold-zmlocalconfig")
        make(built, node, *DEFAULTS)

    assert_loses(built, {"mail", "account"}, endanger)


def test_a_change_of_localconfig_survives_a_power_cut(built):
    """Without zcsmgr's sync, XFS leaves the file empty."""
    node = ready_to_fail_over(built)
    built.as_zimbra(node, "zmlocalconfig -e zimbra_session_limit_imap=60")
    assert losses(built, node, built.crash) == set()
    assert "60" in built.as_zimbra(3 - node, "zmlocalconfig zimbra_session_limit_imap").stdout


def test_a_volume_on_its_own_file_system_gets_dirsync(built):
    node = ready_to_fail_over(built)
    assert "dirsync" not in built.exec(node, "findmnt", "-no", "OPTIONS", "/opt/zimbra").stdout
    built.as_zimbra(node, f"zmvolume -a -n second -t primaryMessage -p {STORE2} && zmvolume -sc -id 3")
    assert losses(built, node, built.crash) == set()
    wait_fine(built, ready_to_fail_over(built))


def test_that_volume_loses_mail_if_it_was_mounted_by_hand(built):
    def endanger(node):
        built.zcsmgr(node, "stop", "zimbra", timeout=PATIENCE_S)
        built.zcsmgr(node, "start", "zimbra", "--until", "filesystem", "--on", NAMES[node - 1])
        built.exec(node, "mount", "/dev/drbd1", STORE2)
        built.zcsmgr(node, "start", "zimbra", timeout=PATIENCE_S)
        wait_shown(built, "Volume second is on a second file system without `dirsync`")
        assert ready_to_fail_over(built) == node

    assert_loses(built, {"mail"}, endanger)

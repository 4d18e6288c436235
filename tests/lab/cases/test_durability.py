# SPDX-License-Identifier: GPL-2.0-or-later
"""What Zimbra has acknowledged, after a power cut and a failover. Each test with a fix has a control
without it, which must lose data. They run in this order, since a fix stays in force."""

import os
import uuid

import pytest

from support.lab.reloading import distribute, exchange_heartbeats
from support.zimbra.zimbra_clients import MailLoad, deliver, read_mailbox
from support.zimbra.zimbra_cluster import STORE2, ZimbraCluster

PATIENCE_S = 300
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


def ready_to_fail_over(lab):
    """Returns the active node."""
    lab.restore()
    lab.wait_settled()
    lab.wait_sync(seconds=120)
    exchange_heartbeats(lab)
    read_mailbox(lab)
    return lab.wait_holder(seconds=PATIENCE_S)


def losses_in_a_power_cut(lab, node):
    """Creates an account, delivers mail, and cuts the power right after the last 250."""
    account = f"{uuid.uuid4().hex}@got.com"
    lab.as_zimbra(node, f"zmprov ca {account} secret")
    names = [uuid.uuid4().hex for _ in range(3)]
    assert [deliver(lab, name) for name in names] == [250] * len(names)
    lab.crash(node)

    lab.wait_active(3 - node, seconds=PATIENCE_S)
    readable = {mail["X-Name"] for mail in read_mailbox(lab)}
    found = lab.as_zimbra(3 - node, f"zmprov ga {account}", check=False)
    assert found.returncode == 0 or "NO_SUCH_ACCOUNT" in found.stderr
    return {kind for kind, is_lost in (("mail", set(names) - readable), ("account", found.returncode))
            if is_lost}


def assert_loses(lab, expected):
    lost = set()
    for _ in range(CONTROL_CUTS):
        lost |= losses_in_a_power_cut(lab, ready_to_fail_over(lab))
        if lost >= expected:
            break
    assert lost == expected


def test_zimbras_defaults_lose_mail_and_an_account(built):
    assert_loses(built, {"mail", "account"})


def test_nothing_is_lost_right_after_enable_sync(built):
    node = ready_to_fail_over(built)
    built.enable_sync(node)
    with MailLoad(built, 8) as mails:
        mails.wait_flowing()
        assert losses_in_a_power_cut(built, node) == set()
    assert mails.count(3 - node).lost == 0


def test_a_change_of_localconfig_survives_a_power_cut(built):
    """Without zcsmgr's sync, XFS leaves the file empty."""
    node = ready_to_fail_over(built)
    built.as_zimbra(node, "zmlocalconfig -e zimbra_session_limit_imap=60")
    assert losses_in_a_power_cut(built, node) == set()
    assert "60" in built.as_zimbra(3 - node, "zmlocalconfig zimbra_session_limit_imap").stdout


def test_a_volume_on_its_own_file_system_needs_dirsync(built):
    """These power cuts also show that the fix holds after a start."""
    node = ready_to_fail_over(built)
    built.enable_sync(node)
    built.as_zimbra(node, f"zmvolume -a -n second -t primaryMessage -p {STORE2} && zmvolume -sc -id 3")
    assert_loses(built, {"mail"})

    ready_to_fail_over(built)
    built.zcsmgr(1, "stop", "zimbra", timeout=PATIENCE_S)
    built.store2 = "dirsync"
    distribute(built, built.zcsmgr_conf())
    built.zcsmgr(1, "reload")
    built.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    assert losses_in_a_power_cut(built, ready_to_fail_over(built)) == set()

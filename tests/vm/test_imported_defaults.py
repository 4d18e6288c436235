# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair is taken over from real Pacemaker, with Zimbra's default settings, and then loses its active node's
power three times under mail load. The tests tell one story, and run in this order."""

import os

import pytest

from support.lab.stage import audited
from support.vm import pacemaker_cluster
from support.vm.migration import follow
from support.vm.real_store import RealStore
from support.zimbra.unsynced import DEFAULTS, in_force, losses, make, ready_to_fail_over
from support.zimbra.zimbra_clients import Deliveries, read_mailbox

MAILS_A_SECOND = 2
POWER_CUTS = 3
# InnoDB writes its log once a second, which may be between an acknowledgement and the power cut.
CONTROL_CUTS = 4
SERVERS = ("slapd", "mysqld")


@pytest.fixture(scope="module")
def built():
    lab = RealStore(f"{RealStore().base}-{os.getpid()}")
    lab.down()
    lab.up()
    try:
        for node in lab.nodes:
            lab.prepare_node(node)
            pacemaker_cluster.set_handlers(lab, node)
        pacemaker_cluster.begin(lab, patience_s=600)
        read_mailbox(lab)
        yield lab
    finally:
        lab.down()


def test_the_import_makes_zimbra_sync_without_a_restart(built):
    active = next(node for node in built.nodes if built.facts(node)["mounted"])
    assert in_force(built, active, *DEFAULTS) == list(DEFAULTS)
    servers = [built.pids(active, name) for name in SERVERS]
    with audited(built), Deliveries(built, MAILS_A_SECOND) as mails:
        follow(built, active, "2. ", "3. ")
        for node in built.nodes:  # The emulated fence agent may be too slow for the default delay.
            built.exec(node, "sh", "-c", "echo 'fencing_delay = 120; continue_alone_after = 240;' "
                       ">>/etc/zcsmgr/zcsmgr.conf")
        follow(built, active, "3. ", "Back")
        assert in_force(built, active) == []
        mails.wait_flowing()
    assert all(servers) and [built.pids(active, name) for name in SERVERS] == servers
    assert mails.lost() == set()
    for node in built.nodes:  # QEMU's power cut would also lose the commands' own changes.
        built.exec(node, "sync", "-f", "/etc")


def test_three_power_cuts_lose_no_mail_and_no_account(built):
    with audited(built), Deliveries(built, MAILS_A_SECOND) as mails:
        for _ in range(POWER_CUTS):
            active = ready_to_fail_over(built)
            mails.wait_flowing()
            assert losses(built, active, built.crash) == set()
        mails.wait_flowing()
    print(f"{len(mails.lost())} of {len(mails.acknowledged)} acknowledged mails lost")
    assert mails.lost() == set()


def test_the_same_power_cut_loses_both_without_the_repair(built):
    lost = set()
    for _ in range(CONTROL_CUTS):
        active = ready_to_fail_over(built)
        built.hold_repairs(active)
        make(built, active, *DEFAULTS)
        lost |= losses(built, active, built.crash)
        if lost == {"mail", "account"}:
            break
    assert lost == {"mail", "account"}

# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` with a power cut in each step. After each, the same command is typed again."""

import time

import pytest

from support.lab.stage import audited, counted
from support.vm.bare import NEW_PAIR, THIRD, bare_machines

COMMAND = f"{NEW_PAIR} --disk /dev/vdb --qdevice volantis"
MENU = "\nConfiguring zcs-ha"  # The packages are installed, and nothing has synced what their scripts wrote.
# The line of progress, the seconds after it, and the nodes that lose power.
CUTS = [("\n  braavos: useradd", 0.2, [2]),
        ("\n  astapor: (write /etc/zcsmgr/zcsmgr.conf)", 0, [1]),
        ("\n  braavos: systemctl restart corosync", 0.5, [1]),
        ("\n  braavos: drbdadm create-md", 0.8, [1, 2]),
        ("\n  astapor: mkfs.ext4", 1.0, [1]),
        ("\n  astapor: systemctl enable --now zcsmgr\n", 2, [1]),
        (MENU, 0, [1]),
        ("\n    Choose the same packages", 4, [1, 2]),
        ("\n  braavos: systemctl enable --now zcsmgr\n", 1, [1, 2]),
        ("] Check the pair", 1, [1, 2])]


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.boot_third_machine()
        for node in lab.nodes:  # On a real server, dpkg syncs the files that it unpacks.
            lab.shell(node, "sed -i /force-unsafe-io/d /etc/dpkg/dpkg.cfg.d/*; sync")
        yield lab


def cut_the_installation_of_the_quorum_server(lab):
    """Leaves a half-configured package, and a database that lacks the server's certificate."""
    session = lab.type(COMMAND)
    session.wait_for("\n  volantis: ")
    lab.shell(THIRD, """
        until [ -e /etc/corosync/qnetd/nssdb/cert9.db ]; do sleep 0.1; done
        pkill -STOP -f 'corosync-qnetd-[c]ertutil'; sync""")
    lab.power_cycle(THIRD)
    assert "repeat the command" in session.finish(2)
    assert "corosync-qnetd" in lab.shell(THIRD, "dpkg --audit || true")


def test_the_same_command_continues_after_a_power_cut_in_each_step(built):
    built.shell(2, "dd if=/dev/urandom of=/dev/vdb bs=1M seek=100 count=8 conv=fsync")  # an erased disk
    cut_the_installation_of_the_quorum_server(built)
    with audited(built):
        for line, delay_s, nodes in CUTS:
            if line == MENU:
                built.shell(1, "mkdir -p /run/lab; touch /run/lab/menu-hang")
            session = built.type(COMMAND)
            session.wait_for(line)
            time.sleep(delay_s)
            built.power_cycle(*nodes)
            if 1 in nodes:
                session.abandon()
            else:
                assert "repeat the command" in session.finish(2)
        built.type(COMMAND).finish()
        built.wait_sync(seconds=300)
        with counted(built, "after the power cuts", built.MAILS_A_SECOND):
            built.zcsmgr(1, "move", "zimbra", timeout=600)
    assert built.shell(THIRD, "dpkg --audit") == ""
    old_content = "dd if=/dev/vdb bs=1M skip=100 count=8 iflag=direct | md5sum"
    built.zcsmgr(1, "stop", "zimbra", timeout=600)
    assert built.shell(1, old_content) == built.shell(2, old_content)
    built.shell(1, "drbdadm primary optzimbra; e2fsck -fn /dev/drbd0")

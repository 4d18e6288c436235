# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's lines that need the full stand-in for Zimbra, typed as printed. The tests run in this
order."""

import re

import pytest

from support.lab.cluster import PACKAGES, VIP, read, write
from support.manual.backup_pair import BackupPair
from support.manual.reader import printed
from support.zimbra.snapshot_cluster import ACTIVE, PATIENCE_S, STANDBY, snapshot_cluster

RESTIC = "export RESTIC_REPOSITORY=/srv/restic RESTIC_PASSWORD=secret\n"
MAKE_PATCH = r"""set -e; mkdir -p patch fix/DEBIAN fix/opt/zimbra; touch fix/opt/zimbra/patched
    printf 'Package: fix\nVersion: 1\nArchitecture: all\nMaintainer: a\nDescription: a\n' >fix/DEBIAN/control
    dpkg-deb --build fix patch"""


class Pair(BackupPair):
    def _write_node(self, node):
        super()._write_node(node)
        layers = self.node_path(node, "usr-layers")
        write(layers, f"{read(layers)}:{PACKAGES}/wan/usr")  # for `host`
        for name in "password", "test-password":
            write(self.node_path(node, "root", "upper", name), "secret\n", 0o600)


@pytest.fixture(scope="module", name="lab")
def _lab():
    with snapshot_cluster(Pair) as lab:
        lab.verb(STANDBY)  # installs the stand-in for LVM
        lab.store_mails(20, 2, 1700000000)
        yield lab


def with_mailbox(line):
    return line.replace("test@example.com", "bob@got.com")


def test_zimbra_syncs_unasked(lab):
    assert "a failover loses" not in " ".join(lab.enter(ACTIVE, "zcsmgr check", codes=[0, 1]).split())


def test_zimbras_own_tools_are_used(lab):
    assert "/opt/zimbra/store" in lab.as_zimbra(ACTIVE, "zmvolume --list").stdout
    assert "mailbox" in lab.as_zimbra(ACTIVE, "zmblobchk start").stdout
    assert f"has address {VIP}" in lab.enter(STANDBY, "host zcs-ha.got.com", codes=[0, 1])  # 1: no MX
    before = lab.pids(ACTIVE, "master")
    lab.mark()
    lab.as_zimbra(ACTIVE, "zmcontrol restart")
    assert "Running" in lab.as_zimbra(ACTIVE, "zmcontrol status").stdout
    assert lab.pids(ACTIVE, "master") != before and not lab.news(ACTIVE, "STOPPING")


def test_a_backup_is_made_found_and_proved(lab):
    lab.put(STANDBY, "/etc/zcsmgr/restic-repository", "/srv/restic")
    lab.put(STANDBY, "/etc/zcsmgr/restic-password", "secret")
    lab.enter(STANDBY, printed("restic --repository-file"))
    lab.enter(STANDBY, "install /usr/share/doc/zcsmgr/examples/backup /etc/zcsmgr/backup")
    lab.enter(STANDBY, "zcsmgr backup -- /etc/zcsmgr/backup")
    assert lab.published("backup")["result"] == "ok"

    shell = f"{RESTIC}{printed('id=$(restic')}\n"
    archive = lab.enter(STANDBY, shell + "echo $id").split()[-1]
    assert archive in lab.enter(STANDBY, RESTIC + "restic snapshots --latest 1")
    assert re.search(r"File Count: +\d{3}", lab.enter(STANDBY, shell + "restic stats $id"))
    lab.enter(STANDBY, shell + "restic restore $id --target /mnt")
    lab.enter(STANDBY, printed("runuser -u zimbra -- tar"))
    proof = lab.enter(STANDBY, printed("zcsmgr rehearse --from /mnt/opt/zimbra\n"))
    assert "20 in 2 mailboxes" in " ".join(proof.split())


def test_a_script_asks_for_the_verdict(lab):
    assert "whole\n" in lab.ask(STANDBY, 0, "backup", "--", "sh", "-c",
                                "ls /opt/zimbra; zcsmgr backup --verdict")["output"]
    lab.enter(STANDBY, "zcsmgr backup --forget")
    assert not lab.published("backup")


def test_a_failover_and_a_patch_are_rehearsed(lab):
    for line in "zcsmgr rehearse", with_mailbox(printed("zcsmgr rehearse --mailbox")):
        lab.enter(STANDBY, line)
        assert lab.published("rehearsal")["result"] == "ok"
        lab.enter(STANDBY, "zcsmgr rehearse --forget")
        assert not lab.published("rehearsal")
    lab.enter(STANDBY, MAKE_PATCH)
    assert "Setting up fix" in lab.enter(STANDBY, printed("zcsmgr rehearse -- sh"))
    for node in lab.nodes:
        lab.enter(node, "test ! -e /opt/zimbra/patched && ! dpkg -s fix")


def test_a_snapshot_that_was_in_use_is_cleaned_up(lab):
    with lab.running(STANDBY, "backup", "until [ -e /run/lab/go ]; do sleep 0.1; done") as backup:
        lab.enter(STANDBY, "mount -o ro /dev/vg0/zcsmgr-snapshot-zimbra /mnt && touch /run/lab/go")
        backup.communicate(timeout=PATIENCE_S)
    lab.enter(STANDBY, "umount /mnt")
    assert lab.leftovers(STANDBY)
    lab.enter(STANDBY, "zcsmgr backup --clean-up")
    assert lab.leftovers(STANDBY) == ""


def test_crash_tests_count_the_mails(lab):
    for node, file in (STANDBY, "test-password"), (ACTIVE, "password"):
        lab.wait_sync(seconds=PATIENCE_S)
        line = f"zcsmgr crash-test --mailbox test@example.com --password-file /root/{file}"
        assert "0 lost" in lab.enter(node, with_mailbox(line), "yes")
        assert lab.facts(node)["mail"]

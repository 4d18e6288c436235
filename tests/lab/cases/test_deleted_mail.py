# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's "Bring back deleted mail", typed as printed, with real restic and borg. The archives are made
by the example script. The tests run in this order."""

import json
import re

import pytest

from support.manual.backup_pair import BackupPair
from support.manual.reader import printed
from support.zimbra.snapshot_cluster import ACTIVE, STANDBY, snapshot_cluster
from support.zimbra.zimbra_clients import PASSWORD, delete_mail, deliver, read_folders

ANN, BOB, EVE = "ann@got.com", "bob@got.com", "eve@got.com"
LARGE = "A line of a mail that is large enough to be compressed.\r\n" * 100
MAILS = {"first": "Hello", "large": LARGE, "third": "Hello", "last": "Hello"}


class Pair(BackupPair):
    def type(self, node, line, answer="", **options):
        """With the repositories' variables. A server that the line leaves running keeps its output."""
        variables = (f"export RESTIC_REPOSITORY={self.path('restic')} RESTIC_PASSWORD=secret "
                     f"BORG_REPO={self.path('borg')} BORG_PASSPHRASE=secret\n")
        return self.enter(node, variables + line, answer, **options)

    def back_up(self, program):
        self.put(STANDBY, f"/etc/zcsmgr/{program}-repository", self.path(program))
        self.put(STANDBY, f"/etc/zcsmgr/{program}-password", "secret")
        return self.enter(STANDBY, "zcsmgr backup -- /etc/zcsmgr/backup")


@pytest.fixture(scope="module", name="lab")
def _lab():
    with snapshot_cluster(Pair) as lab:
        lab.verb(STANDBY)  # installs the stand-in for LVM
        lab.as_zimbra(ACTIVE, f"zmvolume -e -id 1 -c true && zmprov ca {EVE} {PASSWORD}")
        for name, body in MAILS.items():
            for user in ANN, BOB, EVE:
                assert deliver(lab, f"{name} of {user}", user, body=body) == 250
        lab.enter(ACTIVE, "sync -f /opt/zimbra")  # Zimbra does not sync the end of a compressed mail.
        lab.enter(STANDBY, "install /usr/share/doc/zcsmgr/examples/backup /etc/zcsmgr/backup")
        lab.type(STANDBY, "restic init && borg init --encryption repokey")
        for program in "restic", "borg":
            assert "Warning: Volume" in lab.back_up(program)
        assert deliver(lab, "newer than the archives", ANN) == 250
        delete_mail(lab, f"first of {BOB}", BOB)  # Nobody asks for this one.
        yield lab


def for_user(line, user):
    return line.replace("ann@example.com", user)


def contents(lab, user):
    return sorted((mail.name, mail.text, mail.received) for mail in read_folders(lab, user))


def delete(lab, user, *words):
    """Without words, all mail."""
    for mail in read_folders(lab, user):
        if not words or mail.name.split()[0] in words:
            delete_mail(lab, mail.name, user, mail.folder)


def check_recovery(lab, line, user, words):
    """The mails return with their bytes and their dates, once, and nobody else's mailbox changes."""
    others = {other: read_folders(lab, other) for other in {ANN, BOB, EVE} - {user}}
    before = contents(lab, user)
    delete(lab, user, *words)
    deleted = len(before) - len(contents(lab, user))
    assert deleted == (len(words) or len(MAILS))
    assert f"{deleted} mails delivered." in lab.enter(ACTIVE, for_user(line, user), "yes")
    after = contents(lab, user)
    assert [mail[:2] for mail in after] == [mail[:2] for mail in before]
    # The date is that of the header Received, which mailboxd writes a moment before the row.
    assert all(0 <= old[2] - new[2] <= 2 for old, new in zip(before, after))
    assert sum(mail.folder.startswith("Recovered 2") for mail in read_folders(lab, user)) == deleted
    assert "0 mails delivered" in lab.enter(ACTIVE, for_user(line, user), "yes")
    assert contents(lab, user) == after
    assert {other: read_folders(lab, other) for other in others} == others


def test_restic_brings_back_deleted_mail(lab):
    archive, = re.findall(r"^([0-9a-f]{8}) ", lab.type(ACTIVE, "restic snapshots --host zimbra"), re.M)
    lab.type(ACTIVE, "exec >/root/mount.log 2>&1\nrestic mount /mnt &")
    lab.until("restic serves", lambda: "Now serving" in lab.enter(ACTIVE, "cat mount.log"), 120, 0.3)
    line = printed("zcsmgr recover-mail --from /mnt/ids").replace("ID", archive)
    check_recovery(lab, line, ANN, ["large", "last"])
    check_recovery(lab, line, EVE, [])
    lab.enter(ACTIVE, "umount /mnt")
    lab.until("restic has ended", lambda: not lab.pids(ACTIVE, "restic"))


def test_borg_brings_back_deleted_mail(lab):
    archive, = re.findall(r"^zimbra-whole-\S+", lab.type(ACTIVE, "borg list"), re.M)
    lab.type(ACTIVE, printed("borg mount").replace("ID", archive))
    line = printed("zcsmgr recover-mail --from /mnt --mailbox")
    check_recovery(lab, line, ANN, ["large", "last"])
    check_recovery(lab, line, EVE, [])

    for node, user, code in (ACTIVE, "nobody@got.com", "UNKNOWN_MAILBOX"), (STANDBY, ANN, "NOT_ACTIVE"):
        assert json.loads(lab.enter(node, for_user(line, user) + " --json", codes=[1]))["code"] == code
    lab.type(ACTIVE, "borg umount /mnt")
    assert lab.enter(ACTIVE, "ls /mnt/opt", codes=[2])


def test_a_whole_mailbox_is_exported_from_an_archive_and_imported(lab):
    others, before = read_folders(lab, ANN), contents(lab, BOB)
    lab.type(STANDBY, f"{printed('id=$(restic')}\nrestic restore $id --target /mnt")
    lab.enter(STANDBY, printed("runuser -u zimbra -- tar"))
    lab.enter(STANDBY, for_user(printed("zcsmgr rehearse --from /mnt/opt/zimbra -- su"), BOB))
    lab.enter(STANDBY, "ssh astapor 'cat >ann.tgz' <ann.tgz")
    lab.enter(ACTIVE, "install -o zimbra -m 600 ann.tgz /var/tmp")
    lab.enter(ACTIVE, for_user(printed("su - zimbra -c 'zmmailbox -z -t 0"), BOB))
    after = contents(lab, BOB)
    assert [mail[0] for mail in after] == sorted(f"{name} of {BOB}" for name in MAILS)
    assert set(before) < set(after) and read_folders(lab, ANN) == others

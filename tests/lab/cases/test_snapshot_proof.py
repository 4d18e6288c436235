# SPDX-License-Identifier: GPL-2.0-or-later
"""What a successful backup and its proof mean, with real restic and the example script. Zimbra has a second
volume on a shared disk. The tests run in this order."""

import json
import os
import pathlib
import re
import time

import pytest

from support.lab.cluster import SOURCE, run
from support.zimbra.snapshot_cluster import (ACTIVE, PATIENCE_S, READ, STANDBY, SnapshotCluster,
                                             snapshot_cluster)
from support.zimbra.zimbra_clients import deliver

HSM = "/opt/zimbra/store2"
SCRIPT = ("--", "/etc/zcsmgr/backup")
MAILS, MAILBOXES, NEWEST = 1000, 20, 1700000000


class WithSharedDisk(SnapshotCluster):
    shared = ""

    def zcsmgr_conf(self):
        if not self.shared:
            image = self.path("snapshots", "shared.img")
            os.makedirs(os.path.dirname(image), exist_ok=True)
            run(["mke2fs", "-q", "-t", "ext4", "-E", "root_owner=6997:6997", image, "16M"])
            self.shared = self.path("shared")  # The nodes have a /dev of their own.
            run(["cp", "-a", run(["losetup", "--find", "--show", image]).stdout.strip(), self.shared])
        return super().zcsmgr_conf().replace('{ type = "address";', (
            f'{{ type = "filesystem"; name = "hsm"; device = "{self.shared}"; directory = "{HSM}"; '
            'fstype = "ext4"; options = "dirsync,nofail"; },\n{ type = "address";'), 1)

    def restic(self, script):
        """As the administrator on the standby."""
        return self.exec(STANDBY, "bash", "-ec", f"export RESTIC_REPOSITORY={self.path('restic')} "
                         f"RESTIC_PASSWORD=secret\n{script}", timeout=PATIENCE_S).stdout

    def marked(self, verdict):
        return self.restic(f"restic dump --host zimbra-{verdict} latest id || true").strip()


CHANGELOG = "../packaging/changelog"  # its entry for 0.5.0 has the commands for older archives


def manual(page, beginning):
    text = pathlib.Path(SOURCE, "docs", page).read_text(encoding="utf-8")
    return re.search(rf"^ +({re.escape(beginning)}.*)", text, re.M)[1]


@pytest.fixture(scope="module", name="lab")
def _lab():
    with snapshot_cluster(WithSharedDisk) as lab:
        lab.store_mails(MAILS, MAILBOXES, NEWEST)
        lab.exec(STANDBY, "install", f"{SOURCE}/conf/backup", "/etc/zcsmgr")
        lab.put(STANDBY, "/etc/zcsmgr/restic-repository", lab.path("restic"))
        lab.put(STANDBY, "/etc/zcsmgr/restic-password", "secret\r\n")
        lab.exec(STANDBY, "sh", "-c", manual("backup.md", "restic --repository-file"))
        yield lab


@pytest.fixture(name="restore")
def _restore(lab, tmp_path):
    """Gives the restored directory of Zimbra, by the commands of "Prove a backup"."""
    def restore(verdict):
        target = lab.path(tmp_path.name)
        os.makedirs(target, exist_ok=True)  # It stands for the mounted /mnt.
        lab.restic(f"{manual('backup.md', 'id=$(restic').replace('whole', verdict)}\n"
                   f"{manual('backup.md', 'restic restore').replace('/mnt', target)}\n"
                   f"{manual('backup.md', 'runuser -u zimbra -- tar').replace('/mnt', target)}")
        return f"{target}/opt/zimbra"
    return restore


def test_a_mount_that_the_service_can_do_without_and_has_no_data_is_not_missed(lab):
    assert lab.ask(STANDBY, 0, "backup", *SCRIPT)["missing"] == []
    assert lab.marked("whole") and not lab.marked("partial")


def test_the_proof_counts_the_mails_and_names_the_one_that_is_missing(lab, restore):
    restored = restore("whole")
    answer = lab.ask(STANDBY, 0, "rehearse", "--from", restored)
    assert answer["stored_mail"] == {"count": MAILS, "mailboxes": MAILBOXES, "newest_time": NEWEST}
    day = time.strftime("%F", time.localtime(NEWEST))
    assert f"{MAILS} in {MAILBOXES} mailboxes, the newest of {day}" in answer["text"]
    assert not any("mail" in text for text in answer["untested"][1:])
    assert "the resource hsm" in answer["untested"]
    blob = sorted(pathlib.Path(restored).glob("store/*/*/msg/*/*.msg"))[MAILS // 3]
    blob.unlink()
    answer = lab.ask(STANDBY, 2, "rehearse", "--from", restored, "--", "echo", "recovered")
    assert answer["code"] == "STORED_MAIL_MISSING" and "recovered" in answer["output"]
    assert answer["text"].startswith("1 stored mail is missing") and \
        f"/opt/zimbra/{blob.relative_to(restored)}" in answer["text"]


def test_an_archive_of_a_full_snapshot_is_not_marked_and_leaves_no_lock(lab):
    """The snapshot fills, first as restic exits with 0, and then while restic runs."""
    whole = lab.marked("whole")
    wrapper = 'restic() { command restic "$@" && if [ $1 = backup ]; then touch /run/lab/lvm/full; fi; }'
    answer = lab.ask(STANDBY, 2, "backup", "--", "bash", "-c", f"{wrapper}; . /etc/zcsmgr/backup")
    assert answer["code"] == "SNAPSHOT_FULL" and " saved" in answer["output"]
    lab.exec(STANDBY, "rm", "/run/lab/lvm/full")
    wrapper = "restic() { [ $1 != backup ] || sleep 611 | command restic backup --stdin; }"
    with lab.running(STANDBY, "backup", f"{wrapper}; . /etc/zcsmgr/backup", shell="bash") as backup:
        lab.until("restic has locked", lambda: os.listdir(lab.path("restic", "locks")), PATIENCE_S)
        lab.exec(STANDBY, "touch", "/run/lab/lvm/full")
        assert json.load(backup.stdout)["code"] == "SNAPSHOT_FULL"
    lab.exec(STANDBY, "rm", "/run/lab/lvm/full")
    assert lab.marked("whole") == whole and os.listdir(lab.path("restic", "locks")) == []


def test_unmarked_archives_can_be_told_apart(lab):
    """As with 0.4.0: the newest was made without the script, and the one before it lacks the store."""
    lab.ask(STANDBY, 0, "backup", "--", "bash", "-c", 'restic() { [ $1 != backup ] || set -- "$@" -e store; '
            'command restic "$@"; }; . /etc/zcsmgr/backup')
    lab.restic("restic backup --host zimbra /etc/hosts")
    ids = re.findall(r"^([0-9a-f]{8}) ", lab.restic(manual(CHANGELOG, "restic snapshots")), re.M)
    stats = manual(CHANGELOG, "restic stats")
    counts = [int(re.search(r"Count: +(\d+)", lab.restic(f"id={one}; {stats}"))[1]) for one in ids]
    assert [count > MAILS for count in counts] == [True, True, False]


def test_a_second_volume_is_named_and_the_replica_is_still_saved(lab, restore):
    lab.as_zimbra(ACTIVE, f"zmvolume -a -n second -t primaryMessage -p {HSM} && zmvolume -sc -id 3")
    assert deliver(lab, "on-the-second-volume") == 250
    whole = lab.marked("whole")
    answer = lab.ask(STANDBY, 2, "backup", "--scheduled", "--force", *SCRIPT)
    assert (answer["code"], answer["missing"]) == ("BACKUP_INCOMPLETE", [HSM])
    lab.expect_warnings("backup", f"without {HSM} (Volume second)")
    assert lab.marked("whole") == whole
    restored = restore("partial")
    assert pathlib.Path(restored, "../../var/lib/zcsmgr-snapshot/facts/not-in-this-archive").read_text() == \
        f"{HSM}\n"
    assert f"{HSM}/0/" in lab.ask(STANDBY, 2, "rehearse", "--from", restored)["text"]

    lab.put(STANDBY, "/etc/zcsmgr/backup-options", f'OPTIONS="{re.search("`(.*)`", answer["text"])[1]}"\n')
    assert lab.ask(STANDBY, 0, "backup", "--scheduled", "--timer", *SCRIPT)["saved_elsewhere"] == [HSM]
    assert lab.marked("whole") != whole
    untested = lab.ask(STANDBY, 0, "rehearse", "--from", restored)["untested"]
    assert f"the mail in volume second ({HSM})" in untested


def test_an_object_store_and_a_local_disk_are_named_also_while_zimbra_cannot_list_them(lab):
    lab.exec(ACTIVE, "install", "-d", "-o", "zimbra", "/var/store3")
    lab.as_zimbra(ACTIVE, "zmvolume -a -n third -t secondaryMessage -p /var/store3 && mysql -e \"INSERT INTO "
                  "zimbra.volume (type, name, path, store_type) VALUES (2, 'bucket', '/S3-mail', 2)\"")
    assert lab.ask(STANDBY, 2, "backup", *READ)["missing"] == ["/S3-mail", "/var/store3"]
    with lab.knob("fail-zmlocalconfig"):
        assert lab.ask(STANDBY, 2, "backup", "--saved-elsewhere", "/var", *READ)["missing"] == ["/S3-mail"]


def test_a_rehearsal_of_the_snapshot_lists_the_mail_that_it_has_not_compared(lab):
    answer = lab.ask(STANDBY, 0, "rehearse")
    assert answer["stored_mail"]["mailboxes"] == 10
    assert [text for text in answer["untested"][1:] if "mail" in text] == [
        f"the mail in volume second ({HSM})", "the mail in volume third (/var/store3)",
        "the mail in volume bucket (/S3-mail)", f"the stored mail of 11 of {MAILBOXES + 1} mailboxes"]

# SPDX-License-Identifier: GPL-2.0-or-later
"""Saved mail on its way into Maildirs and the hold queue. The lab and the machines add Postfix and Zimbra."""
import gzip
import os
import pathlib
import shutil
import struct
import tempfile
from unittest import mock

import pytest

from support.cli.machine import require
from support.cli.queue_files import queue_file

from base.console import Console
from base.outcome import Refusal
from verbs.recovery import mail_file, recover_mail, redo_log, tree
from verbs.recovery.redelivery import Redelivery, Source, Tally
from verbs.recovery.to_maildir import Maildirs
from verbs.recovery.to_queue import Queue

ANN, BOB, POSTFIX = 60001, 60002, 60003


def mail(number, recipient=None):
    delivered = f"Delivered-To: {recipient}\n" if recipient else ""
    return f"{delivered}From: a@got.com\nMessage-ID: <{number}@got.com>\n\nmail {number}\n".encode()


class Site:
    """The service's directory, and a saved tree of it."""

    def __init__(self, top):
        self.live, self.root = top / "live", top / "saved"
        self.saved = self.root / self.live.relative_to("/")
        self.paths, self.recorded, self.host = [], set(), mock.Mock()
        for top in (self.live, self.saved):
            self.maildir(top / "ann", ANN)
        (self.live / "spool/hold").mkdir(parents=True)
        os.chown(self.live / "spool/hold", POSTFIX, POSTFIX)

    def maildir(self, top, uid):
        for directory in (top, top / "cur", top / "new", top / "tmp"):
            directory.mkdir(0o700, parents=True, exist_ok=True)
            os.chown(directory, uid, uid)

    def write(self, top, name, content, uid=ANN):
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).write_bytes(content)
        (top / name).chmod(0o700 if name.startswith("spool") else 0o600)
        os.chown(top / name, uid, uid)
        if top == self.saved:
            self.paths.append(str(self.live / name))

    def recover(self, paths=None, store=None):
        tally = Tally()
        redelivery = Redelivery(Console(True), tally, Source(str(self.root), "", 0, self.recorded.update),
                                store or Maildirs([str(self.live)]),
                                Queue(self.host, str(self.live / "spool"), "/sbin"))
        redelivery.plan(paths or self.paths, set(self.recorded))
        redelivery.apply()
        return tally

    def mails(self, user="ann"):
        return sorted(path.read_bytes() for path in (self.live / user).rglob("*") if path.is_file())

    def held(self):
        return [mail_file.read(str(path)).recipients for path in (self.live / "spool/hold").iterdir()]

    def released(self):
        return [name for call in self.host.run.call_args_list if "-H" in call.args
                for name in call.kwargs["stdin"].split()]


@pytest.fixture
def site():
    require("root")
    top = pathlib.Path(tempfile.mkdtemp())  # Other users cannot enter pytest's directories.
    top.chmod(0o755)
    yield Site(top)
    shutil.rmtree(top)


def test_mail_returns_to_its_folder_with_its_owner_and_date(site):
    site.maildir(site.saved / "ann/.Orders", ANN)
    site.write(site.saved, "ann/.Orders/cur/5.M1:2,S", mail(1))
    os.utime(site.saved / "ann/.Orders/cur/5.M1:2,S", (5, 5))
    assert site.recover().delivered == 1
    found = (site.live / "ann/.Orders/new/5.M1:2,S").stat()
    assert (found.st_uid, found.st_mode & 0o777, found.st_mtime) == (ANN, 0o600, 5)
    assert (site.live / "ann/.Orders/cur").stat().st_uid == ANN


def test_what_the_mailbox_has_is_skipped(site):
    site.maildir(site.live / "ann/.Trash", ANN)
    for number in range(1, 5):
        site.write(site.saved, f"ann/new/{number}.M1", mail(number))
    site.write(site.live, "ann/cur/1.M1:2,S", mail(1))
    site.write(site.live, "ann/.Trash/cur/9.M9:2,", mail(2))
    site.write(site.live, "ann/new/8.M8", b"Received: a second delivery\n" + mail(3))
    tally = site.recover()
    assert (tally.present, tally.delivered, len(site.mails())) == (3, 1, 4)


def test_a_recovered_mail_that_the_user_deletes_stays_deleted(site):
    site.write(site.saved, "ann/new/1.M1", mail(1))
    site.recover()
    (site.live / "ann/new/1.M1").unlink()
    assert site.recover().delivered == 0 and site.mails() == []


def test_no_mail_goes_into_the_maildir_of_another_user(site):
    site.maildir(site.live / "ann", BOB)
    site.write(site.saved, "ann/new/1.M1", mail(1))
    assert [one.reason for one in site.recover().left] == [
        f"{site.live}/ann and the saved mail belong to different users"]
    assert site.mails() == []


def test_a_link_in_a_maildir_leads_nowhere_that_its_owner_cannot_write(site):
    site.maildir(site.live / "bob", BOB)
    (site.live / "ann/new").rmdir()
    (site.live / "ann/new").symlink_to(site.live / "bob/new")
    site.write(site.saved, "ann/new/1.M1", mail(1))
    assert [one.has_failed for one in site.recover().left] == [True]
    assert site.mails("bob") == [] and os.geteuid() == 0


def test_queued_mail_goes_only_to_those_who_lack_it(site):
    site.maildir(site.live / "bob", BOB)
    site.write(site.saved, "ann/new/1.M1", mail(1, "ann@got.com"))
    site.write(site.live, "bob/new/2.M2", mail(1, "bob@got.com"), BOB)
    site.write(site.live, "spool/deferred/B/B00001", queue_file(mail(1), "dan@far.com"))
    site.write(site.saved, "spool/active/A00001",
               queue_file(mail(1), "ann@got.com", "bob@got.com", "cid@far.com", "dan@far.com"))
    tally = site.recover()
    assert (tally.delivered, tally.requeued, site.held()) == (1, 1, [["cid@far.com"]])
    (held,) = (site.live / "spool/hold").iterdir()
    assert site.released() == [held.name] and int(held.name[5:], 16) == held.stat().st_ino
    assert (held.stat().st_uid, held.stat().st_mode & 0o777) == (POSTFIX, 0o700)


def test_mail_for_an_alias_is_queued_again_although_one_member_has_it(site):
    site.write(site.saved, "ann/new/1.M1", mail(1, "team@got.com"))
    site.write(site.saved, "spool/deferred/A/A00001", queue_file(mail(1), "team@got.com"))
    site.recover()
    assert site.held() == [["team@got.com"]]


def test_stored_mail_that_the_queue_will_deliver_is_left_to_the_queue(site):
    site.write(site.saved, "ann/new/1.M1", mail(1, "ann@got.com"))
    site.write(site.live, "spool/deferred/B/B00001", queue_file(mail(1), "ann@got.com"))
    assert site.recover().delivered == 0
    (site.live / "spool/deferred/B/B00001").unlink()  # Postfix has given up.
    assert site.recover().delivered == 1


def test_held_mail_stays_on_hold(site):
    site.write(site.saved, "spool/hold/A00001", queue_file(mail(1), "cid@far.com"))
    site.recover()
    site.recover()
    assert (site.held(), site.released()) == ([["cid@far.com"]], [])


@pytest.mark.parametrize("was_recorded", [False, True])
def test_a_mail_that_an_interruption_has_left_on_hold_is_released_and_not_doubled(site, was_recorded):
    site.write(site.saved, "spool/active/A00001", queue_file(mail(1), "cid@far.com"))
    site.host.run.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        site.recover()
    site.host = mock.Mock()
    if not was_recorded:
        site.recorded.clear()
    site.recover()
    assert len(site.held()) == len(site.released()) == 1


def test_an_archive_gives_back_only_the_named_users_missing_mail(site):
    site.maildir(site.saved / "bob", BOB)
    site.write(site.saved, "bob/new/3.M1", mail(3), BOB)
    for number in (1, 2):
        site.write(site.saved, f"ann/new/{number}.M1", mail(number))
    site.write(site.live, "ann/cur/1.M1:2,S", mail(1))
    store = Maildirs([str(site.live)])
    assert site.recover(store.list_missing(str(site.root), f"{site.live}/ann"), store).delivered == 1
    assert site.mails() == [mail(1), mail(2)] and not (site.live / "bob").exists()
    with pytest.raises(Refusal, match="must be the path of a Maildir"):
        store.list_missing(str(site.root), "ann@got.com")


def redo_records(mailbox, item, change, text):
    data, address = gzip.compress(text, mtime=0)[10:], b"ann@got.com"
    stream = b"\x1f\x8b\x08" + bytes(7) + data
    return (struct.pack(">i", len(stream)) + stream + b"ZMREDO" +
            struct.pack(">4xi8xi16xii", 27, change, mailbox, len(address)) + address +
            struct.pack(">13x44s8xi", redo_log.digest(text).encode(), item))


def test_a_damaged_blob_is_taken_from_the_redo_log_unless_two_records_name_it(tmp_path):
    blobs = [f"/opt/zimbra/store/0/7/msg/0/{item}-3.msg" for item in (257, 258, 259)]
    log = tmp_path / "redo.log"
    assert not list(redo_log.salvage(str(log), blobs))
    log.write_bytes(redo_records(8, 257, 3, mail(0)) + redo_records(7, 257, 3, mail(1)) +
                    redo_records(7, 258, 3, mail(2)) + redo_records(7, 258, 3, mail(3)) +
                    redo_records(7, 259, 3, mail(4))[:-9])
    assert dict(redo_log.salvage(str(log), blobs)) == {blobs[0]: mail(1)}


def test_an_assignment_is_refused_if_two_trees_have_mail_of_that_mailbox():
    def saved_tree(name, recovered=()):
        return mock.Mock(shown=name, contents=lambda: {"mails": {blob: False}},
                         recovered=lambda: {*recovered})

    blob = "/opt/zimbra/store/0/7/msg/0/257-3.msg"
    request = recover_mail.Request(assignments=[(7, "a@got.com")])
    recover_mail._check_assignments([saved_tree("first", [blob]), saved_tree("second")], request)
    with pytest.raises(Refusal, match="first and second each have mail of a mailbox 7"):
        recover_mail._check_assignments([saved_tree("first"), saved_tree("second")], request)


@pytest.mark.parametrize("planted", ["link", "own directory", "open directory"])
def test_trees_are_kept_only_in_a_directory_of_roots(site, planted):
    path = site.live / ".zcsmgr-saved"
    if planted == "link":
        site.root.chmod(0o700)
        path.symlink_to(site.root)
    else:
        path.mkdir(0o700 if planted == "own directory" else 0o755)
        os.chown(path, ANN if planted == "own directory" else 0, 0)
    with pytest.raises(Refusal, match="only root can enter"):
        tree.pin_private(str(path), str(path))

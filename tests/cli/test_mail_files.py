# SPDX-License-Identifier: GPL-2.0-or-later
"""How the recovery reads a file: what counts as a mail, what it shows of it, and when two are the same."""
import bz2
import gzip
import json
import lzma
import os
import subprocess

import pytest

from support.cli.command import PYTHON
from support.cli.queue_files import queue_file, record
from support.paths import SOURCE

MAIL = b"Date: today\nFrom: a@got.com\nTo: b@got.com\nMessage-ID: <1@got.com>\nSubject: hello\n\nhello\n"
SUMMARY = {"date": "today", "from": "a@got.com", "to": "b@got.com", "subject": "hello"}
BLOB, QUEUED = "store/0/7/msg/0/257-3.msg", "spool/deferred/A/A1B2C3D4"
# The product's Python may be older than pytest's.
PROGRAM = """
import json, sys
sys.path.insert(0, sys.argv[1])
from verbs.recovery import delivery, places, worker
side = worker.Side(None, "mail", None)
for root, path in map(json.loads, sys.stdin):
    side._roots = {"/srv": root}
    kind, summary, _ = side.describe([["/srv/" + path, bool(places.blob("/" + path)) or "/cur/" in path]])[0]
    saved = delivery.load(root, "/" + path) if summary else None
    print(json.dumps([kind, summary, saved and saved.identity, saved and saved.size]), flush=True)
"""


@pytest.fixture(scope="module")
def reader():
    with subprocess.Popen(["timeout", "300", PYTHON, "-EsBc", PROGRAM, SOURCE / "zcsmgr/admin"], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        yield process


@pytest.fixture
def read(reader, tmp_path):
    """Returns a file's kind, summary, identity and size."""
    def read_file(content, path=BLOB, mode=0o600):
        file = tmp_path / path
        file.parent.mkdir(parents=True, exist_ok=True)
        if content is not None:
            file.write_bytes(content)
            file.chmod(mode)
        print(json.dumps([str(tmp_path), path]), file=reader.stdin, flush=True)
        return json.loads(reader.stdout.readline())
    return read_file


def test_a_mail_is_known_by_its_header(read):
    assert read(b"Return-Path: <a@got.com>\r\nReceived: from x\r\n\tby y\r\n"
                b"Date: Thu, 1 Jan 2026 03:00:00 +0100\r\nFROM: A <a@got.com>\r\n"
                b"Subject: a long\r\n  subject \r\n\r\nFrom: no field\r\n")[:2] == [
        "mail", {"date": "Thu, 1 Jan 2026 03:00:00 +0100", "from": "A <a@got.com>", "to": "",
                 "subject": "a long    subject"}]


@pytest.mark.parametrize("content", [
    b"Subject: a draft\n", b"Content-Type: multipart/mixed; name=\xc3\xbc\xff\n" + MAIL,
    b"Received: by x\n\nno sender", b"Received: by x\nno empty line\n", b"X: y\n" * 8000 + MAIL])
def test_a_careless_mail_is_a_mail(read, content):
    assert read(content)[0] == "mail"


@pytest.mark.parametrize("content", [
    b"", b"\r\nFrom: a\nDate: b\n", b"#!/bin/sh\necho From: a\n", b"%PDF-1.4\n",
    b"Date: today\nMessage-ID: <1@got.com>\nContent-Type: multipart/digest\n\nan appointment"])
def test_zimbras_other_blobs_are_no_mails(read, content):
    assert read(content)[0] == "other"


@pytest.mark.parametrize("path",
                         ["store/incoming/1-1.msg", "ann/Maildir/tmp/1.M1", "spool/incoming/A1B2C3D4"])
def test_a_mail_that_is_still_being_received_is_not_counted(read, path):
    assert read(MAIL, path)[0] == "other"


@pytest.mark.parametrize("compress", [gzip.compress, bz2.compress, lzma.compress])
def test_a_compressed_mail_is_the_same_mail(read, compress):
    large = MAIL + os.urandom(50000).hex().encode()
    assert read(compress(large)) == read(large)
    assert read(large)[1::2] == [SUMMARY, len(large)]


@pytest.mark.parametrize("content, path", [
    (b"\x1f\x8b\x08 damaged", BLOB), (b"\x28\xb5\x2f\xfd zstd", "ann/cur/1.M1:2,"),
    (queue_file(MAIL, "b@got.com")[:-9], QUEUED), (record("p", b"2") * 2 + record("p", b"3"), QUEUED)])
def test_an_unreadable_file_in_a_mails_place_counts_as_a_mail(read, content, path):
    assert read(content, path, 0o700)[0] == "unreadable"


def test_links_and_pipes_are_not_opened(read, tmp_path):
    read(MAIL, "secret")
    (tmp_path / BLOB).parent.mkdir(parents=True)
    (tmp_path / BLOB).symlink_to(tmp_path / "secret")
    os.mkfifo(tmp_path / "pipe")
    assert read(None)[:2] == read(None, "pipe")[:2] == ["other", {}]


def test_queued_mail_shows_who_still_waits_for_it(read):
    content = queue_file(MAIL, "Ann@got.com", "bob@got.com").replace(record("R", b"bob@got.com"),
                                                                     record("D", b"bob@got.com"))
    assert read(content, QUEUED, 0o700)[:2] == ["queued", {**SUMMARY, "to": "ann@got.com"}]


def test_a_queue_file_is_read_with_a_milters_changes(read):
    def pointer(offset):
        return record("p", b"%15d" % offset)

    start = record("T", b"1 0") + record("R", b"b@got.com") + record("M", b"") + record("N", b"From: a")
    rest = record("N", b"") + record("L", b"x" * 300) + record("N", b"y") + record("X", b"") + record("E",
                                                                                                      b"")
    back = len(start + pointer(0))
    content = start + pointer(back + len(rest)) + rest + record("N", b"Subject: added") + pointer(back)
    assert read(content, QUEUED, 0o700)[2] == read(b"From: a\nSubject: added\n\n" + b"x" * 300 + b"y\n")[2]


def test_a_mail_is_the_same_whichever_way_it_took(read):
    delivered = b"Return-Path: <a@got.com>\r\nReceived: by LMTP\r\n" + MAIL.replace(b"\n", b"\r\n")
    assert read(MAIL)[2] == read(delivered)[2] == read(queue_file(MAIL, "b@got.com"), QUEUED, 0o700)[2]


def test_different_mails_are_told_apart(read):
    anonymous = MAIL.replace(b"Message-ID", b"X")
    mails = [MAIL, MAIL + b"more\n", MAIL.replace(b"Subject: hello", b"Subject: other"),
             b"Received: id 1\n" + anonymous, b"Received: id 2\n" + anonymous]
    assert len({json.dumps(read(mail)[2]) for mail in mails}) == len(mails)
    assert read(b"Received: by LMTP\n" + mails[-1])[2] == read(mails[-1])[2]


@pytest.mark.parametrize("written, shown", [
    (b"=?utf-8?Q?Gr=C3=BC=C3=9Fe_aus?= Wien", "Grüße aus Wien"),
    (b"=?ISO-8859-1?q?Gr=FC=DFe?=", "Grüße"),
    (b"=?utf-8?B?R3LDvMOfZQ==?=", "Grüße"),
    (b"=?utf-8?B?R3I=?=\r\n =?utf-8?B?w7zDn2U=?=", "Grüße"),
    (b"=?utf-8*de?Q?so?= =?utf-8?Q?_weit?= =?", "so weit =?"),
    (b"=?nonsense?Q?a=20b?=", "a b"),
    (b"=?utf-8?X", "=?utf-8?X"),
    (b"=?utf-8?Q?=4?=", "=4"),
    (b"=?utf-8?B?A?=", "=?utf-8?B?A?="),
    (b"=?utf-8?B??= =??Q?a?= =?zlib?Q?b?= =?idna?Q?c?= =?utf-7?Q?+2AA-?=", "abc?"),
    (b"\xe2\x82\xac =?utf-8?Q?=1B=0A=FF?=", "€   ?"),
    (b"a\rb\0c", "a b c"),
    (b"caf\xe9 \x1b[2J", "caf?  [2J"),
    (b"a" + "ü".encode() * 200, "a" + "ü" * 79),
    ("ü".encode() * 200, "ü" * 79),
])
def test_a_subject_is_decoded_to_harmless_text(read, written, shown):
    assert read(b"Date: x\nFrom: y\nSubject: " + written + b"\n\n")[1]["subject"] == shown

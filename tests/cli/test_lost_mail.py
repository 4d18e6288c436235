# SPDX-License-Identifier: GPL-2.0-or-later
"""The list of lost mail. An operator reads it before discarding a replica, so it says if it is incomplete."""
import json
import os
import pathlib
import subprocess
import time

import pytest

from support.cli.command import PYTHON

HELPER = pathlib.Path(__file__).parents[2] / "zcsmgr" / "helpers" / "lost_mail"
MAIL = b"Date: today\nFrom: a@got.com\nSubject: hello\n\nhello\n"
PROGRAM = """
import os, sys
sys.path.insert(0, sys.argv[1])
import listing
since_s, search_s, read_s = 0, float("inf"), float("inf")
{prepare}
files = listing.Listing("root", since_s, sys.argv[2])
files.search(search_s)
files.report("list", read_s)
"""
NOTE_DIRECTORIES = """
def scandir(path, real=os.scandir):
    with open("read", "ab") as notes:
        notes.write(path + b" ")
    return real(path)
os.scandir = scandir
"""


@pytest.fixture
def root(tmp_path):
    root = tmp_path / "root"
    root.mkdir()
    (root / "mail").write_bytes(MAIL)
    (root / "other").write_text("hello\n")
    return root


def examine(root, prepare="", remark=b""):
    """Returns the mails and the totals."""
    lines = subprocess.run([PYTHON, "-EsBc", PROGRAM.format(prepare=prepare), HELPER, remark],
                           cwd=root.parent, stdout=subprocess.PIPE, check=True, timeout=60,
                           env={"LC_ALL": "C.UTF-8"}).stdout.splitlines()
    assert all(len(line) < 512 for line in lines)
    *mails, totals = [json.loads(line.decode()) for line in lines]
    return mails, totals


def counts(root, prepare=""):
    totals = examine(root, prepare)[1]
    return totals["mails"], totals["others"], totals["all"]


def header_of(root, content):
    (root / "mail").write_bytes(content)
    (mail,), _ = examine(root)
    return mail["date"], mail["from"], mail["subject"]


def test_regular_files_are_counted_and_saved_for_root_only(root):
    (root / "link").symlink_to("mail")
    (root / "circle").symlink_to(".")
    os.mkfifo(root / "pipe")
    assert examine(root) == (
        [{"date": "today", "from": "a@got.com", "subject": "hello", "path": "/mail"}],
        {"since": None, "mails": 1, "others": 1, "all": True, "remark": None, "file": "list",
         "written": max(int(path.stat().st_ctime) for path in root.iterdir()
                        if path.is_file() and not path.is_symlink())})
    saved = root.parent / "list"
    assert sorted(saved.read_text().splitlines()) == ["mail\ttoday\ta@got.com\thello\t/mail",
                                                      "other\t\t\t\t/other"]
    assert saved.stat().st_mode & 0o777 == 0o600


def test_older_files_are_left_out(root):
    assert counts(root, "since_s = 2**33") == (0, 0, True)


def test_mails_are_reported_if_the_list_cannot_be_saved(root):
    (root.parent / "list").mkdir()
    mails, totals = examine(root)
    assert len(mails) == 1 and totals["all"] and totals["file"] is None


def test_without_memory_the_list_is_incomplete(root):
    _, totals = examine(root, "listing.heapq.heappush = lambda *_: bytearray(sys.maxsize)")
    assert not totals["all"] and "out of memory" in totals["remark"]


def test_with_unreadable_files_the_list_is_incomplete(root):
    (root / "mail").chmod(0)
    root.parent.chmod(0o777)
    assert counts(root, "os.seteuid(os.geteuid() or 65534)") == (0, 1, False)


def test_with_too_many_levels_the_list_is_incomplete(root):
    root.joinpath(*map(str, range(70))).mkdir(parents=True)
    assert counts(root) == (1, 1, False)


@pytest.mark.parametrize("deadline", ["search_s", "read_s"])
def test_after_a_deadline_the_list_is_incomplete(root, deadline):
    assert counts(root, f"{deadline} = 0") == (0, 0, False)


def test_of_too_many_files_the_newest_are_read(root):
    for number in range(300):
        (root / f"x{number:03}").write_bytes(MAIL)
    mails, totals = examine(root, "listing.KEPT = 250")
    assert [mail["path"] for mail in mails] == [f"/x{number}" for number in range(299, 99, -1)]
    assert totals["mails"] == 250 and not totals["all"]


def deliver(root: pathlib.Path, *paths: str) -> None:
    for path in paths:
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_bytes(MAIL)


def split() -> str:
    """Lets a second begin. Returns the preparation for a search since then, which notes what it reads."""
    since_s = int(time.time()) + 1
    time.sleep(since_s + 0.05 - time.time())
    return f"{NOTE_DIRECTORIES}since_s = {since_s}\n"


def directories_read(root: pathlib.Path) -> set[str]:
    return set((root.parent / "read").read_text().split())


@pytest.mark.parametrize("old, new", [("store/0/7/msg/0", "store/0/7/msg/1"),
                                      ("hsm/1/4097/msg/12", "store2/0/1/msg/0"),
                                      ("home/a/cur", "home/a/new")])
def test_a_directory_of_old_mail_is_not_read(root: pathlib.Path, old: str, new: str) -> None:
    deliver(root, f"{old}/1-1.msg", f"{new}/2-2.msg", "home/a/tmp/1")
    prepare = split()
    deliver(root, f"{new}/3-3.msg")
    mails, totals = examine(root, prepare + "listing.WRITING_S = 0")
    assert [mail["path"] for mail in mails] == [f"/{new}/3-3.msg"] and totals["all"]
    assert f"root/{old}" not in directories_read(root) and f"root/{new}" in directories_read(root)


def test_new_mail_is_found_among_old_directories(root: pathlib.Path) -> None:
    rewritten = ["spool/deferred/A/A1", "store/incoming/1.msg", "spool/new/1", "index/0/7/index/0/segments"]
    deliver(root, *rewritten, *(f"store/0/{mailbox}/msg/0/1-1.msg" for mailbox in range(1, 5)),
            "store/0/4/msg/0/saved/1")
    prepare = split()
    deliver(root, *rewritten, "store/0/1/msg/0/2-2.msg", "store/0/4/msg/0/saved/2")
    os.link(root / "store/0/2/msg/0/1-1.msg", root / "store/0/3/msg/0/2-2.msg")
    (root / "store/0/1").rename(root / "store/0/9")
    mails, totals = examine(root, prepare + "listing.WRITING_S = 0")
    assert totals["all"] and {mail["path"][1:] for mail in mails} == {
        *rewritten, "store/0/9/msg/0/2-2.msg", "store/0/3/msg/0/2-2.msg", "store/0/4/msg/0/saved/2"}


def test_a_blob_that_was_being_written_at_the_split_is_found(root: pathlib.Path) -> None:
    deliver(root, "store/0/7/msg/0/1-1.msg")
    prepare = split()
    deliver(root, "store/0/7/msg/0/1-1.msg")
    assert counts(root, prepare) == (1, 0, True)


def test_without_the_time_of_the_split_only_the_newest_directories_are_read(root: pathlib.Path) -> None:
    deliver(root, "store/0/7/msg/0/1-1.msg")
    split()
    deliver(root, *(f"store/0/7/msg/1/{item}-1.msg" for item in range(3)))
    mails, totals = examine(root, NOTE_DIRECTORIES + "listing.WRITING_S, listing.KEPT = 0, 3")
    assert len(mails) == 3 and not totals["all"] and totals["written"]
    assert "root/store/0/7/msg/0" not in directories_read(root)


def test_the_last_write_is_known_although_the_time_runs_out_in_the_store(root: pathlib.Path) -> None:
    split()
    deliver(root, "store/0/7/msg/0/1-1.msg")
    _, totals = examine(root, NOTE_DIRECTORIES + """search_s = 1
listing.time.monotonic = lambda: os.path.exists("read") and open("read").read().count("msg/0")""")
    assert not totals["all"] and totals["written"] == int((root / "store/0/7/msg/0").stat().st_ctime)


@pytest.mark.parametrize("remark, shown", [(b"gr\xc3\xbc\xc3", "grü?"), (b'"' * 699, "...")])
def test_a_remark_may_contain_any_bytes(root, remark, shown):
    _, totals = examine(root, remark=remark)
    assert (totals["mails"], totals["others"], totals["all"], totals["remark"]) == (1, 1, True, shown)


def test_a_file_name_may_contain_any_bytes(root):
    (root / "mail").rename(root / os.fsdecode(b"a\n\t\x1b\xff\xe2\x80\xae\xc3\xbc"))
    assert examine(root)[0][0]["path"] == "/a   ? ü"


def test_a_mail_is_known_by_its_header(root):
    assert header_of(root, b"Return-Path: <a@got.com>\r\nReceived: from x\r\n\tby y\r\n"
                           b"Date: Thu, 1 Jan 2026 03:00:00 +0100\r\nFROM: A <a@got.com>\r\n"
                           b"Subject: a long\r\n  subject \r\n\r\nFrom: no field\r\n") == (
        "Thu, 1 Jan 2026 03:00:00 +0100", "A <a@got.com>", "a long    subject")
    assert header_of(root, b"Date: today\nFrom: a@got.com\n")[2] == ""
    assert header_of(root, b"Content-Type: multipart/mixed; name=\xc3\xbc\xff\n" + MAIL)[2] == "hello"


def test_other_files_are_no_mails(root):
    others = [b"", b"\n", b"\r\nFrom: a\nDate: b\n", b"From: a@got.com\n", b"Date: today\n",
              b"Date: today\nsome text\nFrom: a@got.com\n", b"\x1f\x8b\x08 compressed",
              b"#!/bin/sh\necho From: a\n", b"\n\nReceived: x\nFrom: y\n", b"From: a\nDate: b\ntext\n",
              b"X: y\n" * 4000 + MAIL]
    for number, content in enumerate(others):
        (root / str(number)).write_bytes(content)
    assert counts(root) == (1, 1 + len(others), True)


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
def test_a_subject_is_decoded_to_harmless_text(root, written, shown):
    assert header_of(root, b"Date: x\nFrom: y\nSubject: " + written + b"\n\n")[2] == shown

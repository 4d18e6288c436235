# SPDX-License-Identifier: GPL-2.0-or-later
"""The listing of lost mail changes no byte of the disk, and leaves no device or mount behind."""
import json
import pathlib
import signal
import subprocess
import sys
import time

import pytest

from support.drivers.netfs_util import command
from support.waiting import until

HELPER = pathlib.Path(__file__).parents[3] / "zcsmgr" / "helpers" / "lost_mail" / "main.py"
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


@pytest.fixture
def disk(tmp_path):
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "1.msg").write_text("Date: today\nFrom: a@got.com\nSubject: hello\n\n")
    command("mkfs.ext4", "-q", "-d", tmp_path / "files", tmp_path / "image", "8M")
    device = command("losetup", "--find", "--show", tmp_path / "image").strip()
    yield pathlib.Path(device)
    command("losetup", "--detach", device)


def examine(folder, disk, fstype="ext4", **scripts):
    """The scripts replace the programs of their names."""
    for name, script in scripts.items():
        (folder / name).write_text(f"#!/bin/sh -e\nPATH={PATH}\n{script}\n")
        (folder / name).chmod(0o755)
    before, deadline_ms = disk.read_bytes(), int(time.monotonic() + 100) * 1000
    done = subprocess.run([sys.executable, "-EsB", HELPER, "r0", folder / "root", folder / "list", "0",
                           str(deadline_ms), disk, fstype, "/opt/zimbra"],
                          env={"PATH": f"{folder}:{PATH}"}, capture_output=True, text=True, timeout=120)
    until("the loop device is gone", lambda: not command("losetup", "--associated", disk), 30)
    assert disk.read_bytes() == before
    assert str(folder / "root") not in pathlib.Path("/proc/self/mountinfo").read_text()
    return done


def test_a_clean_file_system_is_listed_without_a_remark(tmp_path, disk):
    mail, totals = map(json.loads, examine(tmp_path, disk).stdout.splitlines())
    assert mail["path"] == "/opt/zimbra/1.msg" and totals["all"] and totals["remark"] is None


def test_without_a_snapshot_a_dirty_journal_is_not_replayed(tmp_path, disk):
    command("debugfs", "-w", "-R", "feature needs_recovery", disk)
    done = examine(tmp_path, disk, dmsetup='echo "refused: $*"; exit 1')
    mail, totals = map(json.loads, done.stdout.splitlines())
    assert mail["subject"] == "hello"
    assert ("cannot be replayed (refused: create --noudevsync zcsmgr-r0-0 --table 0 16384 snapshot /dev/loop"
            in totals["remark"])


def test_a_snapshot_is_removed_after_its_mount(tmp_path, disk):
    command("debugfs", "-w", "-R", "feature needs_recovery", disk)
    log = tmp_path / "log"
    done = examine(tmp_path, disk, dmsetup=f'echo "$*" >>{log}; echo N',
                   mount=f'case $5 in /dev/dm-N) echo "$4" >>{log} ;; *) mount "$@" ;; esac')
    assert json.loads(done.stdout)["remark"] is None
    assert log.read_text().splitlines()[-2:] == ["ro,errors=continue", "remove --deferred zcsmgr-r0-0"]


def test_a_helper_that_is_killed_with_the_disk_mounted_leaves_nothing(tmp_path, disk):
    done = examine(tmp_path, disk, mount='mount "$@"; [ "$2" != ext4 ] || kill -9 $PPID')
    assert done.returncode == -signal.SIGKILL


def test_an_unreadable_file_system_is_an_error_and_no_empty_list(tmp_path, disk):
    done = examine(tmp_path, disk, "unknown", dmsetup="exit 1")
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr.startswith("cannot read the file system of /opt/zimbra: mount: ")

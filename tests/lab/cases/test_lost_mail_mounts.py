# SPDX-License-Identifier: GPL-2.0-or-later
"""Reading a replica shows every synced mail, changes no byte of the disk, and leaves no device or mount
behind."""
import pathlib
import shutil
import signal
import subprocess
import sys

import pytest

from support.drivers.netfs_util import command
from support.paths import PROGRAMS, SOURCE
from support.waiting import until

PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
DMSETUP = PROGRAMS / "usr/sbin/dmsetup"
MEGABYTES = {"ext4": 8, "xfs": 300, "btrfs": 128}
READ = f"""import os, sys
sys.path.insert(0, "{SOURCE}/zcsmgr/admin")
from base.host import Host
from base.outcome import Failure
from verbs.recovery import read_only
try:
    read_only.mount(Host("zcsmgr"), "mail", [read_only.FileSystem(*sys.argv[1:], "/srv/mail", "")])
except Failure as failure:
    sys.exit(str(failure))
print(open(read_only.ROOT + "/srv/mail/1.msg").read(), end="")"""
# The copy is what a power cut would leave.
WRITE = """mount -o loop image mnt; echo hello >mnt/1.msg; sync mnt/1.msg mnt
cp --sparse=always image dirty; umount mnt; mv image clean"""


@pytest.fixture
def disk(tmp_path):
    """A function that returns a loop device with one mail."""
    devices = []

    def make(fstype, state):
        if f"\t{fstype}\n" not in pathlib.Path("/proc/filesystems").read_text():
            pytest.skip(f"not applicable: the kernel has no {fstype}")
        (tmp_path / "mnt").mkdir()
        command("truncate", "--size", f"{MEGABYTES[fstype]}M", tmp_path / "image")
        command(f"mkfs.{fstype}", "-q", tmp_path / "image")
        subprocess.run(["unshare", "--mount", "sh", "-ec", WRITE], cwd=tmp_path, check=True)
        devices.append(pathlib.Path(command("losetup", "--find", "--show", tmp_path / state).strip()))
        return devices[-1]

    yield make
    for device in devices:
        command("losetup", "--detach", device)


def last_write(disk):
    command("blockdev", "--flushbufs", disk)
    image = pathlib.Path(f"/sys/block/{disk.name}/loop/backing_file").read_text().strip()
    return pathlib.Path(image).stat().st_mtime_ns


def read_mail(folder, disk, fstype, **scripts):
    """The scripts replace the programs of their names. Without one, there is no dmsetup."""
    for name in "mount", "blockdev":
        scripts.setdefault(name, f'exec {name} "$@"')
    for name, script in scripts.items():
        (folder / name).write_text(f"#!/bin/sh -e\nPATH={PATH}\n{script}\n")
        (folder / name).chmod(0o755)
    before = last_write(disk)
    done = subprocess.run([shutil.which("unshare"), "--mount", sys.executable, "-EsBc", READ, disk, fstype],
                          env={"PATH": str(folder)}, capture_output=True, text=True, timeout=120)
    until("the loop device is gone", lambda: not command("losetup", "--associated", disk), 30)
    until("the snapshot is gone", lambda: subprocess.run(
        [DMSETUP, "info", "-c", "--noheadings", "-o", "minor", "zcsmgr-mail-0"],
        capture_output=True).returncode, 30)
    assert last_write(disk) == before
    assert "zcsmgr-replica" not in pathlib.Path("/proc/self/mountinfo").read_text()
    return done


@pytest.mark.parametrize("fstype", MEGABYTES)
def test_a_clean_file_system_is_read_without_a_snapshot(tmp_path, disk, fstype):
    done = read_mail(tmp_path, disk(fstype, "clean"), fstype)
    assert done.stdout == "hello\n", done.stderr


@pytest.mark.parametrize("fstype", MEGABYTES)
def test_a_dirty_journal_is_replayed_into_a_snapshot(tmp_path, disk, fstype):
    log = tmp_path / "log"
    done = read_mail(tmp_path, disk(fstype, "dirty"), fstype, dmsetup=f'echo "$*" >>{log}; {DMSETUP} "$@"')
    assert done.stdout == "hello\n", done.stderr
    assert log.read_text().splitlines()[-1] == "remove --deferred zcsmgr-mail-0"


@pytest.mark.parametrize("fstype", MEGABYTES)
def test_without_dmsetup_a_dirty_journal_is_an_error_and_not_skipped(tmp_path, disk, fstype):
    done = read_mail(tmp_path, disk(fstype, "dirty"), fstype)
    assert (done.returncode, done.stdout) == (1, "")
    assert "needs dmsetup and the kernel module dm_snapshot" in done.stderr


def test_a_process_that_is_killed_with_the_disk_mounted_leaves_nothing(tmp_path, disk):
    done = read_mail(tmp_path, disk("ext4", "clean"), "ext4",
                     mount='mount "$@"; [ "$2" != ext4 ] || kill -9 $PPID')
    assert done.returncode == -signal.SIGKILL


def test_an_unreadable_file_system_is_an_error_and_no_empty_directory(tmp_path, disk):
    done = read_mail(tmp_path, disk("ext4", "clean"), "xfs", dmsetup=f'{DMSETUP} "$@"')
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr.startswith("cannot read the file system of /srv/mail: ")

# SPDX-License-Identifier: GPL-2.0-or-later
"""File systems that have no disk to themselves: of a server, directories that are mounted a second
time, subvolumes, tmpfs. The server is a stand-in: /sbin/mount.nfs of the test's, which refuses, hangs
or mounts something. tests/vm has the real one."""
import os
import time

import pytest

from support.drivers.mount_stacks import NAS, _nas, _stack  # noqa: F401
from support.drivers.netfs_util import Disk, command
from support.manual import advice
from support.waiting import until


@pytest.fixture(name="btrfs")
def _btrfs(stack):
    """A disk with the subvolumes mail and backup, and a file system of the stack for each."""
    disk = Disk(stack.folder, "btrfs")
    stack.host.run("sh", "-ec", f"""
        mount {disk.device} {stack.directory}
        btrfs subvolume create {stack.directory}/mail
        btrfs subvolume create {stack.directory}/backup
        mkdir {stack.directory}/mail/backup
        umount {stack.directory}""")
    stack.add("mail", disk.device, stack.directory, "btrfs", "subvol=mail")
    stack.add("backup", disk.device, f"{stack.directory}/backup", "btrfs", "subvol=backup")
    stack.disk = disk
    yield stack
    stack.host.close()
    until("the disk is free", disk.is_free, 5)
    disk.close()


# ---- subvolumes ---------------------------------------------------------------------------------

def test_subvolumes_of_one_disk_come_and_go(btrfs):
    for name in ("mail", "backup"):
        assert btrfs.outcome(name, "probe") == ("down", "")
        assert btrfs.outcome(name, "start") == ("ok", "")
        assert btrfs.outcome(name, "probe") == ("up", "")
    assert btrfs.mounted(f"{btrfs.directory}/backup") == [f"{btrfs.disk.device}[/backup]"]
    for name in ("mail", "backup"):
        assert btrfs.outcome(name, "monitor") == ("ok", "")
        assert btrfs.findings(name) + btrfs.findings(name, "warning") == []
    holder = btrfs.hold("directory", f"{btrfs.directory}/backup")
    bystander = btrfs.hold("file", btrfs.directory)
    assert btrfs.outcome("backup", "stop") == ("ok", f"killed: python3 ({holder.pid}, root)")
    assert bystander.poll() is None
    assert btrfs.outcome("mail", "monitor") == ("ok", "")
    assert btrfs.outcome("mail", "stop") == ("ok", f"killed: python3 ({bystander.pid}, root)")
    assert btrfs.disk.is_free()


def test_a_user_of_a_nested_subvolume_is_found(btrfs):
    assert btrfs.outcome("mail", "start")[0] == "ok"
    btrfs.host.run("btrfs", "subvolume", "snapshot", btrfs.directory, f"{btrfs.directory}/old")
    holder = btrfs.hold("file", f"{btrfs.directory}/old")
    assert btrfs.outcome("mail", "stop") == ("ok", f"killed: python3 ({holder.pid}, root)")


def test_a_missing_subvolume_is_named_with_the_cure(btrfs):
    btrfs.add("none", btrfs.disk.device, f"{btrfs.folder}/none", "btrfs", "subvol=none")
    os.mkdir(f"{btrfs.folder}/none")
    for _ in ("before", "after the start of another one"):
        (text,) = btrfs.findings("none")
        assert f"{btrfs.disk.device} has no subvolume 'none'" in text
        assert "btrfs subvolume create" in text
        assert btrfs.outcome("mail", "start")[0] == "ok"
    outcome, text = btrfs.outcome("none", "start")
    assert outcome == "failed" and "check the subvolume with `btrfs subvolume list`" in text
    btrfs.host.run("sh", "-ec", f"""mount -o subvolid=5 {btrfs.disk.device} {btrfs.folder}/none
        btrfs subvolume create {btrfs.folder}/none/none; umount {btrfs.folder}/none""")
    assert btrfs.findings("none") == [] and btrfs.outcome("none", "start")[0] == "ok"


# ---- directories that are mounted a second time -------------------------------------------------

def test_what_lies_on_a_disk_of_the_stack_is_watched_there(stack):
    """Nobody has to be started for it again and again."""
    for name in ("elsewhere", "queue", "spool"):
        os.mkdir(f"{stack.folder}/{name}")
    stack.add("disk", "tmpfs", stack.directory, "tmpfs")
    stack.add("inside", f"{stack.directory}/queue", f"{stack.folder}/queue", "none", "bind")
    stack.add("outside", f"{stack.folder}/elsewhere", f"{stack.folder}/spool", "none", "bind")
    assert stack.outcome("disk", "start")[0] == "ok"
    stack.host.run("mkdir", f"{stack.directory}/queue")
    for name in ("inside", "outside"):
        assert stack.outcome(name, "start")[0] == stack.outcome(name, "monitor")[0] == "ok"
    assert (stack.children("inside", "monitor"), stack.children("outside", "monitor")) == (1, 2)


def test_a_directory_is_mounted_a_second_time(stack):
    source = f"{stack.folder}/srv"
    os.mkdir(source)
    os.mkdir(f"{stack.directory}/of-a-package")
    stack.add("bind", source, stack.directory, "none", "bind")
    assert stack.findings("bind") == []
    assert stack.outcome("bind", "probe") == ("down", "")
    assert stack.outcome("bind", "start") == stack.outcome("bind", "start") == ("ok", "")
    assert stack.outcome("bind", "probe") == ("up", "")
    assert stack.outcome("bind", "monitor")[0] == "ok"
    holder, bystander = (stack.hold("file", place) for place in (stack.directory, source))
    assert os.path.exists(f"{source}/held")
    assert stack.outcome("bind", "stop") == ("ok", f"killed: python3 ({holder.pid}, root)")
    assert bystander.poll() is None
    assert stack.mounted(stack.directory) == []
    assert stack.outcome("bind", "monitor")[0] == "gone"


def test_what_is_in_the_way_of_it_is_named(stack):
    stack.add("bind", f"{stack.folder}/none", stack.directory, "none", "bind")
    (text,) = stack.findings("bind")
    assert f"mkdir -p {stack.folder}/none" in text
    assert stack.outcome("bind", "start")[0] == "failed"
    stack.host.run("mount", "-t", "tmpfs", "intruder", stack.directory)
    outcome, text = stack.outcome("bind", "start")
    assert outcome == "failed" and "intruder is already mounted there" in text
    assert stack.outcome("bind", "probe")[0] == "partial"
    assert stack.outcome("bind", "stop") == ("ok", "")
    assert stack.mounted(stack.directory) == ["intruder"]


def test_a_tmpfs_comes_and_goes(stack):
    stack.add("tmp", "tmpfs", stack.directory, "tmpfs", "size=1m,mode=700")
    assert stack.findings("tmp") == []
    assert stack.outcome("tmp", "start") == ("ok", "")
    watch = stack.watch("tmp")
    watch.expect("ok")
    stack.host.run("umount", stack.directory)
    watch.expect("gone", 1)
    assert stack.outcome("tmp", "stop") == ("ok", "")


# ---- a server -----------------------------------------------------------------------------------

def test_a_backup_comes_and_goes_with_the_service(nas):
    nas.add("backup", NAS, nas.directory, "nfs", "bg,soft,nofail")
    assert nas.outcome("backup", "probe") == ("down", "")
    assert nas.outcome("backup", "start") == ("ok", "")
    with open(f"{nas.folder}/mounted", encoding="ascii") as file:
        assert file.read() == f"{NAS} {nas.directory} -o rw,soft,fg\n"
    assert nas.outcome("backup", "probe") == ("up", "")
    assert nas.outcome("backup", "monitor") == ("ok", "")
    holder = nas.hold("file", nas.directory)
    assert nas.outcome("backup", "stop") == ("ok", f"killed: python3 ({holder.pid}, root)")
    assert nas.mounted(nas.directory) == []
    assert nas.outcome("backup", "probe") == ("down", "")


@pytest.mark.parametrize("state, reason", [
    ("refuses", f"mount.nfs: Connection refused for {NAS}"), ("hangs", "timed out after 2 s")])
def test_a_server_that_is_needed_costs_the_start_in_time(nas, state, reason):
    nas.add("store", NAS, nas.directory, "nfs")
    nas.server(state)
    begun = time.monotonic()
    outcome, text = nas.outcome("store", "start", "--timeout", "3")
    assert time.monotonic() - begun < 3
    assert outcome == "failed" and reason in text and "add 'nofail' to 'options'" in text
    assert nas.outcome("store", "probe") == ("down", "")


@pytest.mark.parametrize("state", ["refuses", "hangs"])
def test_a_service_starts_without_what_it_can_do_without(nas, state):
    nas.add("backup", NAS, nas.directory, "nfs", "nofail")
    nas.server(state)
    begun = time.monotonic()
    outcome, text = nas.outcome("backup", "start")
    assert time.monotonic() - begun < 5
    assert outcome == "ok" and f"cannot mount {NAS}: " in text
    assert nas.outcome("backup", "probe") == ("up", "")
    watch = nas.watch("backup")
    assert watch.expect("ok", text=f"{NAS} is not mounted on {nas.directory}; ")
    assert nas.outcome("backup", "stop") == ("ok", "")
    assert nas.outcome("backup", "probe") == ("down", "")


def test_it_is_mounted_again_when_that_is_possible(nas):
    nas.add("backup", NAS, nas.directory, "nfs", "nofail")
    assert nas.outcome("backup", "start") == ("ok", "")
    watch = nas.watch("backup")
    watch.expect("ok")
    nas.host.run("umount", nas.directory)
    until("it is back", lambda: nas.mounted(nas.directory) == [NAS], 8)


def test_a_dead_server_holds_nothing_up(nas):
    nas.add("backup", NAS, nas.directory, "nfs", "nofail")
    nas.add("store", NAS, f"{nas.directory}2", "nfs")
    os.mkdir(f"{nas.directory}2")
    nas.server("dead")
    nas.host.run("sh", "-c", f"mount.nfs {NAS} {nas.directory}")
    nas.host.run("sh", "-c", f"mount.nfs {NAS} {nas.directory}2")
    waiting = nas.host.start("ls", nas.directory)
    assert nas.outcome("backup", "probe") == ("up", "")
    assert nas.outcome("backup", "monitor") == (
        "ok", f"{NAS} on {nas.directory} is not responding")
    assert nas.outcome("store", "monitor") == (
        "timeout", f"{NAS} on {nas.directory}2 is not responding")
    assert nas.findings("store") == []
    for name, directory in (("backup", nas.directory), ("store", f"{nas.directory}2")):
        begun = time.monotonic()
        assert nas.outcome(name, "stop") == ("ok", f"{NAS} did not respond, and was unmounted by force")
        assert time.monotonic() - begun < 5
        assert nas.mounted(directory) == []
    waiting.kill()


# ---- check --------------------------------------------------------------------------------------

def test_a_directory_on_a_disk_that_is_elsewhere_is_not_missed(nas):
    """On the passive node there is nothing below the service's directory."""
    disk = Disk(nas.folder, "ext4")
    nas.add("mail", disk.device, nas.directory, "ext4")
    nas.add("backup", NAS, f"{nas.directory}/backup", "nfs")
    assert nas.findings("backup") == []
    assert nas.outcome("mail", "start")[0] == "ok"
    (text,) = nas.findings("backup")
    assert f"mkdir -p {nas.directory}/backup" in text
    nas.host.run("mkdir", f"{nas.directory}/backup")
    assert nas.findings("backup") == []
    assert nas.outcome("backup", "start") == ("ok", "")
    assert nas.findings("mail", "warning") == []
    assert nas.outcome("backup", "stop") == ("ok", "")
    assert nas.outcome("mail", "stop") == ("ok", "")
    disk.close()


def test_a_mount_point_may_be_a_symbolic_link(nas):
    disk, link = Disk(nas.folder, "ext4"), f"{nas.folder}/link"
    os.symlink(nas.directory, link)
    nas.add("mail", disk.device, link, "ext4")
    nas.add("backup", NAS, f"{link}/backup", "nfs")
    assert nas.findings("mail") + nas.findings("backup") == []
    assert nas.outcome("mail", "start") == ("ok", "")
    assert nas.findings("mail") + nas.findings("mail", "warning") == []
    (text,) = nas.findings("backup")
    assert f"mkdir -p {link}/backup" in text
    nas.host.run("ln", "-s", nas.folder, f"{link}/backup")
    (text,) = nas.findings("backup")
    assert "is a symbolic link" in text and "is a symbolic link" in nas.outcome("backup", "start")[1]
    assert nas.outcome("mail", "stop") == ("ok", "")
    with open(f"{nas.folder}/fstab", "w", encoding="ascii") as file:
        file.write(f"LABEL=mail {nas.directory} ext4 defaults 0 0\n")
    nas.host.run("mount", "--bind", f"{nas.folder}/fstab", "/etc/fstab")
    (text,) = nas.findings("mail")
    assert "remove that line" in text
    disk.close()


def test_a_missing_helper_is_named_with_its_package(stack):
    stack.add("share", "//nas/backup", stack.directory, "cifs")
    texts = stack.findings("share")
    if not os.path.exists("/sbin/mount.cifs"):
        assert "mount helper /sbin/mount.cifs is missing; install cifs-utils" in texts


def test_what_fstab_mounts_below_is_told(nas):
    disk = Disk(nas.folder, "ext4")
    nas.add("mail", disk.device, nas.directory, "ext4")
    with open(f"{nas.folder}/fstab", "w", encoding="ascii") as file:
        file.write(f"{NAS} {nas.directory}/backup nfs defaults 0 0\n")
    nas.host.run("mount", "--bind", f"{nas.folder}/fstab", "/etc/fstab")
    (text,) = nas.findings("mail", "warning")
    assert f"/etc/fstab mounts {NAS} on {nas.directory}/backup at boot" in text
    assert "add it to the stack instead" in text
    nas.add("backup", NAS, f"{nas.directory}/backup", "nfs")
    assert nas.findings("mail", "warning") == []
    (text,) = nas.findings("backup")
    assert "remove that line" in text
    disk.close()


def test_a_disk_that_refuses_writes_is_told(stack):
    disk = Disk(stack.folder, "ext4")
    stack.add("mail", disk.device, stack.directory, "ext4")
    command("blockdev", "--setro", disk.device)
    (text,) = stack.findings("mail")
    command("sh", "-ec", advice.script(text))
    assert stack.findings("mail") == []
    disk.close()

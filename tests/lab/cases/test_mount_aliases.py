# SPDX-License-Identifier: GPL-2.0-or-later
"""A bind or NFS mount is stopped only when no mount namespace has a way left to write to it; what
merely shows the same files is left alone. The NFS server is the stand-in of test_mounts.py."""
import os
import signal
import subprocess
import sys

import pytest

from support.drivers import netfs_util
from support.drivers.mount_stacks import NAS, _nas, _stack  # noqa: F401
from support.drivers.netfs_util import command


@pytest.fixture(name="share", params=["bind-private", "bind-shared", "nfs-private", "nfs-shared"])
def _share(request, nas):
    """The resource `share`, not yet started. With systemd all mounts are shared."""
    kind, propagation = request.param.split("-")
    nas.kind, nas.source, nas.other = kind, f"{nas.folder}/srv", f"{nas.folder}/other"
    os.mkdir(nas.source)
    os.mkdir(nas.other)
    nas.host.run("mount", f"--make-r{propagation}", "/")
    if kind == "bind":
        nas.add("share", nas.source, nas.directory, "none", "bind")
    else:
        nas.add("share", NAS, nas.directory, "nfs")
    return nas


def start(stack):
    assert stack.outcome("share", "start") == ("ok", "")


def hold_in_namespace(stack, propagation, way, path, before="true"):
    """With "slave" as a unit with PrivateTmp= does it, with "private" as a container does."""
    process = stack.host.start("unshare", "--mount", "--propagation", propagation, "sh", "-ec",
                               f'{before}; exec "$@"', "-", sys.executable, netfs_util.IN_NAMESPACE,
                               "hold", way, path, stdout=subprocess.PIPE, text=True)
    assert process.stdout.readline() == "ready\n"
    return process


def mounts_of(process):
    with open(f"/proc/{process.pid}/mountinfo", encoding="utf-8") as file:
        return [line.split()[4] for line in file]


def assert_stops(stack):
    outcome, text = stack.outcome("share", "stop")
    assert outcome == "ok", text
    assert stack.mounted(stack.directory) == []
    assert stack.outcome("share", "probe") == ("down", "")
    return text


def test_writers_in_other_namespaces_are_ended_and_the_rest_only_lose_the_mount(share):
    start(share)
    writers = [hold_in_namespace(share, propagation, way, share.directory)
               for propagation, way in (("slave", "file"), ("private", "file"), ("private", "directory"))]
    bystanders = [hold_in_namespace(share, propagation, "file", share.source)
                  for propagation in ("slave", "private")]
    assert f"python3 ({writers[0].pid}, root)" in assert_stops(share)
    assert all(writer.wait(5) < 0 for writer in writers)
    for bystander in bystanders:
        assert bystander.poll() is None and share.directory not in mounts_of(bystander)


def test_a_writer_that_has_only_a_mapping_is_ended(share):
    start(share)
    program = ("import ctypes, os, signal; fd = os.open('held', os.O_RDWR | os.O_CREAT); "
               "os.ftruncate(fd, 9); ctypes.CDLL(None).mmap(None, 9, 3, 1, fd, None); "
               "os.close(fd); os.chdir('/'); print(flush=True); signal.pause()")
    writer = share.host.start("unshare", "--mount", "env", "-C", share.directory, sys.executable, "-c",
                              program, stdout=subprocess.PIPE)
    writer.stdout.readline()
    assert_stops(share)
    assert writer.wait(5) < 0


@pytest.mark.parametrize("share", ["nfs-shared"], indirect=True)
def test_a_writer_that_ignores_sigterm_is_killed_in_time(share):
    start(share)
    writer = hold_in_namespace(share, "slave", "file", share.directory, "trap '' TERM")
    assert share.outcome("share", "stop", "--timeout", "8")[0] == "ok"
    assert writer.wait(5) == -signal.SIGKILL


def test_a_writer_is_found_after_somebody_else_has_unmounted_it(share):
    start(share)
    writer = hold_in_namespace(share, "private", "file", share.directory)
    share.host.run("umount", share.directory)
    assert share.outcome("share", "probe")[0] == "partial"
    assert_stops(share)
    assert writer.wait(5) < 0


def test_it_is_mounted_twice(share):
    start(share)
    writer = share.hold("file", share.directory)
    if share.kind == "bind":
        share.host.run("mount", "--bind", share.source, share.directory)
    else:
        share.host.run("mount.nfs", NAS, share.directory)
    assert_stops(share)
    assert writer.wait(5) < 0


def test_it_is_bound_elsewhere_too(share):
    start(share)
    share.host.run("mkdir", f"{share.directory}/part")
    in_container = hold_in_namespace(share, "private", "file", share.other,
                                     f"mount --bind {share.directory} {share.other}; "
                                     f"umount {share.directory}")
    share.host.run("mount", "--bind", f"{share.directory}/part", share.other)
    writer = share.hold("file", share.other)
    assert f" on {share.other}" in assert_stops(share)
    assert writer.wait(5) < 0 and in_container.wait(5) < 0
    assert share.mounted(share.other) == []


@pytest.mark.parametrize("listed, fstype, probed", [
    (f"{NAS}/", "nfs", "up"), ("192.0.2.7:/backup", "nfs", "up"), ("none", "tmpfs", "partial")])
def test_it_is_listed_under_another_source(nas, listed, fstype, probed):
    nas.add("share", NAS if fstype == "nfs" else "tmpfs", nas.directory, fstype)
    nas.host.run("mount", "-t", "tmpfs", listed, nas.directory)
    writer = nas.hold("file", nas.directory)
    assert nas.outcome("share", "probe")[0] == probed
    assert_stops(nas)
    assert writer.wait(5) < 0


def test_what_showed_the_same_files_before_is_left_alone(share):
    """The source is a whole file system. The kernel has one superblock for all mounts of an export."""
    share.host.run("mount", "-t", "tmpfs", NAS, share.source)
    with open(f"{share.folder}/mount.nfs", "w", encoding="ascii") as file:
        file.write(f'#!/bin/sh\nexec mount --bind {share.source} "$2"\n')
    os.chmod(file.name, 0o755)
    share.host.run("mount", "--bind", file.name, "/usr/sbin/mount.nfs")
    os.mkdir(f"{share.folder}/volume")
    share.host.run("mount", "--bind", share.source, share.other)
    # The container is older than the mount by a clock tick at least, the unit of a process's age.
    bystanders = [share.hold("file", share.source), share.hold("file", share.other),
                  hold_in_namespace(share, "private", "file", f"{share.folder}/volume",
                                    f"mount --bind {share.source} {share.folder}/volume; sleep 0.02")]
    start(share)
    bystanders.append(hold_in_namespace(share, "slave", "file", share.other))
    writer = hold_in_namespace(share, "slave", "file", share.directory)
    assert_stops(share)
    assert writer.wait(5) < 0
    assert [bystander.poll() for bystander in bystanders] == [None] * 4
    assert share.mounted(share.source) == share.mounted(share.other) == [NAS]


@pytest.mark.parametrize("share", ["nfs-shared"], indirect=True)
def test_a_writer_without_a_process_fails_the_stop(share):
    start(share)
    unit = hold_in_namespace(share, "slave", "file", share.source)
    share.host.run("truncate", "-s", "1M", f"{share.directory}/image")
    loop = share.host.run("losetup", "--find", "--show", f"{share.directory}/image").strip()
    try:
        outcome, text = share.outcome("share", "stop")
    finally:
        command("losetup", "--detach", loop)
    assert outcome == "busy" and "losetup" in text
    assert share.outcome("share", "probe") == ("up", "")
    command("touch", f"/proc/{unit.pid}/root{share.directory}/still-writable")
    assert_stops(share)


@pytest.mark.parametrize("share", ["bind-shared"], indirect=True)
def test_what_cannot_write_does_not_fail_the_stop(share):
    start(share)
    listener = share.hold("socket", share.directory)
    assert assert_stops(share) == f"{share.directory} was still in use, and was unmounted lazily"
    assert listener.poll() is None


@pytest.mark.parametrize("share", ["nfs-private"], indirect=True)
def test_a_dead_server_is_detached_in_other_namespaces_too(share):
    share.server("dead")
    share.host.run("mount.nfs", NAS, share.directory)
    unit = hold_in_namespace(share, "private", "file", share.source)
    assert assert_stops(share) == f"{NAS} did not respond, and was unmounted by force"
    assert unit.poll() is None and share.directory not in mounts_of(unit)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Mounts the file systems of the local replica without changing it.

The replica is Secondary, so DRBD does not allow a mount, and it must not be promoted just for this. So the
backing device is mounted through a read-only loop device. A dirty journal is replayed into a snapshot in
memory.

Nothing is left behind, even if this process is killed. The mounts are in a private mount namespace, and the
kernel removes the loop devices and the snapshot when they are no longer used."""
import ctypes
import errno
import os
import stat
import struct
import subprocess
from contextlib import suppress
from fcntl import ioctl
from typing import Tuple

TOOL_S = 30
LOOP_TRIES = 16
JOURNAL_BYTES = 512 << 20  # for the replayed journal; unused space takes no memory

LIBC = ctypes.CDLL(None, use_errno=True)  # Python 3.6 has neither unshare() nor memfd_create().
CLONE_NEWNS, MFD_CLOEXEC, LOOP_MAJOR = 0x20000, 1, 7
# From linux/loop.h. LOOP_CONFIGURE does it all in one call, but only since Linux 5.8.
LOOP_SET_FD, LOOP_CLR_FD, LOOP_SET_STATUS64 = 0x4C00, 0x4C01, 0x4C04
LOOP_SET_DIRECT_IO, LOOP_SET_BLOCK_SIZE, LOOP_CTL_GET_FREE = 0x4C08, 0x4C09, 0x4C82
AUTOCLEAR = struct.pack("52xI176x", 4)  # struct loop_info64 with lo_flags = LO_FLAGS_AUTOCLEAR


class MountError(OSError):
    """The text is for the administrator."""


def _checked(result: int) -> int:
    if result < 0:
        raise MountError(os.strerror(ctypes.get_errno()))
    return result


def _run(*argv: str) -> str:
    """Returns the first line of the output, which also explains a failure."""
    try:
        done = subprocess.run(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=TOOL_S)
    except subprocess.TimeoutExpired:
        raise MountError(f"{argv[0]} timed out") from None
    line = done.stdout.decode("utf-8", "surrogateescape").partition("\n")[0].strip()
    if done.returncode != 0:
        raise MountError(line)
    return line


def _make_loop(backing: int) -> Tuple[str, int]:
    """Path and descriptor of a loop device that is read-only if `backing` is, and ends with its last user."""
    for _ in range(LOOP_TRIES):
        with open("/dev/loop-control", "rb", buffering=0) as control:
            number = ioctl(control, LOOP_CTL_GET_FREE)
        path = f"/dev/loop{number}"
        with suppress(FileExistsError):  # In a container udev does not create the device node.
            os.mknod(path, stat.S_IFBLK | 0o600, os.makedev(LOOP_MAJOR, number))
        loop = os.open(path, os.O_RDWR)
        try:
            ioctl(loop, LOOP_SET_FD, backing)
        except OSError as error:
            os.close(loop)
            if error.errno == errno.EBUSY:  # Another process took this number first.
                continue
            raise
        try:
            ioctl(loop, LOOP_SET_STATUS64, AUTOCLEAR)
        except OSError:
            ioctl(loop, LOOP_CLR_FD)
            raise
        return path, loop
    raise MountError("no loop device is free; try again")


def _attach_read_only(disk: str) -> str:
    device, loop = _make_loop(os.open(disk, os.O_RDONLY))
    if stat.S_ISBLK(os.stat(disk).st_mode):
        ioctl(loop, LOOP_SET_BLOCK_SIZE, int(_run("blockdev", "--getss", disk)))
        try:  # DRBD's writes bypass the page cache. Without direct I/O, the cached blocks must be dropped.
            ioctl(loop, LOOP_SET_DIRECT_IO, 1)
        except OSError:
            _run("blockdev", "--flushbufs", disk)
    return device


def _mount(device: str, fstype: str, point: str, options: str = "ro") -> None:
    """The type must be given: mount would find DRBD's metadata at the end of the disk, and refuse it."""
    if fstype == "ext4":  # The peer may overwrite the mounted disk. That must not panic the kernel.
        options += ",errors=continue"
    _run("mount", "-t", fstype, "-o", options, device, point)


class Replica:
    def __init__(self, resource: str, root: str) -> None:
        """`root` becomes an empty directory that only this process sees."""
        self._resource, self._root, self._snapshots = resource, root, 0
        self.remark = ""  # on what may be missing
        try:
            _checked(LIBC.unshare(CLONE_NEWNS))
            _run("mount", "--make-rprivate", "/")
            os.makedirs(root, 0o700, exist_ok=True)
            _mount("tmpfs", "tmpfs", root, "mode=700")
        except OSError as error:
            raise MountError(f"cannot create a private mount point: {error}") from None

    def mount(self, disk: str, fstype: str, directory: str) -> None:
        """Mounts a file system where the service would, but below the root."""
        try:
            os.makedirs(self._root + directory, 0o700, exist_ok=True)
            self._mount_device(_attach_read_only(disk), fstype, self._root + directory)
        except OSError as error:
            raise MountError(f"cannot read the file system of {directory:.64}: {error}") from None

    def _mount_device(self, device: str, fstype: str, point: str) -> None:
        with suppress(MountError):
            return _mount(device, fstype, point)
        try:
            self._mount_snapshot(device, fstype, point)
        except OSError as error:
            self.remark = ("the last seconds of writes may be missing from this list: the file system was "
                           f"not unmounted cleanly, and its journal cannot be replayed ({error!s:.160})")
            _mount(device, fstype, point, "ro,norecovery")

    def _mount_snapshot(self, device: str, fstype: str, point: str) -> None:
        name = f"zcsmgr-{self._resource}-{self._snapshots}"
        self._snapshots += 1
        with suppress(MountError):
            _run("dmsetup", "remove", name)  # left by a process that was killed
        memory = _checked(LIBC.memfd_create(os.fsencode(name), MFD_CLOEXEC))
        os.ftruncate(memory, JOURNAL_BYTES)
        store, _ = _make_loop(memory)
        table = f"0 {_run('blockdev', '--getsz', device)} snapshot {device} {store} N 16"
        _run("dmsetup", "create", "--noudevsync", name, "--table", table)
        try:
            # /dev/dm-N exists at once, the name in /dev/mapper only when udev has created it.
            minor = _run("dmsetup", "info", "-c", "--noheadings", "-o", "minor", name)
            _mount(f"/dev/dm-{minor}", fstype, point)
        finally:
            with suppress(MountError):
                _run("dmsetup", "remove", "--deferred", name)  # until it is unmounted

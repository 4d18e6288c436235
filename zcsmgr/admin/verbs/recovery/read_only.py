# SPDX-License-Identifier: GPL-2.0-or-later
"""Mounts the file systems of the local replica without changing it.

The replica is Secondary, so DRBD does not allow a mount, and it must not be promoted just for this. So the
backing device is mounted through a read-only loop device. A dirty journal is replayed into a snapshot in
memory.

Nothing is left behind, even if this process is killed. The caller has a private mount namespace, and the
kernel removes the loop devices and the snapshot when they are no longer used."""
import ctypes
import errno
import os
import stat
import struct
from contextlib import suppress
from fcntl import ioctl
from typing import Dict, List, NamedTuple, Tuple

from base.changes import SLOW_COMMAND_S
from base.host import Host
from base.outcome import Failure
from base.units import GIB
from node import cluster, drbd

ROOT = "/run/zcsmgr-replica"
LOOP_TRIES = 16
JOURNAL_BYTES = 4 * GIB  # for the replayed journal; unused space takes no memory
# The peer may overwrite the mounted disk, which must not panic the kernel. An XFS that is mounted with its
# UUID would make the daemon's mount of the replica fail.
MOUNT_OPTIONS = {"ext3": ["errors=continue"], "ext4": ["errors=continue"], "xfs": ["nouuid"]}

LIBC = ctypes.CDLL(None, use_errno=True)  # Python 3.6 has no memfd_create().
MFD_CLOEXEC, LOOP_MAJOR = 1, 7
# From linux/loop.h. LOOP_CONFIGURE does it all in one call, but only since Linux 5.8.
LOOP_SET_FD, LOOP_CLR_FD, LOOP_SET_STATUS64 = 0x4C00, 0x4C01, 0x4C04
LOOP_SET_DIRECT_IO, LOOP_SET_BLOCK_SIZE, LOOP_CTL_GET_FREE = 0x4C08, 0x4C09, 0x4C82
AUTOCLEAR = struct.pack("52xI176x", 4)  # struct loop_info64 with lo_flags = LO_FLAGS_AUTOCLEAR


class FileSystem(NamedTuple):
    disk: str  # DRBD's backing device
    fstype: str
    directory: str
    options: str  # as configured


def on_replica(host: Host, node: str, name: str) -> List[FileSystem]:
    """The service's file systems on DRBD, in the order of their mounts. They must cover all its volumes."""
    service = cluster.named(cluster.layout(host, cluster.CONFIG, node)["services"], name)
    volumes = [volume for resource in cluster.drbd_resources([service])
               for volume in drbd.section(host, resource, host.uname).volumes]
    found = [(volume, one) for one in cluster.resources([service], "filesystem") for volume in volumes
             if drbd.is_device_of(host, one["device"], volume)]
    for volume in set(volumes) - {volume for volume, _ in found}:
        raise Failure(f"{name} has no file system directly on {volume.device}. Copy the disk {volume.disk} "
                      "of the node to be discarded instead")
    return [FileSystem(volume.disk, one["fstype"], one["directory"].rstrip("/"), one["options"])
            for volume, one in found]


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
    raise Failure("no loop device is free; try again")


def _attach_read_only(host: Host, disk: str) -> str:
    device, loop = _make_loop(os.open(disk, os.O_RDONLY))
    if stat.S_ISBLK(os.stat(disk).st_mode):
        ioctl(loop, LOOP_SET_BLOCK_SIZE, int(host.run("blockdev", "--getss", disk)))
        try:  # DRBD's writes bypass the page cache. Without direct I/O, the cached blocks must be dropped.
            ioctl(loop, LOOP_SET_DIRECT_IO, 1)
        except OSError:
            host.run("blockdev", "--flushbufs", disk)
    return device


def _mount(host: Host, device: str, filesystem: FileSystem) -> None:
    """The type must be given: mount would find DRBD's metadata at the end of the disk, and refuse it."""
    subvolume = [option for option in filesystem.options.split(",") if option.startswith("subvol")]
    options = ",".join(["ro", "nosuid", "nodev", *MOUNT_OPTIONS.get(filesystem.fstype, []), *subvolume])
    host.run("mount", "-t", filesystem.fstype, "-o", options, device, ROOT + filesystem.directory,
             timeout_s=SLOW_COMMAND_S)


def _mount_snapshot(host: Host, name: str, origin: str, filesystem: FileSystem) -> str:
    """Returns the snapshot's device."""
    host.attempt("dmsetup", "remove", name)  # left by a process that was killed
    memory = LIBC.memfd_create(os.fsencode(name), MFD_CLOEXEC)
    if memory < 0:
        raise Failure(os.strerror(ctypes.get_errno()))
    os.ftruncate(memory, JOURNAL_BYTES)
    store, _ = _make_loop(memory)
    table = f"0 {host.run('blockdev', '--getsz', origin).strip()} snapshot {origin} {store} N 16"
    try:
        host.run("dmsetup", "create", "--noudevsync", name, "--table", table)
        # /dev/dm-N exists at once, the name in /dev/mapper only when udev has created it.
        device = "/dev/dm-" + host.run("dmsetup", "info", "-c", "--noheadings", "-o", "minor", name).strip()
        _mount(host, device, filesystem)
        return device
    finally:
        host.attempt("dmsetup", "remove", "--deferred", name)  # until it is unmounted


def _mount_disk(host: Host, snapshot: str, filesystem: FileSystem) -> str:
    """Returns the mounted device. A mount that skips the journal would lack the newest mail."""
    device = _attach_read_only(host, filesystem.disk)
    try:
        _mount(host, device, filesystem)
        return device
    except Failure as failure:
        refused = failure
    try:
        return _mount_snapshot(host, snapshot, device, filesystem)
    except Failure as failure:
        raise Failure(f"{refused}\nAfter a crash, its journal must first be replayed into a snapshot. That "
                      f"needs dmsetup and the kernel module dm_snapshot, and has failed: {failure}") from None


def mount(host: Host, service: str, filesystems: List[FileSystem]) -> None:
    """Mounts each file system where the service would, but below ROOT."""
    os.makedirs(ROOT, 0o700, exist_ok=True)
    host.run("mount", "-t", "tmpfs", "-o", "mode=700", "tmpfs", ROOT)
    devices: Dict[str, str] = {}  # by disk, which btrfs subvolumes share
    for number, filesystem in enumerate(filesystems):
        try:
            os.makedirs(ROOT + filesystem.directory, exist_ok=True)
            if filesystem.disk in devices:
                _mount(host, devices[filesystem.disk], filesystem)
            else:
                devices[filesystem.disk] = _mount_disk(host, f"zcsmgr-{service}-{number}", filesystem)
        except (Failure, OSError) as error:
            raise Failure(f"cannot read the file system of {filesystem.directory}: {error}") from None

# SPDX-License-Identifier: GPL-2.0-or-later
"""A classic LVM snapshot of DRBD's backing volume. If it fills, only the snapshot becomes invalid; a full
thin pool would block the replica."""
import fcntl
import os
import re
import struct
import subprocess
from contextlib import suppress
from typing import List, NamedTuple, Optional

from base.host import Host, Result
from base.outcome import Failure, Interrupted, Refusal
from base.units import GIB, MIB, format_size
from node import cluster, disks, drbd, lvm

PREFIX = "zcsmgr-snapshot-"
# Each first write to a chunk waits for a copy of all of it. With LVM's 4 KiB, deliveries are twice as slow.
# With 512 KiB, a database's scattered writes cost the standby 256 times their size.
CHUNK = "64k"
# An XFS snapshot that is mounted with its UUID makes the mount of the replica fail.
MOUNT_OPTIONS = {"ext3": "errors=continue", "ext4": "errors=continue", "xfs": "nouuid"}
FS_IOC_SHUTDOWN, NO_LOG_FLUSH = 0x8004587D, 2  # the same for ext4 and XFS
LVM_S = 3600.0
MANUAL = "See backup.md in the manual"
WITHOUT_SNAPSHOT = "Use the application's own backup tool on the active node"


class Source(NamedTuple):
    """What a snapshot is taken of."""
    drbd: drbd.Volume
    volume: lvm.Volume
    directory: str
    fstype: str


def _find_filesystem(host: Host, service: cluster.Json, volume: drbd.Volume) -> cluster.Json:
    name, block = service["name"], disks.number(host, volume.device)
    found = next((one for one in cluster.resources([service], "filesystem")
                  if block and disks.number(host, one["device"]) == block), None)
    if not found:
        raise Refusal(f"{name} has no file system directly on {volume.device}. LVM or encryption on top of "
                      f"DRBD is not supported. {WITHOUT_SNAPSHOT}")
    if found["fstype"] not in MOUNT_OPTIONS:
        raise Refusal(f"{name} uses {found['fstype']}, and only ext4 and XFS are supported. "
                      f"{WITHOUT_SNAPSHOT}")
    if "discard" in found["options"].split(","):
        raise Refusal(f"{name} is mounted with the option discard, which stalls writes while a snapshot "
                      "exists. Remove the option from zcsmgr.conf, and restart the service")
    return found


def find_source(host: Host, service: cluster.Json) -> Source:
    volumes = [volume for resource in cluster.drbd_resources([service])
               for volume in drbd.section(host, resource, host.uname).volumes]
    if len(volumes) != 1:
        raise Refusal(f"{service['name']} has {len(volumes)} DRBD volumes, and LVM cannot snapshot several "
                      f"at the same instant. {WITHOUT_SNAPSHOT}")
    filesystem = _find_filesystem(host, service, volumes[0])
    logical = lvm.find_volume(host, volumes[0].disk)
    if not logical:
        raise Refusal(f"the replica is on {volumes[0].disk}, which is no logical volume and cannot be "
                      f"snapshotted. {MANUAL} for the conversion, which needs no downtime")
    return Source(volumes[0], logical, filesystem["directory"], filesystem["fstype"])


def choose_size(host: Host, source: Source, wanted: Optional[int]) -> int:
    total, free = disks.size(host, source.drbd.disk), lvm.free_space(host, source.volume.group) or 0
    size = wanted or max(min(lvm.snapshot_reserve(total), free), min(GIB, total))
    if size > free:
        raise Refusal(f"the snapshot needs {format_size(size)}, and the volume group {source.volume.group} "
                      f"has {format_size(free)} free. Add a disk with `vgextend`, or give a smaller --size")
    return size


def path_of(source: Source, service: str) -> str:
    return f"/dev/{source.volume.group}/{PREFIX}{service}"


def _change(host: Host, lock_fd: int, *argv: str) -> Result:
    """Runs an LVM command that suspends the replica for a moment. It is never killed, and keeps the run's
    lock on its standard input, so that a clean-up waits for it."""
    try:
        process = subprocess.Popen([*argv, *lvm.without_drbd(host)], stdin=lock_fd, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, start_new_session=True)
        output = process.communicate(timeout=LVM_S)[0].decode(errors="replace")
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Failure(f"{argv[0]} failed: {error}") from None
    return Result(process.returncode, output, "")


def create(host: Host, lock_fd: int, source: Source, path: str, size: int) -> None:
    """Not monitored: dmeventd could extend the snapshot, which suspends the replica once more."""
    result = _change(host, lock_fd, "lvcreate", "--snapshot", "--monitor", "n", "--chunksize", CHUNK,
                     "--size", f"{size // MIB}m", "--name", os.path.basename(path), source.volume.path)
    if result.code != 0:
        raise Failure(f"lvcreate failed: {result.message}")
    # A resync may have begun and ended since the last look at DRBD.
    uuid, is_consistent = ("", True) if source.drbd.meta_disk else disks.generation(host, path)
    if uuid and not is_consistent:
        raise Interrupted("the replica was being resynced when the snapshot was taken. Repeat the command")


def percent_full(host: Host, path: str) -> float:
    """Fails unless the snapshot is valid. This asks the kernel, and needs none of LVM's locks."""
    major, _, minor = disks.number(host, path).partition(":")
    status = host.attempt("dmsetup", "status", "-j", major, "-m", minor).output if major else ""
    used = re.search(r" snapshot (\d+)/(\d+) ", status)
    if used:
        return 100 * int(used[1]) / int(used[2])
    if re.search(" snapshot (Invalid|Overflow)", status):
        raise Failure("the snapshot has filled up, so what was read from it is incomplete. The replica is "
                      "unharmed. Give a larger --size", "SNAPSHOT_FULL")
    raise Failure(f"the snapshot {path} has disappeared, so what was read from it is incomplete")


def mount(host: Host, source: Source, path: str, directory: str, mode: str) -> None:
    """mode: "ro" or "rw". Both replay the journal, without which recent files would be missing. The type is
    given because the snapshot also has DRBD's signature."""
    os.makedirs(directory, exist_ok=True)
    host.run("mount", "-t", source.fstype, "-o", f"{mode},noatime,{MOUNT_OPTIONS[source.fstype]}", path,
             directory, timeout_s=LVM_S)


def drop_unwritten(path: str, directory: str) -> None:
    """An unmount would write the dirty pages to the replica's disk, perhaps during a failover."""
    with suppress(OSError):
        fd = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
        try:
            if os.fstat(fd).st_dev == os.stat(path).st_rdev:
                fcntl.ioctl(fd, FS_IOC_SHUTDOWN, struct.pack("I", NO_LOG_FLUSH))
        finally:
            os.close(fd)


def _suspended(host: Host, origin: str) -> List[str]:
    """The replica's volume and its hidden parts, lower ones first."""
    group, name = (part.replace("-", "--") for part in origin.split("/")[2:])
    listing = host.attempt("dmsetup", "info", "-c", "--noheadings", "-o", "name,suspended").output
    pattern = rf"^({re.escape(group)}-(?:{re.escape(name)}(?:-real)?|{PREFIX.replace('-', '--')}.*)):Susp"
    return sorted(re.findall(pattern, listing, re.M),
                  key=lambda one: (not one.endswith(("-real", "-cow")), one == f"{group}-{name}"))


def remove(host: Host, lock_fd: int, origin: str, path: str) -> None:
    """The snapshot need not exist. A killed LVM command may have left the replica's volume suspended."""
    for name in _suspended(host, origin):
        host.attempt("dmsetup", "resume", name)
    result = _change(host, lock_fd, "lvremove", "--force", path)
    if result.code != 0 and os.path.basename(path) in lvm.volume_names(host, path.split("/")[2]):
        raise Failure(f"the snapshot {path} could not be removed, and slows down writes: {result.message}. "
                      "End what uses it, and run `zcsmgr backup --clean-up`")

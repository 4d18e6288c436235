# SPDX-License-Identifier: GPL-2.0-or-later
"""The file systems that can be created, adopted and grown."""
import re
from typing import List

from base.host import LONG_S, Host, quote
from base.outcome import Failure, Refusal
from base.plan import Action, never
from base.units import KIB
from node import disks

KINDS = ("ext3", "ext4", "xfs")
STAGING = "/run/zcsmgr-staging"  # where a new file system is mounted to be filled


def size(host: Host, device: str, fstype: str) -> int:
    """In bytes, with the file system's own structures, which `df` leaves out."""
    if fstype == "xfs":
        block_size, count = re.findall(r"^data += +bsize=(\d+) +blocks=(\d+)",
                                       host.run("xfs_info", device), re.M)[0]
        return int(block_size) * int(count)
    header = dict(re.findall(r"^Block (count|size): +(\d+)$", host.run("dumpe2fs", "-h", device), re.M))
    return int(header["count"]) * int(header["size"])


def has_journal(host: Host, device: str, fstype: str) -> bool:
    return fstype == "xfs" or "has_journal" in host.run("dumpe2fs", "-h", device).split()


def grow_command(device: str, directory: str, fstype: str) -> List[str]:
    return ["xfs_growfs", directory] if fstype == "xfs" else ["resize2fs", device]


def create(host: Host, device: str, uuid: str, size_limit: int = 0) -> Action:
    """mke2fs writes the superblock last. So a file system with this UUID is complete, and is kept."""
    # Discarded blocks may read differently on the two disks.
    argv = ["mkfs.ext4", "-q", "-b", "4096", "-E", "nodiscard", "-U", uuid, device]
    argv += [str(size_limit // (4 * KIB))] if size_limit else []

    def apply() -> None:
        if not disks.has_filesystem(host, device, uuid):
            disks.require_empty(host, device)
            host.run(*argv, timeout_s=LONG_S)
    return Action(host, quote(argv), never, apply)


def mount_staging(host: Host, device: str, uuid: str) -> None:
    if not disks.has_filesystem(host, device, uuid):
        raise Refusal(f"{device} no longer holds the file system that this setup has made")
    mounted = disks.mount_at(host, STAGING)
    if not mounted:
        host.run("mkdir", "-p", STAGING)
        host.run("mount", "-t", "ext4", device, STAGING)
    elif mounted.block != disks.number(host, device):
        raise Failure(f"{mounted.source} is mounted on {STAGING}; unmount it")


def set_aside(host: Host, directory: str, new_name: str) -> None:
    """Leaves an empty mount point."""
    if host.entries(directory):
        host.run("mv", "--no-target-directory", directory, new_name)
    host.run("mkdir", "-p", directory)


def unmount(host: Host, directory: str) -> None:
    if disks.mount_at(host, directory):
        host.run("umount", directory, timeout_s=1800)

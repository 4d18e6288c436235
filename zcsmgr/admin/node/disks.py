# SPDX-License-Identifier: GPL-2.0-or-later
"""Block devices, and the guard that nothing is written to a disk that may hold data."""
import json
import os
import re
import struct
from typing import List, NamedTuple, Optional, Tuple

from base import tagged_lines
from base.host import Host, quote
from base.outcome import Refusal
from base.units import KIB, format_size, matching

SECTOR = 512
# libblkid finds only internal DRBD metadata. External metadata has its magic number at this offset.
DRBD_MAGIC_OFFSET, DRBD_MAGIC = 60, re.compile("8374026[a-d]")
# The same in the formats 8 and 9: the size, the current UUID, other fields, the flags, the magic number.
DRBD_SUPERBLOCK, DRBD_CONSISTENT, DRBD_WAS_PRIMARY = struct.Struct(">8xQ40xI4s"), 1, 1
EXTERNAL_METADATA = "external DRBD metadata"
SIGNATURE_NAMES = {"drbd": "DRBD metadata", "LVM2_member": "an LVM physical volume", "crypto_LUKS": "LUKS",
                   "dos": "a partition table", "gpt": "a partition table", "PMBR": "a partition table"}
SAMPLES = 512
PLAIN_PATH = r"/[\w/.:+@-]+"


class Signature(NamedTuple):
    kind: str
    uuid: str


class Mount(NamedTuple):
    block: str
    root: str
    directory: str
    fstype: str
    source: str


def mounts(host: Host) -> List[Mount]:
    lines = (line.partition(" - ") for line in host.text("/proc/self/mountinfo").splitlines())
    return [Mount(*left.split(" ")[2:5], *right.split(" ")[:2]) for left, _, right in lines]


def mount_at(host: Host, directory: str) -> Optional[Mount]:
    return next((mount for mount in reversed(mounts(host)) if mount.directory == directory), None)


def number(host: Host, device: str) -> str:
    """MAJOR:MINOR, or empty if the path is no block device."""
    found = host.describe(device)
    return found.block if found else ""


def _sysfs(host: Host, device: str) -> str:
    block = number(host, device)
    if not block:
        raise Refusal(f"{device} is not a block device")
    return f"/sys/dev/block/{block}"


def size(host: Host, device: str) -> int:
    return int(host.text(f"{_sysfs(host, device)}/size") or 0) * SECTOR


def signatures(host: Host, device: str) -> List[Signature]:
    magic, = host.call("read_blocks", device, [DRBD_MAGIC_OFFSET], 4)
    output = host.run("wipefs", "--no-act", "--json", "--output", "TYPE,UUID", device)
    found = [Signature(one["type"], one["uuid"] or "")
             for one in (json.loads(output)["signatures"] if output.strip() else [])]
    return found + ([Signature(EXTERNAL_METADATA, "")] if DRBD_MAGIC.fullmatch(magic) else [])


def is_metadata(signature: Signature) -> bool:
    return signature.kind in ("drbd", EXTERNAL_METADATA)


def has_metadata(host: Host, device: str) -> bool:
    return any(map(is_metadata, signatures(host, device)))


def generation(host: Host, device: str) -> Tuple[str, bool]:
    """The current generation identifier in internal DRBD metadata, and whether the replica is consistent.
    drbdmeta would need the resource's configuration."""
    offset = size(host, device) // (4 * KIB) * 4 * KIB - 4 * KIB
    block, = host.call("read_blocks", device, [max(offset, 0)], DRBD_SUPERBLOCK.size)
    uuid, flags, magic = DRBD_SUPERBLOCK.unpack(bytes.fromhex(block).ljust(DRBD_SUPERBLOCK.size, b"\0"))
    if not DRBD_MAGIC.fullmatch(magic.hex()):
        return "", False
    return f"{uuid & ~DRBD_WAS_PRIMARY:016X}", bool(flags & DRBD_CONSISTENT)


def has_filesystem(host: Host, device: str, uuid: str) -> bool:
    return any(signature.uuid == uuid for signature in signatures(host, device))


def table_device(source: str) -> str:
    """The path for a device in fstab or crypttab, such as PARTUUID=..."""
    tag, separator, value = source.replace('"', "").partition("=")
    return f"/dev/disk/by-{tag.lower()}/{value}" if separator else tag


def _uses(host: Host, device: str) -> List[str]:
    sysfs, block = _sysfs(host, device), number(host, device)
    uses = [f"is mounted on {mount.directory}" for mount in mounts(host) if mount.block == block]
    uses += [f"is held by {holder}" for holder in host.entries(f"{sysfs}/holders")]
    if not uses and host.call("is_busy", device):
        uses.append("is in use")
    if host.matches(f"{sysfs}/*/partition"):
        uses.append("has partitions")
    if host.text(f"{sysfs}/ro").strip() == "1":
        uses.append("is read-only")
    for table, column in (("/etc/fstab", 0), ("/etc/crypttab", 1)):
        rows = (tagged_lines.fields(line) for line in host.text(table).splitlines())
        if any(len(row) > 1 and number(host, table_device(row[column])) == block for row in rows):
            uses.append(f"is listed in {table}")
    return uses


def require_empty(host: Host, device: str, own_uuid: Optional[str] = None) -> None:
    """With own_uuid, DRBD metadata and a file system with that UUID are accepted: this program made them."""
    if size(host, device) == 0:
        raise Refusal(f"{device} has no medium")
    uses = _uses(host, device)
    found = [one for one in signatures(host, device)
             if own_uuid is None or not (is_metadata(one) or (own_uuid and one.uuid == own_uuid))]
    kinds = sorted({SIGNATURE_NAMES.get(one.kind, one.kind) for one in found})
    facts = " and ".join(([f"holds {', '.join(kinds)}"] if kinds else []) + uses)
    if uses:
        raise Refusal(f"{device} {facts}. Choose an unused disk")
    if kinds:
        erase = (["dd", "if=/dev/zero", f"of={device}", "bs=4k", "count=1"] if kinds == [EXTERNAL_METADATA]
                 else ["wipefs", "--all", device])
        raise Refusal(f"{device} {facts}. Choose another disk. If you are certain that nobody needs its "
                      f"data, erase it yourself on {host.name}: `{quote(erase)}`")


def list_empty(host: Host) -> List[str]:
    found = []
    output = host.attempt("lsblk", "--noheadings", "--raw", "--paths", "--output", "NAME,TYPE").output
    for device, _, kind in sorted({line.partition(" ") for line in output.splitlines()}):
        if kind in ("rom", "loop") or re.match(r"/dev/(drbd|z?ram|fd|nbd)\d", device):
            continue
        try:
            require_empty(host, device)
        except Refusal:
            continue
        found.append(f"{device} ({format_size(size(host, device))})")
    return found


def stable_path(host: Host, device: str) -> str:
    """A name such as /dev/sdb may belong to another disk after a reboot. Names that derive from the content
    would also match the DRBD device."""
    block = number(host, device)
    if not block or (os.path.dirname(device) != "/dev" and not re.search("/by-(uuid|label)/", device)):
        return device
    links = host.matches("/dev/mapper/*", *(f"/dev/disk/by-{kind}/*" for kind in ("id", "partuuid", "path")))
    return next((link for link in links
                 if re.fullmatch(PLAIN_PATH, link, re.A) and number(host, link) == block), device)


def looks_zeroed(host: Host, device: str, data_size: int) -> bool:
    """Reads samples of the first data_size bytes."""
    offsets = [data_size * index // SAMPLES // (4 * KIB) * 4 * KIB for index in range(SAMPLES)]
    return not any(host.call("read_blocks", device, offsets, 4 * KIB))


def parse_path(text: str) -> str:
    """For options. The path must need no escapes in DRBD's configuration."""
    return matching(text, PLAIN_PATH, "a device path such as /dev/vg0/mail")

# SPDX-License-Identifier: GPL-2.0-or-later
"""DRBD's configuration and state, the same way for 8.4 and 9."""
import re
from typing import List, NamedTuple
from xml.etree import ElementTree

from base.host import Host
from base.outcome import Refusal
from base.units import KIB, round_up
from node import cluster, disks, query

PEER_SLOTS = 2  # for DRBD 9: one is spare, since more slots need new metadata
BYTES_PER_BITMAP_BYTE = 8 * 4 * KIB
FIXED_METADATA = 36 * KIB  # superblock and activity log


class Volume(NamedTuple):
    """A volume of a resource on one node, as configured."""
    resource: str
    number: int
    minor: int
    disk: str
    meta_disk: str  # empty for internal metadata

    @property
    def name(self) -> str:
        return f"{self.resource}/{self.number}"

    @property
    def device(self) -> str:
        return f"/dev/drbd{self.minor}"


class Section(NamedTuple):
    """The `on` section of a node."""
    uname: str
    address: str
    port: int
    volumes: List[Volume]


class State(NamedTuple):
    """A volume as one node sees it. The texts are DRBD's, and empty if the resource is down."""
    role: str
    disk: str
    connection: str
    replication: str
    peer_disk: str
    size: int  # in bytes
    out_of_sync: int  # in bytes

    @property
    def is_connected(self) -> bool:
        return self.connection == "Connected" and self.peer_disk not in ("", "DUnknown")

    @property
    def is_attached(self) -> bool:
        return self.disk not in ("", "Diskless")

    @property
    def is_synced(self) -> bool:
        return self.is_connected and self.disk == self.peer_disk == "UpToDate"


def is_device_of(host: Host, device: str, volume: Volume) -> bool:
    """By its name, or by a link such as those in /dev/drbd/by-res."""
    return device == volume.device or disks.number(host, device) == f"147:{volume.minor}"


def module_version(host: Host) -> str:
    """Of the loaded module, or else of the one that would be loaded. Empty if there is none."""
    loaded = host.text("/sys/module/drbd/version")
    return (loaded or host.attempt("modinfo", "-F", "version", "drbd").output).strip()


def peer_slots(host: Host) -> int:
    return 1 if module_version(host).startswith("8.") else PEER_SLOTS


def generations(host: Host, volume: Volume) -> List[int]:
    """The current and earlier generation identifiers of an attached replica, without the role's bit."""
    output = host.attempt("drbdadm", "get-gi", volume.name).output
    return [int(one, 16) & ~1 for one in re.findall(r"\b[0-9A-F]{16}\b", output)]


def metadata_size(disk_size: int, slots: int) -> int:
    bitmap = round_up(disk_size, 4 * KIB * BYTES_PER_BITMAP_BYTE) // BYTES_PER_BITMAP_BYTE
    return slots * bitmap + FIXED_METADATA


def usable_size(disk_size: int, slots: int) -> int:
    """What internal metadata leaves of a disk."""
    return disk_size // (4 * KIB) * 4 * KIB - metadata_size(disk_size, slots)


def disk_size_for(data_size: int, slots: int) -> int:
    """The smallest disk with room for the data and internal metadata."""
    size = round_up(data_size, 4 * KIB)
    while usable_size(size, slots) < data_size:
        size += round_up(data_size - usable_size(size, slots), 4 * KIB)
    return size


def literal(path: str) -> str:
    """For a resource file. Names in /dev/disk may have a colon, which needs quotes."""
    return path if re.fullmatch(r"[\w/.-]+", path) else f'"{path}"'


def _volume(resource: str, element: ElementTree.Element) -> Volume:
    device = element.find("device")
    meta_disk = element.findtext("meta-disk") or element.findtext("flexible-meta-disk") or "internal"
    return Volume(resource, int(element.get("vnr", "0")), int(device.get("minor", "0")) if device is not None
                  else 0, element.findtext("disk") or "", "" if meta_disk == "internal" else meta_disk)


def section(host: Host, resource: str, node: str) -> Section:
    """Reads the configuration of `host`. Case and domain of the node's name do not matter."""
    try:
        root = ElementTree.fromstring(host.run("drbdadm", "dump-xml", resource))
    except (ElementTree.ParseError, UnicodeError) as error:
        raise Refusal(f"cannot read `drbdadm dump-xml {resource}`: {error}", "BAD_CONFIG") from None
    for element in root.findall(".//resource/host") or root.findall("host"):
        uname, address = element.get("name", ""), element.find("address")
        if uname.partition(".")[0].lower() == node.partition(".")[0].lower():
            volumes = [_volume(resource, volume) for volume in element.findall("volume")]
            if address is None:
                return Section(uname, "", 0, volumes)
            return Section(uname, address.text or "", int(address.get("port", "0")), volumes)
    raise Refusal(f"the DRBD resource {resource} has no section `on {node}`", "BAD_CONFIG")


def state(host: Host, resource: str, volume: int = 0, config: str = cluster.CONFIG) -> State:
    """The peer is the one that the daemon looks at, not a tie-breaker or a third replica. config need not
    exist while there is only one peer with a disk."""
    found = query.ask(host, "drbd", resource, str(volume), config)
    if found["ambiguous"]:
        raise Refusal(f"{resource} has a third replica, which is not supported, and {host.name} cannot "
                      "identify which DRBD peer is the service's other node. Remove the third replica; see "
                      "`zcsmgr check`", "BAD_CONFIG")
    return State(found["role"], found["disk"], found["connection"], found["replication"], found["peer_disk"],
                 int(found["size_kib"] or 0) * KIB, int(found["out_of_sync_kib"] or 0) * KIB)

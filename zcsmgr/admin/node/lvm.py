# SPDX-License-Identifier: GPL-2.0-or-later
"""Logical volumes below DRBD."""
from typing import List, NamedTuple, Optional

from base.changes import Changes
from base.host import Host
from base.outcome import Refusal
from base.plan import Action
from base.units import GIB, MIB, format_size, round_up
from node import disks


class Volume(NamedTuple):
    group: str
    name: str
    is_thin: bool

    @property
    def path(self) -> str:
        return f"/dev/{self.group}/{self.name}"


def _report(host: Host, tool: str, columns: str, *names: str) -> List[List[str]]:
    result = host.attempt(tool, "--noheadings", "--units", "b", "--nosuffix", "-o", columns, *names)
    return [line.split()
            for line in result.output.splitlines() if len(line.split()) == columns.count(",") + 1]


def find_volume(host: Host, device: str) -> Optional[Volume]:
    block = disks.number(host, device)
    if not host.text(f"/sys/dev/block/{block}/dm/uuid").startswith("LVM-"):
        return None
    rows = _report(host, "lvs", "vg_name,lv_name,lv_attr,lv_kernel_major,lv_kernel_minor")
    return next((Volume(group, name, attributes[0] == "V") for group, name, attributes, major, minor in rows
                 if f"{major}:{minor}" == block), None)


def list_groups(host: Host) -> List[str]:
    return [f"{name} ({format_size(int(free))} free)"
            for name, free in _report(host, "vgs", "vg_name,vg_free")]


def volume_names(host: Host, group: str) -> List[str]:
    return [name for name, in _report(host, "lvs", "lv_name", group)]


def free_space(host: Host, group: str) -> Optional[int]:
    """None if there is no such group."""
    return next((int(free) for free, in _report(host, "vgs", "vg_free", group)), None)


def snapshot_reserve(size: int) -> int:
    """The room for the snapshot of a backup or a rehearsal, beside a volume of that size."""
    return round_up(max(size // 10, min(GIB, size)), MIB)


def without_drbd(host: Host) -> List[str]:
    """Options that add DRBD's devices to the node's filter. A scan of a frozen one would hang."""
    own = host.attempt("lvmconfig", "devices/global_filter").output.strip().partition("=")[2].strip("[]")
    rules = ",".join(filter(None, ('"r|^/dev/drbd|"', own)))
    return ["--config", f"devices{{global_filter=[{rules}]}}"]


def require_room(host: Host, group: str, size: int) -> None:
    free = free_space(host, group)
    if free is None:
        raise Refusal(f"there is no volume group {group}; it has: {', '.join(list_groups(host)) or 'none'}")
    if free < size:
        raise Refusal(f"the volume group {group} has {format_size(free)} free, and "
                      f"{format_size(size)} are needed. Add a disk with `vgextend`")


def require_growth(host: Host, device: str, size: int) -> None:
    """The device has that size, or can be extended to it."""
    present = disks.size(host, device)
    if present >= size:
        return
    volume = find_volume(host, device)
    if not volume:
        raise Refusal(f"{device} is no logical volume. Enlarge it yourself by at least "
                      f"{format_size(round_up(size - present, MIB))}, but not its file system")
    if not volume.is_thin:
        require_room(host, volume.group, size - present)


def create(changes: Changes, host: Host, group: str, name: str, size: int) -> Action:
    """Wipes nothing: the guard must see what a removed volume has left in these extents."""
    argv = ["lvcreate", "--wipesignatures", "n", "--zero", "n", "--size", f"{size // MIB}m", "--name", name,
            group]
    return changes.command(host, argv, lambda: host.exists(f"/dev/{group}/{name}"))


def extend(changes: Changes, host: Host, device: str, size: int) -> List[Action]:
    volume = find_volume(host, device)
    if not volume:
        return []
    return [changes.command(host, ["lvextend", "--size", f"{round_up(size, MIB) // MIB}m", volume.path],
                            lambda: disks.size(host, device) >= size)]


def extent_size(host: Host, device: str) -> int:
    """The unit to which the size of the device is rounded up."""
    volume = find_volume(host, device)
    return int(_report(host, "vgs", "vg_extent_size", volume.group)[0][0]) if volume else MIB

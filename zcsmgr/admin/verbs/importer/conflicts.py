# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules of zcsmgr.conf that span several resources, as in common/config/config_service.c."""
import re
from typing import Iterator, List, Optional, Set, Tuple

from base.conf import Group
from verbs.importer.limits import is_path

UNIQUE = {"drbd": ["resource"], "lvm": ["group"], "filesystem": ["device", "directory"], "address": ["ip"],
          "systemd": ["unit"], "ocf": ["instance"], "zimbra": ["directory"]}
ON_DISK = ("ext2", "ext3", "ext4", "xfs", "btrfs", "none")


def lies_in(path: str, directory: str) -> bool:
    return bool(directory.strip("/")) and f"{path}/".startswith(directory.rstrip("/") + "/")


def is_volume(device: str, group: str) -> bool:
    mapped = re.escape(group.replace("-", "--"))
    return bool(group) and (lies_in(device, f"/dev/{group}") or bool(re.match(f"/dev/mapper/{mapped}-[^-]",
                                                                              device)))


def values_of(entry: Group, key: str) -> List[str]:
    """A setting may be a list, or have a value for each node."""
    value = entry.get(key, [])
    return [value] if isinstance(value, str) else list(value.values() if isinstance(value, dict) else value)


def is_bind(entry: Group) -> bool:
    found = values_of(entry, "options") if entry["type"] == "filesystem" else []
    return bool(found) and all({"bind", "rbind"} & set(options.split(",")) for options in found)


def claims_of(entry: Group) -> Set[Tuple[str, str, str]]:
    """What only one resource may use. A share or a directory can be mounted several times."""
    return {(entry["type"], key, value.partition("/")[0] if key == "ip" else value)
            for key in UNIQUE.get(entry["type"], []) for value in values_of(entry, key)
            if key != "device" or is_path(value) and not is_bind(entry)}


def rivals(services: List[Group], service: Group, entry: Group) -> Iterator[Tuple[Group, Group]]:
    """Services without a common node may use the same paths, but not the same VIP."""
    for other in [*services, service]:
        if entry["type"] == "address" or set(other["nodes"]) & set(service["nodes"]):
            yield from ((other, one) for one in other["stack"])


def provides_for(entry: Group, before: Group) -> bool:
    """Whether an entry that comes earlier in the stack needs this one."""
    if entry["type"] == "lvm":
        return any(is_volume(device, entry["group"]) for device in values_of(before, "device"))
    needed = values_of(before, "directory") + (values_of(before, "device") if is_bind(before) else [])
    return entry["type"] == "filesystem" and any(
        lies_in(path, directory) for path in needed for directory in values_of(entry, "directory"))


def lacks_disk(stack: List[Group], entry: Group) -> bool:
    return any(device.startswith("/dev/drbd") for device in values_of(entry, "device")) and not any(
        one["type"] == "drbd" for one in stack)


def conflict(services: List[Group], service: Group, entry: Group) -> Optional[str]:
    """Why the entry cannot be appended to the service's stack. services: the earlier ones."""
    for other, one in rivals(services, service, entry):
        are_subvolumes = other is service and entry.get("fstype") == one.get("fstype") == "btrfs"
        for _, key, _ in sorted(claims_of(entry) & claims_of(one)):
            if key != "device" or not are_subvolumes:
                return f"another resource of service '{other['name']}' has the same '{key}'"
    if any(provides_for(entry, before) for before in service["stack"]):
        return "it would start after a resource that is on it"
    if lacks_disk(service["stack"], entry):
        return "its DRBD resource is not in the same service"
    if entry["type"] != "filesystem":
        return None
    if entry["fstype"] == "none" and not is_bind(entry):
        return "fstype none needs the option bind"
    are_paths = [is_path(device) for device in values_of(entry, "device")]
    fstype = entry["fstype"]
    if fstype.startswith("nfs") and any(are_paths) or fstype in ON_DISK and not all(are_paths):
        return "its device does not fit its fstype"
    return None

# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the data directories of a service that are not on the snapshot of its replica."""
import json
import os
from typing import Dict, List, NamedTuple

from base.host import Host, lies_in
from base.outcome import UsageError
from node import cluster
from node.cluster import Json
from snapshot import options_file, record

OPTION = "--saved-elsewhere"


class Outside(NamedTuple):
    directories: Dict[str, str]  # what each path holds
    is_current: bool  # The active node has listed its data just now.


def parse_directory(text: str) -> str:
    if not text.startswith("/") or not text.strip("/"):
        raise UsageError(f"{OPTION} needs the absolute path of a data directory")
    return os.path.normpath(text)


def saved_elsewhere(host: Host) -> List[str]:
    """The declarations of the schedule. They also hold for a run by hand, and for the proof of a backup."""
    try:
        words = options_file.read(host, "backup").words
        return list(map(parse_directory, options_file.values(words, OPTION)))
    except UsageError:  # `zcsmgr check` reports that.
        return []


def _other_filesystems(service: Json, replica: str) -> Dict[str, str]:
    """Any application may keep data there. A service can do without a mount that has nofail."""
    return {one["directory"]: f"resource {one['name']}" for one in cluster.resources([service], "filesystem")
            if one["directory"] != replica and one["fstype"] != "tmpfs" and
            "nofail" not in one["options"].split(",") and not lies_in(one["device"], [replica])}


def _reported(name: str, findings: List[Json]) -> Dict[str, str]:
    """See CHECK_DATA_OUTSIDE in common/findings.h."""
    prefix = f"data of {name} in "
    return {one["object"][len(prefix):]: one["text"].partition(":")[0]
            for one in findings if one["object"].startswith(prefix)}


def _has_listed_data(name: str, active_node: str, findings: List[Json]) -> bool:
    own = [one for one in findings if one.get("node") == active_node and one["object"].startswith(f"{name}/")]
    return bool(own) and ("local-data", "warning") not in [(one.get("risk"), one["finding"]) for one in own]


def find(host: Host, service: Json, replica: str, active_node: str, findings: List[Json]) -> Outside:
    """replica: the directory of the snapshot's file system; findings: of `zcsmgr check`. Only a running
    server can list its data, so the last list stands in for that of a stopped or overloaded one."""
    name = service["name"]
    path, listed = f"{record.DIRECTORY}/{name}.outside", _reported(name, findings)
    is_current = _has_listed_data(name, active_node, findings)
    if is_current:
        host.write(path, json.dumps(listed) + "\n")
    else:
        listed = {**host.read_object(path), **listed}
    found = {**_other_filesystems(service, replica), **listed}
    return Outside({one: what for one, what in sorted(found.items()) if not lies_in(one, set(found) - {one})},
                   is_current)

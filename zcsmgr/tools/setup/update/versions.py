# SPDX-License-Identifier: GPL-2.0-or-later
"""Which versions of Zimbra's packages have their files on the replicated disk.

A node's package database does not say: the node may have been updated as a standby, and then have taken over
before its peer was updated, or in the middle of that. So the replica has a list of its own."""
import json
from typing import Dict, List

from base.host import Host
from base.outcome import Refusal
from base.record import DIRECTORY
from node import zimbra

ON_REPLICA = f"{zimbra.HOME}/.zcsmgr-packages"
# Stands in for ON_REPLICA until that exists: this node's versions before its first update as a standby.
BEFORE_UPDATE = f"{DIRECTORY}/zimbra-packages.json"
FROM_INSTALLER = "zimbra-core"  # The repository does not have it.


def _write(host: Host, path: str, versions: Dict[str, str]) -> None:
    host.write(path, json.dumps(versions, indent=1, sort_keys=True) + "\n")


def remember_before_update(host: Host) -> None:
    if not host.exists(BEFORE_UPDATE):
        _write(host, BEFORE_UPDATE, zimbra.packages(host))


def on_replica(host: Host) -> Dict[str, str]:
    return host.read_object(ON_REPLICA) or host.read_object(BEFORE_UPDATE) or zimbra.packages(host)


def require_no_installer(host: Host) -> None:
    if on_replica(host).get(FROM_INSTALLER) != zimbra.packages(host).get(FROM_INSTALLER):
        raise Refusal("the upgrade to another release of Zimbra has not reached the replicated disk, or was "
                      "interrupted. Give the command the directory of the installer. If you have upgraded "
                      f"by hand, remove {ON_REPLICA} and {BEFORE_UPDATE}", "INSTALLER_NEEDED")


def begin(host: Host, has_installer: bool) -> None:
    _write(host, ON_REPLICA, {**on_replica(host), **({FROM_INSTALLER: "unknown"} if has_installer else {})})


def left_out(host: Host, before: Dict[str, str]) -> List[str]:
    """The packages that this run has not unpacked, although the replica may lack their files: dpkg does not
    sync its renames. before: this node's versions when the run began."""
    replica = on_replica(host)
    return sorted(name for name, version in zimbra.packages(host).items()
                  if version == before.get(name) != replica.get(name))


def finish(host: Host) -> None:
    _write(host, ON_REPLICA, zimbra.packages(host))
    host.remove(BEFORE_UPDATE)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The volumes of a service, and what differs between DRBD 8.4 and 9 in addressing them."""
import re
from typing import List, NamedTuple

from base.host import Host
from base.outcome import Refusal
from base.units import KIB, round_up
from node import cluster, drbd

BLOCK_BYTES = 4 * KIB  # what DRBD compares and marks


class Volume(NamedTuple):
    resource: str
    number: int
    minor: int
    peer: str  # the name of its `on` section; only for DRBD 9
    is_drbd_8: bool
    config: str  # the path of the daemon's zcsmgr.conf
    state: drbd.State

    @property
    def name(self) -> str:
        return f"{self.resource}/{self.number}"

    @property
    def blocks(self) -> int:
        return round_up(self.state.size, BLOCK_BYTES) // BLOCK_BYTES

    @property
    def is_idle(self) -> bool:
        return self.state.is_synced and self.state.replication == "Established"

    def command(self, verb: str, *options: str) -> List[str]:
        """DRBD 9 gets the peer's name, so that a tie-breaker is left out."""
        if self.is_drbd_8:
            return ["drbdsetup", verb, str(self.minor), *options]
        return ["drbdadm", verb, *options, f"{self.resource}:{self.peer}/{self.number}"]


def refresh(host: Host, volume: Volume) -> Volume:
    return volume._replace(state=drbd.state(host, volume.resource, volume.number, volume.config))


def require_idle(volume: Volume) -> None:
    if volume.state.replication in ("VerifyS", "VerifyT"):
        raise Refusal(f"{volume.name} is already being verified. Wait until that has finished; see "
                      f"`drbdadm status {volume.resource}`", "REFUSED_BUSY")
    if not volume.is_idle:
        raise Refusal(f"{volume.name}: both replicas must be connected and up to date. See `zcsmgr status`")


def find_idle(host: Host, service: cluster.Json, here: str, config: str) -> List[Volume]:
    """Refuses unless all volumes are ready for a verification or a repair."""
    peers = [node for node in service["nodes"] if node != here]
    if len(peers) != 1:
        raise Refusal(f"{service['name']} must list exactly two nodes in zcsmgr.conf")
    is_drbd_8 = drbd.module_version(host).startswith("8.")
    found = []
    for resource in cluster.drbd_resources([service]):
        peer = "" if is_drbd_8 else drbd.section(host, resource, peers[0]).uname
        configured = drbd.section(host, resource, host.uname).volumes
        if not configured:
            raise Refusal(f"{resource} has no volume on this node. See `zcsmgr check`", "BAD_CONFIG")
        for one in configured:
            state = drbd.state(host, resource, one.number, config)
            found.append(Volume(resource, one.number, one.minor, peer, is_drbd_8, config, state))
            require_idle(found[-1])
    return found


def verified_percent(host: Host, volume: Volume) -> float:
    """0 if DRBD does not say."""
    if volume.is_drbd_8:
        pattern = rf"^ *{volume.minor}: cs:VerifyS.*\n.*\n.*verified: *(\d+\.\d+)"
        text = host.text("/proc/drbd")
    else:
        pattern = r"replication:VerifyS\s[\s\S]*?done:(\d+\.\d+)"
        text = host.attempt("drbdsetup", "status", volume.resource).output
    found = re.search(pattern, text, re.M)
    return float(found[1]) if found else 0.0

# SPDX-License-Identifier: GPL-2.0-or-later
"""The pair that is to be made: all answers, and what was detected. The record keeps it, so that a repeated
command continues with the same choices. A text is empty if it does not apply, or an obstacle hides it."""
from typing import Any, Dict, List, NamedTuple, Optional, Tuple

from base.changes import Changes
from base.host import Host
from base.review import Review
from node import drbd, fencing, postgresql
from zimbra import zimbra

# The DRBD resource and the mount point of each service, as in the examples.
SERVICES = {"zimbra": ("optzimbra", zimbra.HOME), "mail": ("mail", "/srv/mail"),
            "postgresql": ("postgresql", "/var/lib/postgresql"), "nfs": ("nfs", "/srv/nfs")}
IN_PLACE, BY_COPY = "in place", "by copy"  # the ways of an adoption
OLD_SUFFIX = ".before-zcsmgr"  # of a directory whose content has moved to the replicated disk


class Node:
    def __init__(self, name: str, uname: str) -> None:
        self.name, self.uname = name, uname
        self.interface = self.address = ""  # in the clients' network
        self.link_address = ""
        self.disk = self.meta_disk = ""
        self.new_volume = False  # the disk is a logical volume that setup creates
        self.former_replica = ""  # what becomes of the replica that --undo has left on the disk
        self.fence = ""  # as for --fence

    @property
    def drbd_address(self) -> str:
        return self.link_address or self.address

    @property
    def fence_device(self) -> Optional[fencing.Device]:
        return fencing.parse_device(self.fence) if self.fence else None


class Site(NamedTuple):
    """The clients' network at a node."""
    vip: str
    network: str
    gateway: str

    @property
    def vip_with_prefix(self) -> str:
        return f"{self.vip}/{self.network.partition('/')[2]}"


class Spec:
    def __init__(self, nodes: List[Node]) -> None:
        self.nodes = nodes  # this node, then its peer
        self.peer = ""  # for ssh
        self.service = "zimbra"
        self.postgresql_version = postgresql.FORMER_VERSION
        self.name = self.vip = self.network = self.link = self.gateway = ""
        self.peer_vip = self.peer_network = self.peer_gateway = ""  # if the peer is in another network
        self.dns_server = self.dns_key = ""
        self.round_trip_ms = 0.0
        self.wan_times: Dict[str, int] = {}  # what the round trip demands; empty for a pair at one site
        # DRBD's rates and buffers, by section. These are for a setup that an older version has begun.
        self.drbd_tuning: Dict[str, List[str]] = {
            "net": [], "disk": ["c-min-rate 20M;", "c-max-rate 100M;", "c-fill-target 1M;"]}
        self.volume_group, self.size = "", 0
        self.qdevice = self.qdevice_address = self.watchdog = ""
        self.timing = "patient"
        self.minor, self.port, self.slots = 0, 7788, 1
        self.handler = ""
        self.fstype, self.mount_options, self.uuid = "ext4", "", ""
        self.adoption = ""
        self.data_size = 0  # what the adopted file system needs, in bytes
        self.checks: List[str] = []  # of Zimbra; empty for the default
        self.start = "parallel"  # of Zimbra
        self.began = 0.0  # seconds since 1970
        self.copy_began = self.copy_synced = 0.0  # of the latest complete pass of a copy; 0 before the first
        self.copy_is_suspect = False  # what was copied since may not have reached the disk
        self.given: List[str] = []  # the options of the first run
        self.installer = ""  # the latest --installer
        self.unanswered: List[str] = []  # options whose question has no answer yet
        self.unfinished_changes: List[Dict[str, Any]] = []  # the Specs that pair/change.py has begun to apply

    @property
    def resource(self) -> str:
        return SERVICES[self.service][0]

    @property
    def directory(self) -> str:
        return SERVICES[self.service][1]

    @property
    def device(self) -> str:
        return self.volume(self.nodes[0]).device

    @property
    def vip_with_prefix(self) -> str:
        return self.site(self.nodes[0]).vip_with_prefix

    @property
    def has_agents(self) -> bool:
        return all(node.fence for node in self.nodes)

    @property
    def drbd_timeout(self) -> int:
        """In tenths of a second."""
        return self.wan_times.get("drbd_tenths", 15)

    def site(self, node: Node) -> Site:
        if self.peer_vip and node.name == self.nodes[1].name:
            return Site(self.peer_vip, self.peer_network, self.peer_gateway)
        return Site(self.vip, self.network, self.gateway)

    def volume(self, node: Node) -> drbd.Volume:
        return drbd.Volume(self.resource, 0, self.minor, node.disk, node.meta_disk)

    def to_json(self) -> Dict[str, Any]:
        return {**vars(self), "nodes": [vars(node) for node in self.nodes]}

    @staticmethod
    def from_json(stored: Dict[str, Any]) -> "Spec":
        spec = Spec([Node(node["name"], node["uname"]) for node in stored["nodes"]])
        spec.start = ""  # A pair from before this setting keeps zmcontrol's order.
        vars(spec).update(stored, nodes=spec.nodes)
        for node, values in zip(spec.nodes, stored["nodes"]):
            vars(node).update(values)
        return spec


class Pair(NamedTuple):
    """What the checks and the steps work with."""
    spec: Spec
    here: Host
    peer: Host
    review: Review
    changes: Changes
    passwords: Dict[str, str]  # of each node's fence device; never stored in the record

    @property
    def hosts(self) -> List[Host]:
        return [self.here, self.peer]

    @property
    def members(self) -> List[Tuple[Host, Node]]:
        return list(zip(self.hosts, self.spec.nodes))

    def save_spec(self) -> None:
        self.changes.record.answers = self.spec.to_json()
        self.changes.record.save()

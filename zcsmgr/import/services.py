# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes the services: their nodes, stacks and restart policy."""
from typing import Dict, List, Set

from conf import NODES, RESOURCES, SERVICES, Group, is_name
from notes import differs, todo
from pacemaker import INFINITY, Pacemaker, is_true, score_of, seconds_of
from parts import Part, divide
from stack import Entry, add_to_disk, add_to_stack

DAY = 86400
NO_SOURCE = ("not imported: the source address is not a VIP of the same service. Set source = true in the "
             "stack that has this VIP")


def choose_name(parts: List[Part], taken: Set[str]) -> str:
    """A Zimbra service is "zimbra". Others are named after their group, or their last resource."""
    lineage = parts[-1].resource.lineage
    name = next((one.name for one in lineage[1:2] if one.kind == "group"), lineage[0].name)
    if any(part.type == "zimbra" for part in parts):
        name = "zimbra"
    if not is_name(f"{name}10"):
        name = "service"
    return next(free for free in [name, *(f"{name}{number}" for number in range(2, SERVICES + 2))]
                if free not in taken)


class Service:
    def __init__(self, pacemaker: Pacemaker, parts: List[Part], name: str) -> None:
        self.pacemaker, self.parts, self.name = pacemaker, parts, name
        self.conf: Group = {"name": name}

    def metas(self, name: str) -> Dict[str, str]:
        """The values of a meta attribute, by the resources that have it."""
        found = {part.resource.name: self.pacemaker.meta(part.resource, name) for part in self.parts}
        return {resource: value for resource, value in found.items() if value}

    def scores(self) -> Dict[int, int]:
        """The location score of each node that may run the service."""
        names = {outer.name for part in self.parts for outer in part.resource.lineage}
        is_open = is_true(self.pacemaker.properties.take("symmetric-cluster") or "true")
        by_node: Dict[int, List[int]] = {node: [] for node in range(len(self.pacemaker.nodes))}
        for name, resource, nodes, score in self.pacemaker.locations:
            if resource in names and nodes and name.startswith("cli-"):
                todo(name, f"not imported: a move or ban of '{resource}' left this constraint behind. If a "
                     "node must not run the service, remove the node from 'nodes'")
            elif resource in names:
                for node in nodes:
                    by_node[node].append(score)
        return {node: sum(scores) for node, scores in by_node.items()
                if min(scores, default=0 if is_open else -INFINITY) > -INFINITY}

    def add_nodes(self, nodes: List[int]) -> None:
        names = [self.pacemaker.nodes[node].name for node in nodes]
        self.conf["nodes"] = [name for name in names[:NODES] if is_name(name)]
        for name in names:
            if name not in self.conf["nodes"]:
                todo(name, f"omitted from 'nodes' of '{self.name}': the limit is 8 nodes, with names of "
                     "letters, digits, '-', '_' and '.'")
        if not self.conf["nodes"]:
            self.conf["nodes"] = ["node1", "node2"]
            todo(self.name, "the CIB has no node that may run the service. Replace the placeholders in "
                 "'nodes'")

    def add_stack(self, nodes: List[int]) -> None:
        stack = self.conf["stack"] = []
        for part in self.parts:
            if part.type == "source":
                continue
            disk = next((entry for entry in stack if entry["type"] == part.type == "drbd"), None)
            if disk:
                add_to_disk(disk, Entry(self.pacemaker, part.resource, part.type, nodes))
                continue
            if len(stack) == RESOURCES:
                todo(part.resource.name, "not imported: a stack is limited to 8 resources. Start several "
                     "programs from one systemd unit, or split the service in two")
            else:
                add_to_stack(stack, Entry(self.pacemaker, part.resource, part.type, nodes))
                continue
            part.resource.dismiss()

    def add_source(self, part: Part) -> None:
        """Sets the source of outgoing connections: the VIP that IPsrcaddr names, or for Zimbra the first
        IPv4 VIP."""
        wanted = part.resource.parameters.take("ipaddress") if part.type == "source" else None
        for entry in self.conf["stack"]:
            own = entry.get("ip", ":").partition("/")[0]
            if ":" not in own and wanted in (None, own):
                entry["source"] = True
                if part.type == "zimbra":
                    differs(self.name, "outgoing connections use the first IPv4 VIP (source = true), so that "
                            "other mail servers see the address in your SPF and PTR records")
                return
        if wanted:
            todo(part.resource.name, NO_SOURCE)

    def add_restart(self) -> None:
        thresholds = map(score_of, self.metas("migration-threshold").values())
        windows = map(seconds_of, self.metas("failure-timeout").values())
        threshold = min((one for one in thresholds if one > 0), default=INFINITY)
        window = min((one for one in windows if one > 0), default=None)
        if threshold == INFINITY:
            differs(self.name, "without migration-threshold, Pacemaker restarted a failed resource "
                    "indefinitely. zcsmgr moves the service after two failures within 10 minutes (restart)")
            return
        if threshold > 11:
            differs(self.name, f"migration-threshold was {threshold}, but zcsmgr allows at most 10 restarts")
        if window is None and threshold > 1:
            window = DAY
            differs(self.name, "without failure-timeout, failures counted until a cleanup. In zcsmgr they "
                    "expire after a day (restart.window)")
        self.conf["restart"] = {"limit": min(threshold - 1, 10)}
        if window is not None:
            self.conf["restart"]["window"] = max(10, min(DAY, window))

    def note_stopped_and_unmanaged(self) -> None:
        unmanaged = {name for name, value in self.metas("is-managed").items() if not is_true(value)}
        unmanaged.update(name for name, value in self.metas("maintenance").items() if is_true(value))
        stopped = {name for name, role in self.metas("target-role").items() if role.lower() == "stopped"}
        for name in (part.resource.name for part in self.parts):
            if name in unmanaged:
                todo(name, "the resource was unmanaged (is-managed, maintenance). zcsmgr has maintenance "
                     f"mode only for a whole service: `zcsmgr maintenance on {self.name}`")
            if name in stopped:
                todo(name, "the resource was stopped (target-role), but zcsmgr will start it with its "
                     f"service. Remove it from the stack, or run `zcsmgr stop {self.name}` as soon as the "
                     "daemons are up")

    def write(self) -> Group:
        scores = self.scores()
        nodes = sorted(scores, key=lambda node: -scores[node])
        self.add_nodes(nodes)
        self.add_stack(nodes or [0])
        for part in self.parts:
            if part.type in ("source", "zimbra"):
                self.add_source(part)
        self.add_restart()
        stickiness = sum(map(score_of, self.metas("resource-stickiness").values()))
        if len(nodes) > 1 and scores[nodes[0]] > scores[nodes[1]] + stickiness:
            self.conf["failback"] = True
        self.note_stopped_and_unmanaged()
        return self.conf


def write_services(pacemaker: Pacemaker) -> List[Group]:
    services: List[Group] = []
    for parts in divide(pacemaker):
        if all(part.type == "source" for part in parts):
            todo(parts[0].resource.name, NO_SOURCE)  # there is nothing to start
            continue
        name = choose_name(parts, {service["name"] for service in services})
        if len(services) < SERVICES:
            services.append(Service(pacemaker, parts, name).write())
            continue
        todo(name, f"not imported: the limit is {SERVICES} services. Merge some services into one stack")
        for part in parts:
            part.resource.dismiss()
    return services

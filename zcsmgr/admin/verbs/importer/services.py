# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes the services: their nodes, stacks and restart policy."""
import re
from typing import Callable, List, Optional, Set, TypeVar

from base.conf import Group
from verbs.importer.conflicts import conflict, lacks_disk, values_of
from verbs.importer.limits import ALL_RESOURCES, DISKS, NODES, RESOURCES, SERVICES, is_name
from verbs.importer.notes import differs, todo
from verbs.importer.pacemaker import Pacemaker, Resource
from verbs.importer.parts import Part, divide
from verbs.importer.placement import Placement
from verbs.importer.stack import Entry, add_to_disk, add_to_stack
from verbs.importer.values import INFINITY, PROMOTED, STARTED, flag_of, role_of, score_of, seconds_of

T = TypeVar("T")
DAY = 86400
MARKERS = ("Dummy", "MailTo", "Delay")  # agents that only mark, announce or delay a start
NO_SOURCE = ("not imported: the source address is not a VIP of the same service. Set source = true in the "
             "stack that has this VIP")


def ignore_recovery(pacemaker: Pacemaker, resource: Resource) -> None:
    """For a resource that zcsmgr neither places nor restarts, such as a fence device."""
    for name in "resource-stickiness", "migration-threshold", "failure-timeout":
        pacemaker.meta(resource, name, str)
    resource.operations.clear()


def dismiss_clone_settings(pacemaker: Pacemaker, resource: Resource) -> None:
    """For an anonymous clone whose equivalent in zcsmgr applies to every node."""
    ignore_recovery(pacemaker, resource)
    pacemaker.meta(resource, "clone-max", lambda text: (score_of(text) or 0) >= len(pacemaker.nodes) or None)
    is_opt_in = pacemaker.properties.read("symmetric-cluster", flag_of) is False
    locations = [one for one in pacemaker.locations if resource.is_within(one.resource)]
    missing = [node.name for index, node in enumerate(pacemaker.nodes)
               if min((one.score for one in locations if index in one.nodes), default=-is_opt_in) < 0]
    if missing:
        todo(resource.name, f"the clone did not run on {', '.join(missing)}. Check 'nodes' of the services "
             "that depend on it")


def choose_name(parts: List[Part], taken: Set[str]) -> str:
    """A Zimbra service is "zimbra". Others are named after their last group, or else the last resource
    that serves something."""
    resources = [part.resource for part in parts]
    groups = [one.lineage[-1] for one in resources if one.lineage[-1].kind == "group"]
    name = (groups or [one for one in resources if one.agent.type not in MARKERS] or resources)[-1].name
    if any(part.type == "zimbra" for part in parts):
        name = "zimbra"
    if not is_name(name) or not is_name(f"{name}10"):
        name = "service"
    return next(free for free in [name, *(f"{name}{number}" for number in range(2, SERVICES + 2))]
                if free not in taken)


class Service:
    def __init__(self, pacemaker: Pacemaker, parts: List[Part], name: str, earlier: List[Group]) -> None:
        self.pacemaker, self.parts, self.name, self.earlier = pacemaker, parts, name, earlier
        self.placement = Placement(pacemaker, parts, name)
        self.conf: Group = {"name": name}

    def metas(self, name: str, parse: Callable[[str], Optional[T]]) -> List[T]:
        """The values of a meta attribute in the resources that have it."""
        found = [self.pacemaker.meta(part.resource, name, parse) for part in self.parts]
        return [value for value in found if value is not None]

    def add_nodes(self) -> List[int]:
        """Returns the indexes of the nodes; for placeholders, of any one node."""
        names = {node: self.pacemaker.nodes[node].name for node in self.placement.nodes}
        nodes = [node for node in self.placement.nodes if is_name(names[node])][:NODES]
        self.conf["nodes"] = [names[node] for node in nodes]
        for node in (one for one in names if one not in nodes):
            todo(names[node], f"omitted from 'nodes' of '{self.name}': the limit is 8 nodes, with names of "
                 "letters, digits, '-', '_' and '.'")
        if not nodes:
            self.conf["nodes"] = ["node1", "node2"]
            todo(self.name, "the CIB has no node that may run the service. Replace the placeholders in "
                 "'nodes'")
        return nodes or [0]

    def has_room(self) -> bool:
        sizes = [len(service["stack"]) for service in [*self.earlier, self.conf]]
        return sizes[-1] < RESOURCES and sum(sizes) < ALL_RESOURCES

    def add_missing_disk(self, entry: Entry) -> None:
        """DRBD 9 can promote a device when it is mounted, so a CIB may lack the DRBD resource."""
        match = re.match(r"/dev/drbd(?:/by-res/([^/]+)|(\d+))", values_of(entry.conf, "device")[0])
        name = (match.group(1) or f"r{match.group(2)}") if match else "r0"
        disk, stack = {"type": "drbd", "resource": name}, self.conf["stack"]
        if is_name(name) and self.has_room() and not conflict(self.earlier, self.conf, disk):
            stack.insert(0, disk)
            todo(entry.resource.name, "the file system is on DRBD, but no constraint ties it to a DRBD "
                 f"resource. Check the placeholder resource = \"{name}\"")

    def add_entry(self, entry: Entry) -> Optional[str]:
        """Returns why the entry cannot be added."""
        stack = self.conf["stack"]
        if lacks_disk(stack, entry.conf):
            self.add_missing_disk(entry)
        why = conflict(self.earlier, self.conf, entry.conf)
        if why:
            return f"{why}, which zcsmgr.conf does not allow. Add the resource by hand if you need it"
        if entry.kind == "drbd" and stack:
            if len(values_of(stack[0], "resource")) == DISKS:
                return f"a service is limited to {DISKS} DRBD resources. Split the service in two"
            add_to_disk(stack[0], entry)
        elif not self.has_room():
            return (f"a stack is limited to {RESOURCES} resources, and all together to {ALL_RESOURCES}. "
                    "Start several programs from one systemd unit")
        else:
            add_to_stack(stack, entry)
        return None

    def add_stack(self, nodes: List[int]) -> None:
        self.conf["stack"] = []
        for part in (one for one in self.parts if one.type != "source"):
            why = self.add_entry(Entry(self.pacemaker, part.resource, part.type, nodes))
            if why:
                todo(part.resource.name, f"not imported: {why}")
                part.resource.dismiss()

    def add_source(self, part: Part) -> None:
        """Sets the source of outgoing connections: the VIP that IPsrcaddr names."""
        wanted = part.resource.parameters.take("ipaddress")
        part.resource.parameters.ignore("cidr_netmask")
        part.resource.operations.clear()  # it becomes a part of the VIP's own operations
        for entry in self.conf["stack"]:
            own = entry.get("ip", ":").partition("/")[0]
            if ":" not in own and wanted == own:
                entry["source"] = True
                return
        todo(part.resource.name, NO_SOURCE)

    def add_restart(self) -> None:
        thresholds = {one for one in self.metas("migration-threshold", score_of) if one > 0}
        threshold = min(thresholds, default=INFINITY)
        window = min((one for one in self.metas("failure-timeout", seconds_of) if one > 0), default=None)
        if threshold == INFINITY:
            differs(self.name, "without migration-threshold, Pacemaker restarted a failed resource "
                    "indefinitely. zcsmgr moves the service after two failures within 10 minutes (restart)")
            return
        if len(thresholds) > 1:
            differs(self.name, "the lowest migration-threshold of its resources applies to the whole service "
                    "(restart.limit)")
        if threshold > 11:
            differs(self.name, f"migration-threshold was {threshold}, but zcsmgr allows at most 10 restarts")
        if window is None and threshold > 1:
            window = DAY
            differs(self.name, "without failure-timeout, failures counted until a cleanup. In zcsmgr they "
                    "expire after a day (restart.window)")
        self.conf["restart"] = {"limit": min(threshold - 1, 10)}
        if window is not None:
            self.conf["restart"]["window"] = max(10, min(DAY, window))
            if not 10 <= window <= DAY:
                differs(self.name, "failure-timeout was changed to fit restart.window (10 s to one day)")

    def note_stopped_and_unmanaged(self, resource: Resource) -> None:
        def service(*names: str) -> str:
            """A default is one cause, so its to-do has the same text for all services."""
            is_own = any(name in one.meta.values for one in resource.lineage for name in names)
            return self.name if is_own else "SERVICE"

        metas = self.pacemaker.metas
        is_managed = all(metas(resource, "is-managed", flag_of))
        if any(metas(resource, "maintenance", flag_of)) or not is_managed:
            todo(resource.name, "the resource was unmanaged (is-managed, maintenance). zcsmgr has "
                 "maintenance mode only for a whole service: "
                 f"`zcsmgr maintenance on {service('is-managed', 'maintenance')}`")
        if set(metas(resource, "target-role", role_of)) - {STARTED, PROMOTED}:
            todo(resource.name, "the resource was stopped or unpromoted (target-role), but zcsmgr will start "
                 "it with its service. Remove it from the stack, or run "
                 f"`zcsmgr stop {service('target-role')}` as soon as the daemons are up")

    def write(self) -> None:
        self.add_stack(self.add_nodes())
        for part in self.parts:
            if part.type == "source":
                self.add_source(part)
        self.add_restart()
        if self.placement.has_failback():
            self.conf["failback"] = True
        for part in self.parts:
            self.note_stopped_and_unmanaged(part.resource)


def write_services(pacemaker: Pacemaker) -> List[Service]:
    services: List[Service] = []
    for parts in divide(pacemaker):
        name = choose_name(parts, {service.name for service in services})
        if len(services) == SERVICES:
            todo(name, f"not imported: the limit is {SERVICES} services. Merge some services into one stack")
            for part in parts:
                part.resource.dismiss()
            continue
        service = Service(pacemaker, parts, name, [service.conf for service in services])
        service.write()
        if service.conf["stack"]:  # otherwise each of its resources has a to-do
            services.append(service)
    return services

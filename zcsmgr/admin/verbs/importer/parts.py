# SPDX-License-Identifier: GPL-2.0-or-later
"""Groups the resources into services, and finds their start order. Each order and colocation is then
checked against the result, and is a to-do unless the result satisfies it."""
from itertools import product
from typing import Dict, List, Set, Tuple, Union

from verbs.importer.conflicts import is_volume, lies_in
from verbs.importer.kinds import TYPES, is_cloned_unit, type_of
from verbs.importer.limits import ALL_RESOURCES
from verbs.importer.notes import add_consequence, differs, todo
from verbs.importer.pacemaker import Colocation, Order, Pacemaker, Resource
from verbs.importer.values import INFINITY, PROMOTED, STARTED, UNPROMOTED

DROPPED = "Constraints with {} are dropped too: check that each of these still works"


class Part:
    """A resource that can be in a stack."""

    def __init__(self, resource: Resource, kind: str, service: int) -> None:
        self.resource, self.type = resource, kind
        self.service = service  # the index of the service's first part
        self.after: Set[Part] = set()
        self.primaries: Set[Part] = set()  # it runs only where these run
        self.needs: List[Resource] = []  # and these cloned units
        self.is_stacked = False  # a DRBD resource on top of another

    def parameter(self, name: str) -> str:
        return self.resource.parameters.peek(name) or ""

    def active_role(self) -> str:
        """Its role in Pacemaker on the node that zcsmgr calls active."""
        return PROMOTED if self.resource.is_promotable() else STARTED

    def stands_on(self, other: "Part") -> bool:
        """Whether the other part provides this one's device, mount point or files."""
        if other is self or self.type == "drbd":
            return False
        if other.type == "lvm" and self.type == "filesystem":
            return is_volume(self.parameter("device"),
                             other.parameter("vgname") or other.parameter("volgrpname"))
        if other.type == "filesystem" and self.type in ("filesystem", "zimbra"):
            paths = self.parameter("directory") or "/opt/zimbra", self.parameter("device")
            return any(lies_in(path, other.parameter("directory")) for path in paths)
        return other.type == "drbd"


def in_order(parts: List[Part]) -> List[Part]:
    """Sorts into start order. In a cycle, constraints yield to what a part stands on, then to TYPES."""
    rest = sorted(parts, key=lambda part: TYPES.index(part.type))
    below = {part: set(filter(part.stands_on, parts)) for part in parts}
    ordered: List[Part] = []
    while rest:
        possible = [part for part in rest if below[part].isdisjoint(rest)] or rest
        ordered.append(next((part for part in possible if part.after.isdisjoint(rest)), possible[0]))
        rest.remove(ordered[-1])
    return ordered


def is_need(relation: Union[Order, Colocation]) -> bool:
    """Whether the constraint keeps its second resource from running without the first."""
    if isinstance(relation, Order):
        return relation.kind == "mandatory" and not relation.promoted
    return (relation.score == INFINITY and relation.first_role == STARTED
            and relation.then_role != UNPROMOTED)


class Parts:
    def __init__(self, pacemaker: Pacemaker) -> None:
        self.parts: List[Part] = []
        self.within: Dict[str, List[Part]] = {}  # by the id of the resource, and of each of its parents
        self.pings: Set[str] = set()  # the ids of ping resources and their clones
        self.clones: Dict[str, List[Resource]] = {}  # cloned units, by id as in within
        self.omitted: Dict[str, List[Resource]] = {}  # resources that are not imported, likewise
        for resource in pacemaker.resources:
            if resource.is_ping():
                self.pings.update(one.name for one in resource.lineage)
            elif is_cloned_unit(resource):
                for outer in resource.lineage:
                    self.clones.setdefault(outer.name, []).append(resource)
            elif resource.kind == "primitive" and resource.agent.standard != "stonith":
                self.add(resource)

    def add(self, resource: Resource) -> None:
        kind = type_of(resource)
        if kind is not None and len(self.parts) == ALL_RESOURCES:
            todo(resource.name, f"not imported: all services together are limited to {ALL_RESOURCES} "
                 "resources. Start several programs from one systemd unit")
            kind = None
        if kind is None:
            resource.dismiss()
            for outer in resource.lineage:
                self.omitted.setdefault(outer.name, []).append(resource)
            return
        part = Part(resource, kind, len(self.parts))
        # A group is on one node, and starts from its first to its last member.
        for group in resource.lineage[1:2]:
            if group.kind == "group" and group.name in self.within:
                before = self.within[group.name][-1]
                part.service = before.service
                part.after.add(before)
                part.primaries.add(before)
        self.parts.append(part)
        for outer in resource.lineage:
            self.within.setdefault(outer.name, []).append(part)

    def join(self, one: Part, other: Part) -> None:
        services = one.service, other.service
        if one.service != other.service:
            for part in self.parts:
                if part.service in services:
                    part.service = min(services)

    def pairs(self, relation: Union[Order, Colocation]) -> List[Tuple[Part, Part]]:
        """Each part of the constraint's first side with each of its second."""
        if relation.first in self.within and relation.then in self.within:
            pairs = product(self.within[relation.first], self.within[relation.then])
            return [(first, then) for first, then in pairs if first is not then]
        if relation.first in self.pings and relation.then in self.within and (
                isinstance(relation, Order) or relation.score >= 0):
            differs(relation.name, "the constraint is not needed: zcsmgr probes the gateway on every node")
        elif relation.first in self.clones and relation.then in self.within and is_need(relation):
            for part in self.within[relation.then]:
                part.needs += self.clones[relation.first]
        else:
            self.drop(relation.first, relation.then)
        return []

    def drop(self, first: str, then: str) -> None:
        """A constraint with a resource that is in no stack becomes a part of that resource's to-do."""
        for missing, other in (first, then), (then, first):
            causes = (outer.name for one in self.omitted.get(missing, []) for outer in one.lineage)
            is_imported = other in self.within or other in self.clones
            if missing not in self.within and add_consequence(causes, DROPPED, *[other] * is_imported):
                return
        missing, other = (then, first) if first in self.within else (first, then)
        todo(missing, f"'{missing}' is in no stack")
        add_consequence([missing], DROPPED, other)

    def note_stacked(self, colocation: Colocation, first: Part, then: Part) -> None:
        """A stacked DRBD resource can start only where the lower one is promoted."""
        if (first.type, then.type, colocation.score) == ("drbd", "drbd", INFINITY) and (
                colocation.first_role, colocation.then_role) == (PROMOTED, STARTED):
            then.is_stacked = True
            todo(then.resource.name, f"this DRBD resource is stacked on '{first.resource.name}', which "
                 "zcsmgr does not support: it replicates between two nodes only. Keep Pacemaker, or remove "
                 "the stacked resource from the cluster and import again")

    def join_disk(self, name: str, first: Part, then: Part) -> None:
        """A resource cannot use a DRBD disk on another node, whatever the constraint allowed."""
        if first.service != then.service and first.type == "drbd":
            self.join(first, then)
            todo(name, f"the constraint did not keep '{then.resource.name}' on the node where "
                 f"'{first.resource.name}' is promoted, but they become one service. Split it if they are "
                 "independent")


def is_between_active(colocation: Colocation, first: Part, then: Part) -> bool:
    return (colocation.first_role, colocation.then_role) == (first.active_role(), then.active_role())


def check_colocation(colocation: Colocation, first: Part, then: Part) -> None:
    name, primary, dependent, score, *roles = colocation
    is_together = first.service == then.service
    has_roles = all(role == STARTED or part.resource.is_promotable()
                    for role, part in zip(roles, (first, then)))
    if score == 0:
        differs(name, "the colocation had no effect: its score is 0")
    elif not has_roles:
        todo(name, "not imported: the colocation names a role that the resource does not have. If "
             f"'{dependent}' and '{primary}' must run together, put them in one stack")
    elif UNPROMOTED in roles:
        others = [role == part.active_role() for role, part in zip(roles, (first, then))]
        if score > 0 or not is_together or not any(others):
            todo(name, f"colocation of '{dependent}' and '{primary}' by the unpromoted role is not "
                 "supported: zcsmgr runs nothing of a service on its standby. Check where they may run")
    elif score < 0:
        todo(name, f"anti-colocation of '{dependent}' and '{primary}' is not supported. List 'nodes' in a "
             "different order for each service, to keep them apart while both nodes are online")
    elif not is_together:
        todo(name, f"colocation of '{dependent}' with '{primary}' is optional or applies to any instance, "
             "which is not supported. They become separate services. If they must run together, put them in "
             "one stack")


def check_order(order: Order, first: Part, then: Part, place: Dict[Part, int]) -> None:
    if first.service != then.service and order.kind == "serialize":
        todo(order.name, f"the constraint keeps '{order.first}' and '{order.then}' from starting at once, "
             "but they become separate services, which start independently. If that matters, put them in one "
             "stack")
    elif first.service != then.service:
        todo(order.name, f"the constraint starts '{order.then}' after '{order.first}', but they become "
             "separate services, which start independently. If the order matters, put them in one stack")
    elif then.type == "drbd":
        todo(order.name, f"the constraint starts '{order.first}' before the DRBD resource '{order.then}', "
             f"but zcsmgr always starts DRBD first. Check that DRBD works without '{order.first}'")
    elif place[first] > place[then]:
        todo(order.name, f"the constraint starts '{order.first}' before '{order.then}', which contradicts "
             "another order or the mount points. Check the order of the stack")


def divide(pacemaker: Pacemaker) -> List[List[Part]]:
    """The parts of each service, in start order."""
    parts = Parts(pacemaker)
    colocations = [(one, first, then) for one in pacemaker.colocations for first, then in parts.pairs(one)]
    orders = [(one, first, then) for one in pacemaker.orders for first, then in parts.pairs(one)]
    for colocation, first, then in colocations:
        parts.note_stacked(colocation, first, then)
    for colocation, first, then in colocations:
        if colocation.score == INFINITY and (then.is_stacked or is_between_active(colocation, first, then)):
            parts.join(first, then)
            then.primaries.add(first)
    for colocation, first, then in colocations:
        if colocation.score > 0 and UNPROMOTED not in (colocation.first_role, colocation.then_role):
            parts.join_disk(colocation.name, first, then)
    # The members of a group are ordered like the resources of a constraint.
    members = [(Order(part.resource.lineage[1].name, before.resource.name, part.resource.name, "mandatory",
                      False), before, part) for part in parts.parts for before in part.after]
    for order, first, then in orders:
        if order.promoted and order.kind == "mandatory":
            parts.join_disk(order.name, first, then)
        if then.type != "drbd":
            then.after.add(first)
    services: Dict[int, List[Part]] = {}
    for part in parts.parts:
        services.setdefault(part.service, []).append(part)
    stacks = [in_order(service) for _, service in sorted(services.items())]
    place = {part: index for stack in stacks for index, part in enumerate(stack)}
    for colocation, first, then in colocations:
        if not then.is_stacked:
            check_colocation(colocation, first, then)
    for order, first, then in members + orders:
        if not then.is_stacked:
            check_order(order, first, then, place)
    return stacks

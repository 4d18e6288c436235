# SPDX-License-Identifier: GPL-2.0-or-later
"""Groups the resources into services, and finds their start order."""
from typing import Dict, Iterator, List, Set, Tuple

from conf import RESOURCES, SERVICES
from kinds import TYPES, type_of
from notes import differs, todo
from pacemaker import INFINITY, Pacemaker, Relation, Resource


class Part:
    """A resource that can be in a stack."""

    def __init__(self, resource: Resource, kind: str, service: int) -> None:
        self.resource, self.type = resource, kind
        self.service = service  # the index of the service's first part
        self.after: Set[Part] = set()

    def path(self, parameter: str) -> str:
        return (self.resource.parameters.take(parameter) or "").rstrip("/") + "/"

    def must_wait(self, other: "Part") -> bool:
        """By a constraint, or because the other file system has this one's mount point or bind source."""
        above = other.path("directory")
        if self.type == other.type == "filesystem" and other is not self and above != "/":
            if self.path("directory")[:-1].startswith(above) or self.path("device").startswith(above):
                return True
        return other in self.after and self.type != "drbd"


def in_order(parts: List[Part]) -> List[Part]:
    """Sorts into start order. A cycle of ordering constraints is broken by the order of TYPES."""
    rest = sorted(parts, key=lambda part: TYPES.index(part.type))
    ordered: List[Part] = []
    while rest:
        free = (part for part in rest if not any(map(part.must_wait, rest)))
        ordered.append(next(free, rest[0]))
        rest.remove(ordered[-1])
    return ordered


class Parts:
    def __init__(self, pacemaker: Pacemaker) -> None:
        self.names = {resource.name for resource in pacemaker.resources}
        self.parts: List[Part] = []
        self.within: Dict[str, List[Part]] = {}  # by the id of the resource, and of each of its parents
        for resource in pacemaker.resources:
            if resource.kind == "primitive" and resource.agent.standard != "stonith":
                self.add(resource)

    def add(self, resource: Resource) -> None:
        kind = type_of(resource)
        if kind is not None and len(self.parts) == SERVICES * RESOURCES:
            todo(resource.name, f"not imported: too many resources (the limit is {SERVICES} services of "
                 f"{RESOURCES} resources)")
            kind = None
        if kind is None:
            resource.dismiss()
            return
        part = Part(resource, kind, len(self.parts))
        # A group is on one node, and starts from its first to its last member.
        for group in resource.lineage[1:2]:
            if group.kind == "group" and group.name in self.within:
                part.service = self.within[group.name][-1].service
                part.after.add(self.within[group.name][-1])
        self.parts.append(part)
        for outer in resource.lineage:
            self.within.setdefault(outer.name, []).append(part)

    def join(self, one: Part, other: Part) -> None:
        services = one.service, other.service
        for part in self.parts:
            if part.service in services:
                part.service = min(services)

    def sides(self, relations: List[Relation]) -> Iterator[Tuple[Relation, Part, Part]]:
        """Yields each constraint with the last part of its first side and the first part of its second."""
        for relation in relations:
            there, missing = relation.then, relation.first
            if missing in self.within:
                there, missing = missing, there
            if missing in self.within:
                yield relation, self.within[relation.first][-1], self.within[relation.then][0]
            elif missing in self.names:
                todo(relation.name, f"the constraint ties '{there}' to '{missing}', which was not imported. "
                     f"Check that '{there}' works without '{missing}'")
            else:
                differs(relation.name, f"the constraint had no effect: resource '{missing}' does not exist")

    def colocate(self, relation: Relation, first: Part, then: Part) -> None:
        # A resource cannot run without its DRBD disk, whatever the score.
        if relation.score >= INFINITY or relation.score >= 0 and "drbd" in (first.type, then.type):
            self.join(first, then)
        elif relation.score < 0:
            todo(relation.name, f"anti-colocation of '{relation.then}' and '{relation.first}' is not "
                 "supported. List 'nodes' in a different order for each service, to keep them apart while "
                 "both nodes are online")
        elif relation.score > 0:
            todo(relation.name, f"optional colocation of '{relation.then}' with '{relation.first}' is not "
                 "supported. They become separate services unless another constraint ties them. If they must "
                 "run together, put them in one stack")

    def order(self, relation: Relation, first: Part, then: Part) -> None:
        if then.type == "drbd":
            differs(relation.name, f"the constraint starts '{relation.first}' before the DRBD resource "
                    f"'{relation.then}'. zcsmgr always starts DRBD first")
        elif then is not first:
            then.after.add(first)
        # Ordering after a promotion implies a colocation, even if the CIB lacks it.
        if relation.promoted and first.type == "drbd":
            self.join(first, then)


def divide(pacemaker: Pacemaker) -> List[List[Part]]:
    """The parts of each service, in start order."""
    parts = Parts(pacemaker)
    for sides in parts.sides(pacemaker.colocations):
        parts.colocate(*sides)
    orders = list(parts.sides(pacemaker.orders))
    for sides in orders:
        parts.order(*sides)
    for relation, first, then in orders:
        if relation.score and first.service != then.service:
            todo(relation.name, f"the constraint starts '{relation.then}' after '{relation.first}', but they "
                 "become separate services, which start independently. If the order matters, put them in one "
                 "stack")
    services: Dict[int, List[Part]] = {}
    for part in parts.parts:
        services.setdefault(part.service, []).append(part)
    return [in_order(service) for _, service in sorted(services.items())]

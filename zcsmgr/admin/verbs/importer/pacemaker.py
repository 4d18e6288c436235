# SPDX-License-Identifier: GPL-2.0-or-later
"""The model of Pacemaker's configuration, with templates, tags, references and sets resolved, and rules
evaluated for each node."""
from typing import Callable, Dict, FrozenSet, Iterator, List, NamedTuple, Optional, Set, Tuple, TypeVar

from verbs.importer.networks import Network
from verbs.importer.values import flag_of

T = TypeVar("T")
Nodes = FrozenSet[int]  # indexes into Pacemaker.nodes
ALL_NODES: Nodes = frozenset(range(64))


class Settings:
    """Name-value pairs, which may differ between nodes. A setting that is never taken gets a note."""

    def __init__(self) -> None:
        self.values: Dict[str, List[Tuple[str, Nodes]]] = {}
        self.taken: Set[str] = set()

    def add(self, name: str, value: str, nodes: Nodes = ALL_NODES) -> None:
        """Sets the value for those of the nodes that have none yet."""
        for _, others in self.values.get(name, []):
            nodes -= others
        if nodes:
            self.values.setdefault(name, []).append((value, nodes))

    def peek(self, name: str, node: int = 0) -> Optional[str]:
        return next((value for value, nodes in self.values.get(name, []) if node in nodes), None)

    def take_for(self, name: str, node: int) -> Optional[str]:
        """For a caller that asks for each node that matters."""
        self.taken.add(name)
        return self.peek(name, node)

    def read(self, name: str, parse: Callable[[str], Optional[T]]) -> Optional[T]:
        """The setting counts as taken only if parse() understands it and all nodes have the same value."""
        text = self.peek(name)
        value = None if text is None else parse(text)
        if value is not None and self.values[name] == [(text, ALL_NODES)]:
            self.taken.add(name)
        return value

    def take(self, name: str) -> Optional[str]:
        return self.read(name, str)

    def choice(self, name: str, *known: str) -> Optional[str]:
        return self.read(name, lambda text: text.lower() if text.lower() in known else None)

    def ignore(self, *names: str) -> None:
        """For settings that have no effect where they are, whatever their value."""
        self.taken.update(names)

    def rename(self, old: str, settings: "Settings", new: str) -> None:
        """Moves a setting to its other name, which takes precedence if both are set."""
        for value, nodes in self.values.pop(old, []):
            settings.add(new, value, nodes)

    def __iter__(self) -> Iterator[Tuple[str, str, Nodes]]:
        return ((name, value, nodes) for name, values in self.values.items() for value, nodes in values)


class Operation(NamedTuple):
    name: str  # "monitor"
    settings: Settings  # interval, timeout, role, ...


class Agent(NamedTuple):
    standard: str  # "ocf"
    provider: str  # "heartbeat"
    type: str  # "Filesystem"


class Resource:
    """A primitive, or a group, clone, master or bundle of others."""

    def __init__(self, kind: str, name: str, agent: Agent, parent: Optional["Resource"]) -> None:
        self.kind = kind
        self.name = name
        self.agent = agent
        self.parameters, self.meta = Settings(), Settings()
        self.operations: List[Operation] = []
        self.lineage: List[Resource] = [self] + (parent.lineage if parent else [])  # then its parents
        self.is_dismissed = False

    def dismiss(self) -> None:
        """One note covers the whole resource, so its settings get none."""
        self.is_dismissed = True

    def is_within(self, name: str) -> bool:
        return any(one.name == name for one in self.lineage)

    def is_promotable(self) -> bool:
        outermost = self.lineage[-1]
        return outermost.kind == "master" or (
            outermost.kind == "clone" and bool(outermost.meta.read("promotable", flag_of)))

    def is_anonymous_clone(self) -> bool:
        return self.lineage[-1].kind == "clone" and not self.is_promotable() and not any(
            one.meta.read("globally-unique", flag_of) for one in self.lineage)

    def is_ping(self) -> bool:
        return self.agent in (("ocf", "pacemaker", "ping"), ("ocf", "pacemaker", "pingd"),
                              ("ocf", "heartbeat", "pingd")) and self.is_anonymous_clone()


class Location(NamedTuple):
    """A location constraint: the score of a resource on some nodes."""
    name: str
    resource: str
    nodes: Nodes
    score: int
    promoted: bool  # it is about the promoted instance only


class Connectivity(NamedTuple):
    """A location constraint that prefers the nodes on which a ping resource gets answers."""
    name: str
    resource: str
    ping: Resource
    score: int  # by how much


class Colocation(NamedTuple):
    name: str
    first: str  # the primary, which is placed first
    then: str
    score: int
    first_role: str
    then_role: str


class Order(NamedTuple):
    """A start order. A stop order is stored as the start order that is its reverse."""
    name: str
    first: str
    then: str
    kind: str  # "mandatory", "optional", or "serialize", which Pacemaker runs in this order too
    promoted: bool  # the first resource is promoted, not only started


class Level(NamedTuple):
    """A fencing level: devices that together fence the nodes."""
    name: str
    number: int
    nodes: Nodes
    devices: List[str]


class Node(NamedTuple):
    name: str
    attributes: Settings


class Pacemaker:
    def __init__(self) -> None:
        self.nodes: List[Node] = []
        self.properties, self.resource_defaults, self.operation_defaults = Settings(), Settings(), Settings()
        self.resources: List[Resource] = []  # in the order of the file, including nested resources
        self.locations: List[Location] = []
        self.connectivity: List[Connectivity] = []
        self.orders: List[Order] = []
        self.colocations: List[Colocation] = []
        self.levels: List[Level] = []
        self.networks: List[Network] = []  # of this machine, if it is in that cluster

    def meta(self, resource: Resource, name: str, parse: Callable[[str], Optional[T]]) -> Optional[T]:
        """A meta attribute, which may be inherited from a parent or from the resource defaults."""
        return next(iter(self.metas(resource, name, parse)), None)

    def metas(self, resource: Resource, name: str, parse: Callable[[str], Optional[T]]) -> List[T]:
        """The values that the resource and its parents have, or else the default."""
        default = self.resource_defaults.read(name, parse)
        values = [one.meta.read(name, parse) for one in resource.lineage]
        return [value for value in values if value is not None] or ([] if default is None else [default])

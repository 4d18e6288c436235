# SPDX-License-Identifier: GPL-2.0-or-later
"""The model of Pacemaker's configuration, with templates, references and sets resolved, and rules evaluated
for each node."""
import re
from typing import Dict, FrozenSet, Iterator, List, NamedTuple, Optional, Set, Tuple

from networks import Network

INFINITY = 1000000
Nodes = FrozenSet[int]  # indexes into Pacemaker.nodes
ALL_NODES: Nodes = frozenset(range(64))
UNITS = {"": 1, "s": 1, "sec": 1, "ms": 0.001, "msec": 0.001, "us": 0.000001, "m": 60, "min": 60, "h": 3600,
         "hr": 3600}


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

    def take(self, name: str, node: int = 0) -> Optional[str]:
        self.taken.add(name)
        return next((value for value, nodes in self.values.get(name, []) if node in nodes), None)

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

    def dismiss(self) -> None:
        """Marks all settings as taken, because one note covers the whole resource."""
        for settings in [self.parameters, self.meta] + [one.settings for one in self.operations]:
            settings.taken.update(settings.values)


class Location(NamedTuple):
    """A location constraint: the score of a resource on some nodes."""
    name: str
    resource: str
    nodes: Nodes
    score: int


class Relation(NamedTuple):
    """A colocation or ordering constraint between two resources."""
    name: str
    first: str
    then: str
    score: int  # 0: optional ordering, which applies only if both start at once
    promoted: bool  # one of the two counts only where it is promoted


class Level(NamedTuple):
    """A fencing level: devices that together fence the nodes."""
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
        self.orders: List[Relation] = []
        self.colocations: List[Relation] = []
        self.levels: List[Level] = []
        self.networks: List[Network] = []  # of this machine, if it is in that cluster

    def meta(self, resource: Resource, name: str) -> Optional[str]:
        """A meta attribute, which may be inherited from a parent or from the resource defaults."""
        values = [settings.take(name) for settings in
                  [one.meta for one in resource.lineage] + [self.resource_defaults]]
        return next((value for value in values if value is not None), None)


def number_of(text: str) -> float:
    """The number with which the text begins, or 0. Limited to +/-INFINITY."""
    match = re.match(r"\s*[-+]?[0-9]*\.?[0-9]+", text)
    return max(-INFINITY, min(INFINITY, float(match.group()))) if match else 0


def score_of(text: str) -> int:
    """Parses a score such as "INFINITY" or "-500"."""
    if text.lower().lstrip("+-") in ("infinity", "inf"):
        return -INFINITY if text.startswith("-") else INFINITY
    return int(number_of(text))


def seconds_of(text: str) -> float:
    """Parses "30", "30s", "2min", "500ms" or "PT2M". Returns -1 if the text is not a duration."""
    match = re.fullmatch(r"(?:PT)?([0-9]+\.?[0-9]*) *([A-Za-z]*)", text)
    seconds = float(match.group(1)) * UNITS.get(match.group(2).lower(), -1) if match else -1
    return seconds if 0 <= seconds < 1e9 else -1


def is_true(text: Optional[str]) -> bool:
    return text is not None and text.lower() in ("true", "on", "yes", "y", "1")

# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares imported services with what Pacemaker's own scheduler does with the CIB. No cluster runs."""
import copy
import pathlib
import subprocess
from typing import Dict, Iterable, Iterator, List, NamedTuple, Set, Tuple
from xml.etree.ElementTree import Element, SubElement, fromstring, parse, tostring

from support.cli.machine import require
from support.paths import PACKAGES

ROOT = PACKAGES / "pacemaker-cli-utils"
ONLINE = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
OFFLINE = {"in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}
TRANSITIONS = 4  # a node that joins is probed, its clones start, and then a promotion can move


class Service(NamedTuple):
    nodes: List[str]
    failback: bool
    stack: List[str]  # the ids of the primitives, in start order


class Cluster:
    def __init__(self, folder: pathlib.Path, text: str, services: List[Service]) -> None:
        self.folder, self.services, self.cib = folder, services, fromstring(text)
        self.cib.set("have-quorum", "1")
        self.nodes = {node.get("uname", ""): node.get("id", "") for node in self.cib.iter("node")}
        self.disks = {one.get("id", ""): outer.get("id", "") for outer in self.cib.iterfind("*/resources/*")
                      for one in outer.iter("primitive") if one.get("type") == "drbd"}
        for status in self.cib.findall("status"):
            self.cib.remove(status)
        status = SubElement(self.cib, "status")
        for name, number in self.nodes.items():
            state = SubElement(status, "node_state", OFFLINE, id=number, uname=name)
            attributes = SubElement(SubElement(state, "transient_attributes", id=number),
                                    "instance_attributes", id=f"status-{number}")
            for disk in self.disks:  # what DRBD's agent sets for a current replica
                SubElement(attributes, "nvpair", id=f"status-{number}-{disk}", name=f"master-{disk}",
                           value="10000")

    def step(self, cib: Element) -> Tuple[Element, Element, Element]:
        """Returns the CIB after one transition, the graph of the transition, and the cluster's status."""
        before, after, graph = (self.folder / f"{name}.xml" for name in ("before", "after", "graph"))
        before.write_bytes(tostring(cib))
        require("unpacked:pacemaker-cli-utils")
        libraries = [*ROOT.glob("usr/lib/*-linux-*"), *ROOT.glob("lib/*-linux-*")]
        result = subprocess.run(
            [ROOT / "usr/sbin/crm_simulate", "-x", before, "-S", "-O", after, "-G", graph, "--output-as=xml"],
            env={"LD_LIBRARY_PATH": ":".join(map(str, libraries)),
                 "PCMK_schema_directory": str(ROOT / "usr/share/pacemaker")},
            capture_output=True, text=True, timeout=60, check=False)
        assert result.returncode == 0, result.stdout[-1000:] + result.stderr
        return parse(after).getroot(), parse(graph).getroot(), fromstring(result.stdout)

    def prepared(self, cib: Element, online: Iterable[str], favoured: Dict[str, str]) -> Element:
        """Pacemaker breaks a tie by load, and zcsmgr by 'nodes'. So one point goes to the favoured node of
        each resource: Pacemaker then chooses another node only if that has a better score."""
        cib = copy.deepcopy(cib)
        for state in cib.iter("node_state"):
            state.attrib.update(ONLINE if state.get("uname") in online else OFFLINE)
        for name, node in favoured.items():
            role = {"role": "Master"} if name in self.disks else {}
            SubElement(next(cib.iter("constraints")), "rsc_location", role, id=f"tie-{name}",
                       rsc=self.disks.get(name, name), node=node, score="1")
        return cib

    def settle(self, cib: Element) -> Tuple[Element, Element, Dict[str, str]]:
        """Returns the last CIB, the first graph, and the node on which each resource is active."""
        cib, first, status = self.step(cib)
        for _ in range(TRANSITIONS if self.disks else 0):
            cib, graph, status = self.step(cib)
            if len(graph) == 0:
                break
        places = {one.get("id", "").partition(":")[0]: node.get("name", "")
                  for one in status.iterfind("revised_cluster_status/resources//resource")
                  for node in one.iter("node") if one.get("role") in ("Started", "Promoted", "Master")}
        return cib, first, places

    def misplaced(self, when: str, places: Dict[str, str], expected: Dict[str, str]) -> Iterator[str]:
        for stack in (service.stack for service in self.services):
            # Pacemaker promotes a disk even where nothing may use it.
            users = [name for name in stack if name not in self.disks] or stack
            for name in stack if stack[0] in expected else users:
                theirs, ours = places.get(name), expected.get(name)
                if theirs != ours:
                    yield f"{when}: Pacemaker runs {name} on {theirs}, zcsmgr on {ours}"

    def misordered(self, graph: Element) -> Iterator[str]:
        position = {name: (number, index) for number, service in enumerate(self.services)
                    for index, name in enumerate(service.stack)}
        inputs: Dict[str, Set[str]] = {}
        starts: Dict[str, str] = {}
        for synapse in graph:
            action = synapse[0][0]
            inputs[action.attrib["id"]] = {one.attrib["id"] for one in synapse.iterfind("inputs/trigger/*")}
            name = action.get("operation_key", "").rsplit("_", 2)[0].partition(":")[0]
            is_start = action.tag == "rsc_op" and action.get("operation") in ("start", "promote")
            if is_start and name in position:
                starts[action.attrib["id"]] = name
        for action, then in starts.items():
            earlier, rest = set(), set(inputs[action])
            while rest:
                earlier |= rest
                rest = {one for known in rest for one in inputs.get(known, ())} - earlier
            for first in {starts[one] for one in earlier if one in starts} - {then}:
                if position[first][0] != position[then][0] or position[first] > position[then]:
                    yield f"Pacemaker starts {first} before {then}, zcsmgr does not"

    def differences(self) -> Iterator[str]:
        """Starts the cluster with all nodes. Then each node starts alone, and the others join."""
        best = {name: service.nodes[0] for service in self.services for name in service.stack}
        _, graph, places = self.settle(self.prepared(self.cib, self.nodes, best))
        yield from self.misplaced("with all nodes", places, best)
        yield from self.misordered(graph)
        for node in self.nodes:
            here = {name: node for service in self.services if node in service.nodes
                    for name in service.stack}
            cib, _, places = self.settle(self.prepared(self.cib, [node], {}))
            yield from self.misplaced(f"with {node} alone", places, here)
            if any(best[name] != node for name in here):
                back = {name: best[name] for service in self.services if service.failback
                        for name in service.stack}
                places = self.settle(self.prepared(cib, self.nodes, {**best, **here}))[2]
                yield from self.misplaced(f"after the others joined {node}", places, {**best, **here, **back})

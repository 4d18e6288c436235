# SPDX-License-Identifier: GPL-2.0-or-later
"""Random small clusters: `zcsmgr import` either has a to-do, or its services run where Pacemaker's scheduler
runs them, and start in an order that it allows. ZCSMGR_IMPORT_SEEDS sets the number of clusters."""
import os
import pathlib
import random
from typing import List, Optional

import pytest

from support.cli.cibs import assert_is_read, cib, disk, imported, meta, pairs, primitive, tag, unit
from support.cli.crm_simulate import Cluster, Service

SEEDS = int(os.environ.get("ZCSMGR_IMPORT_SEEDS", 30))
FENCING = primitive("power", "stonith:fence_xvm")


class RandomCib:
    """Scores are multiples of 100, so that they outweigh the points that break ties."""

    def __init__(self, seed: int) -> None:
        self.chance = chance = random.Random(seed)
        self.nodes = ["lys", "myr", "tyrosh"][:chance.choice([2, 2, 3])]
        self.count = 0
        self.resources = {"d-clone": disk("d", notify="true")} if chance.random() < 0.35 else {}
        self.tags = ""
        for name in "abc"[:chance.randint(2, 3)]:
            self.resources[name] = self.resource(name)
        names = list(self.resources)
        self.constraints = "".join(self.tie(chance.choice(names[:index]), names[index])
                                   for index in range(1, len(names)))
        self.constraints += "".join(self.location(chance.choice(names)) for _ in range(chance.randint(0, 3)))
        if chance.random() < 0.3:
            self.constraints += self.order(*chance.sample(names, 2))

    def id(self) -> str:
        self.count += 1
        return f"id{self.count}"

    def mostly(self, usual: Optional[str], *others: Optional[str]) -> Optional[str]:
        return usual if self.chance.random() < 0.85 else self.chance.choice(others)

    def resource(self, name: str) -> str:
        metas = meta(name, resource_stickiness=self.chance.choice([0, 100, 300]))
        metas = self.mostly("", metas, metas, meta(name, target_role="Stopped")) or ""
        if self.chance.random() < 0.6:
            return unit(name, metas)
        return tag("group", metas + unit(f"{name}1") + unit(f"{name}2"), id=name)

    def reference(self, name: str) -> str:
        """The resource, one of its members, or a tag for it."""
        way = self.mostly("name", "member", "tag")
        if way == "member" and self.resources[name].startswith("<group"):
            return name + self.chance.choice("12")
        if way != "tag":
            return name
        alias = self.id()
        self.tags += tag("tag", tag("obj_ref", id=name), id=alias)
        return alias

    def set(self, *names: str, **attributes: Optional[str]) -> str:
        return tag("resource_set", "".join(tag("resource_ref", id=self.reference(name)) for name in names),
                   id=self.id(), **attributes)

    def tie(self, first: str, then: str) -> str:
        if first != "d-clone" and self.chance.random() < 0.2:
            return ""
        role = self.mostly("Promoted", "Master", "Unpromoted", None) if first == "d-clone" else None
        score = self.mostly("INFINITY", "100", "-INFINITY", "0", "+INFINITY")
        way = self.chance.choice(["pair", "pair", "sets", "set"])
        if way == "pair":
            text = tag("rsc_colocation", id=self.id(), score=score, rsc=self.reference(then),
                       with_rsc=self.reference(first), with_rsc_role=role)
        else:
            sets = self.set(then) + self.set(first, role=role) if role or way == "sets" else self.set(
                first, then, sequential=self.mostly(None, "false"))
            text = tag("rsc_colocation", sets, id=self.id(), score=score)
        if first != "d-clone" and self.chance.random() < 0.4:
            first, then = then, first
        return text + self.order(first, then)

    def order(self, first: str, then: str) -> str:
        common = {"id": self.id(), "kind": self.mostly(None, "Optional", "Serialize", "Mandatory"),
                  "symmetrical": self.mostly(None, "false", "true")}
        start, stop = ("promote", "demote") if first == "d-clone" else ("start", "stop")
        way = self.chance.choice(["pair", "pair", "sets", "stop"])
        if way == "sets":
            return tag("rsc_order", self.set(first, action=start) + self.set(then, action="start"), **common)
        if way == "stop":
            return tag("rsc_order", first=self.reference(then), first_action="stop",
                       then=self.reference(first),
                       then_action=self.mostly(stop, start), **common)
        return tag("rsc_order", first=self.reference(first), first_action=start, then=self.reference(then),
                   then_action="start", **common)

    def location(self, name: str) -> str:
        score = self.chance.choice(["100", "200", "500", "500", "-100", "-INFINITY"])
        role = self.chance.choice([None, "Promoted"]) if name == "d-clone" else None
        target = {"rsc_pattern": f"^{name}$"} if self.chance.random() < 0.2 else {"rsc": self.reference(name)}
        node = self.chance.choice(self.nodes)
        if self.chance.random() < 0.6:
            return tag("rsc_location", id=self.id(), node=node, score=score, role=role, **target)
        attribute, value = self.chance.choice([("#uname", node), ("site", "east"), ("site", "West")])
        expression = tag("expression", id=self.id(), attribute=attribute, value=value,
                         operation=self.chance.choice(["eq", "ne"]))
        return tag("rsc_location", tag("rule", expression, id=self.id(), score=score, role=role),
                   id=self.id(),
                   **target)

    def text(self) -> str:
        is_opt_in = self.chance.random() < 0.15
        constraints = self.constraints + "".join(
            tag("rsc_location", id=self.id(), rsc=name, node=node, score=0)
            for name in self.resources for node in self.nodes if is_opt_in and self.chance.random() < 0.9)
        defaults = meta("defaults", resource_stickiness=self.chance.choice([0, 0, 100, 200, "INFINITY"]))
        resources = self.chance.sample(list(self.resources.values()), len(self.resources))
        return cib("".join(resources) + FENCING, constraints,
                   pairs("p", {"symmetric-cluster": not is_opt_in}),
                   tag("rsc_defaults", defaults) + (tag("tags", self.tags) if self.tags else ""), self.nodes)


def services_of(conf: dict) -> List[Service]:
    return [Service(one["nodes"], one.get("failback", False),
                    [entry.get("resource") or entry["unit"].partition(".")[0] for entry in one["stack"]])
            for one in conf["services"]]


@pytest.mark.parametrize("seed", range(SEEDS))
def test_without_a_todo_pacemaker_agrees(tmp_path: pathlib.Path, seed: int) -> None:
    """Each seed draws clusters until one has no to-do."""
    for attempt in range(50):
        text = RandomCib(seed * 50 + attempt).text()
        conf, todos, _ = imported(tmp_path, text)
        if attempt == 0 or not todos:
            assert_is_read(tmp_path, conf)
        if not todos:
            assert list(Cluster(tmp_path, text, services_of(conf)).differences()) == []
            return
    pytest.fail("all clusters have to-dos")


@pytest.mark.parametrize("wrong, difference", [
    ([Service(["myr", "lys"], True, ["b", "a"])], "Pacemaker starts a before b"),
    ([Service(["lys", "myr"], True, ["a", "b"])], "with all nodes"),
    ([Service(["myr"], False, ["a", "b"])], "with lys alone"),
    ([Service(["myr", "lys"], False, ["a", "b"])], "after the others joined lys")])
def test_the_comparison_finds_a_wrong_import(tmp_path: pathlib.Path, wrong: List[Service],
                                             difference: str) -> None:
    text = cib(tag("group", unit("a") + unit("b"), id="g") + FENCING,
               tag("rsc_location", id="l", rsc="g", node="myr", score=100))
    assert next(Cluster(tmp_path, text, wrong).differences()).startswith(difference)

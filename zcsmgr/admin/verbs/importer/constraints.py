# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads the constraints. Tags, templates, patterns and sets are expanded to the resources that they name."""
import re
from itertools import product
from typing import Dict, List, NamedTuple, Optional

from verbs.importer.notes import add_consequence, differs, todo
from verbs.importer.pacemaker import ALL_NODES, Colocation, Connectivity, Location, Nodes, Order, Pacemaker
from verbs.importer.rules import Rules
from verbs.importer.tree import Element
from verbs.importer.values import INFINITY, PROMOTED, STARTED, STOPPED, flag_of, role_of, score_of

ACTIONS = ("start", "promote", "stop", "demote")
STARTS, STOPS = set(ACTIONS[:2]), set(ACTIONS[2:])


class Side(NamedTuple):
    """A resource set, or what one attribute of a constraint names."""
    members: List[str]
    is_sequential: bool
    mode: str  # the role in a colocation, the action in an order


def running_role_of(text: str) -> Optional[str]:
    return None if role_of(text) == STOPPED else role_of(text)


def action_of(text: str) -> Optional[str]:
    return text if text in ACTIONS else None


class Constraints:
    def __init__(self, pacemaker: Pacemaker, rules: Rules, aliases: Dict[str, List[str]]) -> None:
        """aliases: the resources that each tag and template stands for."""
        self.pacemaker, self.rules, self.aliases = pacemaker, rules, aliases
        self.names = {resource.name for resource in pacemaker.resources}

    def read(self, section: Element) -> None:
        readers = {"rsc_location": self.read_location, "rsc_colocation": self.read_colocation,
                   "rsc_order": self.read_order, "rsc_ticket": self.read_ticket}
        for element in section.children(*readers):
            readers[element.tag](element, element.id or element.tag)

    def expand(self, name: str, about: str) -> List[str]:
        found = [name] if name in self.names else self.aliases.get(name, [name])
        for missing in (one for one in found if one not in self.names):
            todo(about, f"the constraint names '{missing}', which is not a resource. Check what is missing")
        return [one for one in found if one in self.names]

    def sets(self, element: Element) -> List[Element]:
        return [self.rules.resolve(one) for one in element.children("resource_set")]

    def members(self, resource_set: Element, about: str) -> List[str]:
        return [name for one in resource_set.children("resource_ref") for name in self.expand(one.id, about)]

    def side(self, resource_set: Element, about: str, mode: Optional[str]) -> Side:
        resource_set.read("require-all", lambda text: flag_of(text) or None, True)
        is_sequential = bool(resource_set.read("sequential", flag_of, True))
        members = self.members(resource_set, about)
        return Side(members if mode else [], is_sequential, mode or "")

    def named_side(self, element: Element, attribute: str, about: str, mode: Optional[str]) -> Side:
        members = self.expand(element.get(attribute), about)
        return Side(members if mode else [], False, mode or "")

    def read_ticket(self, element: Element, name: str) -> None:
        todo(name, "tickets are not supported: zcsmgr cannot keep a service from running in several clusters "
             "at once. Stop it where it must not run (`zcsmgr stop`), or join all nodes into one cluster")
        if element.has("rsc"):
            add_consequence([name], "This applies to {}", element.get("rsc"))
        element.dismiss()

    # ---- location ------------------------------------------------------------------------------

    def matching(self, pattern: str, about: str) -> List[str]:
        """Python reads a POSIX expression alike, except for character classes and escaped letters."""
        is_inverted = pattern.startswith("!")
        try:
            if not re.search(r"\[[\[:=.]|\\\w|\(\?", pattern):
                search = re.compile(pattern[is_inverted:]).search
                return [one.name for one in self.pacemaker.resources
                        if len(one.lineage) == 1 and bool(search(one.name)) != is_inverted]
        except (re.error, OverflowError):
            pass
        todo(about, "not imported: the pattern cannot be evaluated. Correct 'nodes' of the services that it "
             "matches")
        return []

    def located(self, element: Element, name: str) -> List[Side]:
        role = element.read("role", running_role_of, STARTED) or STARTED
        sets = self.sets(element)
        if sets:
            return [self.side(one, name, one.read("role", running_role_of, role)) for one in sets]
        if element.has("rsc-pattern"):
            return [Side(self.matching(element.get("rsc-pattern"), name), False, role)]
        return [self.named_side(element, "rsc", name, role)]

    def read_location(self, element: Element, name: str) -> None:
        if name.startswith("drbd-fence-by-handler-"):
            differs(name, "the constraint from DRBD's fence-peer handler is not imported. zcsmgr determines "
                    "by itself which replicas are up to date")
            element.dismiss()
            return
        element.choice("resource-discovery", "always", "never")  # zcsmgr probes only the service's nodes
        sides = self.located(element, name)
        if element.has("node"):
            wanted = element.get("node")
            nodes = frozenset(index for index, node in enumerate(self.pacemaker.nodes)
                              if node.name.lower() == wanted.lower())
            if not nodes:
                differs(name, f"the constraint is ignored: '{wanted}' is not a Corosync node of this cluster")
            self.locate(name, sides, nodes, element.read("score", score_of, 0))
            return
        for rule in map(self.rules.resolve, element.children("rule")):
            role = rule.read("role", running_role_of, "")
            self.read_rule(rule, name, [side._replace(mode=role or side.mode) for side in sides])

    def locate(self, name: str, sides: List[Side], nodes: Nodes, score: Optional[int]) -> None:
        """Pacemaker applies a constraint for the unpromoted role to all roles."""
        if score is not None and nodes:
            self.pacemaker.locations += [Location(name, resource, nodes, score, side.mode == PROMOTED)
                                         for side in sides for resource in side.members]

    def read_rule(self, rule: Element, name: str, sides: List[Side]) -> None:
        score = rule.read("score", score_of, 0)
        nodes = None if score is None or rule.has("score-attribute") else self.rules.evaluate(rule, {})
        if nodes is not None:
            self.locate(name, sides, nodes, score)
        elif score is None or not self.read_ping_rule(rule, name, sides, score):
            todo(name, "the rule is not imported: it depends on the date or on transient node attributes, or "
                 "has no fixed score. zcsmgr moves a service when it fails, or loses carrier or the gateway "
                 "(carrier_grace). Monitor other conditions externally, and run `zcsmgr move`")
            rule.dismiss()

    def read_ping_rule(self, rule: Element, name: str, sides: List[Side], score: int) -> bool:
        """Recognizes the rule by its effect, since it has many spellings: all nodes score alike, and
        higher with an answer than without."""
        for ping in (one for one in self.pacemaker.resources if one.is_ping()):
            attribute = ping.parameters.take("name") or "pingd"
            if rule.get("score-attribute", attribute) != attribute:
                continue
            values = ping.parameters.read("multiplier", score_of) or 1, 0
            found = [self.rules.evaluate(rule, {attribute: str(value)}) for value in values]
            if any(nodes not in (ALL_NODES, frozenset()) for nodes in found):
                continue
            up, down = ((value if rule.has("score-attribute") else score) if nodes else 0
                        for value, nodes in zip(values, found))
            if 0 <= up < INFINITY and up > down:
                self.locate(name, sides, found[0] or frozenset(), 0)  # for an opt-in cluster
                self.pacemaker.connectivity += [Connectivity(name, resource, ping, up - down)
                                                for side in sides for resource in side.members]
                return True
        return False

    # ---- colocation and order ------------------------------------------------------------------

    def read_colocation(self, element: Element, name: str) -> None:
        """Within a set, each member follows the one before it. A set follows the set after it."""
        score = element.read("score", score_of, 0)
        element.read("influence", lambda text: flag_of(text) or None, True)
        is_by_node = element.choice("node-attribute", "#uname")
        sides = [self.side(one, name, one.read("role", running_role_of, STARTED))
                 for one in self.sets(element)] or [
            self.named_side(element, key, name, element.read(f"{key}-role", running_role_of, STARTED))
            for key in ("rsc", "with-rsc")]
        if score is None or not is_by_node:
            return
        found = self.pacemaker.colocations
        for members, _, role in (side for side in sides if side.is_sequential):
            found += [Colocation(name, *pair, score, role, role) for pair in zip(members, members[1:])]
        for then, first in zip(sides, sides[1:]):
            pairs = product(first.members[-1:] if first.is_sequential else first.members,
                            then.members[:1] if then.is_sequential else then.members)
            found += [Colocation(name, *pair, score, first.mode, then.mode) for pair in pairs]

    def read_order(self, element: Element, name: str) -> None:
        score = element.read("score", score_of, INFINITY)  # the older spelling of the kind
        kind = element.choice("kind", "mandatory", "optional", "serialize") or "mandatory"
        if not element.has("kind") and not score:
            kind = "optional"
        if element.read("symmetrical", flag_of, True) is False and kind != "serialize":
            differs(name, "symmetrical=false is ignored. zcsmgr always stops a stack in reverse start order")
        element.read("require-all", lambda text: flag_of(text) or None, True)
        sides = []
        for one in self.sets(element):
            one.get("role")  # Pacemaker ignores it in an order
            sides.append(self.side(one, name, one.read("action", action_of, "start")))
        if not sides:
            action = element.read("first-action", action_of, "start")
            then_action = element.read("then-action", action_of, action or "")
            sides = [self.named_side(element, "first", name, action),
                     self.named_side(element, "then", name, then_action)]
        for members, _, action in (side for side in sides if side.is_sequential):
            for pair in zip(members, members[1:]):
                self.order(Order(name, *pair, kind, False), action, action)
        for first, then in zip(sides, sides[1:]):
            for pair in product(first.members, then.members):
                self.order(Order(name, *pair, kind, False), first.mode, then.mode)

    def order(self, order: Order, action: str, then_action: str) -> None:
        if {action, then_action} <= STARTS:
            self.pacemaker.orders.append(order._replace(promoted=action == "promote"))
        elif {action, then_action} <= STOPS:
            self.pacemaker.orders.append(
                order._replace(first=order.then, then=order.first, promoted=then_action == "demote"))
        else:
            todo(order.name, "an order between a start and a stop is not supported. zcsmgr starts a stack "
                 "from top to bottom, and stops it in reverse. Check whether you need the constraint")

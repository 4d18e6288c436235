# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads Pacemaker's configuration from the CIB. Whatever is not understood gets a note."""
import operator
from functools import reduce
from itertools import chain
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple
from xml.etree.ElementTree import Element

from notes import Say, differs, todo
from pacemaker import (ALL_NODES, INFINITY, Agent, Level, Location, Node, Nodes, Operation, Pacemaker,
                       Relation, Resource, Settings, is_true, number_of, score_of)
from source import EXPORT_HINT, Refusal

KINDS = ("primitive", "group", "clone", "master", "bundle")
COMPARISONS: Dict[Optional[str], Callable[[Any, Any], bool]] = {
    "eq": operator.eq, "ne": operator.ne, "lt": operator.lt, "gt": operator.gt, "lte": operator.le}
UNDERSTOOD = (  # the attributes of constraints
    "id rsc score node role with-rsc rsc-role with-rsc-role influence first then first-action then-action "
    "kind symmetrical require-all ticket loss-policy").split()
SECTIONS = ("nodes", "resources", "constraints", "fencing-topology", "crm_config", "rsc_defaults",
            "op_defaults")
OTHER_SECTIONS: Dict[str, Tuple[Say, str]] = {
    "acls": (todo, "ACLs are not imported. Add your users to the group zcsadm (full control) or zcsview "
             "(read-only)"),
    "alerts": (todo, "alert agents are not imported. zcsmgr also runs alert commands, but with a different "
               "interface: see 'alerts' in `man zcsmgr.conf`"),
    "tags": (differs, "tags are not imported. A constraint that uses a tag is listed separately"),
}


def is_promoted(*roles: Optional[str]) -> bool:
    return any(role and role.lower() in ("master", "promoted", "promote") for role in roles)


def holds(expression: Element, value: Optional[str]) -> bool:
    """Whether the expression is true on a node whose attribute has this value."""
    operation, wanted = expression.get("operation"), expression.get("value")
    if operation in ("defined", "not_defined"):
        return (value is not None) == (operation == "defined")
    if value is None or wanted is None:
        return operation == "ne"
    compare = COMPARISONS.get(operation, operator.ge)
    if expression.get("type") in ("integer", "number"):
        return compare(number_of(value), number_of(wanted))
    return compare(value.lower(), wanted.lower())


class Reader:
    def __init__(self, root: Element) -> None:
        self.pacemaker = Pacemaker()
        self.named: Dict[Tuple[str, Optional[str]], Element] = {}
        for element in root.iter():
            self.named.setdefault((element.tag, element.get("id")), element)

    def resolve(self, element: Element) -> Element:
        """The element that id-ref points to, or else the element itself."""
        name = element.get("id-ref")
        if name is not None and (element.tag, name) not in self.named:
            todo(name, "an id-ref points to this id, which does not exist. Check what is missing")
        return self.named.get((element.tag, name), element) if name is not None else element

    # ---- settings, and rules for them ----------------------------------------------------------

    def read_settings(self, settings: Settings, parent: Element, kind: str, about: str) -> None:
        """Reads all sets of that kind. A set with a higher score takes precedence."""
        sets = sorted(parent.findall(kind), key=lambda one: score_of(one.get("score", "0")), reverse=True)
        for one in map(self.resolve, sets):
            rule = one.find("rule")
            nodes = ALL_NODES if rule is None else self.evaluate(self.resolve(rule))
            if nodes is None:
                todo(about, "settings under a rule on dates, resource types or transient node attributes are "
                     "not imported. Review the rules, and set the values that you need by hand")
                continue
            for pair in one.findall("nvpair"):
                target = self.resolve(pair)
                name, value = pair.get("name", target.get("name")), target.get("value")
                if name is not None and value is not None:
                    settings.add(name, value, nodes)

    def evaluate(self, rule: Element) -> Optional[Nodes]:
        """The nodes on which the rule is true; None if only the running cluster knows. Nested id-refs are
        not followed, since they could form a cycle."""
        parts = [self.evaluate(part) if part.tag == "rule" else self.evaluate_expression(part)
                 for part in rule]
        known = [nodes for nodes in parts if nodes is not None]
        if not parts or len(known) < len(parts):
            return None
        return reduce(operator.or_ if rule.get("boolean-op") == "or" else operator.and_, known)

    def evaluate_expression(self, expression: Element) -> Optional[Nodes]:
        name = expression.get("attribute", "")
        values = [{"#uname": node.name, "#kind": "cluster"}.get(name, node.attributes.take(name, index))
                  for index, node in enumerate(self.pacemaker.nodes)]
        # An attribute that no node has in the configuration is transient: an agent sets it.
        is_known = any(value is not None for value in values) and not expression.get("value-source")
        if expression.tag != "expression" or not is_known:
            return None
        return frozenset(index for index, value in enumerate(values) if holds(expression, value))

    # ---- nodes ---------------------------------------------------------------------------------

    def read_node(self, element: Element) -> None:
        name = element.get("uname", element.get("id", ""))
        if element.get("type") == "remote":
            todo(name, "remote nodes are not supported. Make the machine a Corosync node, or run its "
                 "services outside the cluster")
            return
        self.pacemaker.nodes.append(Node(name, Settings()))
        self.read_settings(self.pacemaker.nodes[-1].attributes, element, "instance_attributes", name)
        if element.find("utilization") is not None:
            differs(name, "utilization is ignored. zcsmgr assumes that each node can run all of its services")

    def read_level(self, element: Element) -> None:
        attribute, value = element.get("target-attribute", ""), element.get("target-value", "")
        nodes = frozenset(index for index, node in enumerate(self.pacemaker.nodes)
                          if element.get("target") == node.name
                          or node.attributes.take(attribute, index) == value)
        devices = element.get("devices", "").replace(",", " ").split()
        if nodes and devices:
            self.pacemaker.levels.append(Level(int(number_of(element.get("index", "1"))), nodes, devices))
        else:
            todo(element.get("id", element.tag),
                 "the fencing level targets an unknown node or a pattern. Set 'level' in the 'fencing' "
                 "entries by hand")

    # ---- resources -----------------------------------------------------------------------------

    def read_resources(self, parent: Element, group: Optional[Resource] = None) -> None:
        for element in parent:
            if element.tag not in KINDS:
                continue
            template = self.named.get(("template", element.get("template")))
            sources = [element] if template is None else [element, template]
            agent = Agent(*(sources[-1].get(key, "") for key in ("class", "provider", "type")))
            resource = Resource(element.tag, element.get("id", ""), agent, group)
            self.pacemaker.resources.append(resource)
            for source in sources:
                self.read_resource(resource, source)
            if template is None and "template" in element.keys():
                todo(resource.name, "the resource template is missing, so the resource agent is unknown")
            self.read_resources(element, resource)

    def read_resource(self, resource: Resource, element: Element) -> None:
        """Reads the resource's own element or its template. Values read earlier take precedence."""
        self.read_settings(resource.parameters, element, "instance_attributes", resource.name)
        self.read_settings(resource.meta, element, "meta_attributes", resource.name)
        known = {(one.name, one.settings.take("role")) for one in resource.operations}
        for one in (self.resolve(one) for group in element.findall("operations")
                    for one in self.resolve(group)):
            settings = Settings()
            for name, value in one.items():
                if name not in ("id", "name"):
                    settings.add(name, value)
            for kind in "instance_attributes", "meta_attributes":
                self.read_settings(settings, one, kind, resource.name)
            if (one.get("name", ""), settings.take("role")) not in known:
                resource.operations.append(Operation(one.get("name", ""), settings))
        if element.find("utilization") is not None:
            differs(resource.name, "utilization is ignored. zcsmgr assumes that each node can run all of its "
                    "services")

    # ---- constraints ---------------------------------------------------------------------------

    def read_constraint(self, element: Element) -> None:
        name = element.get("id", element.tag)
        for attribute in element.keys():
            if attribute not in UNDERSTOOD:
                todo(name, f"attribute '{attribute}' has no equivalent in zcsmgr.conf. Check that the "
                     "constraint is still correct without it")
        if element.tag == "rsc_location":
            self.read_location(element, name)
        elif element.tag == "rsc_order":
            self.read_order(element, name)
        elif element.tag == "rsc_colocation":
            self.pacemaker.colocations.extend(self.relations(element, Relation(
                name, element.get("with-rsc", ""), element.get("rsc", ""),
                score_of(element.get("score", "INFINITY")),
                is_promoted(element.get("rsc-role"), element.get("with-rsc-role")))))
        elif element.tag == "rsc_ticket":
            todo(name, "tickets are not supported: zcsmgr cannot keep "
                 f"'{element.get('rsc', 'a set of resources')}' from running in several clusters at once. "
                 "Stop the service where it must not run (`zcsmgr stop`), or join all nodes into one cluster")
        else:
            todo(name, f"unknown constraint type {element.tag}. Check whether you need it")

    def read_location(self, element: Element, name: str) -> None:
        if name.startswith("drbd-fence-by-handler-"):
            differs(name, "the constraint from DRBD's fence-peer handler is not imported. zcsmgr determines "
                    "by itself which replicas are up to date")
            return
        found: List[Tuple[Nodes, str]] = []
        wanted = element.get("node")
        if wanted is not None:
            nodes = frozenset(index for index, node in enumerate(self.pacemaker.nodes)
                              if node.name.lower() == wanted.lower())
            found.append((nodes, element.get("score", "0")))
            if not nodes:
                differs(name, f"the constraint is ignored: '{wanted}' is not a Corosync node of this cluster")
        for rule in map(self.resolve, element.findall("rule")):
            matching = self.evaluate(rule)
            if matching is not None:
                found.append((matching, rule.get("score", "0")))
            else:
                todo(name, "rules on dates or transient node attributes (such as pingd) are not supported. "
                     "zcsmgr moves a service when it fails or its interface loses carrier (carrier_grace). "
                     "Monitor other conditions externally, and run `zcsmgr move`")
        resources = [element.get("rsc"), *(one.get("id") for one in element.iter("resource_ref"))]
        self.pacemaker.locations += [Location(name, resource, nodes, score_of(score))
                                     for nodes, score in found for resource in resources if resource]

    def read_order(self, element: Element, name: str) -> None:
        action = element.get("first-action", "start")
        if action in ("stop", "demote"):
            todo(name, "ordering constraints for stop or demote are not supported. zcsmgr always stops a "
                 "stack in reverse start order")
            return
        if not is_true(element.get("symmetrical", "true")):
            differs(name, "symmetrical=false is ignored. zcsmgr always stops a stack in reverse start order")
        # The score is the older spelling.
        mandatory = element.get("kind", "Mandatory").lower() == "mandatory" and \
            score_of(element.get("score", "INFINITY")) > 0
        self.pacemaker.orders.extend(self.relations(element, Relation(
            name, element.get("first", ""), element.get("then", ""), INFINITY if mandatory else 0,
            is_promoted(action, element.get("then-action")))))

    def relations(self, element: Element, common: Relation) -> Iterator[Relation]:
        """Expands a constraint into pairs: the two resources that it names, each member of a sequential set
        with the next, and each set with the next set. A sequential set takes part only with its first or
        last member, since the rest follows."""
        if common.first and common.then:
            yield common
        before: List[str] = []
        for one in map(self.resolve, element.findall("resource_set")):
            members = [member.get("id", "") for member in one]
            is_sequential = is_true(one.get("sequential", "true"))
            meeting, inner = (members[:1], zip(members, members[1:])) if is_sequential else (members, ())
            promoted = is_promoted(one.get("role"), one.get("action"))
            for first, then in chain(((first, then) for then in meeting for first in before), inner):
                yield common._replace(first=first, then=then, promoted=promoted)
            before = members[-1:] if is_sequential else members


def read_configuration(root: Element) -> Pacemaker:
    sections = root.find("configuration")
    if root.tag != "cib" or sections is None:
        raise Refusal(f"the XML is not a complete CIB (<cib> with <configuration>). {EXPORT_HINT}")
    reader = Reader(root)
    pacemaker = reader.pacemaker
    # The nodes come first, since rules are evaluated for each node.
    readers: List[Tuple[str, Callable[[Element], None]]] = [
        ("nodes/node", reader.read_node), ("resources", reader.read_resources),
        ("constraints/*", reader.read_constraint), ("fencing-topology/*", reader.read_level)]
    for path, read in readers:
        for element in sections.iterfind(path):
            read(element)
    for tag, settings, kind in (("crm_config", pacemaker.properties, "cluster_property_set"),
                                ("rsc_defaults", pacemaker.resource_defaults, "meta_attributes"),
                                ("op_defaults", pacemaker.operation_defaults, "meta_attributes")):
        for section in sections.iterfind(tag):
            reader.read_settings(settings, section, kind, tag)
    for section in sections:
        if len(section) and section.tag not in SECTIONS:
            say, text = OTHER_SECTIONS.get(section.tag, (
                todo, "unknown CIB section. Check whether you need it"))
            say(section.tag, text)
    return pacemaker

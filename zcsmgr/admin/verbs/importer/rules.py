# SPDX-License-Identifier: GPL-2.0-or-later
"""Follows references, and evaluates rules for each node."""
import operator
import re
from functools import reduce
from typing import Any, Callable, Dict, List, Optional, Tuple

from verbs.importer.notes import todo
from verbs.importer.pacemaker import ALL_NODES, Node, Nodes
from verbs.importer.tree import Element

COMPARISONS: Dict[str, Callable[[Any, Any], bool]] = {
    "eq": operator.eq, "ne": operator.ne, "lt": operator.lt, "gt": operator.gt, "lte": operator.le,
    "gte": operator.ge}
NUMBERS = {"integer": "[-+]?[0-9]{1,15}", "number": r"[-+]?[0-9]{1,15}(\.[0-9]+)?"}
PARTS = ("rule", "expression", "date_expression", "rsc_expression", "op_expression")


def holds(expression: Element, value: Optional[str]) -> Optional[bool]:
    """Whether the expression is true on a node whose attribute has this value. None: not understood."""
    operation, wanted = expression.get("operation"), expression.get("value")
    kind = expression.get("type", "string" if operation in ("eq", "ne") else "number")
    if operation in ("defined", "not_defined"):
        return (value is not None) == (operation == "defined")
    if operation not in COMPARISONS or not expression.has("value"):
        return None
    if value is None:
        return operation == "ne"
    if kind == "string":
        return COMPARISONS[operation](value.lower(), wanted.lower())
    if kind in NUMBERS and all(re.fullmatch(NUMBERS[kind], text) for text in (value, wanted)):
        return COMPARISONS[operation](float(value), float(wanted))
    return None


class Rules:
    def __init__(self, root: Element, nodes: List[Node]) -> None:
        self.nodes = nodes
        self.named: Dict[Tuple[str, str], Element] = {}
        for element in root.walk():
            if element.id:
                self.named.setdefault((element.tag, element.id), element)

    def resolve(self, element: Element) -> Element:
        """The element that id-ref points to, or else the element itself."""
        name = element.get("id-ref")
        if name and (element.tag, name) not in self.named:
            todo(name, "an id-ref points to this id, which does not exist. Check what is missing")
        return self.named.get((element.tag, name), element)

    def evaluate(self, rule: Element, assumed: Dict[str, str]) -> Optional[Nodes]:
        """The nodes on which the rule is true; None if only the running cluster knows. assumed: transient
        attributes of all nodes. Nested id-refs are not followed, since they could form a cycle."""
        rule.get("score")  # only location constraints use it, and only that of the outermost rule
        combine = rule.choice("boolean-op", "and", "or")
        parts = [self.evaluate(part, assumed) if part.tag == "rule" else self.match(part, assumed)
                 for part in rule.children(*PARTS)]
        known = [nodes for nodes in parts if nodes is not None]
        if not combine or not parts or len(known) < len(parts):
            return None
        nodes: Nodes = reduce(operator.or_ if combine == "or" else operator.and_, known)
        return ALL_NODES if nodes.issuperset(range(len(self.nodes))) else nodes

    def match(self, expression: Element, assumed: Dict[str, str]) -> Optional[Nodes]:
        if expression.tag != "expression" or not expression.choice("value-source", "literal"):
            return None
        name = expression.get("attribute")
        values = [{"#uname": node.name, "#kind": "cluster", **assumed}.get(
            name, node.attributes.take_for(name, index)) for index, node in enumerate(self.nodes)]
        results = [holds(expression, value) for value in values]
        # An attribute that no node has in the configuration is transient: an agent sets it.
        if None in results or all(value is None for value in values):
            return None
        return frozenset(index for index, result in enumerate(results) if result)

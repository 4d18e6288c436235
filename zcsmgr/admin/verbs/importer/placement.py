# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts the location scores and stickiness of a service's resources to 'nodes' and 'failback'."""
from itertools import combinations
from typing import Dict, List, Set

from verbs.importer.notes import quoted, todo
from verbs.importer.pacemaker import Location, Pacemaker
from verbs.importer.parts import Part
from verbs.importer.values import INFINITY, flag_of, score_of, sum_of


def is_conflict(leads: Dict[Part, int]) -> bool:
    return min(leads.values()) < 0 < max(leads.values())


class Placement:
    def __init__(self, pacemaker: Pacemaker, parts: List[Part], service: str) -> None:
        self.pacemaker, self.parts, self.service = pacemaker, parts, service
        self.all = range(len(pacemaker.nodes))
        is_opt_in = pacemaker.properties.read("symmetric-cluster", flag_of) is False
        self.scores = {part: [0 for _ in self.all] for part in parts}
        self.allowed: Dict[Part, Set[int]] = {part: set(() if is_opt_in else self.all) for part in parts}
        for location in pacemaker.locations:
            self.apply(location)
        self.ban()
        self.totals = [sum_of(self.scores[part][node] for part in parts) for node in self.all]
        # The instances of a clone stay where they are when the promoted role moves.
        sticky = [(part, pacemaker.meta(part.resource, "resource-stickiness", score_of)) for part in parts]
        self.stickiness = sum_of(score or 0 for part, score in sticky if not part.resource.is_promotable())
        self.nodes = self.choose_nodes()

    def names(self, nodes: Set[int]) -> str:
        return ", ".join(self.pacemaker.nodes[node].name for node in sorted(nodes))

    def apply(self, location: Location) -> None:
        members = [part for part in self.parts if part.resource.is_within(location.resource)]
        if not members:
            return
        if location.name.startswith("cli-"):
            todo(location.name, f"not imported: a move or ban of '{location.resource}' left this constraint "
                 "behind. If a node must not run the service, remove the node from 'nodes'")
            return
        if location.promoted and not members[0].resource.is_promotable():
            todo(location.name, f"not imported: '{location.resource}' has no promoted role. Check 'nodes' of "
                 f"'{self.service}'")
            return
        nodes = location.nodes.intersection(self.all)
        scores = self.scores[members[0]]  # the score of a group counts once
        for node in nodes:
            scores[node] = sum_of((scores[node], location.score))
        if not location.promoted:
            for part in members:
                self.allowed[part] |= nodes

    def ban(self) -> None:
        """A resource does not run where its score is negative, or where its primaries do not run."""
        for part, scores in self.scores.items():
            self.allowed[part] -= {node for node in self.all if scores[node] < 0}
            unclear = {node for node in self.all if -INFINITY < scores[node] < 0 and (
                part.resource.is_promotable() or any(other[node] > 0 for other in self.scores.values()))}
            if unclear:
                todo(part.resource.name, f"the negative score on {self.names(unclear)} is imported as a ban, "
                     f"but other scores may have outweighed it. Check 'nodes' of '{self.service}'")
        for _ in self.parts:
            for part in self.parts:
                for primary in part.primaries:
                    self.allowed[part] &= self.allowed[primary]

    def choose_nodes(self) -> List[int]:
        """All nodes on which Pacemaker ran any of the service, so that no failover is lost. A promoted disk
        alone is no service."""
        users = [part for part in self.parts if part.type != "drbd"] or self.parts
        nodes = {node for part in users for node in self.allowed[part]}
        partial = {node for part in self.parts for node in nodes - self.allowed[part]}
        for part in self.parts:
            banned = nodes - self.allowed[part]
            if banned:
                todo(part.resource.name, f"the resource may not run on {self.names(banned)}, where Pacemaker "
                     f"ran the rest of '{self.service}' without it. zcsmgr runs the whole stack there. "
                     "Remove the node from 'nodes', or the resource from the stack")
            instances = self.pacemaker.meta(part.resource, "clone-max", score_of)
            is_too_few = instances is not None and instances < len(nodes)
            if part.resource.is_promotable() and is_too_few and not part.is_stacked:
                todo(part.resource.name, f"clone-max is {instances}, but '{self.service}' has {len(nodes)} "
                     "nodes. Remove the nodes without a replica from 'nodes'")
        unclear = [self.leads(*pair) for pair in combinations(nodes - partial, 2) if not self.adds_up(*pair)]
        if unclear:
            names = quoted(part.resource.name for part in unclear[0])
            why = (f"the location scores of {names} conflict" if is_conflict(unclear[0]) else
                   f"zcsmgr applies the location score of {names} to the whole service, which Pacemaker may "
                   "not have done")
            todo(self.service, f"{why}. Check the order of 'nodes', and 'failback'")
        return sorted(nodes, key=lambda node: (node in partial, -self.totals[node], node))

    def leads(self, one: int, other: int) -> Dict[Part, int]:
        """By how much each resource prefers the one node to the other, if it has a preference."""
        return {part: scores[one] - scores[other] for part, scores in self.scores.items()
                if scores[one] != scores[other]}

    def adds_up(self, one: int, other: int) -> bool:
        """Whether the sum of the scores tells which of two nodes Pacemaker chose."""
        leads = self.leads(one, other)
        if not leads:
            return True
        disks = {part for part in self.parts if part.resource.is_promotable()}
        # Resources that follow no other are placed one by one, and may end up on different nodes.
        independent = [part for part in self.parts if not part.primaries and part not in disks]
        # A promotion follows the scores of its direct dependents only, and counts their stickiness again for
        # each instance.
        is_indirect = any(part not in disks and part.primaries and not part.primaries & disks
                          for part in leads)
        is_close = self.stickiness < abs(sum(leads.values())) <= self.stickiness * (len(self.all) + 1)
        return not (is_conflict(leads) or len(independent) > 1
                    or disks and is_indirect or disks.intersection(leads) and is_close)

    def has_failback(self) -> bool:
        if self.stickiness < 0:
            todo(self.service, "negative resource-stickiness is not supported. The service stays on its node "
                 "unless you set failback = true")
            return False
        staying = {node for node in self.nodes[1:]
                   if self.totals[self.nodes[0]] <= sum_of((self.totals[node], self.stickiness))}
        if 0 < len(staying) < len(self.nodes) - 1:
            todo(self.service, "Pacemaker moved the service back to its preferred node from some nodes, but "
                 f"not from {self.names(staying)}. zcsmgr does so from all nodes or none: set "
                 "failback = true if it should")
        return len(self.nodes) > 1 and not staying

    def follows(self, score: int) -> bool:
        """Whether this score outweighs stickiness and the preference for a node."""
        totals = [self.totals[node] for node in self.nodes] or [0]
        return score >= INFINITY or score > self.stickiness + max(totals) - min(totals)

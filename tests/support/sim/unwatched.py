# SPDX-License-Identifier: GPL-2.0-or-later
"""Cases for tests/sim/procedures in which the snapshot is taken while DRBD replicates unwatched: a daemon is
dead or was stopped in maintenance, or a state file cannot be written."""

import itertools
from typing import NamedTuple, Tuple

from support.sim import manual
from support.sim.manual import BOOT, NODES, Pair
from support.sim.setups import Setup


class Fault(NamedTuple):
    name: str
    nodes: Tuple[int, ...]
    begin: Tuple[str, ...]
    has_daemon: bool = False

    def repair(self, node):
        if node not in self.nodes:
            return ()
        if self.has_daemon:
            return (f"store-fails {node} off",)
        return (f"config {node} 1", f"start-daemon {node}")


def _die(*nodes):
    """A restart with a typing error in zcsmgr.conf."""
    return tuple(line for node in nodes for line in (f"config {node} 0", f"detach {node}"))


# Outside of maintenance, an active node without a daemon would be fenced.
MAINTENANCE = ("maintenance mail on", "run 10s")
FAULTS = (
    Fault("dead-2", (2,), _die(2)),
    Fault("dead-2-while-stopped", (2,), ("stop mail", "run 30s", *_die(2))),
    Fault("dead-1", (1,), (*MAINTENANCE, *_die(1))),
    Fault("dead-both", NODES, (*MAINTENANCE, *_die(*NODES))),
    Fault("stopped-1", (1,), (*MAINTENANCE, "stop-daemon 1")),
    Fault("stopped-both", NODES, (*MAINTENANCE, "stop-daemon 1", "run 10s", "stop-daemon 2")),
    *(Fault(f"unwritable-{node}", (node,), (f"store-fails {node} on",), has_daemon=True) for node in NODES),
)
EARLY, LATE = "15s", "4m"  # the snapshot: before a floor is due, and after it
# What happens to the peer: its fault ends before or after the node is back, or it reboots.
REPAIRED_BEFORE, REPAIRED_AFTER, REBOOTED = "repaired-before", "repaired-after", "rebooted"


class Case(NamedTuple):
    fault: Fault
    delay: str
    node: int
    has_memory: bool
    peer_is: str
    installation: str
    drbd: int
    seed: int

    group = "with an unwatched rollback"

    @property
    def name(self):
        return (f"{self.installation}/drbd{self.drbd}/{self.fault.name},{self.delay},"
                f"SNAPSHOT-{self.node}{'-memory' * self.has_memory},peer-{self.peer_is}")

    def is_beyond_promises(self):
        """The limits of docs/virtual-machines.md: DRBD connects without a daemon, or the peer forgets."""
        if 3 - self.node not in self.fault.nodes:
            return False
        is_own_fault_too = self.node in self.fault.nodes
        if self.peer_is == REBOOTED:
            return is_own_fault_too or self.delay == EARLY
        return is_own_fault_too and self.has_memory and self.peer_is == REPAIRED_AFTER

    def lines(self):
        setup, peer = Setup(self.installation, platform="vm"), 3 - self.node
        yield from (*setup.cluster(), "drbd stonith" + " 9" * (self.drbd == 9), f"seed {self.seed}")
        yield from (*setup.machines(), "boot all", "until 5m active mail 1", "run 30s", *self.fault.begin)
        yield from (f"run {self.delay}", f"snapshot {self.node}", "run 10s", "start mail", "run 4m")
        yield f"outage {self.node}"
        if self.peer_is == REBOOTED:
            yield from (f"crash {peer}", f"boot {peer}")
        if self.peer_is != REPAIRED_AFTER:
            yield from self.fault.repair(peer)
        yield from (BOOT, f"boot {self.node}", *manual.roll_back(self.node, self.has_memory), "run 100s")
        for node in NODES:
            yield from self.fault.repair(node)
        yield from (BOOT, *manual.finish(Pair()), *manual.FINAL_MOVE)


def cases(installations, salt):
    for values in itertools.product(FAULTS, (EARLY, LATE), NODES, (False, True),
                                    (REPAIRED_BEFORE, REPAIRED_AFTER, REBOOTED), installations, (8, 9)):
        case = Case(*values, seed=salt)
        if not case.is_beyond_promises():
            yield case

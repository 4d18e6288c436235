# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's procedures as statements of a scenario. One that leaves a lasting state, such as a stopped
daemon, is split into two steps, so that other procedures can come between them."""

import functools
from typing import NamedTuple, Tuple

from support.sim import faults
from support.sim.setups import newest_protocol

NODES = (1, 2)
# The numbers of each node's snapshots that the procedures go back to.
QUIET, NIGHTLY = 1, 2  # taken while the service was stopped, and while it ran
BOOT = "run 60s"  # until the daemon of a virtual machine has started, and has met its peer
SETTLE = "run 90s"  # for more writes than DRBD's activity log covers, and for more than 20 s of contact
UPGRADED_FROM = 8  # the first protocol that detects rollbacks
PATIENCE_S = 200  # longer than every lease
FINAL_MOVE = ("run 20s", "move mail", "until 2m answer done", "until 1m writable mail", "expect in-sync mail")


class Pair(NamedTuple):
    """What the administrator has left unfinished."""
    nodes: Tuple[str, str] = ("up", "up")  # or "stopped" (zcsmgr), "off", "given-up"
    standby: int = 0  # the node in standby mode
    is_stopped: bool = False
    in_maintenance: bool = False

    def of(self, node):
        return self.nodes[node - 1]

    def having(self, node, state):
        return self._replace(nodes=tuple(state if other == node else self.of(other) for other in NODES))

    @property
    def is_whole(self):
        return self.nodes == ("up", "up")


class Step(NamedTuple):
    name: str
    statements: Tuple[str, ...]
    after: Pair
    needs: int = 0  # the number of the backups that it goes back to


def backups(number):
    """Takes the snapshots of both nodes that have this number."""
    take = [f"snapshot {node} {number}" for node in NODES]
    if number == QUIET:
        return ("stop mail", "run 30s", *take, "run 1s", "start mail", SETTLE)
    return (*take, SETTLE)


def roll_back(node, has_memory):
    if has_memory:
        return (f"rollback-memory {node}", "run 5s", f"thaw {node}")
    return (f"rollback {node}", f"boot {node}")


def resync(pair):
    """After a rollback or restore. The replicas can connect only if both daemons are running."""
    return (f"follow-advice {PATIENCE_S}s in-sync mail",) if pair.is_whole else ()


def upgrade_of(node):
    return f"detach {node} {newest_protocol()}"


def upgrade():
    """Only a first step, for a pair that begins with UPGRADED_FROM."""
    return Step("upgrade", (upgrade_of(2), "run 10s", upgrade_of(1)), Pair())


def _commands(pair):
    if pair.is_whole and not (pair.is_stopped or pair.in_maintenance or pair.standby):
        yield Step("move", ("move mail",), pair)
        yield from (Step(f"standby-{node}", (f"standby {node}",), pair._replace(standby=node))
                    for node in NODES)
    if pair.standby:
        yield Step("online", (f"online {pair.standby}",), pair._replace(standby=0))
    if pair.in_maintenance:
        yield Step("maintenance-off", ("maintenance mail off",), pair._replace(in_maintenance=False))
        return
    yield Step("maintenance-on", ("maintenance mail on",), pair._replace(in_maintenance=True))
    verb = "start" if pair.is_stopped else "stop"
    yield Step(verb, (f"{verb} mail",), pair._replace(is_stopped=not pair.is_stopped))


def _of_node(pair, node):
    up = pair.having(node, "up")
    if pair.of(node) == "up":
        yield Step(f"stop-zcsmgr-{node}", (f"stop-daemon {node}",), pair.having(node, "stopped"))
        yield Step(f"reboot-{node}", (f"reboot {node}", BOOT), pair)
        yield Step(f"shut-down-{node}", faults.shutdown(node), pair.having(node, "off"))
    elif pair.of(node) == "stopped":
        yield Step(f"start-zcsmgr-{node}", (f"start-daemon {node}",), up)
    elif pair.of(node) == "off":
        yield Step(f"boot-{node}", (f"boot {node}", BOOT), up)
    elif pair.of(3 - node) == "up":
        yield Step(f"return-{node}", (f"store-lost {node}", f"boot {node}", BOOT, *resync(up)), up)
        yield Step(f"return-with-state-{node}", (f"boot {node}", BOOT, *resync(up)), up)


def _restores(pair, node):
    peer = 3 - node
    if "given-up" not in pair.nodes:
        yield Step(f"restore-system-{node}",
                   (*faults.shutdown(node), f"restore-system {node} {NIGHTLY}", f"boot {node}", BOOT,
                    *resync(pair.having(node, "up"))), pair.having(node, "up"), NIGHTLY)
        yield Step(f"lose-both-restore-{node}",
                   (f"outage {peer}", f"rollback {node} {NIGHTLY}", f"boot {node}", BOOT,
                    f"accept-loss {peer}"),
                   Pair().having(peer, "given-up"), NIGHTLY)
    if pair.of(peer) == "up" and not (pair.is_stopped or pair.in_maintenance or pair.standby == peer):
        # The peer must serve.
        yield Step(f"replace-{node}",
                   (*faults.shutdown(node), f"outage {node}",
                    f"follow-advice {PATIENCE_S}s active mail {peer}",
                    f"follow-advice {PATIENCE_S}s writable mail", f"replace-node {node}", f"boot {node}",
                    BOOT, f"online {node}"),
                   Pair())


def _of_both(pair):
    if "up" in pair.nodes:
        yield Step("restart-zcsmgr", ("detach 2", "run 10s", "detach 1"), pair)
    if pair.is_whole:
        yield Step("shut-down-site", (*faults.shutdown(2), *faults.shutdown(1), "run 60s", "boot all", BOOT),
                   pair)
    if "given-up" not in pair.nodes:
        yield Step("roll-back-both",
                   ("crash 1", "crash 2", f"rollback 1 {QUIET}", f"rollback 2 {QUIET}", "boot all", BOOT,
                    "start mail"), Pair(), QUIET)


def _steps_from(pair):
    if "up" in pair.nodes:
        yield from _commands(pair)
    for node in NODES:
        yield from _of_node(pair, node)
        yield from _restores(pair, node)
    yield from _of_both(pair)


@functools.lru_cache(maxsize=None)
def steps_from(pair):
    """The steps that an administrator can take next, by name."""
    return {step.name: step for step in _steps_from(pair)}


def finish(pair):
    """Ends what is unfinished. A node whose replica was given up returns last."""
    for node in sorted(NODES, key=lambda node: pair.of(node) == "given-up"):
        if pair.of(node) == "stopped":
            yield f"start-daemon {node}"
        elif pair.of(node) != "up":
            yield from (f"boot {node}", BOOT)
    # A rollback can bring any earlier request back.
    for command in ("online 1", "online 2", "maintenance mail off", "start mail"):
        yield from ("run 2s", command)
    yield from (*resync(Pair()), f"follow-advice {PATIENCE_S}s writable mail")

# SPDX-License-Identifier: GPL-2.0-or-later
"""Another zcsmgr.conf for a single test, so that the test needs no cluster of its own."""

import contextlib
from typing import Iterator

from support.lab.cluster import NAMES, Cluster


def distribute(lab: Cluster, text: str) -> None:
    """Writes zcsmgr.conf on all nodes, without a reload."""
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)


def exchange_heartbeats(lab: Cluster) -> None:
    """After a reload, a move or a join, a node is unsure of its rank in a fence race, and waits two
    or three fencing delays, until the peer's next heartbeat. A command returns only after that
    heartbeat, and `online` changes nothing."""
    for node in lab.nodes:
        lab.zcsmgr(node, "online", NAMES[node - 1])


def reload_with(lab: Cluster, text: str) -> None:
    """Puts `text` into effect as zcsmgr.conf on all nodes."""
    distribute(lab, text)
    lab.zcsmgr(1, "reload")
    exchange_heartbeats(lab)


@contextlib.contextmanager
def reloaded(lab: Cluster, text: str) -> Iterator[None]:
    """`text` is in force during the block. Afterwards all nodes are up, with the lab's own file."""
    distribute(lab, text)
    try:
        lab.zcsmgr(1, "reload")
        exchange_heartbeats(lab)
        yield
    finally:
        lab.restore()
        lab.wait_settled()
        distribute(lab, lab.zcsmgr_conf())
        lab.zcsmgr(1, "reload")

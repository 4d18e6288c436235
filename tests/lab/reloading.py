# SPDX-License-Identifier: GPL-2.0-or-later
"""Another zcsmgr.conf for a single test, so that the test needs no cluster of its own."""

import contextlib
from typing import Iterator

from cluster import Cluster


def distribute(lab: Cluster, text: str) -> None:
    """Writes zcsmgr.conf on all nodes, without a reload."""
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)


@contextlib.contextmanager
def reloaded(lab: Cluster, text: str) -> Iterator[None]:
    """`text` is in force during the block. Afterwards all nodes are up, with the lab's own file."""
    distribute(lab, text)
    try:
        lab.zcsmgr(1, "reload")
        yield
    finally:
        lab.restore()
        lab.wait_settled()
        distribute(lab, lab.zcsmgr_conf())
        lab.zcsmgr(1, "reload")

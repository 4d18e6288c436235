# SPDX-License-Identifier: GPL-2.0-or-later
"""A slow replication link below a burst of writes, for the lab and for virtual machines."""

import contextlib
from typing import Iterator

from support.lab.cluster import NAMES, Cluster

FILLER = "/opt/zimbra/store/filler"


@contextlib.contextmanager
def slow_link(lab: Cluster, active: int, rate: str) -> Iterator[None]:
    """Limits the link towards the standby, and writes more than it can carry in minutes."""
    port = f"disk{3 - active}"
    lab._switch("tc", "qdisc", "add", "dev", port, "root", "tbf", "rate", rate, "burst", "16k",
                "latency", "100ms")
    try:
        lab.exec(active, "sh", "-c", f"setsid dd if=/dev/zero of={FILLER} bs=1M count=50 conv=fsync "
                 "</dev/null >/dev/null 2>&1 &")
        yield
    finally:
        lab._switch("tc", "qdisc", "del", "dev", port, "root")
    lab.exec(active, "rm", FILLER)


def names_standby(lab: Cluster, node: int, standby: int) -> bool:
    """Whether `status` and `why` on the node both blame the standby."""
    text = f"writes wait for {NAMES[standby - 1]}"
    why = lab.zcsmgr(node, "why", "zimbra", check=False).stdout
    return lab.is_told(node, text) and text in " ".join(why.split())

# SPDX-License-Identifier: GPL-2.0-or-later
"""Waits for the status to follow a setting that can lose data, without a `zcsmgr check`."""

import os
import time

from support.lab.cgroups import read
from support.lab.cluster import Cluster
from support.waiting import until

PROMISED_S = 10


def wait_shown(lab: Cluster, text: str) -> None:
    until(f"all nodes show '{text}'", lambda: all(lab.is_told(node, text) for node in lab.nodes),
          PROMISED_S, 0.2)
    assert all(lab.zcsmgr(node, "status", check=False).returncode == 1 for node in lab.nodes)


def wait_ok(lab: Cluster) -> None:
    until("the status is OK on all nodes", lambda: all(
        lab.zcsmgr(node, "status", check=False).returncode == 0 for node in lab.nodes), PROMISED_S, 0.2)


def reaped(lab: Cluster) -> list[str]:
    """The page faults of each daemon's children that have ended. Every child adds to them."""
    return [read(os.path.join("/proc", str(lab.pids(node, "zcsmgrd")[0]), "stat")).rpartition(")")[2]
            .split()[8] for node in lab.nodes]


def wait_idle(lab: Cluster, seconds: float) -> None:
    """Until no daemon has run a child for that long."""
    last, since = reaped(lab), time.monotonic()

    def is_idle() -> bool:
        nonlocal last, since
        if reaped(lab) != last:
            last, since = reaped(lab), time.monotonic()
        return time.monotonic() > since + seconds

    until(f"the daemons fork nothing for {seconds} s", is_idle, 3 * seconds + PROMISED_S, 0.2)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes the lab's switch."""

from support.lab.cluster import Cluster, run


def switch(lab: Cluster, *arguments: str) -> None:
    """At the switch of the clients' network."""
    run(["nsenter", f"--net=/proc/{lab.holder('switch')}/ns/net", "ip", "link", "set", *arguments])

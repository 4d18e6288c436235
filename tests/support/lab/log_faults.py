# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults of a node's logging. Each lasts for a `with` block, or until the node loses power."""

import contextlib
import signal
from collections.abc import Iterator

from support.lab.cluster import NAMES, Cluster

# Each sender has a buffer of its own, so the queue is full only when a new socket cannot send.
FILL_SYSLOG = """import socket
while True:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as sender:
        try:
            sender.sendto(b"filler", "/dev/log")
        except BlockingIOError:
            break
"""


@contextlib.contextmanager
def stalled_logger(lab: Cluster, node: int, program: str) -> Iterator[None]:
    """The program that reads /dev/log has been stalled for so long that every syslog() blocks."""
    boot = lab.init_pid(node)
    lab.kill(node, program, signal.SIGSTOP)
    lab.exec(node, "python3", "-ISc", FILL_SYSLOG)
    try:
        yield
    finally:
        if lab.init_pid(node) == boot:
            lab.kill(node, program, signal.SIGCONT)


@contextlib.contextmanager
def full_var_log(lab: Cluster, node: int) -> Iterator[None]:
    """/var/log must be a small tmpfs."""
    assert lab.exec(node, "stat", "--file-system", "--format=%T", "/var/log").stdout == "tmpfs\n"
    assert "No space left" in lab.exec(node, "cp", "/dev/zero", "/var/log/filler", check=False).stderr
    try:
        yield
    finally:
        if lab.is_on(node):
            lab.exec(node, "rm", "-f", "/var/log/filler")


def reported_log(lab: Cluster, node: int) -> str:
    """The node's log, as `zcsmgr report` collects it."""
    script = ('cd "$(mktemp -d)"; zcsmgr report --yes >&2; '
              f"tar -xOf ./*.tar.gz --wildcards '*/{NAMES[node - 1]}/log.txt'")
    return lab.exec(node, "sh", "-c", script).stdout

# SPDX-License-Identifier: GPL-2.0-or-later
"""Stops and restarts a node's daemon, and changes its files."""

import pytest

from support.lab.cluster import read
from support.waiting import until

FILE = ("etc", "upper", "zcsmgr", "zcsmgr.conf")


@pytest.fixture
def file(lab):
    """The file's text; it is what it was again afterwards, everywhere."""
    text = read(lab.node_path(1, *FILE))
    yield text
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)
    lab.zcsmgr(1, "reload", check=False)
    restart(lab, 2)


def restart(lab, node):
    lab.kill(node, "zcsmgrd")
    lab.wait_back(node)


def restart_daemon(lab, node):
    old = set(lab.kill(node, "zcsmgrd"))
    lab.until("zcsmgrd has ended", lambda: not old & set(lab.pids(node, "zcsmgrd")))


def stop_daemon(lab, node):
    lab.exec(node, "touch", "/run/lab/no-restart")
    lab.kill(node, "zcsmgrd")


def start_daemon(lab, node):
    lab.exec(node, "rm", "/run/lab/no-restart")
    until("the daemon is back", lambda: lab.status(node) and lab.status(node)["settled"])

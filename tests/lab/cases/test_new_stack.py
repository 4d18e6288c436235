# SPDX-License-Identifier: GPL-2.0-or-later
"""What runs on the standby before a move is restarted; what the operator starts on a stack is kept."""

import pytest

from support.lab.cluster import Cluster
from support.lab.daemons import file, restart  # noqa: F401

# Its server keeps a file open in the service's directory.
AGENT = """#!/bin/sh
runs() { kill -0 "$(cat /run/writer.pid)"; } 2>/dev/null
case $1 in
start)
    runs && exit 0
    sleep 1000 >>/opt/zimbra/writer.db 2>&1 </dev/null &
    echo $! >/run/writer.pid ;;
stop) runs && kill "$(cat /run/writer.pid)"; rm -f /run/writer.pid ;;
monitor) runs || exit 7 ;;
esac
"""
PATH = "/usr/lib/ocf/resource.d/lab/writer"
WRITER = """{ type = "ocf"; name = "writer"; agent = "lab:writer"; start_timeout = 15; stop_timeout = 15; },
    { type = "zimbra";"""


@pytest.fixture
def writer(lab, file):  # noqa: F811
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.exec(node, "sh", "-ec", 'mkdir -p /usr/lib/ocf; mount -t tmpfs none /usr/lib/ocf; '
                 'mkdir -p "${0%/*}"; printf %s "$1" >"$0"; chmod 755 "$0"', PATH, AGENT)
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace('{ type = "zimbra";', WRITER))
    lab.zcsmgr(1, "reload")
    yield
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.exec(node, "sh", "-c", "umount -l /usr/lib/ocf; rm -f /opt/zimbra/writer.db")


def pid_of_writer(lab: Cluster, node: int) -> int:
    return int(lab.exec(node, "cat", "/run/writer.pid").stdout)


def test_an_agent_that_says_already_running_is_restarted_on_a_new_stack_only(lab, writer):  # noqa: ARG001
    lab.zcsmgr(1, "start", "zimbra", "--until", "address")
    lab.exec(1, PATH, "start")
    operators = pid_of_writer(lab, 1)
    lab.zcsmgr(1, "start", "zimbra")
    lab.wait_active(1)
    assert pid_of_writer(lab, 1) == operators

    lab.exec(2, PATH, "start")
    leftover = pid_of_writer(lab, 2)
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.wait_active(2)
    ours = pid_of_writer(lab, 2)
    assert ours != leftover
    lab.exec(2, "test", f"/proc/{ours}/fd/1", "-ef", "/opt/zimbra/writer.db")

    restart(lab, 2)
    lab.wait_active(2)
    assert pid_of_writer(lab, 2) == ours


def test_a_zimbra_process_on_the_standby_does_not_survive_a_move(lab):
    lab.exec(2, "sh", "-ec", "cd /opt/zimbra; setpriv --reuid zimbra --clear-groups setsid -f "
             "tail -f /dev/null >/dev/null 2>&1 </dev/null")
    lab.until("it runs", lambda: lab.pids(2, "tail"))
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.wait_active(2)
    assert not lab.pids(2, "tail")

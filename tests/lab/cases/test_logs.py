# SPDX-License-Identifier: GPL-2.0-or-later
"""On nodes without systemd, broken logging costs log lines and nothing else. The faults come together:
syslog is stalled, nobody reads the daemon's standard error, and /var/log, with Corosync's log, is full."""

import contextlib
import json
import os
import re
import signal
from collections.abc import Iterator

import pytest

from support.lab import shipped
from support.lab.cluster import NAMES, Cluster, write
from support.lab.log_faults import full_var_log, reported_log, stalled_logger
from support.lab.witness import Witness
from support.waiting import until

LAB = {**shipped.RECOMMENDED, "board_s": 0.2}
BOOT = """#!/bin/bash -e
mount -t tmpfs -o size=2M tmpfs /var/log
mkdir /var/log/corosync
exec -a syslog_lab /usr/bin/python3 "$(command -v syslog_lab)" "$1/zcsmgrd.log"
"""
# The helper program copies an agent's output to the daemon's standard error.
AGENT = """#!/bin/sh
echo "the agent was called"
case $1 in
start) touch /run/chatty ;;
stop) rm -f /run/chatty ;;
monitor) [ -e /run/chatty ] || exit 7 ;;
esac
"""
LOST = r"log lines lost: [1-9]"


class Logged(Cluster):
    def corosync_conf(self) -> str:
        """With the shipped logging, and the settings that its comment gives for nodes without systemd."""
        logging = (shipped.CONF / "corosync.conf").read_text(encoding="utf-8").partition("\nlogging {")[2]
        more = "".join(f"\n\t{setting}" for setting in re.findall(r"`(\w+: \S+)`", logging))
        return super().corosync_conf().partition("logging {")[0] + "logging {" + more + logging

    def zimbra_resource(self) -> str:
        return super().zimbra_resource() + ',\n{ type = "ocf"; name = "chatty"; agent = "lab:chatty"; }'

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        os.mkfifo(self.node_path(node, "zcsmgrd.log"))
        write(self.node_path(node, "rc.local"), BOOT, 0o755)
        self.add_agent(node, "lab:chatty", AGENT)


@pytest.fixture(scope="module")
def kind() -> type[Logged]:
    return Logged


@contextlib.contextmanager
def broken_logging(lab: Cluster, node: int) -> Iterator[None]:
    with stalled_logger(lab, node, "syslog_lab"), full_var_log(lab, node):
        fifo = os.open(lab.node_path(node, "zcsmgrd.log"), os.O_WRONLY | os.O_NONBLOCK)
        with contextlib.suppress(BlockingIOError):
            while True:
                os.write(fifo, b"\n")
        os.close(fifo)
        yield


def log(lab: Cluster, node: int, name: str) -> str:
    return lab.exec(node, "cat", f"/var/log/{name}").stdout


def test_the_daemon_counts_lost_lines_and_can_be_restarted(lab: Cluster, active: int) -> None:
    before = lab.suite(active)
    with broken_logging(lab, active):
        lab.kill(active, "zcsmgrd", signal.SIGUSR2)  # the debug log overflows the queue for syslog
        lab.exec(active, "sh", "-ec", "for i in $(seq 200); do zcsmgr cleanup zimbra; done")
    until("syslog has the count", lambda: re.search(LOST, log(lab, active, "syslog")))
    lab.kill(active, "zcsmgrd", signal.SIGUSR2)
    until("standard error has the count", lambda: re.search(LOST, log(lab, active, "stderr")))

    with broken_logging(lab, active):
        lab.kill(active, "zcsmgrd", signal.SIGUSR1)
        lab.start_daemon(active)
        lab.wait_back(active)
        lab.wait_active(active)
    assert lab.suite(active) == before


def test_the_service_moves(lab: Cluster, active: int, passive: int, mail: Witness) -> None:
    boots = [lab.init_pid(node) for node in lab.nodes]
    with broken_logging(lab, active), broken_logging(lab, passive):
        lab.zcsmgr(active, "move", "zimbra")
        lab.wait_active(passive)
        mail.flows()
    assert [lab.init_pid(node) for node in lab.nodes] == boots


def test_the_active_node_outlives_the_standby(lab: Cluster, active: int, passive: int, mail: Witness) -> None:
    before = lab.suite(active)
    with broken_logging(lab, active):
        lab.crash(passive)
        until("DRBD's handler has its answer", lambda: lab.news(active, "FENCE_PEER_ANSWERED"))
        until("the handler has exited", lambda: not lab.pids(active, "zcsmgr"), 5)
        mail.flows()
    assert lab.suite(active) == before

    lab.exec(active, "DRBD_RESOURCE=unknown", "zcsmgr", "drbd-fence-peer", check=False)
    line = r"<29>.* zcsmgr drbd-fence-peer\[\d+\]: unknown: DRBD fence-peer handler returned"
    until("the handler logs again", lambda: re.search(line, log(lab, active, "syslog")))
    assert "[QUORUM]" in reported_log(lab, active)


@pytest.mark.parametrize("setting", ["to_syslog: yes", ""], ids=["as-in-0.5.0", "by-default"])
def test_check_names_a_corosync_that_logs_to_syslog(lab: Cluster, setting: str) -> None:
    """It is a note: after an upgrade, `check` must exit as it did before."""
    def findings_with(text: str) -> list[str]:
        for node in lab.nodes:
            lab.put(node, "/etc/corosync/corosync.conf", text)
        lab.exec(1, "corosync-cfgtool", "-R")
        findings = json.loads(lab.zcsmgr(1, "check", "--json", check=False).stdout)
        return [one["finding"] for one in findings
                if "Corosync logs to syslog" in one["text"] and one["node"] == NAMES[0]]

    try:
        assert findings_with(lab.corosync_conf().replace("to_syslog: no", setting)) == ["ok"]
    finally:
        assert findings_with(lab.corosync_conf()) == []

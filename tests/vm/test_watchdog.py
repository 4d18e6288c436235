# SPDX-License-Identifier: GPL-2.0-or-later
"""Two machines with watchdogs and a quorum device, instead of fence agents: a node that holds the
service and loses the majority, or stands still, is gone before the other one takes over.

Corosync and the device have their default times. With ZCSMGR_ROUNDS=20 each loss comes 20 times, and
the device has short times, as a round takes some minutes."""

import contextlib
import itertools
import json
import os
import signal
import socket
import time

import pytest

from support.lab.stage import reset
from support.vm import guest_agent

ROUNDS = range(int(os.environ.get("ZCSMGR_ROUNDS", "1")))
SHORT = len(ROUNDS) > 1
LEASE_S = 16 if SHORT else 40  # as in zcsmgr.conf
DECISION_S = itertools.cycle((15, 0, 25, 5, 20, 10))  # of up to 30 s, the default of sync_timeout


def configure(lab, mode):
    """How it is decided who goes on, from now on."""
    lab.zcsmgr(1, "stop", "zimbra")
    lab.options["mode"] = mode
    lab.options["short"] = SHORT
    more = ["corosync-qdevice"] if mode == "third-vote" else []
    for node in lab.nodes:
        lab.exec(node, "systemctl", "stop", "zcsmgr", "corosync-qdevice", "corosync", timeout=180)
        lab.put(node, "/etc/corosync/corosync.conf", lab.corosync_conf())
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", lab.zcsmgr_conf())
        lab.exec(node, "systemctl", "enable" if more else "disable", "corosync-qdevice")
    for node in lab.nodes:
        lab.exec(node, "systemctl", "start", "corosync", *more, "zcsmgr", timeout=180)


@pytest.fixture(scope="module")
def built(built):
    before = built.options["mode"]
    built.start_qnetd()
    reset(built, home=False)
    configure(built, "third-vote")
    yield built
    built.restore()
    built.wait_settled()
    configure(built, before)
    built.stop_qnetd()


# ---- what happens to the active node ------------------------------------------------------------


def daemon_stands_still(lab, node):
    lab.kill(node, "zcsmgrd", signal.SIGSTOP)


def corosync_stands_still(lab, node):
    lab.kill(node, "corosync", signal.SIGSTOP)


def memory_is_full(lab, node):
    """All that the machine has, taken by a process that the kernel ends last."""
    lab.start(node, "choom", "-n", "-1000", "--", "python3", "-c",
              "kept = []\nwhile True: kept.append(bytearray(b'x') * 2**20)")


def links_are_cut(lab, node):
    lab.unplug(node, *lab.ALL_BRIDGES)


def vote_is_cut_first(lab, node):
    """Two of three votes are left, and nobody notices."""
    lab.unplug(node, "power")
    time.sleep(LEASE_S + 5)
    lab.unplug(node)


def vote_is_cut_last(lab, node):
    """While the device decides between the two nodes, or after it has chosen this one."""
    lab.cut("lan", "disk")
    time.sleep(next(DECISION_S))
    links_are_cut(lab, node)


def links_are_cut_after_the_device_was_restarted(lab, node):
    lab.stop_qnetd()
    lab.start_qnetd()
    links_are_cut(lab, node)


FAULTS = (daemon_stands_still, corosync_stands_still, memory_is_full, links_are_cut,
          vote_is_cut_first, vote_is_cut_last, links_are_cut_after_the_device_was_restarted)


# ---- what is seen -------------------------------------------------------------------------------


def votes(lab, node):
    """How many corosync counts there."""
    text = lab.exec(node, "corosync-quorumtool", "-s", check=False).stdout
    return next((int(line.split()[2]) for line in text.splitlines()
                 if line.startswith("Total votes:")), 0)


def wait_votes(lab, number):
    lab.until(f"every node counts {number} votes",
              lambda: all(votes(lab, node) == number for node in lab.nodes), 40, 0.2)


@contextlib.contextmanager
def stays_off(lab, node):
    """The machine is off once it is reset: real ones take minutes to boot, longer than the others
    wait. It tells when that was, by this program's clock."""
    with socket.socket(socket.AF_UNIX) as events:
        events.settimeout(5)
        events.connect(lab.node_path(node, "events"))
        reader = guest_agent.lines(events)
        next(reader)
        for order in ({"execute": "qmp_capabilities"},
                      {"execute": "set-action", "arguments": {"reboot": "shutdown"}}):
            events.sendall(json.dumps(order).encode())
            assert json.loads(next(reader)) == {"return": {}}

        def when():
            event = next(one for one in map(json.loads, reader) if one["event"] == "SHUTDOWN")
            at = event["timestamp"]["seconds"] + event["timestamp"]["microseconds"] / 1e6
            return at - time.time() + time.monotonic()
        yield when


def wait_primary(lab, node):
    """When that was, and when the last look began that found it Secondary."""
    idle = time.monotonic()
    end = idle + 240
    while True:
        begin = time.monotonic()
        files = lab.observed(node)
        if any(" ro:Primary/" in text for path, text in files.items() if "drbd" in path):
            return begin, idle
        idle = begin
        if begin >= end:
            said = lab.zcsmgr(node, "history", "--since", "10m", check=False).stdout
            raise AssertionError(f"nobody has taken over:\n{said}")
        time.sleep(0.2)


def gone_before_taken_over(lab, mail, active, passive, fault):
    """After the fault the active node is reset, then the other one takes over, and it comes back."""
    wait_votes(lab, 3)
    boot = lab.boot_id(passive)
    with stays_off(lab, active) as when:
        fault(lab, active)
        begin = time.monotonic()
        promoted, idle = wait_primary(lab, passive)
        gone = when()
    lab.wait_active(passive)
    mail.flows()
    back = next(one["end"] for one in mail.tries() if one["acknowledged"] and one["end"] > promoted)
    print(f"\n{fault.__name__}: reset after {gone - begin:.1f} s, taken over after "
          f"{promoted - begin:.1f} s, mail again after {back - begin:.1f} s")
    assert begin < gone < idle
    lab.heal()
    lab.boot(active)
    lab.wait_back(active)
    assert lab.boot_id(passive) == boot


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
@pytest.mark.parametrize("number", ROUNDS)
def test_the_loser_is_gone_before_the_other_takes_over(lab, mail, active, passive, fault, number):
    gone_before_taken_over(lab, mail, active, passive, fault)


def test_nobody_waits_for_the_lease_of_a_node_that_is_back(lab, mail, active):
    """It says that it holds nothing, and one of them serves again."""
    boot = lab.boot_id(active)
    daemon_stands_still(lab, active)
    lab.until("it was reset", lambda: lab.boot_id(active) not in (boot, None), 60)
    lab.wait_holder()
    mail.flows()


def test_nobody_is_reset_when_the_nodes_lose_each_other(lab, mail, active):
    """The device decides for the one with the mail."""
    before, boots = lab.suite(active), [lab.boot_id(node) for node in lab.nodes]
    lab.cut("lan", "disk")
    time.sleep(2 * LEASE_S)
    mail.flows()
    lab.heal()
    lab.wait_settled()
    lab.wait_sync()
    assert lab.suite(active) == before
    assert [lab.boot_id(node) for node in lab.nodes] == boots

# SPDX-License-Identifier: GPL-2.0-or-later
"""Configures a third vote on the machines, and checks that a failed node is gone before the failover."""

import contextlib
import json
import os
import signal
import socket
import time

from support.vm import guest_agent

ROUNDS = range(int(os.environ.get("ZCSMGR_ROUNDS", "1")))
SHORT = len(ROUNDS) > 1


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


def daemon_stands_still(lab, node):
    lab.kill(node, "zcsmgrd", signal.SIGSTOP)


def links_are_cut(lab, node):
    lab.unplug(node, *lab.ALL_BRIDGES)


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

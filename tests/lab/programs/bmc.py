# SPDX-License-Identifier: GPL-2.0-or-later
"""The nodes' management boards: bmc.py DIRECTORY. One session a connection: a line "off NAME",
"on NAME" or "status NAME", answered by "accepted", "on", "off", "unknown" or "error TEXT".

They are as slow as real ones. A board has one session at a time. It accepts an order at once and
obeys some seconds later (`lab up --board-s`), even if the sender is dead by then; `status` tells
of the machine, not of the order. "NAME/left" and "NAME/right" are the switched sockets of the
node's two power supplies, which act at once: the node and its BMC have no power when both are off.

Files beside the socket make them misbehave: bmc-fail (they say no, only to the names that are in it
if there are any), bmc-slow (a session takes the seconds that are in it), bmc-hang (they say nothing
while it is there). While the switch that they hang on is off, see Cluster.network_off(), they say
nothing either. faults.py has the failures of a single BMC."""

import collections
import os
import random
import select
import socket
import sys
import threading
import time

from support.lab import cluster
from support.lab.faults import SESSION_S

SESSIONS = collections.defaultdict(threading.Lock)  # by what is switched
SESSION_TIMES = collections.defaultdict(lambda: random.Random(1))  # the same in every run
POWER = collections.defaultdict(threading.Lock)  # by node


def is_refused(lab, name):
    names = cluster.read(lab.path("bmc-fail"))
    return names is not None and (not names or name in names.split())


def says_nothing(lab, name):
    if "/" not in name and lab.bmc_is_silent(lab.number(name)):
        return True
    return any(os.path.exists(lab.path(fault)) for fault in ("bmc-hang", "network-off"))


def carry_out(lab, verb, name):
    """What was accepted, whoever still wants it."""
    machine, _, outlet = name.partition("/")
    node = lab.number(machine)
    with POWER[machine]:
        was_supplied = lab.is_supplied(node)
        if outlet:
            lab.set_fault(node, outlet, verb == "off")
        if verb == "off" and not (outlet and lab.is_supplied(node)):
            lab.crash(node)
        elif verb == "on" and lab.is_supplied(node) and not (outlet and was_supplied):
            lab.switch_on(node)
    print(f"{name} is {verb}", flush=True)


def answer(lab, verb, name):
    if is_refused(lab, name):
        return "error no contact with the power switch"
    machine, _, outlet = name.partition("/")
    node = lab.number(machine)
    if not outlet and lab.has_fault(node, "bmc-forgot"):
        return "unknown"
    if not outlet and lab.has_fault(node, "migrated"):
        if verb == "on":
            lab.set_fault(node, "second-copy")
        return "off" if verb == "status" else "accepted"
    if verb == "status":
        off = lab.has_fault(node, outlet) if outlet else not lab.has_power(node)
        return "off" if off else "on"
    if verb not in ("off", "on"):
        return f"error {verb}?"
    after_s = 0 if outlet else lab.options["board_s"]
    threading.Timer(after_s, carry_out, (lab, verb, name)).start()
    return "accepted"


def converse(lab, connection, verb, name):
    """The answer. Who ends before his session has begun has given no order."""
    with SESSIONS[name]:
        slow = cluster.read(lab.path("bmc-slow"))
        end = time.monotonic() + (float(slow) if slow else SESSION_TIMES[name].uniform(*SESSION_S))
        while says_nothing(lab, name) or time.monotonic() < end:
            if select.select([connection], [], [], 0.05)[0]:  # the agent has ended, or its node
                return "error nobody waits for an answer"
        return answer(lab, verb, name)


def serve(base, connection):
    with connection:
        connection.settimeout(10)
        try:
            line = connection.makefile("r", encoding="ascii").readline()
            said = converse(cluster.Cluster(base), connection, *line.split())
        except (OSError, TypeError, ValueError, cluster.LabError) as error:
            said = f"error {error}".replace("\n", " ")
        print(line.strip(), "->", said, flush=True)
        try:
            connection.sendall(f"{said}\n".encode())
        except OSError:
            pass


def main():
    base = sys.argv[1]
    server = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    server.bind(os.path.join(base, "bmc.sock"))
    server.listen(16)
    while True:
        connection, _ = server.accept()
        threading.Thread(target=serve, args=(base, connection), daemon=True).start()


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-2.0-or-later
"""The third machine, which runs corosync-qnetd. --undo leaves it alone: other clusters may use it."""
from functools import partial
from typing import List

from base.changes import wait
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.plan import Action, Step
from base.ssh import Remote
from node import network, systemd
from node.corosync import QNETD_PORT
from pair.spec import Pair

QNETD = "corosync-qnetd"  # the package, the program and the unit
INSTALL = {"apt-get": ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "-y",
                       "--no-install-recommends", QNETD],
           "dnf": ["dnf", "install", "-y", QNETD]}


def _connect(pair: Pair) -> Host:
    try:
        return Remote(pair.here, pair.spec.qdevice, pair.changes.console.interactive)
    except Interrupted:
        raise
    except Failure as failure:
        raise Refusal(f"no quorum server answers on {pair.spec.qdevice}, and it cannot be set up: {failure}")


def _server_actions(pair: Pair) -> List[Action]:
    host, command = _connect(pair), pair.changes.command
    install = next((argv for tool, argv in INSTALL.items() if host.which(tool)), None)
    if not host.exists("/run/systemd/system") or not install:
        raise Refusal(f"{host.name} lacks systemd, or apt and dnf. Install and start {QNETD} there yourself")
    return [command(host, install, lambda: host.which(QNETD)),
            # The server does not start without its certificates, even if no client uses TLS.
            command(host, [f"{QNETD}-certutil", "-i"],
                    lambda: host.matches("/etc/corosync/qnetd/nssdb/cert*.db")),
            command(host, ["systemctl", "enable", "--now", QNETD], lambda: all(systemd.look(host, QNETD)))]


def _actions(pair: Pair) -> List[Action]:
    address = pair.spec.qdevice_address
    if not address or address in [pair.spec.vip, *(own.ip for host in pair.hosts
                                                   for own in network.addresses(host))]:
        raise Refusal(f"{pair.spec.qdevice} is unknown, or one of the nodes. Give --qdevice the address of a "
                      "third machine")
    waits = [wait(host, f"the quorum server at {address}",
                  partial(network.reaches, host, address, QNETD_PORT),
                  f"Allow TCP port {QNETD_PORT} on that machine") for host in pair.hosts]
    return waits if waits[0].is_done() else _server_actions(pair) + waits


def step(pair: Pair) -> Step:
    """Logs in only if no server answers yet."""
    actions: List[Action] = []
    with pair.review.collecting("qdevice"):
        actions += _actions(pair) if pair.spec.qdevice else []
    return Step("Set up the quorum device's host", actions)

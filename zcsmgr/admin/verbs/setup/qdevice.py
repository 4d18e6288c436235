# SPDX-License-Identifier: GPL-2.0-or-later
"""The third machine, which runs corosync-qnetd. --undo leaves it alone: other clusters may use it."""
import re
from functools import partial
from typing import List

from base.changes import SLOW_COMMAND_S, wait
from base.host import Host, quote
from base.outcome import Failure, Interrupted, Refusal
from base.plan import Action, Step
from base.record import Record
from base.ssh import Remote, host_of
from node import network, ports, systemd
from node.corosync import QNETD_PORT
from verbs.setup.spec import Pair

QNETD = "corosync-qnetd"  # the package, the program and the unit
CERTIFICATES = "/etc/corosync/qnetd/nssdb"
INSTALLING = "the quorum server had no certificates, and its installation has not finished"
NO_QUESTIONS = ["env", "DEBIAN_FRONTEND=noninteractive"]
INSTALL = {"apt-get": [*NO_QUESTIONS, "apt-get", "install", "-y", "--reinstall", "--no-install-recommends",
                       QNETD],
           "dnf": ["dnf", "install", "-y", QNETD]}
HIGH_AVAILABILITY = re.compile(
    r"^(ha|highavailability|ol\d+_addons|rhel-\d+-for-[^-\s]+-highavailability-rpms)\s", re.M)


def _connect(pair: Pair) -> Host:
    try:
        return Remote(pair.here, pair.spec.qdevice, pair.changes.console.interactive)
    except Interrupted:
        raise
    except Failure as failure:
        raise Refusal(f"no corosync-qnetd answers on {host_of(pair.spec.qdevice)}, TCP port {QNETD_PORT}, "
                      f"and it cannot be set up: {failure}")


def _clean_up(host: Host) -> None:
    """After an interrupted installation, apt refuses to work, and incomplete certificates are not made
    again."""
    if host.exists(CERTIFICATES):
        host.run("mv", "--no-target-directory", "--backup=numbered", CERTIFICATES, f"{CERTIFICATES}.old")
    if host.which("dpkg"):
        # This fails for a half-unpacked package, which the installation then replaces.
        host.attempt(*NO_QUESTIONS, "dpkg", "--configure", "--pending", timeout_s=SLOW_COMMAND_S)


def _install(record: Record, host: Host, argv: List[str]) -> Action:
    """The server does not start without its certificates, even if no client uses TLS."""
    make_certificates = [f"{QNETD}-certutil", "-i"]

    def has_certificates() -> bool:
        return bool(host.matches(f"{CERTIFICATES}/cert*.db"))

    def is_installed() -> bool:
        return bool(host.which(QNETD)) and has_certificates() and not record.has(INSTALLING)

    def apply() -> None:
        if record.has(INSTALLING):
            _clean_up(host)
        elif not has_certificates():
            record.mark(INSTALLING)
        host.run(*argv, timeout_s=SLOW_COMMAND_S)
        if not has_certificates():  # Only Debian's package makes them.
            host.run(*make_certificates)
        host.flush()
        record.unmark(INSTALLING)
    return Action(host, f"{quote(argv)}\n{quote(make_certificates)} (if it has no certificates)",
                  is_installed, apply)


def _check_port(pair: Pair, host: Host) -> None:
    """The rule names no source: a node may also connect from the VIP."""
    port = ports.Port("tcp", pair.spec.qdevice_address, QNETD_PORT)
    shut_out = [sender.name for sender in pair.hosts if ports.closed(sender, host, [port])]
    if shut_out:
        pair.review.obstacle("firewall", host, f"{' and '.join(shut_out)} cannot reach {port} at "
                             f"{port.address}. {ports.advice(host, [port])}")


def _server_actions(pair: Pair) -> List[Action]:
    host = _connect(pair)
    _check_port(pair, host)
    install = next((argv for tool, argv in INSTALL.items() if host.which(tool)), None)
    if not host.exists("/run/systemd/system") or not install:
        raise Refusal(f"{host.name} lacks systemd, or apt and dnf. Install and start {QNETD} there yourself")
    refresh = []
    if install[0] == "dnf":  # The package's repository is disabled by default.
        repositories = HIGH_AVAILABILITY.findall(host.attempt("dnf", "repolist", "--all").output)
        install = install + [f"--enablerepo={name}" for name in repositories]
    else:  # A cloud image has no package lists.
        refresh = [pair.changes.command(host, ["apt-get", "update"],
                                        lambda: host.succeeds("apt-cache", "show", QNETD))]
    return [*refresh, _install(pair.changes.record, host, install),
            pair.changes.command(host, ["systemctl", "enable", "--now", QNETD],
                                 lambda: all(systemd.look(host, QNETD)))]


def _actions(pair: Pair) -> List[Action]:
    address = pair.spec.qdevice_address
    if not address or address in [pair.spec.vip, *(own.ip for host in pair.hosts
                                                   for own in network.addresses(host))]:
        raise Refusal(f"{pair.spec.qdevice} is unknown, or one of the nodes. Give --qdevice the address of a "
                      "quorum host")
    waits = [wait(host, f"the quorum host at {address}",
                  partial(network.reaches, host, address, QNETD_PORT),
                  f"Allow TCP port {QNETD_PORT} on that machine") for host in pair.hosts]
    return waits if all(one.is_done() for one in waits) else _server_actions(pair) + waits


def step(pair: Pair) -> Step:
    """Logs in only if a node gets no answer from the server yet."""
    actions: List[Action] = []
    with pair.review.collecting("qdevice"):
        actions += _actions(pair) if pair.spec.qdevice else []
    return Step("Set up the quorum device's host", actions)

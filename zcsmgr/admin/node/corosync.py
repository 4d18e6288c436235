# SPDX-License-Identifier: GPL-2.0-or-later
"""Corosync on a node."""
import re
from typing import Dict, List, NamedTuple

from base.changes import Changes, wait
from base.host import Host
from base.plan import Action, never
from node import systemd

CONFIG, AUTHKEY = "/etc/corosync/corosync.conf", "/etc/corosync/authkey"
QDEVICE, QNETD_PORT = "corosync-qdevice", 5403
FIRST_PORT = 5405


class Member(NamedTuple):
    id: int
    addresses: Dict[int, str]  # by link


def cmap(host: Host, *arguments: str) -> Dict[str, str]:
    """Keys of the running Corosync, with their values."""
    return dict(re.findall(r"^(\S+) \(\w+\) = (.*)$", host.attempt("corosync-cmapctl", *arguments).output,
                           re.M))


def nodes(host: Host) -> Dict[str, Member]:
    """The nodelist of the running Corosync, by name."""
    values, found = cmap(host, "nodelist.node."), {}
    for prefix in (key[:-len("nodeid")] for key in values if key.endswith(".nodeid")):
        links = {link: values[f"{prefix}ring{link}_addr"] for link in range(8)
                 if f"{prefix}ring{link}_addr" in values}
        found[values.get(f"{prefix}name", links.get(0, ""))] = Member(int(values[f"{prefix}nodeid"]), links)
    return found


def has_qdevice(host: Host) -> bool:
    return bool(cmap(host, "quorum.device.model"))


def is_configured(host: Host) -> bool:
    """The sample that Debian installs and starts has one node, on the loopback address."""
    text = re.sub("#.*", "", host.text(CONFIG))
    return bool(text.strip()) and re.findall(r"ring\d_addr:\s*(\S+)", text) != ["127.0.0.1"]


def start(changes: Changes, host: Host, qdevice: bool) -> List[Action]:
    return [changes.command(host, ["systemctl", "restart", "corosync"], lambda: len(nodes(host)) > 1,
                            run=["systemctl", "stop", "corosync"]),
            *(systemd.enable(changes, host, unit) for unit in ["corosync"] + [QDEVICE] * qdevice)]


def mask_qdevice(changes: Changes, host: Host) -> Action:
    """Stops the quorum device's client, also beyond a reboot."""
    def apply() -> None:
        changes.remember(host, run=["systemctl", "unmask", QDEVICE])
        host.run("systemctl", "mask", "--now", QDEVICE)
        host.flush()
    return Action(host, f"systemctl mask --now {QDEVICE}", never, apply)


def restart_qdevice(changes: Changes, host: Host) -> Action:
    """The client reads the server's address and its times only when it starts."""
    def apply() -> None:
        changes.remember(host, run=["systemctl", "disable", "--now", QDEVICE])
        if not systemd.look(host, QDEVICE).is_enabled:  # A masked unit does not count as enabled.
            host.run("systemctl", "unmask", QDEVICE)
        if not systemd.look(host, QDEVICE).is_enabled:
            host.run("systemctl", "enable", QDEVICE)
        host.run("systemctl", "restart", QDEVICE)
    return Action(host, f"(unmask, enable and restart {QDEVICE})", never, apply)


def remove_qdevice(host: Host) -> Action:
    def apply() -> None:
        for verb in ("unmask", "disable"):
            host.run("systemctl", verb, QDEVICE)
    return Action(host, f"(unmask and disable {QDEVICE})", never, apply)


def await_link(host: Host, peer_id: int, link: int) -> Action:
    key = f"stats.knet.node{peer_id}.link{link}.connected"
    return wait(host, f"Corosync's link {link}",
                lambda: cmap(host, "-m", "stats", "-g", key).get(key) == "1",
                f"Check the cable, and allow UDP port {FIRST_PORT + link} between the nodes")


def await_third_vote(host: Host) -> Action:
    return wait(host, "the quorum device's vote",
                lambda: re.search(r"Total votes: +3\b", host.attempt("corosync-quorumtool").output),
                f"Allow TCP port {QNETD_PORT} to the quorum device, and see `journalctl -u {QDEVICE}`")

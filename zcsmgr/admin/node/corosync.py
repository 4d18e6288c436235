# SPDX-License-Identifier: GPL-2.0-or-later
"""Corosync on a node."""
import re
import shlex
from typing import Dict, List, NamedTuple

from base.changes import WAIT_S, Changes, wait
from base.host import Host
from base.outcome import Failure, Timeout
from base.plan import Action, never
from node import systemd

CONFIG, AUTHKEY = "/etc/corosync/corosync.conf", "/etc/corosync/authkey"
QDEVICE, QNETD_PORT = "corosync-qdevice", 5403
FIRST_PORT = 5405
HEURISTICS = "quorum.device.heuristics."
RUNTIME = "runtime.config.totem."  # what Corosync has derived from its settings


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


def has_slow_links(host: Host) -> bool:
    """Whether a dead link is noticed only after the token has expired, and the file does not ask for that."""
    running = cmap(host, RUNTIME, "totem.interface.")
    return any(int(value) > int(running[f"{RUNTIME}token"]) for key, value in running.items()
               if key.startswith(RUNTIME) and key.endswith(".knet_ping_timeout")
               and key.replace(RUNTIME, "totem.") not in running)


def reload(host: Host) -> None:
    """Reloads Corosync on all nodes. Up to 3.1.10, a reload derives the timeouts of the links from the
    previous token. So a reload that has changed anything is repeated."""
    before = cmap(host, RUNTIME)
    for _ in range(2):
        result = host.attempt("corosync-cfgtool", "-R")
        if result.code != 0:
            raise Failure(f"Corosync has refused the reload: {result.message}. See `journalctl -u corosync`")
        if cmap(host, RUNTIME) == before:
            break


def heuristics(values: Dict[str, str]) -> List[str]:
    """The commands that corosync-qdevice runs with these settings."""
    if values.get(f"{HEURISTICS}mode", "off").lower() not in ("on", "yes", "1", "sync"):
        return []
    return [command for key, command in values.items() if key.startswith(f"{HEURISTICS}exec_")]


def passes_heuristics(host: Host, values: Dict[str, str]) -> bool:
    """Runs the commands as corosync-qdevice does: without a shell, and without a search in PATH."""
    try:
        return all(command.lstrip("\"'").startswith("/") and host.succeeds(*shlex.split(command))
                   for command in heuristics(values))
    except (ValueError, Timeout):
        return False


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


def is_link_up(host: Host, peer_id: int, link: int) -> bool:
    key = f"stats.knet.node{peer_id}.link{link}.connected"
    return cmap(host, "-m", "stats", "-g", key).get(key) == "1"


def votes(host: Host) -> int:
    found = re.search(r"Total votes: +(\d+)", host.attempt("corosync-quorumtool").output)
    return int(found[1]) if found else 0


def await_link(host: Host, peer_id: int, link: int) -> Action:
    return wait(host, f"Corosync's link {link}", lambda: is_link_up(host, peer_id, link),
                f"Check the cable, and allow UDP port {FIRST_PORT + link} between the nodes")


def await_third_vote(host: Host, timeout_s: float = WAIT_S) -> Action:
    return wait(host, "the quorum device's vote", lambda: votes(host) == 3,
                f"Allow TCP port {QNETD_PORT} to the quorum device, and see `journalctl -u {QDEVICE}`",
                timeout_s)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Keeps an upgrade of the system from patching Zimbra on one node alone."""
import re
from typing import List, Sequence, Set

from base.changes import SLOW_COMMAND_S, Changes
from base.host import Host, quote
from base.plan import Action, Step, never
from zimbra import zimbra

DNF_PLUGIN = "python3-dnf-plugin-versionlock"
VERSION_LOCKS = "/etc/dnf/plugins/versionlock.list"  # with lines NAME-EPOCH:VERSION-RELEASE.*


def _held(host: Host) -> Set[str]:
    if zimbra.has_dpkg(host):
        return set(host.run("apt-mark", "showhold").split())
    return set(re.findall(r"^\s*(\S+)-\d+:", host.text(VERSION_LOCKS), re.M))


def _command(host: Host) -> List[str]:
    return ["apt-mark", "hold"] if zimbra.has_dpkg(host) else ["dnf", "versionlock", "add"]


def hold(host: Host, names: Sequence[str]) -> None:
    """By name: given a pattern, dnf adds nothing if one lock already matches it."""
    if names:
        host.run(*_command(host), *names, timeout_s=SLOW_COMMAND_S)


def _hold(changes: Changes, host: Host) -> Action:
    def apply() -> None:
        names = sorted(set(zimbra.packages(host)) - _held(host))
        if names:
            changes.remember(host, release=names)
        hold(host, names)
    return Action(host, f"{quote(_command(host))} PACKAGES  # each installed zimbra-* package", never, apply)


def step(changes: Changes, hosts: Sequence[Host]) -> Step:
    """Must follow the installer, which fails on a hold, and the comparison of the nodes' packages, which may
    call for a patch."""
    actions: List[Action] = []
    for host in hosts:
        if not zimbra.has_dpkg(host) and not host.succeeds("rpm", "-q", DNF_PLUGIN):
            actions.append(changes.command(host, ["dnf", "install", "-y", DNF_PLUGIN], never))
        actions.append(_hold(changes, host))
    return Step("Hold Zimbra's packages", actions)


def release(host: Host, names: Sequence[str]) -> Action:
    """Undoes a hold. Some of the packages may have been released or removed since."""
    command = ["apt-mark", "unhold"] if zimbra.has_dpkg(host) else ["dnf", "versionlock", "delete"]

    def apply() -> None:
        held = sorted(_held(host).intersection(names))
        if held:
            host.run(*command, *held, timeout_s=SLOW_COMMAND_S)
    return Action(host, quote([*command, *names]), never, apply)


def release_all(host: Host) -> None:
    """Given a pattern, apt-mark also holds packages that are not installed."""
    release(host, [name for name in _held(host) if name.startswith("zimbra-")]).apply()

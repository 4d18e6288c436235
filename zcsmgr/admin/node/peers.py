# SPDX-License-Identifier: GPL-2.0-or-later
"""ssh to another node of a running cluster, by its address in corosync.conf, as `zcsmgr copy-config` does."""
import os
import tempfile
from typing import List, Tuple

from base import ssh
from base.console import Console
from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from base.ssh import Remote
from node import cluster, corosync

KNOWN_HOSTS = "~root/.ssh/known_hosts"


def _options(here: Host, node: str) -> List[str]:
    members = corosync.nodes(here)
    if node not in members:
        raise Refusal(f"{node} is not in the nodelist of the running Corosync", "UNKNOWN_NODE")
    own, address = (members[name].addresses[min(members[name].addresses)]
                    for name in (cluster.status(here)["node"], node))
    by_name = not here.succeeds("ssh-keygen", "-F", address) and here.succeeds("ssh-keygen", "-F", node)
    # The default source address may be a VIP, which can move.
    return [f"HostName={address}", f"BindAddress={own}"] + [f"HostKeyAlias={node}"] * by_name


def connect(console: Console, here: Host, node: str, login: str = "") -> Remote:
    target = ssh.with_recorded_user(here, f"{login}@{node}" if login else node)
    return Remote(here, target, console.interactive, _options(here, node), "--login USER")


def _store_key(here: Host, node: str, line: str) -> None:
    path = os.path.expanduser(KNOWN_HOSTS)
    for name in {node, *line.split()[0].split(",")}:
        here.attempt("ssh-keygen", "-f", path, "-R", name)
    here.write(path, "\n".join([*here.text(path).splitlines(), line]), 0o600)


def connect_to_new(console: Console, here: Host, target: str, expected: str) -> Tuple[Remote, List[Action]]:
    """A reinstalled machine has a new host key. It is trusted if it has the expected fingerprint, or if the
    administrator confirms it. The action stores it."""
    node, target = ssh.host_of(target), ssh.with_recorded_user(here, target)
    options = _options(here, node)
    try:
        return Remote(here, target, console.interactive, [*options, "StrictHostKeyChecking=yes"]), []
    except Failure as failure:
        if failure.code != "SSH_HOST_KEY":
            raise
    with tempfile.NamedTemporaryFile() as file:
        options += [f"UserKnownHostsFile={file.name}", "GlobalKnownHostsFile=/dev/null", "UpdateHostKeys=no"]
        scan = [*options, "StrictHostKeyChecking=accept-new", "PreferredAuthentications=none",
                "BatchMode=yes",
                "HashKnownHosts=no", "ConnectTimeout=20", "ControlPath=none"]
        here.attempt("ssh", *(f"-o{option}" for option in scan), "--", node, "true")
        _, fingerprint, *_, kind = here.run("ssh-keygen", "-l", "-f", file.name).split()
        text = (f"{node} has a new ssh host key: {fingerprint}. Compare it with "
                f"`ssh-keygen -lf /etc/ssh/ssh_host_{kind.strip('()').lower()}_key` at its console")
        if expected != fingerprint and (expected or not console.agrees(f"{text}.\nIs it the same?")):
            raise Refusal(f"{text}, and give it as --host-key", "SSH_HOST_KEY")
        line = here.text(file.name)
        return Remote(here, target, console.interactive, [*options, "StrictHostKeyChecking=yes"]), [
            Action(here, f"(replace {node}'s key in {KNOWN_HOSTS})", never,
                   lambda: _store_key(here, node, line))]

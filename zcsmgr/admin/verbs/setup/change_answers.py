# SPDX-License-Identifier: GPL-2.0-or-later
"""What a repeated `zcsmgr setup` asks of a finished pair: other times, fence devices or quorum device."""
import argparse
import copy
import os
from typing import Dict, List

from base.host import Host
from base.outcome import Refusal
from node import cluster, corosync, fencing
from verbs.setup import arguments, files, questions
from verbs.setup.spec import Pair, Spec

CHANGEABLE = ("--timing", "--fence", "--qdevice")
REPLACE_DISK = "attach the new disk, and run `zcsmgr replace-node NODE --disk-only --disk DEVICE` on the peer"
OTHER_SERVICE = f"add the service to `services` in {cluster.CONFIG}, as examples.md in the manual shows"
OTHER_VIP = (f"edit the DNS, /etc/hosts on both nodes, and `ip` in {cluster.CONFIG}, and run "
             "`zcsmgr copy-config --apply`, as changes.md in the manual describes")
OTHER_DNS = f"edit the resource dns in {cluster.CONFIG}, or its key, as setup.md in the manual shows"
BY_HAND = {
    "--adopt": "this pair's service is highly available already, so leave the option out",
    "--service": OTHER_SERVICE,
    "--name": "rename the service itself (for Zimbra, with zmsetservername), then edit the DNS, and "
              "/etc/hosts on both nodes",
    "--address": OTHER_VIP, "--peer-address": OTHER_VIP, "--dns-server": OTHER_DNS, "--dns-key": OTHER_DNS,
    "--link": f"edit ring1_addr in {corosync.CONFIG} and `address` in RESOURCE_FILE, as changes.md in "
              "the manual describes",
    "--disk": REPLACE_DISK, "--volume-group": REPLACE_DISK, "--meta-disk": REPLACE_DISK,
    "--size": "run `zcsmgr grow SERVICE --to SIZE`",
    "--watchdog": "on each node, disable the unit zcsmgr-watchdog@ of the old module, enable "
                  "zcsmgr-watchdog@MODULE, and reboot the node while it is the standby",
    "--manual": f"remove `fencing` and `stall_grace` from {cluster.CONFIG}, and run "
                "`zcsmgr copy-config --apply`; `--qdevice none` removes the quorum device"}


def versions(spec: Spec) -> List[Spec]:
    """The answers from which the present files may have been written, oldest first."""
    return [spec, *map(Spec.from_json, spec.unfinished_changes)]


def require_changeable(spec: Spec, options: argparse.Namespace) -> None:
    """The watchdog comes with the quorum device."""
    allowed = CHANGEABLE + ("--watchdog",) * bool(options.qdevice and not spec.qdevice)
    others = {flag.split()[0]: flag for flag in arguments.changed_flags(spec, options)
              if flag.split()[0] not in allowed}
    if others:
        advice = "".join(f"\n  {flag}: {BY_HAND[name]}" for name, flag in others.items())
        raise Refusal("on a finished pair, setup changes only --timing, --fence and --qdevice; nothing was "
                      "changed. For the rest:" + advice.replace("SERVICE", spec.service).replace(
                          "RESOURCE_FILE", files.resource_path(spec)), "OTHER_ANSWERS")


def passwords_in_use(host: Host, specs: List[Spec]) -> Dict[str, str]:
    """By node. Only zcsmgr.conf has them."""
    found: Dict[str, str] = {}
    entries = cluster.layout(host)["fencing"]
    for node in (node for spec in specs for node in spec.nodes):
        device = node.fence_device
        for entry in entries:
            if device and (entry["node"], entry["agent"]) == (node.name, device.agent):
                found.update({node.name: entry["options"][name] for name, value in device.options.items()
                              if value == fencing.FROM_FILE and name in entry["options"]})
    return found


def _fence_devices(pair: Pair, options: argparse.Namespace, in_use: Dict[str, str]) -> None:
    """A device keeps its password as long as its agent stays. A file with the password may be gone by the
    time that the first command is repeated."""
    is_repeated = not any(flag.startswith("--fence") for flag in arguments.changed_flags(pair.spec, options))
    if not is_repeated or all(os.path.exists(path) for _, path in options.password_file):
        questions.read_passwords(pair, options)
    for node in pair.spec.nodes:
        old, new = node.fence_device, arguments.for_node("--fence", options.fence, pair.spec, node)
        device = new or old
        if not device:
            continue
        if old and old.agent == device.agent and node.name in in_use:
            pair.passwords.setdefault(node.name, in_use[node.name])
        if new and new != old and not is_repeated and node.name not in pair.passwords:
            pair.passwords[node.name] = fencing.ask_password(pair.changes.console, node.name)
        if new and (pair.passwords.get(node.name) or not is_repeated):
            node.fence = (new.expecting_password() if pair.passwords.get(node.name) else new).argument()
    if any(node.fence for node in pair.spec.nodes) and not pair.spec.has_agents:
        pair.review.obstacle("answer", None, "give --fence for each of the two nodes")


def wanted(pair: Pair, options: argparse.Namespace) -> Pair:
    """The pair with the new answers. What is not given stays as in the latest attempt."""
    known = versions(pair.spec)
    spec = copy.deepcopy(known[-1])
    spec.unfinished_changes = []
    new = pair._replace(spec=spec, passwords={})
    _fence_devices(new, options, passwords_in_use(pair.here, known))
    spec.timing, spec.watchdog = options.timing or spec.timing, options.watchdog or spec.watchdog
    if options.qdevice == arguments.NO_QDEVICE:
        spec.qdevice = spec.qdevice_address = spec.watchdog = ""
    elif options.qdevice:
        last_address = spec.qdevice_address if options.qdevice == spec.qdevice else ""
        spec.qdevice = options.qdevice
        spec.qdevice_address = questions.qdevice_address(pair.here, spec.qdevice) or last_address
    # An option of the first command must not pass for unchanged once it has been changed.
    spec.given = [flag for flag in spec.given
                  if flag.split()[0] not in (*CHANGEABLE, "--manual", "--watchdog")]
    return new

# SPDX-License-Identifier: GPL-2.0-or-later
"""Logs in to all nodes, locks them, and finds an unfinished change."""
import argparse
import os
from typing import Dict, List

from base.changes import WAIT_S, Changes
from base.console import Console
from base.host import Host, wait_until
from base.outcome import Refusal
from base.record import Record
from base.review import Review
from node import cluster, corosync, peers
from verbs.copy_config import transaction
from verbs.copy_config.job import Job

RUN_DIRECTORY = "/run/zcsmgr"


def _silent_nodes(status: cluster.Json) -> List[str]:
    return [node["name"] for node in status["nodes"] if not node["heard"]]


def _reunite(options: argparse.Namespace, console: Console, here: Host) -> None:
    """A node that has rebooted during a change of the key may have another key than its peer."""
    record = Record(here, transaction.NAME).answers
    key = record.get("previous" if record.get("undoing") else "edited", {}).get(corosync.AUTHKEY)
    silent = _silent_nodes(cluster.status(here)) if key is not None and not options.dry_run else []
    if not silent:
        return

    def is_whole() -> bool:
        status = cluster.status(here)
        return not _silent_nodes(status) and bool(status["quorate"])

    console.line("The change of the key is unfinished. Giving all nodes the same key.")
    absent = [peers.connect(console, here, node, options.login) for node in silent]
    for host in (here, *absent):
        host.write(corosync.AUTHKEY, key, 0o400)
        corosync.reload(host)
    for peer in absent:
        peer.close()
    wait_until(is_whole, WAIT_S)


def connect(options: argparse.Namespace, console: Console, here: Host) -> Dict[str, Host]:
    """Locks all nodes that run zcsmgr."""
    here.lock()
    _reunite(options, console, here)
    layout, status = cluster.layout(here), cluster.status(here)
    names = [node["name"] for node in status["nodes"]]
    serving = {node for service in layout["services"] for node in service["nodes"]}
    silent = _silent_nodes(status)
    absent = [name for name in silent if name in serving]
    if absent or not status["quorate"]:
        raise Refusal(f"nothing was changed: zcsmgr must run on {', '.join(absent) or 'all nodes'}, with "
                      "quorum. See `zcsmgr status`; changes.md says what can change while a node is away")
    used = serving | {one["node"] for one in layout["fencing"]}
    if used - set(names):
        raise Refusal(f"nothing was changed: {cluster.CONFIG} names the node {min(used - set(names))}, but "
                      f"the cluster's nodes are {', '.join(names)}", "BAD_CONFIG")
    nodes = {name: here if name == status["node"] else peers.connect(console, here, name, options.login)
             for name in names if name not in silent}
    for host in nodes.values():
        if host is not here:
            host.lock(here.name)
    return nodes


def open_job(options: argparse.Namespace, console: Console, here: Host, nodes: Dict[str, Host]) -> Job:
    status = cluster.status(here)
    in_force = os.path.join(os.path.dirname(options.socket) if options.socket else RUN_DIRECTORY,
                            "in-force.conf")
    if status["config"]["path"] != cluster.CONFIG or not all(host.text(in_force) for host in nodes.values()):
        raise Refusal(f"nothing was changed: zcsmgrd does not use {cluster.CONFIG}, or {in_force} is "
                      "missing. Run `zcsmgr copy-config`, and follow the steps that it prints")
    change = transaction.Transaction(nodes, status["node"], [one["name"] for one in status["services"]])
    witnesses = [node["name"] for node in status["nodes"] if node["name"] not in nodes]
    return Job(nodes[change.origin], nodes, witnesses, status, in_force, Review(console),
               Changes(console, Record(here, "apply"), None), change, {}, {}, {})

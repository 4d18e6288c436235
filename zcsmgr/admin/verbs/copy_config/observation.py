# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the cluster with its state before the change. A fault that was there before does not count."""
import time
from typing import Dict, Iterator, List, Tuple

from base.host import Host
from base.outcome import Failure
from node import cluster, corosync, daemon, query
from node.cluster import Json
from verbs.copy_config.job import Job
from verbs.copy_config.staging import Staged

Faults = Iterator[Tuple[str, int]]
STEADY_S = 3.0  # so long the cluster must be no worse than before
RECOVERY_S = 30.0  # for what a reload or a restart disturbs briefly
HAS_FAILED, IS_NOT_SERVED = " has failed on ", " is not served"


def _of_service(status: Json, service: Json) -> Faults:
    name = service["name"]
    yield f"{name}{HAS_FAILED}{status['node']}", service["failures"]
    for node in service["nodes"]:
        yield f"{name}{HAS_FAILED}{node['name']}, which is banned", node["barred"]
        if "storage" in node:
            yield f"the replica of {name} on {node['name']} is not connected and up to date", (
                (node["storage"]["link"], node["storage"]["disk"]) != ("Connected", "UpToDate"))
    if service["stopped"] or service["maintenance"] or service["until"]:
        return  # by an administrator
    yield name + IS_NOT_SERVED, (service["phase"], service["users"]["state"]) != ("active", "served")
    if len(service["nodes"]) > 1 and not any(node["standby"] for node in status["nodes"]):
        yield f"{name} is not ready for a move", not service["switchover"]["ready"]
        if status["mode"] != "manual":  # The plan names a change to that mode.
            yield f"{name} is not ready for failover", not service["failover"]["ready"]


def _of_corosync(node: str, host: Host) -> Faults:
    """Asks Corosync itself, since the status has votes and links that are some seconds old."""
    yield f"{node} has lost a vote", -corosync.votes(host)
    yield f"{node} notices a dead Corosync link too late", corosync.has_slow_links(host)
    for name, peer in corosync.nodes(host).items():
        for link in peer.addresses if name != node else ():
            yield f"link {link} from {node} to {name} is down", not corosync.is_link_up(host, peer.id, link)


def _of_node(job: Job, node: str, host: Host) -> Faults:
    status = cluster.status(host)
    for service in status["services"]:
        yield from _of_service(status, service)
    for one in status["nodes"]:
        yield f"{node} does not hear {one['name']}", not one["heard"]
        yield f"the fence device of {one['name']} fails", one["fence_device"] == "fails"
        if job.layout["watchdog"] and one["self"]:
            yield f"the watchdog of {node} is not armed", one["watchdog"] is None
    yield from _of_corosync(node, host)
    if any(service["holder"] == node for service in status["services"]):
        yield "the quorum device's heuristics fail on an active node", not corosync.passes_heuristics(
            host, corosync.cmap(host, corosync.HEURISTICS))


def count_faults(job: Job) -> Dict[str, int]:
    """Each possible fault, with a number that is higher if it is worse. What a change removes on purpose,
    such as a link or a service, has no entry afterwards."""
    faults: Dict[str, int] = {}
    for node, host in job.nodes.items():
        for text, count in _of_node(job, node, host):
            faults[text] = max(faults.get(text, count), int(count))
    return faults


def count_before(job: Job) -> Dict[str, int]:
    """A new service must not fail. It must also be served if it takes the place of a removed service."""
    before = count_faults(job)
    old, new = ({service["name"] for service in one["services"]} for one in (job.status, job.layout))
    for name in new - old:
        before.update({f"{name}{HAS_FAILED}{node}": 0 for node in job.nodes})
        before[name + IS_NOT_SERVED] = 0 if old - new else 1
    return before


def find_worse(job: Job) -> List[str]:
    before = job.transaction.before
    return [text for text, count in count_faults(job).items() if count > before.get(text, count)]


def find_new_errors(job: Job, findings: List[Json]) -> List[str]:
    """The errors of `zcsmgr check` that a node would not have with the previous files."""
    new = []
    for node, host in job.nodes.items():
        errors = [one for one in findings if one["finding"] == "error" and one.get("node") == node]
        if errors:
            before = query.ask(Staged(host, job.transaction.previous), "parts", cluster.CONFIG, node, "all",
                               timeout_s=query.AGENTS_S)["findings"]
            known = {one["object"] for one in before if one["finding"] == "error"}
            new += [f"{one['object']} on {node}: {one['text']}" for one in errors
                    if one["object"] not in known]
    return new


def _await_operations(job: Job) -> bool:
    """Returns whether a service was starting or stopping. The daemon has deadlines for that."""
    busy = [one for one in cluster.status(job.here)["services"] if one["phase"] in ("starting", "stopping")]
    for name in (one["name"] for one in busy if one["phase"] == "starting"):
        daemon.await_start(job.changes.console, job.here, name,
                           {host: cluster.service(host, name)["failures"] for host in job.hosts})
    return bool(busy)


def observe(job: Job) -> None:
    """Fails unless the cluster is steadily as good as before the change."""
    began = last_worse = calm_since = time.monotonic()
    while time.monotonic() < began + cluster.COMMAND_S:
        if _await_operations(job):
            calm_since = time.monotonic()
        asked, worse = time.monotonic(), find_worse(job)
        if not worse and asked >= last_worse + STEADY_S:
            return
        if worse:
            last_worse = time.monotonic()
            job.changes.console.progress(f"    waiting, because {worse[0]}")
        if any(HAS_FAILED in text for text in worse) or (worse and asked > calm_since + RECOVERY_S):
            break
        time.sleep(1)
    raise Failure("; ".join(worse))

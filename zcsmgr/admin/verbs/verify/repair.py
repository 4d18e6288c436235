# SPDX-License-Identifier: GPL-2.0-or-later
"""Resyncs the marked blocks from the active node. The other direction would change blocks below a mounted
file system, which has the old data in its caches."""
import argparse
import re
import subprocess
import time
from itertools import groupby
from typing import List

from base.console import Console
from base.estimate import Estimate
from base.host import Host, wait_until
from base.outcome import Failure, Refusal, Timeout
from base.units import format_size
from node import cluster
from verbs.verify import record, volumes
from verbs.verify.saving import Saver, refusing
from verbs.verify.volumes import Volume

RECONNECT_S = 120.0
STALL_S = 120.0
RECONNECT = """trap '' HUP INT TERM
timeout -s KILL 30 drbdadm disconnect "$1"
for attempt in 1 2 3 4 5; do timeout -s KILL 15 drbdadm connect "$1" && exit; sleep 1; done
exit 1"""


def require_source(host: Host, name: str, source: str) -> None:
    status = cluster.status(host)
    service = cluster.named(status["services"], name)
    cluster.named(service["nodes"], source, "node")
    if service["phase"] != "active":
        raise Refusal(f"{name} must be active for a repair. See `zcsmgr why {name}`")
    if service["holder"] != source:
        raise Refusal(f"{name} is active on {service['holder']}, and a replica that is in use cannot be "
                      f"overwritten. Run `zcsmgr move {name} {source}`, then repeat the command on {source}")
    if status["node"] != source:
        raise Refusal(f"run this command on {source}")


def require_adjusted(host: Host, resource: str) -> None:
    """`drbdadm connect` uses the resource file. If that was edited, the peer may refuse the connection."""
    if re.search(r" (net-options|connect) ", host.run("drbdadm", "--dry-run", "adjust", resource)):
        raise Refusal(f"the network settings of {resource} differ from its resource file. Make the file the "
                      f"same on both nodes, and run `drbdadm adjust {resource}` on both")


def reconnect(resource: str) -> None:
    """DRBD 8.4 resyncs marked blocks only when it connects. In an orderly disconnect the Secondary outdates
    itself, so the Primary calls no fence-peer handler. The script has its own session: it must connect again
    even if this program is killed."""
    script = subprocess.Popen(["sh", "-c", RECONNECT, "sh", resource], start_new_session=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    wait_until(lambda: script.poll() is not None, RECONNECT_S, 0.1)
    if script.returncode != 0:
        raise Failure(f"{resource} could not be reconnected. Run `drbdadm connect {resource}`")


def start_resync(host: Host, volume: Volume) -> None:
    if volume.is_drbd_8:
        reconnect(volume.resource)
        return
    result = host.attempt(*volume.command("invalidate-remote", "--reset-bitmap=no"))
    if result.code != 0:
        raise Failure(f"{volume.name}: DRBD did not start the resync: {result.message}. Before DRBD 9.0.29 "
                      f"and drbd-utils 9.17, resync all blocks: `drbdadm invalidate-remote {volume.name}`")


def await_resync(host: Host, console: Console, group: List[Volume], deadline: float) -> None:
    least, progressed = float("inf"), time.monotonic()
    estimate = Estimate()
    while True:
        group = [volumes.refresh(host, volume) for volume in group]
        left = sum(volume.state.out_of_sync for volume in group)
        if left == 0 and all(volume.is_idle for volume in group):
            return
        if 0 < left < least:
            least, progressed = left, time.monotonic()
            end = estimate.describe(left)
            console.progress(f"{group[0].resource}: {format_size(left)} left to resync{end}")
        if time.monotonic() >= min(deadline, progressed + STALL_S):
            raise Timeout(f"{group[0].resource}: the resync has not finished. See `zcsmgr status` and "
                          "`dmesg`")
        time.sleep(0.5)


def find_marked(host: Host, idle: List[Volume]) -> List[List[Volume]]:
    """Returns the groups of volumes that resync together: in DRBD 8.4, those of one resource."""
    groups: List[List[Volume]] = []
    for resource, members in groupby(idle, lambda volume: volume.resource):
        found = list(members)
        marked = [volume for volume in found if volume.state.out_of_sync]
        if marked and marked[0].is_drbd_8:
            require_adjusted(host, resource)
            groups.append(found)
        else:
            groups += [[volume] for volume in marked]
    return groups


def repair(host: Host, console: Console, service: cluster.Json, options: argparse.Namespace, config: str,
           deadline: float) -> str:
    name, source = service["name"], options.source
    require_source(host, name, source)
    groups = find_marked(host, volumes.find_idle(host, service, source, config))
    if not groups:
        return f"{name}: nothing to repair; no block is marked as out of sync."
    marked = [volume for group in groups for volume in group if volume.state.out_of_sync]
    size = format_size(sum(volume.state.out_of_sync for volume in marked))
    target = next(node for node in service["nodes"] if node != source)
    with refusing():
        saver = None if options.without_saving else Saver(host, console, name, marked, target, options.login)
    saving = "The blocks that differ are saved first" if saver else "This cannot be undone"
    console.paragraph(f"{name}: {size} on {target} will be overwritten with the data of {source}. {saving}. "
                      "The service keeps running, but cannot fail over during the resync.")
    console.confirm(f"Overwrite these blocks on {target}?", options.yes)
    with refusing():
        saved = saver.save("repair") if saver else ""
    if saved:
        console.details["saved"] = saved
        console.line(f"{name}: saved the blocks of {target} in {saved}")
    for group in groups:
        require_source(host, name, source)  # A move would have reversed the direction.
        volumes.require_idle(volumes.refresh(host, group[0]))
        start_resync(host, group[0])
        await_resync(host, console, group, deadline)
    if record.read(host, name)["result"] == "different":
        record.update(host, name, result="resynced", differing_bytes=0)
    text = f"{name}: resynced {size} from {source} to {target}. To confirm it, run `zcsmgr verify {name}`."
    return f"{text} The old blocks stay in {saved} until you remove it." if saved else text

# SPDX-License-Identifier: GPL-2.0-or-later
"""Copies this node's configuration to all nodes, and puts it into effect.

The plan follows from what the programs run now, not from what was copied. So the command also finishes an
interrupted run, or a change that somebody has made on both nodes."""
import argparse
import os
import signal
from typing import List, Optional

from base import plan
from base.changes import Changes
from base.console import Console
from base.host import Host
from base.outcome import Interrupted, Refusal
from base.plan import DRY_RUN, Plan, Step
from base.record import Record
from base.review import Review
from node import cluster, daemon, peers
from verbs.copy_config.corosync_change import CorosyncChange
from verbs.copy_config.daemon_change import DaemonChange
from verbs.copy_config.drbd_change import DrbdChange
from verbs.copy_config.files import Copy
from verbs.copy_config.job import Job

RUN_DIRECTORY = "/run/zcsmgr"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("--apply", action="store_true")
    parser.add_argument("--login", default="")


def _open_job(options: argparse.Namespace, console: Console, here: Host) -> Job:
    layout, status = cluster.layout(here), cluster.status(here)
    names = [node["name"] for node in status["nodes"]]
    serving = {node for service in layout["services"] for node in service["nodes"]}
    silent = [node["name"] for node in status["nodes"] if not node["heard"]]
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
    job = Job(here, nodes, silent, status, layout, Review(console),
              Changes(console, Record(here, "apply"), None))
    for peer in job.peers:
        peer.lock(here.name)
    return job


def _contents(job: Job) -> List[Optional[str]]:
    return [host.read(path) for host in job.hosts for path in job.layout["files"]]


def _steps(job: Job, copies: List[Copy], drbd: DrbdChange, corosync: CorosyncChange,
           zcsmgr: DaemonChange) -> List[Step]:
    reloads = [Step("Reload Corosync", corosync.actions()), Step("Reload zcsmgr", zcsmgr.actions())]
    return [
        # Only the kernel knows some limits of DRBD's options. If it refuses, nothing has been copied.
        Step("Change DRBD's options on this node", [one for one in drbd.actions if one.host is job.here]),
        Step("Stop the peer's quorum client", corosync.before_copy()),
        Step("Copy the files", [action for copy in copies for action in copy.actions()]),
        Step("Change DRBD's options on the peer", [one for one in drbd.actions if one.host is not job.here]),
        # The watchdog must outlast the token, so it is lengthened first and shortened last.
        *(reversed(reloads) if corosync.lengthens_token else reloads)]


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    # A restart ends a login through the VIP, and a shell in the service's directory.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    here.lock()
    job = _open_job(options, console, here)
    checked = _contents(job)
    with console.busy("checking the change on all nodes"):
        copies = [Copy(job, peer) for peer in job.peers]
        copied = [path for copy in copies for path in copy.paths]
        corosync, drbd = CorosyncChange(job), DrbdChange(job, copied)
        zcsmgr = DaemonChange(job, os.path.dirname(options.socket) if options.socket else RUN_DIRECTORY)
        for copy in copies:
            copy.check()
        corosync.check(copied)
        zcsmgr.check(copied, drbd.resources)
    job.review.conclude()

    steps, stopped = Plan(console, _steps(job, copies, drbd, corosync, zcsmgr)), ", ".join(zcsmgr.stopped)
    console.details["interrupts"] = zcsmgr.stopped
    steps.show()
    console.line(f"This change interrupts {stopped}." if stopped else "No service is interrupted.")
    if options.dry_run:
        return DRY_RUN
    console.confirm("Apply this plan?", options.yes)
    if _contents(job) != checked:
        raise Refusal("nothing was changed: a file was edited after the plan was made. Repeat the command")
    try:
        steps.apply()
    except Interrupted as interruption:
        raise Interrupted(f"{interruption}; until then {stopped} may be down" if stopped
                          else str(interruption)) from None
    job.changes.record.remove()
    daemon.check_after_change(console, here)
    return "The configuration is in force on all nodes."

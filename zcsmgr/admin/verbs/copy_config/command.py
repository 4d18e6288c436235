# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts this node's edited configuration into effect on all nodes, as one transaction:

    stage --> try --> plan, confirm --> record --> put into effect --> observe --> keep, or go back

    nodes.py        logins and locks             transaction.py   the record of an unfinished change
    staging.py      files that are only tried    sequence.py      the order of the steps, and the way back
    trial.py        the checks before the plan   observation.py   the comparison with the state before
    files.py        the copy, and its undoing    *_change.py      what Corosync, DRBD and the daemon need"""
import argparse
import signal
from typing import Any, Dict, List, Optional

from base import plan
from base.console import Console
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.plan import DRY_RUN, Plan, Step
from base.record import Record
from node import cluster, corosync
from verbs.copy_config import (corosync_change, daemon_change, drbd_change, nodes, sequence, staging,
                               transaction)
from verbs.copy_config.files import Copy
from verbs.copy_config.job import Job
from verbs.copy_config.trial import Trial


def add_arguments(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("--apply", action="store_true")
    parser.add_argument("--login", default="")


def _remember_files(job: Job) -> None:
    """An edit replaces the file on its node. So the previous one is the daemon's copy, or the peer's."""
    change, peer = job.transaction, (job.peers or [job.here])[0]
    found: Dict[str, Optional[str]] = {path: peer.read(path) for path in job.wanted}
    found[cluster.CONFIG] = job.here.text(job.in_force)
    found[corosync.CONFIG] = corosync_change.find_previous(peer)
    change.previous = {**{path: text for path, text in found.items() if text is not None}, **change.previous}
    change.edited = {path: job.wanted[path] for path in change.previous}
    change.undoing = ""


def _lost_edits(job: Job, peer: Host, path: str) -> List[str]:
    if path == cluster.CONFIG:
        return daemon_change.find_lost_edits(job, peer)
    if path == corosync.CONFIG:
        return corosync_change.find_lost_edits(job, peer)
    return drbd_change.find_lost_edits(job, peer) if path in job.drbd_files else []


def _intentions(job: Job) -> List[Any]:
    """What another administrator may change while the plan is being read."""
    status = cluster.status(job.here)
    return [[host.read(path) for host in job.hosts for path in job.layout["files"]],
            [node["standby"] for node in status["nodes"]],
            [[one[key] for key in ("stopped", "maintenance", "until", "holder")]
             for one in status["services"]]]


def _make_plan(job: Job, copies: List[Copy]) -> Plan:
    """Raises the obstacles, and changes nothing."""
    console = job.changes.console
    with console.busy("checking the change on all nodes"):
        ring, drbd = sequence.prepare_corosync(job), sequence.prepare_drbd(job)
        zcsmgr = daemon_change.DaemonChange(job)
        zcsmgr.check()
        Trial(job, drbd.resources if drbd else [], ring.assumed if ring else []).check(
            {path for copy in copies for path in copy.paths}, zcsmgr.stopped)
    job.review.conclude()
    copy_files = Step("Copy the files", [action for copy in copies for action in copy.actions()])
    steps = Plan(console, sequence.order_steps(job, copy_files, drbd, ring, zcsmgr))
    console.details["interrupts"] = zcsmgr.stopped
    steps.show()
    console.line(f"This change interrupts {', '.join(zcsmgr.stopped)}." if zcsmgr.stopped
                 else "No service is interrupted.")
    return steps


def _is_half_undone(job: Job) -> bool:
    """An administrator who has edited the files since then wants a new change instead."""
    change = job.transaction
    return bool(change.undoing) and all(job.here.text(path) in (text, change.previous[path])
                                        for path, text in change.edited.items())


def _finish_undoing(options: argparse.Namespace, job: Job) -> None:
    console = job.changes.console
    console.paragraph(f"An earlier change has failed, and is half undone: {job.transaction.undoing}.")
    if not options.dry_run:
        console.confirm("Go back to the previous configuration?", options.yes)
        sequence.go_back(job)


def _change(options: argparse.Namespace, job: Job) -> None:
    console, change = job.changes.console, job.transaction
    if change.is_resumed:
        console.line(f"Continuing the unfinished change of {change.origin}.")
    job = job.wanting({})
    intentions = _intentions(job)
    copies = [Copy(job.here, peer, job.layout["files"]) for peer in job.peers]
    job = job.wanting({path: job.here.text(path)
                       for path in [*change.edited, *(path for copy in copies for path in copy.paths)]})
    for copy in copies:
        copy.check(job, _lost_edits)
        if copy.withheld and not any(other.paths for other in copies) and not change.is_resumed:
            raise Refusal(f"nothing was changed: {copy.withheld}", "OTHER_DRBD")
    if job.review.obstacles:  # The peer's files are not the previous ones then.
        job.review.conclude()
    _remember_files(job)
    steps = _make_plan(job, copies)
    if options.dry_run:
        return
    console.confirm("Apply this plan?", options.yes)
    if _intentions(job) != intentions:
        raise Refusal("nothing was changed: after the plan was made, somebody has edited a file, or has "
                      "stopped, started or moved a service. Repeat the command")
    sequence.put_into_effect(job, steps)


def _unfinished(failure: Failure, record: Record) -> Failure:
    cause = "interrupted" if isinstance(failure, Interrupted) else sequence.reason(failure)
    text = f"{cause}. The change is unfinished. Repeat the command, on any node, to finish or undo it"
    for name in record.answers["stopped"]:
        text += f". Until then {name} may be down; `zcsmgr start {name}` starts it"
    return type(failure)(text, failure.code)


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    # A restart ends a login through the VIP, and a shell in the service's directory.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    job = nodes.open_job(options, console, here, nodes.connect(options, console, here))
    try:
        if _is_half_undone(job):
            _finish_undoing(options, job)
        else:
            _change(options, job)
    except Failure as failure:
        record = Record(here, transaction.NAME)
        raise _unfinished(failure, record) if record.resumed else failure from None
    finally:
        staging.clean(job.hosts)
    return DRY_RUN if options.dry_run else "The configuration is in force on all nodes."

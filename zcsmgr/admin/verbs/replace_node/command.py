# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr replace-node [USER@]NODE`, typed on the surviving node. The services keep running."""
import argparse
from typing import List

from base import plan, ssh
from base.changes import Changes
from base.console import Console
from base.host import Host, absolute
from base.outcome import Refusal, UsageError
from base.plan import Action, Plan, Step
from base.record import Record
from base.review import WAIVABLE, Review
from node import cluster, daemon, disks, drbd, fence_secrets, fencing, peers
from verbs.replace_node.job import Job
from verbs.replace_node.machine import Machine
from verbs.replace_node.replicas import Replicas
from zimbra import zimbra


def add_arguments(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("node", metavar="NODE", type=ssh.parse_peer)
    parser.add_argument("--disk", type=disks.parse_path)
    parser.add_argument("--disk-only", action="store_true")
    parser.add_argument("--fence", type=fencing.parse_device)
    parser.add_argument("--password-file", type=absolute)
    parser.add_argument("--host-key", default="")
    parser.add_argument("--watchdog")
    parser.add_argument("--installer", type=zimbra.installer_directory)
    parser.add_argument("--crash-test", action="store_true")
    parser.add_argument("--waive", choices=WAIVABLE, action="append", default=[])


def _states(here: Host, services: List[cluster.Json]) -> List[drbd.State]:
    return [drbd.state(here, resource, volume.number) for resource in cluster.drbd_resources(services)
            for volume in drbd.section(here, resource, here.uname).volumes]


def _check_survivor(job: Job, status: cluster.Json) -> None:
    """The old node's data is given up, so this node must have all of it."""
    node = cluster.named(status["nodes"], job.node, "node")
    for name in (service["name"] for service in job.services):
        service = cluster.named(status["services"], name)
        if service["holder"] != status["node"] and not service["stopped"]:
            job.review.obstacle("state", job.here,
                                f"{name} must be active on this node. See `zcsmgr why {name}`")
    if any(state.disk != "UpToDate" for state in _states(job.here, job.services)):
        job.review.obstacle("state", job.here, "its own replica is not UpToDate. See `zcsmgr status`")
    if job.options.disk_only:
        if not node["present"]:
            job.review.obstacle("state", job.new,
                                "--disk-only is for a node that is online. Start zcsmgr there")
    elif not (job.changes.record.resumed or node["fenced"] or node["confirmed"]):
        job.review.obstacle("state", None, f"the old {job.node} is not known to be off. Make sure of that, "
                            f"then run `zcsmgr confirm-down {job.node}`")


def _finish(job: Job) -> None:
    """Before the resync, for which the administrator need not wait."""
    cluster.command(job.here, "cleanup")
    job.new.flush()
    job.changes.record.remove()


def _plan(job: Job, status: cluster.Json, host_key: List[Action]) -> Plan:
    here, console = job.here, job.changes.console
    replicas = Replicas(job)
    machine = None if job.options.disk_only else Machine(job, replicas)
    if not job.changes.record.has(daemon.start_mark(job.new)):
        _check_survivor(job, status)
    replicas.check()
    if machine:
        machine.check()
    job.review.conclude()
    keys = [one["keyfile"] for one in cluster.resources(job.services, "ocf") if "keyfile" in one]
    paths = [path for path in job.layout["files"] + keys if here.exists(path) and (machine or "drbd" in path)]
    copies = [*replicas.edits, *(job.changes.copy(here, job.new, path) for path in paths)]
    steps = (machine.steps(copies) if machine else
             [Step("Copy the configuration", copies), replicas.metadata_step(), replicas.connect_step()])
    finish = Action(here, "zcsmgr cleanup", plan.never, lambda: _finish(job))
    steps[-1].actions.append(finish)
    # Until the resync has ended, `check` reports what `zcsmgr verify` had found on the old disk.
    return Plan(console, [Step("Trust the new host key", host_key), *steps, replicas.resync_step(),
                          Step("Check the pair", [daemon.check(console, here)])])


def _offer_test(job: Job) -> str:
    here, console = job.here, job.changes.console
    if not job.options.crash_test and (job.options.yes or not console.agrees(
            f"\nTest a switchover to {job.node} and back? This interrupts each service twice.")):
        return "Test it with `zcsmgr crash-test --move`."
    Plan(console, [Step(f"Test a switchover of {name}", [daemon.await_readiness(here, name, "switchover"),
                                                         daemon.crash_test(console, here, "--move", name)])
                   for name in (service["name"] for service in job.services)]).apply()
    has_mail = cluster.resources(job.services, "zimbra")
    return "The switchover test has passed." + (daemon.MAIL_NOT_COUNTED if has_mail else "")


def _open_record(record: Record, new: Host, disk_only: bool) -> None:
    """An abandoned record must not vouch for the disk of another machine."""
    answers = {"machine": new.text("/etc/machine-id").strip(), "disk_only": disk_only}
    if record.answers != answers:
        record.start_over()
    record.answers = answers


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    if (options.password_file and not options.fence) or (options.disk_only and options.fence):
        raise UsageError("--password-file needs --fence, and --disk-only excludes both")
    fence_secrets.require_none(here, [options.fence])
    here.lock()
    status, layout, name = cluster.status(here), cluster.layout(here), ssh.host_of(options.node)
    node = cluster.named(status["nodes"], name, "node")
    services = [service for service in layout["services"] if name in service["nodes"]]
    if node["self"] or not services or any(status["node"] not in service["nodes"] for service in services):
        raise Refusal(f"type this command on the node that shares its services with {name}", "UNKNOWN_NODE")
    record = Record(here, f"replace-{name}")
    if node["member"] and not record.resumed:
        if all(state.peer_disk in ("UpToDate", "Inconsistent") for state in _states(here, services)):
            console.details["code"] = "DONE_ALREADY"
            return (f"{name} is in the cluster, and its disk works; nothing was changed. To replace the "
                    "machine, shut it down first. To replace only its disk, first run `drbdadm detach` "
                    "there.")
        if not options.disk_only:
            raise Refusal(f"{name} is in the cluster. Shut it down first, or add --disk-only",
                          "REFUSED_PRESENT")
    console.line(f"Looking at {name} ...")
    new, host_key = peers.connect_to_new(console, here, options.node, options.host_key)
    new.lock(here.name)
    _open_record(record, new, options.disk_only)
    job = Job(options, name, here, new, layout, services, Review(console, options.waive),
              Changes(console, record, options.timeout))
    steps = _plan(job, status, host_key)
    steps.show()
    if options.dry_run:
        return plan.DRY_RUN
    console.confirm("Apply this plan?", options.yes)
    record.save()
    steps.apply()
    tested = _offer_test(job)
    console.line(f"\n{daemon.summary(here)}")
    return f"{name} is a standby again. {tested}"

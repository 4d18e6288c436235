# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr rehearse`: starts Zimbra from a snapshot or from a restored backup, in a container."""
import argparse
import json
import os
import subprocess
import time
from typing import List, NoReturn, Optional

from base.console import STDERR, Console
from base.host import Host, absolute, lies_in
from base.outcome import Failure, Refusal, UsageError
from base.units import format_duration
from mailtest.account import Account, read_account
from node import cluster, disks
from node.cluster import Json
from snapshot import coverage, schedule, volume
from snapshot import run as runs
from verbs.rehearse import container, inside
from zimbra import roles

UNTESTED = ["fencing", "promotion", "the VIP on the network", "the search index", "the license",
            "outside servers"]
# A new network namespace has the kernel's defaults for these, which decide whether a server can listen.
SYSCTLS = [f"/proc/sys/net/{name}" for name in ("ipv4/ip_unprivileged_port_start", "ipv4/ip_nonlocal_bind")]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    runs.add_arguments(parser)
    parser.add_argument("--from", dest="restored", type=absolute)
    parser.add_argument("--mailbox")
    parser.add_argument("--password-file", type=absolute)
    parser.add_argument("--imap-user")


def _is_trial(options: argparse.Namespace) -> bool:
    """Such a run says nothing about a failover."""
    return bool(options.restored or options.command)


def check_options(options: argparse.Namespace) -> None:
    runs.check_options(options)
    if bool(options.mailbox) != bool(options.password_file) or (options.imap_user and not options.mailbox):
        raise UsageError("a login needs both --mailbox ADDRESS and --password-file FILE")
    if _is_trial(options) and (options.scheduled or options.forget):
        raise UsageError("--scheduled and --forget take neither --from nor a command")


def _require_restored(job: runs.Run, directory: str) -> None:
    """Zimbra will write to the directory."""
    if not job.host.exists(f"{directory}/bin/zmcontrol"):
        raise Refusal(f"{directory} has no bin/zmcontrol. Give --from the restored directory of Zimbra")
    device = os.stat(directory).st_dev
    for resource in cluster.resources(job.services, "filesystem"):
        if disks.number(job.host, resource["device"]) == f"{os.major(device)}:{os.minor(device)}" or \
                lies_in(os.path.realpath(directory), [resource["directory"]]):
            raise Refusal(f"{directory} is on the file system of a service. Restore the backup elsewhere")


def _refuse_remote_ldap(job: runs.Run) -> NoReturn:
    unit = schedule.REHEARSAL.unit(job.name)
    timer = f", and disable {unit}.timer on both nodes" if job.options.scheduled else ""
    raise Refusal("this Zimbra server needs the LDAP master on another machine, which the isolated copy must "
                  f"not reach. Test the standby with a planned move instead{timer}")


def _mount_snapshot(job: runs.Run, source: volume.Source, snapshot: str, home: str) -> None:
    """Zimbra's directory may be a subdirectory of the file system."""
    volume.mount(job.host, source, snapshot, f"{runs.WORK}/snapshot", "rw")
    job.host.run("mount", "--bind", f"{runs.WORK}/snapshot/{os.path.relpath(home, source.directory)}",
                 container.DATA)


def _start_container(job: runs.Run, home: str, account: Optional[Account], absent: List[str]) -> Json:
    """absent: the data directories that the copy is known to lack."""
    host, command, began = job.host, job.options.command, time.time()
    container.make_root(host)
    host.write(container.ROOT + inside.JOB, json.dumps({
        "service": job.service, "config": job.config, "node": job.node, "began": job.began,
        "network": os.readlink("/proc/self/ns/net"), "command": command, "account": account,
        "stored_mail": {"is_complete": bool(job.options.restored), "absent": absent, "before": int(began)},
        "sysctls": {path: host.text(path) for path in SYSCTLS}}), 0o600)
    code = job.execute(container.command(host, home), 0.0, container.DATA,
                       stdin=None if command else subprocess.DEVNULL,
                       stdout=STDERR if job.options.json else None)
    report = host.read_object(container.ROOT + inside.REPORT)
    if not report:
        raise Failure(f"the container has ended early, with exit code {code}. If {container.NSPAWN} has not "
                      "said why, memory may have run out")
    job.console.details["times"] = report["steps"]
    if report.get("code") == "STORED_MAIL_MISSING":
        raise Failure(report["failure"], "STORED_MAIL_MISSING")
    if "failure" in report:
        container.save_logs(began)
        raise Failure(f"{report['failure']}. Zimbra's logs are in {container.SAVED_LOGS}", "FAILED_REHEARSAL")
    return report


def _untested(job: runs.Run, home: str, account: Optional[Account], report: Json) -> List[str]:
    """The copy has only the file system with Zimbra's directory."""
    others = [one["name"] for one in job.service["stack"]
              if one["type"] not in ("drbd", "address", "zimbra") and
              not (one["type"] == "filesystem" and lies_in(home, [one["directory"]]))]
    return [*([] if account else ["login and delivery (add --mailbox)"]), *report["untested"],
            *(f"the resource {name}" for name in others), *UNTESTED]


def _describe_stored_mail(stored: Optional[Json]) -> str:
    if not stored:
        return ""
    newest = time.strftime("%Y-%m-%d %H:%M", time.localtime(stored["newest_time"] or 0))
    return (f"zmblobchk found every stored mail: {stored['count']} in {stored['mailboxes']} mailbox"
            f"{'es' * (stored['mailboxes'] != 1)}{f', the newest of {newest}' if stored['count'] else ''}. ")


def _require_ready(job: runs.Run, findings: List[Json]) -> None:
    """The container hides some obstacles of this node, such as a port that is taken."""
    for finding in findings:
        if (finding.get("node"), finding["finding"], finding.get("risk")) == (job.node, "error", None) and \
                finding["object"].startswith((f"{job.name}/", "Zimbra's host name")):
            raise Failure(f"Zimbra starts in the container, but a failover to {job.node} would fail: "
                          f"{finding['text']}", "FAILED_REHEARSAL")


def _rehearse(job: runs.Run) -> str:
    options, home = job.options, cluster.resources([job.service], "zimbra")[0]["directory"]
    account = read_account(options.mailbox, options.imap_user, options.password_file) \
        if options.mailbox else None
    if roles.is_known_to_lack_ldap(job.host, job.name):
        _refuse_remote_ldap(job)
    if job.is_active_node and not options.force:
        raise Refusal(f"{job.node} is the active node, and a second Zimbra could exhaust its memory. "
                      "Rehearse on the standby, or add --force")
    container.require_nspawn(job.host)
    source, snapshot, findings = None, "", []
    if options.restored:
        _require_restored(job, options.restored)
        absent = coverage.saved_elsewhere(job.host)
    else:
        job.require_current()
        source = volume.find_source(job.host, job.service)
        if not lies_in(home, [source.directory]):
            raise Refusal(f"{home} is not on the replicated file system {source.directory}")
        findings = job.findings()
        absent = list(coverage.find(job.host, job.service, source.directory, job.active_node,
                                    findings).directories)
        snapshot = job.take_snapshot(source)
    job.console.line(f"Rehearsing {job.name} on {job.node}. The service is not affected.")
    with job.private_mounts():
        os.mkdir(container.DATA)
        try:
            if source:
                _mount_snapshot(job, source, snapshot, home)
            else:
                job.host.run("mount", "--bind", options.restored, container.DATA)
            if not roles.parse(job.host.text(f"{container.DATA}/{roles.LOCALCONFIG}")).has_master:
                _refuse_remote_ldap(job)
            report = _start_container(job, home, account, absent)
        finally:
            if source:
                volume.drop_unwritten(snapshot, container.DATA)
    untested = _untested(job, home, account, report)
    job.console.details.update({"start_s": report["start_s"], "untested": untested,
                                "stored_mail": report["stored_mail"]})
    if not _is_trial(options):
        _require_ready(job, findings)
    return (f"Zimbra starts on {job.node} in {format_duration(report['start_s'])}. "
            f"{_describe_stored_mail(report['stored_mail'])}Not tested: {', '.join(untested)}.")


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    if options.command:
        console.leave_standard_output()
    job = runs.Run(schedule.REHEARSAL, options, console, host)
    if options.forget:
        return job.forget()
    standbys = [node for node in job.current_nodes if node != job.active_node]
    reason = job.why_not_scheduled(standbys) if options.scheduled else None
    return reason or job.perform(lambda: _rehearse(job), is_recorded=not _is_trial(options))

# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup`: runs the administrator's command on a read-only snapshot."""
import argparse
import os
import shlex
import shutil
from contextlib import suppress
from typing import Dict, List

from base.console import STDERR, Console
from base.host import Host, lies_in
from base.outcome import Failure, Refusal, UsageError
from base.units import format_duration
from node import cluster
from snapshot import coverage, leftovers, options_file, schedule, volume
from snapshot import run as runs
from verbs.backup import access

GRACE_S = 3.0


def add_arguments(parser: argparse.ArgumentParser) -> None:
    runs.add_arguments(parser)
    parser.add_argument("--clean-up", action="store_true")
    parser.add_argument("--verdict", action="store_true")
    parser.add_argument(coverage.OPTION, type=coverage.parse_directory, action="append", default=[])
    # The command gets the caller's directory and umask, which this program is about to change.
    parser.set_defaults(directory="/", umask=os.umask(0o022))
    with suppress(OSError):
        parser.set_defaults(directory=os.getcwd())


def check_options(options: argparse.Namespace) -> None:
    runs.check_options(options)
    if bool(options.command) + options.clean_up + options.forget + options.verdict != 1:
        raise UsageError("give either the backup command after --, or --forget, --clean-up or --verdict; see "
                         "`zcsmgr backup --help`")


def _verdict(host: Host) -> str:
    """For the backup command, when its program has ended. A snapshot that is valid now has always been."""
    under_way = host.read_object(leftovers.UNDER_WAY)
    if "ZCSMGR_DIRECTORY" not in os.environ or "verdict" not in under_way:
        raise Refusal("--verdict is for the command that `zcsmgr backup` runs")
    volume.percent_full(host, under_way["snapshot"])
    return str(under_way["verdict"])


def _clean_up(host: Host) -> str:
    try:
        with leftovers.locked() as lock_fd:
            found = leftovers.remove(host, lock_fd)
    except leftovers.Busy:
        return "A backup or a rehearsal is running, and cleans up after itself."
    return "Removed what an earlier run had left." if found else "Nothing was left behind."


def _require_synced(job: runs.Run, findings: List[cluster.Json], outside: coverage.Outside) -> None:
    """A snapshot has only what a power failure would leave on the replica. An active node with zcsmgr 0.4.0
    reports misplaced data, but not its directory. A volume that compresses damages only the last seconds of
    mail, which is no reason to have no backup."""
    risks = ["durability", *([] if outside.directories else ["local-data"])]
    for finding in findings:
        if finding.get("risk") in risks and finding["finding"] == "error" and \
                finding["object"].startswith(f"{job.name}/"):
            if finding.get("cause") == "compresses":
                job.console.paragraph(f"Warning: {finding['text']}. Until then, the mail of the last 35 s "
                                      "before a backup can be damaged in that archive, and in later ones.")
                continue
            raise Refusal(f"the snapshot would lack data: {finding['object']}: {finding['text']}. To back up "
                          "anyway, add --force", "DURABILITY_IN_DOUBT")


def _execute(job: runs.Run, directory: str, outside: List[str]) -> None:
    options, program = job.options, job.options.command[0]
    os.umask(options.umask)
    try:
        with access.watched(directory, job.console.line) as was_read:
            code = job.execute(options.command, GRACE_S, directory, stdout=STDERR if options.json else None,
                               cwd=options.directory if os.path.isdir(options.directory) else "/",
                               env={**os.environ, "ZCSMGR_SERVICE": job.name, "ZCSMGR_DIRECTORY": directory,
                                    "ZCSMGR_NOT_ON_SNAPSHOT": "\n".join(outside)})
            if code != 0:
                ending = f"exited with {code}" if code > 0 else f"was killed by signal {-code}"
                raise Failure(f"{program} {ending}", "COMMAND_FAILED")
            if not was_read():
                raise Failure(f"{program} has read nothing in {directory}. Only the command and its children "
                              "see the snapshot, not a systemd unit, Docker or a backup agent",
                              "SNAPSHOT_NOT_READ")
    finally:
        os.umask(0o022)


def _incomplete(missing: Dict[str, str]) -> Failure:
    names = ", ".join(f"{path} ({what})" for path, what in missing.items())
    options = " ".join(f"{coverage.OPTION} {shlex.quote(path)}" for path in missing)
    return Failure(f"only the replica was saved, without {names}. Back that up by other means, and add "
                   f"`{options}` to OPTIONS in {options_file.path_of('backup')}", "BACKUP_INCOMPLETE")


def _back_up(job: runs.Run) -> str:
    options, program = job.options, job.options.command[0]
    job.require_current()
    if job.is_active_node and job.current_nodes[0] != job.node and not options.force:
        raise Refusal(f"{job.node} is the active node. Run the backup on {job.current_nodes[0]}, or add "
                      "--force")
    source = volume.find_source(job.host, job.service)
    if not shutil.which(os.path.join(options.directory, program) if "/" in program else program):
        raise Refusal(f"{program} is missing or not executable")
    findings = job.findings()
    outside = coverage.find(job.host, job.service, source.directory, job.active_node, findings)
    if not options.force:
        _require_synced(job, findings, outside)
    declared = [*options.saved_elsewhere, *coverage.saved_elsewhere(job.host)]
    elsewhere = [path for path in outside.directories if lies_in(path, declared)]
    missing = {path: what for path, what in outside.directories.items() if path not in elsewhere}
    job.console.details.update({"missing": list(missing), "saved_elsewhere": elsewhere})
    snapshot = job.take_snapshot(source, verdict="partial" if missing else "whole")
    with job.private_mounts(follows_node=True):
        volume.mount(job.host, source, snapshot, source.directory, "ro")
        _execute(job, source.directory, list(outside.directories))
    job.console.details.update({"duration_s": round(job.elapsed_s),
                                "snapshot_percent": round(job.percent_full)})
    if missing:
        raise _incomplete(missing)
    return (f"{job.name}: backed up in {format_duration(job.elapsed_s)}. The snapshot was "
            f"{job.percent_full:.0f} % full, and is removed." +
            (f" Saved elsewhere: {', '.join(elsewhere)}." if elsewhere else "") +
            ("" if outside.is_current else " The service could not list its data directories, so one that "
             "was added since this node's last run may be missing."))


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    if options.clean_up:
        return _clean_up(host)
    if options.verdict:
        return _verdict(host)
    console.leave_standard_output()
    job = runs.Run(schedule.BACKUP, options, console, host)
    if options.forget:
        return job.forget()
    reason = job.why_not_scheduled(job.current_nodes) if options.scheduled else None
    return reason or job.perform(lambda: _back_up(job))

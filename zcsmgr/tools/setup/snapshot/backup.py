# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup`: runs the administrator's command on a read-only snapshot."""
import argparse
import os
import shutil
from contextlib import suppress

from base.console import STDERR, Console
from base.host import Host
from base.outcome import Failure, Refusal, UsageError
from base.units import format_duration
from node import cluster
from snapshot import leftovers, volume
from snapshot import run as runs

GRACE_S = 2.0
EVERY_DAYS = 1


def add_arguments(parser: argparse.ArgumentParser) -> None:
    runs.add_arguments(parser)
    parser.add_argument("--clean-up", action="store_true")
    # The command gets the caller's directory and umask, which this program is about to change.
    parser.set_defaults(directory="/", umask=os.umask(0o022))
    with suppress(OSError):
        parser.set_defaults(directory=os.getcwd())


def _clean_up(host: Host) -> str:
    try:
        with leftovers.locked() as lock_fd:
            found = leftovers.remove(host, lock_fd)
    except leftovers.Busy:
        return "A backup or a rehearsal is running, and cleans up after itself."
    return "Removed what an earlier run had left." if found else "Nothing was left behind."


def _require_complete(job: runs.Run) -> None:
    """A snapshot has only what a power failure would leave on the replica."""
    for finding in cluster.ask(job.host, "check", "--config", job.config):
        if finding.get("risk") in ("durability", "local-data") and finding["finding"] == "error" and \
                finding["object"].startswith(f"{job.name}/"):
            raise Refusal(f"the snapshot would lack data: {finding['object']}: {finding['text']}. To back up "
                          "anyway, add --force", "DURABILITY_IN_DOUBT")


def _execute(job: runs.Run, directory: str) -> int:
    options = job.options
    os.umask(options.umask)
    try:
        return job.execute(options.command, GRACE_S, stdout=STDERR if options.json else None,
                           cwd=options.directory if os.path.isdir(options.directory) else "/",
                           env={**os.environ, "ZCSMGR_SERVICE": job.name, "ZCSMGR_DIRECTORY": directory})
    finally:
        os.umask(0o022)


def _back_up(job: runs.Run) -> str:
    options, program = job.options, job.options.command[0]
    job.require_current()
    if job.is_active_node and job.current_nodes[0] != job.node and not options.force:
        raise Refusal(f"{job.node} is the active node. Run the backup on {job.current_nodes[0]}, or add "
                      "--force")
    source = volume.find_source(job.host, job.service)
    if not shutil.which(os.path.join(options.directory, program) if "/" in program else program):
        raise Refusal(f"{program} is missing or not executable")
    if not options.force:
        _require_complete(job)
    snapshot = job.take_snapshot(source)
    with job.private_mounts():
        volume.mount(job.host, source, snapshot, source.directory, "ro")
        code = _execute(job, source.directory)
    if code != 0:
        ending = f"exited with {code}" if code > 0 else f"was killed by signal {-code}"
        raise Failure(f"{program} {ending}", "COMMAND_FAILED")
    job.console.details.update({"duration_s": round(job.elapsed_s),
                                "snapshot_percent": round(job.percent_full)})
    return (f"{job.name}: backed up in {format_duration(job.elapsed_s)}. The snapshot was "
            f"{job.percent_full:.0f} % full, and is removed.")


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    if bool(options.command) + options.clean_up + options.forget != 1:
        raise UsageError("give either the backup command after --, or --forget, or --clean-up; see "
                         "`zcsmgr backup --help`")
    if options.clean_up:
        return _clean_up(host)
    console.leave_standard_output()
    job = runs.Run("backup", "drbd", options, console, host)
    if options.forget:
        return job.forget()
    reason = job.why_not_scheduled(EVERY_DAYS, job.current_nodes) if options.scheduled else None
    return reason or job.perform(lambda: _back_up(job))

# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives a new machine the surviving node's schedules of backups and rehearsals. It is the standby, so all
runs are its turn."""
import os
from contextlib import suppress
from typing import List

from base.outcome import UsageError
from base.plan import Step
from node import systemd
from snapshot import options_file
from snapshot.schedule import KINDS, SCRIPT, UNITS
from verbs.replace_node.job import Job

FILES = (f"{SCRIPT}*", "/etc/zcsmgr/restic-*", "/etc/zcsmgr/borg-*", options_file.path_of("rehearse"),
         f"{UNITS}/zcsmgr-backup@*.d/*.conf", f"{UNITS}/zcsmgr-rehearse.*.d/*.conf")
PACKAGES = {"restic": "restic", "borg": "borgbackup", "systemd-nspawn": "systemd-container"}


def _timers(job: Job) -> List[str]:
    timers = {f"{kind.unit(service['name'])}.timer" for kind in KINDS.values() for service in job.services}
    return sorted(timer for timer in timers if systemd.look(job.here, timer).is_enabled)


def _files(job: Job) -> List[str]:
    paths = job.here.matches(*FILES)
    with suppress(UsageError):  # `zcsmgr check` reports that.
        paths += options_file.values(options_file.read(job.here, "rehearse").words, "--password-file")
    return list(filter(os.path.isfile, paths))


def check(job: Job) -> None:
    """No obstacle: the pair needs its second replica more urgently."""
    lacking = [package for program, package in PACKAGES.items()
               if job.here.which(program) and not job.new.which(program)]
    if lacking and _timers(job):
        job.review.note(f"{job.new.name} will run the scheduled backups and rehearsals. Install "
                        f"{' and '.join(lacking)} there, as on {job.here.name}.")


def step(job: Job) -> Step:
    changes = job.changes
    return Step("Restore the schedule of backups and rehearsals", [
        *(changes.copy(job.here, job.new, path) for path in _files(job)),
        *(systemd.enable(changes, job.new, timer) for timer in _timers(job))])

# SPDX-License-Identifier: GPL-2.0-or-later
"""The order in which the programs get the wanted files, and the way back.

The steps follow from how the running programs differ from the wanted files. So the same steps put an edit
into effect, finish an interrupted run, and go back, with the previous files as the wanted ones."""
from typing import Callable, List, NoReturn, Optional, Set, TypeVar

from base import plan
from base.outcome import Failure, Interrupted
from base.plan import Action, Plan, Step, never
from node import daemon
from verbs.copy_config import corosync_change, files, observation
from verbs.copy_config.corosync_change import CorosyncChange
from verbs.copy_config.daemon_change import DaemonChange
from verbs.copy_config.drbd_change import DrbdChange
from verbs.copy_config.job import Job

Part = TypeVar("Part")


def order_steps(job: Job, write_files: Step, drbd: Optional[DrbdChange], ring: Optional[CorosyncChange],
                zcsmgr: DaemonChange) -> List[Step]:
    reloads = [Step("Reload Corosync", ring.actions() if ring else []),
               Step("Reload zcsmgr", zcsmgr.actions())]
    # The watchdog must outlast the token, so it is lengthened first and shortened last. Otherwise a restart
    # is the last step forward, and the first one back.
    growth_ms = ring.token_growth_ms if ring else 0
    if growth_ms > 0 or (growth_ms == 0 and job.transaction.undoing):
        reloads.reverse()
    first = [Step("Stop the standby's quorum client", ring.before_copy() if ring else []), write_files]
    options = Step("Change DRBD's options", drbd.actions if drbd else [])
    if job.transaction.undoing:  # A service may be down, and must not wait for DRBD.
        return [*first, *reloads, options]
    observe = Action(job.here, "(compare the cluster with its state before the change)", never,
                     lambda: observation.observe(job))
    return [*first, options, *reloads, Step("Observe the effect", [observe])]


def _unless_broken_before(job: Job, paths: Set[str], prepare: Callable[[], Part]) -> Optional[Part]:
    """Prepares the change of one program. If only other files were edited, its obstacles were there before.
    They then become notes, and the program is left alone."""
    if job.edited & paths or not job.edited:
        return prepare()
    review, count = job.review, len(job.review.obstacles)
    with review.collecting("unedited"):
        part = prepare()
    if len(review.obstacles) == count:
        return part
    for obstacle in review.obstacles[count:]:
        review.note(f"left as it is, since this change does not edit {min(paths)}: {obstacle['text']}")
    del review.obstacles[count:]
    return None


def prepare_corosync(job: Job) -> Optional[CorosyncChange]:
    def prepare() -> CorosyncChange:
        change = CorosyncChange(job)
        change.check()
        return change
    return _unless_broken_before(job, corosync_change.FILES, prepare)


def prepare_drbd(job: Job) -> Optional[DrbdChange]:
    with job.review.collecting("drbd"):
        return _unless_broken_before(job, job.drbd_files, lambda: DrbdChange(job))
    return None


def _finish(job: Job) -> None:
    job.changes.record.remove()
    job.transaction.finish()


def reason(failure: Failure) -> str:
    return str(failure).replace(plan.REPEAT, "").rstrip(".")


def go_back(job: Job) -> NoReturn:
    console, change = job.changes.console, job.transaction
    console.heading("\nGoing back to the previous configuration")
    change.save()
    job = job.wanting(change.previous)
    restore = Step("Restore the files", [files.restore(job, host) for host in job.hosts])
    Plan(console, order_steps(job, restore, prepare_drbd(job), prepare_corosync(job),
                              DaemonChange(job))).apply()
    _finish(job)
    if not job.edited:
        raise Failure(f"{change.undoing}. No previous files are known. Undo your edit yourself, and repeat "
                      "the command")
    text = (f"the change was undone: {change.undoing}. The previous files are back on all nodes, and your "
            f"edit is in {files.describe_edit(job)}")
    try:
        observation.observe(job)
    except Interrupted:
        raise Failure(text, "CHANGE_UNDONE") from None
    except Failure as failure:
        raise Failure(f"{text}. But {reason(failure)}. See `zcsmgr why`") from None
    raise Failure(f"{text}. The cluster is as it was before", "CHANGE_UNDONE")


def _check(job: Job) -> Optional[Failure]:
    """Fails if the change has caused an error. Returns the failure for errors that were there before."""
    console = job.changes.console
    try:
        daemon.check_after_change(console, job.here)
    except Failure as failure:
        if failure.code != "CHECK_FAILED":
            raise
        with console.busy("    checking whether the previous files have these errors too"):
            new = observation.find_new_errors(job, console.details["findings"]) if job.edited else []
        if new:
            raise Failure(new[0]) from None
        return failure
    return None


def put_into_effect(job: Job, steps: Plan) -> None:
    change = job.transaction
    change.before = change.before or observation.count_before(job)
    change.save()
    try:
        steps.apply()
        old_errors = _check(job)
    except Interrupted:
        raise
    except Failure as failure:
        if failure.code == "SSH_FAILED":
            raise
        change.undoing = reason(failure)
        job.changes.console.paragraph(change.undoing, "    ")
        go_back(job)
    _finish(job)
    if old_errors:
        raise old_errors

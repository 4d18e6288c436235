# SPDX-License-Identifier: GPL-2.0-or-later
"""Removes what a run has made, also if the run was killed or the node has lost power.

A run holds a lock, and describes itself in UNDER_WAY before it makes anything. Whoever gets the lock and
finds that file cleans up: the run's janitor process, zcsmgr-snapshot-cleanup.service, or the next run."""
import fcntl
import glob
import json
import os
import signal
from contextlib import contextmanager, suppress
from typing import Iterator, List

from base import agent
from base.host import Host, try_lock, wait_until
from base.outcome import Failure, Refusal
from node.cluster import Json
from snapshot import record, volume

LOCK = "/run/zcsmgr-snapshot.lock"
UNDER_WAY = f"{record.DIRECTORY}/under-way"
# The source of a mount that exactly the processes of a run can see, whatever they do to their parentage.
MARK = "zcsmgr-snapshot-run"
LOCK_S = 5.0
EXIT_S = 60.0


class Busy(Refusal):
    code = "REFUSED_BUSY"


def _open_lock() -> int:
    return os.open(LOCK, os.O_RDWR | os.O_CREAT, 0o600)


@contextmanager
def locked() -> Iterator[int]:
    fd = _open_lock()
    try:
        if not wait_until(lambda: try_lock(fd), LOCK_S, 0.1):
            raise Busy("another backup or rehearsal is running on this node. Wait until it has finished")
        yield fd
    finally:
        os.close(fd)


@contextmanager
def undisturbed() -> Iterator[None]:
    """Signals take effect afterwards."""
    before = signal.pthread_sigmask(signal.SIG_BLOCK, agent.ENDING_SIGNALS)
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def _signal_all(number: int) -> List[int]:
    found = []
    for path in glob.glob("/proc/[0-9]*/mountinfo"):
        pid = int(path.split("/")[2])
        with suppress(OSError), open(path, "rb") as file:
            if pid != os.getpid() and f" {MARK} ".encode() in file.read():
                os.kill(pid, number)
                found.append(pid)
    return found


def end_processes(grace_s: float = 0.0) -> None:
    """grace_s: the time after SIGINT, and again after SIGTERM, in which a backup program can unlock its
    repository. restic before 0.17 does that only on SIGINT."""
    for number in signal.SIGINT, signal.SIGTERM:
        if grace_s and _signal_all(number):
            wait_until(lambda: not _signal_all(0), grace_s, 0.1)
    wait_until(lambda: not _signal_all(signal.SIGKILL), EXIT_S, 0.05)


def announce(host: Host, run: Json) -> None:
    """run: "origin" and "snapshot", unless there is no snapshot; "result", the arguments of record.write() in
    case the run does not finish, unless it records nothing; and a backup's "verdict"."""
    host.write(UNDER_WAY, json.dumps(run) + "\n")


def remove(host: Host, lock_fd: int, is_own: bool = False) -> bool:
    """Returns whether there was a run. is_own: the caller is that run, and records its result itself."""
    try:
        run = dict(json.loads(host.text(UNDER_WAY)))
    except (ValueError, TypeError):
        return False
    with undisturbed():
        end_processes()
        result = run.pop("result", None)
        if result and not is_own:
            record.write(host, **result)
        try:
            if "snapshot" in run:
                volume.remove(host, lock_fd, run["origin"], run["snapshot"])
        except Failure:
            announce(host, run)
            raise
        host.remove(UNDER_WAY)
    if result and not is_own:
        record.publish(host, result["service"], result["kind"])
    return True


def _janitor(host: Host) -> None:
    os.setsid()
    for number in agent.ENDING_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    null = os.open(os.devnull, os.O_RDWR)
    for fd in map(int, os.listdir("/proc/self/fd")):
        if fd <= 2:
            os.dup2(null, fd)
        elif fd != null:
            with suppress(OSError):
                os.close(fd)
    lock_fd = _open_lock()
    fcntl.flock(lock_fd, fcntl.LOCK_EX)
    remove(host, lock_fd)


@contextmanager
def janitor(host: Host) -> Iterator[None]:
    """A process that waits for the lock, which the caller holds. It gets it only if the caller is killed."""
    pid = os.fork()
    if pid == 0:
        try:
            _janitor(host)
        finally:
            os._exit(0)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)

# SPDX-License-Identifier: GPL-2.0-or-later
"""What a backup and a rehearsal share: their options, the snapshot's life, and the recorded result."""
import argparse
import os
import subprocess
import time
from contextlib import contextmanager, suppress
from typing import Any, Callable, Iterator, List, Optional

from base import agent
from base.console import Console, progress_pause_s
from base.estimate import Estimate
from base.host import LONG_S, Host
from base.outcome import Failure, Interrupted, Refusal, Timeout, UsageError
from base.units import format_duration, format_size, matching, parse_size
from node import cluster, private_mounts
from snapshot import leftovers, record, schedule, volume, watch
from snapshot.reads import STALL_S, Reads
from snapshot.schedule import DAY_S

WORK = "/run/zcsmgr-snapshot"  # has content only in the run's mount namespace
POLL_S = 1.0
FULLNESS_S = 5.0  # between two looks at the snapshot
RETRIES_S = 3 * 3600  # covers the later times of the shipped timers


def _parse_days(text: str) -> int:
    return int(matching(text, "[1-9][0-9]{0,2}", "a number of days"))


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("service", nargs="?")
    parser.add_argument("--size", type=parse_size)
    parser.add_argument("--scheduled", action="store_true")
    parser.add_argument("--timer", action="store_true")
    parser.add_argument("--every", type=_parse_days)
    parser.add_argument("--force", action="store_true")
    parser.add_argument("--forget", action="store_true")


def check_options(options: argparse.Namespace) -> None:
    if (options.every or options.timer) and not options.scheduled:
        raise UsageError(f"{'--every' if options.every else '--timer'} needs --scheduled")


def _give_way() -> None:
    os.nice(10)
    with suppress(OSError), open("/proc/self/oom_score_adj", "w", encoding="ascii") as file:
        file.write("1000")


class Run:
    def __init__(self, kind: schedule.Kind, options: argparse.Namespace, console: Console,
                 host: Host) -> None:
        self.kind, self.options, self.console, self.host = kind.name, options, console, host
        status = cluster.status(host)
        self.node, self.config = status["node"], status["config"]["path"]
        self.services = cluster.layout(host, self.config, self.node)["services"]
        self.service = cluster.choose(self.services, options.service, kind.resource_type, self.node)
        self.name = self.service["name"]
        state = cluster.named(status["services"], self.name)
        self.active_node, self.current_nodes = state["holder"], watch.current_nodes(status, state)
        self.is_active_node = self.active_node == self.node
        self.began = time.monotonic()
        self.percent_full = 0.0
        self._watch = watch.Watch(host, status, self.name)
        self._estimate = Estimate()
        self._snapshot = ""
        self._lock_fd = -1
        self._every_s = kind.every_s(options) if options.scheduled else 0
        self._unit = kind.unit(self.name)
        self._is_beside_schedule = not options.scheduled and schedule.exists(host, kind, self.name)
        self._is_recorded = False

    @property
    def elapsed_s(self) -> float:
        return time.monotonic() - self.began

    # ---- whether to run -------------------------------------------------------------------

    def forget(self) -> str:
        record.write(self.host, self.name, self.kind, "forgotten")
        record.publish(self.host, self.name, self.kind)
        return (f"{self.name}: the status no longer shows a {self.kind}. None is expected, unless "
                f"{self._unit}.timer is enabled.")

    def _pause_s(self) -> float:
        """How long a success satisfies the schedule. A shipped timer sets the interval by itself, so only its
        later times are skipped: a run that the administrator has started meanwhile cancels nothing."""
        return RETRIES_S if self.options.timer and not self.options.every else self._every_s - DAY_S / 2

    def why_not_scheduled(self, nodes: List[str]) -> Optional[str]:
        """The timer fires on all nodes, and several times. The first of the nodes does the work."""
        if record.start_clock(self.host, self.name, self.kind, self._every_s, self.node):
            record.publish(self.host, self.name, self.kind)
        last = record.read(self.host, self.name, self.kind)
        if nodes[:1] != [self.node]:
            turn = f"it is the turn of {nodes[0]}" if nodes else "no node is ready for it"
            return f"{self.name}: no {self.kind} on {self.node}: {turn}."
        if last.get("result") == "ok" and last.get("every_s") == self._every_s and \
                0 <= time.time() - last.get("success_time", 0) < self._pause_s():
            return f"{self.name}: no {self.kind} is due."
        return None

    def require_current(self) -> None:
        if self.node not in self.current_nodes:
            raise Refusal(f"the replica on {self.node} is not up to date. See `zcsmgr status`")

    def findings(self) -> List[cluster.Json]:
        """Of `zcsmgr check`, on all nodes. That may take minutes, so it comes before the snapshot."""
        return list(cluster.ask(self.host, "check", "--config", self.config))

    # ---- the run --------------------------------------------------------------------------

    def _result(self, result: str, **keys: Any) -> cluster.Json:
        return {"service": self.name, "kind": self.kind, "result": result, "every_s": self._every_s,
                "node": self.node, **keys}

    def _conclude(self, result: str, **keys: Any) -> None:
        if self._is_recorded:
            with leftovers.undisturbed():
                record.write(self.host, **self._result(result, **keys))
                record.publish(self.host, self.name, self.kind)

    def perform(self, work: Callable[[], str], is_recorded: bool = True) -> str:
        """Nobody reads the refusal of a scheduled run, so that counts as a failure. A wrong option is
        recorded by schedule.command_line()."""
        self._is_recorded = is_recorded and not self._is_beside_schedule
        if is_recorded and self._is_beside_schedule:
            self.console.line(f"This {self.kind} is not recorded, because the status follows the schedule. "
                              f"To repeat a scheduled one, run `systemctl start {self._unit}`.")
        try:
            with self.console.never_blocking(), leftovers.locked() as self._lock_fd:
                if leftovers.remove(self.host, self._lock_fd):
                    self.console.line("Removed what an earlier run had left.")
                with leftovers.janitor(self.host):
                    self.host.lock()
                    try:
                        text = work()
                    finally:
                        leftovers.remove(self.host, self._lock_fd, is_own=True)
        except Failure as failure:
            if not isinstance(failure, UsageError if self.options.scheduled else (Refusal, UsageError)):
                is_fault = failure.code not in (Interrupted.code, leftovers.Busy.code)
                self._conclude("failed" if is_fault else "interrupted", text=str(failure))
            raise
        finally:
            agent.unlock()  # The closing message may wait for its reader.
        self._conclude("ok", duration_s=round(self.elapsed_s))
        return text

    def _announce(self, **made: str) -> None:
        unfinished = self._result("failed", text="it was killed, or the node lost power")
        leftovers.announce(self.host, {**made, **({"result": unfinished} if self._is_recorded else {})})

    def take_snapshot(self, source: volume.Source, **facts: str) -> str:
        """facts: for leftovers.announce()."""
        size = volume.choose_size(self.host, source, self.options.size)
        path = volume.path_of(source, self.name)
        self._watch.check()
        self._announce(origin=source.volume.path, snapshot=path, **facts)
        with leftovers.undisturbed():
            volume.create(self.host, self._lock_fd, source, path, size)
        self._snapshot = path
        self.console.line(f"Snapshot of the replica on {self.node} at {time.strftime('%H:%M:%S')}, with "
                          f"{format_size(size)} for changes")
        self._watch.check()
        return path

    @contextmanager
    def private_mounts(self, follows_node: bool = False) -> Iterator[None]:
        if not self._snapshot:
            self._announce()
        os.makedirs(WORK, exist_ok=True)
        with private_mounts.entered(self.host, self.services, follows_node):
            self.host.run("mount", "-t", "tmpfs", "-o", "mode=700", leftovers.MARK, WORK)
            yield

    def _check_snapshot(self) -> None:
        if self._snapshot:
            self.percent_full = volume.percent_full(self.host, self._snapshot)

    def _expected_end(self, reads: Reads) -> str:
        """Nobody knows how much an incremental backup will read. One that takes much longer than the last is
        probably reading everything, as the first one does."""
        end = self._estimate.describe(reads.used_bytes - reads.read_bytes)
        last_s = record.read(self.host, self.name, self.kind).get("duration_s", 0)
        if self.elapsed_s < 2 * last_s:
            return f"; the last backup took {format_duration(last_s)}"
        return f"; if all {format_size(reads.used_bytes)} are read{end}" if end else ""

    def _show_progress(self, reads: Reads) -> None:
        """Whole lines, since the command writes to the same terminal."""
        amount = f"; {format_size(reads.read_bytes)} read" if reads.read_bytes else ""
        fullness = f"; the snapshot is {self.percent_full:.0f} % full" if self._snapshot else ""
        end = self._expected_end(reads) if self.kind == schedule.BACKUP.name else ""
        self.console.line(f"{self.name}: {self.kind} running for {format_duration(self.elapsed_s)}{amount}"
                          f"{fullness}{end}")

    def _check_time(self, reads: Reads) -> None:
        """--timeout replaces the limit on a stall, for a command that works for long without reading."""
        timeout_s = self.options.timeout or LONG_S
        if self.elapsed_s > timeout_s:
            longer = ", or give a longer --timeout" if timeout_s < LONG_S else ""
            raise Timeout(f"not finished within {format_duration(timeout_s)}. Find out what is slow{longer}")
        if reads.is_stalled and not self.options.timeout:
            raise Timeout(f"no progress for {format_duration(STALL_S)} in reading the data. Find out what "
                          "hangs. If the command needs that long for other work, give --timeout")

    def _supervise(self, process: "subprocess.Popen[bytes]", reads: Reads) -> None:
        looked = shown = time.monotonic()
        while True:
            with suppress(subprocess.TimeoutExpired):
                process.wait(POLL_S)
                return
            self._watch.check()
            if time.monotonic() > looked + FULLNESS_S:
                looked = time.monotonic()
                self._check_snapshot()
            reads.update()
            self._check_time(reads)
            if time.monotonic() > shown + progress_pause_s(self.elapsed_s):
                shown = time.monotonic()
                self._show_progress(reads)

    def execute(self, argv: List[str], grace_s: float, directory: str, **more: Any) -> int:
        """Returns the exit code, when none of the command's processes is left. The snapshot was valid all
        the time. grace_s: as for leftovers.end_processes(); directory: has the data that the command reads;
        more: for Popen."""
        reads = Reads(self.host, directory)
        process = subprocess.Popen(["ionice", "-t", "-c2", "-n7", *argv], preexec_fn=_give_way, **more)
        try:
            self._supervise(process, reads)
        finally:
            with leftovers.undisturbed():
                leftovers.end_processes(grace_s)
        self._check_snapshot()
        return process.returncode

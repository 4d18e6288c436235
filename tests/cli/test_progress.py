# SPDX-License-Identifier: GPL-2.0-or-later
"""Work that takes hours, on a simulated clock: what it shows, and when it is ended."""
import argparse
import calendar
import re
import subprocess
import threading
import time
from unittest import mock

import pytest

from support.cli.command import DEADLINE_S

from base.changes import Changes
from base.console import Console
from base.estimate import Estimate
from base.outcome import Failure, Interrupted, Timeout
from base.units import GIB, KIB, MIB, TIB
from node import drbd, replica
from snapshot import run as runs, schedule
from verbs import grow
from verbs.verify import compare, repair, volumes

HOUR_S, DAY_S = 3600, 86400
NOON = calendar.timegm((2030, 5, 6, 12, 0, 0))
RATE = 20 * MIB  # a second; 2 TiB then take 29 h 7 min


class Clock:
    now = 0.0

    def sleep(self, seconds):
        self.now += seconds


@pytest.fixture(name="clock")
def _clock(monkeypatch):
    clock = Clock()
    monkeypatch.setattr(time, "monotonic", lambda: clock.now)
    monkeypatch.setattr(time, "time", lambda: NOON + clock.now)
    monkeypatch.setattr(time, "sleep", lambda seconds: clock.sleep(max(seconds, 10)))
    monkeypatch.setattr(time, "localtime", time.gmtime)
    return clock


def lines(capfd):
    return capfd.readouterr().out.splitlines()


# ---- the estimate -----------------------------------------------------------------------------------


def estimate_after(clock, *samples):
    """samples: the seconds since the last sample, and the work that is left."""
    estimate, text = Estimate(), ""
    for seconds, left in samples:
        clock.sleep(seconds)
        text = estimate.describe(left)
    return text


@pytest.mark.parametrize("samples, text", [
    ([(0, 100), (60, 99)], ", ends in about 1 h 39 min, at 13:40"),
    ([(0, 1000), (60, 999)], ", ends in about 16 h 39 min, at 2030-05-07 04:40"),
    ([(0, 0), (60, 100), (60, 99)], ", ends in about 1 h 39 min, at 13:41"),
    ([(0, 9000), (HOUR_S, 300), (HOUR_S, 200)], ", ends in about 2 h 0 min, at 16:00")],
    ids=["today", "tomorrow", "the work begins late", "the rate drops"])
def test_the_end_follows_from_the_recent_rate(clock, samples, text):
    assert estimate_after(clock, *samples) == text


@pytest.mark.parametrize("samples", [
    [(0, 100)], [(0, 100), (2, 99)], [(0, 100), (60, 100)], [(0, 100), (60, 50), (HOUR_S, 50)],
    [(0, 2 * TIB), (600, 2 * TIB - 4 * KIB)], [(0, 100), (60, -5)]],
    ids=["one sample", "too early", "not begun", "stalled", "nearly stalled", "more work than expected"])
def test_no_end_is_shown_without_a_rate(clock, samples):
    assert estimate_after(clock, *samples) == ""


# ---- DRBD -------------------------------------------------------------------------------------------


def resyncing(clock, replication="SyncSource"):
    """DRBD marks the blocks only after the first look."""
    left = max(2 * TIB - int(clock.now * RATE), 0)
    if not left:
        return drbd.State("Primary", "UpToDate", "Connected", "Established", "UpToDate", 2 * TIB, 0)
    return drbd.State("Primary", "UpToDate", "Connected", replication, "Inconsistent", 2 * TIB,
                      left if clock.now else 0)


def await_resync(monkeypatch, state):
    monkeypatch.setattr(drbd, "state", lambda *_: state())
    replica.await_resync(Changes(Console(False), None, None), None, drbd.Volume("r0", 0, 0, "", "")).apply()


def expect_a_day_of_progress(log):
    assert len(log) < 250 and all(len(line) < 80 for line in log)
    assert all(re.search(r"ends in about .*, at (2030-05-07 )?17:0\d$", line) for line in log[2:]), log


def test_a_resync_shows_its_end_and_does_not_flood_a_log(clock, monkeypatch, capfd):
    await_resync(monkeypatch, lambda: resyncing(clock))
    log = lines(capfd)
    expect_a_day_of_progress(log[:-1])
    assert log[1] == "  resync: 1.999 TiB left, ends in about 29 h 6 min, at 2030-05-07 17:07"


def test_a_paused_resync_shows_no_end(clock, monkeypatch, capfd):
    await_resync(monkeypatch, lambda: resyncing(clock, "PausedSyncS" if clock.now > HOUR_S else "SyncSource"))
    assert lines(capfd)[-2].endswith(" left, paused")


def verified_volume(state):
    return volumes.Volume("r0", 0, 0, "", True, "", state)


def test_a_repair_shows_its_end(clock, monkeypatch, capfd):
    monkeypatch.setattr(drbd, "state", lambda *_: resyncing(clock))
    repair.await_resync(None, Console(False), [verified_volume(None)], 7 * DAY_S)
    expect_a_day_of_progress(lines(capfd))


def test_a_verification_shows_its_end(clock, monkeypatch, capfd):
    def scan(host, volume, blocks, deadline, show):
        while clock.now * RATE < 2 * TIB:
            show(volume)
            clock.sleep(10)

    monkeypatch.setattr(compare.scan, "run", scan)
    monkeypatch.setattr(volumes, "verified_percent", lambda *_: 100 * clock.now * RATE / (2 * TIB))
    compare.scan_all(None, Console(False), verified_volume(resyncing(clock)), 7 * DAY_S)
    expect_a_day_of_progress(lines(capfd)[1:])


def test_grow_shows_that_the_file_system_is_growing(monkeypatch):
    console, host, shown = Console(False), mock.Mock(), threading.Event()
    monkeypatch.setattr("base.console.BUSY_INTERVAL_S", 0.01)
    monkeypatch.setattr(console, "progress", lambda text: "growing the file system" in text and shown.set())
    host.run.side_effect = lambda *_, **__: shown.wait(DEADLINE_S)
    growth = mock.Mock(_changes=Changes(console, None, None), _active=lambda: grow.Replica(host, None))
    grow.Growth._resize_filesystem(growth, ["resize2fs", "/dev/drbd0"])
    assert shown.is_set() and host.run.call_args.args == ("resize2fs", "/dev/drbd0")


# ---- backups and rehearsals -------------------------------------------------------------------------


class Job:
    """A run on a snapshot with 2 TiB in use. read: gives the bytes that are read by that second."""

    def __init__(self, clock, monkeypatch):
        self.clock, self.record, self.watch, self.percent_full = clock, {}, mock.Mock(), mock.Mock()
        self.percent_full.return_value = 3
        monkeypatch.setattr(runs, "cluster", mock.MagicMock(**{"choose.return_value": {"name": "zimbra"}}))
        monkeypatch.setattr(runs, "watch", mock.Mock(**{"Watch.return_value": self.watch}))
        monkeypatch.setattr(runs, "leftovers", mock.MagicMock())
        monkeypatch.setattr(runs.volume, "percent_full", self.percent_full)
        monkeypatch.setattr(subprocess, "Popen", lambda *_, **__: self)
        monkeypatch.setattr("shutil.disk_usage", lambda _: mock.Mock(used=2 * TIB))

    def wait(self, timeout_s):
        self.clock.sleep(60)
        if self.clock.now < self.lasts_s:
            raise subprocess.TimeoutExpired("backup", timeout_s)

    def statistics(self, path):
        return f"7 0 {1000 + int(self.read(self.clock.now)) // 512} 9 0 0 0 0" if self.read else ""

    def execute(self, read, lasts_s=30 * DAY_S, timeout=None, kind=schedule.BACKUP):
        self.read, self.lasts_s, self.returncode = read, lasts_s, 0
        host = mock.Mock(text=self.statistics, read_object=lambda _: self.record)
        options = argparse.Namespace(service=None, scheduled=False, timeout=timeout)
        job = runs.Run(kind, options, Console(False), host)
        job._snapshot = "/dev/vg0/snapshot"
        return job.execute(["backup"], 0, "/")

    def ended_at_hour(self, text, *arguments, **options):
        with pytest.raises(Timeout, match=text):
            self.execute(*arguments, **options)
        runs.leftovers.end_processes.assert_called_once()
        return round(self.clock.now / HOUR_S)


@pytest.fixture(name="job")
def _job(clock, monkeypatch):
    return Job(clock, monkeypatch)


def steadily(now):
    return now * RATE


def test_a_first_backup_may_take_more_than_a_day_and_shows_its_end(job, capfd):
    assert job.execute(steadily, 2 * TIB / RATE) == 0
    log = lines(capfd)
    assert len(log) < 250
    assert log[1] == ("zimbra: backup running for 2 min 0 s; 2.344 GiB read; the snapshot is 3 % full; "
                      "if all 2 TiB are read, ends in about 29 h 5 min, at 2030-05-07 17:07")


def test_a_later_backup_shows_the_last_duration_until_it_has_taken_twice_as_long(job, capfd):
    job.record = {"duration_s": 20 * 60}
    job.execute(steadily, HOUR_S)
    log = lines(capfd)
    assert log[1].endswith("3 % full; the last backup took 20 min 0 s")
    assert "if all 2 TiB are read" in log[-1]


def test_a_rehearsal_shows_no_end(job, capfd):
    job.execute(steadily, 8 * HOUR_S, kind=schedule.REHEARSAL)
    assert lines(capfd)[-1].endswith(" GiB read; the snapshot is 3 % full")


def test_the_command_may_load_an_index_before_it_reads_and_prune_afterwards(job):
    assert job.execute(lambda now: min(max(now - 5 * HOUR_S, 0) * RATE, 100 * GIB), 12 * HOUR_S) == 0


@pytest.mark.parametrize("read, hour", [
    (lambda now: 0, 6), (lambda now: steadily(min(now, 10 * HOUR_S)), 16), (lambda now: now * KIB, 6),
    (None, 6)], ids=["from the start", "later", "stray reads", "no block device"])
def test_a_command_that_stops_reading_is_ended(job, read, hour):
    assert job.ended_at_hour("no progress for 6 h .*--timeout", read) == hour


def test_a_command_that_reads_forever_is_ended_after_a_week(job):
    assert job.ended_at_hour("not finished within 168 h 0 min. Find out what is slow$", steadily) == 168


@pytest.mark.parametrize("read, hours", [(steadily, 2), (lambda now: 0, 12)])
def test_a_timeout_is_the_only_limit_if_it_is_given(job, read, hours):
    assert job.ended_at_hour("give a longer --timeout", read, timeout=hours * HOUR_S) == hours


@pytest.mark.parametrize("check, failure", [("watch", Interrupted("failover")), ("full", Failure("full"))])
def test_a_failover_or_a_full_snapshot_ends_a_run_of_days_at_the_next_look(job, clock, check, failure):
    def fail(*_):
        if clock.now >= 3 * DAY_S:
            raise failure
        return 3

    {"watch": job.watch.check, "full": job.percent_full}[check].side_effect = fail
    with pytest.raises(type(failure), match=str(failure)):
        job.execute(steadily)
    assert clock.now == 3 * DAY_S

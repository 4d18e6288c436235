# SPDX-License-Identifier: GPL-2.0-or-later
"""Work that takes hours, on a simulated clock: what it shows, and when it is ended."""
import calendar
import re
import threading
import time
from unittest import mock

import pytest

import test_setup  # noqa: F401 It sets the path.
from base.changes import Changes
from base.console import Console
from base.estimate import Estimate
from base.units import KIB, MIB, TIB
from conftest import DEADLINE_S
from node import drbd, replica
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

# SPDX-License-Identifier: GPL-2.0-or-later
"""The deadlines of the filesystem driver on a slow disk. The defaults take minutes, so most tests scale them
with --timeout, and keep their meaning with --extend. test_slow_unmount.py runs the defaults."""
import json
import subprocess
import time

import pytest

from support.drivers.place import Place
from support.drivers.slow_disk import SlowDisk
from support.waiting import until

TIMEOUT_S = 3
SCALED = ("--timeout", str(TIMEOUT_S), "--extend")
RATE = 4  # MiB/s
TIMED_OUT = 5


@pytest.fixture
def slow(tmp_path):
    place = Place(tmp_path, "ext4", SlowDisk(tmp_path))
    yield place
    place.disk.set_rate(float("inf"))
    place.host.run("umount", "--lazy", place.directory, check=False)
    place.close()


def dirty(place, seconds, rate=RATE):
    """Leaves dirty pages that take so long to write at RATE."""
    place.disk.set_rate(rate)
    place.host.run("dd", "if=/dev/zero", f"of={place.directory}/export", "bs=1M", f"count={seconds * RATE}")


def timed(driver, action, *options):
    """The texts of the progress reports, the result, and the seconds that it took."""
    began = time.monotonic()
    *reports, result = driver.call(action, *options)
    return [line["text"] for line in reports], result, time.monotonic() - began


def has_timed_out(place, driver, *options):
    """Whether a stop has timed out after TIMEOUT_S. The driver can exit only when umount(2) returns, so the
    disk is then made fast."""
    stop = place.host.start(*driver.words("stop", *options), stdout=subprocess.DEVNULL)
    time.sleep(TIMEOUT_S + 0.5)
    place.disk.set_rate(float("inf"))
    return stop.wait(30) == TIMED_OUT


def test_a_slow_unmount_outlasts_its_timeout_and_is_reported(slow):
    driver = slow.up()
    dirty(slow, 7)
    reports, result, seconds = timed(driver, "stop", *SCALED)
    assert result["outcome"] == "ok" and seconds > 2 * TIMEOUT_S and slow.disk.is_free()
    assert f"unmounting {slow.directory} is slow, but progressing (" in reports[0]
    assert "(0 MiB" not in reports[0]


def test_a_hung_unmount_ends_at_its_timeout(slow):
    driver = slow.up()
    dirty(slow, 1, rate=0)
    assert has_timed_out(slow, driver, *SCALED)


def test_a_configured_timeout_is_a_hard_limit(slow):
    slow.up()
    dirty(slow, 7)
    assert has_timed_out(slow, slow.driver(options=f"stop_timeout = {TIMEOUT_S};"))


def test_a_killed_user_may_finish_its_fsync(slow):
    driver = slow.up()
    dirty(slow, 6)
    user = slow.host.start("sync", "--file-system", f"{slow.directory}/export")
    until("the write-back begins", lambda: slow.disk.in_flight() > 0, 5)
    _, result, seconds = timed(driver, "stop", *SCALED)
    assert result["outcome"] == "ok" and seconds > TIMEOUT_S and user.wait() < 0


def test_the_writes_of_users_that_keep_coming_extend_nothing(slow):
    driver = slow.up()
    slow.host.start("sh", "-c", f"while :; do date | dd of={slow.directory}/log oflag=sync status=none; done")
    # The driver never kills its own parent.
    began = time.monotonic()
    output = slow.host.run("sh", "-c", f'cd {slow.directory}; "$@"; :', "sh", *driver.words("stop", *SCALED))
    assert json.loads(output)["outcome"] == "busy" and time.monotonic() - began < 2 * TIMEOUT_S


def test_a_journal_replay_outlasts_the_timeout_of_a_mount(slow):
    driver = slow.driver(options='options = "data=journal";')
    assert driver.outcome("start")[0] == "ok"
    slow.host.run("dd", "if=/dev/zero", f"of={slow.directory}/export", "bs=1M", "count=10", "conv=fsync")
    slow.host.run("xfs_io", "-x", "-c", "shutdown", slow.directory)
    slow.host.run("umount", slow.directory)
    slow.disk.set_rate(2)
    _, result, seconds = timed(driver, "start", *SCALED)
    assert result["outcome"] == "ok" and seconds > TIMEOUT_S


# ---- the flush before a planned stop ------------------------------------------------------------

FLUSH = ("--active", "--flush", "--timeout", "4", "--extend")


def test_a_slow_flush_outlasts_its_timeout_and_leaves_the_unmount_nothing_to_write(slow):
    driver = slow.up()
    dirty(slow, 6)
    reports, result, seconds = timed(driver, "preflight", *FLUSH)
    assert result["outcome"] == "ok" and seconds > 4
    assert f"flushing {slow.directory} is slow, but progressing" in reports[0]
    assert driver.outcome("stop", "--timeout", str(TIMEOUT_S)) == ("ok", "")


def test_a_stalled_flush_is_refused_in_time_and_a_forced_stop_waits_for_its_writes(slow):
    driver = slow.up()
    dirty(slow, 7, rate=0)  # longer than a stop waits for users that it does not kill
    flush = slow.host.start(*driver.words("preflight", *FLUSH), stdout=subprocess.PIPE)
    result = json.loads(flush.stdout.readline())
    assert result["outcome"] == "busy" and f"writes to {slow.directory} have stalled" in result["text"]
    slow.disk.set_rate(RATE)
    _, result, seconds = timed(driver, "stop", *SCALED)
    assert result["outcome"] == "ok" and seconds > TIMEOUT_S


def test_a_flush_of_an_unmounted_disk_does_nothing(slow):
    assert slow.driver().outcome("preflight", *FLUSH) == ("ok", "")

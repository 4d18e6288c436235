# SPDX-License-Identifier: GPL-2.0-or-later
"""Planned moves on a pair of the recommended installation, with the default timeouts, while mail flows.
No node may reboot, and no acknowledged mail may be lost."""

import contextlib
import math
import re
import time

import pytest

from support.lab import obstacles
from support.vm.machines import NAMES, VIP
from support.vm.sequences import active, mail  # noqa: F401
from support.vm.snapshots import Pair, saved_journals  # noqa: F401

LAB = {"mode": "recommended"}
STOP_TIMEOUT_S = 60  # the default for a file system
EXPORT, EXPORT_MB, LINK = "/opt/zimbra/store/export", 100, "8mbit"  # 105 s, as 12 GB on 1 Gbit/s


class DefaultPair(Pair):
    DISK_IMAGES = {**Pair.DISK_IMAGES, "opt": "opt.img"}

    def zcsmgr_conf(self):
        return re.sub(r"(start|stop)_timeout = \d+;", "", super().zcsmgr_conf())


@pytest.fixture(scope="module")
def kind():
    return DefaultPair


@pytest.fixture(autouse=True)
def no_reboot(lab, mail):
    boots = [lab.read_boot_id(node) for node in lab.nodes]
    yield
    mail.wait_acknowledged(2)
    assert [lab.read_boot_id(node) for node in lab.nodes] == boots
    mail.assert_none_is_lost()


def move(lab, target, *options):
    """Typed on the target. Returns the exit code, and the output in one line."""
    began = time.monotonic()
    done = lab.zcsmgr(target, "move", "zimbra", NAMES[target - 1], *options, check=False, timeout=900)
    print(f"move {' '.join(options)}: {time.monotonic() - began:.0f} s\n{done.stderr}{done.stdout}")
    return done.returncode, " ".join((done.stderr + done.stdout).split())


@contextlib.contextmanager
def unwritten_export(lab, node):
    """The export is still in memory, and the link to the standby is slow."""
    port = f"disk{3 - node}"
    # The periodic write-back would start on the export long before it expires, because an idle disk gets
    # only a small share of the background threshold.
    lab.exec(node, "sysctl", "vm.dirty_ratio=40", "vm.dirty_background_ratio=20",
             "vm.dirty_expire_centisecs=60000", "vm.dirty_writeback_centisecs=60000")
    lab.exec(node, "dd", "if=/dev/zero", f"of={EXPORT}", "bs=1M", f"count={EXPORT_MB}")
    obstacles.on_switch(lab)("tc", "qdisc", "add", "dev", port, "root", "tbf", "rate", LINK, "burst", "16k",
                             "latency", "100ms")
    try:
        yield
    finally:
        obstacles.on_switch(lab)("tc", "qdisc", "del", "dev", port, "root")
    lab.exec(lab.wait_ready(), "rm", EXPORT)


def unmount_seconds(lab, node):
    event, = (event for event in lab.news(node, "STOPPED_STEP") if event["resource"] == "filesystem")
    return event["number"] / 1000


def test_a_move_writes_dirty_pages_back_before_the_stop(lab, active, mail):
    """A mail's fsync() may wait behind the export in DRBD's queue, so the gap is only printed."""
    with unwritten_export(lab, active):
        code, output = move(lab, 3 - active)
    print(f"longest time without an acknowledged mail: {mail.sender.longest_gap(0, math.inf):.0f} s")
    assert code == 0 and int(re.search(r"flushing .* \((\d+) MiB of dirty", output)[1]) > EXPORT_MB / 2
    assert unmount_seconds(lab, active) < STOP_TIMEOUT_S / 4
    assert not lab.news(active, "RESTART")


def test_a_slow_unmount_outlasts_its_timeout(lab, active):
    """--force skips the write-back, as a shutdown does."""
    with unwritten_export(lab, active):
        assert move(lab, 3 - active, "--force")[0] == 0
    assert unmount_seconds(lab, active) > STOP_TIMEOUT_S


def test_a_switch_answers_for_the_vip(lab, active):
    with obstacles.answering_switch(obstacles.on_switch(lab), VIP):
        assert move(lab, 3 - active)[0] == 0
        assert lab.wait_ready() == 3 - active
    assert not lab.news(3 - active, "START_FOREIGN")


def test_a_swap_file_refuses_the_move(lab, active):
    swap, suite = "/opt/zimbra/swap", lab.suite(active)
    lab.exec(active, "sh", "-ec",
             f"umask 077; dd if=/dev/zero of={swap} bs=1M count=4; mkswap {swap}; swapon {swap}")
    code, output = move(lab, 3 - active)
    lab.exec(active, "sh", "-ec", f"swapoff {swap}; rm {swap}")
    assert code == 1 and f"swap file {swap}" in output
    assert lab.suite(active) == suite


def test_the_service_returns_from_a_node_where_its_start_fails(lab, active):
    target, fault = 3 - active, "/run/lab/zmcontrol-start-fail"
    lab.exec(target, "sh", "-ec", f"mkdir -p /run/lab; touch {fault}")
    code, output = move(lab, target)
    lab.exec(target, "rm", fault)
    assert code == 2 and f"It is active on {NAMES[active - 1]}" in output
    assert len(lab.news(target, "START_FAILED")) == 1
    for node in lab.nodes:
        assert lab.is_told(node, f"resource zimbra failed to start on {NAMES[target - 1]}")

# SPDX-License-Identifier: GPL-2.0-or-later
"""The rows of tests/bench/scale that need a real DRBD. Each function yields the rows of one size."""

import contextlib
import json
import statistics
import time
from typing import Callable, Iterator

from support.lab.cluster import BUILD, NAMES, run
from support.vm.machines import MEMORY_MB
from support.waiting import LabError, until

from greeted import Greetings
from large_disk import DEVICE, DIRECTORY, RESOURCE, VOLUME, LargeDisk, Options
from scale_table import AT_LEAST, AT_MOST, Row
from snapshot.volume import CHUNK

VOLUMES_GIB = (200, 2000)
LINKS_MBIT = (100, 1000)  # for the resync of each volume
PAYLOAD = 1448 / 1514  # of an Ethernet frame with TCP
TIMEOUT = "15"  # DRBD's, as in conf/
SETTLE_S, MEASURE_S = 8, 10
LOADED_S = 30  # DRBD throttles in cycles of several seconds
ROUNDS = 3
CHECKPOINT_PAGES, PAGES_PER_MIB, SEQUENTIAL_MIB = 1500, 256, 300
SCATTERED_IOPS = 20  # so few that the disk is the limit, and not the emulated processor
SLOW_STANDBY_MIB_S, BURST_MIB = 10, 400
BEGIN = {"resync": f"drbdadm invalidate-remote {RESOURCE}", "verify": f"drbdadm verify {RESOURCE}"}

RELEASED: Options = {"disk": "c-min-rate 20M; c-max-rate 100M; c-fill-target 1M;"}  # of 0.5.0
RELEASED_CHUNK = "512k"
LARGE_BUFFERS = "max-buffers 40000;"


def of_setup(mbit: int) -> Options:
    answer = run([f"{BUILD}/bin/zcsmgr", "internal-query", "drbd-tuning", str(mbit), "lan", TIMEOUT]).stdout
    return {section: " ".join(lines) for section, lines in json.loads(answer).items()}


def hand_tuned(mbit: int) -> list[Options]:
    """As LINBIT advises, and without any limit or regard for the service."""
    third = f"{mbit // 24}M"
    return [{"net": LARGE_BUFFERS,
             "disk": f"resync-rate {third}; c-min-rate {third}; c-max-rate {mbit // 8}M; c-fill-target 1M;"},
            {"net": LARGE_BUFFERS, "disk": "c-plan-ahead 0; resync-rate 4000M; c-min-rate 0;"}]


# ---- resync and verify ------------------------------------------------------------------------


def _rate_mib_s(lab: LargeDisk, options: Options) -> float:
    lab.retune(options)
    time.sleep(SETTLE_S)
    with lab.standby_traffic() as traffic:
        time.sleep(MEASURE_S)
    return max(traffic.read_mib, traffic.written_mib) / traffic.seconds


def _rate_row(lab: LargeDisk, operation: str, gib: int, mbit: int) -> Row:
    """The options without limits come last, because DRBD would first have to empty their long queue."""
    with lab.resource(gib, RELEASED):
        lab.shell(1, BEGIN[operation])
        before, now, *tuned = (_rate_mib_s(lab, one) for one in (RELEASED, of_setup(mbit), *hand_tuned(mbit)))
    link = mbit * 1e6 / 8 * PAYLOAD / (1 << 20)
    return Row(f"{operation} of {gib} GiB, {mbit} Mbit/s: MiB/s", before, now, min(link, max(tuned)),
               AT_LEAST, 0.9, f"link {link:.1f}; LINBIT's advice {tuned[0]:.1f}; no limits {tuned[1]:.1f}")


def _delivery_row(lab: LargeDisk, gib: int, mbit: int) -> Row:
    with lab.resource(gib, of_setup(mbit)):
        lab.shell(1, f"mkfs.ext4 -q -b 4096 -E nodiscard {DEVICE} 64m; mount {DEVICE} {DIRECTORY}; sync")
        undisturbed = lab.load("deliveries", DIRECTORY, seconds=MEASURE_S)
        lab.shell(1, BEGIN["resync"])
        time.sleep(SETTLE_S)
        with lab.standby_traffic() as traffic:
            disturbed = lab.load("deliveries", DIRECTORY, seconds=LOADED_S)
        if lab.disconnections():
            raise LabError("DRBD has disconnected during a resync under load")
    return Row(f"deliveries during a resync of {gib} GiB, {mbit} Mbit/s: mails/s", None, disturbed,
               undisturbed, AT_LEAST, 0.5, f"resync at {traffic.written_mib / traffic.seconds:.1f} MiB/s")


def resync(lab: LargeDisk, gib: int) -> Iterator[Row]:
    mbit = LINKS_MBIT[VOLUMES_GIB.index(gib)]
    lab.limit_link(mbit)
    yield _rate_row(lab, "resync", gib, mbit)
    yield _rate_row(lab, "verify", gib, mbit)
    yield _delivery_row(lab, gib, mbit)


def slow_standby(lab: LargeDisk) -> Iterator[Row]:
    """Whether the queue of a fast link trips ko-count, if the standby's disk is slow."""
    lab.limit_link(max(LINKS_MBIT))
    for mbit in (1000, 10000):
        with lab.resource(20, of_setup(mbit)):
            lab.limit_disk(2, SLOW_STANDBY_MIB_S)
            lab.load("sequential", mib=BURST_MIB)
            lab.limit_disk(2)
            yield Row(f"a burst to a standby that writes {SLOW_STANDBY_MIB_S} MiB/s, with the options for "
                      f"{mbit} Mbit/s: disconnections", None, lab.disconnections(), None, AT_MOST, 0)


# ---- scattered writes -------------------------------------------------------------------------


def _scattered_per_s(lab: LargeDisk, gib: int, options: Options, metadata: str = "") -> float:
    with lab.resource(gib + 1, options, metadata):
        lab.load("extents", mib=gib * 1024)
        lab.limit_disk(1, iops=SCATTERED_IOPS)
        per_s = lab.load("scattered", mib=gib * 1024, seconds=MEASURE_S * 2)
        lab.limit_disk(1)
    return per_s


def database(lab: LargeDisk, volume_gib: int) -> Iterator[Row]:
    """The database has a tenth of the volume. The hand-tuned activity log covers all of it."""
    gib, mbit = volume_gib // 10, max(LINKS_MBIT)
    lab.limit_link(mbit)
    yield Row(f"scattered synced writes in {gib} GiB: writes/s", _scattered_per_s(lab, gib, RELEASED),
              _scattered_per_s(lab, gib, of_setup(mbit)),
              _scattered_per_s(lab, gib, {"disk": "al-extents 65534;"}, "--al-stripe-size-kB 512"),
              AT_LEAST, 0.9, "beside an activity log of 256 GiB")


# ---- a backup's snapshot ----------------------------------------------------------------------


@contextlib.contextmanager
def _snapshot(lab: LargeDisk, chunk: str) -> Iterator[None]:
    lab.shell(2, f"lvcreate -qq --snapshot --monitor n --chunksize {chunk} --size 20g --name backup {VOLUME}")
    try:
        yield
    finally:
        lab.shell(2, "lvremove -qq --force large/backup")


def _amplification(lab: LargeDisk, chunk: str, database_mib: int) -> float:
    with _snapshot(lab, chunk), lab.standby_traffic() as traffic:
        lab.load("checkpoint", mib=database_mib, count=CHECKPOINT_PAGES)
    return (traffic.read_mib + traffic.written_mib) * PAGES_PER_MIB / CHECKPOINT_PAGES


def _sequential_mib_s(lab: LargeDisk, chunk: str) -> float:
    with _snapshot(lab, chunk):
        return lab.load("sequential", mib=SEQUENTIAL_MIB)


def _medians(*measurements: Callable[[], float]) -> list[float]:
    """They take turns, so that a change in the host's load affects all."""
    rounds = [[measure() for measure in measurements] for _ in range(ROUNDS)]
    return [statistics.median(figures) for figures in zip(*rounds)]


def backup(lab: LargeDisk, gib: int) -> Iterator[Row]:
    mbit = max(LINKS_MBIT)
    lab.limit_link(mbit)
    with lab.resource(gib, of_setup(mbit)):
        before, now = _medians(lambda: _sequential_mib_s(lab, RELEASED_CHUNK),
                               lambda: _sequential_mib_s(lab, CHUNK))
        yield Row(f"backup of {gib} GiB: sequential writes, MiB/s", before, now, before, AT_LEAST, 1)
        now = _amplification(lab, CHUNK, gib * 1024 // 10)
        if lab.disconnections():
            raise LabError("DRBD has disconnected during a backup")
        before = _amplification(lab, RELEASED_CHUNK, gib * 1024 // 10)
        yield Row(f"backup of {gib} GiB: the standby's I/O for each byte of a checkpoint", before, now, None,
                  AT_MOST, 40, "with 0.5.0's chunks, DRBD has disconnected" * bool(lab.disconnections()))


# ---- a planned move ---------------------------------------------------------------------------


def _move_downtime_s(lab: LargeDisk, dirty_mib: int) -> float:
    active = lab.wait_holder()
    lab.shell(active, "rm -f /opt/zimbra/export; sync")
    client = Greetings(lab)
    try:
        lab.shell(active, f"dd if=/dev/zero of=/opt/zimbra/export bs=1M count={dirty_mib}")
        began = time.monotonic()
        lab.zcsmgr(active, "move", "zimbra", NAMES[2 - active], timeout=600)
        begin, end = until("the client is served again", lambda: client.interruption(began), 120)
    finally:
        client.stop()
    return end - begin


def move(lab: LargeDisk) -> Iterator[Row]:
    """The kernel is set not to begin the write-back by itself."""
    mbit, sizes_mib = min(LINKS_MBIT), (MEMORY_MB // 100, MEMORY_MB // 10)
    lab.limit_link(mbit)
    lab.on_both("sysctl vm.dirty_background_ratio=20 vm.dirty_ratio=40 vm.dirty_expire_centisecs=60000")
    clean, *dirty = _medians(*(lambda mib=mib: _move_downtime_s(lab, mib) for mib in (0, *sizes_mib)))
    for mib, seconds in zip(sizes_mib, dirty):
        yield Row(f"move with {mib} of {MEMORY_MB} MiB dirty, {mbit} Mbit/s: downtime, s", None, seconds,
                  clean, AT_MOST, 1.2, "beside a clean move")

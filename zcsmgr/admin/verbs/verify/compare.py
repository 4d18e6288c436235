# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the replicas of one volume: all blocks once, and the suspect ones twice more.

If a buffer is changed while it is being written, the two disks can get different data until the buffer is
written again. DRBD marks such a block as out of sync, and a later verification never clears a mark. So the
marks prove nothing, and each run is judged by what it logs.

The rounds compare at most 256 MiB in 256 ranges. If more blocks differed, and all that were compared again
are equal, the run has no result, and the previous result stays. DRBD 9 skips blocks that are being
written; the result says how much was never compared."""
import time
from collections import Counter
from typing import Iterable, List, NamedTuple

from base.console import Console
from base.estimate import Estimate
from base.host import Host
from base.outcome import Failure
from base.units import format_duration, format_size
from verbs.verify import scan, volumes
from verbs.verify.volumes import BLOCK_BYTES, Volume

WINDOWS = 256  # runs in each round, for differing blocks and again for skipped ones
WINDOW_GAP_BLOCKS = 256  # Reading 1 MiB is cheaper than another run.
LONGEST_WRITEBACK_S = 120.0


class Comparison(NamedTuple):
    volume: Volume  # with its state after the last run
    different: List[range]  # of blocks
    unconfirmed_bytes: int  # differed once, and could not be compared again
    skipped_bytes: int
    suspect: List[range]  # the blocks that no run has found equal
    are_all_listed: bool  # no block outside `suspect` differs

    @property
    def differing_bytes(self) -> int:
        return sum(map(len, self.different)) * BLOCK_BYTES


def ranges(blocks: Iterable[int], gap: int = 0) -> List[range]:
    found: List[range] = []
    for block in sorted(blocks):
        start = found.pop().start if found and block <= found[-1].stop + gap else block
        found.append(range(start, block + 1))
    return found


def writeback_s(host: Host) -> float:
    """The time after which the kernel has written a changed page."""
    centiseconds = sum(int(host.text(f"/proc/sys/vm/dirty_{name}_centisecs") or 0)
                       for name in ("expire", "writeback"))
    return min(centiseconds / 100, LONGEST_WRITEBACK_S)


class Suspects:
    """The blocks that no run has found equal."""

    def __init__(self, first: scan.Scan) -> None:
        self.blocks = first.different.kept | first.skipped.kept
        self.differed = Counter(first.different.kept)  # in how many runs
        self.unlisted = first.unlisted

    def windows(self) -> List[range]:
        groups = (self.blocks.intersection(self.differed), self.blocks.difference(self.differed))
        return [window for group in groups for window in ranges(group, WINDOW_GAP_BLOCKS)[:WINDOWS]]

    def take(self, run: scan.Scan) -> None:
        self.blocks -= {block for block in self.blocks.intersection(run.blocks) if run.proves_equal(block)}
        self.differed.update(self.blocks & run.different.kept)
        self.unlisted |= run.unlisted


def scan_all(host: Host, console: Console, volume: Volume, deadline: float) -> scan.Scan:
    estimate = Estimate()

    def show(now: Volume) -> None:
        percent = volumes.verified_percent(host, now)
        if percent:
            console.progress(f"{volume.name}: {percent:.1f} %{estimate.describe(100 - percent)}")

    console.line(f"{volume.name}: comparing {format_size(volume.blocks * BLOCK_BYTES)}")
    return scan.run(host, volume, range(volume.blocks), deadline, show)


def scan_again(host: Host, console: Console, volume: Volume, suspects: Suspects, deadline: float) -> None:
    for pause_s in (0.0, writeback_s(host)):
        windows = suspects.windows()
        if not windows:
            return
        console.line(f"{volume.name}: comparing {format_size(len(suspects.blocks) * BLOCK_BYTES)} again" +
                     (f" in {format_duration(pause_s)}" if pause_s else ""))
        time.sleep(pause_s)
        for number, window in enumerate(windows, 1):
            progress = f"{volume.name}: range {number} of {len(windows)}"
            suspects.take(scan.run(host, volume, window, deadline, lambda _: console.progress(progress)))


def compare(host: Host, console: Console, volume: Volume, deadline: float) -> Comparison:
    first = scan_all(host, console, volume, deadline)
    suspects = Suspects(first)
    scan_again(host, console, volume, suspects, deadline)
    confirmed = [block for block in suspects.blocks if suspects.differed[block] > 1]
    times = Counter(suspects.differed[block] for block in suspects.blocks)
    unconfirmed = times[1] + max(first.different.count - scan.KEPT_BLOCKS, 0)
    skipped = times[0] + max(first.skipped.count - scan.KEPT_BLOCKS, 0)
    if not confirmed and (unconfirmed or suspects.unlisted):
        raise Failure(f"{volume.name}: some blocks may differ, and could not be compared again. Repeat the "
                      "command when the service writes less", "VERIFY_INCOMPLETE")
    are_all_listed = first.different.count <= scan.KEPT_BLOCKS and not suspects.unlisted
    return Comparison(volumes.refresh(host, volume), ranges(confirmed), unconfirmed * BLOCK_BYTES,
                      skipped * BLOCK_BYTES, ranges(suspects.blocks), are_all_listed)

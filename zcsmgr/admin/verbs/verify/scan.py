# SPDX-License-Identifier: GPL-2.0-or-later
"""One run of DRBD's online verification, over a range of blocks of one volume."""
import re
import time
from contextlib import closing, suppress
from typing import Callable, Set

from base.host import Host, wait_until
from base.outcome import Failure, Refusal, Timeout
from verbs.verify import volumes
from verbs.verify.kernel_log import KernelLog
from verbs.verify.volumes import BLOCK_BYTES, Volume

BLOCK_SECTORS = 8
KEPT_BLOCKS = 65536
FIRST_POLL_S, LONGEST_POLL_S = 0.1, 2.0
STOP_S = 15.0


class Blocks:
    """Counts all blocks, but keeps only the numbers of the first ones."""

    def __init__(self) -> None:
        self.count = 0
        self.kept: Set[int] = set()

    def add(self, sector: int, sectors: int) -> None:
        blocks = range(sector // BLOCK_SECTORS, (sector + sectors - 1) // BLOCK_SECTORS + 1)
        self.count += len(blocks)
        self.kept.update(blocks[:KEPT_BLOCKS - len(self.kept)])


class Scan:
    def __init__(self, blocks: range) -> None:
        self.blocks = blocks
        self.different = Blocks()
        self.skipped = Blocks()  # DRBD 9 skips blocks that are being written
        self.done = False
        self.cut_short = False  # DRBD also says "done" if an administrator has stopped it
        self.unlisted = False  # blocks may differ that are not in `different`

    def take(self, message: str) -> None:
        listed = re.match(r"(Out of sync|Skipped verify, too busy): start=(\d+), size=(\d+)", message)
        reached = re.match(r"Online Verify reached sector (\d+)", message)
        if listed:
            kind = self.different if listed[1] == "Out of sync" else self.skipped
            kind.add(int(listed[2]), int(listed[3]))
        elif reached:
            self.cut_short |= int(reached[1]) < self.blocks.stop * BLOCK_SECTORS
        elif message.startswith("Online verify done"):
            self.done = True

    def proves_equal(self, block: int) -> bool:
        return not self.unlisted and all(block not in kind.kept and kind.count <= KEPT_BLOCKS
                                         for kind in (self.different, self.skipped))


def start(host: Host, volume: Volume, blocks: range) -> None:
    """Without --start, DRBD would continue where its last run ended."""
    limits = [f"--start={blocks.start * BLOCK_SECTORS}s"]
    if blocks.stop < volume.blocks:
        limits.append(f"--stop={blocks.stop * BLOCK_SECTORS}s")
    result = host.attempt(*volume.command("verify", *limits))
    if "Need a verify algorithm" in result.errors:
        raise Refusal(f"{volume.resource} has no verify-alg. On both nodes, add `verify-alg sha256;` to its "
                      f"net section and run `drbdadm adjust {volume.resource}`")
    if result.code != 0:
        raise Failure(f"{volume.name}: DRBD did not start the verification: {result.message}. See `dmesg` on "
                      "both nodes")


def stop(host: Host, volume: Volume) -> None:
    """DRBD ends a run at the first reply beyond the stop sector. Because of the high start sector, DRBD 9
    keeps sending requests until then."""
    def has_ended() -> bool:
        return volumes.refresh(host, volume).state.replication != "VerifyS"

    with suppress(Failure):
        if not has_ended():
            last = (volume.blocks - 1) * BLOCK_SECTORS
            host.attempt(*volume.command("verify", f"--start={last}s", "--stop=0"), timeout_s=STOP_S)
            wait_until(has_ended, STOP_S)


def follow(host: Host, volume: Volume, log: KernelLog, scan: Scan, deadline: float,
           show: Callable[[Volume], None]) -> Volume:
    """Returns the volume's state after the run."""
    poll_s = FIRST_POLL_S
    while True:
        volume = volumes.refresh(host, volume)
        running = volume.state.replication == "VerifyS"
        # DRBD logs its last message just after the change of state.
        for message in log.follow(poll_s if running else FIRST_POLL_S):
            scan.take(message)
        if not running:
            return volume
        if time.monotonic() >= deadline:
            raise Timeout(f"{volume.name}: the verification did not finish in time. Raise --timeout, or "
                          "DRBD's c-min-rate and c-max-rate")
        show(volume)
        poll_s = min(2 * poll_s, LONGEST_POLL_S)


def run(host: Host, volume: Volume, blocks: range, deadline: float, show: Callable[[Volume], None]) -> Scan:
    """Returns only if DRBD has gone through the whole range."""
    before = volumes.refresh(host, volume)
    volumes.require_idle(before)
    scan = Scan(blocks)
    with closing(KernelLog(volume.minor)) as log:
        try:
            start(host, volume, blocks)
            after = follow(host, volume, log, scan, deadline, show)
        except Failure:
            stop(host, volume)
            raise
    if not scan.done or scan.cut_short or not after.is_idle:
        raise Failure(f"{volume.name}: the verification was aborted. See `zcsmgr status` and `dmesg`, and "
                      "repeat the command", "VERIFY_INCOMPLETE")
    # DRBD 8.4 leaves a range out of its log if the replies come out of order.
    newly_marked = after.state.out_of_sync - before.state.out_of_sync
    scan.unlisted = log.overrun or newly_marked > scan.different.count * BLOCK_BYTES
    return scan

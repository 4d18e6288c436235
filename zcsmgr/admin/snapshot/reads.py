# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures the progress of a backup or a rehearsal by the reads from its block device.

Processor time, output and network traffic do not count: a command that retries a dead repository has all
three. Loading an index or pruning reads nothing here either, so STALL_S is long enough for those."""
import os
import shutil
import time

from base.host import Host
from base.units import MIB

STALL_S = 6 * 3600.0
LEAST_BYTES = 64 * MIB  # in STALL_S; other programs may probe the device, and a hung Zimbra reads a little
SECTOR_BYTES = 512


class Reads:
    def __init__(self, host: Host, directory: str) -> None:
        device = os.stat(directory).st_dev
        self._host, self._statistics = host, f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat"
        self._at_start = self._counter()
        self.used_bytes = shutil.disk_usage(directory).used
        self.read_bytes = 0
        self._progress_bytes, self._progress_time = 0, time.monotonic()

    def _counter(self) -> int:
        """0 without a block device, as for a backup that was restored to NFS."""
        fields = self._host.text(self._statistics).split()
        return int(fields[2]) * SECTOR_BYTES if fields else 0

    def update(self) -> None:
        self.read_bytes = self._counter() - self._at_start
        if self.read_bytes >= self._progress_bytes + LEAST_BYTES:
            self._progress_bytes, self._progress_time = self.read_bytes, time.monotonic()

    @property
    def is_stalled(self) -> bool:
        return time.monotonic() - self._progress_time > STALL_S

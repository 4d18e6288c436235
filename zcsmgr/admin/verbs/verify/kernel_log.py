# SPDX-License-Identifier: GPL-2.0-or-later
"""DRBD's messages about one device. Only they say which blocks differ, and whether a run was complete."""
import os
import re
import time
from typing import Iterator

from base.outcome import Failure

PATH = "/dev/kmsg"
RECORD_BYTES = 8192
POLL_S = 0.05
FLOOD_S = 30.0


class KernelLog:
    """Begins with the next message."""

    def __init__(self, minor: int) -> None:
        # "block drbd0: ", "drbd r0/0 drbd0: " or "drbd r0/0 drbd0 PEER: ". Priorities above 7 are messages
        # from user space.
        self._pattern = re.compile(rf"^[0-7],[^;\n]*;(?:block|drbd \S+) drbd{minor}(?: \S+)?: (.*)", re.M)
        self.overrun = False  # messages came faster than they were read
        try:
            self._fd = os.open(PATH, os.O_RDONLY | os.O_NONBLOCK)
        except OSError as error:
            raise Failure(f"cannot read DRBD's results from {PATH}: {error.strerror}. Run the command on "
                          "the host, not in a container") from None
        os.lseek(self._fd, 0, os.SEEK_END)

    def close(self) -> None:
        os.close(self._fd)

    def follow(self, duration_s: float) -> Iterator[str]:
        """Yields the waiting messages, and those that come within that time."""
        end = time.monotonic() + duration_s
        while time.monotonic() < end + FLOOD_S:
            record = self._read()
            if record:
                yield from self._pattern.findall(record.decode(errors="replace"))
            elif time.monotonic() >= end:
                return
            else:
                time.sleep(POLL_S)
        self.overrun = True

    def _read(self) -> bytes:
        """Empty if no message is waiting."""
        try:
            return os.read(self._fd, RECORD_BYTES)
        except BlockingIOError:
            return b""
        except BrokenPipeError:
            self.overrun = True
            return b"\n"

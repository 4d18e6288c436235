# SPDX-License-Identifier: GPL-2.0-or-later
"""The expected end of work that can take hours."""
import time
from collections import deque
from typing import Deque, NamedTuple

from base.units import format_duration

WINDOW_S = 900.0  # The rate changes with the load, so only the recent one counts.
WARM_UP_S = 10.0
LONGEST_S = 30 * 86400  # Work that would take longer has stalled.


class Sample(NamedTuple):
    time: float
    left: float


def _local_time(in_s: float) -> str:
    """With the date, unless that is today's."""
    now = time.time()
    then = time.localtime(now + in_s)
    is_today = then[:3] == time.localtime(now)[:3]
    return time.strftime("%H:%M" if is_today else "%Y-%m-%d %H:%M", then)


class Estimate:
    def __init__(self) -> None:
        self._samples: Deque[Sample] = deque()

    def describe(self, left: float) -> str:
        """Records how much work is left, in any unit. Returns ", ends in about 2 h 13 min, at 18:20", or
        nothing if the rate is unknown."""
        now, samples = time.monotonic(), self._samples
        if samples and left > samples[0].left:  # as when DRBD has only now marked the blocks
            samples.clear()
        samples.append(Sample(now, left))
        while len(samples) > 1 and now - samples[1].time >= WINDOW_S:
            samples.popleft()
        done, taken_s = samples[0].left - left, now - samples[0].time
        left_s = left * taken_s / done if done else 0.0
        if taken_s < WARM_UP_S or not 0 < left_s < LONGEST_S:
            return ""
        return f", ends in about {format_duration(left_s)}, at {_local_time(left_s)}"

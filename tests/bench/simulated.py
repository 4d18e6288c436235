# SPDX-License-Identifier: GPL-2.0-or-later
"""For the benchmarks that run in the simulator. In their scenarios, ";" ends a line."""

import functools
import os
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple

from support.sim.setups import BOOT_S, TIMINGS, ZCSIM, Setup  # noqa: F401

SUMMARY = (r"took ([\d.]+) s \(median\), ([\d.]+) s at most\n"
           r".*on average ([\d.]+) s of downtime, and ([\d.]+) restarts\n"
           r".*: ([\d.]+) s of downtime at most; on average ([\d.]+) power-offs")


class Result(NamedTuple):
    median_s: float  # of the last `until`
    worst_s: float
    down_s: float  # on average, without the service's own start
    restarts: float
    worst_down_s: float
    power_offs: float


@functools.cache
def play(setup: Setup, story: str, seeds: int, edit: str = "") -> Result:
    """The story begins when the first node has been active for a minute. edit has the lines of the
    cluster that an administrator has changed after setup. Exits if a seed fails."""
    scenario = "; ".join([*setup.cluster(), edit, *setup.machines(),
                          f"boot all; until 5m active mail 1; run 60s; {story}"])
    if not os.path.exists(ZCSIM):
        sys.exit(f"{ZCSIM} is missing; run tests/build release")
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".scn") as file:
        file.write(scenario.replace(";", "\n"))
        file.flush()
        done = subprocess.run([ZCSIM, "--lucks", str(seeds), "--scenario", file.name],
                              capture_output=True, text=True, timeout=600, check=False)
    found = re.search(SUMMARY, done.stdout)
    if done.returncode != 0 or not found:
        sys.exit(f"this scenario failed: {scenario}\n{done.stdout}{done.stderr}")
    return Result(*map(float, found.groups()))

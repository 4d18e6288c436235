# SPDX-License-Identifier: GPL-2.0-or-later
"""For the benchmarks that run in the simulator. In their scenarios, ";" ends a line."""

import functools
import os
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple

SOURCE = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path.append(os.path.join(SOURCE, "zcsmgr", "tools", "setup"))
from pair.files import TIMINGS  # noqa: E402

ZCSIM = os.path.join(os.environ.get("ZCSMGR_BUILD", os.path.join(SOURCE, "build")), "bin", "zcsim")
SUMMARY = (r"took ([\d.]+) s \(median\), ([\d.]+) s at most\n"
           r".*on average ([\d.]+) s of downtime, and ([\d.]+) restarts")


class Result(NamedTuple):
    median_s: float  # of the last `until`
    worst_s: float
    down_s: float  # on average, without the service's own start
    restarts: float


def fenced_pair(timing: str, has_watchdog: bool, has_second_link: bool = True) -> str:
    """Two nodes with fence agents, and with the times of `zcsmgr setup --timing`."""
    times = TIMINGS[timing]
    lease_s = times.lease_for(has_second_link, has_agents=True)
    return "; ".join(filter(None, [
        "fencing all; drbd-timeout 2500ms",
        f"token {times.token_ms}ms",
        f"device-timeout {times.qdevice_ms}ms; sync-timeout {times.qdevice_sync_ms}ms",
        f"stall-grace {times.stall_grace_s}s" if times.stall_grace_s else "",
        f"service mail carrier-grace {times.carrier_grace_s}s" if times.carrier_grace_s else "",
        f"watchdog {times.watchdog_s}s" + (f" lease {lease_s}s" if lease_s else "") if has_watchdog else ""]))


@functools.cache
def play(cluster: str, story: str, seeds: int) -> Result:
    """The story begins when the first node has been active for a minute. BMCs act after 4 s.
    Exits if a seed fails."""
    scenario = f"{cluster}; board 1 4s; board 2 4s; boot all; until 5m active mail 1; run 60s; {story}"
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

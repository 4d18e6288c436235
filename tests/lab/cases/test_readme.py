# SPDX-License-Identifier: GPL-2.0-or-later
"""The output that the README shows is what the recommended installation prints."""

import pathlib
import re

from support.lab.cluster import SOURCE
from support.lab.shipped import RECOMMENDED
from support.manual import transcript

LAB = RECOMMENDED
SHOWN = dict(transcript.commands(pathlib.Path(SOURCE, "README.md").read_text(encoding="utf-8")))


def wait_printed(lab, node, verb):
    def is_same():
        printed = lab.zcsmgr(node, verb, check=False).stdout
        differences = transcript.differences(SHOWN[f"zcsmgr {verb}"], printed)
        print(printed, *differences, sep="\n")
        return not differences
    lab.until(f"`zcsmgr {verb}` prints what the README shows", is_same, 30, 1)


def test_the_status_of_a_healthy_pair(lab):
    wait_printed(lab, 1, "status")
    # transcript.differences ignores numbers. These two lines have numbers that are the same in every run.
    printed = lab.zcsmgr(1, "status").stdout.splitlines()
    fixed = re.findall(r"(?m)^ *((?:Quorum|Watchdog) .*)", SHOWN["zcsmgr status"])
    assert len(fixed) == 2 and set(fixed) <= set(printed), printed


def test_why_during_a_failover(lab):
    """test_outlook.py sees that the announced failover comes true."""
    lab.lose_power(1)
    wait_printed(lab, 2, "why")

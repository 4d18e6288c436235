# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr crash-test` in earnest, while mail flows."""

import json
import time

import pytest

from support.lab.watched import NAMES

LAB = {"mode": "fencing"}
BACK_S = 300  # until the node has booted and its copy is renewed


def test_it_cuts_the_power_and_tells_how_long_users_waited(lab, mail, active, passive):
    begin = time.monotonic()
    answer = json.loads(lab.zcsmgr(passive, "--json", "crash-test", "--yes",
                                   timeout=BACK_S * lab.PATIENCE).stdout)
    assert answer["result"] == "done"
    outage, = answer["outages"]
    assert (outage["from"], outage["to"]) == (NAMES[active - 1], NAMES[passive - 1])
    # The others had to notice it, and to prove it by themselves, as after a power failure.
    assert {"notice", "fence"} <= {part["part"] for part in outage["parts"]}
    assert len(lab.news(passive, "FENCED")) == 1
    parts = sum(part["seconds"] for part in outage["parts"])
    assert parts == pytest.approx(outage["seconds"], abs=0.1)
    mail.flows()
    end, slack_s = time.monotonic(), 3 * lab.PATIENCE
    assert 0 < mail.failing_time(begin, end) < outage["seconds"] + slack_s
    assert mail.longest_gap(begin, end) > outage["seconds"] - slack_s
    # It waits until the node could take over again.
    assert lab.is_on(active)
    side, = (one for one in lab.service(passive)["nodes"] if one["name"] == NAMES[active - 1])
    assert side["current"]

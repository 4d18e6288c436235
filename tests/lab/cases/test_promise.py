# SPDX-License-Identifier: GPL-2.0-or-later
"""In each mode the active node is lost, and what follows is what `zcsmgr check` and `zcsmgr simulate`
have promised: who takes over, with or without an operator, and after how long."""

import json
import os
import re
import time

import pytest

from support.lab.quorum_hosts import wait_votes
from support.lab.stage import audited

CLUSTERS = {
    "manual": {"mode": "manual"},
    "fencing": {"mode": "fencing"},
    "witness": {"mode": "third-vote", "nodes": 3},
    "quorum device": {"mode": "third-vote", "token": 1000, "lease": 11, "qdevice": {"algorithm": "ffsplit"}},
}
STORY = "boot all\nuntil 1m active zimbra 1\ncrash 1\nrun 1m\n"
SLACK = 2.5  # seconds: what differs from case to case, and for a machine that is busy


@pytest.fixture(params=CLUSTERS)
def cluster(request, kind):
    lab = kind(f"{kind().base}-{os.getpid()}")
    lab.down()
    lab.up(**CLUSTERS[request.param])
    try:
        lab.wait_settled()
        lab.wait_active(1)
        if lab.options["qdevice"]:
            wait_votes(lab, 3)
        lab.mark()
        yield lab
    finally:
        lab.down()


def checked(lab):
    """The text of the mode, and within which times after the loss it promises a takeover."""
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
    text = next(one["text"] for one in findings if one["object"] == "mode")
    times = re.search(r"fail over (\d+) s after contact is lost(?:, or up to (\d+) s later)?", text)
    if not times:
        return text, None
    return text, (int(times[1]), int(times[1]) + int(times[2] or 0))


def simulated(lab):
    """After how long the other node takes over; None: it does not."""
    lab.put(1, "/run/story", STORY)
    story = json.loads(lab.zcsmgr(1, "--json", "simulate", "/run/story").stdout)["story"]
    times = {what: float(line.split()[0]) for line in story
             for what in ("astapor: loses power", "zimbra: acquired by braavos") if what in line}
    if len(times) == 1:
        return None
    return times["zimbra: acquired by braavos"] - times["astapor: loses power"]


def test_the_loss_of_the_active_node_goes_as_promised(cluster):
    text, window = checked(cluster)
    expected = simulated(cluster)
    with audited(cluster):
        begin = time.time()
        cluster.crash(1)
        if cluster.options["mode"] == "manual":
            cluster.wait_why(2, "WHY_CLEARANCE_MANUAL")
            assert not cluster.facts(2)["primary"]
            cluster.zcsmgr(2, "confirm-down", "astapor", "--yes", "--accept-loss")
        cluster.wait_active(2)
    taken = cluster.news(2, "ACQUIRED")[0]["time"] - begin
    print(f"{text}\nsimulated: {expected}; taken over after {taken:.1f} s")
    if cluster.options["mode"] == "manual":
        assert "failover waits for `zcsmgr confirm-down`" in text
        assert expected is None
        return
    assert "its services fail over" in text
    assert expected is not None
    if cluster.options["mode"] == "fencing":
        assert taken <= expected + SLACK  # the simulator's agents are as slow as real ones
        return
    assert abs(taken - expected) <= SLACK + window[1] - window[0]
    assert window[0] - SLACK <= taken <= window[1] + SLACK

# SPDX-License-Identifier: GPL-2.0-or-later
"""The drbd driver with a disk of several DRBD resources, which is as good as the worst of them."""

import json
import subprocess

import pytest

from support.drbd.driver import Driver, discard
from support.waiting import until

pytestmark = pytest.mark.pair(minors=2)
BOTH = ["r0", "r1"]


@pytest.fixture
def a(pair):
    return Driver(pair.a, resource=BOTH)


@pytest.fixture
def b(pair):
    return Driver(pair.b, resource=BOTH)


def roles(node):
    return [node.state(resource)[1].split("/")[0] for resource in BOTH]


def disks(node):
    return [node.state(resource)[2].split("/")[0] for resource in BOTH]


def test_both_are_promoted_and_demoted(pair, a):
    assert a.call("probe") == {"outcome": "down", "text": "r0 is Secondary; r1 is Secondary"}
    pair.a.adm("primary", resource="r1")
    assert a.call("probe") == {"outcome": "partial", "text": "r0 is Secondary; r1 is Primary"}
    assert a.call("monitor")["verdict"] == "gone"
    assert a.outcome("start") == "ok"
    assert roles(pair.a) == ["Primary"] * 2
    assert a.call("probe")["outcome"] == "up"
    assert a.call("monitor") == {"verdict": "ok", "text": ""}
    assert a.outcome("stop") == "ok"
    assert roles(pair.a) == ["Secondary"] * 2


def test_one_that_cannot_be_had_is_named(pair, a):
    pair.b.adm("primary", resource="r1")
    told = a.call("start", timeout=5)
    assert told["outcome"] == "failed" and told["text"].startswith("r1: DRBD still sees the peer as Primary")
    assert a.outcome("stop") == "ok"


def test_the_worst_is_told(pair, a, watch):
    watching = watch(a)
    equal = watching.storage(link="Connected", disk="UpToDate", peer_disk="UpToDate")
    pair.b.adm("disconnect", resource="r1")
    watching.storage(link="Connecting", role="Secondary", peer_disk="DUnknown")
    pair.a.adm("primary", resource="r1")
    newer = watching.storage(link="Connecting", role="Primary", bitmap=equal["current"])
    assert newer["current"] != equal["current"]
    pair.a.adm("secondary", resource="r1")
    pair.b.adm("connect", resource="r1")
    watching.storage(link="Connected", peer_disk="UpToDate", bitmap="0" * 16)
    pair.a.adm("down", resource="r0")
    watching.storage(configured=True, link="Unknown", disk="DUnknown")


def test_what_is_lost_later_is_outdated_too(pair, b, watch):
    watching = watch(b)
    watching.storage(link="Connected")
    pair.b.adm("disconnect", resource="r0")
    watching.storage(link="StandAlone")
    assert b.outcome("outdate") == "ok"
    assert disks(pair.b) == ["Outdated", "UpToDate"]
    pair.b.adm("disconnect", resource="r1")
    until("it is outdated", lambda: disks(pair.b) == ["Outdated"] * 2, 10)
    for resource in BOTH:
        pair.b.adm("connect", resource=resource)
    watching.storage(link="Connected", disk="UpToDate")


def test_an_accepted_loss_is_of_both(pair, b, watch):
    """Only r0 was outdated before its node was lost."""
    pair.b.adm("disconnect", resource="r0")
    assert b.outcome("outdate") == "ok"
    pair.a.crash()
    pair.b.wait_state("WFConnection", resource="r1")
    seen = watch(b).storage(disk="Outdated", generations_known=True)
    until("it is outdated", lambda: disks(pair.b) == ["Outdated"] * 2, 10)
    start = b.command("start", "--timeout", "20", "--number")
    wrong = pair.b.run(*start, "1")
    assert "has changed" in json.loads(wrong.out)["text"]
    done = pair.b.run(*start, seen["current"])
    assert json.loads(done.out)["outcome"] == "ok"
    assert roles(pair.b) == ["Primary"] * 2


def test_only_what_is_split_is_discarded(pair, a, b, watch):
    watching = watch(b)
    watching.storage(link="Connected")
    pair.b.adm("disconnect", resource="r1")
    for node in pair.nodes:
        node.run("mkdir", "-p", "/run/zcsmgr", check=True)
        node.adm("primary", resource="r1")
        node.adm("secondary", resource="r1")
    pair.b.adm("connect", resource="r1")
    split = watching.storage(split_brain=True, generations_known=True)
    giving_way = b.node.start(*discard(b, split["current"]), stdout=subprocess.PIPE)
    assert a.outcome("reconnect") == "ok"
    assert json.loads(giving_way.communicate(timeout=30)[0])["outcome"] == "ok"
    watching.storage(split_brain=False, link="Connected", disk="UpToDate")

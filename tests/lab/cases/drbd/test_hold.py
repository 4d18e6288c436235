# SPDX-License-Identifier: GPL-2.0-or-later
"""The driver keeps DRBD away from a peer that may have been rolled back, and prepares a full resync."""

import json

import pytest

from support.drbd.driver import Driver

pytestmark = pytest.mark.parametrize("version", [
    pytest.param(version, marks=pytest.mark.pair(version=version)) for version in ("8.4.11", "9.2.16")])


def cstate(node):
    return node.adm("cstate").out.strip()


def invalidate(node, generation):
    return json.loads(node.run(*Driver(node).command("invalidate", "--number", generation)).out)


def test_a_resource_comes_up_held_and_connects_on_request(pair, watch, version):
    driver = Driver(pair.a)
    pair.a.adm("down")
    watching = watch(driver)
    assert watching.storage(held=True, generations_known=True)["link"] == "Connecting"
    assert cstate(pair.a) == "StandAlone"
    assert driver.outcome("connect") == "ok"
    watching.storage(link="Connected", held=False)


def test_only_a_resource_without_its_peer_is_held(pair, watch, version):
    driver = Driver(pair.a)
    watching = watch(driver)
    watching.storage(link="Connected")
    assert driver.outcome("hold") == "ok" and cstate(pair.a) == "Connected"
    pair.cut()
    watching.storage(link="Connecting", held=False)
    assert driver.outcome("hold") == "ok" and cstate(pair.a) == "StandAlone"
    watching.storage(link="Connecting", held=True)


def test_a_connected_resource_is_disconnected_on_request(pair, watch, version):
    driver = Driver(pair.a)
    watching = watch(driver)
    watching.storage(link="Connected")
    assert driver.outcome("disconnect") == "ok" and cstate(pair.a) == "StandAlone"
    watching.storage(link="Connecting", held=True)
    assert driver.outcome("connect") == "ok"
    watching.storage(link="Connected", held=False)


def test_the_operators_disconnect_is_no_hold(pair, watch, version):
    driver = Driver(pair.a)
    pair.a.adm("down")
    watching = watch(driver)
    watching.storage(held=True)
    pair.a.adm("connect")
    watching.storage(link="Connected")
    pair.a.adm("disconnect")
    watching.storage(link="StandAlone", held=False)
    for operation in ("hold", "connect"):
        assert driver.outcome(operation) == "ok" and cstate(pair.a) == "StandAlone"


def test_only_the_secondary_that_was_named_is_invalidated(pair, watch, version):
    pair.a.adm("primary")
    watch(Driver(pair.b)).storage(link="Connected")
    assert "it is Primary" in invalidate(pair.a, "0")["text"]
    assert "has changed since" in invalidate(pair.b, "00000000000000F0")["text"]
    assert cstate(pair.b) == "Connected"
    assert invalidate(pair.b, "0")["outcome"] == "ok"
    pair.b.wait_state("StandAlone", dstate="Inconsistent/DUnknown")
    assert Driver(pair.b).outcome("connect") == "ok"
    pair.b.wait_state("Connected", dstate="UpToDate/UpToDate", timeout=60)
    assert "by rule 20" in pair.b.log()

# SPDX-License-Identifier: GPL-2.0-or-later
"""The driver keeps DRBD away from a peer that may have been rolled back, and prepares a full resync."""

import json
import os

import pytest

from support.drbd import nodes
from support.drbd.configuration import fake_tool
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


def test_a_disconnect_that_takes_effect_after_its_timeout_is_a_hold(pair, watch, version):
    """A stalled kernel finishes the request after drbdadm was killed, and DRBD connects in between."""
    driver = Driver(pair.a)
    watching = watch(driver)
    watching.storage(link="Connected")
    pair.cut()
    watching.storage(link="Connecting")
    assert driver.outcome("hold", timeout=2, path=fake_tool(pair.a, "drbdadm", "exec sleep 60")) != "ok"
    pair.heal()
    watching.storage(link="Connected", timeout=30)
    pair.a.adm("disconnect", "--force")
    watching.storage(link="Connecting", held=True)
    assert driver.outcome("connect") == "ok"
    watching.storage(link="Connected", held=False)


def test_an_event_that_arrives_late_ends_no_hold(pair, watch, version):
    """The monitor also queries the kernel, so it may see StandAlone before it reads older events."""
    driver, late_events = Driver(pair.a), pair.a.dir / "late-events"
    os.mkfifo(late_events)
    watching = watch(driver, fake_tool(pair.a, "drbdsetup", f"""
        case "$*" in *--now*) ;; events2*) cat {late_events} & ;; esac
        exec {nodes.LAB}/drbdsetup "$@" """))
    watching.storage(link="Connected")
    assert driver.outcome("disconnect") == "ok"
    watching.storage(held=True)
    peer = f"peer-node-id:{pair.b.index if version.startswith('9') else 0}"
    late_events.write_text(f"change connection name:r0 {peer} connection:Disconnecting\n")
    watching.storage(link="Connecting", held=False)
    watching.storage(link="Connecting", held=True)


def test_the_operators_connect_ends_a_hold_even_without_the_peer(pair, watch, version):
    driver = Driver(pair.a)
    pair.cut()
    pair.a.adm("down")
    watching = watch(driver)
    watching.storage(held=True)
    pair.a.adm("connect")
    watching.storage(link="Connecting", held=False)
    pair.a.adm("disconnect")
    watching.storage(link="StandAlone", held=False)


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

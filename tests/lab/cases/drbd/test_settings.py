# SPDX-License-Identifier: GPL-2.0-or-later
"""The monitor follows the settings on which a failover rests, and no connect lets DRBD discard writes."""

import json

import pytest

from support.drbd import nodes
from support.drbd.configuration import HANDLER, configure, fake_tool
from support.drbd.driver import Driver

pytestmark = pytest.mark.parametrize("version", [
    pytest.param(version, marks=pytest.mark.pair(version=version)) for version in ("8.4.11", "9.2.16")])
DISCARDS = "net { after-sb-1pri discard-secondary; }"


def safe(version):
    return f"net {{ {nodes.Pair.NET} }} handlers {{ fence-peer {HANDLER}; }} " + (
        "disk { fencing resource-and-stonith; }" if version < "9" else
        "net { fencing resource-and-stonith; } options { auto-promote no; }")


def split(pair):
    """Both nodes have written alone. Both are disconnected, and astapor is Primary."""
    for node in pair.nodes:
        node.adm("disconnect", "--force", check=False)
    for node in pair.nodes:
        node.adm("primary")
        node.write(1, node.name)
    pair.b.adm("secondary")


@pytest.mark.parametrize("own", ["net { protocol B; }", "net { allow-two-primaries yes; }", DISCARDS,
                                 'handlers { fence-peer "exit 7"; }'])
def test_a_change_is_reported_and_so_is_its_repair(pair, watch, version, own):
    watching = watch(configure(pair.a, safe(version), ""))
    assert not watching.storage(link="Connected")["unsafe"]
    configure(pair.a, safe(version), own)
    watching.storage(unsafe=True)
    configure(pair.a, safe(version), "")
    watching.storage(unsafe=False)


def test_the_first_report_has_the_verdict(pair, watch, version):
    pair.a.adm("down")
    assert watch(configure(pair.a, safe(version), "net { protocol B; }", adjust=False)).storage()["unsafe"]


def test_a_detached_disk_and_a_missing_peer_are_no_unsafe_settings(pair, watch, version):
    driver = configure(pair.a, safe(version), "")
    pair.a.adm("detach")
    assert not [found for found in driver.call("validate") if found["finding"] == "error"]
    pair.a.adm("attach")
    pair.a.adm("disconnect", "--force")
    assert not watch(driver).storage()["unsafe"]


@pytest.mark.parametrize("own, is_unsafe", [("", False), ("net { protocol B; }", True)])
def test_an_unreadable_answer_keeps_the_verdict_of_the_last_monitor(pair, watch, version, own, is_unsafe):
    driver = configure(pair.a, safe(version), own)
    first = watch(driver)
    assert first.storage()["unsafe"] == is_unsafe
    first.close()
    path = fake_tool(pair.a, "drbdsetup", f'[ "$1" = show ] && exit 20; exec {nodes.LAB}/drbdsetup "$@"')
    assert watch(driver, path).storage()["unsafe"] == is_unsafe


def test_the_stand_in_discards_by_its_policy(pair, version):
    for node in pair.nodes:
        configure(node, f"net {{ {nodes.Pair.NET} }}", DISCARDS)
    split(pair)
    for node in pair.nodes:
        node.adm("connect")
    pair.b.wait_state("Connected", "Secondary/Primary", "UpToDate/UpToDate")


def test_the_driver_connects_without_that_policy(pair, version):
    drivers = [configure(node, f"net {{ {nodes.Pair.NET} }}", DISCARDS) for node in pair.nodes]
    split(pair)
    for node, driver in zip(pair.nodes, drivers):
        node.run("touch", "/run/zcsmgr/r0.held", check=True)
        assert driver.outcome("connect") == "ok"
    for node in pair.nodes:
        nodes.until(f"{node.name} has seen the split brain",
                    lambda: "Split-Brain detected but unresolved" in node.log())
    assert "automatically solved" not in pair.a.log() + pair.b.log()


def test_a_start_brings_the_resource_up_without_that_policy(pair, version):
    driver = configure(pair.a, f"net {{ {nodes.Pair.NET} }}", DISCARDS)
    pair.a.adm("down")
    assert json.loads(pair.a.run(*Driver(pair.a).command("start")).out)["outcome"] == "ok"
    assert pair.a.adm("cstate").out.strip() == "StandAlone"
    assert driver.outcome("connect") == "ok"
    assert "after-sb" not in pair.a.run("drbdsetup", "show", "r0").out


def test_the_stand_in_acknowledges_early_with_protocol_a(pair, version):
    for node in pair.nodes:
        configure(node, "net { ping-int 60; timeout 300; connect-int 60; }", "net { protocol A; }")
    pair.a.adm("primary")
    pair.cut()
    pair.a.write(1, "only here")
    assert pair.a.adm("cstate").out.strip() == "Connected"


def test_the_stand_in_refuses_protocol_a_with_our_fencing_policy(pair, version):
    pair.a.adm("down")
    configure(pair.a, safe(version), "net { protocol A; }", adjust=False)
    assert "(154)" in pair.a.adm("up", check=False).err

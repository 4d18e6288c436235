# SPDX-License-Identifier: GPL-2.0-or-later
"""Where the stand-in plays DRBD 9, and that differs from 8.4."""

import pytest

from support.drbd import standin_checks
from support.drbd.driver import Driver
from support.drbd.nodes import Pair
from support.drbd.standin_checks import Events, Handler, handler  # noqa: F401

pytestmark = pytest.mark.pair(version="9.2.16")

DUMP = """\
exists resource name:r0 role:Secondary suspended:no
exists connection name:r0 peer-node-id:1 conn-name:braavos connection:Connected role:Secondary
exists device name:r0 volume:0 minor:0 backing_dev:{disk} disk:UpToDate client:no quorum:yes
exists peer-device name:r0 peer-node-id:1 conn-name:braavos volume:0 replication:Established \
peer-disk:UpToDate peer-client:no resync-suspended:no
exists -
"""


def disks(lines: list[str]) -> list[str]:
    return [line.split(" disk:")[1].split()[0] for line in lines if " disk:" in line]


def test_events2_names_peers_and_disks(pair: Pair) -> None:
    assert pair.a.run("drbdsetup", "events2", "--now", "r0").out == \
        DUMP.format(disk=pair.a.image())


def test_who_loses_a_primary_is_only_consistent_until_it_has_looked_for_others(pair: Pair) -> None:
    pair.a.adm("primary")
    events = Events(pair.b, "r0")
    events.read_until("^exists -")
    pair.a.crash()
    told = events.read_until(" disk:UpToDate")
    assert disks(told) == ["Consistent", "UpToDate"]


def test_who_loses_a_secondary_stays_as_it_is(pair: Pair) -> None:
    events = Events(pair.b, "r0")
    events.read_until("^exists -")
    pair.a.crash()
    assert disks(events.read_until("connection:Connecting")) == []


def test_a_connection_outlives_a_disconnect(pair: Pair) -> None:
    events = Events(pair.a, "r0")
    events.read_until("^exists -")
    pair.a.adm("disconnect")
    assert not [line for line in events.read_until("connection:StandAlone") if "destroy" in line]
    assert "connection:StandAlone" in pair.a.run("drbdsetup", "events2", "--now", "r0").out
    pair.a.adm("connect")
    pair.a.wait_state("Connected")
    pair.a.adm("down")
    assert "destroy connection" in "".join(events.read_until("destroy resource"))


def test_a_promotion_without_the_peer_asks_once(pair: Pair, handler: Handler) -> None:
    pair.cut()
    pair.b.wait_state("Connecting")
    assert pair.b.adm("primary", check=False).code == 11
    assert len(handler.asked(pair.b)) == 1


def test_an_outdated_copy_is_marked_by_its_minor_only(pair: Pair) -> None:
    pair.cut()
    pair.b.wait_state("Connecting")
    refused = pair.b.adm("outdate", check=False)
    assert refused.code == 20
    assert "Device '0' is configured!" in refused.err
    assert pair.b.state()[2] == "UpToDate/DUnknown"
    assert Driver(pair.b).outcome("outdate") == "ok"
    assert pair.b.state()[2] == "Outdated/DUnknown"


def test_a_connected_copy_is_outdated_until_the_next_handshake(pair: Pair) -> None:
    pair.b.run("drbdsetup", "outdate", "0", check=True)
    assert pair.b.state()[2] == "Outdated/UpToDate"
    pair.b.adm("disconnect")
    pair.b.adm("connect")
    pair.b.wait_state("Connected", "Secondary/Secondary", "UpToDate/UpToDate")
    assert Driver(pair.b).outcome("outdate") == "ok"
    assert pair.b.state()[2] == "UpToDate/UpToDate"


def test_an_outdated_copy_is_promoted_by_force_and_parted(pair, handler):
    standin_checks.an_outdated_copy_is_promoted_by_force_and_parted(pair, handler)


def test_force_lets_a_copy_go_alone_whatever_the_handler_says(pair, handler):
    standin_checks.force_lets_a_copy_go_alone_whatever_the_handler_says(pair, handler)


def test_force_makes_no_second_primary(pair):
    standin_checks.force_makes_no_second_primary(pair)

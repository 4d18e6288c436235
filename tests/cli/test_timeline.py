# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr history`: where a timeline begins, and what it hides. Each event's text is its code."""
import json
import re

import pytest

from conftest import FakeServer
from test_cli import history, record


def of_node(code: str, seconds: float, node: str = "astapor", **more: object) -> dict:
    return record(code, code, seconds, about=node, **more)


def of_service(code: str, seconds: float, **more: object) -> dict:
    return record(code, code, seconds, service="zimbra", **more)


END = [of_service("ACQUIRED", 10, about="braavos"), of_service("ACTIVE", 12, about="braavos")]


def rows(shown: str) -> list[str]:
    return re.findall(r"^ +([0-9.]+ s  .*)", shown, re.M)


@pytest.mark.parametrize("events, first, kind", [
    ([of_service("DISK_DISCONNECTED", 0), of_node("NODE_LOST", 3)],
     "DISK_DISCONNECTED", "failover to"),
    ([of_service("CARRIER_LOST", -20), of_service("CARRIER_MOVE", 3)],
     "CARRIER_LOST", "failover to"),
    ([of_service("RESOURCE_NO_ANSWER", -9), of_service("RESOURCE_FAILED", 3, about="braavos")],
     "RESOURCE_NO_ANSWER", "recovery on"),
    ([of_node("NODE_LOST", -900), of_node("OPERATOR_FENCE", 3)], "NODE_LOST", "failover to"),
    # Not signs of this outage: too old, ended already, or unrelated.
    ([of_service("DISK_DISCONNECTED", -900), of_node("NODE_LOST", 3)], "NODE_LOST", "failover to"),
    ([of_service("DISK_DISCONNECTED", -9), of_service("DISK_CONNECTED", -5),
      of_node("NODE_LOST", 3)], "NODE_LOST", "failover to"),
    ([of_service("CLEANED_UP", -9), of_node("NODE_LOST", 3)], "NODE_LOST", "failover to"),
    ([of_node("NODE_LOST", -30), of_node("NODE_JOINED", -9), of_service("OPERATOR_MOVE", 3)],
     "OPERATOR_MOVE", "switchover to"),
    ([of_node("GATEWAY_LOST", -9), of_service("OPERATOR_MOVE", 3)],
     "OPERATOR_MOVE", "switchover to"),
    ([of_service("OPERATOR_START", 3)], "OPERATOR_START", "start on"),
])
def test_it_begins_at_the_first_sign(server: FakeServer, events: list[dict], first: str,
                                     kind: str) -> None:
    shown = history(server, records=events + END).stdout
    assert shown.startswith(f"zimbra: {kind} braavos, ")
    assert rows(shown)[0] == f"0.0 s  {first}"


def test_the_last_heartbeat_counts_when_drbd_notices_first(server: FakeServer) -> None:
    events = [of_service("DISK_DISCONNECTED", 0), of_node("NODE_LOST", 3, number=7000)]
    shown = history(server, records=events + END).stdout
    assert rows(shown)[:3] == ["0.0 s  last heartbeat from astapor", "4.0 s  DISK_DISCONNECTED",
                               "7.0 s  NODE_LOST"]
    assert shown.endswith("zimbra: active on braavos after 16 s (14 s to acquire, 2.0 s to start)\n")


def test_bookkeeping_is_hidden_unless_asked_for(server: FakeServer) -> None:
    hidden = [of_node("VIEW", 0), of_service("ELECTED", 0), of_service("FENCE_PEER_ASKED", 1),
              of_service("PROBLEM", 1, level="warning"), of_service("PROBLEM_ENDED", 2)]
    events = [of_node("NODE_LOST", 0), *hidden, of_service("PROBLEM", 3, level="error"), *END]
    shown = history(server, records=events).stdout
    assert rows(shown) == ["0.0 s  NODE_LOST", "3.0 s  PROBLEM", "10.0 s  ACQUIRED",
                           "12.0 s  ACTIVE"]
    assert "\n5 internal events hidden; `zcsmgr history --all` shows every event\n" in shown
    assert len(history(server, "--all", records=events).stdout.splitlines()) == len(events)
    assert json.loads(history(server, "--json", records=events).stdout) == events


def test_a_requested_move_is_announced_once(server: FakeServer) -> None:
    events = [of_service("OPERATOR_MOVE", 0), of_service("MOVING", 0), *END]
    assert "MOVING" not in history(server, records=events).stdout
    assert "MOVING" in history(server, records=events[1:]).stdout

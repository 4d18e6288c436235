# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr history`: where a timeline begins, and what it hides. Each event's text is its code."""
import json
import re
import time

import pytest

from support.cli.answers import history, record
from support.cli.command import FakeServer


def of_node(code: str, seconds: float, node: str = "astapor", **more: object) -> dict:
    return record(code, code, seconds, about=node, **more)


def of_service(code: str, seconds: float, **more: object) -> dict:
    return record(code, code, seconds, service="zimbra", **more)


END = [of_service("ACQUIRED", 10, about="braavos"), of_service("ACTIVE", 12, about="braavos")]


def rows(shown: str) -> list[str]:
    return re.findall(r"^ +([0-9.]+ s  .*)", shown, re.M)


def last_line(shown: str) -> str:
    return " ".join(shown.split("\n\n")[-1].split("lists the recent events")[-1].split())


# ---- the event log of a daemon that logged no outages --------------------------------------------

BEFORE = [of_service("ACTIVE", -9000, about="astapor")]


@pytest.mark.parametrize("events, first, kind", [
    ([of_service("CARRIER_LOST", -200, about="astapor"), of_service("CARRIER_MOVE", 3)],
     "CARRIER_LOST", "failover to"),
    ([of_node("NODE_LOST", -900), of_node("OPERATOR_FENCE", 3)], "NODE_LOST", "failover to"),
    ([of_node("NODE_LOST", -70), of_service("CLEANED_UP", 3), of_node("CONFIRMED_DOWN", 9)],
     "NODE_LOST", "failover to"),
    ([of_service("ACTIVE", -800, about="braavos"), of_service("RESOURCE_FAILED", -90),
      of_service("ACQUIRED", -80, about="astapor"), of_service("CLEANED_UP", 9)],
     "RESOURCE_FAILED", "recovery on"),
    ([of_service("RELEASED", -90, about="astapor")], "RELEASED", "move to"),
    ([of_service("OPERATOR_STOP", -90), of_service("OPERATOR_START", 3)],
     "OPERATOR_STOP", "start on"),
    # No cause of this outage: ended already, about another node, or harmless.
    ([of_node("NODE_LOST", -30), of_node("NODE_JOINED", -9), of_service("OPERATOR_MOVE", 3)],
     "OPERATOR_MOVE", "switchover to"),
    ([of_node("NODE_LOST", -9, "volantis"), of_service("OPERATOR_MOVE", 3)],
     "OPERATOR_MOVE", "switchover to"),
    ([record("SHUTDOWN", "SHUTDOWN", -9), of_node("NODE_LOST", 3)], "NODE_LOST", "failover to"),
    ([of_service("DISK_DISCONNECTED", -9), of_service("CLEANED_UP", -8), of_node("NODE_LOST", 3)],
     "NODE_LOST", "failover to"),
])
def test_it_begins_at_the_first_cause_since_the_service_was_active(
        server: FakeServer, events: list[dict], first: str, kind: str) -> None:
    shown = history(server, records=BEFORE + events + END).stdout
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
    assert "\n5 internal or repeated events hidden; `zcsmgr history --all` lists the recent events\n" in shown
    assert len(history(server, "--all", records=events).stdout.splitlines()) == len(events)
    assert json.loads(history(server, "--json", records=events).stdout) == events


def test_a_requested_move_is_announced_once(server: FakeServer) -> None:
    events = [of_service("OPERATOR_MOVE", 0), of_service("MOVING", 0), *END]
    assert "MOVING" not in history(server, records=events).stdout
    assert "MOVING" in history(server, records=events[1:]).stdout


# ---- outages that the daemon has logged ----------------------------------------------------------

def outage(code: str, seconds: float, began: float, node: str = "astapor", **more: object) -> dict:
    return of_service(code, seconds, about=node, number=round((seconds - began) * 1000), **more)


LOST = [of_node("NODE_LOST", -67, number=3000), outage("OUTAGE_POSSIBLE", -67, -70)]
FAILOVER = [*BEFORE, *LOST, of_service("CLEANED_UP", 3), of_node("CONFIRMED_DOWN", 10),
            outage("OUTAGE", 10, -70), *END, outage("OUTAGE_ENDED", 12, -70, "braavos")]
FAILOVER_SUM = "zimbra: active on braavos after 1 min 22 s (1 min 20 s to acquire, 2.0 s to start)"


def until_now(events: list[dict], now: float) -> list[dict]:
    """Shifts the events so that `now` is the present, on both clocks."""
    zero = record("", "", now)
    return [event | {"time": event["time"] - zero["time"] + time.time(),
                     "boot_ms": event["boot_ms"] - zero["boot_ms"] + int(time.monotonic() * 1000)}
            for event in events]


def test_a_cleanup_and_a_late_confirm_down_do_not_shorten_the_outage(server: FakeServer) -> None:
    shown = history(server, records=FAILOVER).stdout
    assert shown.startswith("zimbra: failover to braavos, 2025-11-26 03:08:05 ")
    assert rows(shown)[:3] == ["0.0 s  last heartbeat from astapor", "3.0 s  NODE_LOST",
                               "73.0 s  CLEANED_UP"]
    assert last_line(shown) == FAILOVER_SUM
    assert json.loads(history(server, "--json", records=FAILOVER).stdout) == FAILOVER[1:]


@pytest.mark.parametrize("earlier_ms", [49, 50, 51])
@pytest.mark.parametrize("began", [0, 0.125, 0.5, -70])
def test_an_event_just_before_the_last_heartbeat_does_not_hide_it(server: FakeServer, began: float,
                                                                  earlier_ms: int) -> None:
    unrelated = of_node("CONFIG_STAGED", began)
    unrelated["boot_ms"] -= earlier_ms
    events = [*BEFORE, unrelated, of_node("NODE_LOST", began + 3, number=3000),
              outage("OUTAGE_POSSIBLE", began + 3, began), *END, outage("OUTAGE_ENDED", 12, began, "braavos")]
    assert rows(history(server, records=events).stdout)[0] == "0.0 s  last heartbeat from astapor"


def test_the_length_is_known_after_the_first_events_are_gone(server: FakeServer) -> None:
    assert last_line(history(server, records=FAILOVER[-3:]).stdout) == FAILOVER_SUM


@pytest.mark.parametrize("bound", ["at least", "at most"])
def test_a_start_that_began_while_this_node_was_down_is_no_time_to_acquire(server: FakeServer,
                                                                           bound: str) -> None:
    events = [outage("OUTAGE", -115, -115, bound=bound), of_node("NODE_LOST", 2, number=3000), *END,
              outage("OUTAGE_ENDED", 12, -115, "braavos", bound=bound)]
    shown = history(server, records=events).stdout
    assert last_line(shown) == f"zimbra: active on braavos after {bound} 2 min 7 s"


def test_equal_attempts_are_shown_once(server: FakeServer) -> None:
    attempts = [of_service(code, at, about="braavos") for at in range(-60, 0, 10)
                for code in ("ACQUIRED", "START_FAILED")]
    events = [*BEFORE, outage("OUTAGE", -70, -70), *attempts, *FAILOVER[-3:]]
    shown = history(server, records=events).stdout
    assert rows(shown) == ["0.0 s  last served by astapor; `zcsmgr history` there shows its events",
                           "10.0 s  ACQUIRED", "10.0 s  START_FAILED", "80.0 s  ACQUIRED",
                           "82.0 s  ACTIVE"]
    assert last_line(shown) == "zimbra: active on braavos after 1 min 22 s"


@pytest.mark.parametrize("events, state", [
    (LOST, "not known to be served for"),
    ([of_service("DISK_SUSPENDED", -67), outage("OUTAGE", -67, -70, "braavos")], "not served for"),
    ([outage("OUTAGE", -10, -70, bound="at most")], "not served for at most"),
])
def test_an_open_outage_lasts_until_now_and_comes_first(server: FakeServer, events: list[dict],
                                                        state: str) -> None:
    other = [record(code, code, -1, service="wiki") for code in ("ACQUIRED", "ACTIVE")]
    shown = history(server, records=until_now([*BEFORE, *events, *other], 540)).stdout
    assert shown.startswith("zimbra: outage, ")
    assert last_line(shown).startswith(f"zimbra: the outage is still open: {state} 10 min")
    assert last_line(shown).endswith("For the reason, run `zcsmgr why zimbra`")


def test_a_stopped_service_does_not_hide_the_failover_of_another(server: FakeServer) -> None:
    events = [record("OUTAGE_STOPPED", "", -9900, service="wiki", number=0), *FAILOVER]
    assert last_line(history(server, records=events).stdout) == FAILOVER_SUM
    assert last_line(history(server, "wiki", records=events).stdout).startswith(
        "wiki: stopped by the operator; not served for ")


@pytest.mark.parametrize("later", [
    [outage("OUTAGE_POSSIBLE", 100, 97, "braavos"), outage("OUTAGE_WITHDRAWN", 130, 97, "braavos")],
    [outage("OUTAGE", 100, 100, "braavos"), outage("OUTAGE_ENDED", 100.2, 100, "braavos")],
])
def test_a_loss_of_contact_or_a_short_freeze_does_not_hide_the_failover(
        server: FakeServer, later: list[dict]) -> None:
    assert last_line(history(server, records=FAILOVER + later).stdout) == FAILOVER_SUM


def test_a_failover_that_this_node_missed_is_mentioned(server: FakeServer) -> None:
    shown = history(server, records=[*FAILOVER, of_service("ACTIVE", 900, about="astapor")]).stdout
    assert "It moved to astapor later, while this node was away" in last_line(shown)


def test_a_reboot_during_the_outage_does_not_shorten_it(server: FakeServer) -> None:
    """boot_ms starts again, and has passed its old value."""
    events = [of_service("RESOURCE_FAILED", -588, boot_ms=50_000),
              outage("OUTAGE", -588, -588, boot_ms=50_000),
              of_service("ACTIVE", 12, about="braavos", boot_ms=60_000),
              outage("OUTAGE_ENDED", 12, -588, "braavos", boot_ms=60_000, bound="at most")]
    shown = history(server, records=events).stdout
    assert rows(shown)[-2:] == ["0.0 s  RESOURCE_FAILED", "600.0 s  ACTIVE"]
    assert "active on braavos after at most 10 min" in shown

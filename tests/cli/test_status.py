# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr status` and `why`: where each resource runs, the VIP, and the state in the last line."""
import copy
import pathlib
import re

import pytest

from support.cli import situations
from support.cli.answers import DONE, NO_DAEMON, REFUSED, TIMEOUT, show
from support.cli.command import FakeServer, run

PEER_OFFLINE = {"level": "warning", "text": "braavos is offline"}


def changed(status: dict, users: str = "served", **service: object) -> dict:
    status["services"][0] |= service
    status["services"][0]["users"] |= {"state": users, "since_s": 12.0}
    return status


def resource_states(lines: list[str]) -> list[str]:
    first = next(i for i, line in enumerate(lines) if line.startswith("  Resource ")) + 1
    return [re.split(r"  +", line)[3] for line in lines[first:lines.index("", first)]]


def many(count: int) -> dict:
    status = situations.on_standby()
    status["services"] = [copy.deepcopy(status["services"][0]) | {"name": f"mail{number}"}
                          for number in range(count)]
    for number, service in enumerate(status["services"]):
        service["resources"][2]["address"] = f"192.0.2.{100 + number}/24"
    return status


# ---- redundancy --------------------------------------------------------------------------------

def redundancy(server: FakeServer, status: dict) -> list[str]:
    return [line for line in show(server, status)[1]
            if line.startswith(("Quorum", "Links", "Fencing", "Watchdog"))]


def test_lost_redundancy_is_shown(server: FakeServer) -> None:
    status = situations.measured()
    status["nodes"][1] |= {"quorum_device": "stopped", "fence_device": "fails", "watchdog": None}
    status["nodes"][1]["links"][1]["up"] = False
    assert redundancy(server, status) == [
        "Quorum    3 of 3 votes, 2 needed; the quorum device does not vote for braavos",
        "Links     to braavos: link 0 up, link 1 down",
        "Fencing   astapor: device answers; braavos: device fails",
        "Watchdog  astapor: armed, 45 s; braavos: not armed"]
    metrics = show(server, status, "metrics")[1]
    assert 'zcsmgr_corosync_link_up{node="braavos",link="1"} 0' in metrics
    assert 'zcsmgr_quorum_device_votes{node="braavos"} 0' in metrics


def test_what_was_not_measured_says_so(server: FakeServer) -> None:
    status = situations.measured() | {"votes": None}
    status["nodes"][1] |= {"quorum_device": None, "fence_device": None, "links": None, "present": False}
    assert redundancy(server, status) == [
        "Quorum    not measured",
        "Links     to braavos: not measured",
        "Fencing   astapor: device answers; braavos: not tested",
        "Watchdog  astapor: armed, 45 s; braavos: unknown"]


# ---- resources ---------------------------------------------------------------------------------

@pytest.mark.parametrize("status", [situations.healthy(), situations.on_standby()])
def test_both_nodes_show_the_vip_and_where_resources_run(server: FakeServer, status: dict) -> None:
    code, lines = show(server, status)
    assert code == DONE
    assert resource_states(lines) == ["started on astapor"] * 4
    assert "  address     address     started on astapor  VIP 192.0.2.10/24" in lines


@pytest.mark.parametrize("users, service, states", [
    ("not served", {"phase": "starting", "step": "filesystem"},
     ["started on astapor", "starting on astapor", "stopped", "stopped"]),
    ("not served", {"phase": "stopping", "step": "address"},
     ["started on astapor", "started on astapor", "stopping on astapor", "stopped"]),
    ("not served", {"phase": "stopped", "holder": None}, ["stopped"] * 4),
    ("unknown", {"until": "address"}, ["started on astapor"] * 3 + ["unknown"]),
    ("unknown", {}, ["unknown"] * 4),
    ("unknown", {"phase": "stopped", "holder": None}, ["unknown"] * 4),
    ("in doubt", {"maintenance": True}, ["unknown"] * 4),
])
def test_the_standby_follows_the_active_node(server: FakeServer, users: str, service: dict,
                                             states: list[str]) -> None:
    _, lines = show(server, changed(situations.on_standby(), users, **service))
    assert resource_states(lines) == states


def test_a_resource_without_a_monitor_is_marked(server: FakeServer) -> None:
    status = situations.on_standby()
    status["services"][0]["resources"][3]["monitored"] = False
    code, lines = show(server, status)
    assert resource_states(lines)[2:] == ["started on astapor", "started on astapor, not monitored"]
    assert (code, lines[-1]) == (DONE, "zimbra: OK on astapor for 2 h 13 min (not fully monitored)")
    status["services"].append(status["services"][0] | {"name": "other"})
    assert "zimbra (not monitored)" in " ".join(" ".join(show(server, status)[1]).split())
    assert show(server, status)[1][-1] == "services: OK (2 OK; 2 not fully monitored)"


def test_a_resource_that_has_failed_is_not_just_stopped(server: FakeServer) -> None:
    status = changed(situations.on_standby(), "not served", phase="stopped", holder=None)
    status["services"][0]["resources"][3]["failed_on"] = ["astapor", "braavos"]
    assert resource_states(show(server, status)[1])[2:] == ["stopped", "stopped; failed on astapor, braavos"]


def test_the_standby_shows_an_optional_resource_as_failed(server: FakeServer) -> None:
    status = changed(situations.on_standby(), "in doubt")
    status["services"][0]["resources"][2]["failed_on"] = ["astapor"]
    status["services"][0]["resources"][3]["failed_on"] = ["braavos"]
    assert resource_states(show(server, status)[1])[2:] == ["failed on astapor", "started on astapor"]


def test_a_leftover_on_the_standby_is_shown(server: FakeServer) -> None:
    status = situations.on_standby()
    status["services"][0]["resources"][1]["state"] = "up"
    assert resource_states(show(server, status)[1])[1] == "started on astapor; started on braavos"


def test_the_status_of_an_older_daemon_prints_without_a_vip(server: FakeServer) -> None:
    status = situations.on_standby()
    service = status["services"][0]
    del service["resources"][2]["address"], service["failover"], service["switchover"]
    code, lines = show(server, status)
    assert (code, lines[-1]) == (DONE, "zimbra: OK on astapor for 2 h 13 min")
    assert "  address     address     started on astapor" in lines
    del service["users"]
    code, lines = show(server, status)
    assert (code, lines[-1]) == (DONE, "zimbra: UNKNOWN (last active on astapor)")


# ---- the last line -----------------------------------------------------------------------------

@pytest.mark.parametrize("users, service, problems, code, last", [
    ("served", {}, [], DONE, "zimbra: OK on astapor for 12 s"),
    ("served", {}, [PEER_OFFLINE | {"level": "notice"}], DONE, "zimbra: OK on astapor for 12 s"),
    ("served", situations.answers("braavos is in standby"), [], DONE,
     "zimbra: OK on astapor for 12 s (no automatic failover)"),
    ("served", {}, [PEER_OFFLINE], REFUSED, "zimbra: DEGRADED on astapor (available for 12 s)"),
    ("in doubt", {}, [], REFUSED, "zimbra: DEGRADED on astapor for 12 s"),
    ("not served", {}, [], REFUSED, "zimbra: DOWN for 12 s (I/O frozen on astapor)"),
    ("not served", {"phase": "starting"}, [], REFUSED,
     "zimbra: DOWN for 12 s (starting on astapor)"),
    ("not served", {"phase": "stopped", "holder": None, "stopped": True}, [], REFUSED,
     "zimbra: DOWN for 12 s (stopped by the operator)"),
    ("unknown", {}, [], REFUSED, "zimbra: UNKNOWN for 12 s (last active on astapor)"),
    ("a future state", {}, [], REFUSED, "zimbra: UNKNOWN for 12 s (last active on astapor)"),
])
def test_the_last_line_is_the_state(server: FakeServer, users: str, service: dict,
                                    problems: list[dict], code: int, last: str) -> None:
    status = changed(situations.healthy(), users, **service) | {"attention": problems}
    for arguments in (["status"], ["status", "zimbra"]):
        exit_code, lines = show(server, status, *arguments)
        assert (exit_code, lines[-1]) == (code, last)
    assert show(server, status, "why")[1][0] == last


def test_the_last_line_is_never_wrapped(server: FakeServer) -> None:
    _, lines = show(server, changed(situations.healthy(), name="s" * 63, holder="n" * 63))
    assert lines[-1] == f"{'s' * 63}: OK on {'n' * 63} for 12 s"


def test_without_a_status_the_state_is_unknown(server: FakeServer, tmp_path: pathlib.Path) -> None:
    result = run("--socket", tmp_path / "none", "status")
    assert (result.returncode, result.stdout) == \
        (NO_DAEMON, "services: UNKNOWN (no status from zcsmgrd)\n")
    server.answers("hold")
    result = run("--socket", server.path, "--timeout", "0.2", "status", "zimbra")
    assert (result.returncode, result.stdout) == \
        (TIMEOUT, "zimbra: UNKNOWN (no status from zcsmgrd)\n")
    assert show(server, {})[1][-1] == "services: UNKNOWN (the status lists no service)"


def test_why_names_the_cluster_problem_that_degrades_a_service(server: FakeServer) -> None:
    _, lines = show(server, situations.healthy() | {"attention": [PEER_OFFLINE]}, "why")
    assert lines[1:] == ["  zimbra: active on astapor", "  braavos is offline"]


# ---- several services --------------------------------------------------------------------------

def test_32_healthy_services_take_a_line_each(server: FakeServer) -> None:
    code, lines = show(server, many(32))
    assert (code, len(lines), lines[-1]) == (DONE, 32 + 9, "services: OK (32 OK)")
    assert "mail31   OK     astapor  192.0.2.131/24  drbd, filesystem, address, zimbra" in lines


def test_services_with_the_same_obstacle_share_a_line(server: FakeServer) -> None:
    status = many(32)
    for service in status["services"]:
        service |= situations.answers(f"{service['name']}: DRBD is disconnected")
    assert show(server, status)[1][-2:] == [
        "mail0, mail1, mail2 and 29 more: not ready for failover: DRBD is disconnected",
        "services: OK (32 OK; no automatic failover for 32)"]


@pytest.mark.parametrize("states, last", [
    (["served", "in doubt", "served"], "services: DEGRADED (mail1 DEGRADED, 2 OK)"),
    (["unknown", "in doubt", "unknown"], "services: UNKNOWN (2 UNKNOWN, 1 DEGRADED)"),
    (["unknown", "not served", "served"], "services: DOWN (mail1 DOWN, 1 UNKNOWN, 1 OK)"),
])
def test_the_last_line_has_the_worst_state(server: FakeServer, states: list[str],
                                           last: str) -> None:
    status = many(3)
    for service, state in zip(status["services"], states):
        service["users"]["state"] = state
    code, lines = show(server, status)
    assert (code, lines[-1]) == (REFUSED, last)


def test_only_the_worst_services_are_shown_in_full_but_every_problem(server: FakeServer) -> None:
    status = many(32)
    status["services"][20]["users"]["state"] = "not served"
    status["attention"] = [{"level": "warning", "service": f"mail{number % 31}",
                            "text": f"problem {number}"} for number in range(93)]
    _, lines = show(server, status)
    assert [line.partition(":")[0] for line in lines if ": active on " in line] == \
        ["mail20", "mail0", "mail1"]
    assert "28 more with problems; for details, run `zcsmgr status SERVICE`" in lines
    assert sum(line.startswith("warning  problem ") for line in lines) == 93
    assert lines[-1] == "services: DOWN (mail20 DOWN, 30 DEGRADED, 1 OK)"

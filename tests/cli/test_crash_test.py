# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr crash-test: when it refuses, what it waits for, and what it reports."""
import json
import pathlib
import re
import signal

import pytest

from support.cli import situations
from support.cli.answers import DONE, FAILED, OK, REFUSED, TIMEOUT, USAGE, answer_with, record
from support.cli.command import paper_corosync, run
from support.cli.crash_tests import (CHECKS, EXAMPLE, back, before, checked, crash, finding, looks, lost,
                                     move, order, taken_over, verbs)

NODES = """nodelist.node.0.name (str) = astapor
nodelist.node.0.nodeid (u32) = 1
nodelist.node.1.name (str) = braavos
nodelist.node.1.nodeid (u32) = 2
"""


# ---- a passed test ---------------------------------------------------------------------------

def pass_it(server, records=None, **checks):
    checked(server, before(), **checks)
    server.answers(OK)
    looks(server, lost(), taken_over())
    server.answers(OK | {"records": records or crash()})
    looks(server, back())


def test_it_tells_what_took_how_long_and_what_would_be_faster(server, tmp_path):
    pass_it(server)
    result = order(server, environment=paper_corosync(tmp_path, NODES + "totem.token (u32) = 3000\n"))
    assert result.returncode == DONE, result.stderr
    assert server.requests[3] == {"verb": "crash-test", "node": "astapor"}
    golden = pathlib.Path(__file__).parent / "golden" / "crash_test.txt"
    assert re.sub(r"after [0-9.]+ s", "after 2 s", result.stdout) == golden.read_text()


def test_the_parts_of_the_outage_are_its_whole(server, tmp_path):
    pass_it(server)
    result = order(server, "--json", environment=paper_corosync(tmp_path, NODES))
    answer = json.loads(result.stdout)
    assert (answer["result"], answer["node"]) == ("done", "astapor")
    outage, = answer["outages"]
    assert (outage["service"], outage["from"], outage["to"]) == ("zimbra", "astapor", "braavos")
    assert outage["seconds"] == pytest.approx(45.41)
    assert [(part["part"], part.get("resource")) for part in outage["parts"]] == [
        ("notice", None), ("delay", None), ("fence", None), ("start", "drbd"), ("start", "zimbra")]
    assert sum(part["seconds"] for part in outage["parts"]) == pytest.approx(45.41, abs=0.05)
    assert "sets no `token`" in outage["parts"][0]["advice"]


def test_downtime_counts_from_the_last_heartbeat_although_the_agent_returns_late(server):
    records = [one for one in crash() if one["code"] not in ("POWER_CUT", "DISK_DISCONNECTED")]
    records.insert(5, record("POWER_CUT", "astapor was powered off", 10, about="astapor"))
    pass_it(server, records)
    outage, = json.loads(order(server, "--json").stdout)["outages"]
    assert outage["seconds"] == pytest.approx(45.41)
    assert [(part["part"], round(part["seconds"], 1)) for part in outage["parts"][:4]] == [
        ("notice", 7.1), ("fence", 2.9), ("delay", 2.1), ("fence", 1.9)]


def test_history_counts_from_the_last_heartbeat_however_late_the_agent_returns(server):
    zimbra = {"service": "zimbra", "about": "braavos"}
    server.answers(OK | {"records": [
        record("NODE_LOST", "astapor is unreachable", 5, about="astapor", number=5000),
        record("POWER_CUT", "astapor was powered off", 70, about="astapor"),
        record("ACQUIRED", "acquired", 75, **zimbra), record("ACTIVE", "active", 80, **zimbra)]})
    assert "active on braavos after 1 min 20 s" in run("--socket", server.path, "history").stdout


def test_without_a_mailbox_it_needs_no_python_and_says_that_mail_was_not_counted(server, tmp_path):
    pass_it(server)
    answer = json.loads(order(server, "--json", environment={"PATH": str(tmp_path)}).stdout)
    assert (answer["result"], answer["mail"]) == ("done", None)
    assert "Mail was not counted" in answer["text"]


@pytest.mark.parametrize("corosync", [
    NODES + "runtime.config.totem.token (u32) = 1650\ntotem.token (u32) = 1000\n",
    "",
], ids=["short", "not told"])
def test_a_token_that_is_short_or_not_told_needs_no_advice(server, tmp_path, corosync):
    pass_it(server)
    result = order(server, environment=paper_corosync(tmp_path, corosync))
    assert "token: " not in result.stdout


@pytest.mark.parametrize("two_node, took_s, code, text", [
    (True, 25, FAILED, "Set `fencing_delay = 31`"),
    (True, 5, DONE, "test passed"),
    (False, 25, DONE, "test passed"),
    (True, 700, FAILED, "No fencing_delay is long enough"),
])
def test_a_fence_device_that_is_too_slow_for_the_delay_fails_it(server, two_node, took_s, code, text):
    status, records = before(), crash()
    status["fencing"]["two_node"] = two_node
    records[3] = record("FENCING", "fencing astapor", -took_s, about="astapor")
    checked(server, status)
    server.answers(OK)
    looks(server, taken_over())
    server.answers(OK | {"records": records})
    looks(server, back())
    result = order(server, "--json")
    assert result.returncode == code
    assert text in json.loads(result.stdout)["text"]


def test_what_the_journal_records_is_shown_while_it_waits(server):
    checked(server, before())
    server.answers(OK)
    news = record("NODE_LOST", "astapor is unreachable", 0) | {"boot_ms": 10**15}
    earlier_boot = [record("NODE_JOINED", "volantis joined the cluster", 0) | {"boot_ms": 2 * 10**15},
                    record("CONNECTED", "connected to corosync", 0) | {"boot_ms": 1}]
    looks(server, lost(), taken_over(), records=[*earlier_boot, news])
    server.answers(OK | {"records": crash()})
    looks(server, back(), records=[news])
    result = order(server)
    assert result.returncode == DONE
    assert result.stderr.count(" s  astapor is unreachable") == 1 and "volantis" not in result.stderr


# ---- asking ------------------------------------------------------------------------------------

def test_it_says_what_stops_and_asks(server, terminal):
    status = before()
    status["services"].append(status["services"][0] | {"name": "files"})
    status["services"].append(status["services"][0] | {"name": "wiki", "holder": "braavos"})
    checked(server, status)
    screen = terminal("--socket", server.path, "crash-test", "zimbra")
    screen.expect("[y/N]")
    assert "astapor will be powered off" in screen.seen
    assert "zimbra: will be down" in screen.seen and "files: will be down" in screen.seen
    assert "wiki" not in screen.seen
    screen.type("\n")
    assert screen.end() == REFUSED
    assert "nothing was changed" in screen.seen
    assert verbs(server) == CHECKS


def test_it_looks_again_after_the_answer(server, terminal):
    checked(server, before())
    screen = terminal("--socket", server.path, "crash-test")
    screen.expect("[y/N]")
    status = before()
    status["services"][0] |= situations.answers("braavos is in standby")
    server.answers(answer_with(status))
    screen.type("y\n")
    assert screen.end() == REFUSED
    assert "braavos is in standby" in " ".join(screen.seen.split())
    assert verbs(server) == [*CHECKS, "status"]


def test_without_a_terminal_it_needs_yes(server):
    result = run("--socket", server.path, "crash-test")
    assert result.returncode == USAGE
    assert "--yes" in result.stderr
    assert server.requests == []


def test_of_several_services_one_must_be_named(server):
    status = before()
    status["services"].append(status["services"][0] | {"name": "wiki"})
    checked(server, status)
    assert order(server).returncode == USAGE


# ---- refusals ----------------------------------------------------------------------------------

def service(**more):
    def change(status):
        status["services"][0] |= more
    return change


def cluster(**more):
    def change(status):
        status |= more
    return change


def old_daemon(status):
    del status["services"][0]["failover"], status["services"][0]["switchover"]


@pytest.mark.parametrize("change, cure", [
    (service(**situations.NOT_ACTIVE), "`zcsmgr why zimbra`"),
    (service(failover=situations.answer("braavos cannot fence astapor")), "cannot fence"),
    (old_daemon, "`systemctl restart zcsmgr`"),
    (cluster(node="astapor"), "on another node"),
])
def test_what_would_be_an_outage_is_refused_with_its_cure(server, change, cure):
    status = before()
    change(status)
    checked(server, status)
    result = order(server)
    assert result.returncode == REFUSED
    assert cure in result.stderr
    assert verbs(server) == CHECKS


def test_a_node_without_an_agent_is_refused(server, tmp_path):
    config = tmp_path / "zcsmgr.conf"
    config.write_text(EXAMPLE.read_text().replace('node = "astapor";', 'node = "volantis";')
                      .replace('nodes = [ "astapor", "braavos" ]',
                               'nodes = [ "astapor", "braavos", "volantis" ]'))
    status = before(mode="third-vote")
    status["config"]["path"] = str(config)
    checked(server, status)
    result = order(server)
    assert result.returncode == REFUSED
    assert "astapor has no fence agent" in result.stderr


def test_a_refusal_of_the_daemon_is_passed_on(server):
    checked(server, before())
    server.answers({"result": "failed", "code": "FAILED_FENCE", "text": "astapor is still on"})
    result = order(server)
    assert result.returncode == FAILED
    assert "astapor is still on" in result.stderr


UNSYNCED = finding("error", text="MariaDB does not sync. Run `zmcontrol restart`", risk="durability")
DOUBTS = [
    ([finding(), UNSYNCED], "Run `zmcontrol restart`"),
    ([finding("warning", text="cannot ask slapd", risk="durability"), UNSYNCED], "shows 1 more"),
    ([finding(), UNSYNCED | {"node": "braavos", "object": "zimbra/drbd"}], "zimbra/drbd"),
    ([finding("warning", "check", "astapor was not checked: no answer")], "no answer). Run `zcsmgr check`"),
    ([finding(node="braavos")], "the settings on astapor are unknown"),
]


@pytest.mark.parametrize("findings, text", DOUBTS)
def test_the_power_stays_on_while_durability_is_in_doubt(server, findings, text):
    checked(server, before(), findings)
    result = order(server, "--json")
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"]) == (REFUSED, "DURABILITY_IN_DOUBT")
    assert text in answer["text"] and "--force" in answer["text"]
    assert verbs(server) == CHECKS


def test_a_refused_comparison_leaves_durability_in_doubt(server):
    server.answers(answer_with(before()))
    server.answers({"result": "refused", "code": "TOO_MANY_CLIENTS", "text": "too many checks"})
    server.answers(answer_with(before()))
    result = order(server)
    assert result.returncode == REFUSED and "unknown (too many checks)" in result.stderr


def test_another_release_on_the_active_node_leaves_durability_in_doubt(server):
    status = before()
    status["nodes"][0]["version"] = "0.0.9"
    checked(server, status)
    result = order(server)
    assert result.returncode == REFUSED and "another release" in result.stderr


def test_the_durability_of_a_service_on_another_node_does_not_matter(server):
    status = before()
    status["services"].append(status["services"][0] | {"name": "zimbra2", "holder": "braavos"})
    checked(server, status, [finding(), UNSYNCED | {"object": "zimbra2/zimbra", "node": "braavos"}])
    server.answers({"result": "failed", "code": "FAILED_FENCE", "text": "astapor is still on"})
    order(server, "zimbra")
    assert verbs(server) == [*CHECKS, "crash-test"]


def test_force_accepts_the_doubt_about_durability(server):
    pass_it(server, findings=[UNSYNCED])
    result = order(server, "--force")
    assert result.returncode == DONE and "may lose acknowledged writes" in result.stderr
    assert server.requests[3] == {"verb": "crash-test", "node": "astapor"}


@pytest.mark.parametrize("options", [[], ["--move"], ["--force"]])
def test_readiness_is_judged_after_the_comparison(server, options):
    status = before()
    status["services"][0] |= situations.answers("the store is on a local disk")
    checked(server, status, earlier=before())
    result = order(server, *options)
    assert result.returncode == REFUSED and "on a local disk" in result.stderr
    assert verbs(server) == CHECKS


def test_an_obstacle_that_was_fixed_does_not_refuse_the_test(server):
    stale = before()
    stale["services"][0] |= situations.answers("the store is on a local disk")
    pass_it(server, earlier=stale)
    assert order(server).returncode == DONE


# ---- a test that fails -------------------------------------------------------------------------

@pytest.mark.parametrize("booted", [False, True])
def test_a_takeover_that_does_not_come_is_told_with_its_reason(server, booted):
    checked(server, before())
    server.answers(OK)
    status = lost()
    status["nodes"][0]["present"] = booted  # it may be back before a slow Zimbra is up elsewhere
    looks(server, *[status] * 20)
    result = order(server, "--timeout", "2")
    assert result.returncode == TIMEOUT
    assert "has not finished: astapor will be fenced in 3 s" in " ".join(result.stderr.split())


def test_an_agent_that_cuts_another_machine_is_told(server):
    checked(server, before())
    server.answers(OK)
    looks(server, *[before()] * 20)
    result = order(server, "--timeout", "2")
    assert result.returncode == TIMEOUT
    assert "the agent controls another machine" in " ".join(result.stderr.split())


def test_a_service_that_comes_back_where_it_was_has_failed_the_test(server):
    checked(server, before())
    server.answers(OK)
    again = before()
    again["services"][0]["epoch"] += 1
    looks(server, lost(), again)
    server.answers(OK | {"records": []})
    result = order(server, "--json")
    assert result.returncode == FAILED
    answer = json.loads(result.stdout)
    assert answer["result"] == "failed"
    assert "restarted on astapor" in answer["text"]


def with_events(*events):
    return sorted([*crash(), *events], key=lambda event: event["boot_ms"])


def joined(seconds):
    return record("NODE_JOINED", "astapor joined the cluster", seconds, about="astapor")


def start_failed(seconds, resource):
    return record("START_FAILED", f"zimbra: resource {resource} failed to start", seconds, service="zimbra",
                  resource=resource, detail="refusing to be Primary")


@pytest.mark.parametrize("events, code, text", [
    ([joined(14.2)], FAILED, "DRBD was promoted only after astapor was back"),
    ([record("DISK_CONNECTED", "connected", 14.2, service="zimbra")], FAILED, "fence-peer handler"),
    ([joined(13)], FAILED, "acquired only after astapor was back"),
    ([start_failed(20, "zimbra"), joined(30)], FAILED, "did not start while astapor was off"),
    ([joined(20)], DONE, "test passed"),
    ([start_failed(14.1, "drbd"), joined(20)], DONE, "test passed"),
], ids=["joined", "connected", "acquired", "failed start", "fast boot", "second attempt"])
def test_a_failover_must_not_depend_on_the_return_of_the_node(server, events, code, text):
    pass_it(server, with_events(*events))
    result = order(server, "--json")
    assert result.returncode == code
    assert text in json.loads(result.stdout)["text"]


def fast_boot_and_failback(code):
    until_promotion = [event for event in crash() if event["boot_ms"] < joined(14.2)["boot_ms"]]
    failback = record("ACQUIRED", "zimbra: acquired by astapor", 55, service="zimbra", about="astapor")
    return [*until_promotion, joined(29), start_failed(30, "drbd") | {"code": code}, failback]


@pytest.mark.parametrize("records", [
    [*crash()[:10], start_failed(30, "drbd"), joined(200)],
    fast_boot_and_failback("START_FAILED"),
    fast_boot_and_failback("START_TIMEOUT"),
], ids=["slow boot", "fast boot", "fast boot and timeout"])
def test_the_failed_promotion_is_named(server, records):
    checked(server, before())
    server.answers(OK)
    again = before()
    again["services"][0]["epoch"] += 2
    looks(server, lost(), again)
    server.answers(OK | {"records": records})
    result = order(server, "--json")
    assert result.returncode == FAILED
    for text in ("did not start while astapor was off", "refusing to be Primary", "fence-peer handler"):
        assert text in json.loads(result.stdout)["text"]


def test_a_node_that_does_not_come_back_is_told(server):
    checked(server, before())
    server.answers(OK)
    looks(server, taken_over())
    server.answers(OK | {"records": crash()})
    looks(server, *[taken_over()] * 20)
    result = order(server, "--timeout", "2")
    assert result.returncode == TIMEOUT
    assert "downtime of at most 45 s" in result.stdout
    text = " ".join(result.stderr.split())
    assert "failover worked" in text and "astapor is missing" in text


def test_an_interrupt_ends_only_the_waiting(server, terminal):
    checked(server, before())
    server.answers("hold")
    screen = terminal("--socket", server.path, "crash-test", "--yes")
    screen.expect("waiting, 2.0 s")
    screen.process.send_signal(signal.SIGINT)
    assert screen.end() == -signal.SIGINT
    assert "the operation continues" in screen.seen


# ---- a planned move ----------------------------------------------------------------------------


def test_a_planned_move_goes_there_and_back(server):
    checked(server, before(node="astapor"))
    server.answers(OK)
    server.answers(move("braavos"))
    server.answers(OK)
    server.answers(move("braavos", "astapor"))
    answer = json.loads(order(server, "--move", "--json").stdout)
    assert [request.get("node") for request in server.requests if request["verb"] == "move"] == [
        None, "astapor"]
    assert [(one["from"], one["to"], one["seconds"]) for one in answer["outages"]] == [
        ("astapor", "braavos", 40), ("braavos", "astapor", 40)]
    assert answer["outages"][0]["parts"][0] | {"seconds": 0} == {
        "part": "stop", "resource": "zimbra", "seconds": 0, "text": "resource zimbra stops"}


def test_the_way_back_is_asked_for(server, terminal):
    checked(server, before(node="astapor"))
    server.answers(OK)
    server.answers(move("braavos"))
    screen = terminal("--socket", server.path, "crash-test", "--move")
    screen.expect("Move it? [y/N]")
    screen.type("y\n")
    screen.expect("Move it back to astapor? [y/N]")
    screen.type("n\n")
    assert screen.end() == DONE
    assert "downtime of at most 40 s" in screen.seen
    assert verbs(server) == [*CHECKS, "move", "history"]

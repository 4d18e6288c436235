# SPDX-License-Identifier: GPL-2.0-or-later
"""The content of the status page, with one service and with many. tests/browser has what needs a
browser."""
import re

import pytest

from support.cli import situations, web_clusters
from support.cli.answers import record, takeover
from support.cli.command import run
from support.cli.status_page import Daemon, Page, Web, daemon, section, web  # noqa: F401


def items(source: str, name: str) -> list[str]:
    return [Page(item).text for item in re.findall("<li.*?</li>", section(source, name), re.S)]


def rows(source: str) -> list[tuple[str, bool]]:
    """The name of each service in the list, and whether its row is open."""
    return [(name, bool(opened))
            for name, opened in re.findall(r'<details id="service-(\w+)"( open)?>', source)]


def banner(source: str) -> tuple[str, str]:
    """Its style and its text. There is only one, and the title says the same."""
    (style, text), = re.findall(r'class="verdict (\w+)"><h2>(.*?)</h2>', source)
    assert f"<title>{text}</title>" in source
    return style, text


def test_only_measured_redundancy_is_shown_as_good(daemon: Daemon, web: Web) -> None:  # noqa: F811
    daemon.status = situations.measured()
    daemon.status["nodes"][0]["fence_device"] = None
    daemon.status["nodes"][1]["links"][0]["up"] = False
    assert re.findall(r'<li class="(\w+)"><b>(\w+)', section(web.get("/"), "redundancy")) == [
        ("good", "Quorum"), ("warning", "Links"), ("plain", "Fencing"), ("good", "Watchdog")]


# ---- banner and title ----------------------------------------------------------------------------

@pytest.mark.parametrize("name, count, style, text", [
    ("healthy", 1, "good", "zimbra: OK on astapor"),
    ("degraded", 1, "warning", "zimbra: DEGRADED on braavos"),
    ("broken", 1, "error", "zimbra: DOWN"),
    ("healthy", 32, "good", "services: OK (32 OK)"),
    ("degraded", 32, "warning", "services: DEGRADED (32 DEGRADED)"),
    ("broken", 32, "error", "services: DOWN (mail30 DOWN, 31 DEGRADED)"),
])
def test_one_banner_says_what_status_says(daemon: Daemon, web: Web, name: str, count: int, style: str,
                                          text: str) -> None:
    daemon.status, daemon.records = web_clusters.ALL[name](count)
    assert banner(web.get()) == (style, text)
    assert run("--socket", daemon.path, "status").stdout.splitlines()[-1].startswith(text)


def test_servers_that_come_up_are_listed_and_the_banner_waits(daemon: Daemon, web: Web) -> None:
    daemon.status = situations.starting_servers()
    source = web.get()
    assert "ldap up after 2.1 s, usually 2.4 s" in items(source, "services")
    assert "conf/<x>.conf is missing" in Page(source).text and "<x>" not in source
    assert banner(source)[0] != "good"


def test_a_dead_node_alone_degrades_the_service(daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.degraded(1)
    del daemon.status["attention"][1:]
    assert banner(web.get()) == ("warning", "zimbra: DEGRADED on braavos")


@pytest.mark.parametrize("count, text", [(1, "zimbra: OK on astapor (no automatic failover)"),
                                         (32, "services: OK (32 OK; no automatic failover for 1)")])
def test_nothing_is_green_without_failover(daemon: Daemon, web: Web, count: int, text: str) -> None:
    daemon.status, _ = web_clusters.healthy(count)
    daemon.status["services"][-1] |= situations.answers("braavos is in standby")
    assert banner(web.get()) == ("warning", text)


def test_the_banner_has_both_caveats_of_status(daemon: Daemon, web: Web) -> None:
    daemon.status["services"][0] |= situations.answers("braavos is in standby")
    daemon.status["services"][0]["resources"][3]["monitored"] = False
    caveats = " (not fully monitored) (no automatic failover)"
    assert banner(web.get()) == ("warning", "zimbra: OK on astapor" + caveats)
    assert run("--socket", daemon.path, "status").stdout.endswith(caveats + "\n")


def test_a_status_without_services_is_not_green(daemon: Daemon, web: Web) -> None:
    daemon.status["services"] = []
    assert banner(web.get()) == ("error", "services: UNKNOWN (the status lists no service)")


# ---- services ------------------------------------------------------------------------------------

@pytest.mark.parametrize("count", [1, 32])
def test_a_healthy_standby_shows_each_vip_and_nothing_as_down(daemon: Daemon, web: Web,
                                                              count: int) -> None:
    daemon.status, daemon.records = web_clusters.healthy(count)
    source = web.get()
    text = Page(source).text
    assert re.findall(r"VIP 192\.0\.2\.(\d+)/24", text) == [str(10 + i) for i in range(count)]
    assert text.count("zimbra started on astapor") == count
    assert not re.search("down|stopped", text, re.I)
    assert not re.search("warning|error", source.partition("<main>")[2])


def test_the_broken_service_comes_first_and_is_open(daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.broken(32)
    daemon.status["services"][5] |= {"stopped": True, "phase": "stopped", "holder": None,
                                     "users": {"state": "not served"}}
    listed = rows(web.get())
    assert listed[:3] == [("mail30", True), ("mail5", False), ("zimbra", False)]
    assert len(set(listed)) == len(listed) == 32 and sum(opened for _, opened in listed) == 1


def test_only_three_broken_services_are_open(daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.healthy(32)
    for service in daemon.status["services"][20:]:
        service["users"]["state"] = "not served"
    assert [name for name, opened in rows(web.get()) if opened] == ["mail20", "mail21", "mail22"]


def test_a_problem_of_many_services_is_listed_once(daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.broken(32)
    names = [service["name"] for service in daemon.status["services"]]
    daemon.status["attention"] += [{"level": "notice", "service": name, "text": f"{name}: in maintenance"}
                                   for name in names[:2]]
    assert items(web.get(), "problems") == [
        "error mail30: not running on any node; banned from braavos until you run zcsmgr cleanup mail30",
        "warning astapor is offline: it was fenced",
        "warning all 32 services: DRBD on braavos is not connected: Connecting",
        "warning 31 services: not ready for failover: astapor is offline, or zcsmgrd is not running there. "
        "Start the node, and zcsmgr on it " + ", ".join(name for name in names if name != "mail30"),
        "notice zimbra, mail1: in maintenance"]


def test_what_is_old_or_frozen_is_not_green(daemon: Daemon, web: Web) -> None:
    daemon.status["nodes"][1]["present"] = False
    daemon.status["services"][0]["users"]["state"] = "not served"
    source = web.get()
    assert '<p class="warning">active on astapor' in source
    assert '<li class="plain"><b>braavos</b> up to date (last known)' in source


def test_the_warning_is_on_the_replica_that_misses_writes(daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.degraded(1)
    source = web.get()
    assert items(source, "services")[-2:] == ["astapor no report as seen by its peer: Outdated",
                                              "braavos up to date Primary, UpToDate, Connecting"]
    assert '<li class="warning"><b>astapor</b> no report' in source
    assert '<li class="good"><b>braavos</b> up to date' in source


def test_a_disconnected_secondary_is_not_green(daemon: Daemon, web: Web) -> None:
    daemon.status["services"][0]["nodes"][1]["storage"]["link"] = "Connecting"
    assert '<li class="warning"><b>braavos</b> up to date' in web.get()


# ---- nodes ---------------------------------------------------------------------------------------

def test_a_witness_needs_no_daemon(daemon: Daemon, web: Web) -> None:
    daemon.status["nodes"] += [situations.node("dorne", 3, present=False, heard=False),
                               situations.node("essos", 4, present=False, heard=False, member=False)]
    daemon.status["nodes"][1]["present"] = False
    assert re.findall(r'<li class="(\w+)"><b>(\w+)', section(web.get(), "nodes")) == [
        ("good", "astapor"), ("error", "braavos"), ("good", "dorne"), ("error", "essos")]


def links(web: Web, host: str) -> list[str]:
    return re.findall('<a href="(.*?)"', web.ask(headers={"Host": host})[1])


def test_the_link_to_the_peer_follows_the_address_of_this_page(daemon: Daemon, web: Web) -> None:
    daemon.status["nodes"] += [situations.node("witness", 3, present=False),
                               situations.node("no/host", 4)]
    expected = {
        "astapor:7632": ["//braavos:7632/"],
        "Astapor.example.org:8443": ["//braavos.example.org:8443/"],
        "astapor.example.org": ["//braavos.example.org/"],
        "astapor": ["//braavos/"],
        "astapor2.example.org:7632": ["//braavos:7632/"],
        "192.0.2.1:7632": ["//braavos:7632/"],
        "[2001:db8::1]:7632": ["//braavos:7632/"],
        "[2001:db8::1": ["//braavos/"],
        "127.0.0.1:7632": [], "localhost:7632": [], "[::1]:7632": [],  # a tunnel
        'astapor."x': [], "astapor:1@example.org": [],
    }
    assert {host: links(web, host) for host in expected} == expected


# ---- events --------------------------------------------------------------------------------------

def test_recent_events_are_listed_newest_first_without_steps_and_bookkeeping(daemon: Daemon,
                                                                             web: Web) -> None:
    daemon.records = [record("FENCING", f"event {i}", i) for i in range(20)] + [
        record("PROBLEM", "the disk is full", 60, level="warning", detail="99 %"),
        record("STARTED", "resource drbd started", 61), record("VIEW", "2 online", 62),
        record("PROBLEM_ENDED", "resolved: the disk is full", 63)]
    listed = items(web.get(), "events")
    assert listed[:2] == ["2025-11-26 03:10:18 resolved: the disk is full",
                          "2025-11-26 03:10:15 the disk is full (99 %)"]
    assert [item.split()[-1] for item in listed[2:]] == [str(i) for i in range(19, 9, -1)]


def test_a_resolved_problem_is_good_news(daemon: Daemon, web: Web) -> None:
    daemon.records = [record("PROBLEM_ENDED", "resolved: the disk is full", 63, level="error")]
    assert re.search(r'<li class="good">.*resolved: the disk is full', web.get())


def test_the_timeline_of_an_open_outage_does_not_end_in_green(daemon: Daemon, web: Web) -> None:
    daemon.records = takeover() + [
        record("DISK_SUSPENDED", "zimbra: DRBD suspended I/O", 500, service="zimbra"),
        record("OUTAGE", "zimbra: not served", 500, service="zimbra", about="braavos", number=0)]
    timeline = section(web.get(), "timeline")
    assert "<h2>Current outage</h2>" in timeline
    assert "DRBD suspended I/O" in timeline and 'class="good"' not in timeline
    assert '<p class="error">zimbra: the outage is still open: not served for ' in timeline

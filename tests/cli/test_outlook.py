# SPDX-License-Identifier: GPL-2.0-or-later
"""The first line of `zcsmgr why` and of the page's banner.
tests/lab/cases/test_outlook.py has a real pair."""
import pytest

from support.cli import situations
from support.cli.answers import show
from support.cli.status_page import Page, daemon, section, web  # noqa: F401


def reason(code, level="warning", about="astapor", **more):
    return {"code": code, "level": level, "text": f"<{code}>", "about": about} | more


LOST = reason("WHY_CLEARANCE", "notice")
FENCE_FAILED = reason("WHY_CLEARANCE_FENCE_FAILED", "error")
LEASE = reason("WHY_CLEARANCE_EXPIRES", number=126000)
ELECTED = reason("WHY_ELECTED", "info", "braavos")
BLOCKED = reason("WHY_CLEARANCE_BLOCKED", "error")
FROZEN = reason("WHY_SUSPENDED")
POWER_LOSS = [LOST, FENCE_FAILED, LEASE, ELECTED]
PROMISE = "braavos takes over within 126 s; no action is needed"


def status_with(why, *problems):
    status = situations.holder_lost() | {"attention": [reason("WHY_OUT"), *problems]}
    status["services"][0]["why"] = why
    return status


@pytest.mark.parametrize("why, decisive, outlook", [
    (POWER_LOSS, 2, PROMISE),
    ([LOST, reason("WHY_CLEARANCE_DELAY", number=21000), ELECTED], 1,
     "braavos takes over after the fencing of astapor, which begins in 21 s; act if this state lasts"),
    ([LOST, FENCE_FAILED, BLOCKED, ELECTED], 2, "no node takes over by itself; action is needed"),
    ([BLOCKED, reason("WHY_ANSWERED")], 1,
     "an unreachable node may still be serving; act if this state lasts"),
    ([reason("WHY_NOT_ELIGIBLE", "info"), LEASE, reason("WHY_STANDBY", "info", advice="End that")], 2,
     "no online node can start it now; action is needed"),
    ([*POWER_LOSS, reason("WHY_NO_QUORUM")], 4, "this node starts nothing without quorum; action is needed"),
    ([FROZEN, reason("WHY_SUSPENDED_LEASE", number=30000)], 1,
     "writes resume within 30 s; no action is needed"),
    ([FROZEN, reason("WHY_SUSPENDED_ABSENT")], 1, "writes stay frozen; action is needed"),
    ([reason("WHY_NOT_STARTED"), reason("WHY_RETRY", number=8000)], 0,
     "keeps failing, and is tried again in 8 s; action is needed"),
    ([reason("WHY_STARTING", "error")], 0, "keeps failing, and is being tried again; action is needed"),
    ([reason("WHY_STOPPED", "notice")], 0, "is not started until you request that"),
])
def test_why_begins_with_the_outlook_and_the_decisive_reason(server, why, decisive, outlook):
    first, verdict, *reasons = show(server, status_with(why), "why")[1]
    assert first == f"zimbra: {outlook}"
    assert verdict.startswith("zimbra: UNKNOWN")
    assert reasons[0] == f"  {why[decisive]['text']}"
    assert all(reasons.count(f"  {one['text']}") == 1 for one in why)


@pytest.mark.parametrize("status, shown", [
    (status_with(POWER_LOSS, reason("TAKEOVER_IN_DOUBT")), "TAKEOVER_IN_DOUBT"),
    (status_with([*POWER_LOSS, reason("WHY_OF_A_LATER_VERSION")]), "WHY_OF_A_LATER_VERSION"),
    (status_with([*POWER_LOSS, LOST | {"about": "volantis"}]), "WHY_CLEARANCE"),
])
def test_any_further_problem_withholds_the_promise(server, status, shown):
    first, *rest = show(server, status, "why")[1]
    assert first.endswith("if nothing else fails; check the other problems below")
    assert f"  <{shown}>" in rest


def test_nothing_is_predicted_for_an_older_daemon(server):
    assert show(server, situations.holder_lost(), "why")[1][0].startswith("zimbra: UNKNOWN")


def test_the_banner_begins_with_the_outlook(daemon, web):  # noqa: F811
    daemon.status = status_with(POWER_LOSS)
    text = Page(section(web.get("/"), "banner")).text
    assert text.startswith(f"zimbra: {PROMISE}") and LEASE["text"] in text


def test_the_banner_prefers_the_service_that_needs_action(daemon, web):  # noqa: F811
    daemon.status = status_with(POWER_LOSS)
    daemon.status["services"].append(status_with([BLOCKED])["services"][0] | {"name": "wiki"})
    assert Page(section(web.get("/"), "banner")).text.startswith("wiki: no node takes over by itself")

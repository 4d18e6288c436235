# SPDX-License-Identifier: GPL-2.0-or-later
"""The remaining time and the end of a resync: how it is read from DRBD, and where it is shown."""
import json
import subprocess

import pytest

from support.cli import situations
from support.cli.answers import OK, answer_with
from support.cli.command import DEADLINE_S, ENVIRONMENT, ZCSMGR, run
from support.cli.crash_tests import before, checked
from support.cli.machine import require

DRBD_8 = """version: 8.4.11 (api:1/proto:86-101)
 0: cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----
\t[=======>............] sync'ed: 41.3% (599012/1023996)M
\tfinish: 2:13:05 speed: 76,804 (75,120) K/sec
"""
DRBD_9 = """optzimbra node-id:0 role:Primary suspended:no
  braavos node-id:1 connection:Connected role:Secondary
    volume:0 replication:SyncSource peer-disk:Inconsistent done:41.30
        out-of-sync:613388288 pending:0 unacked:0 dbdt1:75.00 eta:{eta}
"""


# Another resource, whose verification or resync takes longer.
OTHER_8 = """ 1: cs:{state} ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
\t[>....................] verified:  0.1% (1023000/1023996)M
\tfinish: 9:00:00 speed: 76,804 (75,120) K/sec
"""
OTHER_9 = """
wiki node-id:0 role:Primary suspended:no
  braavos node-id:1 connection:Connected role:Secondary
    volume:0 replication:{state} peer-disk:UpToDate done:0.10
        out-of-sync:0 pending:0 unacked:0 dbdt1:75.00 eta:32400"""
RESYNC = "zimbra: the replica on braavos is resyncing (41 % done). Wait until it is up to date"


def renewed(node=1, status=None):
    """The replica of that node is the target of a resync."""
    status = status or situations.healthy()
    for index, side in enumerate(status["services"][0]["nodes"]):
        side["storage"] |= {"syncing": True, "percent": 41}
        if index == node:
            side["storage"]["disk"] = "Inconsistent"
            side["current"] = False
    status["attention"] = [{"level": "warning", "service": "zimbra",
                            "text": "the disk of zimbra is Inconsistent, 41 % are synchronised"}]
    return status


@pytest.fixture
def drbd_9(tmp_path):
    def say(eta):
        tool = tmp_path / "drbdsetup"
        tool.write_text(f"#!/bin/sh\necho called >>{tmp_path}/calls\n"
                        f"cat <<'END'\n{DRBD_9.format(eta=eta)}END\n")
        tool.chmod(0o755)
        return {"PATH": f"{tmp_path}:{ENVIRONMENT['PATH']}"}
    return say


def test_drbd_9_is_asked_while_a_copy_is_renewed_and_only_then(server, drbd_9, tmp_path):
    server.answers(answer_with(renewed()))
    server.answers(answer_with(renewed()))
    server.answers(answer_with(situations.healthy()))
    environment = drbd_9(7985)
    shown = run("--socket", server.path, "status", environment=environment)
    assert "resync 41 %, 2 h 13 min left" in shown.stdout
    told = json.loads(run("--socket", server.path, "status", "--json",
                          environment=environment).stdout)
    assert [side["storage"]["left_s"] for side in told["services"][0]["nodes"]] == [7985, 7985]
    run("--socket", server.path, "status", environment=environment)
    assert (tmp_path / "calls").read_text() == "called\n" * 2


def test_a_renewal_that_stands_still_has_no_end(server, drbd_9):
    server.answers(answer_with(renewed()))
    shown = run("--socket", server.path, "status", environment=drbd_9("nan")).stdout
    assert "resync 41 %" in shown and "left" not in shown


@pytest.fixture
def status_with_drbd_8(server, tmp_path):
    def show(proc):
        require("namespaces")
        server.answers(answer_with(not_ready()))
        (tmp_path / "drbd").write_text(proc)
        return subprocess.run(
            ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /proc && exec "$@"', tmp_path, ZCSMGR,
             "--socket", server.path, "status"],
            capture_output=True, text=True, timeout=DEADLINE_S, env=ENVIRONMENT | {"TZ": "UTC"},
            check=False).stdout
    return show


def not_ready(node="astapor"):
    """The status of that node at 03:09 UTC on 2025-11-26, when only the resync prevents a failover."""
    status = renewed() | {"node": node}
    reason = {"code": "WHY_DISK", "level": "warning", "service": "zimbra",
              "text": "zimbra: the replica on braavos is not up to date: Inconsistent, resync 41 % done"}
    status["attention"] = [reason]
    status["services"][0] |= situations.answers(RESYNC, "WHY_RESYNC") | {"why": [reason]}
    return status


@pytest.mark.parametrize("proc", [DRBD_8, DRBD_8.replace("SyncSource", "SyncTarget"),
                                  DRBD_8 + OTHER_8.format(state="VerifyS"),
                                  OTHER_8.format(state="VerifyT") + DRBD_8])
def test_drbd_8_tells_it_in_proc(status_with_drbd_8, proc):
    shown = status_with_drbd_8(proc)
    assert "resync 41 %, 2 h 13 min left" in shown
    assert "zimbra: not ready for failover until about 05:22: the replica on braavos" in shown


@pytest.mark.parametrize("proc", [DRBD_8.replace("K/sec", "K/sec (stalled)"), DRBD_8.replace("76,804", "0"),
                                  DRBD_8 + " 1: cs:PausedSyncS ro:Primary/Secondary\n"])
def test_a_stalled_or_paused_resync_of_drbd_8_has_no_end(status_with_drbd_8, proc):
    shown = status_with_drbd_8(proc)
    assert "not ready for failover: the replica" in shown and "left" not in shown


def status_and_why(server, status, environment):
    for verb in "status", "why":
        server.answers(answer_with(status))
        yield run("--socket", server.path, verb, environment={"TZ": "UTC"} | environment).stdout


@pytest.mark.parametrize("node", ["astapor", "braavos"])
@pytest.mark.parametrize("eta, zone, end", [
    (7985, "UTC", "05:22"), (80000, "UTC", "2025-11-27 01:22"), (7985, "EST5", "2025-11-26 00:22"),
    (365 * 86400, "UTC", "2026-11-26 03:09"), ("7985" + OTHER_9.format(state="VerifyS"), "UTC", "05:22"),
    ("7985" + OTHER_9.format(state="SyncTarget"), "UTC", "12:09")])
def test_status_and_why_say_until_when_there_is_no_failover(server, drbd_9, node, eta, zone, end):
    status, why = status_and_why(server, not_ready(node), drbd_9(eta) | {"TZ": zone})
    assert f"zimbra: not ready for failover until about {end}: the replica on braavos" in status
    assert why.startswith(f"zimbra: runs on astapor, and can fail over after the resync, at about {end}; ")


@pytest.mark.parametrize("eta", ["nan", "1e300", "7985" + OTHER_9.format(state="PausedSyncT"),
                                 "nan" + OTHER_9.format(state="SyncSource")])
def test_no_end_is_shown_while_any_resync_lacks_one(server, drbd_9, eta):
    status, why = status_and_why(server, not_ready(), drbd_9(eta))
    assert "not ready for failover: the replica" in status and "after the resync; " in why


def test_no_end_is_promised_if_another_obstacle_would_remain(server, drbd_9):
    status = not_ready()
    status["services"][0]["failover"]["reasons"].append({"code": "WHY_NO_FENCING", "text": "no fence agent"})
    assert not any("about" in shown for shown in status_and_why(server, status, drbd_9(7985)))


def test_a_crash_test_warns_that_it_interrupts_a_renewal(server, drbd_9):
    checked(server, renewed(0, before()))
    server.answers(OK | {"result": "refused", "code": "REFUSED", "text": "no more than a test"})
    result = run("--socket", server.path, "crash-test", "--yes", environment=drbd_9(7985))
    assert "the replica on astapor is not up to date yet, resync 41 %, 2 h 13 min left" in " ".join(
        result.stderr.split())

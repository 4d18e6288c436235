# SPDX-License-Identifier: GPL-2.0-or-later
"""The remaining time of a resync: how it is read from DRBD, and where it is shown."""
import json
import subprocess

import pytest

import situations
from conftest import DEADLINE_S, ENVIRONMENT, ZCSMGR, run
from machine import require
from test_cli import OK, answer_with
from test_crash_test import before, checked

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


def test_drbd_8_tells_it_in_proc(server, tmp_path):
    require("namespaces")
    server.answers(answer_with(renewed()))
    (tmp_path / "drbd").write_text(DRBD_8)
    shown = subprocess.run(
        ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /proc && exec "$@"', tmp_path, ZCSMGR,
         "--socket", server.path, "status"],
        capture_output=True, text=True, timeout=DEADLINE_S, env=ENVIRONMENT, check=False)
    assert "resync 41 %, 2 h 13 min left" in shown.stdout, shown.stderr


def test_a_crash_test_warns_that_it_interrupts_a_renewal(server, drbd_9):
    checked(server, renewed(0, before()))
    server.answers(OK | {"result": "refused", "code": "REFUSED", "text": "no more than a test"})
    result = run("--socket", server.path, "crash-test", "--yes", environment=drbd_9(7985))
    assert "the replica on astapor is not up to date yet, resync 41 %, 2 h 13 min left" in " ".join(
        result.stderr.split())

# SPDX-License-Identifier: GPL-2.0-or-later
"""The servers of a starting resource in status, monitor, history and the progress of a command."""
import pytest

from support.cli import situations
from support.cli.answers import OK, answer_with, record
from support.cli.command import run

ZIMBRA = {"service": "zimbra", "resource": "zimbra"}
EVENTS = [record("ACQUIRED", "braavos has acquired zimbra", 0, service="zimbra"),
          record("STARTING", "zimbra: starting resource zimbra", 1, **ZIMBRA),
          record("START_NOTE", "zimbra: using zmcontrol's order", 1, **ZIMBRA),
          record("SERVER_UP", "zimbra: ldap is up", 3, **ZIMBRA, server="ldap")]


def test_the_status_has_a_row_for_each(server):
    server.answers(answer_with(situations.starting_servers()))
    shown = run("--socket", server.path, "status").stdout
    assert """
  Server    State
  ldap      up after 2.1 s, usually 2.4 s
  clamd     failed after 9.0 s
  mailboxd  starting, 12 s so far, usually up after 31 s
  nginx     waiting, 12 s so far
  Note: conf/<x>.conf is missing
""" in shown, shown
    assert "OK" not in shown.splitlines()[-1]


@pytest.mark.parametrize("rows, ldap", [(60, "ldap: up"), (14, "up: ldap")])
def test_the_monitor_shows_them(server, terminal, rows, ldap):
    server.answers(answer_with(situations.starting_servers()))
    server.answers(OK | {"records": EVENTS})
    server.answers("hold")
    screen = terminal("--socket", server.path, "monitor", rows=rows)
    for text in (ldap, "mailboxd: starting", "usually up after 31 s"):
        screen.expect(text)


def test_the_history_shows_from_when_their_times_count(server):
    server.answers(OK | {"records": EVENTS})
    shown = run("--socket", server.path, "history").stdout
    assert "1.0 s  zimbra: starting resource zimbra" in shown
    assert "3.0 s  zimbra: ldap is up" in shown


def test_a_server_that_is_up_does_not_end_the_step(server, terminal):
    server.answers(*({"progress": event} for event in EVENTS), "hold")
    screen = terminal("--socket", server.path, "start", "zimbra")
    screen.expect("ldap is up")
    screen.seen = screen.seen.split("ldap is up")[1]
    screen.expect(": starting zimbra")

# SPDX-License-Identifier: GPL-2.0-or-later
"""start_timeout does not count the time of a crash recovery that makes progress."""

import time

import pytest

from support.zimbra.driver_host import Suite, _host  # noqa: F401
from support.zimbra.recovering import arrange, install, start

TIMEOUT_S = 6
OPTIONS = f'checks = [ "lmtp", "mysql" ]; start_timeout = {TIMEOUT_S};'


def test_zmcontrol_is_not_killed_during_the_recovery(host):
    install(host, "mailbox")
    arrange(host, wait="", mailboxd=f"recover {TIMEOUT_S + 1}")
    outcome, text, notes = start(Suite(host, options=OPTIONS))
    assert outcome == "ok" and "zmcontrol startup exited with 0" in text, text
    assert notes[0].startswith("mailboxd is recovering from a crash") and "at most 60 s" in notes[0]


def test_a_quiet_recovery_outlasts_a_zmcontrol_that_has_given_up(host):
    install(host, "mailbox")
    arrange(host, give_up="", mysql=f"recover {TIMEOUT_S + 1}")
    outcome, text, notes = start(Suite(host, options=OPTIONS))
    assert outcome == "ok" and "zmcontrol startup exited with 1" in text, text
    assert notes[0].startswith("mysql is recovering from a crash")


def test_a_parallel_start_waits_for_both_recoveries(host):
    install(host, "mailbox")
    time.sleep(0.01)  # the generated files must be newer than the installation, by the kernel's coarse clock
    suite = Suite(host, options=f'{OPTIONS} start = "parallel";')
    assert start(suite)[0] == "ok"
    assert suite.outcome("stop")[0] == "ok"
    arrange(host, mysql=f"recover {TIMEOUT_S - 1}", mailboxd=f"recover {TIMEOUT_S - 1}")
    outcome, text, notes = start(suite)
    assert outcome == "ok" and text.startswith("parallel start"), (text, notes)
    assert [note.split()[0] for note in notes if "is recovering" in note] == ["mysql", "mailboxd"]


@pytest.mark.parametrize("steps", [{"mysql": "spin", "mailboxd": "spin"}, {"mailboxd": "append"}])
def test_other_activity_is_no_progress(host, steps):
    install(host, "mailbox")
    arrange(host, **steps)
    began = time.monotonic()
    outcome, text, notes = start(Suite(host, options=OPTIONS))
    assert (outcome, notes) == ("failed", []) and "lmtp (refused)" in text
    assert time.monotonic() - began < TIMEOUT_S + 2


@pytest.mark.parametrize("then", ["spin", "restart"])
def test_the_timeout_runs_again_when_the_recovery_hangs_or_begins_again(host, then):
    install(host, "mailbox")
    arrange(host, mailboxd=f"recover 2\n{then}")
    began = time.monotonic()
    outcome, _, notes = start(Suite(host, options=OPTIONS))
    assert outcome == "failed" and time.monotonic() - began < 2 + TIMEOUT_S + 2
    assert len(notes) == 2 and notes[1].startswith("mailboxd shows no more progress")


def test_an_endless_recovery_gains_at_most_nine_times_the_timeout(host):
    """The first deadline is later than start_timeout, so that the servers have time to begin."""
    install(host, "mailbox")
    arrange(host, mailboxd="recover 600")
    began = time.monotonic()
    outcome, _, notes = start(Suite(host, options='checks = [ "lmtp" ]; start_timeout = 1;'),
                              "--timeout", str(TIMEOUT_S))
    assert outcome == "failed" and TIMEOUT_S + 9 - 3 < time.monotonic() - began < TIMEOUT_S + 9 + 2
    assert "limit of 10 s" in notes[-1] and "raise start_timeout" in notes[-1]

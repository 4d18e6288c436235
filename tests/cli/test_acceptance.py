# SPDX-License-Identifier: GPL-2.0-or-later
"""The guards of tests/acceptance, and that it notices lost mail. The steps run in tests/vm and in the lab."""
import os
import pathlib
import subprocess
from types import SimpleNamespace

import pytest

from support.cli.crash_tests import network, tls  # noqa: F401
from support.cli.mail_server import ADDRESS, MailServer

from lifecycle import directory, questions
from lifecycle.hosts import Failed, Host, eventually, require
from lifecycle.load import Load
from lifecycle.run import Run
from mailtest.account import Account

TESTS = pathlib.Path(__file__).resolve().parents[1]

SETUP = ["--", "--address", "127.0.0.1/8", "--volume-group", "vg0", "--fence", "astapor=fence_lab"]
# It runs nothing. Each host has every program and file that it is asked about, and so is part of a pair.
SSH = """#!/bin/bash
echo "${@: -1}" >>commands
case ${@: -1} in
*uname* | *"command -v"*) echo "${@: -2:1}" ;;
*SSH_CONNECTION*) echo 127.0.0.1 1024 127.0.0.1 22 ;;
*) cat ;;
esac
"""


@pytest.fixture
def refusal(tmp_path):
    (tmp_path / "ssh").write_text(SSH)
    (tmp_path / "ssh").chmod(0o755)
    (tmp_path / "password").write_text("secret\n")

    def run(*options, stdin=subprocess.DEVNULL):
        result = subprocess.run(
            [TESTS / "acceptance", "astapor", "braavos", "--release", "/old", "--upgrade", "/new",
             "--mailbox", ADDRESS, "--password-file", "password", *options], cwd=tmp_path, stdin=stdin,
            env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"}, capture_output=True, text=True,
            timeout=60)
        assert result.returncode == 2, result.stderr
        return result.stderr
    return run


def test_it_names_what_it_destroys_and_needs_more_than_a_yes(refusal, tmp_path):
    assert "Without a terminal, add --yes" in refusal(*SETUP)
    keyboard, terminal = os.openpty()
    os.write(keyboard, b"y\n")
    text = refusal(*SETUP, stdin=terminal)
    os.close(keyboard)
    os.close(terminal)
    assert "On both astapor and braavos, it then DESTROYS" in text and "nothing was changed" in text
    assert set((tmp_path / "commands").read_text().splitlines()) == {"bash -ec 'uname -n'"}


def test_an_existing_pair_is_never_destroyed(refusal):
    assert "hosts that were never a pair" in refusal("--yes", *SETUP)
    assert "the step adopt has not passed" in refusal("--yes", "--from", "destroy", *SETUP)


def test_options_that_a_late_step_needs_are_demanded_at_once(refusal):
    assert "required: --volume-group, --fence" in refusal(*SETUP[:3])


def test_steps_and_options_for_several_servers_need_the_third_host(refusal):
    for option in (["--power", "true"], ["--until", "ldap-hung"], ["--from", "boot-orders"]):
        assert "need --third-host" in refusal(*option, *SETUP)
    assert "two hosts have the same name" in refusal("--third-host", "braavos", *SETUP)
    assert "On volantis it stops, blocks and freezes LDAP" in refusal("--third-host", "volantis", *SETUP)


@pytest.fixture
def host(tmp_path, monkeypatch):
    """Its commands run here, in tmp_path."""
    (tmp_path / "ssh").write_text('#!/bin/bash\neval "${@: -1}"\n')
    (tmp_path / "ssh").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.chdir(tmp_path)
    return Host("volantis", None)


def test_a_fault_is_repaired_however_its_block_ends(host, tmp_path):
    fault = tmp_path / "fault"
    with pytest.raises(KeyboardInterrupt), host.impaired("touch fault", "false; rm fault", 600):
        assert fault.exists()
        raise KeyboardInterrupt
    assert not fault.exists()
    with pytest.raises(Failed, match="half done"):
        with host.impaired("touch fault; echo half done; false", "rm fault", 600):
            pass
    assert not fault.exists()
    with host.impaired("touch fault", "rm fault", 1):  # as if the connection hung
        eventually(lambda: require(not fault.exists(), "the fault lasts"), 30)


def test_differences_name_entries_and_attributes():
    before = {"cn=a": {"cn": "1", "mail": "2", "sn": "3"}, "cn=b": {}, "cn=c": {"cn": "4"}}
    after = {"cn=a": {"cn": "1", "mail": "5", "uid": "6"}, "cn=c": {"cn": "4"}}
    assert directory.differences(before, after) == ["cn=a (mail, sn, uid)", "cn=b (the whole entry)"]


@pytest.mark.parametrize("text", ["Would you like to delete /opt/zimbra before installing? [N] ",
                                  "Password of astapor's fence device (Enter for none): "])
def test_an_unexpected_question_is_noticed_and_gets_no_answer(text):
    question = questions.pending(f"\r\n{text}")
    assert question and questions.answer(question, []) is None


@pytest.mark.parametrize("verb", ["why", "status", "check"])
def test_a_query_without_a_daemon_fails_so_that_it_can_be_repeated(verb):
    host = SimpleNamespace(name="astapor",
                           ask=lambda _: '{"result": "failed", "code": "NO_DAEMON", "text": "not listening"}')
    with pytest.raises(Failed, match="astapor: .* not listening"):
        Run.zcsmgr(None, verb, host)


def test_a_continued_run_notices_a_lost_or_damaged_mail(network, tls, tmp_path):
    server = MailServer(tls)
    first, second = (Load(Account(ADDRESS, ADDRESS, server.password), "127.0.0.1", "run", tmp_path / "mails")
                     for _ in range(2))
    try:
        with first.running(4):
            first.await_new_mail()
        expected = second.acknowledged()
        assert len(expected) == server.accepted and second.read_back(expected, 0) == 0
        server.store(server.mails[1].data)
        assert second.read_back(expected, 0) == 1
        server.mails.popitem()
        server.mails[1].data = server.mails[1].data[:-100]
        with pytest.raises(Failed, match="1 of .* missing or damaged"):
            second.read_back(expected, 0)
        del server.mails[1]
        with pytest.raises(Failed, match="1 of .* missing or damaged"):
            second.read_back(expected, 0)
    finally:
        server.close()

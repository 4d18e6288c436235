# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr crash-test --mailbox, against a mock daemon and a small mail server in a network namespace."""
import json
import os
import pathlib
import signal
import ssl
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.cli.answers import DONE, FAILED, OK, REFUSED, USAGE, answer_with
from support.cli.command import DEADLINE_S
from support.cli.crash_tests import (CHECKS, back, before, begin, crash, looks, move, network,  # noqa: F401
                                     order, taken_over, tls, verbs, with_checks)
from support.cli.mail_server import ADDRESS, MailServer
from support.waiting import until

PROMPT = "Power off astapor? [y/N]"


class Stage:
    """The mailbox has two mails of its user, who has marked one as deleted."""

    def __init__(self, server, mail, folder, **vip):
        self.server, self.mail, self.folder = server, mail, folder
        mail.store(b"Subject: keep\r\n\r\n")
        mail.store(b"Subject: undecided\r\n\r\n", deleted=True)
        self.own = set(mail.mails)
        self.file = folder / "password"
        self.file.write_text(mail.password + "\n")
        self.options = ["--mailbox", ADDRESS, "--password-file", self.file]
        begin(server, with_checks(folder, "smtp"), **vip)

    def show_queue(self, *names):
        """Installs Zimbra's postqueue. It lists a mail in each of these queues, a stranger's and a bounce."""
        mails = [{"queue_name": name, "queue_id": f"ID{index}", "arrival_time": time.time(),
                  "sender": "MAILER-DAEMON", "recipients": [{"address": ADDRESS.upper()}]}
                 for index, name in enumerate(names)]
        mails += [{"queue_name": "deferred", "queue_id": "X", "arrival_time": time.time(), "sender": sender,
                   "recipients": [{"address": recipient}]}
                  for sender, recipient in (("a@b", ADDRESS), ("MAILER-DAEMON", "a@b"))]
        (self.folder / "new").write_text("".join(json.dumps(mail) + "\n" for mail in mails))
        (self.folder / "new").rename(self.folder / "queue")
        program = self.folder / "common" / "sbin" / "postqueue"
        if not program.exists():
            program.parent.mkdir(parents=True)
            program.write_text(f'#!/bin/sh\ncd {self.folder}\n'
                               '[ $1 = -j ] && cat queue || echo $2 >>retried\n')
            program.chmod(0o755)

    def power_off(self, damage=lambda: None):
        def fence():
            self.mail.is_up = False
            damage()
            self.mail.is_up = True
            return OK
        self.server.answers(answer_with(before()))
        self.server.answers(fence)
        looks(self.server, taken_over())
        self.server.answers(OK | {"records": crash()})
        looks(self.server, back())

    def run(self, *options, **more):
        result = order(self.server, *self.options, *options, **more)
        assert self.mail.password not in result.stdout + result.stderr
        assert "Traceback" not in result.stderr
        return result

    def test_mails(self):
        return sorted(set(self.mail.mails) - self.own)

    def assert_clean(self):
        assert set(self.mail.mails) == self.own


@pytest.fixture
def stage(server, network, tls, tmp_path):
    mail = MailServer(tls)
    yield Stage(server, mail, tmp_path)
    mail.close()


# ---- counting ------------------------------------------------------------------------------------

def test_duplicates_and_spam_pass_and_only_the_test_mails_are_removed(stage):
    def damage():
        data = stage.mail.mails[stage.test_mails()[0]].data
        stage.mail.store(data)
        stage.mail.store(b"Subject: Fwd: " + data.split(b"Subject: ")[1].split(b"\r")[0] + b"\r\n\r\n" + data)
        stage.own.add(max(stage.mail.mails))
        stage.mail.folder = "Unerw&APw-nscht"
    stage.power_off(damage)
    result = stage.run("--password-file", "password", cwd=stage.folder)
    assert result.returncode == DONE, result.stderr
    assert f"Mail: {stage.mail.accepted - 1} acknowledged, 0 lost, 1 duplicated" in result.stdout
    assert "not counted" not in result.stdout and all(stage.mail.logins)
    stage.assert_clean()


def test_a_server_may_demand_tls_a_full_name_in_the_greeting_and_another_login_name(stage):
    stage.mail.is_strict, stage.mail.user = True, "anna"
    stage.power_off()
    result = stage.run("--imap-user", "anna")
    assert result.returncode == DONE and "0 lost" in result.stdout, result.stderr


def test_mails_are_counted_at_the_vip_of_the_other_site(server, network, tls, tmp_path):
    def fail_over():
        mail.close()
        in_namespace.submit(mail.listen, "127.0.0.2", (25, 143, 993)).result()
        return OK

    in_namespace = ThreadPoolExecutor(1)  # The mock daemon's thread is older than the network namespace.
    mail = in_namespace.submit(MailServer, tls).result()
    stage = Stage(server, mail, tmp_path, addresses={"astapor": "127.0.0.1/8", "braavos": "127.0.0.2/8"})
    server.answers(answer_with(before()))
    server.answers(fail_over)
    looks(server, taken_over())
    server.answers(OK | {"records": crash()})
    server.answers(answer_with(taken_over()))
    looks(server, back())
    result = stage.run()
    mail.close()
    assert result.returncode == DONE, result.stderr
    assert f"Mail: {mail.accepted - 1} acknowledged, 0 lost" in result.stdout
    stage.assert_clean()


def test_a_lost_last_second_fails_the_test(stage):
    lost = []

    def damage():
        lost.extend(uid for uid in stage.test_mails() if stage.mail.mails[uid].stored > time.monotonic() - 1)
        for uid in lost:
            del stage.mail.mails[uid]
    stage.show_queue()
    stage.power_off(damage)
    result = stage.run("--json")
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"]) == (FAILED, "FAILED_CRASH_TEST") and len(lost) >= 3
    assert answer["mail"] == {"acknowledged": stage.mail.accepted - 1, "lost": len(lost), "duplicated": 0}
    assert len(answer["outages"][0]["mail"]["missing"]) == len(lost) and "were lost" in answer["text"]
    stage.assert_clean()


def test_a_mail_without_its_whole_body_is_lost_although_it_was_read_before(stage):
    def damage():
        cut, empty = (stage.mail.mails[uid] for uid in stage.test_mails()[:2])
        cut.data, empty.data = cut.data[:4096], b""
    stage.show_queue()
    stage.power_off(damage)
    result = stage.run("--json")
    answer = json.loads(result.stdout)
    assert answer["mail"]["lost"] == 2 and "2 in the mailbox are damaged" in answer["text"]
    assert "Test mails may remain" in result.stderr and len(stage.test_mails()) == 1


def test_it_waits_for_the_queue_and_retries_only_its_own_mails(stage):
    def postfix():
        until("the mail is retried", (stage.folder / "retried").exists, DEADLINE_S)
        time.sleep(4)  # a slow filter
        queue, stage.mail.queue = stage.mail.queue, None
        for data in queue:
            stage.mail.deliver(data)
        stage.show_queue()
    stage.show_queue("deferred")
    stage.power_off(lambda: setattr(stage.mail, "queue", []))
    threading.Thread(target=postfix, daemon=True).start()
    result = stage.run()
    assert result.returncode == DONE, result.stderr
    assert "1 in the queue" in result.stderr and (stage.folder / "retried").read_text() == "ID0\n"
    stage.assert_clean()


@pytest.mark.parametrize("queue_is_known", [True, False])
def test_a_queued_mail_is_not_simply_called_lost(stage, queue_is_known):
    if queue_is_known:
        stage.show_queue(*["active"] * 50)
    stage.power_off(lambda: setattr(stage.mail, "queue", []))
    result = stage.run("--timeout", "2")
    waiting = len(stage.mail.queue)
    assert result.returncode == FAILED and "Delete those with the subject" in " ".join(result.stderr.split())
    assert (f"0 lost, 0 duplicated, {waiting} still queued" if queue_is_known
            else f"{waiting} lost or still queued") in result.stdout


def test_each_move_is_counted(stage):
    for records in (move("braavos"), move("braavos", "astapor")):
        stage.server.answers(OK)
        stage.server.answers(records)
    answer = json.loads(stage.run("--move", "--json").stdout)
    there, home = (outage["mail"]["acknowledged"] for outage in answer["outages"])
    assert answer["result"] == "done" and min(there, home) > 2
    assert answer["mail"] == {"acknowledged": there + home, "lost": 0, "duplicated": 0}
    assert there + home == stage.mail.accepted - 1
    stage.assert_clean()


def test_after_ctrl_c_it_removes_its_mails_once_the_service_is_back(stage, terminal):
    stage.server.answers(answer_with(before()))
    stage.server.answers("hold")
    screen = terminal("--socket", stage.server.path, "crash-test", "--yes", *stage.options)
    until("the test begins", lambda: "crash-test" in verbs(stage.server), DEADLINE_S)
    stage.mail.is_up = False
    children = subprocess.check_output(["pgrep", "-P", str(screen.process.pid)], text=True)
    for pid in children.split():
        assert stage.mail.password not in pathlib.Path(f"/proc/{pid}/cmdline").read_text()
        assert os.readlink(f"/proc/{pid}/cwd") == "/"
    os.killpg(screen.process.pid, signal.SIGINT)
    screen.expect("for IMAP")
    assert stage.test_mails() and screen.seen.count("the operation continues") == 1
    stage.mail.is_up = True
    assert screen.end() == -signal.SIGINT
    stage.assert_clean()


def test_a_second_ctrl_c_names_the_mails_that_remain(stage, terminal):
    stage.mail.queue = []
    screen = terminal("--socket", stage.server.path, "crash-test", "--yes", *stage.options)
    until("a mail is queued", lambda: stage.mail.queue, DEADLINE_S)
    os.killpg(screen.process.pid, signal.SIGINT)
    screen.expect("Ctrl-C skips")
    os.killpg(screen.process.pid, signal.SIGINT)
    assert screen.end() == -signal.SIGINT
    assert stage.mail.queue[0].split(b"Subject: ")[1].split(b",")[0].decode() in screen.seen


# ---- before the power-off ------------------------------------------------------------------------

@pytest.mark.parametrize("setting, value, text", [
    ("password", "another", "the IMAP login of test@got.com failed"),
    ("recipient_answer", "550 no such user", "did not accept a mail for test@got.com (550 no such user)"),
    ("folder", "Archive", "no test mail has reached the inbox"),
    ("tls", None, "no usable IMAP server"),
])
def test_a_mailbox_that_does_not_work_refuses_the_test(stage, setting, value, text):
    if setting == "tls":
        stage.mail.tls.set_ciphers("RSA")  # which its key cannot do
        stage.mail.tls.maximum_version = ssl.TLSVersion.TLSv1_2
        stage.mail.capabilities.remove("STARTTLS")
    else:
        setattr(stage.mail, setting, value)
    result = stage.run("--json", "--timeout", "2")
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"], verbs(stage.server)) == (REFUSED, "MAILBOX_UNUSABLE", CHECKS)
    assert text in answer["text"] and "s3cret" not in result.stdout + result.stderr
    assert all(stage.mail.logins) and (setting != "password" or len(stage.mail.logins) == 1)


def decline(stage, terminal):
    """Returns the output, after the round trip."""
    screen = terminal("--socket", stage.server.path, "crash-test", *stage.options)
    screen.expect(PROMPT)
    screen.type("n\n")
    assert screen.end() == REFUSED and stage.mail.accepted == 1
    return screen.seen


@pytest.mark.parametrize("password, ending, encoding", [
    ('a "b\\ ', "\r\n", "utf-8-sig"), ("pässword", "", "utf-8"), ("word", "\r\n\r\n", "utf-16")])
def test_password_files_as_editors_save_them(stage, terminal, password, ending, encoding):
    stage.mail.password = password
    stage.file.write_bytes((password + ending).encode(encoding))
    decline(stage, terminal)
    stage.assert_clean()


@pytest.mark.parametrize("has_starttls", [True, False])
def test_the_password_is_sent_in_clear_only_if_there_is_no_tls(stage, terminal, has_starttls):
    stage.mail.close(993)
    if not has_starttls:
        stage.mail.capabilities.remove("STARTTLS")
    assert ("sent in clear" in decline(stage, terminal)) != has_starttls
    assert set(stage.mail.logins) == {has_starttls}


def test_without_uidplus_nothing_is_expunged(stage, terminal):
    stage.mail.capabilities.remove("UIDPLUS")
    assert "only marked as deleted" in decline(stage, terminal)
    assert [mail.deleted for mail in stage.mail.mails.values()] == [False, True, True]


@pytest.mark.parametrize("address, content, text", [
    (ADDRESS, None, "No such file"), (ADDRESS, b"\n", "is empty"), (ADDRESS, b"s3cret\nmore\n", "one line"),
    (ADDRESS, b"s3cret\xe4", "as UTF-8"), ("test", b"s3cret", "must be a mail address"),
    ("a@b\r\nRSET", b"s3cret", "must be a mail address")])
def test_bad_arguments_are_refused_before_the_daemon_is_asked(server, tmp_path, address, content, text):
    if content:
        (tmp_path / "password").write_bytes(content)
    result = order(server, "--mailbox", address, "--password-file", tmp_path / "password")
    assert (result.returncode, server.requests) == (USAGE, [])
    assert text in result.stderr and "s3cret" not in result.stderr


def test_a_mailbox_needs_python(server, tmp_path):
    result = order(server, "--mailbox", ADDRESS, "--password-file", "x", environment={"PATH": str(tmp_path)})
    assert result.returncode == FAILED and "install the package python3" in result.stderr

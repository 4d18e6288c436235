# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup` and `zcsmgr rehearse`: refusals, results, supervision and isolation. The tests run in this
order. test_snapshot_proof.py has what a success means."""

import fcntl
import itertools
import json
import os
import subprocess

import pytest

from support.zimbra.snapshot_cluster import (ACTIVE, PATIENCE_S, PUBLISHED_S, READ, RECORDS, STANDBY,
                                             snapshot_cluster)
from support.zimbra.unsynced import unrepairable_my_cnf, wait_repaired
from support.zimbra.zimbra_clients import MailLoad, deliver, read_mailbox

LOGIN = ("--mailbox", "bob@got.com", "--password-file", "/etc/password")
WRITTEN = ("/etc", "/var/log", "/usr/local", "/opt/zimbra", "/tmp")
LINKS = "/etc/systemd/system/timers.target.wants"
TIMER = "zcsmgr-backup@zimbra.timer"


@pytest.fixture(scope="module", name="built")
def _built():
    with snapshot_cluster() as lab:
        yield lab


@pytest.fixture(name="lab")
def _lab(built):
    """The service is not touched, and nothing is left behind."""
    servers = built.pids(ACTIVE, "master")
    built.mark()
    yield built
    assert built.pids(ACTIVE, "master") == servers
    assert [built.leftovers(node) for node in built.nodes] == ["", ""]


# ---- backup -----------------------------------------------------------------------------------------


def test_refusals_name_the_fix_and_are_not_recorded(lab):
    assert "Run the backup on braavos" in lab.ask(ACTIVE, 1, "backup", "--", "true")["text"]
    assert "missing or not executable" in lab.ask(STANDBY, 1, "backup", "--", "./nothing")["text"]
    assert "400 MiB free" in lab.ask(STANDBY, 1, "backup", "--force", "--size", "1G", "--", "true")["text"]
    assert lab.ask(STANDBY, 3, "backup")["code"] == "BAD_ARGUMENT"
    with unrepairable_my_cnf(lab, ACTIVE):
        assert lab.ask(STANDBY, 1, "backup", "--", "true")["code"] == "DURABILITY_IN_DOUBT"
    wait_repaired(lab, ACTIVE, "my_cnf")
    lab.exec(STANDBY, "touch", "/run/lab/lvm/plain")
    assert "no logical volume" in lab.ask(STANDBY, 1, "backup", "--", "true")["text"]
    lab.exec(STANDBY, "rm", "/run/lab/lvm/plain")
    assert lab.last(STANDBY, "backup") == {}


def test_the_command_sees_every_acknowledged_mail_read_only_and_both_nodes_show_the_result(lab):
    assert deliver(lab, "before-the-backup") == 250
    script = 'grep -rl before-the-backup "$ZCSMGR_DIRECTORY/store" && ! touch /opt/zimbra/x && echo "$@"'
    answer = lab.ask(STANDBY, 0, "backup", "--", "sh", "-c", script, "sh", "--help", "--")
    assert "/opt/zimbra/store/" in answer["output"] and "--help --\n" in answer["output"]
    assert lab.exec(STANDBY, "ls", "-A", "/opt/zimbra").stdout == ""
    assert lab.published("backup")["result"] == "ok"
    assert "ago on braavos: succeeded in" in lab.zcsmgr(ACTIVE, "status", check=False).stdout
    assert 'zcsmgr_backup_failed{service="zimbra"} 0' in lab.zcsmgr(ACTIVE, "metrics").stdout


def test_a_failure_is_a_warning_on_both_nodes_and_refuses_no_move(lab):
    success = lab.last(ACTIVE, "backup")["success_time"]
    assert lab.ask(STANDBY, 2, "backup", "--", "false")["code"] == "COMMAND_FAILED"
    lab.expect_warnings("backup", "zimbra: the last backup failed on braavos: false exited with 1")
    lab.until("it is logged", lambda: lab.news(ACTIVE, "SNAPSHOT_RUN_FAILED"), PUBLISHED_S)
    assert lab.last(ACTIVE, "backup")["success_time"] == success
    assert lab.service(ACTIVE)["switchover"]["ready"] and lab.service(ACTIVE)["failover"]["ready"]


def test_a_result_is_published_without_a_check_of_the_nodes(lab):
    """From the command's start, the check of the active node would hang."""
    script = "until [ -e /run/lab/end ]; do sleep 0.1; done; ls /opt/zimbra"
    with lab.running(STANDBY, "backup", script) as backup:
        with lab.knob("hold-zmlocalconfig"):
            lab.exec(STANDBY, "touch", "/run/lab/end")
            lab.expect_warnings("backup")
            assert backup.wait(PUBLISHED_S) == 0
            assert lab.published("backup")["result"] == "ok"


def test_a_command_that_reads_nothing_has_failed(lab):
    answer = lab.ask(STANDBY, 2, "backup", "--", "test", "-d", "/opt/zimbra/store")
    assert answer["code"] == "SNAPSHOT_NOT_READ"
    assert "is for the command" in lab.ask(STANDBY, 1, "backup", "--verdict")["text"]


def test_a_schedule_runs_once_on_the_standby_and_can_be_overdue(lab):
    lab.ask(STANDBY, 0, "backup", "--forget")
    assert "turn of braavos" in lab.ask(ACTIVE, 0, "backup", "--scheduled", "--", "false")["text"]
    lab.until("the clock runs", lambda: "due_time" in lab.last(STANDBY, "backup"), PUBLISHED_S)
    assert "backed up" in lab.ask(STANDBY, 0, "backup", "--scheduled", *READ)["text"]
    lab.expect_warnings("backup")
    assert "no backup is due" in lab.ask(STANDBY, 0, "backup", "--scheduled", "--", "false")["text"]
    record = lab.published("backup")
    assert record["due_time"] - record["success_time"] == 36 * 3600
    for node in lab.nodes:
        lab.put(node, f"{RECORDS}/zimbra.backup.json", json.dumps({**record, "due_time": record["time"] - 1}))
    lab.expect_warnings("backup", "the backup is overdue")
    lab.ask(STANDBY, 0, "backup", "--forget")
    lab.expect_warnings("backup")
    assert lab.published("backup") == {}


def test_a_trial_neither_satisfies_nor_cancels_the_schedule(lab):
    lab.ask(STANDBY, 2, "backup", "--scheduled", "--", "false")
    assert "`systemctl start zcsmgr-backup@zimbra`" in lab.ask(STANDBY, 0, "backup", *READ)["output"]
    lab.expect_warnings("backup", "false exited with 1")
    assert "backed up" in lab.ask(STANDBY, 0, "backup", "--scheduled", "--timer", *READ)["text"]
    record = lab.published("backup")
    for node in lab.nodes:  # The schedule was repeated in the afternoon.
        lab.put(node, f"{RECORDS}/zimbra.backup.json",
                json.dumps({**record, "success_time": record["time"] - 10 * 3600}))
    lab.ask(STANDBY, 2, "backup", "--scheduled", "--timer", "--", "false")
    lab.ask(STANDBY, 0, "backup", "--forget")


@pytest.mark.parametrize("verb, kind, arguments, cause", [
    ("backup", "backup", ("zimbra", "--timeout", "12h", *READ), "--timeout"),
    ("backup", "backup", ("zimbar", *READ), "there is no service zimbar"),
    ("rehearse", "rehearsal", ("--mailbox", "bob@got.com"), "--password-file")])
def test_a_wrong_option_of_a_scheduled_run_is_a_warning(lab, verb, kind, arguments, cause):
    assert subprocess.run(lab.verb(STANDBY, verb, "--scheduled", *arguments)).returncode in (1, 3)
    lab.expect_warnings(kind, cause)
    assert "due_time" in lab.published(kind)
    lab.ask(STANDBY, 0, verb, "--forget")


def test_check_finds_a_wrong_schedule_before_its_first_run_and_starts_its_clock(lab):
    """The links are those of `systemctl enable`. The active node's timer was enabled two days ago."""
    def enable(node, timer):
        lab.exec(node, "sh", "-ec", f"mkdir -p {LINKS}; ln -s /lib/systemd/system/x {LINKS}/{timer}")

    for node in lab.nodes:
        lab.exec(node, "rm", f"{RECORDS}/zimbra.backup.json")
    enable(ACTIVE, TIMER)
    enable(STANDBY, "zcsmgr-backup@zimbar.timer")
    lab.exec(ACTIVE, "touch", "--no-dereference", "--date=2 days ago", f"{LINKS}/{TIMER}")
    lab.put(ACTIVE, "/etc/zcsmgr/backup-options", 'OPTIONS="--size 80"\n')
    assert "--size" in lab.zcsmgr(STANDBY, "check", check=False, timeout=PATIENCE_S).stdout
    lab.expect_warnings("backup", "the backup is overdue", "because of /etc/zcsmgr/backup-options",
                        f"Run `systemctl enable --now {TIMER}` there", "/etc/zcsmgr/backup is missing",
                        "`systemctl disable --now zcsmgr-backup@zimbar.timer`")
    assert 'zcsmgr_backup_overdue{service="zimbra"} 1' in lab.zcsmgr(STANDBY, "metrics").stdout
    assert lab.service(ACTIVE)["switchover"]["ready"]

    lab.exec(STANDBY, "rm", f"{LINKS}/zcsmgr-backup@zimbar.timer")
    enable(STANDBY, TIMER)
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/backup-options", 'OPTIONS="--size 80M" # it\'s checked\r\n')
        lab.exec(node, "sh", "-c", "echo 'ls /opt/zimbra' | install /dev/stdin /etc/zcsmgr/backup")
    lab.zcsmgr(STANDBY, "check", check=False, timeout=PATIENCE_S)
    lab.expect_warnings("backup", "the backup is overdue")
    assert "with 80 MiB" in lab.ask(STANDBY, 0, "backup", "zimbra", "--scheduled", "--timer", *READ)["output"]
    lab.expect_warnings("backup")
    for node in lab.nodes:
        lab.exec(node, "rm", f"{LINKS}/{TIMER}", "/etc/zcsmgr/backup-options")
    lab.ask(STANDBY, 0, "backup", "--forget")


def test_check_names_the_missing_password_file_of_a_schedule_and_not_its_options_file(lab):
    link = f"{LINKS}/zcsmgr-rehearse.timer"
    lab.exec(STANDBY, "sh", "-ec", f"mkdir -p {LINKS}; ln -s /lib/systemd/system/x {link}")
    lab.put(STANDBY, "/etc/zcsmgr/rehearse-options", 'OPTIONS="--mailbox bob@got.com --password-file /gone"')
    output = lab.zcsmgr(STANDBY, "check", "--all", check=False, timeout=PATIENCE_S).stdout
    lab.exec(STANDBY, "rm", link, "/etc/zcsmgr/rehearse-options")
    lab.ask(STANDBY, 0, "rehearse", "--forget")
    lab.zcsmgr(STANDBY, "check", check=False, timeout=PATIENCE_S)
    assert "/gone" in output and "rehearse-options" not in output
    lab.expect_warnings("rehears")


def test_output_that_nobody_reads_does_not_stop_the_supervision(lab):
    """The pipe is full before the first line, and the administrator has also pressed Ctrl-Z."""
    reader, writer = os.pipe()
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
    with subprocess.Popen(lab.verb(STANDBY, "backup", "--", "sleep", "611"), stdout=writer,
                          stderr=writer) as backup:
        try:
            lab.until("the command runs", lambda: "sleep 611" in lab.leftovers(STANDBY), PATIENCE_S, 0.5)
            lab.exec(STANDBY, "pkill", "-TSTP", "-f", "main.py .* backup")
            lab.exec(STANDBY, "touch", "/run/lab/lvm/full")
            lab.until("the run is ended", lambda: lab.last(ACTIVE, "backup").get("result") == "failed", 60)
            lab.exec(STANDBY, "rm", "/run/lab/lvm/full")
            lab.ask(STANDBY, 0, "backup", *READ)
        finally:
            os.close(reader)
            os.close(writer)
    assert backup.returncode == 2


def test_a_full_snapshot_is_no_success_although_the_command_is(lab):
    answer = lab.ask(STANDBY, 2, "backup", "--force", "--", "touch", "/run/lab/lvm/full")
    lab.exec(STANDBY, "rm", "/run/lab/lvm/full")
    assert answer["code"] == "SNAPSHOT_FULL" and "--size" in answer["text"]


def test_a_command_that_hangs_is_ended_with_its_daemons(lab):
    script = "trap '' INT TERM; (setsid sleep 611 &); sleep 611"
    lab.ask(STANDBY, 5, "backup", "--force", "--timeout", "4", "--", "sh", "-c", script)
    assert "not finished within 4 s" in lab.published("backup")["text"]


@pytest.mark.parametrize("verb", ["backup", "rehearse"])
def test_the_progress_counts_the_reads_from_the_snapshot(lab, verb):
    """tests/cli/test_progress.py has what follows from that count."""
    with lab.running(STANDBY, verb, "tar -c /opt/zimbra/store | wc -c; sleep 611; exit 1") as job:
        line = next(line for line in job.stderr if " running for " in line)
        lab.exec(STANDBY, "pkill", "-f", "^sleep 611")
        job.communicate(timeout=PATIENCE_S)
    assert "iB read; the snapshot is 1 % full" in line


def test_a_killed_run_is_cleaned_up_and_counts_as_failed(lab):
    with lab.running(STANDBY, "backup"):
        assert lab.ask(STANDBY, 1, "rehearse")["code"] == "REFUSED_BUSY"
        lab.exec(STANDBY, "pkill", "-KILL", "--oldest", "-f", "main.py .* backup")
        lab.until("the peer knows", lambda: "was killed" in str(lab.last(ACTIVE, "backup")), 60, 0.5)


def test_the_command_sees_later_mounts_of_the_node_but_cannot_keep_the_replica_busy(lab):
    """A tmpfs stands for the replica, which a failover mounts before zcsmgr has ended the run."""
    lab.exec(STANDBY, "mount", "--make-shared", "/")  # as with systemd
    script = ("timeout 60 sh -c 'until [ -e /mnt/nas ]; do sleep 0.1; done' && cd /opt/zimbra && ls && "
              "echo seen && sleep 611")
    try:
        with lab.running(STANDBY, "backup", script) as backup:
            lab.exec(STANDBY, "sh", "-ec", "mount -t tmpfs replica /opt/zimbra; touch /opt/zimbra/live\n"
                     "mount -t tmpfs nas /mnt; touch /mnt/nas")
            listing = list(itertools.takewhile(lambda line: line != "seen\n", backup.stderr))
            assert "store\n" in listing and "live\n" not in listing
            lab.exec(STANDBY, "umount", "/opt/zimbra", "/mnt")
            assert lab.exec(STANDBY, "sh", "-c", "grep -h 'tmpfs replica' /proc/*/mountinfo",
                            check=False).stdout == ""
            lab.exec(STANDBY, "pkill", "-f", "^sleep 611")
            backup.wait(PATIENCE_S)
    finally:
        lab.exec(STANDBY, "mount", "--make-private", "/")


def test_a_snapshot_that_is_still_in_use_is_removed_later(lab):
    with lab.running(STANDBY, "backup", "until [ -e /run/lab/go ]; do sleep 0.1; done") as backup:
        lab.exec(STANDBY, "sh", "-ec", "mount -o ro /dev/vg0/zcsmgr-snapshot-zimbra /mnt; touch /run/lab/go")
        assert "run `zcsmgr backup --clean-up`" in json.load(backup.stdout)["text"]
    lab.exec(STANDBY, "umount", "/mnt")
    assert lab.ask(STANDBY, 0, "backup", "--clean-up")["text"].startswith("Removed")


# ---- rehearsal --------------------------------------------------------------------------------------


def test_a_rehearsal_delivers_and_reads_a_mail_that_the_real_mailbox_never_gets(lab):
    assert "Rehearse on the standby" in lab.ask(ACTIVE, 1, "rehearse")["text"]
    before = read_mailbox(lab)
    answer = lab.ask(STANDBY, 0, "rehearse", *LOGIN)
    assert answer["times"][-2]["text"] == "logged in; a new mail was delivered and read"
    assert answer["stored_mail"]["count"] == 1  # without the rehearsal's own mail
    assert 0 < answer["start_s"] < answer["times"][-1]["at_s"]
    assert "delivery by Postfix, which needs a name server" in answer["untested"]
    assert read_mailbox(lab) == before
    assert lab.published("rehearsal")["result"] == "ok"


def test_without_an_mta_a_rehearsal_delivers_by_lmtp(lab):
    script = "zmprov ms zcs-ha.got.com -zimbraServiceEnabled mta && zmcontrol status"
    answer = lab.ask(STANDBY, 0, "rehearse", *LOGIN, "--", *lab.login(script))
    assert "delivery by Postfix, which is on another server" in answer["untested"]


def test_a_refused_login_in_a_rehearsal_mentions_outside_directories(lab):
    """The copy refuses an account with outside authentication like this unknown one."""
    answer = lab.ask(STANDBY, 2, "rehearse", "--mailbox", "nobody@got.com", "--password-file",
                     "/etc/password", "--", "true")
    assert "an account with a password in Zimbra's own LDAP" in answer["text"]


def test_a_rehearsal_fails_for_an_obstacle_that_the_container_hides(lab):
    with subprocess.Popen(lab.command(STANDBY, ["nc", "-lk", "25"]), stdin=subprocess.DEVNULL):
        try:
            lab.until("port 25 is taken", lambda: lab.exec(STANDBY, "ss", "-Hltn", "sport 25").stdout)
            answer = lab.ask(STANDBY, 2, "rehearse")
        finally:
            lab.exec(STANDBY, "pkill", "-x", "nc")
    assert "a failover to braavos would fail" in answer["text"] and "25" in answer["text"]


def test_nothing_leaves_a_rehearsal(lab):
    """The queue has outgoing mail, the command tries each way out, and the relay host counts packets."""
    lab.as_zimbra(ACTIVE, "zmprov ms zcs-ha.got.com zimbraMtaLmtpHostLookup native && zmmtactl reload")
    script = """
        /opt/zimbra/common/sbin/postconf -e relayhost=[172.17.18.10] default_transport=smtp
        /opt/zimbra/common/sbin/postfix reload
        python3 -c 'import smtplib
smtplib.SMTP("127.0.0.1").sendmail("ann@got.com", "somebody@example.org", "Subject: out")'
        for try in $(seq 300); do
            /opt/zimbra/common/sbin/postqueue -j | grep -q 'example.org.*delay_reason' && break; sleep 0.2
        done
        /opt/zimbra/common/sbin/postqueue -j
        for address in 172.17.18.10 172.17.18.191 172.17.18.192 10.77.2.1; do ! nc -zw1 $address 25 || exit 1
        done
        for path in /run/zcsmgr/zcsmgr.sock /dev/drbd0 /dev/loop-control; do test ! -e $path; done
        for directory; do touch $directory/escaped; done"""
    sent = "grep '^Tcp: [0-9]' /proc/net/snmp | cut -d' ' -f11"  # segments that the relay host has received
    before, recorded = lab.client("sh", "-c", sent).stdout, lab.last(STANDBY, "rehearsal")
    answer = lab.ask(STANDBY, 0, "rehearse", *LOGIN, "--", "sh", "-ec", script, "sh", *WRITTEN)
    assert "somebody@example.org" in answer["output"] and "delay_reason" in answer["output"]
    assert not any("Postfix" in text for text in answer["untested"])
    assert lab.client("sh", "-c", sent).stdout == before
    for node in lab.nodes:
        assert lab.exec(node, "ls", *(f"{one}/escaped" for one in WRITTEN), check=False).stdout == ""
    assert lab.last(STANDBY, "rehearsal") == recorded


@pytest.mark.parametrize("path, lacking, reason", [
    ("/etc/passwd", "^zimbra:", "user zimbra does not exist"),
    ("/etc/sudoers", "^zimbra ", "Starting mailbox...Failed. sudo: ")])
def test_a_standby_that_lacks_something_fails_and_says_why(lab, path, lacking, reason):
    lab.exec(STANDBY, "sed", "--in-place=.whole", f"/{lacking}/d", path)
    try:
        answer = lab.ask(STANDBY, 2, "rehearse")
    finally:
        lab.exec(STANDBY, "mv", f"{path}.whole", path)
    assert answer["code"] == "FAILED_REHEARSAL" and reason in answer["text"]
    lab.expect_warnings("rehearsal", reason)


def test_a_restored_backup_is_started_and_gives_back_a_mail(lab):
    restored = lab.path("restored")
    lab.ask(STANDBY, 0, "backup", "--", "cp", "-a", "--sparse=always", "/opt/zimbra", restored)
    assert "has no bin/zmcontrol" in lab.ask(STANDBY, 1, "rehearse", "--from", "/etc")["text"]
    assert "file system of a service" in lab.ask(ACTIVE, 1, "rehearse", "--force", "--from",
                                                 "/opt/zimbra")["text"]
    result = subprocess.run(lab.verb(STANDBY, "rehearse", "--from", restored, "--", "sh", "-c",
                                     "cat $(grep -rl before-the-backup /opt/zimbra/store)"),
                            capture_output=True, stdin=subprocess.DEVNULL, timeout=PATIENCE_S, check=True)
    assert result.stdout.endswith(b"X-Name: before-the-backup\r\n\r\nHello\r\n")
    assert b"Zimbra starts on braavos" in result.stderr


def test_a_failover_ends_a_rehearsal_and_loses_no_mail(built):
    built.ask(STANDBY, 0, "rehearse", "--forget")
    with subprocess.Popen(built.verb(STANDBY, "rehearse", "--json"), stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL) as rehearsal, MailLoad(built) as mails:
        built.until("the copy is starting", lambda: built.pids(STANDBY, "slapd"), PATIENCE_S)
        mails.wait_flowing()
        built.crash(ACTIVE)
        answer = json.load(rehearsal.stdout)
        built.wait_active(STANDBY, seconds=PATIENCE_S)
        mails.wait_flowing()
    assert answer["code"] == "INTERRUPTED"
    assert built.last(STANDBY, "rehearsal")["result"] == "interrupted"
    assert not built.is_told(STANDBY, "rehearsal") and built.leftovers(STANDBY) == ""
    built.exec(STANDBY, "/opt/zimbra/common/sbin/postqueue", "-f")
    assert mails.count(STANDBY).lost == 0

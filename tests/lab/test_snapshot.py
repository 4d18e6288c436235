# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup` and `zcsmgr rehearse` beside the full stand-in for Zimbra, with a stand-in for LVM and
the real systemd-nspawn. The tests run in this order."""

import contextlib
import json
import os
import subprocess

import pytest

from cluster import HERE, PACKAGES, read, require_programs, run, write
from zimbra_clients import MailLoad, deliver, read_mailbox
from zimbra_cluster import ZimbraCluster

PATIENCE_S = 300
RECORDS = "/var/lib/zcsmgr-snapshot"
LOGIN = ("--mailbox", "bob@got.com", "--password-file", "/etc/password")
ACTIVE, STANDBY = 1, 2
WRITTEN = ("/etc", "/var/log", "/usr/local", "/opt/zimbra", "/tmp")


class SnapshotCluster(ZimbraCluster):
    def _write_node(self, node):
        super()._write_node(node)
        layers = self.node_path(node, "usr-layers")
        write(layers, f"{read(layers)}:{PACKAGES}/systemd-container/usr")
        write(self.node_path(node, "etc", "upper", "password"), "secret\r\n", 0o600)
        os.makedirs(self.path("snapshots", str(node)))

    def verb(self, node, *arguments):
        self.exec(node, f"{HERE}/lvm_standin", "install", self.node_path(node, "disk", "optzimbra.img"),
                  self.path("snapshots", str(node)))
        return self.command(node, ["env", f"PATH=/run/lab/lvm:{self.search_path()}", "zcsmgr", *arguments])

    def ask(self, node, exit_code, verb, *arguments):
        result = run(self.verb(node, verb, "--json", *arguments), check=False, timeout=PATIENCE_S)
        assert result.returncode == exit_code, result.stdout + result.stderr
        return {**json.loads(result.stdout), "output": result.stderr}

    @contextlib.contextmanager
    def running(self, node, verb, script="exec sleep 611"):
        """Until the script has begun. The result is the verb's process."""
        with subprocess.Popen(self.verb(node, verb, "--json", "--", "sh", "-c", f"echo begun; {script}"),
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
            try:
                assert "begun\n" in process.stderr, process.stdout.read()
                yield process
            finally:
                process.kill()

    def leftovers(self, node):
        return self.exec(node, "sh", "-c", f"ls /dev/vg0/zcsmgr* {RECORDS}/under-way; pgrep -fa '^sleep 611';"
                         "grep -l zcsmgr-snapshot-run /proc/*/mountinfo", check=False).stdout

    def last(self, node, kind):
        return self.service(node).get(kind, {})

    def down(self):
        for name in os.listdir("/sys/block"):
            if read(f"/sys/block/{name}/loop/backing_file", "").startswith(self.path("snapshots")):
                run(["losetup", "--detach", f"/dev/{name}"], check=False)
        super().down()


@pytest.fixture(scope="module", name="built")
def _built():
    require_programs("systemd-container")
    lab = SnapshotCluster(f"{SnapshotCluster().base}-{os.getpid()}")
    lab.down()
    lab.up(mode="fencing", board_s=0.2)
    try:
        lab.wait_active(ACTIVE, seconds=PATIENCE_S)
        lab.wait_sync()
        yield lab
    finally:
        lab.down()


@pytest.fixture(name="lab")
def _lab(built):
    """The service is not touched, and nothing is left behind."""
    servers = built.pids(ACTIVE, "master")
    built.mark()
    yield built
    assert built.pids(ACTIVE, "master") == servers
    assert [built.leftovers(node) for node in built.nodes] == ["", ""]


def warnings(lab, kind):
    return [[one["text"] for one in lab.status(node)["attention"] if f" {kind} " in one["text"]]
            for node in lab.nodes]


# ---- backup -----------------------------------------------------------------------------------------


def test_refusals_name_the_fix_and_are_not_recorded(lab):
    assert "Run the backup on braavos" in lab.ask(ACTIVE, 1, "backup", "--", "true")["text"]
    assert "missing or not executable" in lab.ask(STANDBY, 1, "backup", "--", "./nothing")["text"]
    assert "400 MiB free" in lab.ask(STANDBY, 1, "backup", "--force", "--size", "1G", "--", "true")["text"]
    assert lab.ask(STANDBY, 3, "backup")["code"] == "BAD_ARGUMENT"
    assert lab.ask(STANDBY, 1, "backup", "--", "true")["code"] == "DURABILITY_IN_DOUBT"
    lab.exec(STANDBY, "touch", "/run/lab/lvm/plain")
    assert "no logical volume" in lab.ask(STANDBY, 1, "backup", "--", "true")["text"]
    lab.exec(STANDBY, "rm", "/run/lab/lvm/plain")
    assert lab.last(STANDBY, "backup") == {}
    lab.enable_sync(ACTIVE)


def test_the_command_sees_every_acknowledged_mail_read_only_and_both_nodes_show_the_result(lab):
    assert deliver(lab, "before-the-backup") == 250
    script = 'grep -rl before-the-backup "$ZCSMGR_DIRECTORY/store" && ! touch /opt/zimbra/x && echo "$@"'
    answer = lab.ask(STANDBY, 0, "backup", "--", "sh", "-c", script, "sh", "--help", "--")
    assert "/opt/zimbra/store/" in answer["output"] and "--help --\n" in answer["output"]
    assert lab.exec(STANDBY, "ls", "-A", "/opt/zimbra").stdout == ""
    assert lab.last(ACTIVE, "backup") == lab.last(STANDBY, "backup")
    assert lab.last(ACTIVE, "backup")["result"] == "ok"
    assert "ago on braavos: succeeded in" in lab.zcsmgr(ACTIVE, "status", check=False).stdout
    assert 'zcsmgr_backup_failed{service="zimbra"} 0' in lab.zcsmgr(ACTIVE, "metrics").stdout


def test_a_failure_is_a_warning_on_both_nodes_and_refuses_no_move(lab):
    success = lab.last(ACTIVE, "backup")["success_time"]
    assert lab.ask(STANDBY, 2, "backup", "--", "false")["code"] == "COMMAND_FAILED"
    assert warnings(lab, "backup") == [["zimbra: the last backup failed on braavos: false exited with 1"]] * 2
    assert lab.news(ACTIVE, "SNAPSHOT_RUN_FAILED")
    assert lab.last(ACTIVE, "backup")["success_time"] == success
    assert lab.service(ACTIVE)["switchover"]["ready"] and lab.service(ACTIVE)["failover"]["ready"]


def test_a_schedule_runs_once_on_the_standby_and_can_be_overdue(lab):
    assert "turn of braavos" in lab.ask(ACTIVE, 0, "backup", "--scheduled", "--", "false")["text"]
    assert "backed up" in lab.ask(STANDBY, 0, "backup", "--scheduled", "--", "true")["text"]
    assert warnings(lab, "backup") == [[], []]
    assert "no backup is due" in lab.ask(STANDBY, 0, "backup", "--scheduled", "--", "false")["text"]
    record = lab.last(ACTIVE, "backup")
    assert record["due_time"] - record["success_time"] == 36 * 3600
    lab.put(ACTIVE, f"{RECORDS}/zimbra.backup.json", json.dumps({**record, "due_time": record["time"] - 1}))
    assert "the backup is overdue" in warnings(lab, "backup")[0][0]
    lab.ask(STANDBY, 0, "backup", "--forget")
    assert warnings(lab, "backup") == [[], []] and lab.last(ACTIVE, "backup") == {}


def test_a_full_snapshot_is_no_success_although_the_command_is(lab):
    answer = lab.ask(STANDBY, 2, "backup", "--force", "--", "touch", "/run/lab/lvm/full")
    lab.exec(STANDBY, "rm", "/run/lab/lvm/full")
    assert answer["code"] == "SNAPSHOT_FULL" and "--size" in answer["text"]


def test_a_command_that_hangs_is_ended_with_its_daemons(lab):
    script = "trap '' TERM; (setsid sleep 611 &); sleep 611"
    lab.ask(STANDBY, 5, "backup", "--force", "--timeout", "4", "--", "sh", "-c", script)
    assert "not finished within 4 s" in lab.last(ACTIVE, "backup")["text"]


def test_a_killed_run_is_cleaned_up_and_counts_as_failed(lab):
    with lab.running(STANDBY, "backup"):
        assert lab.ask(STANDBY, 1, "rehearse")["code"] == "REFUSED_BUSY"
        lab.exec(STANDBY, "pkill", "-KILL", "--oldest", "-f", "main.py .* backup")
        lab.until("the peer knows", lambda: "was killed" in lab.last(ACTIVE, "backup")["text"], 60, 0.5)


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
    assert answer["times"][-1]["text"] == "logged in; a new mail was delivered and read"
    assert 0 < answer["start_s"] < answer["times"][-1]["at_s"]
    assert "delivery by Postfix, which needs a name server" in answer["untested"]
    assert read_mailbox(lab) == before
    assert lab.last(ACTIVE, "rehearsal")["result"] == "ok"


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
    assert all(reason in texts[0] for texts in warnings(lab, "rehearsal"))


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

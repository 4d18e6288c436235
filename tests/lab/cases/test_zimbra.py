# SPDX-License-Identifier: GPL-2.0-or-later
"""The zimbra driver and the tests' suite, a real Postfix below a sloppy zmcontrol, on a host of
namespaces that ends with all that was started on it."""
import os
import resource
import signal
import subprocess
import threading
import time

import pytest

from support.lab import cluster
from support.manual import advice
from support.waiting import until
from support.zimbra.driver_host import SUITE_UID, Suite, _host  # noqa: F401

SILENT_CLIENTS = """
import select, socket
def connect():
    client = socket.socket()
    client.setblocking(False)
    client.connect_ex(("127.0.0.1", 25))
    return client
clients = [connect() for _ in range(240)]
print("ready", flush=True)
while True: # who is sent away comes again
    for client in select.select(clients, [], [])[0]:
        try:
            gone = not client.recv(4096)
        except OSError:
            gone = True
        if gone:
            client.close()
            clients[clients.index(client)] = connect()
"""


@pytest.fixture(name="suite")
def _suite(host):
    return Suite(host)


@pytest.fixture(name="running")
def _running(suite):
    outcome, text = suite.outcome("start")
    assert outcome == "ok", text
    return suite


# ---- coming and going ---------------------------------------------------------------------------

def test_it_comes_and_goes(host, suite):
    assert suite.outcome("probe") == ("down", "no Zimbra process is running")
    assert suite.outcome("start") == (
        "ok", "health checks passed; zmcontrol startup exited with 0; stale pid files removed: 0")
    assert len(host.pids("master")) == len(host.pids("zmconfigd")) == 1
    outcome, text = suite.outcome("probe")
    assert outcome == "up" and text.endswith(" processes, health checks passed")
    assert suite.outcome("monitor") == ("ok", "")
    outcome, text = suite.outcome("stop")
    assert outcome == "ok" and text.startswith("zmcontrol shutdown exited with 0: ")
    assert host.suite_pids() == [] and host.pids(below="payload") == []
    assert suite.outcome("probe") == ("down", "no Zimbra process is running")
    assert suite.outcome("monitor") == ("gone", "no Zimbra process is running")


def test_starting_and_stopping_twice_is_no_error(host, running):
    before = host.suite_pids()
    assert running.outcome("start")[0] == "ok"
    assert host.suite_pids() == before
    assert running.outcome("stop")[0] == "ok"
    assert running.outcome("stop") == ("ok", "no Zimbra process is running")


def test_it_lives_in_its_cgroup_as_its_user(host, running):
    (daemon,) = host.pids("zmconfigd", below="payload")
    assert host.pids("master", below="payload") == host.pids("master")
    status = cluster.read(f"/proc/{daemon}/status")
    assert f"\nUid:\t{SUITE_UID}\t{SUITE_UID}\t{SUITE_UID}\t{SUITE_UID}\n" in status
    assert f"\nGid:\t{SUITE_UID}\t{SUITE_UID}\t{SUITE_UID}\t{SUITE_UID}\n" in status


def test_the_license_daemon_comes_too(host, suite):
    """zmcontrol leaves it out. Its own script takes long, and nobody waits for it."""
    cluster.write(host.path("/opt/zimbra/bin/zmlicensectl"), """#!/bin/bash
        [ "$*" = "--service start" ] && sleep 2 || exit 1
        exec -a license-daemon sleep infinity""", 0o755)
    assert suite.outcome("start")[0] == "ok"
    assert suite.outcome("stop")[0] == "ok"
    assert host.pids(below="payload") == []
    os.makedirs(host.path("/opt/zimbra/license/lib"))
    cluster.write(host.path("/opt/zimbra/license/lib/app.jar"), "")
    begin = time.monotonic()
    assert suite.outcome("start")[0] == "ok"
    assert time.monotonic() - begin < 2
    until("it runs", lambda: len(host.pids("license-daemon", below="payload")) == 1, 5)
    assert suite.outcome("stop")[0] == "ok"
    assert host.pids(below="payload") == []


def test_it_may_open_as_many_files_as_the_suite_wants_or_the_machine_allows(host, suite):
    allowed = subprocess.run(["prlimit", "--nofile=524288:524288", "true"], check=False,
                             stderr=subprocess.DEVNULL).returncode == 0
    most = 524288 if allowed else min(524288, resource.getrlimit(resource.RLIMIT_NOFILE)[1])
    host.run("prlimit", "--nofile=512:", *suite.words("start"))
    (daemon,) = host.pids("zmconfigd")
    (limit,) = [line.split() for line in cluster.read(f"/proc/{daemon}/limits").splitlines()
                if line.startswith("Max open files")]
    assert int(limit[3]) == most


def test_servers_are_brought_back_from_a_login_session(host, running):
    """sudo's pam_systemd puts them there. At a shutdown such a session is ended first."""
    session = os.path.join(host.cgroup, "session")
    os.mkdir(session)
    visitor = host.log_in()
    for pid in host.pids("zmconfigd") + host.pids("bash"):
        cluster.write_now(os.path.join(session, "cgroup.procs"), str(pid))
    assert host.pids("zmconfigd", below="payload") == []
    watch = running.watch()
    watch.expect("ok")
    assert len(host.pids("zmconfigd", below="payload")) == 1
    assert host.pids("bash", below="payload") == []
    assert visitor.poll() is None


def test_the_redo_log_of_roots_tools_is_given_back(host, suite):
    log = host.path("/opt/zimbra/redolog/redo.log")
    os.chown(log, 0, 0)
    assert suite.outcome("start")[0] == "ok"
    assert (os.stat(log).st_uid, os.stat(log).st_gid) == (SUITE_UID, SUITE_UID)


def test_no_other_file_is_given_to_its_user(host, suite):
    host.run("sh", "-ec", "rm /opt/zimbra/redolog/redo.log; touch /run/precious; "
             "ln -s /run/precious /opt/zimbra/redolog/redo.log")
    assert suite.outcome("start")[0] == "ok"
    assert os.stat(host.path("/run/precious")).st_uid == 0


@pytest.mark.parametrize("kind", ("directory", "hard"))
def test_nor_by_a_link_of_another_kind(host, suite, kind):
    host.run("sh", "-ec", "chown zimbra /opt/zimbra; cd /opt/zimbra; mkdir precious; "
             "touch precious/redo.log; " +
             ("mv redolog old; ln -s precious redolog" if kind == "directory" else
              "ln -f precious/redo.log redolog/redo.log"))
    assert suite.outcome("start")[0] == "ok"
    assert os.stat(host.path("/opt/zimbra/precious/redo.log")).st_uid == 0


# ---- zmcontrol is not believed ------------------------------------------------------------------

def test_a_start_that_hangs_is_given_up_in_time_and_leaves_nothing(host, suite):
    host.misbehave("start-hang")
    begin = time.monotonic()
    outcome, text = suite.outcome("start", "--timeout", "4")
    assert time.monotonic() - begin < 4
    assert outcome == "failed"
    assert text.startswith("no Zimbra process is running; zmcontrol startup timed out and was killed: Host ")
    assert host.suite_pids() == [] and host.pids(below="payload") == []
    host.misbehave()
    assert suite.outcome("start")[0] == "ok"


def test_a_timeout_ends_only_zmcontrol_and_the_stop_ends_the_rest(host, suite):
    """zmconfigd is in zmcontrol's process group. The late script would start a server on SIGTERM."""
    host.add_services("late")
    cluster.write(host.path("/opt/zimbra/libexec/zmlatectl"), """#!/bin/bash
        [ $1 = start ] || exit 0
        trap 'setsid -f sleep infinity; exit' TERM
        sleep infinity & wait""", 0o755)
    outcome, text = suite.outcome("start", "--timeout", "12")
    assert outcome == "ok" and "zmcontrol startup timed out and was killed" in text
    assert len(host.pids("zmconfigd")) == 1
    assert host.run("pgrep", "-f", "bin/zmcontrol", check=False) == ""
    assert suite.outcome("stop")[0] == "ok"
    assert host.suite_pids() == [] and host.pids(below="payload") == []


def test_a_start_that_fails_tells_why(host, suite):
    host.misbehave("start-fail")
    assert suite.outcome("start") == (
        "failed", "no Zimbra process is running; zmcontrol startup exited with 1: Failed.")


@pytest.mark.parametrize("damage", ("echo '<localconfig></localconfig>' >", "ln -s /run/precious"))
def test_a_packages_localconfig_or_a_link_is_replaced_as_the_zimbra_user(host, running, damage):
    path = "/opt/zimbra/conf/localconfig.xml"
    good = '<localconfig><key name="zimbra_server_hostname"><value>mail</value></key></localconfig>'
    cluster.write(host.path(path), good)
    host.run("sh", "-ec", f"touch /run/precious; chown zimbra: /opt/zimbra/conf {path}")
    running.watch().expect("ok")
    host.run("sh", "-ec", f"rm {path}; {damage} {path}")
    running.watch().expect("ok")  # A new monitor updates the copy before its first report.
    assert cluster.read(host.path(f"{path}.zcsmgr")) == good

    assert running.outcome("stop")[0] == "ok"
    host.misbehave("start-fail")
    host.run("bash", "-ec", advice.commands(running.outcome("start")[1])[-2])
    assert cluster.read(host.path("/run/precious")) == ""
    assert cluster.read(host.path(path)) == good and os.lstat(host.path(path)).st_uid == SUITE_UID


def test_a_slow_part_is_not_named_though_time_is_over(host):
    with open(host.path("/opt/zimbra/conf/main.cf"), "a", encoding="ascii") as file:
        file.write("smtpd_delay_reject = no\nsmtpd_client_restrictions = sleep 1\n")
    suite = Suite(host, options='checks = [ "smtp", "imap" ];')
    text = suite.outcome("start", "--timeout", "8")[1]
    assert text.startswith("health check failed: imap (refused); zmcontrol startup exited with 0: ")


def test_a_part_that_does_not_come_up_is_named(host):
    suite = Suite(host, options='checks = [ "smtp", "imap" ];')
    outcome, text = suite.outcome("start", "--timeout", "5")
    assert outcome == "failed"
    assert text.startswith("health check failed: imap (refused); zmcontrol startup exited with 0: ")
    assert suite.outcome("probe")[0] == "partial"
    assert suite.outcome("stop")[0] == "ok"
    assert host.suite_pids() == []


def test_a_proxy_that_does_not_start_is_missed(host):
    """The mail store behind it answers, but at a port that no client uses."""
    host.add_services("mailbox", "proxy")
    suite = Suite(host, options='checks = [ "imap" ];')
    cluster.write(host.path("/run/lab/nginx-fail"), "")
    outcome, text = suite.outcome("start", "--timeout", "8")
    assert outcome == "failed"
    assert text.startswith("health check failed: imap (refused); zmcontrol startup exited with 1: ")
    assert suite.outcome("stop")[0] == "ok"
    host.misbehave()
    assert suite.outcome("start")[0] == "ok"


def test_a_start_that_has_given_up_fails_soon(host):
    """zmcontrol ends when LDAP does not start. All that runs then is a sleep of LDAP's script."""
    cluster.write(host.path("/opt/zimbra/conf/services"), "ldap\nzmconfigd\nmta\n")
    cluster.write(host.path("/opt/zimbra/libexec/zmldapctl"),
                  "#!/bin/sh\nsleep 60 >/dev/null 2>&1 &\nexit 1\n", 0o755)
    suite = Suite(host, options='checks = [ "smtp" ]; start_timeout = 12;')
    begin = time.monotonic()
    outcome, text = suite.outcome("start", "--timeout", "40")
    assert time.monotonic() - begin < 20
    assert (outcome, text) == (
        "failed",
        "health check failed: smtp (refused); zmcontrol startup exited with 1: Starting ldap...Done. Failed.")
    assert len(host.pids("sleep", below="payload")) == 1


def test_a_stop_that_hangs_is_followed_by_signals_in_time(host, running):
    host.misbehave("stop-hang")
    begin = time.monotonic()
    outcome, text = running.outcome("stop", "--timeout", "6")
    assert time.monotonic() - begin < 6
    assert outcome == "ok"
    assert text.startswith("zmcontrol shutdown timed out and was killed: ")
    assert text.endswith("the remaining processes exited on SIGTERM")
    assert host.suite_pids() == [] and host.pids(below="payload") == []


def test_a_stop_that_fails_is_followed_by_signals(host, running):
    host.misbehave("stop-fail")
    outcome, text = running.outcome("stop")
    assert (outcome, text) == (
        "ok", "zmcontrol shutdown exited with 1: Failed.; the remaining processes exited on SIGTERM")
    assert host.pids(below="payload") == []


def test_without_zmcontrol_it_is_stopped_by_signals(host, running):
    os.unlink(host.path("/opt/zimbra/bin/zmcontrol"))
    outcome, text = running.outcome("stop")
    assert outcome == "ok" and "zmcontrol is missing or not executable" in text
    assert host.pids(below="payload") == []
    outcome, text = running.outcome("start")
    assert outcome == "failed" and "zmcontrol is missing or not executable" in text


def test_what_does_not_mind_term_is_killed_and_named(host, running):
    host.leave_behind("trap '' TERM; cd /opt/zimbra; exec -a stubborn sleep 1000")
    until("it runs", lambda: host.pids("stubborn"), 5)
    outcome, text = running.outcome("stop", "--timeout", "8")
    assert outcome == "ok" and "sleep " in text and text.endswith(" had to be killed")
    assert host.suite_pids() == [] and host.pids(below="payload") == []


@pytest.mark.parametrize("work", ([], ["tail -f /opt/zimbra/redolog/redo.log"],
                                  ["cat >>/opt/zimbra/log/notes"]))
def test_who_is_logged_in_is_no_server(host, running, work):
    """His shell does not mind TERM."""
    visitor = host.log_in(*work)
    if work:
        until("he works", lambda: host.pids(work[0].split()[0]), 30)
    before = host.pids("bash")
    begin = time.monotonic()
    outcome, text = running.outcome("stop", "--timeout", "30")
    assert outcome == "ok" and text.startswith("zmcontrol shutdown exited with 0: ")
    assert time.monotonic() - begin < 5
    assert running.outcome("probe") == ("down", "no Zimbra process is running")
    assert visitor.poll() is None and host.pids("bash") == before
    assert host.suite_pids() == [] and host.pids(below="payload") == []


# ---- what an earlier start left -----------------------------------------------------------------

def test_a_pid_file_of_another_node_does_not_keep_a_part_from_starting(host, suite):
    """Its pid is now another process's of the suite's user, but none of the suite's."""
    stranger = host.as_suite("cd /; echo $$ >/opt/zimbra/log/zmconfigd.pid; echo ready; "
                             "exec sleep 1000")
    assert suite.outcome("probe")[0] == "down"
    assert suite.outcome("start") == (
        "ok", "health checks passed; zmcontrol startup exited with 0; stale pid files removed: 1")
    assert len(host.pids("zmconfigd")) == 1
    assert suite.outcome("stop")[0] == "ok"
    assert stranger.poll() is None


def test_a_shell_that_was_open_before_the_disk_came_is_no_server(host, suite):
    """It stands below the mount, and its number is in a pid file of the other node."""
    host.run("sh", "-ec", "mkdir /run/away; install -d -m 777 /run/shells; "
             "mount --move /opt/zimbra /run/away")
    shell = host.as_suite("cd /opt/zimbra; echo $$ >/run/shells/pid; echo ready; exec sleep 1000")
    host.run("sh", "-ec", "mount --move /run/away /opt/zimbra; "
             "cp /run/shells/pid /opt/zimbra/log/zmconfigd.pid")
    assert suite.outcome("probe") == ("down", "no Zimbra process is running")
    assert suite.outcome("start") == (
        "ok", "health checks passed; zmcontrol startup exited with 0; stale pid files removed: 1")
    assert len(host.pids("zmconfigd")) == 1
    assert suite.outcome("stop")[0] == "ok"
    assert shell.poll() is None


def test_leftover_processes_are_partly_up_and_their_pid_files_are_kept(host, suite):
    host.leave_behind("cd /opt/zimbra; echo $BASHPID >log/zmconfigd.pid; "
                      "exec -a zmconfigd sleep 1000")
    before = until("it has its name", lambda: host.pids("zmconfigd"), 5)
    assert suite.outcome("probe") == ("partial", "1 processes, health check failed: smtp (refused)")
    outcome, text = suite.outcome("start")
    assert outcome == "ok" and text.endswith("stale pid files removed: 0")
    assert host.pids("zmconfigd") == before  # not a second one beside it
    assert suite.outcome("stop")[0] == "ok"
    assert host.suite_pids() == []


def test_a_zimbra_in_another_pid_namespace_is_not_ours(host, suite):
    host.misbehave("start-hang")
    other = host.start("unshare", "--pid", "--fork", "--kill-child", "setpriv", f"--reuid={SUITE_UID}",
                       f"--regid={SUITE_UID}", "--clear-groups", "bash", "-c",
                       "cd /opt/zimbra; bin/zmcontrol startup >/dev/null; true")
    before = until("its start hangs", lambda: host.pids("sleep") and host.pids(), 5)
    assert suite.outcome("probe")[0] == "down"
    assert suite.outcome("stop")[0] == "ok"
    assert other.poll() is None and set(before) <= set(host.pids())


def test_a_part_that_greets_late_is_waited_for(host, running):
    """The answer decides whether what runs is stopped."""
    (master,) = host.pids("master")
    os.kill(master, signal.SIGSTOP)  # longer than one look takes
    late = threading.Timer(6, os.kill, (master, signal.SIGCONT))
    late.start()
    assert running.outcome("probe")[0] == "up"
    late.join()


# ---- refusals -----------------------------------------------------------------------------------

def test_a_user_that_is_not_there_is_named(host):
    suite = Suite(host, user="zimbar")
    assert suite.outcome("start") == (
        "failed", "user zimbar does not exist: install Zimbra on this node too")
    assert "user zimbar does not exist;" in suite.findings("error")[0]
    assert suite.outcome("stop") == ("ok", "no Zimbra process is running")


def test_a_wrong_user_is_told_what_zmcontrol_says(host):
    outcome, text = Suite(host, user="postfix").outcome("start")
    assert outcome == "failed"
    assert text.endswith("zmcontrol startup exited with 1: Run as the zimbra user!")
    assert host.suite_pids() == []


def test_a_copy_below_the_mount_point_is_not_started(host):
    suite = Suite(host, more='{ type = "filesystem"; device = "/dev/loop0"; '
                             'directory = "/opt/zimbra"; fstype = "ext4"; }')
    host.run("sh", "-ec", "mkdir /run/copy; cp -a /opt/zimbra/. /run/copy; umount /opt/zimbra; "
             "cp -a /run/copy/. /opt/zimbra")
    assert suite.outcome("start") == ("failed", "/opt/zimbra is not mounted")
    assert host.suite_pids() == []


# ---- while it runs ------------------------------------------------------------------------------

def test_a_mail_server_that_died_alone_is_noticed_and_started_again(host, running):
    watch = running.watch()
    watch.expect("ok")
    (daemon,) = host.pids("zmconfigd")
    (master,) = host.pids("master")
    os.kill(master, signal.SIGKILL)
    for _ in range(3):  # again and again, much sooner than it is looked at otherwise
        watch.expect("failed", 4, "health check failed: smtp")
    assert running.outcome("monitor")[0] == "failed"
    outcome, text = running.outcome("probe")
    assert outcome == "partial" and "health check failed: smtp" in text
    assert running.outcome("start")[0] == "ok"
    assert host.pids("zmconfigd") == [daemon]
    watch.expect("ok")


def test_a_proxy_that_died_is_missed(host):
    """As clients miss it: the mail store behind it still answers at its own port."""
    host.add_services("mailbox", "proxy")
    suite = Suite(host, options='checks = [ "imap" ];')
    assert suite.outcome("start")[0] == "ok"
    watch = suite.watch()
    watch.expect("ok")
    (proxy,) = host.pids("nginx")
    os.kill(proxy, signal.SIGKILL)
    watch.expect("failed", 4, "health check failed: imap (refused)")
    assert suite.outcome("probe")[0] == "partial"  # a new daemon knows it too
    assert suite.outcome("start")[0] == "ok"
    assert len(host.pids("nginx")) == 1
    watch.expect("ok")


def all_good_until(watch, words, seconds=15):
    """Nothing but good verdicts, until one has these words in its text."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        _, line = watch.told.get(timeout=seconds)
        assert line["verdict"] == "ok", line
        if words(line["text"]):
            return
    raise AssertionError("not told")


def test_an_administrators_restart_is_left_to_end(host, running):
    watch = running.watch()
    watch.expect("ok")
    host.misbehave("start-hang")
    restart = host.as_suite("cd /opt/zimbra; echo ready; exec bin/zmcontrol restart >/dev/null")
    all_good_until(watch, lambda text: "; waiting for an administrator's zmcontrol restart (process " in text)
    all_good_until(watch, lambda text: "; waiting for an administrator's zmcontrol restart (process " in text)
    assert host.pids("master") == []
    assert running.outcome("probe")[0] == "up"  # nor does a new daemon disturb it
    host.misbehave()
    all_good_until(watch, lambda text: text == "")
    assert restart.wait(timeout=10) == 0
    assert len(host.pids("master")) == len(host.pids("zmconfigd")) == 1


def test_what_an_administrator_stopped_counts_as_gone_after_a_while(host):
    suite = Suite(host, options='checks = [ "smtp" ]; monitor_timeout = 4;')
    assert suite.outcome("start")[0] == "ok"
    watch = suite.watch()
    watch.expect("ok")
    assert host.as_suite("cd /opt/zimbra; /opt/zimbra/bin/zmcontrol stop >/dev/null; "
                         "echo ready").wait() == 0
    all_good_until(watch, lambda text: "an administrator has just stopped or restarted Zimbra" in text)
    watch.expect("gone", 15)


def test_silence_counts_only_when_it_lasts(host):
    """A busy host lets its servers be silent: to restart them would make it busier."""
    suite = Suite(host, options='checks = [ "smtp" ]; monitor_timeout = 8;')
    assert suite.outcome("start")[0] == "ok"
    watch = suite.watch()
    watch.expect("ok")
    freezer = os.path.join(host.payload, "cgroup.freeze")
    cluster.write_now(freezer, "1")
    host.run("bash", "-c", ": </dev/tcp/127.0.0.1/25")  # SMTP is checked again once a client waits
    watch.expect("ok", 8, "health check failed: smtp (timeout)")
    assert suite.outcome("probe")[0] == "up"
    watch.expect("timeout", 15, "health check failed: smtp (timeout)")
    cluster.write_now(freezer, "0")
    watch.expect("ok", 15)


def test_a_flood_of_silent_clients_is_no_failure(host):
    """Postfix at its process limit keeps all others waiting, but it serves one after another."""
    suite = Suite(host, options='checks = [ "smtp" ]; monitor_timeout = 15;')
    assert suite.outcome("start")[0] == "ok"
    flood = host.start("/usr/bin/python3", "-c", SILENT_CLIENTS, stdout=subprocess.PIPE, text=True)
    assert flood.stdout.readline() == "ready\n"
    watch = suite.watch()
    all_good_until(watch, lambda text: text == "too many clients for smtp (busy)")
    end = time.monotonic() + 40
    all_good_until(watch, lambda text: time.monotonic() > end, 50)
    assert suite.outcome("probe")[0] == "up"
    cluster.write_now(os.path.join(host.payload, "cgroup.freeze"), "1")  # now it hangs
    watch.expect("timeout", 35, "health check failed: smtp (timeout)")
    cluster.write_now(os.path.join(host.payload, "cgroup.freeze"), "0")
    assert suite.outcome("stop")[0] == "ok"
    assert suite.outcome("start")[0] == "ok"


def test_silence_after_a_death_counts_at_once(host, running):
    """A helper of the dead server keeps its port open, and talks to nobody."""
    watch = running.watch()
    watch.expect("ok")
    for name, number in (("smtpd", signal.SIGSTOP), ("master", signal.SIGKILL)):
        for pid in host.pids(name):
            os.kill(pid, number)
    watch.expect("failed", 10, "health check failed: smtp (timeout)")


def test_the_end_of_its_last_process_is_told_at_once(host, running):
    watch = running.watch()
    watch.expect("ok")
    cluster.write_now(os.path.join(host.payload, "cgroup.kill"), "1")
    watch.expect("gone", 3, "no Zimbra process is running")
    assert running.outcome("monitor")[0] == "gone"


def test_zmcontrols_status_is_a_second_opinion(host):
    suite = Suite(host, options='checks = [ "smtp" ]; monitor_interval = 1; monitor_timeout = 1;')
    assert suite.outcome("start")[0] == "ok"
    watch = suite.watch()
    (daemon,) = host.pids("zmconfigd")
    os.kill(daemon, signal.SIGTERM)
    watch.expect("ok", 15, "zmcontrol status: stopped: zmconfigd")
    host.misbehave("status-fail")
    watch.expect("ok", 15, "zmcontrol status failed: Failed.")
    host.misbehave("status-hang")
    watch.expect("ok", 15, "zmcontrol status timed out")
    (master,) = host.pids("master")
    os.kill(master, signal.SIGKILL)
    watch.expect("timeout", 15, "zmcontrol status timed out")


def test_it_is_adopted_as_it_is(host, running):
    """By the driver of a daemon that was started again: nothing of the earlier one is needed."""
    before = host.suite_pids()
    host.misbehave("start-hang", "stop-hang", "status-hang")
    assert running.outcome("probe")[0] == "up"
    assert running.outcome("start")[0] == "ok"
    watch = running.watch()
    watch.expect("ok")
    watch.process.kill()
    assert running.outcome("monitor") == ("ok", "")
    assert host.suite_pids() == before


def test_what_an_operator_started_by_hand_is_adopted_and_stopped(host, suite):
    host.as_suite("cd /opt/zimbra && /opt/zimbra/bin/zmcontrol start >/dev/null && "
                  "echo ready").wait()
    assert host.pids(below="payload") == [] and len(host.pids("zmconfigd")) == 1
    before = host.suite_pids()
    until("it answers", lambda: suite.outcome("probe")[0] == "up", 5)
    assert suite.outcome("start")[0] == "ok"
    watch = suite.watch()
    watch.expect("ok")
    assert host.suite_pids() == before
    assert host.pids("zmconfigd", below="payload") == host.pids("zmconfigd")
    outcome, text = suite.outcome("stop")
    assert outcome == "ok", text
    assert host.suite_pids() == []
    watch.expect("gone")

# SPDX-License-Identifier: GPL-2.0-or-later
"""The driver for units, against a real systemd: see `systemd` in this folder."""

import os
import signal
import subprocess
import time

import pytest

from support.init.box import Box
from support.init.unit_monitor import SLEEPER, box, findings, watch  # noqa: F401
from support.paths import SOURCE
from support.waiting import until


@pytest.mark.parametrize("unit", ["plain.service", "of@one-main.service", r"with\x2ddash.service"])
def test_a_unit_is_started_and_stopped_and_never_enabled(box, unit):
    box.unit(unit.replace("one-main", ""), SLEEPER)
    box.configure(unit)
    assert box.outcome("probe") == ("down", "")
    assert box.outcome("start") == ("ok", "")
    assert box.active(unit) == "active"
    assert box.outcome("start") == ("ok", "")
    assert box.outcome("probe") == ("up", "")
    assert box.outcome("stop") == ("ok", "")
    assert box.active(unit) == "inactive"
    assert box.outcome("stop") == ("ok", "")
    assert box.exec("sh", "-c", "ls -d /etc/systemd/system/*.wants; true").stdout == ""


def test_preflight_finds_a_masked_or_missing_unit(box):
    box.configure("nowhere.service")
    outcome, text = box.outcome("preflight")
    assert outcome == "busy" and "unit nowhere.service not found on this node" in text
    box.write("/lib/systemd/system/hidden.service", SLEEPER)
    box.exec("systemctl", "mask", "hidden")
    box.configure("hidden.service")
    outcome, text = box.outcome("preflight")
    assert outcome == "busy" and "hidden.service is masked" in text
    box.exec("sh", "-c", text.split("`")[1])
    assert box.outcome("preflight") == ("ok", "")
    assert box.active("hidden.service") == "inactive"


def test_a_failed_start_says_why(box):
    box.unit("broken.service", "[Service]\nType=notify\nExecStart=sh -c 'exit 3'\n")
    box.configure("broken.service")
    for _ in range(8):  # more than systemd's own limit
        assert box.outcome("start") == ("failed", "broken.service failed: Result=exit-code, "
                                        "ExecMainStatus=3; see `journalctl -u 'broken.service'`")
    box.unit("above.service", "[Unit]\nRequires=broken.service\nAfter=broken.service\n" + SLEEPER)
    box.configure("above.service")
    outcome, text = box.outcome("start")
    assert outcome == "failed" and "job result: 'dependency'" in text
    box.configure("nowhere.service")
    outcome, text = box.outcome("start")
    assert outcome == "failed" and "unit nowhere.service not found on this node" in text
    box.unit("slow.service", "[Service]\nType=notify\nExecStart=sleep 1000\n")
    box.configure("slow.service")
    outcome, text = box.outcome("start", "--timeout", "2")
    assert outcome == "failed" and "slow.service is still activating (start)" in text
    assert box.outcome("stop") == ("ok", "")


def test_a_death_is_seen_at_once(box, watch):
    box.unit("mortal.service", SLEEPER)
    box.configure("mortal.service")
    box.outcome("start")
    seen = watch(box)
    killed = time.monotonic()
    box.kill("mortal.service")
    assert seen.until("gone", "mortal.service failed: Result=signal, ExecMainStatus=9") - killed < 2


def test_what_systemd_restarts_is_no_failure_unless_it_dies_again_and_again(box, watch):
    box.unit("phoenix.service", SLEEPER + "Restart=on-failure\nRestartSec=1\n")
    box.configure("phoenix.service")
    box.outcome("start")
    seen = watch(box)
    box.kill("phoenix.service")
    seen.until("ok", "phoenix.service is activating (auto-restart)")
    assert box.outcome("probe") == ("up", "")
    seen.until("ok", "")
    until("it is back", lambda: box.active("phoenix.service") == "active", 20)
    box.kill("phoenix.service")
    seen.until("gone", "phoenix.service keeps exiting, and systemd keeps restarting it")
    assert box.outcome("stop") == ("ok", "")


def test_a_restart_and_a_reload_by_hand_are_no_failure(box, watch):
    box.unit("handy.service", SLEEPER + "ExecReload=sleep 1\nExecStartPre=sleep 1\nExecStop=sleep 1\n")
    box.configure("handy.service")
    box.outcome("start")
    seen = watch(box)
    box.exec("systemctl", "reload", "handy.service")
    box.exec("systemctl", "restart", "handy.service")
    assert {verdict for verdict, _, _ in seen.told} == {"ok"}
    box.exec("systemctl", "stop", "handy.service")
    until("it waits", lambda: "waiting for it to be started again" in seen.told[-1][1], 20)
    box.exec("systemctl", "start", "handy.service")
    until("it is back", lambda: seen.told[-1][1] == "", 20)
    assert {verdict for verdict, _, _ in seen.told} == {"ok"}
    box.kill("handy.service", signal.SIGTERM)  # systemd calls that a success, too
    seen.until("gone", "handy.service is inactive (dead)")


def test_a_stop_by_hand_is_not_tolerated_for_ever(box, watch):
    box.unit("forgotten.service", SLEEPER)
    box.configure("forgotten.service", "monitor_timeout = 3;")
    box.outcome("start")
    seen = watch(box)
    stopped = time.monotonic()
    box.exec("systemctl", "stop", "forgotten.service")
    assert seen.until("gone", "stopped outside of zcsmgr, and not started again") - stopped >= 3


def test_a_package_upgrade_is_awaited(box, watch):
    box.unit("packaged.service", SLEEPER)
    box.configure("packaged.service", "monitor_timeout = 3;")
    box.outcome("start")
    seen = watch(box)
    hold = "import fcntl; f = open('/var/lib/dpkg/lock', 'w'); fcntl.lockf(f, fcntl.LOCK_EX); input('.')"
    with subprocess.Popen(box.command("python3", "-c", hold), stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE) as dpkg:
        dpkg.stdout.read(1)
        box.exec("systemctl", "stop", "packaged.service")
        seen.until("ok", "waiting for the package manager")
        seen.until("ok", "waiting for the package manager")  # 10 s later
        dpkg.communicate(b"\n")
    seen.until("stopped", "stopped during a package upgrade, and not started again")


def test_restarts_of_systemd_and_the_bus_are_survived(box, watch):
    box.unit("steady.service", SLEEPER)
    box.configure("steady.service")
    box.outcome("start")
    seen = watch(box)
    for command in ("daemon-reload", "daemon-reexec", "restart dbus.service", "daemon-reexec"):
        box.exec("systemctl", *command.split())
        assert box.outcome("probe") == ("up", "")
    os.kill(int(box.init), signal.SIGSTOP)
    time.sleep(3)
    os.kill(int(box.init), signal.SIGCONT)
    assert {verdict for verdict, _, _ in seen.told} <= {"ok"}
    box.kill("steady.service")
    seen.until("gone", "steady.service failed")


def test_of_a_target_the_parts_are_watched_and_stopped(box, watch):
    for name, whole in (("one", "PartOf=both"), ("two", "BindsTo=inner")):
        box.unit(f"{name}.service", f"[Unit]\n{whole}.target\n{SLEEPER}ExecStop=sleep 1\n")
    box.unit("inner.target", "[Unit]\nPartOf=both.target\nWants=two.service\n")
    box.unit("both.target", "[Unit]\nWants=one.service inner.target\n")
    box.configure("both.target")
    assert box.outcome("start") == ("ok", "")
    seen = watch(box)
    box.kill("two.service")
    seen.until("failed", "two.service failed")
    assert box.outcome("start") == ("ok", "")
    assert box.active("two.service") == "active"
    assert box.outcome("stop") == ("ok", "")
    assert box.active("one.service") == "inactive"
    box.exec("systemctl", "start", "one.service")
    outcome, text = box.outcome("probe")
    assert outcome == "partial" and "but has not stopped completely" in text
    assert box.outcome("stop") == ("ok", "")
    assert box.active("one.service") == "inactive"


def test_what_does_not_end_is_killed_before_the_node_is_reset(box):
    """With this timeout, less than one polling interval lies between the kill and the deadline."""
    box.unit("stubborn.service", "[Service]\nExecStart=sh -c 'trap \"\" TERM; while :; do sleep 1; done'\n"
             "TimeoutStopSec=infinity\n")
    box.configure("stubborn.service")
    box.outcome("start")
    assert box.outcome("stop", "--timeout", "8") == ("ok", "the unit did not stop in time and was killed")


def test_check_finds_who_else_would_start_the_unit_and_what_it_lacks(box):
    box.unit("mail.service", SLEEPER + "Restart=always\nTimeoutStopSec=300\n"
             "[Install]\nWantedBy=basic.target\n")
    box.configure("mail")
    assert findings(box, "error") == ""
    assert "mail.service may take longer to stop (TimeoutStopSec: 300 s) than stop_timeout (100 s)" in \
        findings(box, "warning")
    assert "systemd restarts mail.service automatically (Restart=always); a restart beyond the limit " \
        "of 1 within 600 s" in findings(box, "ok")
    box.unit("mail.socket", "[Socket]\nListenStream=/run/mail\n[Install]\nWantedBy=sockets.target\n")
    box.exec("systemctl", "--quiet", "enable", "mail.service", "mail.socket")
    errors = findings(box, "error")
    assert "mail.service is enabled and would start at boot" in errors
    assert "`systemctl disable 'mail.service'`" in errors
    assert "mail.socket is enabled and would start mail.service" in errors
    box.exec("systemctl", "--quiet", "disable", "mail.service", "mail.socket")
    assert findings(box, "error") == ""
    box.configure("mail", "stop_timeout = 300;")
    assert findings(box, "warning") == ""
    box.exec("systemctl", "mask", "--runtime", "late.service")
    box.configure("late")
    assert findings(box, "error") == \
        "late.service is masked and cannot start: run `systemctl unmask 'late.service'`"
    box.exec("systemctl", "unmask", "--runtime", "late.service")
    box.write("/lib/systemd/system/installed.service", SLEEPER)
    box.exec("systemctl", "mask", "installed")
    box.configure("installed")
    box.exec("sh", "-c", findings(box, "error").split("`")[1])
    assert findings(box, "error") == ""
    box.configure("nowhere")
    assert findings(box, "error").startswith(
        "unit nowhere.service not found on this node: install its package")
    box.unit("loose.target", "[Unit]\nWants=mail.service\n")
    box.configure("loose.target")
    assert "loose.target starts mail.service, which zcsmgr would neither stop nor monitor" in \
        findings(box, "warning")


def test_the_advised_edits_of_a_unit_remove_the_warnings(box):
    def edit(lines):
        box.write("/root/editor", f"#!/bin/sh\nprintf '{lines}' >\"$1\"\n")
        command = findings(box, "warning").split("`")[1]
        box.exec("sh", "-c", f'chmod +x /root/editor; EDITOR=/root/editor script -qec "{command}" /dev/null')
        assert findings(box, "warning") == ""

    box.unit("patient.service", SLEEPER + "TimeoutStopSec=300\n")
    box.configure("patient")
    edit("[Service]\\nTimeoutStopSec=60\\n")
    box.unit("around.target", "[Unit]\nWants=patient.service\n")
    box.configure("around.target")
    edit("[Service]\\nTimeoutStopSec=60\\n[Unit]\\nPartOf=around.target\\n")


def test_check_finds_an_enabled_service_that_only_starts_others(box):
    """Debian has one for PostgreSQL, and one for Postfix."""
    box.unit("cluster@.service", "[Unit]\nPartOf=clusters.service\n" + SLEEPER)
    box.unit("clusters.service", "[Unit]\nWants=cluster@main.service\n[Service]\nType=oneshot\n"
             "RemainAfterExit=yes\nExecStart=true\n[Install]\nWantedBy=lab.target\n")
    box.configure("cluster@main")
    assert findings(box, "error") == ""
    box.exec("systemctl", "--quiet", "enable", "clusters.service")
    assert findings(box, "error") == ("clusters.service is enabled and would start cluster@main.service, "
                                      "even on a standby; disable it: `systemctl disable 'clusters.service'`")
    box.exec("systemctl", "--quiet", "disable", "clusters.service")


def test_check_warns_of_a_wrapper_unless_it_has_checks(box):
    box.unit("wrapper.service", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=true\n")
    box.configure("wrapper")
    assert "wrapper.service stays active when its server exits" in findings(box, "warning")
    box.configure("wrapper", 'checks = ( { type = "tcp"; port = 25; } );')
    assert findings(box, "warning") == ""


def test_check_accepts_a_target_that_services_join_by_being_enabled(box):
    box.write("/etc/systemd/system/group.target", "[Unit]\nWants=multi-user.target network-online.target\n")
    box.unit("member.service", f"[Unit]\nPartOf=group.target\n{SLEEPER}[Install]\nWantedBy=group.target\n")
    box.configure("group.target")
    box.exec("systemctl", "--quiet", "enable", "member.service")
    assert findings(box, "error") == findings(box, "warning") == ""
    box.exec("systemctl", "--quiet", "add-wants", "basic.target", "member.service")
    assert findings(box, "error").endswith("`rm '/etc/systemd/system/basic.target.wants/member.service'`")
    box.exec("sh", "-c", "rm -r /etc/systemd/system/*.wants")


def test_check_finds_a_unit_that_would_start_one_of_another_service(box):
    box.write("/etc/systemd/system/database.service", SLEEPER)
    box.exec("ln", "-s", "database.service", "/etc/systemd/system/db.service")
    box.write("/etc/systemd/system/between.service", "[Unit]\nWants=database.service\n" + SLEEPER)
    box.unit("client.service", "[Unit]\nRequires=between.service\n" + SLEEPER)
    box.write("/root/zcsmgr.conf", """services = (
        { name = "mail"; nodes = [ "astapor" ]; stack = ( { type = "systemd"; unit = "client"; } ); },
        { name = "sql"; nodes = [ "astapor" ]; stack = ( { type = "systemd"; unit = "db"; } ); } );""")
    assert findings(box, "error").startswith("client.service would start database.service of service sql")
    box.unit("between.service", "[Unit]\nAfter=database.service\n" + SLEEPER)
    assert findings(box, "error") == ""


def test_check_does_not_wait_for_a_bus_that_is_not_there(box):
    box.configure("mail")
    for function, text in ("validate", "check that dbus is installed"), ("probe", "cannot get the state"):
        begun = time.monotonic()
        assert text in box.exec("env", "DBUS_SYSTEM_BUS_ADDRESS=unix:path=/run/nothing",
                                "/build/bin/zcsmgr-resource", "--node", "astapor", "--config",
                                "/root/zcsmgr.conf", function, "mail", check=False).stdout
        assert time.monotonic() - begun < 10


def test_a_shutdown_is_no_failure_and_the_daemon_can_still_stop_the_unit(tmp_path, watch):
    """The daemon's own unit is ordered as the one here, so that D-Bus ends after it."""
    order = next(line for line in (SOURCE / "init/zcsmgr.service.in").read_text().splitlines()
                 if "dbus" in line)
    box = Box(tmp_path)
    box.unit("daemon.service", f"[Unit]\n{order}\n{SLEEPER}ExecStop=sleep 1000\nTimeoutStopSec=1000\n")
    box.unit("mail.service", SLEEPER)
    box.unit("ordered.service", "[Unit]\nBefore=daemon.service\n" + SLEEPER)
    box.configure("mail")
    box.exec("systemctl", "start", "daemon", "mail", "ordered")
    seen = watch(box)
    box.exec("systemctl", "--no-block", "start", "poweroff.target")
    seen.until("ok", "mail.service stopped because this node is shutting down")
    assert box.outcome("stop") == ("ok", "")
    box.configure("ordered")  # systemd leaves it to the daemon
    assert box.outcome("probe") == ("up", "")
    assert box.outcome("stop") == ("ok", "")
    box.close()

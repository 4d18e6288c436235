# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr crash-test` with two services; tests/scenarios has the test of the test itself."""

import contextlib
import json
import os
import pty
import signal
import subprocess

from support.lab.stage import own_cluster

LAB = {"mode": "fencing", "services": 2}


def test_all_services_of_the_node_are_reported(lab, mail):
    lab.zcsmgr(1, "move", "files", "astapor")
    shown = lab.zcsmgr(2, "crash-test", "zimbra", "--yes").stdout
    for text in ("zimbra: downtime of at most", "files: downtime of at most",
                 "the fence agent confirms the power-off", "resource zimbra starts",
                 'start = "zmcontrol"', "SMTP  back after", "test passed"):
        assert text in shown, shown
    mail.flows()
    for service in ("zimbra", "files"):
        assert lab.service(2, service)["holder"] == "braavos"


def test_an_interrupt_ends_only_the_waiting(lab, mail):
    with subprocess.Popen(lab.command(2, ["zcsmgr", "crash-test", "zimbra", "--yes"]),
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as command:
        lab.until("the power is cut", lambda: not lab.is_on(1))
        with contextlib.suppress(ProcessLookupError):  # its probes end with it
            lab.kill(2, "zcsmgr", signal.SIGINT)
        _, told = command.communicate(timeout=20)
    assert "interrupted; the operation continues" in told
    lab.wait_active(2)
    mail.flows()
    lab.wait_powered_on(1)
    lab.wait_back(1)


def test_it_is_refused_where_the_power_would_be_cut(lab, mail):
    refused = lab.zcsmgr(1, "crash-test", "zimbra", "--yes", check=False)
    assert refused.returncode == 1
    assert "on another node" in refused.stderr
    failures = mail.failures()
    mail.flows()
    assert mail.failures() == failures


def test_a_planned_move_goes_there_and_back(lab, mail):
    for at in (1, 2):
        answer = json.loads(lab.zcsmgr(at, "--json", "crash-test", "zimbra", "--move",
                                       "--yes").stdout)
        assert [(one["from"], one["to"]) for one in answer["outages"]] == [
            ("astapor", "braavos"), ("braavos", "astapor")]
        assert all(0 < one["seconds"] < 10 for one in answer["outages"])
        assert all(one["clients"]["smtp"]["state"] in ("back", "no outage seen")
                   for one in answer["outages"])
    mail.flows()
    lab.wait_active(1)


def test_a_firewall_on_the_active_node_refuses_it(lab):
    rule = ["pref", "10", "ipproto", "tcp", "sport", "25", "blackhole"]
    lab.exec(1, "ip", "rule", "add", *rule)
    try:
        refused = lab.zcsmgr(2, "crash-test", "zimbra", "--yes", check=False)
    finally:
        lab.exec(1, "ip", "rule", "del", *rule, check=False)
    assert refused.returncode == 1, refused.stdout
    assert "at port 25 (Connection timed out). Check the firewall of astapor" in refused.stderr
    assert not lab.news(2, "OPERATOR_CRASH_TEST")


@own_cluster("broken-handler")
def test_it_fails_if_the_standby_is_promoted_only_once_its_peer_is_back(lab):
    """The handler cannot reach the daemon, as under SELinux."""
    for node in lab.nodes:
        lab.exec(node, "sh", "-c", "sed -i 's|drbd-fence-peer|--socket /run/denied &|' /etc/drbd.d/*.res")
    lab.zcsmgr(1, "stop", "files")
    lab.zcsmgr(1, "stop", "zimbra")
    lab.crash(2)  # The stand-in for DRBD reads its configuration at boot.
    lab.until("it is fenced and switched on again", lambda: lab.news(1, "POWERED_ON"), 90)
    lab.wait_back(2)
    lab.zcsmgr(1, "start", "zimbra")
    lab.wait_active(1)
    lab.wait_sync()
    lab.zcsmgr(1, "start", "files")
    failed = lab.zcsmgr(2, "--json", "crash-test", "zimbra", "--yes", check=False, timeout=240)
    assert failed.returncode == 2, failed.stdout + failed.stderr
    assert "fence-peer handler must reach zcsmgrd" in json.loads(failed.stdout)["text"]


@own_cluster("failed-power-off")
def test_a_power_switch_that_refuses_fails_the_test_and_interrupts_nobody(lab, mail):
    """It fails at the prompt, after the command has checked the nodes. A failed power-off may still act, so
    for a while no service moves to that node."""
    failures = mail.failures()
    keyboard, terminal = pty.openpty()
    with subprocess.Popen(lab.command(2, ["zcsmgr", "crash-test", "zimbra"]), stdin=terminal,
                          stderr=subprocess.PIPE, text=True) as command:
        assert any("will be powered off" in line for line in command.stderr)
        open(lab.path("bmc-fail"), "w", encoding="ascii").close()
        os.write(keyboard, b"y\n")
        shown = command.stderr.read()
    os.close(keyboard)
    os.close(terminal)
    os.unlink(lab.path("bmc-fail"))
    assert command.returncode == 2
    assert "failed to power off astapor" in " ".join(shown.split())
    mail.flows()
    assert mail.failures() == failures
    lab.wait_active(1)

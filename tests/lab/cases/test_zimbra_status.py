# SPDX-License-Identifier: GPL-2.0-or-later
"""What both nodes show of a long crash recovery, and of a Zimbra that could not start again."""

import contextlib
import subprocess

import pytest

from support.lab.cluster import Cluster

LAB = {"mode": "fencing"}
ZMCONTROL = "/opt/zimbra/bin/zmcontrol"
TIMEOUT_S = 6
TLS_ERROR = ("Unable to start TLS: SSL connect attempt failed error:0A000086:SSL routines::certificate "
             "verify failed when connecting to ldap master.")


class Impatient(Cluster):
    def zimbra_resource(self):
        return f"""{{ type = "zimbra"; checks = [ "smtp" ]; check_interval = 1; start_timeout = {TIMEOUT_S};
                     stop_timeout = 15; monitor_timeout = 5; monitor_interval = 1; }}"""


@pytest.fixture(scope="module")
def kind():
    return Impatient


@contextlib.contextmanager
def before_zmcontrol(lab, verb, commands):
    """On node 1, where the disk is mounted when this begins and ends."""
    lab.exec(1, "sh", "-ec", f'cp -p {ZMCONTROL} {ZMCONTROL}.plain; cp -p {ZMCONTROL} {ZMCONTROL}.new; '
                             f'printf "%s" "$0" >{ZMCONTROL}.new; mv {ZMCONTROL}.new {ZMCONTROL}',
             f'#!/bin/bash\nif [ $1 = {verb} ]; then\n{commands}\nfi\nexec {ZMCONTROL}.plain "$@"\n')
    yield
    lab.exec(1, "mv", f"{ZMCONTROL}.plain", ZMCONTROL)


def test_no_planned_move_while_zmcontrol_cannot_determine_the_services(lab):
    fail = f"echo '{TLS_ERROR}' >&2; echo 'Cannot determine services - exiting'; exit 1"
    with before_zmcontrol(lab, "status", fail):
        for node in lab.nodes:
            lab.until("failover is not ready", lambda: not lab.service(node)["failover"]["ready"])
            assert TLS_ERROR in lab.service(node)["failover"]["reasons"][0]["text"]
            for command in (["move", "zimbra"], ["move", "zimbra", "braavos"], ["standby", "astapor"],
                            ["crash-test", "--yes"], ["crash-test", "--move", "--yes"]):
                refused = lab.zcsmgr(node, *command, check=False)
                assert refused.returncode == 1, refused.stderr
                assert "certificate verify failed" in " ".join(refused.stderr.split()), command
        assert lab.service(1)["holder"] == "astapor"
    for node in lab.nodes:
        lab.until("failover is ready", lambda: lab.service(node)["failover"]["ready"])


def test_a_long_recovery_is_shown_and_can_be_stopped(lab):
    def progress(node):
        return lab.service(node)["progress"] or {"note": "", "since_s": 0}

    lab.exec(1, "sh", "-c", "cd /opt/zimbra; echo mailbox >log/.zmcontrol.cache; seq 9999 >redolog/redo.log")
    recover = "exec <redolog/redo.log; while [ -e /run/lab/recover ] && read -r; do sleep 0.1; done"
    with before_zmcontrol(lab, "startup", recover):
        lab.zcsmgr(1, "stop", "zimbra")
        lab.exec(1, "touch", "/run/lab/recover")
        with subprocess.Popen(lab.command(1, ["zcsmgr", "start", "zimbra"])):
            try:
                lab.until("start_timeout has passed", lambda: progress(1)["since_s"] > TIMEOUT_S + 2)
                for node in lab.nodes:
                    shown = lab.zcsmgr(node, "status", check=False).stdout
                    assert "mailboxd is recovering from a crash" in shown
                    assert "is recovering from a crash" in lab.news(node, "START_NOTE")[0]["text"]
                lab.zcsmgr(2, "stop", "zimbra")
                assert not lab.pids(1, "zmcontrol")
            finally:
                lab.exec(1, "rm", "/run/lab/recover")
        lab.zcsmgr(1, "start", "zimbra")
        assert not lab.news(1, "START_TIMEOUT") and not lab.news(1, "START_FAILED")

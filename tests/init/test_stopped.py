# SPDX-License-Identifier: GPL-2.0-or-later
"""A stopped resource is gone: nothing would start it again, and none of its processes is left."""

import json
import subprocess

import pytest

from support.init.box import Box
from support.init.unit_monitor import SLEEPER, box, watch  # noqa: F401
from support.waiting import until


def runs(system: Box, pid_file: str) -> bool:
    return system.exec("sh", "-c", f"grep -q . /proc/$(cat {pid_file})/cmdline", check=False).returncode == 0


def test_what_would_start_the_unit_again_is_stopped_with_it(box, watch):  # noqa: F811
    triggers = {"app.socket": "[Socket]\nListenStream=/run/app\n", "app.timer": "[Timer]\nOnActiveSec=1h\n",
                "other.path": "[Path]\nPathExists=/run/wake\nUnit=app.service\n"}
    for name, text in triggers.items():
        box.write(f"/etc/systemd/system/{name}", text)
    box.unit("app.service", "[Unit]\nRequires=app.socket\nAfter=app.socket\n" + SLEEPER)
    box.configure("app")
    box.exec("systemctl", "start", "app.timer", "other.path")
    assert box.outcome("start") == ("ok", "")
    box.exec("touch", "/run/wake")
    assert box.outcome("stop") == ("ok", "")
    assert {box.active(name) for name in ("app", *triggers)} == {"inactive"}
    assert box.outcome("probe") == ("down", "")
    seen = watch(box, "watch-leftover")
    box.exec("systemctl", "start", "app.socket")
    seen.until("ok", "app.socket was started outside of zcsmgr")
    assert box.outcome("probe") == ("partial", "app.service is inactive (dead), but has not stopped "
                                    "completely; app.socket is active")
    assert box.outcome("stop") == ("ok", "")
    assert box.active("app.socket") == "inactive"


def test_processes_that_a_unit_leaves_are_ended(box):  # noqa: F811
    box.write("/root/sloppy", "sleep 1000 & echo $! >/run/child.pid; exec sleep 1000")
    box.unit("sloppy.service", "[Service]\nExecStart=sh /root/sloppy\nKillMode=process\n")
    box.configure("sloppy")
    assert box.outcome("start") == ("ok", "")
    until("it has a child", lambda: runs(box, "/run/child.pid"), 20)
    box.exec("systemctl", "stop", "sloppy")
    box.exec("systemctl", "daemon-reload")
    outcome, text = box.outcome("probe")
    assert outcome == "partial" and "sloppy.service has left processes running" in text
    assert box.outcome("stop") == ("ok", "ended the processes that sloppy.service left running")
    assert not runs(box, "/run/child.pid")
    assert box.outcome("probe") == ("down", "")


def test_a_process_that_systemd_may_not_kill_is_killed(box):  # noqa: F811
    box.write("/root/deaf", "trap '' TERM; echo $$ >/run/deaf.pid; exec sleep 1000")
    box.unit("deaf.service", "[Service]\nExecStart=sh /root/deaf\nSendSIGKILL=no\nTimeoutStopSec=100ms\n")
    box.configure("deaf")
    assert box.outcome("start") == ("ok", "")
    until("it ignores SIGTERM", lambda: runs(box, "/run/deaf.pid"), 20)
    assert box.outcome("stop", "--timeout", "12") == ("ok", "the unit did not stop in time and was killed")
    assert not runs(box, "/run/deaf.pid")


def test_a_start_by_somebody_else_does_not_cancel_the_stop(box):  # noqa: F811
    box.unit("wanted.service", SLEEPER + "ExecStop=sh -c 'until [ -e /run/go ]; do sleep 0.1; done'\n")
    box.configure("wanted")
    assert box.outcome("start") == ("ok", "")
    with subprocess.Popen(box.driver_command("stop"), stdout=subprocess.PIPE) as stop:
        until("it is stopping", lambda: box.active("wanted") == "deactivating", 20)
        box.exec("systemctl", "--no-block", "start", "wanted")
        box.exec("touch", "/run/go")
        assert json.loads(stop.stdout.read()) == {"resource": "systemd", "outcome": "ok", "text": ""}
    assert box.active("wanted") == "inactive"


@pytest.mark.parametrize("harm", ["STOP", "KILL"])
def test_an_ocf_server_that_stays_failed_is_stopped_when_its_processes_are_gone(box, harm):  # noqa: F811
    """The agent's stop does nothing for a hung server, and does not remove a stale pid file."""
    agent = "/usr/lib/ocf/resource.d/test/server"
    box.exec("mkdir", "-p", "/usr/lib/ocf/resource.d/test", "/run/zcsmgr", "/sys/fs/cgroup/payload")
    box.write(agent, "#!/bin/sh\n[ $1 != start ] || { sleep 1000 >/dev/null 2>&1 & echo $! >/run/ocf.pid; }\n"
              "[ $1 != monitor ]\n")
    box.exec("chmod", "755", agent)
    box.write("/root/zcsmgr.conf", """services = ( { name = "mail"; nodes = [ "astapor" ];
        stack = ( { type = "ocf"; agent = "test:server"; } ); } );""")

    def outcome(function: str) -> str:
        return box.outcome(function, "--timeout", "8", "--cgroup", "/sys/fs/cgroup/payload",
                           resource="ocf")[0]
    assert outcome("start") == "ok"
    box.exec("sh", "-c", f"kill -{harm} $(cat /run/ocf.pid)")
    assert outcome("stop") == "ok"
    assert not runs(box, "/run/ocf.pid")

# SPDX-License-Identifier: GPL-2.0-or-later
"""Whether the package may be removed from a node, which stops the daemon there."""

import socket
import subprocess

from support.cli import situations
from support.cli.command import BUILD, ENVIRONMENT


def ask(path):
    return subprocess.run([BUILD / "bin" / "zcsmgr-removable", path], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=30, env=ENVIRONMENT)


def answer(server, status, *steps):
    server.answers(*steps, {"result": "done", "status": status})
    return ask(server.path)


def test_a_service_that_another_node_can_take_is_no_obstacle(server):
    result = answer(server, situations.healthy())
    assert (result.returncode, result.stdout, result.stderr) == (0, "", "")


def test_the_only_node_that_can_serve_keeps_it(server):
    status = situations.healthy()
    status["services"][0] |= situations.answers("braavos is offline; start braavos")
    result = answer(server, status)
    assert result.returncode == 1
    assert "no other node could take over zimbra" in result.stderr
    assert "braavos is offline; start braavos" in result.stderr  # what is in the way
    assert "systemctl stop zcsmgr" in result.stderr  # how to insist


def test_a_node_without_services_is_not_needed(server):
    status = situations.healthy()
    status["node"] = "braavos"
    status["nodes"][0] |= {"standby": True}
    assert answer(server, status).returncode == 0


def test_a_planned_stop_needs_no_fence_device(server):
    status = situations.healthy()
    status["services"][0]["failover"] = situations.answer("braavos cannot fence astapor")
    assert answer(server, status).returncode == 0


def test_a_daemon_that_has_ended_is_not_needed(tmp_path):
    assert ask(tmp_path / "none").returncode == 0
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(str(tmp_path / "left"))  # by one that was killed
    assert ask(tmp_path / "left").returncode == 0


def test_a_daemon_that_hangs_may_have_a_service(server):
    server.answers("hold")
    result = ask(server.path)
    assert result.returncode == 1
    assert "systemctl stop zcsmgr" in result.stderr

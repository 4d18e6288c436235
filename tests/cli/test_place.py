# SPDX-License-Identifier: GPL-2.0-or-later
"""A command that waits for the daemon does not hold the folder in which it was typed."""
import os
import signal
import subprocess
import time

import pytest

from support.cli.command import DEADLINE_S, ENVIRONMENT, ZCSMGR, run

DONE = {"result": "done", "code": "DONE", "text": "all is done"}


def test_it_leaves_and_outlives_the_shell(server, tmp_path):
    server.answers("hold")
    inherited = os.open(tmp_path, os.O_RDONLY)
    waiting = subprocess.Popen([ZCSMGR, "--socket", server.path, "stop", "zimbra"], cwd=tmp_path,
                               env=ENVIRONMENT, pass_fds=[inherited])
    os.close(inherited)
    try:
        end = time.monotonic() + DEADLINE_S
        while not server.requests:
            assert time.monotonic() < end
            time.sleep(0.01)
        files = f"/proc/{waiting.pid}/fd"
        assert os.readlink(f"/proc/{waiting.pid}/cwd") == "/"
        assert str(tmp_path) not in [os.readlink(f"{files}/{name}") for name in os.listdir(files)]
        waiting.send_signal(signal.SIGHUP)
        with pytest.raises(subprocess.TimeoutExpired):
            waiting.wait(0.5)
    finally:
        waiting.kill()
        waiting.wait()


@pytest.mark.parametrize("option", (["--socket", "socket"], ["--socket=./socket"]))
def test_a_relative_socket_is_found(server, tmp_path, option):
    server.answers(DONE)
    assert run(*option, "stop", "zimbra", cwd=tmp_path).returncode == 0


def test_relative_files_are_found(tmp_path):
    (tmp_path / "story").write_text("boot all\nrun 1m\n")
    (tmp_path / "zcsmgr.conf").write_text('services = ( { name = "a"; nodes = [ "one", "two" ]; '
                                          'stack = ( { type = "drbd"; resource = "r"; } ); } );')
    told = run("simulate", "--config", "zcsmgr.conf", "story", cwd=tmp_path)
    assert told.returncode == 0, told.stderr

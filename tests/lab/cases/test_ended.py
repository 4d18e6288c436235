# SPDX-License-Identifier: GPL-2.0-or-later
"""What a move ends on the node that it leaves, and what the administrator there reads of it."""

import os
import pty
import select
import subprocess
import time
from typing import List

import pytest

from support.lab.cluster import Cluster


class Terminal:
    """An administrator's shell on a node."""

    def __init__(self, lab: Cluster, node: int, shell: List[str]) -> None:
        self.end, end = pty.openpty()
        self.shell = subprocess.Popen(["setsid", "--ctty", *lab.command(node, shell)], stdin=end,
                                      stdout=end, stderr=end)
        os.close(end)
        self.said = ""

    def type(self, line: str) -> None:
        os.write(self.end, f"{line}\n".encode())

    def until(self, text: str, seconds: float) -> None:
        """Reads until that is on the screen."""
        end = time.monotonic() + seconds
        while text not in self.said:
            left = end - time.monotonic()
            assert left > 0 and select.select([self.end], [], [], left)[0], self.said
            self.said += os.read(self.end, 4096).decode(errors="replace")


@pytest.mark.parametrize("shell", [["bash", "--norc", "-i"], ["dash", "-i"]], ids=("bash", "dash"))
def test_a_move_that_is_typed_in_the_mail_folder_gets_its_answer(lab: Cluster,
                                                                 shell: List[str]) -> None:
    terminal = Terminal(lab, 1, shell)
    lab.mark()
    terminal.type("cd /opt/zimbra && zcsmgr move zimbra braavos")
    terminal.until("zimbra: active on braavos", 30)
    lab.wait_active(2)
    (record,) = [one for one in lab.news(1, "STOPPED_STEP") if one["resource"] == "filesystem"]
    assert f"killed: {shell[0]} (" in record["detail"]
    assert terminal.shell.wait(1) != 0
    os.close(terminal.end)


def test_what_a_move_ends_is_in_the_record(lab: Cluster) -> None:
    """A service of the host that reads the mail log, and another machine's disk for backups."""
    service = os.path.join(lab.cgroup(1), "system.slice", "fail2ban.service")
    os.makedirs(service)
    lab.exec(1, "sh", "-ec", "mkdir -p /opt/zimbra/backup; echo begin >/opt/zimbra/mail.log; "
             "mount -t tmpfs nas:/backup /opt/zimbra/backup")
    reader = subprocess.Popen(lab.command(1, ["tail", "-f", "/opt/zimbra/mail.log"]),
                              stdout=subprocess.PIPE, text=True)
    assert reader.stdout.readline() == "begin\n"
    with open(os.path.join(service, "cgroup.procs"), "w", encoding="ascii") as file:
        file.write(str(lab.pids(1, "tail")[0]))
    lab.mark()
    moved = lab.zcsmgr(1, "move", "zimbra", "braavos")
    reader.wait(1)
    os.rmdir(service)
    (record,) = [one for one in lab.news(1, "STOPPED_STEP") if one["resource"] == "filesystem"]
    assert record["detail"].startswith(
        "also removed (restore manually): nas:/backup on /opt/zimbra/backup; "
        "killed (restart manually): tail (")
    assert record["detail"].endswith(", root, fail2ban.service)")
    assert "fail2ban.service" in moved.stderr

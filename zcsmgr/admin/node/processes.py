# SPDX-License-Identifier: GPL-2.0-or-later
"""The processes of this machine."""
import glob
import os
from contextlib import suppress
from typing import Dict, List

from base import agent
from base.host import lies_in


def _read(pid: int, name: str) -> str:
    with suppress(OSError):  # The process may end at any time.
        return agent.read(f"/proc/{pid}/{name}") or ""
    return ""


def users_of(directory: str) -> Dict[int, str]:
    """The name of each process that has its working directory, its program or an open file there."""
    found = {}
    for link in (link for kind in ("cwd", "exe", "fd/*") for link in glob.glob(f"/proc/[0-9]*/{kind}")):
        with suppress(OSError):
            if lies_in(os.readlink(link), [directory]):
                pid = int(link.split("/")[2])
                found[pid] = _read(pid, "comm").strip()
    return found


def _status(pid: int) -> List[str]:
    """The fields of /proc/PID/stat after the name."""
    return _read(pid, "stat").rpartition(")")[2].split() or ["0"] * 5


def has_terminal(pid: int) -> bool:
    return _status(pid)[4] != "0"


def ancestors() -> List[int]:
    found = [os.getpid()]
    while found[-1] > 1:
        found.append(int(_status(found[-1])[1]))
    return found[:-1]


def session_address() -> str:
    """The address at which the administrator has logged in by ssh. sudo and su hide it from this process."""
    for pid in ancestors():
        for variable in _read(pid, "environ").split("\0"):
            if variable.startswith("SSH_CONNECTION="):
                return "".join(variable.split()[2:3])
    return ""


def describe(processes: Dict[int, str]) -> str:
    return ", ".join(f"{name} (pid {pid})" for pid, name in sorted(processes.items())[:10])

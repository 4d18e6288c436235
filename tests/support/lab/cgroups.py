# SPDX-License-Identifier: GPL-2.0-or-later
"""Control groups: what runs in one, and its end, as sudden as that of a machine without power."""

import os
import subprocess

from support.waiting import LabError, until

CONNECTIONS = "/sys/fs/fuse/connections"


def write_now(path, text):
    """Into a file of the kernel's, which must be there."""
    with open(path, "w", encoding="ascii") as file:
        file.write(text)


def read(path, otherwise=None):
    try:
        with open(path, encoding="utf-8") as file:
            return file.read()
    except OSError:
        return otherwise


def cgroup_root():
    for line in read("/proc/self/mountinfo").splitlines():
        fields = line.split(" ")
        if fields[fields.index("-") + 1] == "cgroup2":
            return fields[4]
    raise LabError("this host has no cgroup v2 hierarchy; mount one")


def pids_in(cgroup, program=None):
    """All pids in the cgroup and below; or those of a program, without its forks."""
    found = {}
    for directory, _, _ in os.walk(cgroup):
        for pid in (read(os.path.join(directory, "cgroup.procs"), "") or "").split():
            line = read(f"/proc/{pid}/cmdline", "") or ""
            status = read(f"/proc/{pid}/status", "") or ""
            if status and program in (None, os.path.basename(line.split("\0")[0])):
                found[int(pid)] = int(status.split("\nPPid:\t")[1].split("\n")[0])
    return sorted(pid for pid, parent in found.items() if program is None or parent not in found)


def _threads_in(cgroup):
    return [f"/proc/{pid}/task/{thread}" for pid in pids_in(cgroup)
            if os.path.isdir(f"/proc/{pid}/task") for thread in os.listdir(f"/proc/{pid}/task")]


def _connections(process):
    """Of the FUSE file systems that it sees: the kernel names each by its minor number."""
    found = set()
    for line in read(f"{process}/mountinfo", "").splitlines():
        fields = line.split(" ")
        if fields[fields.index("-") + 1].startswith("fuse"):
            found.add(fields[2].split(":")[1])
    return found


def _abort_file_systems(cgroup):
    """A process that dies may wait for a file system that it serves itself, such as the disk of the
    stand-in for DRBD. It would wait for ever."""
    connections = set().union(*map(_connections, _threads_in(cgroup))) - _connections("/proc/self")
    for connection in connections:
        subprocess.run(["unshare", "--mount", "sh", "-c",
                        f"mount -t fusectl none {CONNECTIONS} &&"
                        f" echo 1 >{CONNECTIONS}/{connection}/abort"], check=False)


def kill_all(cgroup):
    def ended():
        return "populated 1" not in read(os.path.join(cgroup, "cgroup.events"), "")

    write_now(os.path.join(cgroup, "cgroup.kill"), "1")
    try:
        until("the processes end by themselves", ended, 3)
    except LabError:
        _abort_file_systems(cgroup)
    try:
        until(f"the processes in {cgroup} end", ended)
    except LabError as error:
        left = {read(f"{thread}/comm", "").strip(): read(f"{thread}/stack", "").split("\n")
                for thread in _threads_in(cgroup)}
        raise LabError(f"{error}; there are still {left}") from error

# SPDX-License-Identifier: GPL-2.0-or-later
"""Kernels old and new: braavos has no system call that came after Linux 4.18, astapor has all that
this machine's kernel has. Cgroups of version 2, of version 1, and none."""

import os
import signal
import subprocess

import pytest

from support.lab.cluster import NAMES, read
from support.lab.daemons import restart
from support.lab.shadowing import shadow, unshadow
from support.waiting import until

LAB = {"old": [2]}
V1 = "/sys/fs/cgroup/systemd/zcsmgr-lab"


def test_an_old_kernel_does_for_all_that_a_service_needs(lab, mail):
    missing = lab.exec(2, "python3", "-c", "import os; os.pidfd_open(1)", check=False).stderr
    assert "Function not implemented" in missing
    lab.zcsmgr(2, "move", "zimbra", "braavos")
    mail.flows()
    before = lab.suite(2)
    old = lab.kill(2, "zcsmgrd", signal.SIGUSR1)
    until("its daemon has ended", lambda: lab.pids(2, "zcsmgrd") != old)
    lab.start_daemon(2)
    lab.wait_active(2)
    assert lab.suite(2) == before
    lab.zcsmgr(2, "move", "zimbra", "astapor")
    mail.flows()
    assert lab.suite(2) == {"master": [], "zmconfigd": []}


@pytest.fixture
def legacy(lab):
    """braavos has cgroups as systemd makes them of version 1; the one that its daemon is in."""
    root = "/sys/fs/cgroup/systemd"
    path = os.path.join(root, os.path.basename(lab.base))
    lab.exec(2, "sh", "-ec", f"""
        umount /sys/fs/cgroup
        mount -t tmpfs tmpfs /sys/fs/cgroup
        mkdir {root}
        mount -t cgroup -o none,name=systemd cgroup {root}
        mkdir {path}
        pgrep -x supervise >{path}/cgroup.procs""")
    restart(lab, 2)
    yield path
    lab.exec(2, "touch", "/run/lab/no-restart")
    lab.kill(2, "zcsmgrd")
    lab.exec(2, "sh", "-ec", f"""
        until find {path} -depth -type d -exec rmdir {{}} +; do
            for pid in $(find {path} -name cgroup.procs -exec cat {{}} +); do
                echo $pid >{root}/cgroup.procs || true  # it has just ended
            done
        done
        umount {root} /sys/fs/cgroup
        mount -t cgroup2 cgroup2 /sys/fs/cgroup
        rm /run/lab/no-restart""")
    lab.wait_back(2)


def members(lab, node, cgroups):
    """The processes of each one."""
    return lab.exec(node, "sh", "-c", f"""
        for path in {cgroups}; do
            [ ! -d $path ] || echo : $(cat $path/cgroup.procs)
        done""").stdout.splitlines()


def test_what_a_hanging_child_has_started_is_killed_with_it(lab, legacy):
    """Also what has left its session, which only a cgroup holds together."""
    lab.exec(2, "touch", "/run/lab/hang-once")
    shadow(lab, 2, "drbdadm", '[ "$1" = primary ] && rm /run/lab/hang-once 2>/dev/null && '
           '{ setsid bash -c "exec -a stray sleep 1000" & sleep 1000; }')
    try:
        mover = subprocess.Popen(lab.command(1, ["zcsmgr", "move", "zimbra", "braavos"]))
        until("it hangs", lambda: lab.pids(2, "stray"))
        lab.exec(2, "pkill", "-STOP", "-x", "zcsmgr-operate")  # so that it cannot clean up itself
        assert mover.wait(60) == 2  # the service has returned
        assert lab.pids(2, "stray") == []
    finally:
        unshadow(lab, 2, "drbdadm")
    lab.zcsmgr(1, "cleanup", "zimbra")
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    payload, children = f"{legacy}/service-zimbra/payload", f"{legacy}/service-zimbra/*/[0-9]*"
    assert members(lab, 2, payload) not in ([], [":"])
    lab.zcsmgr(1, "move", "zimbra", "astapor")
    assert members(lab, 2, payload) in ([], [":"])
    until("no cgroup of a child outlives it", lambda: ":" not in members(lab, 2, children))


def open_shell(lab, node, user):
    """An interactive one in the suite's directory: it ignores TERM."""
    shell = subprocess.Popen(
        lab.command(node, ["env", "-C", "/opt/zimbra", "setpriv", f"--reuid={user}",
                           "--clear-groups", "bash", "--norc", "-i"]),
        text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    shell.stdin.write("pwd\n")
    shell.stdin.flush()
    assert shell.stdout.readline() == "/opt/zimbra\n"
    return shell


def test_a_node_on_which_something_had_to_be_killed_starts_the_service_again(lab, mail):
    for node, users in ((1, ["zimbra"]), (2, ["zimbra", "root"])):
        shells = [open_shell(lab, node, user) for user in users]
        lab.zcsmgr(1, "move", "zimbra", NAMES[2 - node])
        assert all(shell.wait(10) != 0 for shell in shells)
    mail.flows()


@pytest.fixture
def no_cgroups(lab):
    """No hierarchy on astapor can be written to."""
    lab.exec(1, "mount", "-o", "remount,bind,ro", "/sys/fs/cgroup")
    restart(lab, 1)
    yield
    lab.exec(1, "mount", "-o", "remount,bind,rw", "/sys/fs/cgroup")
    restart(lab, 1)


def test_without_cgroups_a_node_serves_and_says_what_is_missing(lab, mail, no_cgroups):
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.zcsmgr(1, "move", "zimbra", "astapor")
    mail.flows()
    assert "cgroup" in read(lab.node_path(1, "zcsmgrd.log"))
    assert "cgroup" in lab.zcsmgr(1, "check", "--all", check=False).stdout

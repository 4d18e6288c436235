# SPDX-License-Identifier: GPL-2.0-or-later
"""The daemon's helper programs during an upgrade and under memory pressure, and a driver run by hand."""

import contextlib
import os
import re
import signal

import pytest

from support.drivers.netfs_util import RESOURCE_PROGRAM
from support.drivers.pressure import squeezable_copy
from support.lab.cluster import BUILD, read

LAB = {"mode": "fencing"}
CALL_PROGRAM = os.path.join(BUILD, "bin", "zcsmgr-call")
ALL_NAMESPACES = "--mount --net --pid --fork --mount-proc"
PRIVATE_RUN = "mount -t tmpfs none /run"


@contextlib.contextmanager
def replaced(lab, node, path, replacement):
    lab.exec(node, "mount", "--bind", replacement, path)
    try:
        yield
    finally:
        if lab.is_on(node):
            lab.exec(node, "umount", "--lazy", path, check=False)


@contextlib.contextmanager
def without_daemon(lab, node):
    lab.exec(node, "touch", "/run/lab/no-restart")
    lab.kill(node, "zcsmgrd", signal.SIGUSR1)
    lab.until("the daemon has ended", lambda: not lab.pids(node, "zcsmgrd"))
    yield
    lab.exec(node, "rm", "/run/lab/no-restart")
    lab.start_daemon(node)
    lab.wait_back(node)


def by_hand(lab, node, arguments, namespaces="", preparation=":"):
    return lab.exec(node, "unshare", *namespaces.split(), "sh", "-ec",
                    f"{preparation}; exec {RESOURCE_PROGRAM} {arguments}", check=False)


def test_a_running_daemon_keeps_its_helpers_when_the_files_are_replaced(lab, mail):
    with replaced(lab, 1, RESOURCE_PROGRAM, "/bin/false"), replaced(lab, 1, CALL_PROGRAM, "/bin/false"):
        lab.zcsmgr(1, "move", "zimbra", "braavos")
        lab.zcsmgr(1, "move", "zimbra", "astapor")
        lab.zcsmgr(1, "fence", "braavos", "--yes")
    mail.flows()


@pytest.mark.parametrize("program", [RESOURCE_PROGRAM, CALL_PROGRAM], ids=os.path.basename)
def test_a_daemon_does_not_start_with_another_helper_and_the_service_runs_on(lab, mail, program):
    before = lab.pids(1, "master")
    lab.put(1, "/etc/zcsmgr/empty", "")
    with without_daemon(lab, 1):
        for replacement, problem in ((f"{BUILD}/bin/zcsmgr", "is zcsmgr "),
                                     ("/etc/zcsmgr/empty", "does not run")):
            with replaced(lab, 1, program, replacement):
                failed = lab.exec(1, "zcsmgrd", check=False)
            assert failed.returncode == 1 and f"{program} {problem}" in failed.stderr
    lab.wait_active(1)
    assert lab.pids(1, "master") == before


def test_a_missing_helper_is_named_at_startup(lab):
    lab.exec(2, "cp", f"{BUILD}/bin/zcsmgrd", "/etc/zcsmgr")
    failed = lab.exec(2, "unshare", "--mount", "sh", "-c",
                      "mount -t tmpfs none /usr/local; /etc/zcsmgr/zcsmgrd --run-dir /run/other", check=False)
    assert failed.returncode == 1 and "zcsmgr-resource: No such file or directory; reinstall" in failed.stderr


def test_a_failover_works_when_the_helpers_are_paged_out(lab, mail):
    copies = [os.path.join(BUILD, f"helper-{os.getpid()}-{number}") for number in range(2)]
    with squeezable_copy(RESOURCE_PROGRAM, copies[0]) as squeeze_resource, squeezable_copy(
            CALL_PROGRAM, copies[1]) as squeeze_call:
        with replaced(lab, 2, RESOURCE_PROGRAM, copies[0]), replaced(lab, 2, CALL_PROGRAM, copies[1]):
            with without_daemon(lab, 2):
                pass
        lab.wait_sync()
        squeeze_resource()
        squeeze_call()
        lab.crash(1)
        lab.wait_active(2, seconds=90)
        mail.flows()
        with without_daemon(lab, 2):
            pass  # the next daemon has the usual helpers


def test_a_monitor_cannot_get_a_huge_page(lab):
    """Debian's and Red Hat's kernels give one to any anonymous mapping that is large enough."""
    monitors = [pid for pid in lab.pids(1, "zcsmgr-resource") if "monitor" in read(f"/proc/{pid}/cmdline")]
    assert monitors
    for pid in monitors:
        anonymous = re.findall(r"(?ms)^\S+ rw-p \S+ 00:00 0 .*?^Size: +(\d+) kB.*?^VmFlags:(.*?)$",
                               read(f"/proc/{pid}/smaps"))
        assert anonymous
        assert [size for size, flags in anonymous if int(size) >= 2048 and "nh" not in flags.split()] == []


def test_a_monitor_has_no_password_of_a_fence_agent(lab):
    pid = next(pid for pid in lab.pids(1, "zcsmgr-resource") if "monitor" in read(f"/proc/{pid}/cmdline"))
    start, end = next(line.split()[0] for line in read(f"/proc/{pid}/maps").splitlines()
                      if "zcsmgr-task" in line).split("-")
    with open(f"/proc/{pid}/mem", "rb") as memory:
        task = os.pread(memory.fileno(), int(end, 16) - int(start, 16), int(start, 16))
    assert b"/opt/zimbra" in task and b"fence" not in task
    assert read(f"/proc/{pid}/cmdline").startswith("zcsmgr-resource\0--task\0monitor of zimbra/")


def test_a_stack_is_probed_by_hand_beside_the_daemon(lab):
    active, standby = (by_hand(lab, node, "probe zimbra") for node in lab.nodes)
    assert (active.returncode, standby.returncode) == (0, 1)
    assert [line.split(": ")[:2] for line in active.stdout.splitlines()] == [
        [name, "up"] for name in ("drbd", "filesystem", "address", "zimbra")]


@pytest.mark.parametrize("namespaces, preparation, cause", [
    ("", ":", "is in a cluster"),
    ("--mount", PRIVATE_RUN, "is in a cluster"),
    ("--mount --net", PRIVATE_RUN, "is in a cluster"),
    ("--mount --pid --fork --mount-proc", PRIVATE_RUN, "is in a cluster"),
    (ALL_NAMESPACES, ":", "is in a cluster"),
    (ALL_NAMESPACES, PRIVATE_RUN, "may be using the replica")])
def test_nothing_is_changed_by_hand_beside_the_live_service(lab, namespaces, preparation, cause):
    before = lab.pids(1, "master")
    for arguments in "start zimbra --from zimbra", "stop zimbra zimbra", "start zimbra filesystem":
        refused = by_hand(lab, 1, arguments, namespaces, preparation)
        assert (refused.returncode, refused.stdout) == (1, "") and cause in refused.stderr
    assert lab.pids(1, "master") == before


def test_the_upper_resources_start_on_a_copy_in_private_namespaces(lab, mail):
    before = lab.pids(1, "master")
    rehearsal = lab.exec(1, "unshare", *ALL_NAMESPACES.split(), "bash", "-ec", f"""
        {PRIVATE_RUN}; mkdir /run/lab /run/copy
        tar -cC /opt/zimbra --exclude='*.pid' --exclude='./store/*' . 2>/dev/null | tar -xC /run/copy
        umount /opt/zimbra; mount --bind /run/copy /opt/zimbra
        ip link set lo up; ip link add eth0 type veth peer name client
        ip link set eth0 up; ip link set client up
        {RESOURCE_PROGRAM} start zimbra --from address
        head -c 3 </dev/tcp/172.17.18.190/25; echo
        {RESOURCE_PROGRAM} stop zimbra --from address""")
    assert [line.split(": ")[:2] for line in rehearsal.stdout.splitlines()] == [
        ["address", "ok"], ["zimbra", "ok"], ["220"], ["zimbra", "ok"], ["address", "ok"]]
    mail.flows()
    assert lab.pids(1, "master") == before


@pytest.mark.parametrize("arguments, problem", [
    ("", "give an action"), ("fly zimbra", "unknown action fly"), ("probe mail", "has no service mail"),
    ("probe zimbra disk", "has no resource disk"), ("watch zimbra", "name the resource"),
    ("probe zimbra --timeout soon", "invalid option or value soon")])
def test_a_wrong_command_line_is_explained(lab, arguments, problem):
    wrong = by_hand(lab, 1, arguments)
    assert wrong.returncode == 3 and problem in wrong.stderr

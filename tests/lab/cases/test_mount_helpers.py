# SPDX-License-Identifier: GPL-2.0-or-later
"""Mount helpers that leave a process running: FUSE servers, and helpers that retry in the background.
The kernel's FUSE and cgroups are real; the helpers are stand-ins."""
import errno
import os
import signal
import sys
import uuid
from pathlib import Path
from typing import Iterator, List, Tuple

import pytest

from support.drivers.mount_stacks import Stack
from support.drivers.netfs_util import results
from support.lab.cgroups import cgroup_root, pids_in, write_now
from support.paths import PROGRAMS
from support.waiting import until

SOURCE = "backup@nas:/srv"


class Node(Stack):
    """Runs each operation in a cgroup, as the daemon does."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.files = folder
        self.cgroup = Path(cgroup_root(), f"zcsmgr-test-helpers-{uuid.uuid4().hex}")
        for name in ("payload", "operation"):
            (self.cgroup / name).mkdir(parents=True)
        (folder / "sbin").mkdir()

    def install(self, script: str) -> None:
        helper = self.files / "sbin" / "mount.fuse"
        helper.write_text(f"#!/bin/sh\n{script}\n")
        helper.chmod(0o755)
        self.host.run("mount", "-t", "overlay", "none", "/usr/sbin", "-o",
                      f"lowerdir={self.folder}/sbin:/usr/sbin")

    def words(self, name: str, function: str, *options: str) -> List[str]:
        return ["sh", "-c", f'echo 0 >{self.cgroup}/operation/cgroup.procs && exec "$@"', "sh",
                *super().words(name, function, "--cgroup", f"{self.cgroup}/payload", *options)]

    def operate(self, function: str, *options: str) -> Tuple[str, str]:
        """The daemon would kill what is left in the operation's cgroup, and Zimbra's stop the payload."""
        (line,) = results(self.host, self.words("backup", function, *options))
        assert self.pids("operation") + self.pids("payload") == []
        return line.get("outcome") or line.get("verdict"), line["text"]

    def pids(self, cgroup: str = "") -> List[int]:
        return pids_in(str(self.cgroup / cgroup))

    def close(self) -> None:
        write_now(str(self.cgroup / "cgroup.kill"), "1")
        self.host.close()
        until("all have exited", lambda: "populated 0" in (self.cgroup / "cgroup.events").read_text(), 30)
        for path in [*filter(Path.is_dir, self.cgroup.iterdir()), self.cgroup]:
            path.rmdir()


@pytest.fixture(name="node")
def _node(tmp_path: Path) -> Iterator[Node]:
    node = Node(tmp_path)
    yield node
    node.close()


def with_fuse(node: Node, options: str = "reconnect") -> None:
    node.install(f'exec {sys.executable} {PROGRAMS}/fuse_server.py {node.folder} "$@"')
    node.add("backup", SOURCE, node.directory, "fuse.test", options)
    conf = node.files / "conf"
    conf.write_text(conf.read_text().replace("monitor_timeout = 2", "monitor_timeout = 40"))


def test_a_fuse_server_runs_from_the_start_to_the_stop(node: Node) -> None:
    with_fuse(node)
    assert node.findings("backup") == []
    assert node.operate("start") == node.operate("start") == ("ok", "")
    assert len(node.pids()) == 1
    assert node.operate("probe") == ("up", "")
    assert node.operate("monitor") == ("ok", "")
    assert node.operate("stop") == ("ok", "")
    assert node.pids() == [] and (node.files / "flushed").exists()
    assert node.operate("probe") == ("down", "")


@pytest.mark.parametrize("kind, flushed", [("polite", True), ("stubborn", False)])
def test_a_server_that_outlives_its_mount_is_stopped(node: Node, kind: str, flushed: bool) -> None:
    with_fuse(node)
    (node.files / "lingers").write_text(kind)
    assert node.operate("start") == ("ok", "")
    node.host.run("umount", node.directory)
    outcome, text = node.operate("probe")
    assert outcome == "partial" and "its mount helper is still running" in text
    assert node.operate("stop", "--timeout", "60" if flushed else "8") == ("ok", "")
    assert node.pids() == [] and (node.files / "flushed").exists() == flushed


def test_a_hung_server_does_not_block_the_stop(node: Node) -> None:
    with_fuse(node)
    assert node.operate("start") == ("ok", "")
    os.kill(*node.pids(), signal.SIGSTOP)
    assert node.operate("stop") == ("ok", f"{SOURCE} did not respond, and was unmounted by force")
    assert node.pids() == node.mounted(node.directory) == []


def test_a_crashed_server_fails_the_monitor_and_is_restarted(node: Node) -> None:
    with_fuse(node)
    assert node.operate("start") == ("ok", "")
    os.kill(*node.pids(), signal.SIGKILL)
    until("it has exited", lambda: not node.pids(), 30)
    verdict, text = node.operate("monitor")
    assert verdict == "failed" and text.endswith("its FUSE process has exited or lost the server")
    for function in ("stop", "start", "monitor"):
        assert node.operate(function) == ("ok", "")


def test_a_stale_mount_is_named_and_the_advice_works(node: Node) -> None:
    with_fuse(node, "nofail")
    assert node.operate("start") == ("ok", "")
    (node.files / "error").write_text(str(errno.ESTALE))
    assert node.operate("monitor") == (
        "ok", f"cannot read {node.directory}: Stale file handle; the export was removed or replaced on the "
        "server; after `umount -l`, zcsmgr mounts it again")
    (node.files / "error").unlink()
    node.host.run("umount", "-l", node.directory)
    assert node.operate("monitor") == ("ok", "")
    assert node.mounted(node.directory) == ["its-own-name"]


def test_a_helper_cannot_mount_after_its_start_has_failed(node: Node) -> None:
    node.install("setsid sleep 1000 >/dev/null 2>&1 &")
    node.add("backup", SOURCE, node.directory, "fuse.test")
    outcome, text = node.operate("start")
    assert outcome == "failed" and "the mount table does not list it" in text
    until("it is killed", lambda: not node.pids(), 30)


def test_a_mount_whose_helper_failed_is_not_left_behind(node: Node) -> None:
    node.install(f'{sys.executable} {PROGRAMS}/fuse_server.py {node.folder} "$@"; exit 1')
    node.add("backup", SOURCE, node.directory, "fuse.test")
    assert node.operate("start")[0] == "failed"
    assert node.mounted(node.directory) == []

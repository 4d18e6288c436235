# SPDX-License-Identifier: GPL-2.0-or-later
"""Stacks of file systems for the filesystem driver."""

import os
import shlex
import signal
import subprocess
import sys

import pytest

from support.drivers import holding, netfs_util
from support.drivers.netfs_util import Namespace, Watch, driver_words, results

NAS = "nas:/backup"
MOUNT_NFS = """#!/bin/sh
# mount.nfs SOURCE DIRECTORY -o OPTIONS
echo "$@" >>{folder}/mounted
case $(cat {folder}/server) in
refuses) echo "mount.nfs: Connection refused for $1 on $2" >&2; exit 32 ;;
hangs) sleep 1000 ;;
dead)
    {python} {holding} dead_server "$2" >{folder}/ready 2>&1 &
    echo $! >>{folder}/servers
    until grep -q ready {folder}/ready; do sleep 0.05; done ;;
*) exec mount -i -t tmpfs "$1" "$2" ;;
esac
"""


class Stack:
    """A service of several file systems, in a mount namespace."""

    def __init__(self, folder):
        self.folder = str(folder)
        self.directory = f"{self.folder}/mail"
        os.mkdir(self.directory)
        self.host = Namespace("--mount")
        self.host.run("sh", "-ec", "mount -t tmpfs none /run; mkdir /run/zcsmgr")
        self.resources = ""

    def add(self, name, device, directory, fstype, options=""):
        self.resources += (f'{{ type = "filesystem"; name = "{name}"; device = "{device}"; '
                           f'directory = "{directory}"; fstype = "{fstype}"; ' +
                           (f'options = "{options}"; ' if options else "") +
                           "monitor_timeout = 2; }, ")
        with open(f"{self.folder}/conf", "w", encoding="utf-8") as file:
            file.write('services = ( { name = "mail"; nodes = [ "a", "b" ]; '
                       f"stack = ( {self.resources.rstrip(', ')} ); }} );\n")

    def words(self, name, function, *options):
        return driver_words(f"{self.folder}/conf", name, function, *options)

    def outcome(self, name, function, *options):
        (line,) = results(self.host, self.words(name, function, *options))
        return line.get("outcome") or line.get("verdict"), line["text"]

    def children(self, name, function):
        """How many processes that takes."""
        command = shlex.join(self.words(name, function))
        return int(self.host.run("unshare", "--pid", "--fork", "--mount-proc", "sh", "-c",
                                 f"{command} >/dev/null; cat /proc/sys/kernel/ns_last_pid")) - 2

    def findings(self, name, kind="error"):
        lines = results(self.host, self.words(name, "validate"))
        return [line["text"] for line in lines if line["finding"] == kind and
                "not support file system type nfs" not in line["text"]]  # that is the test's host

    def watch(self, name):
        return Watch(self.host, self.words(name, "watch"))

    def mounted(self, directory):
        return self.host.run("findmnt", "-rno", "SOURCE", directory, check=False).split()

    def hold(self, way, path):
        process = self.host.start(sys.executable, netfs_util.IN_NAMESPACE, "hold", way, path,
                                  stdout=subprocess.PIPE, text=True)
        assert process.stdout.readline() == "ready\n"
        return process

    def server(self, state):
        """From now on it refuses, hangs, is dead or works."""
        with open(f"{self.folder}/server", "w", encoding="ascii") as file:
            file.write(state)


@pytest.fixture(name="stack")
def _stack(tmp_path):
    stack = Stack(tmp_path)
    yield stack
    stack.host.close()


@pytest.fixture(name="nas")
def _nas(stack):
    """With a server, and the mount helper that asks it."""
    os.mkdir(f"{stack.folder}/sbin")
    helper = f"{stack.folder}/sbin/mount.nfs"
    with open(helper, "w", encoding="ascii") as file:
        file.write(MOUNT_NFS.format(folder=stack.folder, python=sys.executable,
                                    holding=holding.__file__))
    os.chmod(helper, 0o755)
    stack.host.run("mount", "-t", "overlay", "none", "/usr/sbin", "-o",
                   f"lowerdir={stack.folder}/sbin:/usr/sbin")
    stack.server("works")
    yield stack
    if os.path.exists(f"{stack.folder}/servers"):
        with open(f"{stack.folder}/servers", encoding="ascii") as file:
            for server in file:
                os.kill(int(server), signal.SIGKILL)

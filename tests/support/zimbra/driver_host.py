# SPDX-License-Identifier: GPL-2.0-or-later
"""A host with the quick stand-in for Zimbra, and the zimbra driver on it."""

import os
import shutil
import subprocess

import pytest

from support.drivers.netfs_util import RESOURCE_PROGRAM, Driver, Watch, command, driver_words
from support.lab import cluster
from support.waiting import until

SUITE_UID = 6997
INIT = r"""
mount --make-rprivate /
mount -t proc proc /proc
ip link set lo up
echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
mount -t overlay overlay -o "lowerdir=$PACKAGES/postfix/usr:/usr" /usr
mount -t overlay overlay -o "lowerdir=/etc,upperdir=$1/etc,workdir=$1/etc.work" /etc
mkdir "$1/suite"
mount -t tmpfs -o mode=755 suite "$1/suite"
"$ZIMBRA/mkfs_content" "$1/suite" "$BUILD"
mount -t overlay overlay -o "lowerdir=/opt,upperdir=$1/opt,workdir=$1/opt.work" /opt
mkdir -p /opt/zimbra
mount --move "$1/suite" /opt/zimbra
mount -t tmpfs -o mode=755 tmpfs /run
mkdir /run/lab /run/zcsmgr
echo ready
exec >/dev/null 2>&1
sleep infinity &
wait
"""


class Host:
    """Its first process reaps, and is a bash, since others do not."""

    kinds = ["--net", "--mount", "--pid", "--uts", "--ipc"]

    def __init__(self, folder):
        self.folder = str(folder)
        self.cgroup = os.path.join(cluster.cgroup_root(), f"zcsmgr-test-zimbra-{os.getpid()}")
        self.payload = os.path.join(self.cgroup, "payload")
        os.makedirs(self.payload)
        for name in ("etc", "etc.work", "opt", "opt.work"):
            os.mkdir(os.path.join(self.folder, name))
        self._write_users()
        self.program = shutil.copy(RESOURCE_PROGRAM, self.folder)
        os.symlink(os.path.join(os.path.abspath(cluster.BUILD), "bin", "zimbra-guard"),
                   os.path.join(self.folder, "zimbra-guard"))
        self.holder = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "unshare", *self.kinds, "--fork",
             "--kill-child=KILL", "bash", "-euc", INIT, "init", self.folder],
            stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, text=True, preexec_fn=self._enter,
            env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "PACKAGES": cluster.PACKAGES,
                 "BUILD": os.path.abspath(cluster.BUILD), "ZIMBRA": cluster.QUICK_ZIMBRA})
        assert self.holder.stdout.readline() == "ready\n"
        with open(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children",
                  encoding="ascii") as file:
            self.init = int(file.read())
        self.processes = []

    def _write_users(self):
        """The lab's, whatever the machine calls its own."""
        for name, users in (("passwd", ["zimbra:x:6997:6997::/opt/zimbra:/bin/bash",
                                        "postfix:x:6998:6998::/nonexistent:/bin/false"]),
                            ("group", ["zimbra:x:6997:", "postfix:x:6998:", "postdrop:x:6999:"])):
            ours = {user.split(":")[0] for user in users}
            lines = [line for line in cluster.read(f"/etc/{name}").splitlines()
                     if line.split(":")[0] not in ours]
            cluster.write(f"{self.folder}/etc/{name}", "\n".join(lines + users) + "\n")

    def _enter(self):
        cluster.write_now(os.path.join(self.cgroup, "cgroup.procs"), "0")

    def words(self, *words):
        return [os.path.join(cluster.BUILD, "lab", "enter"), self.cgroup, str(self.init),
                "PATH=/usr/sbin:/usr/bin:/sbin:/bin", *words]

    def run(self, *words, **options):
        return command(*self.words(*words), **options)

    def start(self, *words, **options):
        process = subprocess.Popen(self.words(*words), **options)
        self.processes.append(process)
        return process

    def path(self, name):
        """Of a file of the host, seen from outside."""
        return f"/proc/{self.init}/root{name}"

    def misbehave(self, *names):
        """From now on zmcontrol behaves like that, and in no other way."""
        folder = self.path("/run/lab")
        for name in os.listdir(folder):
            os.unlink(os.path.join(folder, name))
        for name in names:
            cluster.write(f"{folder}/zmcontrol-{name}", "")

    def add_services(self, *names):
        """To those that zmcontrol starts."""
        with open(self.path("/opt/zimbra/conf/services"), "a", encoding="ascii") as file:
            file.writelines(name + "\n" for name in names)

    def pids(self, name=None, below=""):
        """Of all that run on the host, or of a program of that name."""
        return cluster.pids_in(os.path.join(self.cgroup, below), name)

    def suite_pids(self):
        return self.pids("master") + self.pids("zmconfigd") + self.pids("zmcontrol")

    def as_suite(self, script):
        """Starts a shell of the suite's user, which says when it is ready."""
        process = self.start("setpriv", f"--reuid={SUITE_UID}", f"--regid={SUITE_UID}",
                             "--clear-groups", "bash", "-c", script, stdout=subprocess.PIPE,
                             text=True)
        assert process.stdout.readline() == "ready\n"
        return process

    def leave_behind(self, script):
        """A process of the suite's user whose parent has ended, as a server's has."""
        assert self.as_suite(f"({script}) <&- >&- & echo ready").wait() == 0

    def log_in(self, *lines):
        """Becomes the suite's user at a terminal, as administrators do, and types."""
        process = self.start("script", "-qfc", "runuser -l zimbra", "/dev/null", stdin=subprocess.PIPE,
                             stdout=subprocess.PIPE, text=True)
        process.stdin.write("echo rea''dy\n")
        process.stdin.flush()
        while process.stdout.readline().strip() != "ready":
            assert process.poll() is None
        process.stdin.writelines(f"{line}\n" for line in lines)
        process.stdin.flush()
        return process

    def close(self):
        cluster.write_now(os.path.join(self.cgroup, "cgroup.kill"), "1")
        for process in self.processes + [self.holder]:
            process.wait(timeout=20)
            for pipe in (process.stdin, process.stdout):
                if pipe:
                    pipe.close()
        until("everything on the host has ended", lambda: self.pids() == [], 20)
        below = [entry.path for entry in os.scandir(self.cgroup) if entry.is_dir()]
        for directory in below + [self.cgroup]:
            until(f"{directory} is empty", lambda at=directory: self._is_removed(at), 20)

    @staticmethod
    def _is_removed(directory):
        try:
            os.rmdir(directory)
        except OSError:
            return False
        return True


class Suite(Driver):
    """The driver of the suite on a host, with the timeouts of tests."""

    def __init__(self, host, user="zimbra", more="", options="checks = [ \"smtp\" ];"):
        super().__init__(host, os.path.join(host.folder, "zcsmgr.conf"),
                         f'type = "zimbra"; directory = "/opt/zimbra"; user = "{user}";',
                         f"check_interval = 1; {options}")
        if more:
            text = cluster.read(self.config)
            cluster.write(self.config, text.replace("stack = (", f"stack = ( {more},"))

    def words(self, function, *options):
        return driver_words(self.config, self.type, function, "--cgroup", self.namespace.payload, *options,
                            program=self.namespace.program)

    def watch(self):
        return Watch(self.namespace, self.words("watch"))


@pytest.fixture(name="host")
def _host(tmp_path):
    host = Host(tmp_path)
    yield host
    host.close()
    assert not os.path.exists(host.cgroup)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster whose nodes have real apt or dnf, each with an empty database of its own, and the installer and
the packages of tests/zimbra. The running mail service is still the quick stand-in."""

import contextlib
import json
import os
import shlex
import shutil
import stat
import subprocess
from typing import Any, Iterator

from support.lab.cluster import (BUILD, PACKAGES, PROGRAMS, ZIMBRA_INSTALLER, Cluster, read, require_programs,
                                 write)
from support.lab.stage import reset
from support.lab.watched import NAMES
from support.manual import manual
from support.zimbra.release import Package, Publisher

FAKE_TOOLS = os.path.join(PROGRAMS, "fake_tools")
CONFIGURE = read(f"{ZIMBRA_INSTALLER}/configure-lab")
PRIVATE = ("etc/apt", "etc/dpkg", "etc/rpm", "var/lib/apt", "var/lib/dpkg", "var/lib/rpm", "var/cache/apt")
UPDATE = "zcsmgr zimbra-update"
SINGLE = "/srv/single"  # on the first node: the directories of a single server, for comparison
SINGLE_TREES = "/etc /var/lib /var/cache /opt"
PROGRAMS = ("cd /opt/zimbra; find lib common jetty zimlets libexec/tool* -type f -exec md5sum {} + -o -print "
            "| sort")


def write_package_databases(lab: Cluster, node: int) -> None:
    for path in PRIVATE:  # hides the host's directory
        tree, _, below = path.partition("/")
        directory = lab.node_path(node, tree, "upper", below)
        os.makedirs(directory)
        os.setxattr(directory, "trusted.overlay.opaque", b"y")
    etc, var = lab.node_path(node, "etc", "upper"), lab.node_path(node, "var", "upper")
    for name in ("apt.conf.d", "preferences.d"):
        os.mkdir(f"{etc}/apt/{name}")
    for name in ("info", "updates"):
        os.makedirs(f"{var}/lib/dpkg/{name}")
    write(f"{var}/lib/dpkg/status", "")


class PackageCluster(Cluster):
    KIND, LAYERS = "deb", ["zimbra-servers"]  # for slapd
    HOLD, PATCH = "apt-mark hold", "apt-get update && apt-get -y upgrade --with-new-pkgs"

    def up(self, **options: Any) -> None:
        for layer in self.LAYERS:
            require_programs(layer)
        self.publisher = Publisher(self.path("repository"), CONFIGURE, kind=self.KIND,
                                   roles=("zimbra-core", "zimbra-mta", "zimbra-store"))
        self.build = 4000
        self.due: list[str] = []  # the commands that the single server has yet to run
        super().up(**options)

    @property
    def version(self) -> int:
        """Of the last patch or release."""
        return self.publisher.number

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        write_package_databases(self, node)
        etc = self.node_path(node, "etc", "upper")
        hosts = read(f"{etc}/hosts")
        for name in NAMES:
            hosts = hosts.replace(name, f"{name}.got.com {name}")
        write(f"{etc}/hosts", hosts)
        write(f"{etc}/rpm/macros", "%_dbpath /var/lib/rpm\n")  # Debian's default is in the host's /root
        write(f"{etc}/shadow", "root:*:::::::\nzimbra:!:::::::\n", 0o600)  # su needs the entry
        write(f"{etc}/host.conf", "multi on\n")  # Debian's default
        write(f"{etc}/profile.d/zimbra.sh", "PATH=/opt/zimbra/bin:$PATH\n")

        usr = self.node_path(node, "usr")
        shutil.copytree(FAKE_TOOLS, f"{usr}/local/bin")
        os.mkdir(f"{usr}/libexec")
        os.symlink(os.path.join(BUILD, "bin"), f"{usr}/libexec/zcsmgr")
        write(self.node_path(node, "usr-layers"),
              ":".join([usr, *(f"{PACKAGES}/{layer}/usr" for layer in self.LAYERS)]))

    def publish_patch(self, *more: Package) -> str:
        """Also a new version of the system's package `tool`. Returns the version."""
        self.due.append(self.PATCH)
        return self.publisher.patch(Package("tool", str(self.version + 1)), *more)

    def publish_release(self, same_build: bool = False) -> str:
        """Unpacks a release for both nodes, and publishes its packages. Returns the version."""
        self.build += not same_build
        self.due.append("printf '%s\\n' y n y y y | ./install.sh -s")
        return self.publisher.release(self.path("release"), self.build)

    def install(self) -> None:
        """By the manual. The replica already has the mail service, which the installer must not delete."""
        reset(self, home=True)
        self.baseline = self.findings()  # such as the lab's lack of fencing
        self.publish_release()
        self.type(1, f"mkdir -p {SINGLE}/opt; cd /; "
                  f"cp -a --parents etc var/lib/apt var/lib/dpkg var/cache/apt {SINGLE}")
        self.due = ["./install.sh -s"]
        self._on_single_server("true")
        for node, line in manual.steps("installing-zimbra", 4, 6, "manual-setup.md"):
            if line == "./install.sh":
                line = "su - zimbra -c 'zmcontrol stop'; printf '%s\\n' y y n y y y | ./install.sh"
            self.type(node, line.replace("apt-mark hold", self.HOLD))

    def _on_single_server(self, line: str) -> str:
        mounts = f"for tree in {SINGLE_TREES}; do mount --bind {SINGLE}$tree $tree; done"
        due, self.due = self.due, []
        for script in (*dict.fromkeys(due), line):
            output = self.type(1, "unshare --mount --pid --fork --mount-proc bash -ec " +
                               shlex.quote(f"{mounts}; mount -t tmpfs none /run; {script}"))
        return output

    def assert_like_single_server(self, active: int) -> None:
        assert self.type(active, PROGRAMS).splitlines() == self._on_single_server(PROGRAMS).splitlines()

    def findings(self) -> list[dict]:
        return [one for one in json.loads(self.zcsmgr(1, "--json", "check", check=False).stdout)
                if one["finding"] != "ok"]

    def problems(self) -> dict:
        """{(node, object): text}, without what `check` says about any lab. A difference has no node."""
        return {(one.get("node"), one["object"]): one["text"]
                for one in self.findings() if one not in self.baseline}

    def share_settings(self, active: int) -> None:
        for _, line in manual.commands(manual.section("cron-and-logrotate")):
            self.type(active, line)

    def bring_back(self, node: int) -> None:
        self.boot(node)
        self.wait_back(node)
        self.wait_sync()

    def confirm_loss(self, node: int) -> None:
        self.until("the loss is noticed", lambda: self.news(3 - node, "NODE_LOST"))
        self.zcsmgr(3 - node, "confirm-down", NAMES[node - 1], "--yes", "--accept-loss")

    @contextlib.contextmanager
    def stuck(self, node: int, line: str = UPDATE, point: str = "postinst") -> Iterator[Any]:
        """While a package's script waits at that point; see release.py."""
        def hangs() -> bool:
            assert process.poll() is None, process.stdout.read()
            return self.exec(node, "rm", f"/run/lab/{point}-hangs", check=False).returncode == 0

        self.type(node, f"rm -f /run/lab/{point}-hangs; touch /run/lab/{point}-hang")
        with self.typing(node, line) as process:
            self.until("the package's script runs", hangs, 120, 0.2)
            yield process

    @contextlib.contextmanager
    def typing(self, node: int, line: str) -> Iterator["subprocess.Popen[str]"]:
        """Starts a command line as root in the unpacked release, and answers its questions with yes."""
        line = line.replace("zimbra-update", "zimbra-update --yes")  # There is no terminal.
        peer = f"/proc/{self.init_pid(3 - node)}/ns/mnt"
        # A patch on the second node needs no ssh, and its peer may be powered off meanwhile.
        has_ssh = os.path.exists(peer) and (node, line) != (2, f"{UPDATE} --yes")
        with open(peer if has_ssh else os.devnull, "rb") as namespace:
            # Only the outer shell keeps the namespace: a server would keep it alive after a power-off.
            fd = namespace.fileno()
            script = (f"export PEER=/proc/$$/fd/{fd}; cd {self.path('release')} && "
                      f"( {line}\n) {fd}<&- < <(printf 'y\\n%.0s' {{1..20}}); exit")
            arguments = ["bash", "-o", "pipefail", "-c", script]
            process = subprocess.Popen(self.command(node, arguments), stdout=subprocess.PIPE, text=True,
                                       stderr=subprocess.STDOUT, pass_fds=[namespace.fileno()])
        with process:
            try:
                yield process
            finally:
                process.kill()

    def type(self, node: int, line: str, exit_code: int = 0) -> str:
        with self.typing(node, line) as process:
            output = process.communicate(timeout=120)[0]
        assert process.returncode == exit_code, f"{line}\n{output}"
        return output


class RpmCluster(PackageCluster):
    KIND, LAYERS = "rpm", ["dnf", "zimbra-servers"]
    HOLD, PATCH = "dnf versionlock add", "dnf upgrade -y --refresh"

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        dnf = self.node_path(node, "etc", "upper", "dnf")
        write(f"{dnf}/dnf.conf", "[main]\nbest=True\npluginpath=/etc/dnf/code\n")
        write(f"{dnf}/code/versionlock.py",
              read(f"{PACKAGES}/dnf/usr/lib/python3/dist-packages/dnf-plugins/versionlock.py"))
        write(f"{dnf}/vars/releasever", "9\n")
        shutil.copytree(f"{PACKAGES}/dnf/etc/dnf/plugins", f"{dnf}/plugins")
        os.mkdir(self.node_path(node, "usr", "bin"))
        os.mknod(self.node_path(node, "usr", "bin", "dpkg-query"), stat.S_IFCHR)  # overlayfs hides the name

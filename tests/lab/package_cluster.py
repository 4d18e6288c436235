# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster whose nodes have real apt and dpkg, each with an empty database of its own, and a local
repository of dummy packages. These have the names and dependencies of Zimbra's, and their scripts
ignore errors as Zimbra's do. The running mail service is still that of mail/."""

import contextlib
import os
import shutil
import subprocess
import tempfile
from typing import Any, Iterator

from cluster import BUILD, HERE, PACKAGES, Cluster, require_programs, run, write

STAND_INS = os.path.join(HERE, "packages")
PRIVATE = ("etc/apt", "etc/dpkg", "etc/rpm", "var/lib/apt", "var/lib/dpkg", "var/lib/rpm", "var/cache/apt")

CORE_POSTINST = """
cp /opt/zimbra/conf/zmlogrotate /etc/logrotate.d/zimbra
cp /opt/zimbra/libexec/zimbra /etc/init.d/zimbra
update-rc.d -f zimbra remove
update-rc.d zimbra defaults
"""
PATCH_POSTINST = """
if [ -e /run/lab/postinst-hang ]; then touch /run/lab/postinst-hangs; sleep 600; fi
cp /opt/zimbra/lib/patches/patch-level /opt/zimbra/lib/patch-level
su - zimbra -c 'zmcontrol status' || [ ! -e /run/lab/postinst-needs-zimbra ]
"""
INIT_SCRIPT = """#!/bin/sh
### BEGIN INIT INFO
# Provides: zimbra
# Required-Start:
# Required-Stop:
# Default-Start: 2 3 4 5
# Default-Stop: 0 1 6
### END INIT INFO
"""


def build_deb(directory: str, name: str, version: str, files: dict[str, str], depends: str = "",
              postinst: str = "") -> None:
    os.makedirs(directory, exist_ok=True)
    with tempfile.TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        write(f"{root}/DEBIAN/control",
              f"Package: {name}\nVersion: {version}\nArchitecture: all\nDepends: {depends}\n"
              "Maintainer: Nobody <nobody@example.com>\nDescription: a dummy\n")
        if postinst:
            write(f"{root}/DEBIAN/postinst", f"#!/bin/sh{postinst}", 0o755)
        for path, text in files.items():
            write(root + path, text, 0o755 if text.startswith("#!") else 0o644)
        run(["dpkg-deb", "-Znone", "--build", root, f"{directory}/{name}_{version}_all.deb"])


class PackageCluster(Cluster):
    def up(self, **options: Any) -> None:
        require_programs("zimbra-servers")  # for slapd
        self.version = 0  # of the last patch or release
        super().up(**options)

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        for path in PRIVATE:  # hides the host's directory
            tree, _, below = path.partition("/")
            directory = self.node_path(node, tree, "upper", below)
            os.makedirs(directory)
            os.setxattr(directory, "trusted.overlay.opaque", b"y")
        etc, var = self.node_path(node, "etc", "upper"), self.node_path(node, "var", "upper")
        for name in ("apt.conf.d", "preferences.d"):
            os.mkdir(f"{etc}/apt/{name}")
        for name in ("info", "updates"):
            os.makedirs(f"{var}/lib/dpkg/{name}")
        write(f"{var}/lib/dpkg/status", "")
        write(f"{etc}/apt/sources.list", f"deb [trusted=yes] file:{self.path('repository')} ./\n")
        write(f"{etc}/rpm/macros", "%_dbpath /var/lib/rpm\n")  # Debian's default is in the host's /root
        write(f"{etc}/shadow", "root:*:::::::\nzimbra:!:::::::\n", 0o600)  # su needs the entry
        write(f"{etc}/host.conf", "multi on\n")  # Debian's default
        write(f"{etc}/profile.d/zimbra.sh", "PATH=/opt/zimbra/bin:$PATH\n")

        usr = self.node_path(node, "usr")
        shutil.copytree(STAND_INS, f"{usr}/local/bin", ignore=shutil.ignore_patterns("install.sh"))
        os.mkdir(f"{usr}/libexec")
        os.symlink(os.path.join(BUILD, "bin"), f"{usr}/libexec/zcsmgr")
        write(self.node_path(node, "usr-layers"), f"{usr}:{PACKAGES}/zimbra-servers/usr")

    def publish_patch(self) -> str:
        """Also a new version of the system's package `tool`. Returns the version."""
        self.version += 1
        version, repository = str(self.version), self.path("repository")
        zimlet = f"zimbra-zimlet-{version}"  # a patch may bring new packages
        build_deb(repository, "tool", version, {})
        build_deb(repository, zimlet, version, {f"/opt/zimbra/zimlets/{zimlet}": ""})
        build_deb(repository, "zimbra-dnscache", version, {})  # which nobody installs
        build_deb(repository, "zimbra-openssl", version, {"/opt/zimbra/common/lib/libssl": version})
        build_deb(repository, "zimbra-core-components", version, {}, "zimbra-openssl")
        build_deb(repository, "zimbra-patch", version, {"/opt/zimbra/lib/patches/patch-level": version},
                  f"zimbra-core, zimbra-openssl (>= {version}), {zimlet}", PATCH_POSTINST)
        write(f"{repository}/Packages", run(["dpkg-scanpackages", "-m", "."], cwd=repository).stdout)
        return version

    def publish_release(self) -> str:
        """Unpacks a release for both nodes, and publishes its packages. Returns the version."""
        version, packages = self.publish_patch(), self.path("release", "packages")
        shutil.rmtree(self.path("release"), ignore_errors=True)
        job = f"*/10 * * * * /opt/zimbra/libexec/zmqueuelog {version}"
        build_deb(packages, "zimbra-core", version, {
            "/etc/sudoers.d/02_zimbra-core": f"%zimbra ALL=NOPASSWD:/opt/zimbra/libexec/tool{version}\n",
            "/opt/zimbra/conf/crontab": f"# ZIMBRASTART\nSHELL=/bin/bash\n{job}\n# ZIMBRAEND\n",
            "/opt/zimbra/conf/zmlogrotate": "/var/log/zimbra.log {\n    create 0644 USER GROUP\n}\n",
            "/opt/zimbra/libexec/zimbra": INIT_SCRIPT,
            "/opt/zimbra/libexec/zmqueuelog": "#!/bin/sh\necho the job ran\n",
        }, "zimbra-core-components", CORE_POSTINST)
        build_deb(packages, "zimbra-store", version, {"/opt/zimbra/jetty/webapps/service/version": version},
                  "zimbra-core")
        shutil.copy(os.path.join(STAND_INS, "install.sh"), self.path("release"))
        return version

    @contextlib.contextmanager
    def typing(self, node: int, line: str) -> Iterator["subprocess.Popen[str]"]:
        """Starts a command line as root in the unpacked release, and answers its question with yes."""
        # Only for ssh: a server that inherited the namespace would keep it alive after a power-off.
        uses_ssh = "ssh" in line or "zimbra-update ." in line
        line = line.replace("zimbra-update", "zimbra-update --yes")  # There is no terminal.
        with open(f"/proc/{self.init_pid(2)}/ns/mnt" if uses_ssh else os.devnull, "rb") as namespace:
            script = (f"export BRAAVOS=/proc/$$/fd/{namespace.fileno()}; "
                      f"cd {self.path('release')} && {{ {line}\n}} <<<y")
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

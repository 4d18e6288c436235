# SPDX-License-Identifier: GPL-2.0-or-later
"""A lab whose nodes run a real systemd, with Debian's Corosync, Postfix, Dovecot and PostgreSQL.

It is the recommended installation: two Corosync links, fence agents, a quorum device and a watchdog. The
services and all times are read from conf/, and prepared by the commands of docs/examples.md. The network, the
quorum server, the BMCs and the stand-ins for DRBD and the watchdog are those of every lab. See systemd_layer
and node_systemd."""

import glob
import os
import re
from typing import Any

from support.lab import qnetd, shipped
from support.lab.cluster import BUILD, PROGRAMS, RESOURCES, VIP_FILES, Cluster, read, run, write
from support.lab.watched import NAMES, VIP
from support.vm.examples import Example
from support.waiting import LabError

CONFIG = "/etc/zcsmgr/zcsmgr.conf"
DISK_MB = 160
INSTALL_S = 900  # for dpkg on a busy host
MAIL = Example(0, "mail", "Postfix and Dovecot", RESOURCES["mail"][1])
DATABASE = Example(1, "postgresql", "PostgreSQL", RESOURCES["postgresql"][1])
MAIL.address, DATABASE.address = VIP, VIP_FILES  # which the audit looks for
PASSWORD = "secret"
POSTFIX, DOVECOT, POSTGRESQL = "postfix@-.service", "dovecot.service", "postgresql@15-main.service"
UNITS = (POSTFIX, DOVECOT, POSTGRESQL)

# Tells the lab that systemd accepts commands, and waits for the watchdog that the lab then provides.
BOOTED = """[Unit]
After=dbus.service
Before=zcsmgr.service
[Service]
Type=oneshot
ExecStart=touch {}
ExecStart=sh -c 'until mountpoint -q /dev/watchdog; do sleep 0.1; done'
TimeoutStartSec=30
"""


def example_file(name: str) -> str:
    return (shipped.CONF / name).read_text(encoding="utf-8")


def is_debian_12() -> bool:
    """The examples name the units and directories of that release."""
    return "VERSION_CODENAME=bookworm" in read("/etc/os-release", "")


class SystemdCluster(Cluster):
    PAUSE = 4  # each step takes seconds here
    INSTALLATION = shipped.RECOMMENDED

    def up(self) -> None:
        if not is_debian_12():
            raise LabError("nodes with systemd need Debian 12 on this host")
        super().up(**self.INSTALLATION, systemd=True)

    def shell(self, node: int, script: str, timeout: int = 120) -> str:
        return self.exec(node, "bash", "-ec", script, timeout=timeout).stdout

    def upgrade(self, node: int, *packages: str) -> None:
        """Installs the same versions again. dpkg does that as an upgrade, with all maintainer scripts."""
        files = [glob.glob(self.path("layer", "archives", f"{name}_*.deb"))[0] for name in packages]
        self.exec(node, "DEBIAN_FRONTEND=noninteractive", "dpkg", "--install", *files, timeout=INSTALL_S)

    def shut_down(self, node: int, target: str = "poweroff.target") -> None:
        """In a pid namespace, the reboot(2) at the end of any shutdown ends process 1."""
        self.exec(node, "systemctl", "--no-block", "start", target)
        self.until(f"{NAMES[node - 1]} has shut down", lambda: not self.is_on(node), 120)
        self.crash(node)  # what the kernel has left of it

    def reboot(self, node: int) -> None:
        self.shut_down(node, "reboot.target")
        self.boot(node)

    def facts(self, node: int) -> dict[str, Any]:
        """Packages and hooks do start Postfix on a standby. Without disk and VIP that is no violation."""
        return {**super().facts(node), "mail": False}

    def zcsmgr_conf(self) -> str:
        """The services and settings as they are shipped, with the lab's fence devices."""
        services = []
        for example in (MAIL, DATABASE):
            text = example_file(f"zcsmgr-{example.name}.conf")
            services.append(example.adapted(re.search(r"^services = \(\n(.*?)\n\);$", text, re.M | re.S)[1]))
        settings = text.rpartition("\n);\n")[2]  # they follow the fence devices
        devices = [device for node in self.nodes for device in self.fence_devices(node)]
        return ("services = (\n" + ",\n".join(services) + "\n);\nfencing = (\n" + ",\n".join(devices) +
                " );\n" + settings)

    def corosync_conf(self) -> str:
        """As it is shipped, with the lab's addresses and mount point."""
        text = example_file("corosync.conf")
        for theirs, own in (("addr: 172.17.18.19", "addr: 10.77.1."), ("addr: 192.168.10.", "addr: 10.77.2."),
                            ("host: 172.17.18.9", f"host: {qnetd.ADDRESS}"), ("/opt/zimbra", MAIL.directory)):
            if theirs not in text:
                raise LabError(f"conf/corosync.conf no longer has '{theirs}'; adapt corosync_conf()")
            text = text.replace(theirs, own)
        return text

    def _build(self, boot: bool) -> None:
        commands = "".join(example.commands("both nodes") for example in (MAIL, DATABASE))
        run([os.path.join(PROGRAMS, "systemd_layer"), self.path("layer"), BUILD,
             commands.replace("disable --now", "disable") +  # nothing runs in the layer
             "corosync-keygen\n"
             f"echo anna:{PASSWORD} | chpasswd; mkdir -p {MAIL.directory}"],
            timeout=INSTALL_S, preexec_fn=self.enter_cgroup("outside"))
        super()._build(boot)
        for node in self.nodes:
            self.shell(node, "".join(f"drbdadm up {name}\n" for name in self.resources))
        for example in (MAIL, DATABASE):
            self.until(f"DRBD connects {example.name}", lambda name=example.name: self._is_connected(name))
            self.shell(1, example.commands("one node"), INSTALL_S)
        self._enable_zcsmgr()

    def _enable_zcsmgr(self) -> None:
        for node in self.nodes:
            self.shell(node, "systemctl enable --now zcsmgr")

    def _is_connected(self, resource: str) -> bool:
        return "peer-disk:UpToDate" in self.exec(1, "drbdsetup", "events2", "--now", resource).stdout

    def _make_disk(self, resource: str) -> None:
        first, second = (self.node_path(node, "disk", resource) for node in self.nodes)
        for path in (first, second):
            write(path + ".img", "")
        os.truncate(first + ".img", DISK_MB * 1024 * 1024)
        run(["mkfs.ext4", "-q", "-F", "-b", "4096", "-E", "lazy_itable_init=0", first + ".img"])
        run(["cp", "--sparse=always", first + ".img", second + ".img"])
        for path in (first, second):
            self._make_metadata(path)

    def _write_node(self, node: int) -> None:
        run(["cp", "-a", self.path("layer", "upper"), self.node_path(node, "upper")])
        files = {
            "hostname": NAMES[node - 1] + "\n",
            "machine-id": f"{node:032x}\n",
            "hosts": "127.0.0.1 localhost\n172.17.18.10 client\n" +
                     "".join(f"172.17.18.19{n} {NAMES[n - 1]}\n" for n in self.nodes),
            "corosync/corosync.conf": self.corosync_conf(),
            "drbd.d/global_common.conf": "",
            **{f"drbd.d/{name}.res": self.drbd_res(name) for name in self.resources},
            "systemd/system/lab-booted.service": BOOTED.format(self.node_path(node, "up")),
            "systemd/system/multi-user.target.d/lab.conf": "[Unit]\nWants=lab-booted.service\n",
        }
        for name, text in files.items():
            write(self.node_path(node, "upper", "etc", name), text)
        write(self.node_path(node, "upper" + CONFIG), self.zcsmgr_conf(), 0o600)

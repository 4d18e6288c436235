# SPDX-License-Identifier: GPL-2.0-or-later
"""Three hosts for tests/acceptance, with systemd, sshd, apt, Corosync and zcsmgr, and no configuration.

The first two have the volume group vg0 (lvm_on_loops), DRBD's stand-in, a BMC and a watchdog. The third is
for Zimbra's other roles. A subclass provides the Zimbra; site_hosts.py does that with the stand-in."""

import glob
import json
import os
import pathlib
import shutil
import subprocess
from typing import Any, Sequence

from support.lab import qnetd
from support.lab.cluster import BUILD, PACKAGES, PROGRAMS, SOURCE, Cluster, require_programs, run, write
from support.lab.systemd_cluster import BOOTED, INSTALL_S, SystemdCluster
from support.lab.watched import NAMES, VIP
from support.zimbra.description import SERVER_NAME

HOSTS = FIRST, SECOND, THIRD = 1, 2, 3
THIRD_ADDRESS = f"172.17.18.19{THIRD}"
LVM_TOOLS = ("vgchange", "lvcreate", "lvextend", "lvremove", "lvs", "vgs", "lvmconfig", "dmsetup")
# The hosts reach no mirror.
BASE_LAYER = """
rm -rf /root/.ssh /etc/ssh/* /etc/apt/sources.list* /var/lib/apt/lists/* /opt/zimbra* /usr/libexec/zcsmgr
rm -f /etc/corosync/authkey /root/.{bashrc,bash_profile,profile}
mkdir -p /root/.ssh /etc/apt/sources.list.d
touch /etc/fstab
for name in zimbra postfix; do ! id $name 2>/dev/null || userdel $name; done
cp /usr/share/openssh/sshd_config /etc/ssh
echo KexAlgorithms curve25519-sha256 >>/etc/ssh/sshd_config # The default takes a third of a second.
for key in /etc/ssh/ssh_host_ed25519_key /root/.ssh/id_ed25519; do ssh-keygen -t ed25519 -N '' -f $key; done
cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
echo "* $(</etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts
systemctl add-wants multi-user.target ssh.service
systemctl mask user@.service packagekit.service # Each login and each apt would start them.
"""
# What a kernel of the host's own would have. /proc/sys/net belongs to its network namespace.
BOOT = """cat /proc/sys/kernel/random/uuid >/run/lab/boot_id
mount --bind /run/lab/boot_id /proc/sys/kernel/random/boot_id
mount --bind /proc/sys/net /proc/sys/net
"""
BMC_PASSWORD = "lab-bmc-password"
POWER = f"""#!/bin/sh
printf '%s\\n' "action=$1" "plug=$2" ip={{}} password={BMC_PASSWORD} | {PROGRAMS}/fence_lab
"""
MODULE_TOOLS = {"modprobe": '[ "$*" = drbd ]', "modinfo": "cat /sys/module/drbd/version"}


class BareHosts(SystemdCluster):
    services, resources = ["zimbra"], ["optzimbra"]
    DEBIAN_PACKAGES: Sequence[str] = ()  # for all hosts
    LAYER = ""  # commands that prepare all hosts, before their first boot
    THIRD_NAMES = f"{NAMES[THIRD - 1]}.got.com {NAMES[THIRD - 1]}"  # in /etc/hosts
    VOLUME_MB = 300  # of the first host's /opt/zimbra
    MAILBOX, PASSWORD = "ann@got.com", "secret"

    @property
    def releases(self) -> tuple[str, str]:
        """The directories of the installed release and of a newer one."""
        return self.path("release"), self.path("next-release")

    def install_zimbra(self) -> None:
        """Leaves Zimbra running on the third host, and as SERVER_NAME on the first, with the account MAILBOX.
        Meanwhile the first host has Zimbra's name, the VIP, and an empty volume on /opt/zimbra."""
        raise NotImplementedError

    def boot_script(self, host: int) -> str:
        """Runs at each boot, before systemd."""
        return BOOT + ("" if host == THIRD else "vgchange\n")

    def acceptance_command(self, *options: str) -> list[str]:
        fencing = [f"--fence={name}=fence_lab,ip={self.path('bmc.sock')},plug={name}" for name in NAMES[:2]]
        return self.client_command(
            f"{SOURCE}/tests/acceptance", *NAMES[:2], "--release", self.releases[0],
            "--upgrade", self.releases[1], "--third-host", NAMES[THIRD - 1], "--mailbox", self.MAILBOX,
            "--password-file", self.path("password"), "--ssh-config", self.path("ssh-config"),
            "--directory", self.path("acceptance"), "--rate", "0.5", "--json", "--yes", *options, "--",
            "--address", f"{VIP}/24", "--link", "10.77.2.0/24", "--volume-group", "vg0",
            "--qdevice", qnetd.ADDRESS, *fencing, "--password-file", self.path("bmc.sock.password"))

    def accept(self, *options: str, code: int = 0) -> dict[str, Any]:
        """Runs or continues tests/acceptance in the clients' network. Returns the results of its steps."""
        result = subprocess.run(self.acceptance_command(*options), stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, preexec_fn=self.enter_cgroup("outside"))
        assert result.returncode == code, result.stdout
        return json.loads(result.stdout)["steps"]

    def root_path(self, host: int, path: str) -> pathlib.Path:
        """A file of a host that has not booted yet."""
        file = pathlib.Path(self.node_path(host, "upper") + path)
        file.parent.mkdir(parents=True, exist_ok=True)
        return file

    def _install_zcsmgr(self, host: int) -> None:
        """What the package has, beyond the daemon that systemd_layer installs."""
        patterns = (f"{BUILD}/init/*.service", f"{SOURCE}/init/*.service", f"{SOURCE}/init/*.timer")
        for unit in (unit for pattern in patterns for unit in glob.glob(pattern)):
            shutil.copy(unit, self.root_path(host, f"/etc/systemd/system/{os.path.basename(unit)}"))
        for helper in (*glob.glob(f"{BUILD}/bin/zimbra-*"), *glob.glob(f"{SOURCE}/zcsmgr/helpers/restore/*")):
            self.root_path(host, f"/usr/libexec/zcsmgr/{os.path.basename(helper)}").symlink_to(helper)
        shutil.copy(f"{SOURCE}/conf/backup", self.root_path(host, "/usr/share/doc/zcsmgr/examples/backup"))
        run(["cp", "-a", f"{PACKAGES}/systemd-container/usr", self.node_path(host, "upper")])

    def _install_storage(self, host: int) -> None:
        os.makedirs(self.path("volumes", str(host)))
        self.root_path(host, "/etc/lvm/vg0").symlink_to(self.path("volumes", str(host)))
        for tool in LVM_TOOLS:
            self.root_path(host, f"/usr/local/sbin/{tool}").symlink_to(f"{PROGRAMS}/lvm_on_loops")
        for tool, script in MODULE_TOOLS.items():
            write(self.root_path(host, f"/usr/local/sbin/{tool}"), f"#!/bin/sh\n{script}\n", 0o755)
        os.makedirs(self.node_path(host, "disk"))

    def _write_node(self, node: int) -> None:
        os.makedirs(self.node_path(node))
        run(["cp", "-a", self.path("layer", "upper"), self.node_path(node, "upper")])
        files = {
            "hostname": NAMES[node - 1] + "\n",
            "machine-id": f"{node:032x}\n",
            "hosts": f"127.0.0.1 localhost\n{VIP} {SERVER_NAME} {SERVER_NAME.partition('.')[0]}\n"
                     f"{THIRD_ADDRESS} {self.THIRD_NAMES}\n" +
                     "".join(f"172.17.18.19{n} {NAMES[n - 1]}\n" for n in self.nodes),
            "drbd.d/global_common.conf": "",
            "systemd/system/lab-booted.service": BOOTED.format(self.node_path(node, "up")),
            "systemd/system/multi-user.target.d/lab.conf": "[Unit]\nWants=lab-booted.service\n",
        }
        for name, text in files.items():
            write(self.root_path(node, f"/etc/{name}"), text)
        write(self.node_path(node, "rtc"), "")
        write(self.node_path(node, "boot.local"), self.boot_script(node))
        if node == THIRD:
            for unit in ("corosync", "corosync-qdevice"):
                self.root_path(node, f"/etc/systemd/system/{unit}.service").symlink_to("/dev/null")
        else:
            self._install_zcsmgr(node)
            self._install_storage(node)

    def _write_client(self) -> None:
        keys = self.path("layer", "upper", "root", ".ssh")
        write(self.path("password"), self.PASSWORD + "\n", 0o600)
        write(self.path("ssh-config"),
              f"IdentityFile {keys}/id_ed25519\nUserKnownHostsFile {keys}/known_hosts\n" +
              "".join(f"Host {NAMES[n - 1]}\nHostName 172.17.18.19{n}\n" for n in HOSTS))
        write(self.path("bmc.sock.password"), BMC_PASSWORD, 0o600)
        write(self.path("power"), POWER.format(self.path("bmc.sock")), 0o755)

    def _make_disk(self, resource: str) -> None:
        """`zcsmgr setup` makes it."""

    def _make_single_server(self) -> None:
        self.shell(FIRST, f"""
            lvcreate --size {self.VOLUME_MB}M --name opt vg0; mkfs.ext4 -q -b 4096 /dev/vg0/opt
            echo '/dev/vg0/opt /opt/zimbra ext4 noatime 0 2' >>/etc/fstab
            mkdir -p /opt/zimbra; mount /opt/zimbra
            ip address flush dev eth0
            ip address add {VIP}/24 dev eth0; ip address add 172.17.18.19{FIRST}/24 dev eth0
            ip route add default via 172.17.18.10
            hostname {SERVER_NAME.partition('.')[0]}""")
        self.install_zimbra()
        self.shell(FIRST, f"hostname {NAMES[FIRST - 1]}")

    def _build(self, boot: bool) -> None:
        require_programs("systemd-container")
        self.options["resources"] = self.resources
        self.save_options()  # The BMCs boot the hosts too.
        run([os.path.join(PROGRAMS, "systemd_layer"), self.path("layer"), BUILD, BASE_LAYER + self.LAYER,
             "openssh-server", *self.DEBIAN_PACKAGES],
            timeout=INSTALL_S, preexec_fn=self.enter_cgroup("outside"))
        self._write_client()
        self._write_node(THIRD)
        Cluster._build(self, boot)
        self.boot(THIRD)
        self._make_single_server()

    def down(self) -> None:
        """A device that is still in use goes with its last user."""
        for file in glob.glob(self.path("volumes", "*", "*")):
            listing = run(["losetup", "--noheadings", "--output", "NAME", "--associated", file]).stdout
            for device in listing.split():
                run(["losetup", "--detach", device], check=False)
        super().down()

# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair that was made by hand: the recommended installation with systemd and sshd, and Zimbra's stand-in,
installed from the packages of tests/zimbra. Its methods change what an administrator changes without zcsmgr:
the network, the quorum host, the BMCs, DRBD's module and the OS release."""

import os
import re
import shutil

import pexpect

from support.lab import qnetd
from support.lab.cluster import BUILD, PACKAGES, PROGRAMS, QUICK_ZIMBRA, Cluster, run, write
from support.lab.systemd_cluster import INSTALL_S, MAIL, SystemdCluster
from support.lab.watched import NAMES, VIP
from support.manual import manual
from support.zimbra.description import POSTDROP_ID, POSTFIX_ID, SERVER_NAME, ZIMBRA_GROUPS, ZIMBRA_ID
from support.zimbra.package_cluster import CONFIGURE, FAKE_TOOLS
from support.zimbra.release import Package, Publisher

SERVERS = ("postfix", "slapd", "openssh-server")
# The nodes get an empty package database, so that apt sees only the packages of the test.
LAYER = f"""
systemctl disable postfix slapd
corosync-keygen
groupmod -g {POSTFIX_ID} postfix; groupmod -g {POSTDROP_ID} postdrop; usermod -u {POSTFIX_ID} postfix
groupadd -g {ZIMBRA_ID} zimbra
useradd -M -u {ZIMBRA_ID} -g zimbra -G {",".join(ZIMBRA_GROUPS)} -d /opt/zimbra -s /bin/bash zimbra
echo 'PATH=/opt/zimbra/bin:$PATH' >/etc/profile.d/zimbra.sh
rm -rf /root/.ssh /etc/ssh/* /etc/apt /var/lib/apt /var/lib/dpkg /opt/zimbra /usr/libexec/zcsmgr
mkdir -p /root/.ssh /opt/zimbra
mkdir -p /etc/apt/{{apt.conf,preferences}}.d /var/lib/apt /var/lib/dpkg/{{info,updates}}
touch /var/lib/dpkg/status
ln -s {BUILD}/bin /usr/libexec/zcsmgr
cp /usr/share/openssh/sshd_config /etc/ssh
for key in /etc/ssh/ssh_host_ed25519_key /root/.ssh/id_ed25519; do ssh-keygen -t ed25519 -N '' -f $key; done
cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
echo "* $(</etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts
systemctl add-wants multi-user.target ssh.service
"""
DEVICE_SECTION = r"\tdevice \{.*?\n\t\}\n"  # of corosync.conf
QUESTION = r"\[(y/N|Y/n|Y|N|need to type 'yes' to confirm)\]:? $"


def converse(command: list[str], timeout: int = 300) -> tuple[int, str]:
    """Runs a command at a terminal, and agrees to all but a deletion. Returns its exit code and output."""
    output = ""
    with pexpect.spawn(command[0], command[1:], timeout=timeout, encoding="utf-8") as child:
        while (event := child.expect([QUESTION, pexpect.EOF, pexpect.TIMEOUT])) == 0:
            output += child.before + child.after
            child.sendline("no" if "delete" in output.splitlines()[-1] else "yes")
        output += child.before
        assert event == 1, f"not ended within {timeout} s:\n{output}"
        return child.wait(), output.replace("\r\n", "\n")


class YearsCluster(SystemdCluster):
    services, resources = ["zimbra"], ["optzimbra"]
    MAIL_TIMEOUT = 10  # A longer stall counts as an interruption.
    MAIL_OPTIONS = ("--to", SERVER_NAME)

    facts = Cluster.facts
    _make_disk = Cluster._make_disk

    def type(self, node: int, line: str, exit_code: int = 0) -> str:
        """Types a line into a shell with job control, in the unpacked release."""
        shell = ["TERM=dumb", "PAGER=cat", "setsid", "--ctty", "--wait", "bash", "-mc"]
        code, output = converse(self.command(node, [*shell, f"cd {self.path('release')}\n{line}\nexit"]))
        print(f"{NAMES[node - 1]}# {line}\n{output}", flush=True)
        if line in ("reboot", "poweroff"):  # The shutdown may end the shell first.
            self.wait_reset(node, 120)
            if line == "reboot":
                self.switch_on(node)
        else:
            assert code == exit_code, f"{line}\n{output}"
        return output

    def edit(self, node: int, path: str, pattern: str, replacement: str) -> None:
        text, count = re.subn(pattern, replacement, self.shell(node, f"cat {path}"), flags=re.S)
        assert count, f"{path} lacks {pattern}"
        self.put(node, path, text)

    def client_command(self, *arguments: str) -> list[str]:
        """The clients have a hosts file in place of the DNS."""
        return super().client_command("unshare", "--mount", "sh", "-ec",
                                      'mount --bind "$0" /etc/hosts; exec "$@"', self.path("dns"), *arguments)

    def set_a_record(self, address: str) -> None:
        write(self.path("dns"), f"127.0.0.1 localhost {os.uname().nodename}\n{address} {SERVER_NAME}\n")

    def set_bmc_password(self, password: str) -> None:
        write(self.path("bmc.sock.password"), password)

    def set_addresses(self, node: int, addresses: dict[str, str]) -> None:
        """By interface, for now and for each boot."""
        script = self.node_path(node, "boot.local")
        write(script, "".join(f"ip -4 address flush dev {name}; ip address add {address}/24 dev {name}\n"
                              for name, address in addresses.items()) +
              "ip route replace default via 172.17.18.10\n")
        self.exec(node, "sh", "-e", script)

    def add_quorum_host(self, address: str) -> None:
        self.add_machine("new", "vote", f"{address}/24")
        os.mkdir(self.path("new"))
        self.new_qnetd = self._start_outside("new-qnetd", [
            "nsenter", f"--net=/proc/{self.holder('new')}/ns/net", *qnetd.server(PACKAGES, self.path("new"))])

    def remove_old_quorum_host(self) -> None:
        """From now on, start_qnetd() and stop_qnetd() mean the new host."""
        self.stop_qnetd()
        self.qnetd = self.new_qnetd
        os.replace(self.path("new.pid"), self.path("arbiter.pid"))

    def install_drbd_9(self, node: int) -> None:
        """The next boot loads it, and it finds no valid metadata; see standin_metadata.c."""
        write(self.node_path(node, "drbd-version"), "9.2.16")
        os.rename(self.node_path(node, "disk", "optzimbra.md"), self.node_path(node, "disk", "optzimbra.v08"))

    def publish_build(self, release: int) -> None:
        """Unpacks the build of one and the same Zimbra for that release of Debian."""
        publisher = Publisher(self.path(f"repository{release}"), CONFIGURE,
                              roles=("zimbra-core", "zimbra-mta", "zimbra-store"),
                              platform=f"DEBIAN{release}_64")
        publisher.publish(Package("perl", str(release)))
        publisher.release(self.path("release"), 4000 + release)

    def install_os(self, node: int, release: int) -> None:
        self.shell(node, f"apt-get install -y {self.path(f'repository{release}')}/perl_{release}_all.deb")
        self.edit(node, "/etc/os-release", r'VERSION_ID="\d+"', f'VERSION_ID="{release}"')

    def zimbra_resource(self) -> str:
        return '{ type = "zimbra"; directory = "/opt/zimbra"; user = "zimbra"; checks = [ "smtp" ]; }'

    def zcsmgr_conf(self) -> str:
        """With the default timeouts."""
        text = re.sub(r"\s+start_timeout = \d+; stop_timeout = \d+;", "", Cluster.zcsmgr_conf(self))
        return text.replace("plug =", 'password = "first"; plug =')

    def corosync_conf(self) -> str:
        return super().corosync_conf().replace(MAIL.directory, "/opt/zimbra")

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        write(self.node_path(node, "rtc"), "")
        write(self.node_path(node, "upper", "etc", "hosts"),
              f"127.0.0.1 localhost\n{VIP} {SERVER_NAME} zcs-ha\n" +
              "".join(f"172.17.18.19{n} {NAMES[n - 1]}.got.com {NAMES[n - 1]}\n" for n in self.nodes))
        shutil.copy(f"{FAKE_TOOLS}/crontab", self.node_path(node, "upper", "usr", "local", "sbin"))

    def _build(self, boot: bool) -> None:
        self.options["resources"] = self.resources
        self.save_options()  # The BMCs boot the nodes too.
        self.set_a_record(VIP)
        self.set_bmc_password("first")
        run([os.path.join(PROGRAMS, "systemd_layer"), self.path("layer"), BUILD, LAYER, *SERVERS],
            timeout=INSTALL_S, preexec_fn=self.enter_cgroup("outside"))
        Cluster._build(self, boot)
        self._enable_zcsmgr()

    def install_zimbra(self) -> None:
        """By the manual, over the mail service that the replica has already."""
        self.publish_build(12)
        for node in self.nodes:
            self.install_os(node, 12)
        self.wait_active(1, seconds=120)
        self.zcsmgr(1, "stop", "zimbra")
        for node, line in manual.steps("installing-zimbra", 4, 6, "manual-setup.md"):
            if line == "./install.sh":
                self.shell(node, f"cp {QUICK_ZIMBRA}/zmldapctl /opt/zimbra/libexec\n"
                                 "sed -i '1i ldap' /opt/zimbra/conf/services")
            self.type(node, line)
        self.type(1, "zcsmgr check")

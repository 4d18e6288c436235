# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines of setup_hosts.py as distributions install them, and a third one for the quorum device.

sshd, sudo, ufw and firewalld are Debian's, laid over /usr. sshd has its defaults, so root cannot log in with
a password. Root on the first machine has a key for the user admin, who may use sudo."""

import subprocess

import pexpect

from support.lab.cluster import PACKAGES, require_programs
from support.setup.setup_hosts import Hosts, Machine
from support.waiting import until

STOCK = f"{PACKAGES}/stock-server"
SUDO_PASSWORD = "s3 'crët$"
QUORUM = "172.17.18.9"
INSTALL = f"""
    mkdir $own/usr $own/usr-work
    mount -t overlay -o lowerdir={STOCK}/usr:/usr,upperdir=$own/usr,workdir=$own/usr-work none /usr
    chmod u+s /usr/bin/sudo; rm -rf /etc/ssh /etc/sudoers.d; cp -r {STOCK}/etc/. /etc
    cp /usr/share/openssh/sshd_config /etc/ssh
    ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
    sed -i -E '/^(admin|sshd):/d' /etc/passwd /etc/shadow /etc/group /etc/gshadow
    sed -i 's|^root:.*|root:x:0:0::/run/root:/bin/sh|' /etc/passwd
    printf 'admin:x:6000:6000::/run/admin:/bin/sh\\nsshd:x:6001:6001::/run/sshd:/bin/false\\n' >>/etc/passwd
    echo 'admin:*:19000::::::' >>/etc/shadow; chmod 755 /run
    mkdir -p /run/sshd /run/lock /run/root/.ssh /run/admin/.ssh
    echo "Defaults secure_path=\\"$tools:/usr/sbin:/usr/bin\\"" >/etc/sudoers.d/path
    printf '172.17.18.192 braavos\\n{QUORUM} volantis\\n' >>/etc/hosts"""
UFW = """
    for name in iptables ip6tables; do for suffix in '' -save -restore; do
        ln -sf xtables-nft-multi /usr/sbin/$name$suffix
    done; done
    cp /usr/share/ufw/iptables/*.rules /usr/share/ufw/ufw.conf /etc/ufw
    sed -i -E 's/^(IPT_SYSCTL|IPT_MODULES)=.*//; s/^IPV6=.*/IPV6=no/' /etc/default/ufw
    sed -i '/^DEFAULT_FORWARD_POLICY/s/DROP/ACCEPT/' /etc/default/ufw  # The third machine is the switch.
    sed -i 's/^LOGLEVEL=.*/LOGLEVEL=off/' /etc/ufw/ufw.conf
    ufw allow 22/tcp; ufw --force enable"""


class StockHosts(Hosts):
    target = "admin@braavos"

    def __init__(self, folder):
        require_programs("stock-server")
        self.third = Machine(folder, "volantis")
        self.third.shell(f"ip link add lan up type bridge; ip address add {QUORUM}/24 dev lan")
        super().__init__(folder)
        (folder / "tools" / "ssh").unlink()
        self.tool("fence_ipmilan", "cat >/dev/null")
        for machine in (*self.both, self.third):
            machine.shell(f"own={folder}/$(hostname) tools={folder}/tools\n{INSTALL}")
        key = self.here.shell("ssh-keygen -q -t ed25519 -N '' -f /run/root/.ssh/id_ed25519\n"
                              "cat /run/root/.ssh/id_ed25519.pub")
        self.key = key.strip()
        for machine, name in ((self.peer, "braavos"), (self.third, "volantis")):
            host_key = machine.shell(f"echo '{self.key}' >/run/admin/.ssh/authorized_keys\n"
                                     "cat /etc/ssh/ssh_host_ed25519_key.pub").strip()
            self.here.shell(f"echo '{name} {host_key}' >>/run/root/.ssh/known_hosts")
            self.allow_sudo(machine, "NOPASSWD: ALL")
            machine.namespace.start("/usr/sbin/sshd", "-D")
            until("sshd listens", lambda: machine.shell("ss -Hltn sport = :22"), 60)

    def _add_link(self, link):
        if link != "eth0":
            super()._add_link(link)
            return
        for machine in self.both:
            self.third.shell(f"ip link add to{machine.pid} up master lan type veth peer name eth0 "
                             f"netns {machine.pid}")

    @staticmethod
    def allow_sudo(machine, commands):
        machine.shell(f"echo 'admin ALL=(ALL) {commands}' >/etc/sudoers.d/admin")

    def require_sudo_password(self, machine):
        self.allow_sudo(machine, "ALL")
        machine.shell("sed -i '/pam_unix/s/$/ nodelay/' /etc/pam.d/common-auth")
        subprocess.run(machine.namespace.words("chpasswd"), input=f"admin:{SUDO_PASSWORD}\n".encode(),
                       check=True)

    @staticmethod
    def start_ufw(machine):
        machine.shell(UFW)

    @staticmethod
    def start_firewalld(machine):
        machine.shell("mkdir -p /run/dbus; rm -rf /usr/share/dbus-1/system-services/*")  # It starts nothing.
        machine.namespace.start("dbus-daemon", "--system", "--nofork", "--nopidfile", "--nosyslog")
        until("D-Bus listens", lambda: machine.shell("ls /run/dbus"), 60)
        machine.namespace.start("/usr/sbin/firewalld", "--nofork", "--nopid")
        until("firewalld runs",
              lambda: machine.shell("sleep 0.5; firewall-cmd -q --state && echo yes || true"), 120)

    def terminal(self, *words):
        program, *arguments = words
        return pexpect.spawn(program, arguments, env=self.environment, encoding="utf-8", timeout=120)

    def close(self):
        super().close()
        self.third.close()

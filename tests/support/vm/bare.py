# SPDX-License-Identifier: GPL-2.0-or-later
"""Machines before `zcsmgr setup`: the packages, ssh and a blank disk, and no configuration.

Commands are typed over ssh from the clients' network. /root/zcs has a stand-in for a Zimbra release, and
/srv/zimbra for Zimbra's repository."""

import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import threading
import time

from support.lab import cluster, qnetd
from support.paths import TESTS
from support.vm import machines
from support.vm.machines import BMC_PASSWORD, IMAGES, NAMES, read, run, write
from support.waiting import LabError, until
from support.zimbra.release import Publisher

from lifecycle import questions

DISK_MB = 1500
THIRD = 3  # the machine for the quorum device
SETUP_S = 1500
FENCE = {node: f"fence_ipmilan,ip=10.77.3.10{node},username=zcsmgr,lanplus=1,cipher=3" for node in (1, 2)}
OPTIONS = (f"--link 10.77.2.0/24 --fence astapor={FENCE[1]} --fence braavos={FENCE[2]} "
           "--password-file /root/bmc --installer /root/zcs --yes")
NEW_PAIR = f"zcsmgr setup braavos --name zcs-ha.got.com --address 172.17.18.190 {OPTIONS}"
ADOPT = f"zcsmgr setup braavos --adopt --qdevice {qnetd.ADDRESS} {OPTIONS}"
PLAIN_SERVER = "cat /etc/fstab; findmnt /opt/zimbra; ls /etc/rc3.d/*zimbra"  # what a rollback restores
# zimbra-mta would be refused beside Debian's Postfix, which plays it, and zimbra-store needs 5 GiB.
ROLES = ("zimbra-core", "zimbra-ldap")


@contextlib.contextmanager
def mounted(image, directory, options="loop"):
    os.makedirs(directory, exist_ok=True)
    run(["mount", "-t", "ext4", "-o", options, image, directory])
    try:
        yield pathlib.Path(directory)
    finally:
        run(["umount", directory])


def speed_up(root):
    """Each of these would take seconds in emulation: ssh's default key exchange, compiling Python, and the
    generators at every reload of systemd."""
    write(root / "etc/ssh/sshd_config.d/lab.conf", "KexAlgorithms curve25519-sha256\n")
    # As in Machines.corosync_conf(). The circling token would take a quarter of each processor.
    write(root / "etc/systemd/system/corosync.service.d/lab.conf",
          "[Service]\nExecStartPost=-corosync-cmapctl -s totem.seqno_unchanged_const u32 3\n")
    run(["chroot", str(root), "python3", "-m", "compileall", "-q", "/usr/libexec/zcsmgr/setup"])
    for pattern in ("etc/init.d/*", "etc/rc?.d/*", "usr/lib/systemd/system-generators/*"):
        for path in root.glob(pattern):
            if not path.name.startswith(("systemd-fstab", "systemd-sysv", "rpc-pipefs")):
                path.unlink()


class Session:
    """A command on a node. Its output can be followed, and Zimbra's installer gets its answers."""
    SSH_OPTIONS = ()

    def __init__(self, lab, address, command):
        self.log = lab.path(f"session-{time.monotonic_ns()}.log")
        with open(self.log, "w") as log:
            self.process = subprocess.Popen(lab.ssh(address, command, *self.SSH_OPTIONS),
                                            stdin=subprocess.PIPE, stdout=log, stderr=log, bufsize=0,
                                            preexec_fn=lab.enter_cgroup("outside"))
        threading.Thread(target=self._answer, daemon=True).start()

    def reply(self, output):
        """The answer to the question with which the output ends, or None if it ends with no question."""
        question = questions.pending(output)
        reply = questions.answer(question, ROLES) if question else None
        if question and reply is None:
            raise EOFError(question)
        return reply

    def _answer(self):
        """An unexpected question ends the input."""
        answered = 0
        with self.process.stdin as keyboard, contextlib.suppress(BrokenPipeError, EOFError):
            while self.process.poll() is None:
                output = self.output or ""
                if (reply := self.reply(output[answered:])) is not None:
                    keyboard.write(f"{reply}\n".encode())
                    answered = len(output)
                time.sleep(0.1)

    @property
    def output(self):
        return read(self.log)

    def wait_for(self, text):
        until(f"'{text}' is printed", lambda: text in self.output or self.process.poll() is not None,
              SETUP_S, 0.02)
        assert text in self.output, self.output

    def finish(self, code=0):
        self.process.wait(SETUP_S)
        print(self.output, file=sys.stderr, flush=True)
        if code is not None and self.process.returncode != code:
            raise LabError(f"exit code {self.process.returncode}, not {code}:\n{self.output[-3000:]}")
        return self.output

    def abandon(self):
        self.process.kill()
        self.process.wait()


class BareMachines(machines.Machines):
    MAILS_A_SECOND = 0.2
    KERNEL = "lab.bare tsc=reliable"  # the TSC is QEMU's fastest clock
    # As docs/virtual-machines.md asks. Corosync can occupy a single processor at real-time priority, which
    # starves corosync-qdevice and the kernel thread that feeds the watchdog.
    PROCESSORS = "2"

    def _publish(self, root, publisher):
        publisher.release(root / "root/zcs")
        shutil.copytree(publisher.repository, root / "srv/zimbra")

    def _make_publisher(self):
        archive = pathlib.Path(self.path("content.tgz"))
        with mounted(os.path.join(IMAGES, "opt.img"), self.path("opt"), "loop,ro") as content:
            run(["tar", "-C", str(content), "--numeric-owner", "--sparse", "--exclude=lost+found", "-czf",
                 str(archive), "."])
        return Publisher(self.path("repository"), read(f"{TESTS}/zimbra/installer/configure-vm"),
                         {"/opt/zimbra/libexec/content.tgz": archive}, seen_as="/srv/zimbra", roles=ROLES)

    def _customize(self, root):
        key, wants = self.path("id_ed25519"), root / "etc/systemd/system/multi-user.target.wants"
        run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key])
        write(root / "root/.ssh/id_ed25519", read(key), 0o600)
        write(root / "root/.ssh/authorized_keys", read(key + ".pub"), 0o600)
        host_key = read(root / "etc/ssh/ssh_host_ed25519_key.pub")
        write(root / "root/.ssh/known_hosts", "".join(f"{name} {host_key}" for name in NAMES))
        write(root / "root/bmc", BMC_PASSWORD + "\n", 0o600)
        write(root / "etc/hosts", "127.0.0.1 localhost\n" +
              "".join(f"172.17.18.19{number} {name}\n" for number, name in enumerate(NAMES, 1)))
        shutil.copy(f"{cluster.PACKAGES}/corosync/etc/corosync/corosync.conf", root / "etc/corosync")
        (wants / "zcsmgr.service").unlink()
        (wants / "ssh.service").symlink_to("/lib/systemd/system/ssh.service")
        for source in [*root.glob("etc/apt/sources.list"), *root.glob("etc/apt/sources.list.d/*")]:
            source.unlink()  # The machines cannot reach Debian's mirror.
        self._publish(root, self._make_publisher())

    def _make_disks(self):
        run(["cp", "--reflink=auto", "--sparse=always", os.path.join(IMAGES, "root.img"), self.base])
        run(["truncate", "-s", f"{DISK_MB}M", self.path("opt.img")])
        with mounted(self.path("root.img"), self.path("root")) as root:
            self._customize(root)
            speed_up(root)

    def up(self):
        super().up(kernel=[self.KERNEL] * THIRD)
        self.start_qnetd()
        self.client("sysctl", "-q", "net.ipv4.ip_forward=1")  # a router that refuses at once
        self._finish_first_boot()

    def _finish_first_boot(self):
        for node in self.nodes:
            self.wait_up(node)
        self.shell(2, "userdel zimbra; sync")

    def reset(self):
        """Both nodes return to the disks that they first booted from."""
        for node in self.nodes:
            self.crash(node)
        for node in self.nodes:
            self._make_machine(node)
            self.boot(node)
        self._finish_first_boot()

    def wait_up(self, node, seconds=300):
        super().wait_up(node, seconds)
        self.exec(node, "systemctl", "start", "ssh", timeout=seconds)

    def boot_third_machine(self):
        """It lacks corosync-qnetd, and has a local repository with that package."""
        for bridge in self.ALL_BRIDGES:
            self._switch("ip", "tuntap", "add", "mode", "tap", "name", f"{bridge}{THIRD}")
            self._switch("ip", "link", "set", f"{bridge}{THIRD}", "master", bridge, "up")
        self._make_machine(THIRD)
        self.boot(THIRD)
        self.wait_up(THIRD)
        self.shell(THIRD, """
            systemctl stop corosync; dpkg --purge corosync-qnetd
            cd /srv; cp /root/corosync-qnetd.deb q.deb
            { dpkg-deb --field q.deb; echo "Filename: ./q.deb"; stat -c "Size: %s" q.deb
              echo "SHA256: $(sha256sum <q.deb | cut -c-64)"; } >Packages
            echo "deb [trusted=yes] file:/srv ./" >/etc/apt/sources.list; apt-get update""")

    def reinstall(self, node):
        """A new machine in place of the node, with blank disks and a host key of its own."""
        self.crash(node)
        self._make_machine(node)
        self.boot(node)
        self.wait_up(node)
        self.shell(node, "userdel zimbra; rm /etc/ssh/ssh_host_*\n"
                   "ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key; systemctl restart ssh")

    def power_cycle(self, *nodes):
        for node in nodes:
            self.crash(node)
        for node in nodes:
            self.switch_on(node)
        for node in nodes:
            self.wait_up(node)

    def ssh(self, address, command, *options):
        return self.client_command("ssh", "-F", "/dev/null", "-i", self.path("id_ed25519"),
                                   "-oLogLevel=ERROR", "-oUserKnownHostsFile=/dev/null",
                                   "-oServerAliveInterval=30",  # ends the session if the machine is reset
                                   "-oStrictHostKeyChecking=no", *options, f"root@{address}", command)

    def type(self, command, node=1):
        return Session(self, f"172.17.18.19{node}", command)

    def shell(self, node, script):
        return self.exec(node, "bash", "-ec", script, timeout=600).stdout

    def make_volume_group(self, *nodes):
        for node in nodes:
            self.shell(node, "vgcreate vg0 /dev/vdb")

    def install_single_server(self, mkfs=""):
        """Zimbra on the first machine, whose first address is the future VIP. With mkfs, on LVM."""
        volume = f"""
            lvcreate -L 400M -n opt vg0; {mkfs} /dev/vg0/opt
            echo "UUID=$(blkid -o value -s UUID /dev/vg0/opt) /opt/zimbra auto noatime,nofail" >>/etc/fstab
            mount /opt/zimbra"""
        self.shell(1, f"""
            mkdir -p /opt/zimbra {volume if mkfs else ""}
            ip address flush dev eth0
            ip address add 172.17.18.190/24 dev eth0; ip address add 172.17.18.191/24 dev eth0
            ip route add default via 172.17.18.10
            sed -i '1i 172.17.18.190 zcs-ha.got.com zcs-ha' /etc/hosts""")
        self.type("hostname zcs-ha && cd /root/zcs && ./install.sh && hostname astapor && sync").finish()


@contextlib.contextmanager
def bare_machines(kind=BareMachines):
    lab = kind(f"{machines.BASE}-bare-{os.getpid()}")
    try:
        lab.up()
        yield lab
    finally:
        lab.down()

# SPDX-License-Identifier: GPL-2.0-or-later
"""Two machines for `zcsmgr setup`, as namespaces with their own /etc, /opt and /run, and a loop device each.

Disks, users, files and networks are real. ssh, systemd, Corosync, DRBD and the fence agent are scripts that
log their calls, and a run ends when it reaches DRBD. tests/vm/test_setup.py has all of them for real."""

import json
import os
import subprocess

from support.drivers.netfs_util import Namespace
from support.lab.cluster import BUILD, run, write
from support.zimbra.description import SERVER_NAME

ZCSMGR = f"{BUILD}/bin/zcsmgr"
PASSWORD = 'p"ä\\ss,word'
FENCING = " ".join(f"--fence {name}=fence_ipmilan,ip=192.168.20.{number},username=zcsmgr,password=-,lanplus=1"
                   for number, name in enumerate(("astapor", "braavos"), 1))
TOOLS = {
    "ssh": 'while [ $# -gt 1 ]; do shift; done; echo Welcome; exec nsenter -t $PEER -m -u -n sh -c "$1"',
    "systemctl": '[ "$1" != restart ] || touch /run/corosync',
    "corosync-cmapctl": """[ -e /run/corosync ] || exit 1
        for n in 0 1; do
            echo "nodelist.node.$n.nodeid (u32) = $n"; echo "nodelist.node.$n.name (str) = n$n"
            echo "stats.knet.node2.link$n.connected (u8) = 1"
        done""",
    "modinfo": "echo 8.4.11",
    "fence_ipmilan": 'input=$(cat); echo "$input" | grep -q action=status || exit 9\n'
                     'printf %s "$input" | grep -qxF "password=$PASSWORD" || { echo $input >&2; exit 1; }',
    "drbdadm": "[ $1 != create-md ] || { echo 'no DRBD here' >&2; exit 1; }",
    "systemd-detect-virt": "exit 1",
    "getenforce": "echo Disabled",
    **dict.fromkeys(("corosync", "corosync-qdevice", "drbdsetup", "modprobe", "sync", "lsblk", "vgs"), "")}
BOOT = """
    mkdir $1; mount -t tmpfs none $1; mkdir $1/upper $1/work
    mount -t overlay -o lowerdir=/etc,upperdir=$1/upper,workdir=$1/work none /etc
    for directory in /opt /run /var/lib /var/log /sys/module; do mount -t tmpfs none $directory; done
    rm -rf /etc/corosync /etc/zcsmgr /etc/drbd.d /etc/cloud; mkdir -p /run/systemd/system
    sed -i -E '/^(zimbra|postfix|postdrop):/d' /etc/passwd /etc/shadow /etc/group /etc/gshadow
    printf '127.0.0.1 localhost\\n127.0.1.1 %s\\n' $2 >/etc/hosts; : >/etc/fstab
    sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
    hostname $2; ip link set lo up"""


class Machine:
    def __init__(self, folder, name):
        self.image = folder / f"{name}.img"
        run(["truncate", "-s", "320M", str(self.image)])
        self.disk = run(["losetup", "--find", "--show", str(self.image)]).stdout.strip()
        self.namespace = Namespace("--mount", "--uts", "--net")
        self.pid = self.namespace.holder.pid
        self.namespace.run("sh", "-ec", BOOT, "sh", folder / name, name)

    def shell(self, script):
        return self.namespace.run("sh", "-ec", script)

    def close(self):
        self.namespace.close()
        run(["losetup", "--detach", self.disk])


class Hosts:
    target = "braavos"

    def __init__(self, folder):
        self.folder = folder
        self.here, self.peer = self.both = [Machine(folder, name) for name in ("astapor", "braavos")]
        self.environment = {"PATH": f"{folder}/tools:{os.environ['PATH']}", "PEER": str(self.peer.pid),
                            "PASSWORD": PASSWORD}
        for name, script in TOOLS.items():
            self.tool(name, script)
        write(folder / "password", PASSWORD + "\n")
        for link in ("eth0", "eth1"):
            self._add_link(link)
        for number, machine in enumerate(self.both, 1):
            machine.shell(f"""
                ip address add 172.17.18.19{number}/24 dev eth0
                ip address add 192.168.10.{number}/24 dev eth1
                ip link set eth0 up; ip link set eth1 up; ip route add default via 172.17.18.1
                echo 30 >/proc/sys/net/ipv4/neigh/eth0/retrans_time_ms""")
        self.answers = (f"--name {SERVER_NAME} --address 172.17.18.190 --disk astapor={self.here.disk} "
                        f"--disk braavos={self.peer.disk} {FENCING} --password-file {folder}/password")

    def _add_link(self, link):
        self.here.shell(f"ip link add {link} type veth peer name {link} netns {self.peer.pid}")

    def tool(self, name, script):
        write(self.folder / "tools" / name, f'#!/bin/sh\necho {name} "$@" >>{self.folder}/calls\n{script}\n',
              0o755)

    @property
    def calls(self):
        return (self.folder / "calls").read_text()

    def command(self, options):
        return self.here.namespace.words(ZCSMGR, "setup", self.target, *options.split())

    def setup(self, options, code):
        """The JSON answer, with the text for people as "log"."""
        result = subprocess.run(self.command(f"{options} --json"), env=self.environment, capture_output=True,
                                text=True, stdin=subprocess.DEVNULL, timeout=120)
        assert result.returncode == code and "Traceback" not in result.stderr, result.stdout + result.stderr
        return {**json.loads(result.stdout), "log": result.stderr}

    def state(self):
        """What setup could change. Only the last close of a disk flushes its writes to the image, and a
        parallel test that lists loop devices opens them all. So flush first."""
        run(["sync", self.here.disk, self.peer.disk])
        return [(machine.shell("cat /etc/hosts /etc/passwd /etc/group; ls /opt; "
                               "find /etc/corosync /etc/drbd.d /etc/zcsmgr /var/lib -type f || true"),
                 machine.image.stat().st_mtime_ns) for machine in self.both]

    def close(self):
        for machine in self.both:
            machine.close()

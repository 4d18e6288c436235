# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster of two machines with kernels of their own, in QEMU: real DRBD, systemd, corosync, a real
BMC each (ipmi_sim, which cuts and restores their power) and zcsmgr from its package. The same
verbs as the lab (tests/support/lab/cluster.py), and some that only real kernels allow."""

import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import time

from support.lab import cluster, corosync_nodes, qnetd, shipped
from support.lab.cluster import NAMES, SOURCE, VIP, read, run, write
from support.paths import TESTS
from support.vm import accelerator, guest_agent, wdat
from support.waiting import LabError, until

IMAGES = os.environ.get("ZCSMGR_VM_IMAGES", os.path.join(SOURCE, "build-vm"))
BASE = os.environ.get("ZCSMGR_LAB", "/tmp/zcsmgr") + "-vm"  # there may be a lab, too
MEMORY_MB = 1536
NICE = -10
# Without the hardening and self-tests that are costly in emulation. With fixed addresses, QEMU can reuse
# its translations.
QUICK_KERNEL = ("mitigations=off init_on_alloc=0 randomize_kstack_offset=0 norandmaps audit=0 apparmor=0 "
                "cryptomgr.notests loglevel=5")
BMC_PASSWORD = "zcsmgr"
DRBD_MAJOR = 147
DRBD_9 = bool(os.environ.get("ZCSMGR_VM_DRBD9"))  # see tests/vm/image
DISKS = ("root", "opt")  # the second one is below DRBD
# Both machines have the image's host key, so it also serves as root's key.
SSH_LOGIN = """mkdir -p /root/.ssh; cd /root/.ssh; key=/etc/ssh/ssh_host_ed25519_key
cp $key id_ed25519; cp $key.pub authorized_keys; echo "* $(cat $key.pub)" >known_hosts
echo 'KexAlgorithms curve25519-sha256' >config; systemctl start ssh"""


def prefer(pid):
    """A guest's timers cost the same however little time it gets, so on a busy host nothing would
    be left for its programs. Where the kernel groups sessions, only the group's value counts."""
    os.setpriority(os.PRIO_PGRP, pid, NICE)
    with contextlib.suppress(OSError), open(f"/proc/{pid}/autogroup", "w", encoding="ascii") as file:
        file.write(str(NICE))


class Machines(cluster.Cluster):
    # lan: clients and the cluster's first ring; disk: replication and the second ring; power: the
    # BMCs, which no cut and no pulled cable touches.
    BRIDGES = {"lan": "eth0", "disk": "eth1"}
    ALL_BRIDGES = {**BRIDGES, "power": "eth2"}
    PATIENCE = 4
    PAUSE = 10  # looking costs the machine, too
    LONGEST_PAUSE_S = 5
    # Two mails a second can take a whole emulated processor, which must also run the checks and the fence
    # agent. After a burst, it must deliver the backlog and start the servers too.
    MAILS_A_SECOND = 0.5
    MAILS_AFTER_BURST = 0.4
    MAIL_TIMEOUT = 6  # some take 2 s while nothing is wrong
    SUITE = ("master", "slapd", "mariadbd", "dovecot")
    # For a machine that can have one processor only, QEMU before 9.0 leaves out memory barriers: a
    # notice to a device was lost, and its network stood still.
    PROCESSORS = "1,maxcpus=2"
    DISK_IMAGES = {"root": "root.img", "opt": "opt.img"}  # made by tests/vm/image
    CACHES = {"root": "unsafe", "opt": "unsafe"}  # QEMU's modes; this one ignores flushes

    def __init__(self, base=BASE):
        super().__init__(base)

    @property
    def nodes(self):
        return range(1, 3)

    def until(self, what, condition, seconds=30.0, pause=0.05):
        """On a slow host one `zcsmgr status` takes a second of the machine's only processor. The
        pause grows with that, so that polling leaves two thirds of it to what is waited for."""
        def politely():
            began = time.monotonic()
            value = condition()
            if not value:
                time.sleep(min(2 * (time.monotonic() - began), self.LONGEST_PAUSE_S))
            return value
        return super().until(what, politely, seconds, pause)

    # ---- files of a machine ---------------------------------------------------------------

    def corosync_conf(self):
        text = ("totem {\n\tversion: 2\n\tcluster_name: zcs\n\ttransport: knet\n"
                f"\ttoken: {self.options['token']}\n\tcrypto_cipher: none\n"
                # The token rests sooner after a message: under emulation it takes a fifth of all time.
                "\tseqno_unchanged_const: 3\n"
                "\tcrypto_hash: none\n}\nnodelist {\n")
        witness = self.options["mode"] == "witness"
        for node in (*self.nodes, *([3] if witness else [])):
            text += (f"\tnode {{\n\t\tnodeid: {node}\n\t\tname: {NAMES[node - 1]}\n"
                     f"\t\tring0_addr: 172.17.18.19{node}\n\t\tring1_addr: 10.77.2.{node}\n\t}}\n")
        votes = "" if witness else "\ttwo_node: 1\n"
        if self.options["mode"] == "third-vote":
            votes = qnetd.device(short=self.options["short"])
        if self.options["mode"] == "recommended":
            votes = qnetd.device(**shipped.QDEVICE)
        return text + ("}\nquorum {\n\tprovider: corosync_votequorum\n" + votes + "}\n"
                       "logging {\n\tto_syslog: no\n\tto_stderr: yes\n}\n")

    def zcsmgr_conf(self):
        text = """services = (
{ name = "zimbra";
  nodes = [ "astapor", "braavos" ];
  stack = (
    { type = "drbd"; resource = "optzimbra"; start_timeout = 60; stop_timeout = 60; },
    { type = "filesystem"; device = "/dev/drbd0"; directory = "/opt/zimbra"; fstype = "ext4";
      stop_timeout = 20; },
    { type = "address"; ip = "172.17.18.190/24"; interface = "eth0"; },
    { type = "zimbra"; directory = "/opt/zimbra"; user = "zimbra";
      checks = [ "smtp", "lmtp", "imap", "ldap", "mysql" ]; start_timeout = 200;
      stop_timeout = 40; } );
  restart = { limit = 1; window = 600; };
} );
"""
        if self.options["mode"] == "recommended":
            text = text.replace("  stack =", f"  carrier_grace = {shipped.CARRIER_GRACE_S};\n  stack =")
            text += f"watchdog = {{ timeout = {shipped.WATCHDOG_S}; lease = {shipped.LEASE_S}; }};\n"
        if self.options["mode"] in ("fencing", "recommended"):
            text += f"stall_grace = {shipped.STALL_GRACE_S};\n"
            entries = [f'  {{ node = "{NAMES[node - 1]}"; agent = "fence_ipmilan";\n'
                       f'    options = {{ ip = "10.77.3.10{node}"; username = "zcsmgr"; '
                       f'password = "{BMC_PASSWORD}"; lanplus = true; cipher = 3; }}; }}'
                       for node in self.nodes]
            text += "fencing = (\n" + ",\n".join(entries) + " );\n"
        if self.options["mode"] in ("third-vote", "witness"):
            lease = 16 if self.options["short"] else 40
            text += ('watchdog = { device = "/dev/watchdog"; timeout = 10; '
                     f"lease = {lease}; }};\n")
        return text

    def drbd_res(self, resource="optzimbra"):
        text = read(os.path.join(SOURCE, "conf", "optzimbra-drbd9.res" if DRBD_9 else
                                 "optzimbra.res"))
        assert "resource optzimbra" in text
        # The example as it is, with this lab's disks and addresses; the kernel's own choice of a
        # speed makes a minute of each renewal.
        text = text.replace("\tdisk {", "\tdisk {\n\t\tc-plan-ahead 0;\n\t\tresync-rate 200M;", 1)
        text = text.replace("/dev/vdb1", "/dev/mapper/optdisk").replace("/dev/vdc1[0]", "internal")
        return text.replace("192.168.10.", "10.77.2.")

    def _make_disks(self):
        """The disks that both machines write on copies of, with this cluster's files."""
        for disk in DISKS:
            run(["cp", "--reflink=auto", "--sparse=always", os.path.join(IMAGES, self.DISK_IMAGES[disk]),
                 self.path(disk + ".img")])
        files = {"/etc/corosync/corosync.conf": self.corosync_conf(),
                 "/etc/zcsmgr/zcsmgr.conf": self.zcsmgr_conf(),
                 "/etc/drbd.d/optzimbra.res": self.drbd_res(),
                 "/etc/hosts": "127.0.0.1 localhost\n172.17.18.190 zcs-ha.got.com zcs-ha\n" +
                 "".join(f"172.17.18.19{node} {NAMES[node - 1]}\n" for node in self.nodes)}
        commands = ""
        for number, (path, text) in enumerate(files.items()):
            write(self.path("files", str(number)), text, 0o600 if "zcsmgr" in path else 0o644)
            commands += (f"mkdir {os.path.dirname(path)}\nrm {path}\n"
                         f"write {self.path('files', str(number))} {path}\n")
        write(self.path("files", "commands"), commands)
        done = run(["debugfs", "-w", "-f", self.path("files", "commands"), self.path("root.img")])
        for path in files:
            seen = run(["debugfs", "-R", f"stat {path}", self.path("root.img")])
            if "Type: regular" not in seen.stdout:
                raise LabError(f"{path} was not written: {done.stderr}")

    def _make_machine(self, node):
        os.makedirs(self.node_path(node), exist_ok=True)
        for disk in DISKS:
            run(["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b",
                 self.path(disk + ".img"), self.node_path(node, disk + ".qcow2")])

    # ---- network --------------------------------------------------------------------------

    def _build_network(self):
        super()._build_network()
        self._switch("ip", "link", "add", "power", "type", "bridge", "stp_state", "0",
                     "forward_delay", "0")
        self._switch("ip", "link", "set", "power", "up")
        self._switch("ip", "address", "add", "10.77.3.100/24", "dev", "power")
        for node in self.nodes:
            self.bmc_plug(node)
            for bridge in self.ALL_BRIDGES:
                self._switch("ip", "tuntap", "add", "mode", "tap", "name", f"{bridge}{node}")
                self._switch("ip", "link", "set", f"{bridge}{node}", "master", bridge, "up")
        self._hold_network("arbiter")
        self._plug_in("power", "power-arbiter", self.holder("arbiter"), "eth0",
                      qnetd.ADDRESS + "/24")

    def start_witness(self):
        """A third corosync node. It stores nothing, so it needs no machine."""
        pid = self.holder("arbiter")
        self._plug_in("lan", "lan-arbiter", pid, "eth1", "172.17.18.193/24")
        self._plug_in("disk", "disk-arbiter", pid, "eth2", "10.77.2.3/24")
        folder = pathlib.Path(self.path("witness"))
        witness = corosync_nodes.hold_node(folder, NAMES[2], "nsenter", f"--net=/proc/{pid}/ns/net")
        write(folder / "etc" / "corosync.conf", self.corosync_conf())
        run(["nsenter", f"--target={corosync_nodes.child_of(witness.pid)}", "--net", "--mount",
             "--pid", "--uts", "--ipc", "--", "corosync"])
        return witness

    def repl_cut(self):
        """The replication link alone; the cluster goes on on its other ring."""
        self.cut("disk")

    repl_heal = cluster.Cluster.heal

    # With the first address of a network the kernel removes the others, too. So these are /32.
    def bmc_unplug(self, node):
        """The node's BMC can no longer be reached."""
        self._switch("ip", "address", "del", f"10.77.3.10{node}/32", "dev", "power")

    def bmc_plug(self, node):
        self._switch("ip", "address", "replace", f"10.77.3.10{node}/32", "dev", "power")

    def unplug(self, node, *bridges):
        for bridge in bridges or self.BRIDGES:
            self._monitor(node, "set_link", name=bridge, up=False)

    def plug(self, node):
        for bridge in self.ALL_BRIDGES:
            self._monitor(node, "set_link", name=bridge, up=True)

    # ---- power ----------------------------------------------------------------------------

    def init_pid(self, node):
        pid = read(self.node_path(node, "qemu.pid"))
        if not pid or not read(f"/proc/{pid.strip()}/cmdline"):  # a dead one may not be reaped
            return None
        return int(pid)

    def boot(self, node, *more):
        """With more arguments for QEMU."""
        if self.is_on(node):
            raise LabError(f"{NAMES[node - 1]} is on already")
        self.crash(node)
        arguments = ["nsenter", f"--net=/proc/{self.holder('switch')}/ns/net",
                     "qemu-system-x86_64", "-name", NAMES[node - 1], "-nodefaults",
                     "-no-user-config", "-display", "none", "-machine", "q35,usb=off",
                     *accelerator.ARGUMENTS[self.options["accelerator"]],
                     "-m", str(MEMORY_MB), "-smp", self.options["processors"],
                     "-kernel", os.path.join(IMAGES, "vmlinuz"),
                     "-initrd", os.path.join(IMAGES, "initrd"),
                     "-append", f"console=ttyS0 panic=1 net.ifnames=0 {QUICK_KERNEL} "
                     f"systemd.hostname={NAMES[node - 1]} {self.options['kernel'][node - 1]}",
                     "-serial", f"file:{self.node_path(node, 'console.log')}",
                     "-device", "virtio-rng-pci", "-device", "virtio-serial-pci",
                     "-qmp", f"unix:{self.node_path(node, 'qmp')},server=on,wait=off",
                     "-qmp", f"unix:{self.node_path(node, 'events')},server=on,wait=off",
                     "-pidfile", self.node_path(node, "qemu.pid"), *more]
        if node == 1:  # the other one has the kernel's softdog
            arguments += wdat.arguments(self.node_path(node, "wdat"))
        for disk in DISKS:
            arguments += ["-drive", f"file={self.node_path(node, disk)}.qcow2,format=qcow2,"
                          f"if=virtio,cache={self.CACHES[disk]},id={disk}"]
        for name, port in (("agent", "org.qemu.guest_agent.0"), ("observer", "observer")):
            arguments += ["-chardev", f"socket,id={name},path={self.node_path(node, name)},"
                          "server=on,wait=off",
                          "-device", f"virtserialport,chardev={name},name={port}"]
        for number, bridge in enumerate(self.ALL_BRIDGES):
            arguments += ["-netdev", f"tap,id=t{bridge},ifname={bridge}{node},script=no,"
                          "downscript=no", "-device", f"virtio-net-pci,id={bridge},"
                          f"netdev=t{bridge},mac=52:54:00:77:0{number}:0{node}"]
        with open(self.node_path(node, "qemu.log"), "a", encoding="utf-8") as log:
            process = subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=log,
                                       stderr=log, start_new_session=True,
                                       preexec_fn=self.enter_cgroup(node))
        prefer(process.pid)

        def started():
            if process.poll() is not None:
                raise LabError(f"{NAMES[node - 1]} cannot be started:\n"
                               f"{read(self.node_path(node, 'qemu.log'))}")
            return self.is_on(node) and os.path.exists(self.node_path(node, "observer"))
        until(f"{NAMES[node - 1]} is on", started)
        self._isolate((read(self.path("isolated"), "") or "").split())

    def wait_up(self, node, seconds=180):
        """Until its system answers."""
        def answers():
            try:
                return guest_agent.agent(self.node_path(node, "agent"), "guest-ping",
                                         timeout=2) is not None
            except guest_agent.GuestError:
                return False
        until(f"{NAMES[node - 1]} has booted", answers, seconds, 0.2)

    def crash(self, node):
        self._kill_cgroup(node)
        for name in ("qemu.pid", "qmp", "events", "agent", "observer"):
            if os.path.exists(self.node_path(node, name)):
                os.unlink(self.node_path(node, name))

    def _freeze(self, node, value):
        self._monitor(node, "stop" if value == "1" else "cont")

    def _monitor(self, node, command, **arguments):
        return guest_agent.monitor(self.node_path(node, "qmp"), command, **arguments)

    # ---- in the machine -------------------------------------------------------------------

    def exec(self, node, *arguments, check=True, timeout=60):
        try:
            result = guest_agent.run(self.node_path(node, "agent"), list(arguments), timeout)
        except guest_agent.GuestError as error:
            raise LabError(f"{NAMES[node - 1]}: {error}") from error
        if check and result.returncode != 0:
            raise LabError(f"{' '.join(arguments)}: exit code {result.returncode}\n"
                           f"{result.stdout}{result.stderr}")
        return result

    def put(self, node, path, text):
        result = guest_agent.run(self.node_path(node, "agent"),
                                 ["/bin/sh", "-ec", 'cat >"$1"', "sh", path], text=text)
        if result.returncode != 0:
            raise LabError(f"{path}: {result.stderr}")

    def start(self, node, *arguments):
        """Starts a command and does not wait for it."""
        guest_agent.start(self.node_path(node, "agent"), arguments)

    def boot_id(self, node):
        """Another one after each boot; None while it cannot be told."""
        try:
            return self.observed(node)["/proc/sys/kernel/random/boot_id"].strip()
        except guest_agent.GuestError:
            return None

    def pids(self, node, program):
        """The machine's own pids."""
        result = self.exec(node, "pgrep", "-x", program[:15], check=False)
        return [int(pid) for pid in result.stdout.split()]

    def kill(self, node, program, number=9):
        pids = self.pids(node, program)
        if not pids:
            raise LabError(f"{program} does not run on {NAMES[node - 1]}")
        self.exec(node, "kill", f"-{int(number)}", *map(str, pids))
        return pids

    def disk_fail(self, node):
        """Every access to the disk below DRBD ends with an I/O error from now on."""
        self._map_disk(node, "error")

    def disk_mend(self, node):
        self._map_disk(node, "linear /dev/vdb 0")

    def _map_disk(self, node, target):
        size = self.exec(node, "blockdev", "--getsz", "/dev/vdb").stdout.strip()
        # No flush of what is still to be written: it could not be.
        self.exec(node, "sh", "-ec", f"dmsetup suspend --nolockfs --noflush optdisk; "
                  f"echo '0 {size} {target}' | dmsetup load optdisk; dmsetup resume optdisk")

    # ---- the whole ------------------------------------------------------------------------

    def up(self, mode="fencing", token=None, boot=True, kernel=("", "")):
        """mode: manual, fencing, or recommended, which has fence agents, a quorum device, watchdogs and
        the times of conf/. The others have Corosync's default token."""
        token = token or (shipped.TOKEN_MS if mode == "recommended" else cluster.TOKEN_MS)
        if os.path.exists(self.base):
            raise LabError(f"machines are up in {self.base}, or were left there; `vm down` first")
        subprocess.run([TESTS / "vm" / "image"], check=True, stdin=subprocess.DEVNULL)
        self.options = {"mode": mode, "token": token, "kernel": kernel, "nodes": 2, "short": False,
                        "processors": self.PROCESSORS,  # also for a boot by the BMC
                        "accelerator": accelerator.choose(IMAGES, QUICK_KERNEL)}
        os.makedirs(self.base)
        write(self.path("lab.json"), json.dumps(self.options))
        try:
            self._make_disks()
            self._build_network()
            for node in self.nodes:
                self._make_machine(node)
                self._start_bmc(node)
            if mode == "recommended":
                self.start_qnetd()
            if boot:
                for node in self.nodes:
                    self.boot(node)
        except BaseException:
            self.down()
            raise

    def restore(self):
        self.heal()
        for node in self.nodes:
            self.bmc_plug(node)
            self.switch_on(node)
            self.plug(node)
        for node in self.nodes:
            self.wait_up(node)
            self.exec(node, "sh", "-c", "rm -f /run/lab/*; "
                      "systemctl start corosync zcsmgr")

    def _start_bmc(self, node):
        directory = self.node_path(node, "bmc")
        write(os.path.join(directory, "lan.conf"), f"""name "{NAMES[node - 1]}"
set_working_mc 0x20
  startlan 1
    addr 10.77.3.10{node} 623
    priv_limit admin
    allowed_auths_callback none md2 md5 straight
    allowed_auths_user none md2 md5 straight
    allowed_auths_operator none md2 md5 straight
    allowed_auths_admin none md2 md5 straight
    guid a123456789abcdefa123456789abcd0{node}
  endlan
  chassis_control "{TESTS}/vm/chassis {self.base} {node}"
  user 1 false "" "" user 10 none md2 md5 straight
  user 2 true "zcsmgr" "{BMC_PASSWORD}" admin 10 none md2 md5 straight
""")
        write(os.path.join(directory, "start.emu"), "mc_setbmc 0x20\n"
              "mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\n"
              "sel_enable 0x20 1000 0x0a\nmc_enable 0x20\n")
        with open(os.path.join(directory, "log"), "w", encoding="utf-8") as log:
            process = subprocess.Popen(
                ["nsenter", f"--net=/proc/{self.holder('switch')}/ns/net", "ipmi_sim",
                 "-c", os.path.join(directory, "lan.conf"),
                 "-f", os.path.join(directory, "start.emu"), "-s", directory, "-n"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
                preexec_fn=self.enter_cgroup("bmcs"))
        write(os.path.join(directory, "pid"), f"{process.pid}\n")

    def down(self):
        self._kill_cgroup("bmcs")
        self._kill_cgroup("outside")
        for node in self.nodes:
            if os.path.isdir(self.node_path(node)):
                self.crash(node)
        self._kill_cgroup("")
        if os.path.isdir(self.base):
            shutil.rmtree(self.base)

    # ---- what is so, seen from outside ----------------------------------------------------

    def count_mails(self, witness):
        return witness.fetch()

    def observed(self, node):
        return guest_agent.observe(self.node_path(node, "observer"))

    def facts(self, node):
        facts = {"primary": [], "mounted": [], "addresses": [], "mail": False}
        if not self.is_on(node):
            return facts
        try:
            files = self.observed(node)
        except guest_agent.GuestError:
            return facts  # it boots, or stands still
        if any(" ro:Primary/" in text for path, text in files.items() if "drbd" in path):
            facts["primary"].append("optzimbra")
        if any(line.split(" ")[2] == f"{DRBD_MAJOR}:0" and line.split(" ")[4] == "/opt/zimbra"
               for line in files["/proc/self/mountinfo"].splitlines()):
            facts["mounted"].append("/opt/zimbra")
        trie = files["/proc/net/fib_trie"].split("\n")
        if any(f"|-- {VIP}" in line and "/32 host LOCAL" in trie[index + 1]
               for index, line in enumerate(trie[:-1])):
            facts["addresses"].append(VIP)
        facts["mail"] = cluster.serves_mail(files["/proc/net/tcp"], node)
        return facts

# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster of nodes on one machine.

Each node is a set of namespaces with a cgroup of its own, held by a small init; a power cut is the
death of all of it at once. Inside run the real corosync, zcsmgrd, Postfix, and the stand-in for
DRBD's kernel module. Everything lies under one directory, so that a lab that was killed can be
found and removed.
"""

import fcntl
import json
import math
import os
import shutil
import signal
import subprocess
import sys

from support import paths
from support.lab import cgroups, loops, qnetd, ssh
from support.lab.cgroups import cgroup_root, pids_in, read, write_now
from support.lab.corosync_nodes import AUTHKEY
from support.lab.faults import GATEWAY, OUTLETS, Faults, lan_mac
from support.lab.watched import NAMES, VIP, Watched
from support.waiting import LabError, until
from support.zimbra.description import POSTDROP_ID, POSTFIX_ID, SERVER_NAME, ZIMBRA_ID

SOURCE, BUILD, PACKAGES, PROGRAMS = map(str, (paths.SOURCE, paths.BUILD, paths.PACKAGES, paths.PROGRAMS))
QUICK_ZIMBRA, FULL_ZIMBRA, ZIMBRA_INSTALLER = (
    str(paths.TESTS / "zimbra" / name) for name in ("quick", "full", "installer"))
BASE = os.environ.get("ZCSMGR_LAB", "/tmp/zcsmgr-lab")
VIP_FILES = "172.17.18.195"
VIP_PINNED = "172.17.18.196"
RESOURCES = {  # DRBD resource: minor, mount point
    "optzimbra": (0, "/opt/zimbra"),
    "files": (1, "/srv/files"),
    "mail": (0, "/srv/mail"),
    "postgresql": (1, "/var/lib/postgresql"),
}
EXAMPLES = ["mail", "postgresql"]  # the services and DRBD resources of nodes with systemd
SMTP_PORT = 25
TOKEN_MS = 3000  # corosync's default
# From a management board's yes until the power is gone, or back. Many boards press the power
# button, which must be held for so long; others take 0.5 to 8 s.
BOARD_S = 4
QUICK_DRBD_TIMES = {"ping-int": 1, "ping-timeout": 5, "timeout": 9, "connect-int": 1}


def run(arguments, check=True, **options):
    result = subprocess.run(arguments, capture_output=True, text=True, stdin=subprocess.DEVNULL,
                            **options)
    if check and result.returncode != 0:
        raise LabError(f"{' '.join(arguments)}: exit code {result.returncode}\n"
                       f"{result.stdout}{result.stderr}")
    return result


def write(path, text, mode=0o644):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    os.chmod(path, mode)


def require_programs(*packages):
    for package in packages:
        if not os.path.isdir(os.path.join(PACKAGES, package)):
            raise LabError(f"{package} is missing; run tests/install")


class Cluster(Watched, Faults):
    """The nodes and what connects them. Node numbers start at 1."""

    # By `vote` the nodes reach the quorum device, if there is one.
    BRIDGES = {"lan": "eth0", "ring": "eth1", "disk": "eth2", "vote": "eth3"}
    DISK_MB = 96

    def __init__(self, base=BASE):
        self.base = base
        self.options = {}
        text = read(self.path("lab.json"))
        if text:
            self.options = json.loads(text)

    def path(self, *parts):
        return os.path.join(self.base, *parts)

    def save_options(self):
        write(self.path("lab.json"), json.dumps(self.options))

    def loop(self, node, resource):
        """The loop device behind a DRBD minor."""
        return self.options["loops"] + 10 * node + RESOURCES[resource][0]

    def node_path(self, node, *parts):
        return self.path(f"n{node}", *parts)

    @property
    def nodes(self):
        return range(1, self.options.get("nodes", 2) + 1)

    @property
    def services(self):
        if self.options.get("systemd"):
            return EXAMPLES
        return ["zimbra", "files"][: self.options.get("services", 1)]

    @property
    def resources(self):
        count = self.options.get("services", 1)
        usual = EXAMPLES if self.options.get("systemd") else list(RESOURCES)[:count]
        return self.options.get("resources") or usual

    # ---- processes ------------------------------------------------------------------------

    def _living(self, node, name):
        text = read(self.node_path(node, name))
        if not text or not read(f"/proc/{text.strip()}/cmdline"):  # a dead one may not be reaped
            return None
        return int(text)

    def init_pid(self, node):
        return self._living(node, "init.pid")

    def is_on(self, node):
        return self.init_pid(node) is not None

    def has_power(self, node):
        """Also while it boots, and is not on yet."""
        return self._living(node, "unshare.pid") is not None or self.has_fault(node, "hung")

    def cgroup(self, name=""):
        """Of a node by its number, of "outside" the nodes, or of the whole lab."""
        name = f"n{name}" if isinstance(name, int) else name
        lab = "zcsmgr-lab" + self.base.replace("/", "-")
        return os.path.join(cgroup_root(), lab, name)

    def enter_cgroup(self, name):
        os.makedirs(self.cgroup(name), exist_ok=True)
        path = os.path.join(self.cgroup(name), "cgroup.procs")

        def enter():
            with open(path, "w", encoding="ascii") as file:
                file.write("0")
        return enter

    def _kernel(self, node):
        """What everything on the node is started by."""
        old = node in self.options.get("old", ())
        return [os.path.join(BUILD, "lab", "old_kernel")] if old else []

    def command(self, node, arguments, cgroup=None):
        """To run it on the node, in the node's cgroup or in another."""
        pid = self.init_pid(node)
        if pid is None:
            raise LabError(f"{NAMES[node - 1]} has no power; `lab boot {node}`")
        if self.options.get("systemd"):  # a cgroup that delegates controllers can have no process
            cgroup = cgroup or f"n{node}/init.scope"
        return [*self._kernel(node), os.path.join(BUILD, "lab", "enter"),
                self.cgroup(cgroup or node), str(pid), f"PATH={self.search_path()}", "HOME=/root",
                "LANG=C.UTF-8", f"TERM={os.environ.get('TERM', 'dumb')}", *arguments]

    @staticmethod
    def search_path():
        return ":".join([os.path.join(BUILD, "lab"), PROGRAMS, os.path.join(BUILD, "bin"),
                         "/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin",
                         "/bin"])

    def exec(self, node, *arguments, check=True, timeout=60):
        return run(self.command(node, arguments), check=check, timeout=timeout)

    def put(self, node, path, text):
        """Writes a file on the node, as its administrator would."""
        subprocess.run(self.command(node, ["sh", "-ec", 'cat >"$1"', "sh", path]), input=text,
                       text=True, check=True)

    def wait_unsupervised(self, node):
        """Waits until zcsmgrd has ended for good. Its absence alone may be the pause before a restart."""
        until("the supervisor of zcsmgrd has exited", lambda: not any(
            "supervise\0/run/lab/zcsmgrd.pid" in read(f"/proc/{pid}/cmdline", "")
            for pid in pids_in(self.cgroup(node))))

    def start_daemon(self, node):
        """Starts zcsmgrd under a new supervisor. Two supervisors would keep starting a second daemon."""
        self.wait_unsupervised(node)
        log = self.node_path(node, "zcsmgrd.log")
        self.exec(node, "sh", "-c",
                  f"setsid supervise /run/lab/zcsmgrd.pid zcsmgrd >>{log} 2>&1 </dev/null &")

    def replace_daemon(self, node, program):
        """Restarts zcsmgrd as another program, with the helpers that lie beside it; None: as the build's own
        again."""
        self.exec(node, "touch", "/run/lab/no-restart")
        self.kill(node, "zcsmgrd")
        until("zcsmgrd has ended", lambda: not self.pids(node, "zcsmgrd"))
        daemon = os.path.join(BUILD, "bin", "zcsmgrd")
        if program:
            self.exec(node, "mount", "--bind", program, daemon)
        else:
            self.exec(node, "umount", "--lazy", daemon)
        for name in ("zcsmgr-resource", "zcsmgr-call"):  # older releases have no helpers
            own = os.path.join(BUILD, "bin", name)
            other = program and os.path.join(os.path.dirname(program), name)
            if not program:
                self.exec(node, "umount", "--lazy", own, check=False)
            elif os.path.exists(other):
                self.exec(node, "mount", "--bind", other, own)
        self.exec(node, "rm", "/run/lab/no-restart")
        self.wait_back(node)

    def zcsmgr(self, node, *arguments, **options):
        """The other nodes evaluate a `check` too, and may finish a moment later."""
        result = super().zcsmgr(node, *arguments, **options)
        if "check" in arguments:
            until("all nodes have evaluated the check", lambda: not any(
                "comparison" in read(f"/proc/{pid}/cmdline", "")
                for one in self.nodes for pid in self.pids(one, "zcsmgr-call")))
        return result

    def pids(self, node, program):
        """Host pids of a program in the node, found by its name."""
        return pids_in(self.cgroup(node), program)

    def drbd_streams(self, node):
        """Host pids of the `drbdsetup events2` that DRBD's monitor starts after its bring-up."""
        return [pid for pid in self.pids(node, "drbdsetup")
                if read(f"/proc/{pid}/cmdline", "") == "drbdsetup\0events2\0optzimbra\0"]

    def kill(self, node, program, number=signal.SIGKILL):
        pids = self.pids(node, program)
        if not pids:
            raise LabError(f"{program} does not run on {NAMES[node - 1]}")
        for pid in pids:
            os.kill(pid, number)
        return pids

    # ---- files of a node ------------------------------------------------------------------

    def corosync_conf(self):
        options = self.options
        text = ("totem {\n\tversion: 2\n\tcluster_name: zcs\n\ttransport: knet\n"
                f"\ttoken: {options['token']}\n\tcrypto_cipher: aes256\n\tcrypto_hash: sha256\n}}\n"
                "nodelist {\n")
        for node in self.nodes:
            text += (f"\tnode {{\n\t\tnodeid: {node}\n\t\tname: {NAMES[node - 1]}\n"
                     f"\t\tring0_addr: 10.77.1.{node}\n\t\tring1_addr: 10.77.2.{node}\n\t}}\n")
        quorum = "\ttwo_node: 1\n" if options["nodes"] == 2 else ""
        if options["qdevice"]:
            quorum = qnetd.device(**options["qdevice"])
        return text + ("}\nquorum {\n\tprovider: corosync_votequorum\n" + quorum + "}\n"
                       "logging {\n\tto_syslog: no\n\tto_stderr: no\n\tto_logfile: yes\n"
                       "\tlogfile: /var/log/corosync.log\n\ttimestamp: hires\n}\n")

    def zimbra_resource(self):
        return """{ type = "zimbra"; directory = "/opt/zimbra"; user = "zimbra"; checks = [ "smtp" ];
      check_interval = 1; start_timeout = 15; stop_timeout = 15; monitor_timeout = 5;
      monitor_interval = 30; }"""

    def zcsmgr_conf(self):
        stack = """    { type = "drbd"; resource = "optzimbra"; start_timeout = 15; stop_timeout = 10; },
    { type = "filesystem"; device = "/dev/drbd0"; directory = "/opt/zimbra"; fstype = "ext4";
      start_timeout = 10; stop_timeout = 10; },
    { type = "address"; ip = "172.17.18.190/24"; interface = "eth0";
      start_timeout = 10; stop_timeout = 10; },
    """ + self.zimbra_resource()
        grace = self.options.get("carrier_grace")
        text = ('services = (\n{ name = "zimbra";\n  nodes = [ "astapor", "braavos" ];\n' +
                (f"  carrier_grace = {grace};\n" if grace else "") +
                f"  stack = (\n{stack} );\n  restart = {{ limit = 1; window = 600; }};\n}}")
        if self.options["services"] > 1:
            text += """,
{ name = "files";
  nodes = [ "braavos", "astapor" ];
  stack = (
    { type = "drbd"; resource = "files"; start_timeout = 15; stop_timeout = 10; },
    { type = "filesystem"; device = "/dev/drbd1"; directory = "/srv/files"; fstype = "ext4";
      start_timeout = 10; stop_timeout = 10; },
    { type = "address"; ip = "172.17.18.195/24"; interface = "eth0";
      start_timeout = 10; stop_timeout = 10; } );
}"""
        if self.options.get("pinned"):
            text += (f',\n{{ name = "pinned"; nodes = [ "{NAMES[self.options["pinned"] - 1]}" ];\n'
                     f'  stack = ( {{ type = "address"; ip = "{VIP_PINNED}/24"; '
                     'interface = "eth0"; } );\n}')
        text += " );\n"
        if self.options["mode"] == "fencing":
            entries = [entry for node in (1, 2) for entry in self.fence_devices(node)]
            text += "fencing = (\n" + ",\n".join(entries) + " );\n"
        if self.options.get("gateway"):
            text += f'gateway = "{GATEWAY}";\n'
        if self.options.get("continue_alone_after"):
            text += f'continue_alone_after = {self.options["continue_alone_after"]};\n'
        if self.options.get("stall_grace"):
            text += f'stall_grace = {self.options["stall_grace"]};\n'
        if self.options.get("watchdog"):
            text += (f'watchdog = {{ device = "/dev/watchdog"; timeout = {self.options["watchdog"]}; '
                     f'lease = {self.options["lease"]}; }};\n')
        return text

    def fence_devices(self, node):
        """The node's entries in the list `fencing`."""
        name = NAMES[node - 1]
        timeout = self.options.get("agent_timeout") or 10 + math.ceil(self.options["board_s"])
        silent_s = self.options.get("silent_s")
        device = f'ip = "{self.path("bmc.sock")}"; '
        patience = "" if silent_s is None else f'answer_timeout = "{silent_s}"; '
        head = f'  {{ node = "{name}"; agent = "fence_lab"; timeout = {timeout};'
        entries = [f'{head}\n    options = {{ {device}plug = "{name}"; {patience}}} }}']
        if self.options.get("pdus"):  # fence_apc does not pause after a command
            entries += [f'{head} level = 2;\n    options = {{ ip = "{self.path(outlet + ".sock")}"; '
                        f'plug = "{name}/{outlet}"; power_wait = 0; }} }}' for outlet in OUTLETS]
        return entries

    def drbd_res(self, resource):
        minor = RESOURCES[resource][0]
        is_9 = self.options["drbd"].startswith("9")
        fencing = "fencing resource-and-stonith;"
        times = self.options.get("drbd_times") or QUICK_DRBD_TIMES
        text = (f"resource {resource} {{\n\tprotocol C;\n\tdevice /dev/drbd{minor} minor {minor};\n"
                "\tmeta-disk internal;\n\tnet {\n" +
                "".join(f"\t\t{name} {value};\n" for name, value in times.items()) +
                (f"\t\t{fencing}\n\t}}\n\toptions {{\n\t\tauto-promote no;\n\t}}\n"
                 if is_9 else f"\t}}\n\tdisk {{\n\t\t{fencing}\n\t}}\n") + "\thandlers {\n"
                f"\t\tfence-peer \"{BUILD}/bin/zcsmgr drbd-fence-peer\";\n\t}}\n")
        for node in (1, 2):
            node_id = f"\t\tnode-id {node - 1};\n" if is_9 else ""
            text += (f"\ton {NAMES[node - 1]} {{\n{node_id}"
                     f"\t\tdisk {self.node_path(node, 'disk', resource + '.img')};\n"
                     f"\t\taddress 10.77.2.{node}:{7788 + minor};\n\t}}\n")
        return text + "}\n"

    def _write_node(self, node):
        etc = self.node_path(node, "etc", "upper")
        passwd = read("/etc/passwd", "").splitlines()
        group = read("/etc/group", "").splitlines()
        passwd = [line for line in passwd
                  if line.split(":")[0] not in ("zimbra", "postfix", "sshd")]
        group = [line for line in group
                 if line.split(":")[0] not in ("zimbra", "postfix", "postdrop", "zcsadm", "zcsview")]
        passwd += [f"zimbra:x:{ZIMBRA_ID}:{ZIMBRA_ID}::/opt/zimbra:/bin/bash",
                   f"postfix:x:{POSTFIX_ID}:{POSTFIX_ID}::/nonexistent:/bin/false", ssh.ACCOUNT]
        group += [f"zimbra:x:{ZIMBRA_ID}:", f"postfix:x:{POSTFIX_ID}:", f"postdrop:x:{POSTDROP_ID}:",
                  "zcsadm:x:6995:", "zcsview:x:6996:"]
        write(f"{etc}/passwd", "\n".join(passwd) + "\n")
        write(f"{etc}/group", "\n".join(group) + "\n")
        write(f"{etc}/hostname", NAMES[node - 1] + "\n")
        write(f"{etc}/hosts", f"127.0.0.1 localhost\n172.17.18.190 {SERVER_NAME} zcs-ha\n" +
              "".join(f"172.17.18.19{n} {NAMES[n - 1]}\n" for n in self.nodes))
        write(f"{etc}/corosync/corosync.conf", self.corosync_conf())
        write(f"{etc}/corosync/authkey", AUTHKEY, 0o400)
        write(f"{etc}/zcsmgr/zcsmgr.conf", self.zcsmgr_conf())
        for name, text in ssh.files(self.path("ssh-key")).items():
            write(f"{etc}/{name}", text, 0o600 if name == ssh.KEY else 0o644)
        write(f"{etc}/drbd.d/global_common.conf", "")  # not this host's
        for resource in self.resources:
            write(f"{etc}/drbd.d/{resource}.res", self.drbd_res(resource))
        if self.options.get("rtc"):
            write(self.node_path(node, "rtc"), "")
        write(self.node_path(node, "var", "upper", "lib", "corosync", ".keep"), "")
        write(self.node_path(node, "var", "upper", "lib", "zcsmgr", ".keep"), "")

    def add_agent(self, node, name, script):
        """Installs the OCF agent PROVIDER:TYPE on a node that has not booted yet."""
        layer = self.node_path(node, "agents")
        write(os.path.join(layer, "lib/ocf/resource.d", *name.split(":")), script, 0o755)
        write(self.node_path(node, "usr-layers"), layer)

    def _fill_command(self, directory):
        """The command that installs Zimbra's stand-in on a new file system."""
        return [os.path.join(QUICK_ZIMBRA, "mkfs_content"), directory, BUILD]

    def _format(self, image):
        run(["mkfs.ext4", "-q", "-F", "-b", "4096", "-E", "lazy_itable_init=0", image])

    def _make_disk(self, resource):
        template = self.path(resource + ".img")
        with open(template, "w", encoding="ascii") as file:
            file.truncate(self.DISK_MB * 1024 * 1024)
        self._format(template)
        fill = self._fill_command(self.path("mnt")) if resource == "optzimbra" else ["true"]
        run(["unshare", "--mount", "sh", "-ec",
             'mount --make-rprivate /; mkdir -p "$2"; mount -o loop "$1" "$2"; (shift 2; "$@"); '
             'umount "$2"',
             "sh", template, self.path("mnt"), *fill])
        for node in (1, 2):
            directory = self.node_path(node, "disk")
            os.makedirs(directory, exist_ok=True)
            run(["cp", "--sparse=always", template, f"{directory}/{resource}.img"])
            self._make_metadata(f"{directory}/{resource}")
        os.unlink(template)

    @staticmethod
    def _make_metadata(path):
        """What the stand-in keeps of a disk: both sides equal and up to date, no first sync."""
        size = os.path.getsize(path + ".img")
        generations = "".join(f"uuid {value:016X}\n" for value in (0xC0FFEE0000000010, 0, 0, 0))
        write(path + ".md", f"standin-md 1\nsize {size}\nflags 17\n{generations}")
        with open(path + ".bitmap", "w", encoding="ascii") as file:
            file.truncate(2 * ((size // 4096 + 7) // 8))

    # ---- network --------------------------------------------------------------------------

    def _switch(self, *arguments, check=True):
        return run(["nsenter", f"--net=/proc/{self.holder('switch')}/ns/net"] + list(arguments),
                   check=check)

    def client(self, *arguments, check=True, timeout=60):
        return run(self.client_command(*arguments), check=check, timeout=timeout)

    def client_command(self, *arguments):
        return ["nsenter", f"--net=/proc/{self.holder('client')}/ns/net"] + list(arguments)

    def address_for(self, port):
        """Where clients find that port."""
        return VIP

    def holder(self, name):
        return int(read(self.path(name + ".pid"), "0") or 0)

    def _hold_network(self, name):
        """An empty network namespace, held by a process of its own."""
        process = subprocess.Popen(["unshare", "--net", "sleep", "infinity"],
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL, start_new_session=True,
                                   preexec_fn=self.enter_cgroup("outside"))
        write(self.path(name + ".pid"), f"{process.pid}\n")
        ours = os.readlink("/proc/self/ns/net")
        until(f"the network of the {name}",
              lambda: os.readlink(f"/proc/{process.pid}/ns/net") != ours)

    def add_machine(self, name, bridge, address, mac=None):
        """One that is no node: a network namespace, at the switch's port BRIDGE-NAME."""
        self._hold_network(name)
        self._plug_in(bridge, f"{bridge}-{name}", self.holder(name), "eth0", address, mac)

    def _plug_in(self, bridge, port, pid, interface, address, mac=None):
        self._switch("ip", "link", "del", port, check=False)
        self._switch("ip", "link", "add", port, "type", "veth", "peer", "name", interface,
                     *(["address", mac] if mac else []), "netns", str(pid))
        self._switch("ip", "link", "set", port, "master", bridge, "up")
        run(["nsenter", f"--net=/proc/{pid}/ns/net", "sh", "-ec",
             f"ip addr add {address} dev {interface}; ip link set {interface} up; "
             "ip link set lo up"])

    def _plug_node_in(self, node, pid):
        for index, (bridge, interface) in enumerate(self.BRIDGES.items()):
            address = f"172.17.18.19{node}/24" if bridge == "lan" else f"10.77.{index}.{node}/24"
            self._plug_in(bridge, f"{bridge}{node}", pid, interface, address,
                          lan_mac(node) if bridge == "lan" else None)

    def _build_network(self):
        self._hold_network("switch")
        # The nodes inherit this. Otherwise each look of the audit walks the host's huge table of sockets.
        self._switch("sysctl", "net.ipv4.tcp_child_ehash_entries=1024", check=False)  # since Linux 6.1
        for bridge in self.BRIDGES:
            self._switch("ip", "link", "add", bridge, "type", "bridge", "stp_state", "0",
                         "forward_delay", "0", "mcast_snooping", "0")
            self._switch("ip", "link", "set", bridge, "up")
        if self.options.get("qdevice"):
            self.add_machine("arbiter", "vote", qnetd.ADDRESS + "/24")
        self.add_machine("client", "lan", "172.17.18.10/24")
        if self.options.get("gateway"):
            self.gateway_on()

    def _isolate(self, bridges):
        for node in self.nodes:
            for bridge in self.BRIDGES:
                self._switch("ip", "link", "set", "dev", f"{bridge}{node}", "type",
                             "bridge_slave", "isolated", "on" if bridge in bridges else "off",
                             check=False)
        write(self.path("isolated"), " ".join(bridges))

    def cut(self, *bridges):
        """A silent partition: no node reaches another, all links stay up, clients reach all."""
        self._isolate(bridges or tuple(self.BRIDGES))

    def separate(self, *nodes):
        """These do not reach each other; everybody else reaches them."""
        for node in nodes:
            for bridge in self.BRIDGES:
                self._switch("ip", "link", "set", "dev", f"{bridge}{node}", "type",
                             "bridge_slave", "isolated", "on")

    def heal(self):
        self._isolate(())

    def unplug(self, node, *bridges):
        for bridge in bridges or self.BRIDGES:
            self._switch("ip", "link", "set", f"{bridge}{node}", "down")

    def plug(self, node):
        for bridge in self.BRIDGES:
            self._switch("ip", "link", "set", f"{bridge}{node}", "up")

    def network_off(self):
        """The switch on which all cables and the management boards hang loses its power."""
        write(self.path("network-off"), "")
        for node in self.nodes:
            if self.is_on(node):
                self.unplug(node)

    def network_on(self):
        self._end("network-off")
        for node in self.nodes:
            if self.is_on(node):
                self.plug(node)

    def set_boards(self, seconds):
        """The management boards take so long to obey from now on."""
        self.options["board_s"] = seconds
        self.save_options()

    def bmc_unplug(self, node):  # noqa: ARG002, there is one for all
        """The node's management board can no longer be reached."""
        write(self.path("bmc-fail"), "")

    def bmc_plug(self, node):
        self.set_fault(node, "bmc-silent", False)
        self.set_fault(node, "bmc-forgot", False)
        self.set_fault(node, "migrated", False)
        self._end("bmc-fail", "bmc-slow", "bmc-hang", "network-off")

    def _end(self, *faults):
        for name in faults:
            if os.path.exists(self.path(name)):
                os.unlink(self.path(name))

    # ---- power ----------------------------------------------------------------------------

    def loops(self, node):
        return [self.loop(node, resource) for resource in self.resources]

    def switch_on(self, node):
        """Boots it, unless it is on or somebody else is booting it; then it waits for that one."""
        with open(self.node_path(node, "power.lock"), "w", encoding="ascii") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if self.is_on(node):
                return False
            self.boot(node)
            return True

    def boot(self, node):
        if self.is_on(node):
            raise LabError(f"{NAMES[node - 1]} is on already")
        self.crash(node)  # what is left of a node that was reset
        for name in ("ready", "go", "up"):
            if os.path.exists(self.node_path(node, name)):
                os.unlink(self.node_path(node, name))
        log = open(self.node_path(node, "console.log"), "a", encoding="utf-8")
        init = "node_systemd" if self.options.get("systemd") else "node_init"
        arguments = ["nsenter", f"--net=/proc/{self.holder('switch')}/ns/net",
                     *self._kernel(node), "unshare", "--net", "--mount", "--pid", "--uts", "--ipc",
                     "--cgroup", "--fork", "--kill-child=KILL", "bash",
                     os.path.join(PROGRAMS, init), self.node_path(node), NAMES[node - 1],
                     ",".join(map(str, self.loops(node))) if node <= 2 else ""]
        environment = {"PATH": self.search_path(), "HOME": "/root", "LANG": "C.UTF-8",
                       "SOURCE": SOURCE, "BUILD": BUILD, "PACKAGES": PACKAGES,
                       "DRBD": read(self.node_path(node, "drbd-version"), self.options["drbd"])}
        environment.update(self.sanitizers(node))
        process = subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                   start_new_session=True, env=environment,
                                   preexec_fn=self.enter_cgroup(node))
        log.close()
        write(self.node_path(node, "unshare.pid"), f"{process.pid}\n")

        def wait_for(name):
            def there():
                if process.poll() is not None:
                    raise LabError(f"{NAMES[node - 1]} did not boot:\n"
                                   f"{read(self.node_path(node, 'console.log'))}")
                return os.path.exists(self.node_path(node, name))
            until(f"{NAMES[node - 1]} boots", there)
        wait_for("ready")
        child = read(f"/proc/{process.pid}/task/{process.pid}/children").split()[0]
        self._plug_node_in(node, child)
        self._isolate((read(self.path("isolated"), "") or "").split())
        if os.path.exists(self.path("network-off")):
            self.unplug(node)
        write(self.node_path(node, "go"), "")
        wait_for("up")
        write(self.node_path(node, "init.pid"), child + "\n")  # from now on it counts as on
        if self.options.get("watchdog"):
            self._start_outside("watchdog", self.command(node, ["watchdog_lab", "/dev/watchdog"],
                                                         "outside"))

    def sanitizers(self, node):
        """Where a sanitized program of the node leaves its report."""
        log = self.node_path(node, "sanitizer")
        return {"ASAN_OPTIONS": f"log_path={log}", "UBSAN_OPTIONS": f"print_stacktrace=1:"
                f"log_path={log}"}

    def sanitizer_reports(self):
        names = [self.node_path(node, name) for node in self.nodes
                 for name in os.listdir(self.node_path(node)) if name.startswith("sanitizer")]
        return "\n".join(read(name, "") for name in names)

    def crash(self, node):
        """Cuts the power: everything of the node dies at once."""
        self._kill_cgroup(node)
        # What was mounted goes a moment later.
        until(f"the disks of {NAMES[node - 1]} are let go",
              lambda: not _loops_on(self.node_path(node)))
        for loop in self.loops(node) if "loops" in self.options else ():
            loops.give_back(loop)  # or another lab may be given it
        # The kernel keeps a network, and answers for it, while a connection in it is not over.
        for bridge in self.BRIDGES:
            self._switch("ip", "link", "del", f"{bridge}{node}", check=False)
        for name in ("init.pid", "unshare.pid"):
            if os.path.exists(self.node_path(node, name)):
                os.unlink(self.node_path(node, name))
        self.set_fault(node, "hung", False)

    def _kill_cgroup(self, name):
        path = self.cgroup(name)
        if not os.path.isdir(path):
            return
        cgroups.kill_all(path)
        for directory, _, _ in os.walk(path, topdown=False):
            os.rmdir(directory)

    def freeze(self, node):
        self._freeze(node, "1")

    def thaw(self, node):
        self._freeze(node, "0")

    def _freeze(self, node, value):
        write_now(os.path.join(self.cgroup(node), "cgroup.freeze"), value)

    # ---- the whole ------------------------------------------------------------------------

    def up(self, nodes=2, mode="manual", services=1, token=TOKEN_MS, boot=True, drbd="8.4.11",
           old=(), lease=None, qdevice=None, board_s=BOARD_S, silent_s=None, agent_timeout=None,
           pdus=False, watchdog=None, gateway=False, continue_alone_after=None, pinned=None,
           stall_grace=None, carrier_grace=None, drbd_times=None, rtc=False, systemd=False):
        """mode: manual, fencing or third-vote; drbd: the version that the stand-in plays; old: the
        nodes that have the system calls of Linux 4.18 alone; lease: None is one that suits the
        token; qdevice: see qnetd.device(); board_s: see bmc.py; silent_s: see answer_timeout in
        fence_lab; agent_timeout: `timeout` of the fence agents; pdus: two outlets are each node's
        level 2; watchdog: its timeout, in any mode; gateway: there is one, and zcsmgr.conf names it
        (then cut() powers both nodes off); pinned: the only node of a further service, a VIP;
        rtc: the nodes have one, even if this machine has none;
        systemd: set by SystemdCluster. shipped.py has the options of what we ship."""
        if os.path.exists(self.base):
            raise LabError(f"a lab is up in {self.base}, or was left there; `lab down` first")
        require_programs("corosync", "postfix")
        os.makedirs(self.base)
        os.chmod(self.base, 0o755)
        self.options = {"nodes": nodes, "mode": mode, "services": services, "token": token,
                        "drbd": drbd, "old": old, "lease": lease or 5 + 2 * token // 1000,
                        "qdevice": qdevice, "board_s": board_s, "silent_s": silent_s,
                        "agent_timeout": agent_timeout, "pdus": pdus, "gateway": gateway,
                        "watchdog": watchdog or (3 if mode == "third-vote" else None),
                        "continue_alone_after": continue_alone_after, "pinned": pinned,
                        "stall_grace": stall_grace, "carrier_grace": carrier_grace,
                        "drbd_times": drbd_times, "rtc": rtc, "systemd": systemd,
                        "loops": loops.take()}
        self.save_options()
        try:
            self._build(boot)
        except BaseException:
            self.down()
            raise

    def _build(self, boot):
        for resource in self.resources:
            self._make_disk(resource)
        self._build_network()
        for node in self.nodes:
            self._write_node(node)
        for outlet in OUTLETS:  # each PDU has its own address
            os.symlink("bmc.sock", self.path(outlet + ".sock"))
        self._start_outside("bmc", ["/usr/bin/python3", os.path.join(PROGRAMS, "bmc.py"), self.base])
        if self.options.get("qdevice"):
            self.start_qnetd()
        until("the management boards", lambda: os.path.exists(self.path("bmc.sock")))
        if boot:
            for node in self.nodes:
                self.boot(node)

    def _start_outside(self, name, arguments, cgroup="outside"):
        """Starts what does not end, or stand still, with a node."""
        with open(self.path(name + ".log"), "a", encoding="utf-8") as log:
            return subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                    start_new_session=True,
                                    preexec_fn=self.enter_cgroup(cgroup))

    def start_qnetd(self):
        """The quorum device's server, on a machine of its own."""
        require_programs("corosync-qnetd")
        command = qnetd.server(PACKAGES, self.base)
        self.qnetd = self._start_outside(
            "qnetd", ["nsenter", f"--net=/proc/{self.holder('arbiter')}/ns/net", *command])

    def stop_qnetd(self):
        os.killpg(self.qnetd.pid, signal.SIGKILL)
        self.qnetd.wait()

    def down(self):
        """Removes everything, whatever state it was left in."""
        self._kill_cgroup("outside")  # the power switch first, or it would boot what we crash
        for node in range(1, len(NAMES) + 1):
            if os.path.isdir(self.node_path(node)):
                self.crash(node)
        self._kill_cgroup("")
        if "loops" in self.options:
            loops.give_back(self.options.pop("loops"))
        if os.path.isdir(self.base):
            shutil.rmtree(self.base)

    def restore(self):
        """Undoes what a test did to nodes and links."""
        self.heal()
        for node in self.nodes:
            if self.has_fault(node, "no-power"):
                self.restore_power(node)
        self.end_faults()
        for node in self.nodes:
            self.bmc_plug(node)
            if self.has_fault(node, "hung"):
                self.crash(node)
            if self.switch_on(node):
                continue
            self.plug(node)
            self.exec(node, "sh", "-c", "rm -f /run/lab/zmcontrol-* /run/lab/no-restart "
                      "/var/lib/zcsmgr/filler")
            if not self.pids(node, "corosync"):
                self.exec(node, "corosync")

    def keep(self):
        """Says that this lab is there on purpose."""
        write(self.path("kept"), "")

    def is_kept(self):
        return os.path.exists(self.path("kept"))

    # ---- what is so, seen from outside ----------------------------------------------------

    def count_mails(self, witness):
        """Of all that it sent, what is in the mailboxes and the queue."""
        holder = next((node for node in self.nodes if self.facts(node)["mounted"]), None)
        if not holder:
            raise LabError("the mail's file system is mounted nowhere")
        return witness.count(holder)

    def facts(self, node):
        """What the node really has: promoted disks, mounts, addresses, the mail service."""
        pid = self.init_pid(node)
        facts = {"primary": [], "mounted": [], "addresses": [], "mail": False}
        if pid is None:
            return facts
        for name in self.resources:
            directory = RESOURCES[name][1]
            loop = self.loop(node, name)
            if node <= 2 and read(f"/sys/block/loop{loop}/loop/backing_file"):
                facts["primary"].append(name)
            mounts = read(f"/proc/{pid}/mountinfo", "") or ""
            if any(line.split(" ")[4] == directory and f" 7:{loop} " in line
                   for line in mounts.splitlines()):
                facts["mounted"].append(directory)
        trie = (read(f"/proc/{pid}/net/fib_trie", "") or "").split("\n")
        for address in (VIP, VIP_FILES):
            if any(f"|-- {address}" in line and "/32 host LOCAL" in trie[index + 1]
                   for index, line in enumerate(trie[:-1])):
                facts["addresses"].append(address)
        facts["mail"] = serves_mail(read(f"/proc/{pid}/net/tcp", "") or "", node)
        return facts


def serves_mail(sockets, node):
    """Whether the node's /proc/net/tcp has an SMTP server. A socket on the node's own address is none:
    the VIP does not lead there, and `zcsmgr setup` opens such a socket to test the firewall."""
    own = int.from_bytes(bytes((172, 17, 18, 190 + node)), sys.byteorder)
    listening = [fields[1] for fields in map(str.split, sockets.splitlines()[1:]) if fields[3] == "0A"]
    return any(one.endswith(f":{SMTP_PORT:04X}") and not one.startswith(f"{own:08X}") for one in listening)


def _loops_on(directory):
    """The loop devices on files below the directory."""
    found = []
    for name in os.listdir("/sys/block"):
        file = read(f"/sys/block/{name}/loop/backing_file", "")
        if file.startswith(directory + "/"):
            found.append(name)
    return found

# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts, networks and disks for the tests of the address and filesystem drivers.

Everything lives in namespaces that a sleeping process holds, and ends with it: nothing of the
machine's own network or mounts is touched.
"""
import contextlib
import json
import os
import queue
import signal
import subprocess
import sys
import threading
import time

from support.paths import BUILD, PROGRAMS
from support.waiting import until

IN_NAMESPACE = str(PROGRAMS / "in_namespace.py")
RESOURCE_PROGRAM = os.path.join(BUILD, "bin", "zcsmgr-resource")


def driver_words(config, resource, action, *options, program=RESOURCE_PROGRAM):
    """The run directory is beside the configuration, so that tests do not share one."""
    return [program, "--json", "--node", "a", "--config", config, "--run-dir", f"{config}.run", *options,
            action, "mail", resource]


def results(namespace, words):
    """What zcsmgr-resource prints. Its exit code only repeats that."""
    done = subprocess.run(namespace.words(*words), capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 0 or (done.returncode in (1, 2) and done.stdout), done
    return [json.loads(line) for line in done.stdout.splitlines()]


def command(*words, check=True, **options):
    done = subprocess.run(words, capture_output=True, text=True, timeout=60, **options)
    if check and done.returncode != 0:
        raise AssertionError(f"{words}: {done.returncode} {done.stdout} {done.stderr}")
    return done.stdout


class Namespace:
    """A set of namespaces (--net, --mount) of its own, and processes in it."""

    def __init__(self, *kinds):
        self.kinds = kinds
        more = ["--propagation", "private"] if "--mount" in kinds else []
        self.holder = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "unshare", *kinds, *more, "--",
             "sh", "-c", "echo; exec sleep infinity"], stdout=subprocess.PIPE)
        self.holder.stdout.readline()
        self.processes = []

    def words(self, *words):
        return ["nsenter", "--target", str(self.holder.pid), *self.kinds, "--", *words]

    def run(self, *words, **options):
        return command(*self.words(*words), **options)

    def start(self, *words, **options):
        process = subprocess.Popen(self.words(*words), **options)
        self.processes.append(process)
        return process

    def close(self):
        for process in self.processes:
            if process.poll() is None:
                process.send_signal(signal.SIGCONT)
                process.kill()
            process.wait()
        self.holder.kill()
        self.holder.wait()


class Driver:
    """zcsmgr-resource for one resource, in a namespace."""

    def __init__(self, namespace, path, resource, options=""):
        self.namespace = namespace
        self.config = str(path)
        self.type = resource.split(";")[0].split('"')[1]
        with open(path, "w", encoding="utf-8") as file:
            file.write(f"""services = ( {{ name = "mail"; nodes = [ "a", "b" ];
                stack = ( {{ {resource} {options} }} ); }} );\n""")

    def words(self, function, *options):
        return driver_words(self.config, self.type, function, *options)

    def call(self, function, *options):
        return results(self.namespace, self.words(function, *options))

    def outcome(self, function, *options):
        """The outcome and the text of probe, start, stop or detect; or monitor's verdict."""
        (line,) = self.call(function, *options)
        return line.get("outcome") or line.get("verdict"), line["text"]

    def findings(self, kind):
        return [line["text"] for line in self.call("validate") if line["finding"] == kind]

    def watch(self):
        return Watch(self.namespace, self.words("watch"))


class Watch:
    """A running watch(), and what it tells, each with the time when it was told."""

    def __init__(self, namespace, words):
        self.process = namespace.start(*words, stdout=subprocess.PIPE, text=True)
        self.told = queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            self.told.put((time.monotonic(), json.loads(line)))

    def expect(self, verdict, seconds=5.0, text=""):
        """Waits for the verdict with that text; (when, text). Others before it are passed over."""
        end = time.monotonic() + seconds
        seen = []
        while time.monotonic() < end:
            try:
                when, line = self.told.get(timeout=max(0.01, end - time.monotonic()))
            except queue.Empty:
                break
            if line["verdict"] == verdict and text in line["text"]:
                return when, line["text"]
            seen.append(line)
        raise AssertionError(f"no {verdict} '{text}' within {seconds} s, but {seen}")

    def pid(self):
        """Of the driver itself: nsenter executes it in its own place."""
        return self.process.pid

    def wakeups(self):
        with open(f"/proc/{self.pid()}/status", encoding="ascii") as file:
            for line in file:
                if line.startswith("voluntary_ctxt_switches"):
                    return int(line.split()[1])
        raise AssertionError("no such line")


class Lan:
    """A switch, and hosts with an eth0 at it."""

    def __init__(self):
        self.switch = Namespace("--net")
        self.hosts = {}
        self.switch.run("ip", "link", "add", "br0", "type", "bridge", "forward_delay", "0",
                        "mcast_snooping", "0")
        self.switch.run("ip", "link", "set", "br0", "up")

    def add(self, name, *addresses):
        host = self.hosts[name] = Namespace("--net", "--mount")
        self.switch.run("ip", "link", "add", f"to-{name}", "type", "veth", "peer", "name", "eth0",
                        "netns", str(host.holder.pid))
        self.switch.run("ip", "link", "set", f"to-{name}", "master", "br0", "up")
        host.run("mount", "-t", "sysfs", "sysfs", "/sys")
        host.run("ip", "link", "set", "lo", "up")
        for address in addresses:
            host.run("ip", "addr", "add", address, "dev", "eth0",
                     *(["nodad"] if ":" in address else []))
        # The kernel checks its own link-local address for a second or two: not what is tested.
        host.run("sysctl", "-qw", "net.ipv6.conf.eth0.accept_dad=0")
        host.run("ip", "link", "set", "eth0", "up")
        host.run("sysctl", "-qw", "net.ipv6.conf.eth0.accept_dad=1")
        until(f"{name}'s own address", lambda: "fe80" in self.usable(host), 5)
        return host

    @staticmethod
    def usable(host):
        return host.run("ip", "-6", "-o", "addr", "show", "dev", "eth0", "-tentative")

    def unplug(self, name):
        self.switch.run("ip", "link", "set", f"to-{name}", "down")

    def plug(self, name):
        self.switch.run("ip", "link", "set", f"to-{name}", "up")

    def close(self):
        for host in self.hosts.values():
            host.close()
        self.switch.close()


def mac_of(host):
    (link,) = json.loads(host.run("ip", "-j", "link", "show", "dev", "eth0"))
    return link["address"]


def addresses_of(host, interface="eth0"):
    """{address: its description by ip}"""
    (link,) = json.loads(host.run("ip", "-j", "addr", "show", "dev", interface))
    return {entry["local"]: entry for entry in link["addr_info"]}


def neighbour(host, address):
    """The hardware address under which the host would reach the address now, or None."""
    entries = json.loads(host.run("ip", "-j", "neigh", "show", "to", address, "dev", "eth0"))
    return entries[0].get("lladdr") if entries else None


def reaches(host, address):
    """Does the address answer the host? A closed port of it says so."""
    return subprocess.run(host.words(sys.executable, IN_NAMESPACE, "knock", address),
                          check=False).returncode == 0


class Disk:
    """A loop device with a filesystem on a sparse file."""

    def __init__(self, folder, fstype, size_mib=320):
        self.image = os.path.join(folder, f"disk.{fstype}")
        with open(self.image, "wb") as file:
            file.truncate(size_mib << 20)
        self.device = command("losetup", "--find", "--show", self.image).strip()
        # Or its kernel would go on writing the tables of a new ext4, and hold the disk.
        whole = ["-E", "lazy_itable_init=0"] if fstype == "ext4" else []
        command(f"mkfs.{fstype}", "-q", *whole, self.device)

    @property
    def name(self):
        return os.path.basename(self.device)

    def is_free(self):
        try:
            os.close(os.open(self.device, os.O_RDONLY | os.O_EXCL))
            return True
        except OSError:
            return False

    def close(self):
        command("losetup", "--detach", self.device)
        os.unlink(self.image)


@contextlib.contextmanager
def write_cache(device, mode):
    """Sets what the kernel assumes of a loop device's cache. That would outlast the device's use."""
    def set_mode(text):
        with open(path, "w", encoding="ascii") as file:
            file.write(text)

    path = f"/sys/block/{os.path.basename(device)}/queue/write_cache"
    set_mode(mode)
    try:
        yield
    finally:
        set_mode("write back")

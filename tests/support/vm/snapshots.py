# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair of machines with snapshots, and the helpers that the tests of rollbacks share."""

import contextlib
import fcntl
import os
import re
import subprocess

import pytest

from support.lab import cluster
from support.vm import guest_agent
from support.vm.machines import DISKS, DRBD_9, NAMES, Machines, run, write
from support.waiting import LabError

SNAPSHOT = "before"
MAILS_AFTER_SNAPSHOT = 15  # half a minute's worth
# A file this large reaches extents that are not in the snapshot's activity log.
LARGE_FILE, LARGE_FILE_MB = "/opt/zimbra/store/large", 16
RECOVERY_S = 150  # times Machines.PATIENCE


class Pair(Machines):
    DISK_IMAGES = {**Machines.DISK_IMAGES, "opt": "opt-small.img"}

    def drbd_res(self, resource="optzimbra"):
        """With the shipped rate control: a verification at a fixed high rate can starve an emulated node
        until it is fenced. SHA-256 would take minutes."""
        text = re.sub(r"\t+(c-plan-ahead|resync-rate) .*\n", "", super().drbd_res(resource))
        return text.replace("verify-alg sha256", "verify-alg crc32c")

    def snapshot(self, node, memory, name=SNAPSHOT):
        """Snapshots both disks of the running machine at one instant. Replaces a snapshot of that name."""
        self._monitor(node, "human-monitor-command", **{"command-line": f"delvm {name}"})
        os.sync()  # or the pause for the snapshot would include the host's backlog of writes
        if memory:
            error = guest_agent.monitor(self.node_path(node, "qmp"), "human-monitor-command", timeout=120,
                                        **{"command-line": f"savevm {name}"})
            assert not error
        else:
            self._monitor(node, "transaction", actions=[
                {"type": "blockdev-snapshot-internal-sync", "data": {"device": disk, "name": name}}
                for disk in DISKS])

    def roll_back(self, node, memory, power_on=True, name=SNAPSHOT, disks=DISKS):
        """As a hypervisor does: ends the machine's QEMU, and starts a new one from the snapshot."""
        with open(self.node_path(node, "power.lock"), "w", encoding="ascii") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # the BMC must not power it on meanwhile
            self.crash(node)
            if memory:
                self.boot(node, "-loadvm", name)
                return
            for disk in disks:
                run(["qemu-img", "snapshot", "-a", name, self.node_path(node, disk + ".qcow2")])
            if power_on:
                self.boot(node)

    def boot_with(self, node, option):
        """Boots once with that option on the kernel command line, and waits for the end of the boot."""
        usual = self.options["kernel"]
        self.options["kernel"] = [f"{options} {option}" for options in usual]
        self.switch_on(node)
        self.options["kernel"] = usual
        self.wait_up(node)
        self.exec(node, "systemctl", "is-system-running", "--wait", check=False, timeout=RECOVERY_S)

    def shut_down(self, node):
        self.start(node, "systemctl", "poweroff")
        self.until(f"{NAMES[node - 1]} has shut down", lambda: not self.is_on(node), RECOVERY_S)

    def read_boot_id(self, node):
        """Asks the guest agent, since the observer may not answer; see renew_observer()."""
        return self.exec(node, "cat", "/proc/sys/kernel/random/boot_id").stdout.strip()

    def has_rebooted(self, node, boot_id):
        try:
            return self.read_boot_id(node) != boot_id
        except (LabError, subprocess.TimeoutExpired):
            return False

    def renew_observer(self, node):
        """After a reboot within one QEMU process, QEMU may keep a dead client on the observer's socket."""
        address = {"type": "unix", "data": {"path": self.node_path(node, "observer")}}
        for backend in ({"type": "null", "data": {}},
                        {"type": "socket", "data": {"addr": address, "server": True, "wait": False}}):
            self._monitor(node, "chardev-change", id="observer", backend=backend)

    def wait_disconnected(self, node):
        self.until(f"DRBD on {NAMES[node - 1]} is disconnected", lambda: self.exec(
            node, "drbdadm", "cstate", "optzimbra").stdout.strip() in ("StandAlone", "WFConnection",
                                                                       "Connecting"), 15, 0.1)

    def is_ready(self):
        """Both nodes report that the service is served, and that it could fail over."""
        services = [self.service(node) for node in self.nodes]
        return all(service and service["phase"] == "active" and service["failover"]["ready"] and
                   service["users"]["state"] == "served" for service in services) and self.in_sync()

    def wait_ready(self):
        """Returns the active node."""
        self.until("the service is ready for a failover", self.is_ready, RECOVERY_S, 0.2)
        return self.wait_holder()


class KernelLog:
    """What DRBD logs from now on, on a node that must stay up."""

    def __init__(self, lab, node):
        self.lab, self.node, self.boot_id = lab, node, lab.read_boot_id(node)
        self.volume_kb = int(lab.exec(node, "cat", "/sys/block/drbd0/size").stdout) // 2
        lab.exec(node, "dmesg", "--clear")

    def text(self):
        assert self.lab.read_boot_id(self.node) == self.boot_id, f"{NAMES[self.node - 1]} has rebooted"
        return self.lab.exec(self.node, "dmesg").stdout

    def wait_reconnected(self):
        self.lab.until("DRBD has reconnected",
                       lambda: re.search("Handshake (to peer . )?successful", self.text()), RECOVERY_S, 0.3)

    def resyncs(self):
        """For each resync: this node's part in it, and the share of the volume that was to be copied."""
        return [(part, int(size_kb) / self.volume_kb) for part, size_kb in
                re.findall(r"Began resync as (\w+) \(will sync (\d+) KB", self.text())]


@pytest.fixture(autouse=True)
def saved_journals(built, request):
    yield
    folder = os.path.join(cluster.BUILD, "vm-logs", "drbd9" if DRBD_9 else "drbd8.4",
                          re.sub(r"\W+", "-", request.node.name).strip("-"))
    for node in built.nodes:
        with contextlib.suppress(LabError, subprocess.TimeoutExpired):  # the node may be off
            journal = built.exec(node, "journalctl", "--no-hostname", "-o", "short-precise", "-n", "4000",
                                 "_TRANSPORT=kernel", "+", "_SYSTEMD_UNIT=zcsmgr.service", "+",
                                 "_SYSTEMD_UNIT=corosync.service")
            write(os.path.join(folder, NAMES[node - 1] + ".log"), journal.stdout)
    print(f"The journals are in {folder}")


def write_after_snapshot(lab, active, mail):
    """Returns the checksum of the large file."""
    wanted = mail.acknowledged() + MAILS_AFTER_SNAPSHOT
    lab.exec(active, "dd", "if=/dev/urandom", f"of={LARGE_FILE}", "bs=1M", f"count={LARGE_FILE_MB}",
             "conv=fsync")
    lab.until("more mail is acknowledged", lambda: mail.acknowledged() >= wanted, 60)
    return lab.exec(active, "cksum", LARGE_FILE).stdout


def wait_writing_alone(lab, node):
    lab.wait_active(node)
    lab.exec(node, "sh", "-ec", "touch /opt/zimbra/store/alone; sync -f /opt/zimbra", timeout=RECOVERY_S)


def rollback_events(lab):
    return [event for node in lab.nodes for event in lab.news(node, "NODE_ROLLED_BACK")]


def reboot(lab, node):
    boot_id = lab.read_boot_id(node)
    lab.start(node, "systemctl", "reboot")
    lab.until("the node has rebooted", lambda: lab.has_rebooted(node, boot_id), RECOVERY_S, 1)
    lab.renew_observer(node)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Emulated machines with a second DRBD resource of up to 2 TiB, on LVM and a sparse disk. zcsmgr does not
manage that resource, but keeps its mail service running beside it."""

import contextlib
import os
import re
import time
from typing import Iterator

from support.lab.cluster import SOURCE, read, run
from support.vm.machines import DRBD_9, Machines

from managers import Stage

RESOURCE, DEVICE, VOLUME, DIRECTORY = "large", "/dev/drbd9", "/dev/large/replica", "/mnt/large"
DISK, DISK_GIB = "vdc", 2400
LOAD = "/usr/local/sbin/disk-load"
TUNING = r"^\s*(c-\S+|resync-rate|al-extents|max-buffers) .*\n"

Options = dict[str, str]  # the lines that tune DRBD, by section: "net" and "disk"


class Traffic:
    """On the standby's disk."""
    read_mib = written_mib = seconds = 0.0


class LargeDisk(Stage):
    PROCESSORS = Machines.PROCESSORS

    def boot(self, node: int, *more: str) -> None:
        image = self.node_path(node, "large.img")
        run(["truncate", "-s", f"{DISK_GIB}G", image])
        super().boot(node, *more, "-drive", f"file={image},format=raw,if=none,id=large,cache=unsafe,"
                     "discard=unmap,detect-zeroes=unmap", "-device", "virtio-blk-pci,drive=large,addr=0x1e")

    def shell(self, node: int, script: str) -> str:
        return self.exec(node, "bash", "-ec", script, timeout=900).stdout

    def on_both(self, script: str) -> None:
        for node in self.nodes:
            self.shell(node, script)

    def prepare(self) -> None:
        self.install("disk-load", LOAD)
        self.on_both(f"vgcreate -qq large /dev/{DISK}; mkdir {DIRECTORY}")

    # ---- the speed of the hardware --------------------------------------------------------

    def limit_link(self, mbit: int) -> None:
        for node in self.nodes:
            self._switch("tc", "qdisc", "replace", "dev", f"disk{node}", "root", "tbf", "rate", f"{mbit}mbit",
                         "burst", f"{max(mbit // 2, 80)}k", "latency", "20ms")

    def limit_disk(self, node: int, mib_s: int = 0, iops: int = 0) -> None:
        """For reads and writes together; 0: no limit."""
        self._monitor(node, "block_set_io_throttle", device="large", bps=mib_s << 20, bps_rd=0, bps_wr=0,
                      iops=iops, iops_rd=0, iops_wr=0)

    # ---- the resource ---------------------------------------------------------------------

    def _configure(self, options: Options) -> None:
        """The example of conf/, with these options in place of its tuning."""
        text = read(os.path.join(SOURCE, "conf", "optzimbra-drbd9.res" if DRBD_9 else "optzimbra.res"))
        text = re.sub(TUNING + r"|^\s*(fencing|fence-peer) .*\n", "", text, flags=re.M)
        for old, new in (("optzimbra", RESOURCE), ("/dev/drbd0 minor 0", f"{DEVICE} minor 9"),
                         ("/dev/vdb1", VOLUME), ("192.168.10.", "10.77.2."), (":7788", ":7799"),
                         *((f"\t{name} {{", f"\t{name} {{ {lines}") for name, lines in options.items())):
            text = text.replace(old, new)
        for node in self.nodes:
            self.put(node, f"/etc/drbd.d/{RESOURCE}.res", text)

    @contextlib.contextmanager
    def resource(self, gib: int, options: Options, metadata: str = "") -> Iterator[None]:
        """A new resource that is in sync, and Primary on node 1. metadata: options for create-md."""
        self._configure(options)
        self.on_both(f"lvcreate -qq -y -L {gib}g -n replica large; dmesg --clear\n"
                     f"drbdadm -- --force {metadata} create-md {RESOURCE}; drbdadm up {RESOURCE}")
        try:
            self.shell(1, f"drbdadm wait-connect {RESOURCE}\n"
                       f"drbdadm new-current-uuid --clear-bitmap {RESOURCE}/0; drbdadm primary {RESOURCE}")
            yield
        finally:
            self.on_both(f"! mountpoint -q {DIRECTORY} || umount {DIRECTORY}\n"
                         f"drbdadm disconnect --force {RESOURCE} || true; drbdadm down {RESOURCE}\n"
                         "lvremove -qq -y large")

    def retune(self, options: Options) -> None:
        self._configure(options)
        self.on_both(f"drbdadm adjust {RESOURCE}")

    def disconnections(self) -> int:
        return len(re.findall(rf"drbd {RESOURCE}\b.*Connection closed", self.shell(1, "dmesg")))

    def load(self, name: str, path: str = DEVICE, **options: float) -> float:
        """Runs guest/disk-load on the Primary."""
        arguments = " ".join(f"--{option} {value}" for option, value in options.items())
        return float(self.shell(1, f"{LOAD} {name} {path} {arguments}"))

    def disk_mib(self, node: int) -> tuple[float, float]:
        """What the node has read from the disk and written to it so far. Asks QEMU, not the busy guest."""
        stats, = (one["stats"] for one in self._monitor(node, "query-blockstats") if one["device"] == "large")
        return stats["rd_bytes"] / (1 << 20), stats["wr_bytes"] / (1 << 20)

    @contextlib.contextmanager
    def standby_traffic(self) -> Iterator[Traffic]:
        traffic, before, began = Traffic(), self.disk_mib(2), time.monotonic()
        yield traffic
        traffic.read_mib, traffic.written_mib = (new - old for new, old in zip(self.disk_mib(2), before))
        traffic.seconds = time.monotonic() - began

# SPDX-License-Identifier: GPL-2.0-or-later
"""A loop device whose writes can be slowed down or stalled. Its backing file is served through FUSE."""
import subprocess
import sys
from pathlib import Path

from support.drivers.netfs_util import Disk, command
from support.paths import PROGRAMS

MIB = 1 << 20
SIZE = 320 * MIB
SERVER = PROGRAMS / "slow_file.py"


class SlowDisk(Disk):
    """Has an ext4, and is fast until set_rate() is called."""

    def __init__(self, folder):
        self.folder = Path(folder)
        self.image = str(self.folder / "image")
        with open(self.image, "wb") as file:
            file.truncate(SIZE)
        command("mkfs.ext4", "-q", "-b", "4096", "-J", "size=64", "-E", "lazy_itable_init=0", self.image)
        (self.folder / "served").touch()
        self.set_rate(float("inf"))
        self.server = subprocess.Popen(["unshare", "--mount", sys.executable, SERVER, self.folder],
                                       stdout=subprocess.PIPE, text=True)
        assert self.server.stdout.readline() == "ready\n"
        self.device = command("nsenter", "--target", str(self.server.pid), "--mount", "losetup", "--find",
                              "--show", self.folder / "served").strip()

    def set_rate(self, mib_per_s):
        """0 stalls the writes until the next call."""
        (self.folder / "rate.new").write_text(str(mib_per_s))
        (self.folder / "rate.new").rename(self.folder / "rate")

    def in_flight(self):
        return sum(map(int, Path(f"/sys/block/{self.name}/inflight").read_text().split()))

    def close(self):
        super().close()
        self.server.kill()
        self.server.wait()

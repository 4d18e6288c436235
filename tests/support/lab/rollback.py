# SPDX-License-Identifier: GPL-2.0-or-later
"""A hypervisor's snapshot of a node's disks."""

import shutil
import time

from support.lab.cluster import run
from support.lab.watched import NAMES

DISKS = ("disk", "state.img")
SHORTEST_S = 20  # a shorter step back in time may go unnoticed


class Snapshot:
    def __init__(self, lab, node, directory, disks=DISKS):
        self.lab, self.node, self.disks = lab, node, disks
        self.directory = directory / NAMES[node - 1]
        self.directory.mkdir()
        lab.freeze(node)
        try:
            self.copy([lab.node_path(node, disk) for disk in disks], self.directory)
        finally:
            lab.thaw(node)
        self.taken = time.monotonic()

    @staticmethod
    def copy(paths, directory):
        run(["cp", "-a", "--sparse=always", *paths, str(directory)])

    def grow_old(self):
        time.sleep(max(0, self.taken + SHORTEST_S - time.monotonic()))

    def restore(self):
        """The node's BMC is off too, so the node returns before anything has proved it off."""
        self.lab.lose_power(self.node)
        self.copy([self.directory / disk for disk in self.disks], self.lab.node_path(self.node))
        shutil.rmtree(self.directory)

    def start(self):
        self.lab.restore_power(self.node)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A place for the filesystem driver: a disk, and a directory to mount it on in a mount namespace."""
import os
import subprocess
import sys

import pytest

from support.drivers import holding, netfs_util
from support.drivers.netfs_util import Disk, Driver, Namespace
from support.waiting import until


class Place:
    """A node's mount namespace with a disk and a directory to mount it on."""

    def __init__(self, folder, fstype, disk=None):
        self.folder = str(folder)
        self.fstype = fstype
        self.directory = os.path.join(self.folder, "mail")
        os.mkdir(self.directory)
        self.disk = disk or Disk(self.folder, fstype)
        self.host = Namespace("--mount")

    def driver(self, device=None, directory=None, options=""):
        return Driver(self.host, os.path.join(self.folder, "zcsmgr.conf"),
                      f'type = "filesystem"; device = "{device or self.disk.device}"; '
                      f'directory = "{directory or self.directory}"; fstype = "{self.fstype}";',
                      options)

    def up(self):
        """A driver that has mounted it."""
        driver = self.driver()
        assert driver.outcome("start")[0] == "ok"
        return driver

    def mounts(self):
        """[(target, options)] of the disk."""
        lines = self.host.run("findmnt", "-rn", "-o", "TARGET,OPTIONS", "-S", self.disk.device,
                              check=False).splitlines()
        return [tuple(line.split(" ")) for line in lines]

    def hold(self, way, path=None):
        """A process that keeps it busy in one of the ways of netfs_util or of holding.py."""
        program = [holding.__file__] if hasattr(holding, way) else [netfs_util.IN_NAMESPACE, "hold"]
        process = self.host.start(sys.executable, *program, way, path or self.directory,
                                  stdout=subprocess.PIPE, text=True)
        assert process.stdout.readline() == "ready\n"
        return process

    def container(self, propagation, *options):
        """A process in a mount namespace of its own."""
        process = self.host.start("unshare", "--mount", *options, "--propagation", propagation, "--",
                                  "sh", "-c", "echo ready; exec sleep 1000",
                                  stdout=subprocess.PIPE, text=True)
        assert process.stdout.readline() == "ready\n"
        return process

    def close(self):
        self.host.close()
        until("the disk is free", self.disk.is_free, 5)
        self.disk.close()


@pytest.fixture(name="place", params=["ext4", "xfs", "btrfs"])
def _place(request, tmp_path):
    place = Place(tmp_path, request.param)
    yield place
    place.close()


@pytest.fixture(name="ext4")
def _ext4(tmp_path):
    place = Place(tmp_path, "ext4")
    yield place
    place.close()


@pytest.fixture(name="xfs")
def _xfs(tmp_path):
    place = Place(tmp_path, "xfs")
    yield place
    place.close()

# SPDX-License-Identifier: GPL-2.0-or-later
"""Who has a DRBD device open, so that it cannot become Secondary, is named by the driver."""
import os
import subprocess
import sys

from support.drbd.driver import Driver
from support.drivers import holding
from support.drivers.netfs_util import command


def test_a_loop_device_on_it_is_named(pair):
    driver = Driver(pair.a)
    assert driver.outcome("start") == "ok"
    # The stand-in's device is a loop device itself, and only those it needs are in the node's /dev.
    device = pair.a.run("stat", "--format=/dev/loop%Lr", "/dev/drbd0", check=True).out.strip()
    loop = command("losetup", "--find", "--show", device).strip()
    pair.a.run("mknod", loop, "b", "7", loop.removeprefix("/dev/loop"), check=True)
    try:
        told = driver.call("stop", timeout=3)
    finally:
        command("losetup", "--detach", loop)
    assert told == {"outcome": "failed", "text": "r0: the device is held open, by loop device "
                    f"{loop} (losetup -d {loop})"}
    assert driver.outcome("stop") == "ok"


def test_a_process_whose_first_thread_has_ended_is_named(pair):
    driver = Driver(pair.a)
    assert driver.outcome("start") == "ok"
    holder = pair.a.start(sys.executable, os.path.abspath(holding.__file__), "first_thread_ended",
                          "/dev/drbd0", stdout=subprocess.PIPE)
    assert holder.stdout.readline() == "ready\n"
    text = driver.call("stop", timeout=3)["text"]
    holder.kill()
    assert text.startswith("r0: the device is held open, by process ")
    assert text.endswith(" (python3)")

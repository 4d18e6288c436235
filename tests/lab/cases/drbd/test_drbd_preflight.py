# SPDX-License-Identifier: GPL-2.0-or-later
"""What would keep a DRBD resource from being demoted or promoted is found before the stop."""
import json
import subprocess

import pytest

from support.drbd.driver import Driver
from support.manual import advice
from support.waiting import until

MOUNT = '}, { type = "filesystem"; device = "/dev/drbd0"; directory = "/mnt"; fstype = "ext4";'


def obstacle(driver, *options):
    """Returns its text, or "" if there is none."""
    result = json.loads(driver.node.run(*driver.command("preflight", *options)).out)
    assert result["outcome"] in ("ok", "busy")
    return result["text"] if result["outcome"] == "busy" else ""


@pytest.fixture(name="active")
def _active(pair):
    driver = Driver(pair.a)
    assert driver.outcome("start") == "ok"
    return driver


def test_a_broken_configuration_and_suspended_io(pair, active):
    standby = Driver(pair.b)
    assert obstacle(active, "--active") == obstacle(standby) == ""
    (pair.b.dir / "drbd.d" / "r0.res").write_text("resource r0 { protocol")
    assert "correct DRBD's configuration on this node" in obstacle(standby)
    pair.configure()
    pair.a.adm("suspend-io")
    assert "DRBD has suspended I/O on r0" in obstacle(active, "--active")
    pair.a.adm("resume-io")
    assert obstacle(active, "--active") == obstacle(standby) == ""
    assert active.outcome("probe") == "up" and standby.outcome("probe") == "down"


def test_a_process_has_the_device_of_a_file_system_open(pair, active):
    user = pair.a.start("sh", "-c", "exec 9</dev/drbd0; echo; exec sleep 1000", stdout=subprocess.PIPE)
    user.stdout.readline()
    assert obstacle(active, "--active") == "", "without a file system, it may be the service"
    driver = Driver(pair.a, MOUNT)
    text = obstacle(driver, "--active")
    assert "sleep (process " in text and "has /dev/drbd0 open" in text
    assert user.poll() is None
    pair.a.run("sh", "-c", advice.script(text), check=True)
    user.wait(5)
    assert obstacle(driver, "--active") == ""
    assert driver.outcome("stop") == "ok"


# The stand-in has one socket, so its pings queue behind the data. DRBD's do not.
@pytest.mark.pair(net="ping-int 20; ping-timeout 100; timeout 150; connect-int 20;")
def test_writes_wait_for_a_slow_standby(pair, active):
    def write(script):
        return pair.a.start("sh", "-c", script.format(dd="dd if=/dev/zero of=/dev/drbd0 status=none"))

    writer = write("while [ ! -e /run/enough ]; do {dd} bs=64k count=100 oflag=direct; done")
    for _ in range(3):
        assert "wait for the standby" not in obstacle(active, "--active"), "a busy disk is not slow"
    pair.a.run("touch", "/run/enough", check=True)
    writer.wait(30)
    pair.a.run("tc", "qdisc", "add", "dev", "eth0", "root", "tbf", "rate", "200kbit", "burst", "16k",
               "latency", "100ms", check=True)
    writer = write("{dd} bs=1M count=8 conv=fsync")
    until("the refusal", lambda: "writes to r0 wait for the standby" in obstacle(active, "--active"), 10)
    pair.a.run("tc", "qdisc", "del", "dev", "eth0", "root", check=True)
    writer.wait(60)
    assert obstacle(active, "--active") == ""

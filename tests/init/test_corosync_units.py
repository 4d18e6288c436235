# SPDX-License-Identifier: GPL-2.0-or-later
"""The drop-ins for Corosync and corosync-qdevice, and zcsmgr-qdevice.service, with Debian's units and
programs. One node, whose quorum server does not answer."""

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from support.init.box import Box
from support.paths import SOURCE
from support.waiting import until

UNITS = "/etc/systemd/system"
NODE = """totem {
    version: 2
    cluster_name: box
}
nodelist {
    node {
        nodeid: 1
        name: astapor
        ring0_addr: 127.0.0.1
    }
}
quorum {
    provider: corosync_votequorum
%s}
"""
DEVICE = """device {
    model: net
    votes: 1
    net {
        host: 127.0.0.1
        tls: off
    }
}
"""


def unpack(box: Box, package: str) -> None:
    root = Path(f"/proc/{box.init}/root")
    subprocess.run(["cp", "-a", SOURCE / "build-packages" / package / "usr/sbin", root / "usr"], check=True)
    box.write(f"{UNITS}/{package}.service",
              (SOURCE / "build-packages" / package / f"lib/systemd/system/{package}.service").read_text())


@pytest.fixture
def box(tmp_path: Path) -> Iterator[Box]:
    made = Box(tmp_path)
    made.exec("sh", "-ec", "mkdir -p /etc/corosync /var/lib/corosync /dev/shm; ip link set lo up")
    unpack(made, "corosync")
    for unit in ("corosync", "corosync-qdevice"):
        made.exec("mkdir", "-p", f"{UNITS}/{unit}.service.d")
        made.write(f"{UNITS}/{unit}.service.d/zcsmgr.conf", (SOURCE / f"init/{unit}.drop-in").read_text())
    made.write(f"{UNITS}/zcsmgr-qdevice.service", (SOURCE / "init/zcsmgr-qdevice.service").read_text())
    yield made
    made.close()


def start(box: Box, device: str) -> None:
    box.write("/etc/corosync/corosync.conf", NODE % device)
    box.exec("systemctl", "daemon-reload")
    box.exec("systemctl", "start", "corosync")
    until("all jobs are done", lambda: not box.exec("systemctl", "list-jobs", "--no-legend").stdout, 60)


def invocation(box: Box, unit: str) -> str:
    return box.exec("systemctl", "show", "--value", "-p", "InvocationID", unit).stdout.strip()


@pytest.mark.parametrize("has_package", [False, True])
def test_without_a_device_nothing_else_starts_or_fails(box: Box, has_package: bool) -> None:
    if has_package:
        unpack(box, "corosync-qdevice")
    start(box, "")
    assert box.active("corosync") == "active"
    assert invocation(box, "corosync-qdevice") == ""
    assert "qdevice" not in box.exec("systemctl", "--failed").stdout


def test_with_a_device_the_disabled_client_follows_corosync(box: Box) -> None:
    unpack(box, "corosync-qdevice")
    start(box, DEVICE)
    assert box.active("corosync-qdevice") == "active"

    for victim in ("corosync-qdevice", "corosync"):
        before = invocation(box, victim)
        box.kill(victim)
        until(f"all is back after a crash of {victim}", lambda: invocation(box, victim) != before and
              box.active("corosync") == box.active("corosync-qdevice") == "active", 60)

    box.exec("sh", "-ec", "systemctl restart corosync; systemctl stop corosync")
    until("all jobs are done", lambda: not box.exec("systemctl", "list-jobs", "--no-legend").stdout, 60)
    assert "active" not in (box.active("corosync"), box.active("corosync-qdevice")), "the stop was undone"
    assert box.active("zcsmgr-qdevice") == "inactive"

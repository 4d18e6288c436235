# SPDX-License-Identifier: GPL-2.0-or-later
"""Systems with cgroups as they were: one boots with version 1 alone, as EL 8 does, the other with
both versions side by side, as Ubuntu 20.04 does."""

import json

import pytest

from support.lab.cluster import write

LAB = {"boot": False}
LEGACY = "systemd.unified_cgroup_hierarchy=0 systemd.legacy_systemd_cgroup_controller=1"
HYBRID = "systemd.unified_cgroup_hierarchy=0 systemd.legacy_systemd_cgroup_controller=0"


def reboot(lab, kernel):
    """Both at once, with these options of their kernels from now on."""
    lab.options["kernel"] = kernel
    write(lab.path("lab.json"), json.dumps(lab.options))
    for node in lab.nodes:
        lab.crash(node)
    for node in lab.nodes:
        lab.switch_on(node)


@pytest.fixture(scope="module")
def built(built):
    reboot(built, (LEGACY, HYBRID))
    yield built
    reboot(built, ("", ""))


def cgroups(lab, node, program):
    """Those that its processes are in, of all hierarchies."""
    return lab.exec(node, "sh", "-c", 'for pid in $(pgrep -x "$1"); do cat /proc/$pid/cgroup; done',
                    "sh", program).stdout


def empty_ones(lab, node):
    """What is left of children that have ended."""
    return lab.exec(node, "sh", "-c", """
        find /sys/fs/cgroup -path '*/service-zimbra/*/*' -type d | while read -r path; do
            [ -n "$(cat "$path/cgroup.procs")" ] || echo "$path"
        done""").stdout


def test_each_takes_over_from_the_other(lab, mail, active, passive):
    mounted = [lab.exec(node, "cat", "/proc/mounts").stdout for node in lab.nodes]
    assert ["cgroup2" in mounts for mounts in mounted] == [False, True]
    assert all("name=systemd" in mounts for mounts in mounted)
    for loser, heir in ((active, passive), (passive, active)):
        lab.crash(loser)
        lab.wait_active(heir)
        mail.flows()
        for program in lab.SUITE:
            assert "/zcsmgr.service/service-zimbra/payload\n" in cgroups(lab, heir, program)
        assert "/service-zimbra/monitors/" in cgroups(lab, heir, "zcsmgr-watch")
        lab.until("it is switched on again", lambda: lab.is_on(loser))
        lab.wait_back(loser)
        lab.wait_sync()
        lab.until("no cgroup of a child outlives it", lambda: not empty_ones(lab, heir))

# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the units of a SystemdCluster were not restarted."""

from support.lab.systemd_cluster import SystemdCluster
from support.lab.watched import NAMES

TROUBLE = {"RESOURCE_FAILED", "START_FAILED", "STOP_FAILED", "MOVE_FAILED_HERE", "FENCING", "RESET"}


def gather(lab: SystemdCluster, node: int) -> None:
    for service in lab.services:
        lab.wait_sync(service)
        lab.zcsmgr(node, "move", service, NAMES[node - 1])
        lab.wait_active(node, service)


def invocations(lab: SystemdCluster, node: int, *units: str) -> list[str]:
    """The same as long as none of the units is restarted."""
    found = lab.exec(node, "systemctl", "show", "--value", "-p", "InvocationID", *units).stdout.split()
    assert len(found) == len(units)
    return found


def assert_undisturbed(lab: SystemdCluster, active: int) -> None:
    assert [record for node in lab.nodes for record in lab.news(node) if record["code"] in TROUBLE] == []
    for name in lab.services:
        service = lab.service(active, name)
        assert (service["holder"], service["phase"], service["failures"]) == (NAMES[active - 1], "active", 0)

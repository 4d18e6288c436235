# SPDX-License-Identifier: GPL-2.0-or-later
"""Two guests on two Proxmox hosts, with a quorum device and the watchdog."""

import os

import pytest

from support.hypervisors.proxmox_hosts import ProxmoxHosts
from support.lab.cluster import write
from support.lab.reloading import reloaded
from support.waiting import until

LAB = {"mode": "fencing", "token": 1000, "qdevice": {"algorithm": "ffsplit"}, "watchdog": 5}

# The BMC of a guest's host. It only takes notes.
HOST_BMC = """#!/bin/sh
case $(sed -n 's/^action=//p') in
status) [ ! -e "$0.off" ] || exit 2 ;;
off) touch "$0.off" "$0.was-off" ;;
on) rm "$0.off" ;;
esac
"""


@pytest.fixture(scope="module")
def kind():
    return ProxmoxHosts


def fence_braavos(lab):
    before = lab.init_pid(2)
    lab.zcsmgr(1, "fence", "braavos", "--yes")
    assert lab.news(1, "FENCED")
    until("braavos is powered on again", lambda: lab.init_pid(2) not in (None, before), 90)
    lab.wait_back(2)


def test_a_vm_is_powered_off_and_on_by_its_host(lab, mail):
    fence_braavos(lab)


def test_a_migrated_resource_of_the_ha_manager_is_powered_off_and_on(lab):
    lab.set_fault(2, "moved")
    lab.set_fault(2, "ha")
    fence_braavos(lab)


def test_a_host_keeps_its_power_when_proxmox_has_stopped_the_guest(lab):
    write(lab.path("fence_ipmilan"), HOST_BMC, 0o755)
    entry = lab.pve_entry(2)
    with reloaded(lab, lab.zcsmgr_conf().replace(
            entry, entry + ",\n" + lab.entry(2, "fence_ipmilan", "", level=2))):
        fence_braavos(lab)
    assert not os.path.exists(lab.path("fence_ipmilan.was-off"))


def test_when_a_host_dies_the_lease_allows_the_failover(lab, mail):
    lab.crash_host(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert lab.news(2, "CLEARED_EXPIRED")
    assert not lab.news(2, "FENCED")
    lab.boot_host(1)
    lab.switch_on(1)
    lab.wait_back(1)


def test_a_missing_privilege_is_named_when_the_power_off_fails(lab):
    with reloaded(lab, lab.zcsmgr_conf().replace(
            lab.pve_entry(2), lab.pve_entry(2, username="auditor@pve", power_timeout="2"))):
        assert lab.zcsmgr(1, "fence", "braavos", "--yes", check=False).returncode != 0
        assert "VM.PowerMgmt" in lab.news(1, "FENCE_FAILED")[0]["detail"]


@pytest.mark.parametrize("changes, level, fix", [
    ({"ssl_insecure": ""}, "ERROR", "ssl_insecure=1"),
    ({"username": "zcsmgr@pve!fence"}, "ERROR", "API token"),
    ({"password": "wrong"}, "ERROR", "realm"),
    ({"username": "nobody@pve"}, "ERROR", "VM.Audit"),
    ({"pve_node_auto": ""}, "ERROR", "pve_node_auto=1"),
    ({"pve_node_auto": "", "pve_node": "pve1"}, "ERROR", "pve_node_auto=1"),
    ({"pve_node_auto": "", "pve_node": "pve2"}, "WARNING", "pve_node_auto=1")])
def test_check_names_the_fix(built, changes, level, fix):
    assert built.findings(1, level) == []
    built.put(1, "/etc/zcsmgr/zcsmgr.conf",
              built.zcsmgr_conf().replace(built.pve_entry(2), built.pve_entry(2, **changes)))
    try:
        found, = built.findings(1, level)
    finally:
        built.put(1, "/etc/zcsmgr/zcsmgr.conf", built.zcsmgr_conf())
    assert fix in found

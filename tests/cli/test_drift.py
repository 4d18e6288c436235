# SPDX-License-Identifier: GPL-2.0-or-later
"""Obstacles of setup that arise later, on made-up machines.
tests/lab/cases/test_drift.py has the real Corosync."""
import pytest

from support.setup.example_pairs import Machine

from verbs import drift  # test_setup_machines has set the path

VIP = "172.17.18.19"
CLOUD = "/etc/cloud/cloud.cfg"
MANAGED = "cloud_init_modules:\n - update_etc_hosts\nmanage_etc_hosts: true\n"
UDPU = {"/etc/corosync/corosync.conf": "totem {\ntransport: udpu\n}\n"}
RUNNING = {"corosync-cmapctl": "totem.transport (str) = udpu\nnodelist.node.0.nodeid (u32) = 739316415\n"}


def objects(files, has_drbd=True, **answers):
    machine = Machine("braavos", {**UDPU, **files}, {**RUNNING, **answers})
    return [name for name, _ in drift.problems(machine, has_drbd, [VIP])]


@pytest.mark.parametrize("path, faulty, healthy", [
    ("/etc/network/interfaces", f"  address {VIP}", f"address {VIP}2\n#address {VIP}\ndns-nameservers {VIP}"),
    ("/etc/netplan/a.yaml", f'  - "{VIP}/24"', f"nameservers:\n  addresses:\n  - {VIP}\n- to: {VIP}/32"),
    ("/etc/netplan/a.yaml", f"addresses: [{VIP}2/24, {VIP}/24]", f"addresses: [{VIP}2/24] # , {VIP}/24"),
    ("/etc/systemd/network/a.network", f"Address={VIP}/24", f"DNS={VIP}"),
    ("/etc/sysconfig/network-scripts/ifcfg-eth0", f'IPADDR1="{VIP}"', f"DNS1={VIP}"),
    ("/etc/NetworkManager/system-connections/a", f"address2={VIP}/24", f"address1={VIP}2/24,{VIP}"),
])
def test_a_network_file_may_name_the_vip_but_not_assign_it(path, faulty, healthy):
    assert objects({path: faulty}) == [path]
    assert objects({path: healthy}) == []


def test_cloud_init_may_manage_the_hosts_file_if_the_vip_keeps_its_name():
    files = {CLOUD: MANAGED, "/etc/hosts": f"{VIP} mail.got.com\n"}
    assert objects(files) == ["/etc/hosts"]
    assert objects({**files, "/etc/cloud/templates/hosts.debian.tmpl": files["/etc/hosts"]}) == []
    assert objects({**files, CLOUD: MANAGED.replace("true", "localhost")}) == []
    assert objects({**files, "/etc/hosts": "127.0.0.1 localhost\n"}) == []


def test_only_a_policy_that_is_known_to_block_the_handler_is_reported():
    linbit = "200 drbd pp\n100 unconfined pp\n"
    assert objects({}, getenforce="Enforcing", semodule=linbit) == ["SELinux"]
    assert objects({}, False, getenforce="Enforcing", semodule=linbit) == []
    assert objects({}, getenforce="Enforcing", semodule=linbit + "400 permissive_drbd_t cil\n") == []
    assert objects({}, getenforce="Enforcing", semodule="100 drbd pp\n") == []

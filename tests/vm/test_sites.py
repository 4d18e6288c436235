# SPDX-License-Identifier: GPL-2.0-or-later
"""Two sites on real kernels: `zcsmgr setup`, the loss of the active site, and the way back."""

import pytest

from support.lab import qnetd, wan
from support.lab.stage import audited, counted
from support.vm import bare
from support.vm.machines import NAMES, read

COMMAND = (f"{bare.NEW_PAIR.replace('10.77.2.0/24', 'none')} --volume-group vg0 --size 300M "
           f"--qdevice {qnetd.ADDRESS} --peer-address {wan.VIPS[2]} --dns-server {wan.DNS} "
           "--dns-key /root/key")


class SiteMachines(wan.Wan, bare.BareMachines):
    """The BMCs are in the third site's network, and are unplugged with their node's site."""
    THIRD_BRIDGE = "power"
    KERNEL = f"{bare.BareMachines.KERNEL} lab.sites"

    def _build_network(self):
        super()._build_network()
        self.build_wan()
        self.route_from_third_site("switch")
        self._switch("ip", "link", "set", "lan2", "master", "far")

    def _customize(self, root):
        super()._customize(root)
        bare.write(root / "etc/hosts", "127.0.0.1 localhost\n" + "".join(
            f"{address} {NAMES[node - 1]}\n" for node, address in wan.ADDRESSES.items()))
        (root / "etc/resolv.conf").unlink(missing_ok=True)
        bare.write(root / "etc/resolv.conf", f"nameserver {wan.DNS}\n")


@pytest.fixture(scope="module")
def built():
    with bare.bare_machines(SiteMachines) as lab:
        lab.make_volume_group(1, 2)
        lab.put(1, "/root/key", read(lab.path("dns", "key")))
        yield lab


def test_setup_makes_a_pair_of_two_sites(built):
    assert "The round trip between the replicas is" in built.type(COMMAND).finish()
    assert built.shell(2, f"getent hosts {wan.NAME}").split()[0] == wan.VIPS[2]
    built.wait_sync(seconds=120)


def test_the_active_site_goes_dark(built):
    built.until("a failover is possible", lambda: built.service(2)["failover"]["ready"])
    with audited(built), counted(built, "dark site", 0.5) as mail:
        built.bmc_unplug(1)
        built.crash(1)
        mail.flows(75)
        built.wait_active(2)
    assert built.record() == wan.VIPS[2]


def test_the_lost_site_returns_and_gets_the_service_back(built):
    with audited(built), counted(built, "resync and move back", 0.5):
        built.switch_on(1)
        built.wait_up(1)
        built.wait_back(1)
        built.bmc_plug(1)
        built.wait_sync(seconds=120)
        built.zcsmgr(2, "move", "zimbra", "astapor", timeout=600)
    assert built.record() == wan.VIPS[1]

# SPDX-License-Identifier: GPL-2.0-or-later
"""The program that manages the host's network is restarted under a running service, as each of its
upgrades does. It knows nothing of the service's address, and may remove it: zcsmgr brings it back,
and nobody notices."""

import pytest

from support.lab.watched import NAMES

# As tests/vm/guest/lab-boot gives them, {} being the node's number.
ADDRESSES = {"eth0": "172.17.18.19{}/24", "eth1": "10.77.2.{}/24", "eth2": "10.77.3.{}/24"}


class Networkd:
    SERVICE = "systemd-networkd"
    FILE = "/etc/systemd/network/{}.network"
    MODE = "644"
    TEXT = """[Match]
Name={interface}

[Network]
Address={address}
"""
    BEGIN = "systemctl restart systemd-networkd"
    AGAIN = BEGIN
    COUNT = "networkctl --no-legend list | grep -c ' configured'"


class NetworkManager:
    SERVICE = "NetworkManager"
    FILE = "/etc/NetworkManager/system-connections/lab-{}.nmconnection"
    MODE = "600"
    TEXT = """[connection]
id=lab-{interface}
type=ethernet
interface-name={interface}

[ipv4]
method=manual
address1={address}

[ipv6]
method=disabled
"""
    BEGIN = ("systemctl restart NetworkManager && "
             "for name in eth0 eth1 eth2; do nmcli connection up lab-$name; done")
    # A restart alone leaves foreign addresses; a connection that was edited and is applied does not.
    AGAIN = "systemctl restart NetworkManager && nmcli connection up lab-eth0"
    COUNT = "nmcli --terse --fields STATE device | grep -cx connected"


@pytest.fixture(params=[Networkd, NetworkManager], ids=lambda manager: manager.SERVICE)
def manager(lab, active, request):
    """It manages the active node's interfaces."""
    kind = request.param
    files = [kind.FILE.format(interface) for interface in ADDRESSES]
    for file, (interface, address) in zip(files, ADDRESSES.items()):
        lab.put(active, file, kind.TEXT.format(interface=interface, address=address.format(active)))
    lab.exec(active, "chmod", kind.MODE, *files)
    take_over(lab, active, kind, kind.BEGIN)
    yield kind
    lab.exec(active, "systemctl", "stop", f"{kind.SERVICE}*")  # and its sockets
    lab.exec(active, "rm", *files)
    for interface, address in ADDRESSES.items():  # the kernel's own routes come back with them
        of = f"{address.format(active)} dev {interface}"
        lab.exec(active, "sh", "-ec", f"ip address del {of}; ip address add {of}")


def take_over(lab, node, kind, command):
    lab.exec(node, "sh", "-ec", command, timeout=120)
    lab.until(f"{kind.SERVICE} has all interfaces", lambda: lab.exec(
        node, "sh", "-c", kind.COUNT, check=False).stdout.strip() == str(len(ADDRESSES)))
    lab.until("the service's address is there", lambda: lab.facts(node)["addresses"])


def test_a_restart_of_the_network_manager_is_not_noticed(lab, mail, active, passive, manager):
    before, failures = lab.suite(active), mail.failures()
    lab.mark()
    take_over(lab, active, manager, manager.AGAIN)
    lab.until("the address was lost, and brought back", lambda: lab.news(active, "MENDED"))
    mail.flows()
    assert lab.suite(active) == before
    assert mail.failures() == failures
    assert lab.service(passive)["holder"] == NAMES[active - 1]
    assert not lab.news(active, "RESTART")


# ---- interfaces that are deleted and created again ------------------------------------------------

# The network card becomes `card`, and the new interface gets the name that zcsmgr.conf has.
CREATE = {
    "bond": "ip link set card down; ip link add eth0 type bond mode active-backup miimon 100\n"
            "ip link set card master eth0",
    "vlan": "ip link set card up; ip link add eth0 link card type vlan id 18",
}


def create(lab, node, commands):
    lab.exec(node, "sh", "-ec", f"""{commands}
        ip address replace {ADDRESSES["eth0"].format(node)} dev eth0; ip link set eth0 up""")


@pytest.mark.parametrize("interface", CREATE)
def test_the_vip_returns_with_a_bond_or_a_vlan(lab, active, passive, interface):
    def greets():
        return lab.exec(passive, "timeout", "5", "bash", "-c", "head -c 3 </dev/tcp/172.17.18.190/25",
                        check=False).stdout == "220"

    before = lab.suite(active)
    for node in passive, active:
        lab.exec(node, "modprobe", "-a", "bonding", "8021q")
        create(lab, node, "ip address flush eth0; ip link set eth0 down; ip link set eth0 name card\n" +
               CREATE[interface])
    try:
        lab.until("the VIP answers", greets)
        lab.exec(active, "ip", "link", "delete", "eth0")
        lab.wait_why(active, "WHY_CARRIER")
        create(lab, active, CREATE[interface])
        lab.until("the VIP answers again", greets)
    finally:
        for node in active, passive:
            create(lab, node, "ip link delete eth0; ip link set card down; ip link set card name eth0")
    lab.until("the VIP is back on the network card", greets)
    assert lab.suite(active) == before and not lab.news(active, "STOPPING")

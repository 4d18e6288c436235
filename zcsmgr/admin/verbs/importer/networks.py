# SPDX-License-Identifier: GPL-2.0-or-later
"""The networks of this machine, from which IPaddr2 derives a missing interface or prefix length."""
import ipaddress
import re
import subprocess
from typing import List, NamedTuple, Optional, Union


class Network(NamedTuple):
    interface: str
    own: Union[ipaddress.IPv4Interface, ipaddress.IPv6Interface]


def read_networks() -> List[Network]:
    try:
        text = subprocess.run(["ip", "-o", "address"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              timeout=10).stdout.decode("utf-8", "replace")
    except (OSError, subprocess.TimeoutExpired):
        return []
    # "2: eth0    inet 10.0.0.1/24 brd ..."
    return [Network(interface, ipaddress.ip_interface(own))
            for interface, own in re.findall(r"^\d+: (\S+) +inet6? (\S+)", text, re.M)]


def network_of(address: str, networks: List[Network]) -> Optional[Network]:
    """The smallest network that contains the address. A single-address network may be the VIP itself."""
    try:
        wanted = ipaddress.ip_address(address)
    except ValueError:
        return None
    found = [one for one in networks if wanted in one.own.network and one.own.network.num_addresses > 1]
    return max(found, key=lambda one: one.own.network.prefixlen) if found else None

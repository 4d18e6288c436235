# SPDX-License-Identifier: GPL-2.0-or-later
"""Addresses, names and ports. The network configuration is only read, apart from /etc/hosts."""
import ipaddress
import re
from typing import Dict, List, NamedTuple, Optional, Set, Union

from base import tagged_lines
from base.changes import Changes
from base.host import Host
from base.plan import Action

HOSTS = "/etc/hosts"
Network = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]


class Address(NamedTuple):
    interface: str
    ip: str
    network: Network
    is_dynamic: bool


def addresses(host: Host) -> List[Address]:
    found = []
    for line in host.run("ip", "-oneline", "address", "show", "up", "scope", "global").splitlines():
        words = line.split()
        if len(words) > 3 and words[2] in ("inet", "inet6") and "temporary" not in words:
            own = ipaddress.ip_interface(words[3])
            found.append(Address(words[1], str(own.ip), own.network, "dynamic" in words))
    return found


def address_beside(own: List[Address], vip: str) -> Optional[Address]:
    """A node's own address in the network of the VIP."""
    return next((one for one in own if one.ip != vip and ipaddress.ip_address(vip) in one.network), None)


def mtu(host: Host, interface: str) -> str:
    return host.run("ip", "-oneline", "link", "show", "dev", interface).partition(" mtu ")[2].split()[0]


def speed_mbit(host: Host, interface: str) -> int:
    """0 if the driver does not know it, as with virtio."""
    speed = host.attempt("cat", f"/sys/class/net/{interface}/speed").output.strip()
    return int(speed) if speed.isdigit() else 0


def gateway(host: Host, own: Address) -> str:
    """The default router, if it is in that network."""
    routes = host.attempt("ip", f"-{own.network.version}", "route", "show", "default").output
    routers: List[str] = re.findall(r"via ([0-9a-f.:]+) ", routes)
    return next((router for router in routers if ipaddress.ip_address(router) in own.network), "")


def resolve(host: Host, name: str) -> str:
    """An address other than loopback, IPv4 if there is one. Empty if the name is unknown."""
    lines = host.attempt("getent", "ahosts", name).output.splitlines()
    found = [ipaddress.ip_address(line.split()[0].partition("%")[0]) for line in lines]
    return next((str(ip) for ip in sorted(found, key=lambda ip: ip.version) if not ip.is_loopback), "")


def name_of(host: Host, ip: str) -> str:
    return "".join(host.attempt("getent", "hosts", ip).output.split()[1:2])


def listening_ports(host: Host) -> Set[int]:
    rows = (line.split() for line in (host.text("/proc/net/tcp") + host.text("/proc/net/tcp6")).splitlines())
    return {int(row[1].rpartition(":")[2], 16) for row in rows if row[3] == "0A"}


def reaches(host: Host, address: str, port: int) -> bool:
    return not host.call("connect", address, port)


def is_in_use(host: Host, ip: str) -> bool:
    """A connection attempt makes the kernel ask for the neighbour, which a firewall does not hide."""
    host.run("ip", "neighbour", "flush", "to", ip)
    host.call("connect", ip, 9)
    return "lladdr" in host.run("ip", "neighbour", "show", "to", ip)


def hosts_with(text: str, entries: Dict[str, List[str]]) -> str:
    """Replaces the lines of /etc/hosts that have one of these addresses or names. Other names on those lines
    keep their address."""
    names = {name.lower() for listed in entries.values() for name in listed}
    lines = {ip: list(listed) for ip, listed in entries.items()}

    def conflicts(row: List[str]) -> bool:
        return row[0] in entries or any(name.lower() in names for name in row[1:])

    for row in map(tagged_lines.host_fields, tagged_lines.revert(text).splitlines()):
        if row and conflicts(row):
            lines.setdefault(row[0], []).extend(name for name in row[1:] if name.lower() not in names)
    added = [f"{ip} {' '.join(row)}" for ip, row in lines.items() if row]
    return tagged_lines.edit(text, conflicts, added, tagged_lines.host_fields)


def edit_hosts(changes: Changes, host: Host, entries: Dict[str, List[str]]) -> Action:
    def apply() -> None:
        changes.remember(host, revert=HOSTS)
        host.write(HOSTS, hosts_with(host.text(HOSTS), entries))
    return Action(host, f"(edit {HOSTS})", lambda: host.text(HOSTS) == hosts_with(host.text(HOSTS), entries),
                  apply, tagged_lines.edited_lines(hosts_with(host.text(HOSTS), entries)))

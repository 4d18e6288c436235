# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds closed ports by sending packets to them, and names the commands that open them.

A firewall's rules say too little: the network may have another. So the target listens for a moment in place
of the daemon that does not run yet."""
import ipaddress
from typing import Dict, List, NamedTuple, Sequence

from base.host import Host
from base.review import Review
from node import network

HANDSHAKES = 30  # so that not all of them meet a busy processor
MAIL_PORTS = (25, 110, 143, 443, 465, 587, 993, 995, 7071)
# For Zimbra's other servers: LDAP, LMTP, the route lookup, SMTP AUTH, and the mail store behind a proxy.
SERVER_PORTS = (389, 636, 7025, 7072, 7073, 7110, 7143, 7993, 7995, 8080, 8443)
# What the clients of a new service need at least.
SERVICE_PORTS = {"zimbra": (25, 443, 587, 993), "mail": (25, 143), "postgresql": (5432,), "nfs": (2049,)}


class Port(NamedTuple):
    protocol: str  # "tcp" or "udp"
    address: str
    number: int
    source: str = ""  # the address of the only machine that needs it; empty for all

    def __str__(self) -> str:
        return f"{self.protocol.upper()} {self.number}"


def unanswered(sender: Host, ports: Sequence[Port]) -> List[Port]:
    """For TCP ports of a server that runs."""
    return [port for port, is_sent in zip(ports, sender.call("send_probes", ports)) if not is_sent]


def closed(sender: Host, target: Host, ports: Sequence[Port]) -> List[Port]:
    target.call("open_ports", ports)
    try:
        failed = unanswered(sender, ports)
    finally:
        arrived = target.call("close_ports")
    return [port for port, has_arrived in zip(ports, arrived) if port in failed or not has_arrived]


def round_trip_ms(sender: Host, target: Host, port: Port) -> float:
    """0 if the TCP port is closed."""
    target.call("open_ports", [port])
    try:
        return float(sender.call("time_connections", port, HANDSHAKES))
    finally:
        target.call("close_ports")


def _firewalld_option(port: Port) -> str:
    if not port.source:
        return f"--add-port={port.number}/{port.protocol}"
    return (f"--add-rich-rule='rule family=ipv{ipaddress.ip_address(port.source).version} source "
            f"address={port.source} port port={port.number} protocol={port.protocol} accept'")


def _firewalld_commands(host: Host, ports: Sequence[Port]) -> List[str]:
    """Each rule goes to the zone of its interface. An interface without one is in the default zone."""
    interfaces = {own.ip: own.interface for own in network.addresses(host)}
    options: Dict[str, List[str]] = {}
    for address in dict.fromkeys(port.address for port in ports):
        zone = host.attempt("firewall-cmd", f"--get-zone-of-interface={interfaces.get(address, '')}")
        command = "firewall-cmd --permanent" + (f" --zone={zone.output.strip()}" if zone.code == 0 else "")
        options.setdefault(command, []).extend(_firewalld_option(port) for port in ports
                                               if port.address == address)
    return [*(" ".join([command, *words]) for command, words in options.items()), "firewall-cmd --reload"]


def _ufw_command(port: Port) -> str:
    if not port.source:
        return f"ufw allow {port.number}/{port.protocol}"
    return f"ufw allow from {port.source} to any port {port.number} proto {port.protocol}"


def advice(host: Host, ports: Sequence[Port]) -> str:
    if host.succeeds("firewall-cmd", "--state"):
        commands = _firewalld_commands(host, ports)
    elif "Status: active" in host.attempt("ufw", "status").output:
        commands = [_ufw_command(port) for port in ports]
    else:
        return (f"Neither firewalld nor ufw is active on {host.name}. Check the cable, `nft list ruleset` on "
                "both machines, and any firewall of the network or the hypervisor")
    return f"On {host.name}, run " + " and ".join(f"`{command}`" for command in commands)


def _names(ports: Sequence[Port]) -> str:
    return ", ".join(dict.fromkeys(map(str, ports)))


def check(review: Review, sender: Host, target: Host, ports: Sequence[Port]) -> None:
    found = closed(sender, target, ports)
    if found:
        addresses = " and ".join(dict.fromkeys(port.address for port in found))
        review.obstacle("firewall", target, f"{sender.name} cannot reach {_names(found)} at {addresses}. "
                        + advice(target, found))


def served(client: Host, address: str, has_other_servers: bool) -> List[int]:
    """The mail ports that a running server has open."""
    numbers = MAIL_PORTS + SERVER_PORTS if has_other_servers else MAIL_PORTS
    ports = [Port("tcp", address, number) for number in numbers]
    failed = unanswered(client, ports)
    return [port.number for port in ports if port not in failed]


def note_clients(review: Review, sender: Host, target: Host, address: str, numbers: Sequence[int]) -> None:
    """No obstacle, since a firewall may admit the clients and not the peer."""
    found = closed(sender, target, [Port("tcp", address, number) for number in numbers])
    if found:
        review.note(f"The service's clients need {_names(found)} on {target.name}, which {sender.name} "
                    f"cannot reach. {advice(target, found)}.")

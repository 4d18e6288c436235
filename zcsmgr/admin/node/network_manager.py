# SPDX-License-Identifier: GPL-2.0-or-later
"""systemd-networkd and NetworkManager keep the configuration that they have loaded. After an adoption it
has the VIP, which they would add again at the next change of carrier, also on a standby."""
import re
from typing import List

from base.host import Host, wait_until
from base.outcome import Failure
from node import network, systemd

NETWORKD = "systemd-networkd"
RESTART = ["systemctl", "restart", NETWORKD]
FINAL_STATES = ("configured", "failed", "unmanaged")
NETPLAN_OUTPUT = ("/run/systemd/network/*netplan*", "/run/NetworkManager/system-connections/netplan-*")
SETTLE_S = 30


def _state_file(host: Host, interface: str) -> str:
    index = host.attempt("ip", "-oneline", "link", "show", "dev", interface).output.partition(":")[0]
    return f"/run/systemd/netif/links/{index}"


def _networkd_state(host: Host, interface: str) -> str:
    return "".join(re.findall(r"^ADMIN_STATE=(\w+)", host.text(_state_file(host, interface)), re.M))


def _has_networkd(host: Host, interface: str) -> bool:
    return (_networkd_state(host, interface) in ("configuring", "configured", "failed")
            and systemd.look(host, NETWORKD).is_active)


def _has_network_manager(host: Host, interface: str) -> bool:
    """A device that another program has set up is "connected (externally)"."""
    return "(connected)" in host.attempt("nmcli", "-g", "GENERAL.STATE", "device", "show", interface).output


def reload_commands(host: Host, interface: str) -> List[List[str]]:
    """Empty if no such daemon manages the interface. A restart of networkd keeps the addresses that its
    files still have, and works in every release."""
    if _has_networkd(host, interface):
        commands = [RESTART]
    elif _has_network_manager(host, interface):
        commands = [["nmcli", "connection", "reload"], ["nmcli", "device", "reapply", interface]]
    else:
        return []
    return [["netplan", "generate"]] * bool(host.matches(*NETPLAN_OUTPUT)) + commands


def reload(host: Host, own: network.Address, gateway: str, vip: str) -> None:
    """The VIP has been removed. If the files are wrong, the node keeps its address and its router."""
    def present() -> List[str]:
        return [one.ip for one in network.addresses(host)]

    def has_router() -> bool:
        return not gateway or bool(host.run("ip", f"-{own.network.version}", "route", "show", "default"))

    def is_settled() -> bool:
        is_busy = RESTART in commands and _networkd_state(host, own.interface) not in FINAL_STATES
        return not is_busy and own.ip in present() and has_router()

    commands = reload_commands(host, own.interface)
    for argv in commands:
        if argv == RESTART:  # The new networkd is ready before it has replaced the old one's "configured".
            host.remove(_state_file(host, own.interface))
        host.run(*argv)
    wait_until(is_settled, SETTLE_S, 0.2)
    if own.ip not in present() or not has_router():
        host.attempt("ip", "address", "add", f"{own.ip}/{own.network.prefixlen}", "dev", own.interface)
        if gateway:
            host.attempt("ip", "route", "add", "default", "via", gateway, "dev", own.interface)
        raise Failure(f"the network configuration of {own.interface} lacks {own.ip} or the default route, "
                      "which were added again by hand. Correct it")
    if vip in present():
        raise Failure(f"the network configuration of {own.interface} still has {vip}. Remove it there")

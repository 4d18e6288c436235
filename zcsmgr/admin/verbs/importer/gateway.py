# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts the ping resources, and the location rules that use them, to 'gateway'."""
import ipaddress
from typing import List, Optional

from verbs.importer.limits import is_host
from verbs.importer.notes import add_consequence, differs, todo
from verbs.importer.pacemaker import Connectivity, Pacemaker, Resource
from verbs.importer.services import Service, dismiss_clone_settings


def vips_of(service: Service) -> List[str]:
    return [entry["ip"] for entry in service.conf["stack"] if entry["type"] == "address"]


def host_of(ping: Resource) -> Optional[str]:
    hosts = (ping.parameters.take("host_list") or "").split()
    if len(hosts) != 1 or "/" in hosts[0] or not is_host(hosts[0]):
        return None
    return str(ipaddress.ip_address(hosts[0]))


def obstacle(rule: Connectivity, service: Service, services: List[Service], gateway: str) -> Optional[str]:
    host = host_of(rule.ping)
    if host is None:
        return f"host_list of '{rule.ping.name}' is not one IP address"
    if gateway not in ("", host):
        return "the cluster has only one gateway"
    if any(vip.partition("/")[0] == host for other in services for vip in vips_of(other)):
        return "the pinged address is a VIP"
    address, networks = ipaddress.ip_address(host), [ipaddress.ip_interface(vip).network
                                                     for vip in vips_of(service)]
    if not any(address in network for network in networks):
        single = [one for one in networks if one.num_addresses == 1 and one.version == address.version]
        return (f"the VIP {single[0]} has no network that could contain the pinged address. Give it the "
                "prefix length of its interface's network" if single else
                f"'{service.name}' has no VIP in the network of the pinged address")
    if not service.placement.follows(rule.score):
        return "its score does not outweigh stickiness and the other location scores"
    return None


def write_gateway(pacemaker: Pacemaker, services: List[Service]) -> str:
    """Returns "" if no rule can be converted."""
    gateway, used = "", set()
    for rule in pacemaker.connectivity:
        ruled = [service for service in services
                 if any(part.resource.is_within(rule.resource) for part in service.parts)]
        omitted = (outer.name for one in pacemaker.resources
                   if one.is_dismissed and one.is_within(rule.resource) for outer in one.lineage)
        if not ruled and add_consequence(omitted, "The ping rule {} is dropped too", rule.name):
            continue
        why = obstacle(rule, ruled[0], services, gateway) if ruled else f"'{rule.resource}' is in no stack"
        if why:
            todo(rule.name, f"the ping rule is not imported: {why}. To move services away from a node that "
                 "cannot reach the router on the clients' network, set 'gateway' to its address")
            continue
        gateway = host_of(rule.ping) or ""
        used.add(rule.ping)
        differs(rule.name, "the ping rule becomes 'gateway'. Each service with a VIP leaves a node that "
                "cannot reach the gateway for carrier_grace, and keeps running if no node can")
    for ping in (one for one in pacemaker.resources if one.is_ping()):
        if ping in used:
            ping.parameters.ignore("dampen", "attempts", "timeout", "interval", "pidfile", "debug",
                                   "use_fping")
            dismiss_clone_settings(pacemaker, ping)
        else:
            differs(ping.name, "the ping resource is not imported, since no imported rule uses it")
            ping.dismiss()
    return gateway

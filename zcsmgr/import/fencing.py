# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts STONITH resources: which devices fence which node, in which order, with which options."""
import re
from typing import Dict, Iterator, List, NamedTuple, Optional, Set

from conf import ENTRIES, LEVELS, OPTIONS, Group, is_key, is_name, is_value
from notes import differs, todo
from pacemaker import ALL_NODES, Nodes, Pacemaker, Resource, is_true, seconds_of

# A cluster-glue plugin that fence_ipmilan replaces, and the agent's name for each option ("": none).
IPMI_PLUGIN = "external/ipmi"
IPMI_OPTIONS = {"hostname": "", "ipaddr": "ip", "userid": "username", "passwd": "password",
                "passwd_method": "", "interface": "", "ipmitool": "ipmitool_path", "priv": "privlvl"}
# Agents for a BMC, which fences one machine and takes no plug.
BMC_AGENT = re.compile("fence_(ipmilan|ilo(?!_moonshot)|idrac|imm|drac|rsa|rsb|amt|redfish)")
HOST_LISTS = ("pcmk_host_map", "pcmk_host_list", "hostlist", "hostname")
# These agents are not built on fencing.py of the package fence-agents, and lack disable_timeout.
OWN_TIMEOUTS = {"fence_virt", "fence_xvm"}
OFF = {"off", "poweroff"}
FLAWS = {  # agents that do not power a node off
    **dict.fromkeys(("external/sbd", "fence_sbd"), "only writes a message for the node to a shared disk"),
    **dict.fromkeys(("fence_aws_vpc_net", "fence_brocade", "fence_cisco_mds", "fence_ifmib", "fence_mpath",
                     "fence_sanbox2", "fence_scsi"),
                    "only disconnects the node from its storage or network"),
    **dict.fromkeys(("fence_compute", "fence_crosslink", "fence_dummy", "fence_evacuate",
                     "fence_heuristics_ping", "fence_kdump", "fence_watchdog"),
                    "does not power the node off")}


class Device(NamedTuple):
    resource: Resource
    agent: str
    nodes: Nodes

    def take(self, name: str) -> str:
        return self.resource.parameters.take(name) or ""


def plugs_of(text: str) -> Dict[str, str]:
    """Maps nodes to plugs, from "astapor:1;braavos:2,3", or from "astapor braavos" (no plugs)."""
    return {node.lower(): plugs for node, plugs in re.findall(r"([^\s,;:=]+)(?:[:=]([^\s;]*))?", text)}


def find_nodes(pacemaker: Pacemaker, resource: Resource, agent: str) -> Nodes:
    """The nodes that a device fences. A BMC without a host list is often named after its node, or is
    banned from it."""
    names = [node.name.lower() for node in pacemaker.nodes]
    lists = [text for text in map(resource.parameters.take, HOST_LISTS) if text is not None]
    if lists:
        listed = {node for text in lists for node in plugs_of(text)}
        return frozenset(index for index, name in enumerate(names) if name in listed)
    if not BMC_AGENT.match(agent):
        return ALL_NODES
    named = frozenset(index for index, name in enumerate(names) if name in resource.name.lower())
    banned = frozenset(node for one in pacemaker.locations if one.resource == resource.name and one.score < 0
                       for node in one.nodes)
    return next((nodes for nodes in (named, banned) if len(nodes) == 1), frozenset())


def read_device(pacemaker: Pacemaker, resource: Resource) -> Optional[Device]:
    """Returns None, and adds a note, if zcsmgr cannot use the device."""
    agent = "fence_ipmilan" if resource.agent.type == IPMI_PLUGIN else resource.agent.type
    device = Device(resource, agent, find_nodes(pacemaker, resource, agent))
    if agent in FLAWS:
        todo(resource.name, f"not imported: {agent} {FLAWS[agent]}. Use a power fence agent, or a third vote "
             "with a watchdog (docs/third-vote.md)")
    elif not is_name(agent) or not agent.startswith("fence_"):
        todo(resource.name, "not imported: zcsmgr runs only agents from the package fence-agents, not the "
             f"plugin {agent}. Add a 'fencing' entry with the agent for this hardware")
    elif not device.nodes:
        todo(resource.name, "not imported: the fence device is not assigned to any node of this cluster. Add "
             "a 'fencing' entry if you need the device")
    else:
        if resource.operations:
            differs(resource.name, "operation intervals and timeouts are ignored. zcsmgr tests each fence "
                    "device hourly, and has one timeout for each 'fencing' entry")
        return device
    resource.dismiss()
    return None


def options_of(device: Device, node: int, node_name: str) -> Group:
    options: Group = {}
    about, is_plugin = device.resource.name, device.resource.agent.type == IPMI_PLUGIN
    for name, value, nodes in device.resource.parameters:
        device.take(name)
        name = IPMI_OPTIONS.get(name, name) if is_plugin else name
        if name.startswith("pcmk_delay") or name == "delay":
            differs(about, "the fencing delay is ignored. In a fence race, zcsmgr lets the active node fence "
                    "first (fencing_delay)")
        elif re.match("pcmk_(?!host|reboot_action|off_action|.*_timeout)", name):
            differs(about, f"option '{name}' is ignored: only Pacemaker uses it")
        elif name in ("", "action") or name.startswith("pcmk_") or not value or node not in nodes:
            continue
        elif is_key(name) and is_value(value) and len(options) < OPTIONS - 2:
            options[name] = value
        else:
            todo(about, f"option '{name}' is not imported: it has an invalid name or a line break, is longer "
                 "than 255 bytes, or exceeds the number of options")
    if is_plugin and device.take("interface") == "lanplus":
        options["lanplus"] = True
    usual = "port" if device.agent in ("fence_xvm", "fence_virt") else "plug"
    argument = device.take("pcmk_host_argument") or usual
    if not BMC_AGENT.match(device.agent) and not {"plug", "port"} & set(options) and argument != "none":
        plug = plugs_of(device.take("pcmk_host_map")).get(node_name.lower())
        options[argument if is_key(argument) else usual] = plug or node_name
    return options


def had_no_timeouts(pacemaker: Pacemaker, device: Device) -> bool:
    """Agents turn off their power_timeout, shell_timeout and login_timeout when Pacemaker 2 or later calls
    them, unless their option disable_timeout says otherwise."""
    return not ((pacemaker.properties.take("dc-version") or "").startswith("1.") or
                device.resource.agent.type == IPMI_PLUGIN or device.agent in OWN_TIMEOUTS)


def write_device(pacemaker: Pacemaker, device: Device, node: int, level: int) -> Group:
    name = pacemaker.nodes[node].name
    options = options_of(device, node, name)
    if had_no_timeouts(pacemaker, device) and not {"disable_timeout", "disable-timeout"} & set(options):
        options["disable_timeout"] = True
    entry: Group = {"node": name, "level": level, "agent": device.agent, "options": options}
    if level == 1:
        del entry["level"]
    seconds = seconds_of(device.take("pcmk_reboot_timeout") or device.take("pcmk_off_timeout") or
                         pacemaker.properties.take("stonith-timeout") or "")
    if seconds >= 1 and seconds != 60:
        entry["timeout"] = min(seconds, 600)
    if device.take("pcmk_off_action") == "reboot":
        entry["action"] = "reboot"
    return entry


class Use(NamedTuple):
    device: Device
    level: int
    leaves_off: bool


def uses_of(pacemaker: Pacemaker, devices: List[Device], node: int) -> Iterator[Use]:
    """A device that is in two levels is used in the first. If the node has no fencing level, its devices are
    tried one after another until one succeeds."""
    levels = sorted((one.number, one.devices) for one in pacemaker.levels if node in one.nodes) or list(
        enumerate(([device.resource.name] for device in devices if node in device.nodes), 1))
    used: Set[str] = set()
    for number, names in levels:
        for device in devices:
            if device.resource.name in names and device.resource.name not in used:
                used.add(device.resource.name)
                # With several devices in a level, Pacemaker powers all off, then on again.
                own = device.take("pcmk_reboot_action") or device.take("action") if len(names) == 1 else ""
                yield Use(device, number, bool(OFF & {own, pacemaker.properties.take("stonith-action")}))


def write_node(pacemaker: Pacemaker, uses: List[Use], node: int) -> List[Group]:
    name, off = pacemaker.nodes[node].name, [use.leaves_off for use in uses]
    if not uses:
        todo(name, "no usable fence device. If the node fails, failover waits until you check that it is "
             "powered off and run `zcsmgr confirm-down`. Add a 'fencing' entry, or a third vote "
             "(docs/third-vote.md)")
    if any(off) and not all(off):
        todo(name, "the node's fence devices mix the actions off and reboot. zcsmgr powers the node on again "
             "after fencing. To leave it off, set power_on = false")
    entries = [write_device(pacemaker, use.device, node, use.level) for use in uses]
    for entry in entries:
        if all(off) and "action" not in entry:
            entry["power_on"] = False
    return entries


def write_fencing(pacemaker: Pacemaker, served: Set[str]) -> List[Group]:
    """Returns the fencing entries for the nodes that run a service."""
    found = [read_device(pacemaker, resource) for resource in pacemaker.resources
             if resource.kind == "primitive" and resource.agent.standard == "stonith"]
    devices = [device for device in found if device]
    unused = {device.resource.name: device for device in devices}
    entries: List[Group] = []
    for index, node in enumerate(pacemaker.nodes):
        if node.name not in served:
            differs(node.name, "the node runs no zcsmgr service, so zcsmgr never fences it")
            continue
        uses, room = list(uses_of(pacemaker, devices, index)), min(LEVELS, ENTRIES - len(entries))
        entries += write_node(pacemaker, uses[:room], index)
        for place, use in enumerate(uses):
            unused.pop(use.device.resource.name, None)
            if place >= room:
                todo(use.device.resource.name, "not imported for some nodes: 'fencing' is limited to "
                     f"{ENTRIES} entries, {LEVELS} per node")
    for name, device in unused.items():
        differs(name, "not imported: the fence device is in no fencing level, or fences no node that runs a "
                "service")
        device.resource.dismiss()
    if entries and not is_true(pacemaker.properties.take("stonith-enabled") or "true"):
        todo("stonith-enabled", "fencing was disabled in Pacemaker, but is enabled in this configuration. "
             "Test the fence devices with `zcsmgr check`, or remove 'fencing'")
    return entries


def has_watchdog(pacemaker: Pacemaker) -> bool:
    """Whether the cluster uses SBD, which self-fences by watchdog as zcsmgr does with a third vote."""
    timeout = pacemaker.properties.take("stonith-watchdog-timeout")
    has_sbd = any("sbd" in one.agent.type for one in pacemaker.resources)
    if not has_sbd and not (timeout and seconds_of(timeout)):
        return False
    todo("SBD", "zcsmgr replaces SBD with its own self-fencing (watchdog), which needs a third vote "
         "(docs/third-vote.md). Only one program can open the watchdog, and sbd stops only with Corosync. "
         "After stopping Pacemaker on all nodes, run `systemctl disable sbd` and `systemctl restart "
         "corosync`")
    return True

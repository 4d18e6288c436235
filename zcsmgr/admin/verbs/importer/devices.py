# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts one STONITH resource: which nodes it fences, and with which options."""
import re
from typing import Dict, NamedTuple, Optional

from base.conf import Group
from verbs.importer.daemon_rules import DaemonRules
from verbs.importer.limits import OPTIONS, is_key, is_name, is_value
from verbs.importer.notes import differs, todo
from verbs.importer.pacemaker import ALL_NODES, Nodes, Pacemaker, Resource
from verbs.importer.services import ignore_recovery
from verbs.importer.stack import META
from verbs.importer.values import score_of, seconds_of

# A cluster-glue plugin that fence_ipmilan replaces, and the agent's name for each option ("": none).
IPMI_PLUGIN = "external/ipmi"
IPMI_OPTIONS = {"hostname": "", "ipaddr": "ip", "userid": "username", "passwd": "password",
                "passwd_method": "", "interface": "", "ipmitool": "ipmitool_path", "priv": "privlvl"}
# Agents for a BMC, which fences one machine and takes no plug.
BMC_AGENT = re.compile("fence_(ipmilan|ilo(?!_moonshot)|idrac|imm|drac|rsa|rsb|amt|redfish)")
HOST_LISTS, PLUGIN_HOST_LISTS = ("pcmk_host_map", "pcmk_host_list"), ("hostlist", "hostname")
# These agents are not built on fencing.py of the package fence-agents, and lack disable_timeout.
OWN_TIMEOUTS = {"fence_virt", "fence_xvm"}


class Device(NamedTuple):
    resource: Resource
    agent: str
    nodes: Nodes
    withheld: Dict[str, str]  # the options that zcsmgr would not pass to the agent, and why

    def take(self, name: str) -> str:
        return self.resource.parameters.take(name) or ""


def plugs_of(text: str) -> Dict[str, str]:
    """Maps nodes to plugs, from "astapor:1;braavos:2,3", or from "astapor braavos" (no plugs). A backslash
    escapes the next character."""
    pairs = re.findall(r"([^\s,;:=]+)(?:[:=]((?:\\.|[^\s;])*))?", text)
    return {node.lower(): plugs.replace("\\", "") for node, plugs in pairs}


def fixed_plug(resource: Resource) -> Optional[str]:
    names = resource.parameters.peek("pcmk_host_argument") or "plug", "plug", "port"
    return next((plug for plug in map(resource.parameters.peek, names) if plug and plug != "dynamic"), None)


def guess_node(pacemaker: Pacemaker, resource: Resource) -> Nodes:
    """A BMC, or a device with a fixed plug, fences one machine. Without a host list, its node is the one
    that its plug or its fencing levels name, or from which it is banned. The id alone is only a hint."""
    names = [node.name.lower() for node in pacemaker.nodes]
    plug = (fixed_plug(resource) or "").lower()
    signs = [{index for index, name in enumerate(names) if name == plug},
             {node for one in pacemaker.levels if resource.name in one.devices for node in one.nodes},
             {node for one in pacemaker.locations if resource.is_within(one.resource) and one.score < 0
              for node in one.nodes}]
    named = {index for index, name in enumerate(names)
             if re.search(f"(?<![0-9]){re.escape(name)}(?![0-9])", resource.name.lower())}
    found = {node for nodes in [*signs, named] if len(nodes) == 1 for node in nodes}
    if len(found) != 1:
        return frozenset()
    if found not in signs:
        todo(resource.name, "the fence device has no host list, and was assigned to the node in its id. "
             "Check that it powers off that machine")
    return frozenset(found)


def find_nodes(pacemaker: Pacemaker, resource: Resource, agent: str) -> Nodes:
    """The nodes that a device fences."""
    keys = HOST_LISTS if resource.agent.type.startswith("fence_") else HOST_LISTS + PLUGIN_HOST_LISTS
    lists = [text for text in map(resource.parameters.take, keys) if text]
    if lists:
        resource.parameters.choice("pcmk_host_check", "static-list")
        listed = {node for text in lists for node in plugs_of(text)}
        return frozenset(index for index, node in enumerate(pacemaker.nodes) if node.name.lower() in listed)
    resource.parameters.choice("pcmk_host_check", "dynamic-list", "status", "none")
    return guess_node(pacemaker, resource) if BMC_AGENT.match(agent) or fixed_plug(resource) else ALL_NODES


def read_device(pacemaker: Pacemaker, rules: DaemonRules, resource: Resource) -> Optional[Device]:
    """Returns None, and adds a note, if zcsmgr cannot use the device."""
    agent = "fence_ipmilan" if resource.agent.type == IPMI_PLUGIN else resource.agent.type
    if not is_name(agent) or not agent.startswith("fence_") or agent == "fence_legacy":
        todo(resource.name, "not imported: zcsmgr runs only agents from the package fence-agents, not the "
             f"plugin {agent}. Add a 'fencing' entry with the agent for this hardware")
        return None
    flaw = rules.flaw(agent)
    if flaw:
        todo(resource.name, f"not imported: {agent} {flaw}. Use a power fence agent, or a third vote with a "
             "watchdog (docs/fencing.md)")
        return None
    withheld = rules.withheld(agent, filter(is_key, resource.parameters.values))
    device = Device(resource, agent, find_nodes(pacemaker, resource, agent), withheld)
    if not device.nodes:
        todo(resource.name, "not imported: the CIB does not say which node of this cluster the device "
             "fences. Add a 'fencing' entry if you need the device")
        return None
    if resource.operations:
        differs(resource.name, "operation intervals and timeouts are ignored. zcsmgr tests each fence "
                "device itself, and has one timeout for each 'fencing' entry")
    ignore_recovery(pacemaker, resource)
    pacemaker.meta(resource, "clone-max", lambda text: (score_of(text) or 0) > 0 or None)
    banned = {node for one in pacemaker.locations if resource.is_within(one.resource) and one.score < 0
              for node in one.nodes}
    if len(pacemaker.nodes) > 1 and banned.issuperset(range(len(pacemaker.nodes))):
        todo(resource.name, "the fence device was banned from all nodes, but zcsmgr will use it. Remove its "
             "'fencing' entries if it is out of order")
    return device


def longest_delay_of(text: str) -> Optional[float]:
    """Parses a time, or times by node such as "astapor:5s;braavos:0"."""
    times = [seconds_of(time) for time in (plugs_of(text).values() if ":" in text else [text])]
    return None if None in times else max(filter(None, times), default=0)


def delay_of(device: Device) -> float:
    """The longest wait before the device acts, in seconds. pcmk_delay_max includes pcmk_delay_base."""
    base_s, max_s, agent_s = (device.resource.parameters.read(name, longest_delay_of) or 0
                              for name in ("pcmk_delay_base", "pcmk_delay_max", "delay"))
    return max(base_s, max_s) + agent_s


def copy_options(device: Device, node: int) -> Group:
    """Pacemaker's own parameters are left to those who understand them, or else to rest.py."""
    options: Group = {}
    parameters = device.resource.parameters
    about, is_plugin = device.resource.name, device.resource.agent.type == IPMI_PLUGIN
    for parameter in parameters.values:
        name = IPMI_OPTIONS.get(parameter, parameter) if is_plugin else parameter
        if re.fullmatch("pcmk_(action_limit|.*_retries|(list|monitor|status|on)_timeout)", name):
            parameters.ignore(parameter)
            differs(about, f"option '{name}' is ignored: only Pacemaker uses it")
        elif not name or name in ("action", "delay") or name.startswith("pcmk_") or META.fullmatch(name):
            continue
        elif name in device.withheld:
            parameters.ignore(parameter)
            todo(about, f"option '{name}' is not imported: {device.withheld[name]}. Check that the device "
                 "works without it")
        else:
            value = parameters.take_for(parameter, node)
            if value and is_key(name) and is_value(value) and len(options) < OPTIONS - 3:
                options[name] = value
            elif value:
                todo(about, f"option '{name}' is not imported: it has an invalid name or a line break, is "
                     "longer than 255 bytes, or exceeds the number of options")
    return options


def add_plugin_options(device: Device, options: Group) -> None:
    parameters = device.resource.parameters
    if parameters.choice("interface", "lan", "lanplus") == "lanplus":
        options["lanplus"] = True
    if parameters.choice("passwd_method", "param", "env", "file") == "file":
        options["password"] = "change-me"
        todo(device.resource.name, "the password is in the file that 'passwd' names. Replace the placeholder "
             "password = \"change-me\" with it")


def add_plug(device: Device, options: Group, node_name: str) -> None:
    """Pacemaker passes the node's name, or what the host map has for it, unless the plug is fixed."""
    usual = "port" if device.agent in ("fence_xvm", "fence_virt") else "plug"
    argument = device.resource.parameters.read(
        "pcmk_host_argument", lambda text: text if is_key(text) and text != "action" else None)
    mapped = plugs_of(device.take("pcmk_host_map")).get(node_name.lower())
    names = {argument} if argument and argument not in ("plug", "port") else {"plug", "port"}
    for name in names:
        if options.get(name) == "dynamic":
            del options[name]
    is_plain_bmc = BMC_AGENT.match(device.agent) and not (mapped or argument)
    if argument == "none" or names & set(options) or is_plain_bmc:
        return
    if mapped and not is_value(mapped):
        todo(device.resource.name, "a plug in pcmk_host_map is too long or invalid. Correct it in 'options'")
    options[argument or usual] = mapped if mapped and is_value(mapped) else node_name


def had_no_timeouts(pacemaker: Pacemaker, device: Device) -> bool:
    """Agents turn off their power_timeout, shell_timeout and login_timeout when Pacemaker 2 or later calls
    them, unless their option disable_timeout says otherwise."""
    return not ((pacemaker.properties.take("dc-version") or "").startswith("1.") or
                device.resource.agent.type == IPMI_PLUGIN or device.agent in OWN_TIMEOUTS)


def write_device(pacemaker: Pacemaker, device: Device, node: int) -> Group:
    name, parameters = pacemaker.nodes[node].name, device.resource.parameters
    options = copy_options(device, node)
    if device.resource.agent.type == IPMI_PLUGIN:
        add_plugin_options(device, options)
    add_plug(device, options, name)
    if had_no_timeouts(pacemaker, device) and not {"disable_timeout", "disable-timeout"} & set(options):
        options["disable_timeout"] = True
    entry: Group = {"agent": device.agent, "options": options}
    if not options:
        del entry["options"]
    own = [parameters.read(key, seconds_of) or 0 for key in ("pcmk_reboot_timeout", "pcmk_off_timeout")]
    common = pacemaker.properties.read("fencing-timeout", seconds_of)
    seconds = max(own) or common or 60
    if seconds != 60:
        entry["timeout"] = max(1, min(seconds, 600))
    if seconds > 600:
        todo(device.resource.name, "the fencing timeout was cut to the limit of 600 s. Check that this is "
             "enough")
    if parameters.choice("pcmk_off_action", "off", "reboot") == "reboot":
        entry["action"] = "reboot"
    return entry

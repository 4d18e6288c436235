# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes one resource as an entry in the stack of a service."""
import ipaddress
import re
from itertools import chain, count
from typing import Callable, Dict, List, NamedTuple, Optional

from base.conf import Group
from verbs.importer.conflicts import values_of
from verbs.importer.kinds import TYPES, unit_of
from verbs.importer.limits import OCF_OPTIONS_SIZE, is_host, is_instance, is_key, is_name, is_path, is_value
from verbs.importer.networks import network_of
from verbs.importer.notes import differs, todo
from verbs.importer.pacemaker import Pacemaker, Resource
from verbs.importer.times import DEFAULTS, LONGEST, times_of
from verbs.importer.values import flag_of


def plain_path(text: str) -> str:
    """Removes double and trailing slashes, as zcsmgr.conf requires."""
    return re.sub("//+", "/", text).rstrip("/") or "/"


def device_path(text: str) -> str:
    """The agent takes -L LABEL and -U UUID, too."""
    text = re.sub("^(-U|--uuid|UUID=) *", "/dev/disk/by-uuid/", text)
    text = re.sub("^(-L|--label|LABEL=) *", "/dev/disk/by-label/", text)
    return plain_path(text) if re.match("/[^/]", text) else text


def is_device(text: str) -> bool:
    """A path, or a name such as that of a share."""
    return is_path(text) or is_value(text) and re.match("//[^/]|[^/-]", text) is not None


class Setting(NamedTuple):
    key: str
    parameters: str  # its names in the agents
    placeholder: str  # "": it is optional
    convert: Callable[[str], str]
    is_valid: Callable[[str], bool]
    is_by_node: bool


SETTINGS: Dict[str, List[Setting]] = {
    "drbd": [Setting("resource", "drbd_resource resource 1", "r0", str, is_name, False)],
    "lvm": [Setting("group", "vgname volgrpname", "vg0", str, is_name, False)],
    "filesystem": [
        Setting("device", "device", "/dev/disk/by-label/change-me", device_path, is_device, True),
        Setting("directory", "directory", "/mnt", plain_path, is_path, True),
        Setting("fstype", "fstype", "ext4", str, lambda text: is_name(text) and text != "auto", False),
        Setting("options", "options", "", str, lambda text: is_value(text) and " " not in text, True)],
    "address": [Setting("interface", "nic", "eth0", lambda text: text.partition(":")[0],  # of "eth0:1"
                        lambda text: is_name(text) and len(text) < 16, True)],
    # Zimbra has no standard agent, so the parameter names vary.
    "zimbra": [Setting("directory", "directory dir home zimbra_dir zimbra_home zimbradir zimbra_path",
                       "/opt/zimbra", plain_path, is_path, True),
               Setting("user", "user zimbra_user zimbrauser", "zimbra", str, is_name, True)],
}
# Pacemaker 1 reads meta attributes among the parameters, too. They are no options for the agent.
META = re.compile("target.role|is.managed|resource.(failure.)?stickiness|migration.threshold|failure.timeout|"
                  "multiple.active|allow.migrate|CRM_meta_.*")


class Entry:
    """A stack entry. nodes: the indexes of its service's nodes."""

    def __init__(self, pacemaker: Pacemaker, resource: Resource, kind: str, nodes: List[int]) -> None:
        self.pacemaker, self.resource, self.kind, self.nodes = pacemaker, resource, kind, nodes
        self.conf: Group = {"type": kind}
        if kind == "address":
            self.add_ip()
        elif kind == "systemd":
            self.add_unit()
        elif kind == "ocf":
            self.add_agent()
        elif kind == "filesystem":  # the values that mean what zcsmgr does
            resource.parameters.choice("run_fsck", "auto", "no")
            resource.parameters.read("force_unmount", lambda text: text == "safe" or flag_of(text) or None)
        self.add_settings()
        if kind == "lvm" and resource.parameters.read("majority_pvs", flag_of):
            self.conf["majority_pvs"] = True
        self.conf.update(times_of(pacemaker, resource, kind))

    def copy(self, group: Group, setting: Setting, parameter: str) -> None:
        """Copies a parameter, with a value for each node if the values differ."""
        found = [self.resource.parameters.take_for(parameter, node) for node in self.nodes]
        values = [setting.convert(value) for value in found if value is not None]
        if not values:
            return
        if not is_key(setting.key) or not all(map(setting.is_valid, values)):
            todo(self.resource.name, f"parameter '{parameter}' is not imported: it is empty or too long, or "
                 "zcsmgr.conf does not allow its name or value. Set it by hand if you need it")
            return
        group[setting.key] = values[0]
        if len(set(found)) == 1:
            return
        names = [self.pacemaker.nodes[node].name for node in self.nodes]
        if setting.is_by_node and len(values) == len(names) and all(map(is_key, names)):
            group[setting.key] = dict(zip(names, values))
        else:
            todo(self.resource.name, f"parameter '{parameter}' differs between nodes in a way that "
                 f"zcsmgr.conf cannot express. Correct '{setting.key}'")

    def add_placeholder(self, key: str, value: str) -> None:
        self.conf[key] = value
        todo(self.resource.name, f"the CIB has no usable value for '{key}'. Replace the placeholder "
             f"{key} = \"{value}\"")

    def add_settings(self) -> None:
        for setting in SETTINGS.get(self.kind, []):
            for parameter in setting.parameters.split():
                if setting.key not in self.conf:
                    self.copy(self.conf, setting, parameter)
            if self.kind == "zimbra":
                self.conf.setdefault(setting.key, setting.placeholder)  # the default
            elif setting.placeholder and setting.key not in self.conf:
                self.add_placeholder(setting.key, setting.placeholder)

    def add_ip(self) -> None:
        parameters = self.resource.parameters
        address, _, length = (parameters.take("ip") or parameters.take("ipv6addr") or "").partition("/")
        length = parameters.take("cidr_netmask") or length
        network = network_of(address, self.pacemaker.networks)
        if network and not length:
            length = str(network.own.network.prefixlen)
        guesses = [length, "64" if ":" in address else "24", "32"]
        valid: Optional[str] = next((one for one in guesses if is_host(f"{address}/{one}")), None)
        if valid is None:
            # Two equal placeholders would conflict.
            self.conf["ip"] = f"192.0.2.{self.pacemaker.resources.index(self.resource) % 254 + 1}/24"
            todo(self.resource.name, "the CIB has no usable value for 'ip'. Replace the placeholder, an "
                 "address in 192.0.2.0/24")
            return
        vip = ipaddress.ip_interface(f"{address}/{valid}")
        self.conf["ip"] = vip.with_prefixlen
        parameters.choice("broadcast", str(vip.network.broadcast_address), "+")
        if parameters.take("iflabel") or ":" in (parameters.peek("nic") or ""):
            todo(self.resource.name, "zcsmgr adds the VIP without a label such as eth0:1, so `ifconfig` will "
                 "not list it. Check that no script or server looks for the label")
        if valid != length:
            todo(self.resource.name, "the CIB has no valid prefix length for the VIP. Look it up with `ip "
                 "address` on a node, and correct 'ip'")
        if network and "nic" not in parameters.values and SETTINGS["address"][0].is_valid(network.interface):
            self.conf["interface"] = network.interface

    def add_unit(self) -> None:
        self.conf["unit"] = unit_of(self.resource)
        if self.resource.agent.standard != "systemd":
            differs(self.resource.name,
                    f"the script in /etc/init.d now runs as the systemd unit {self.conf['unit']}")

    def add_agent(self) -> None:
        self.conf["agent"] = f"{self.resource.agent.provider}:{self.resource.agent.type}"
        if is_instance(self.resource.name):
            self.conf["instance"] = self.resource.name
        else:
            todo(self.resource.name, "the id is not valid as 'instance', so the agent gets another "
                 "OCF_RESOURCE_INSTANCE and may not find the running resource. Stop it before you migrate")
        options: Group = {}
        size = 1
        for name in (one for one in self.resource.parameters.values if not META.fullmatch(one)):
            self.copy(options, Setting(name, name, "", str, is_value, True), name)
            needed = max((len(f"{name}={one} ".encode()) for one in values_of(options, name)), default=0)
            if size + needed <= OCF_OPTIONS_SIZE:
                size += needed
                continue
            del options[name]
            todo(self.resource.name, f"parameter '{name}' is not imported: all options of an agent are "
                 f"limited to {OCF_OPTIONS_SIZE} bytes. Shorten them")
        if options:
            self.conf["options"] = options


def add_to_stack(stack: List[Group], entry: Entry) -> None:
    """The first entry of a type is named after the type, the others after their id."""
    conf: Group = {"type": entry.kind}
    if any(other["type"] == entry.kind for other in stack):
        taken = {*TYPES, *(other.get("name") for other in stack)}
        names = chain([entry.resource.name], (f"{entry.kind}-{number}" for number in count(2)))
        conf["name"] = next(name for name in names if is_name(name) and name not in taken)
    stack.append({**conf, **entry.conf})


def add_to_disk(disk: Group, entry: Entry) -> None:
    """All DRBD resources of a service are one entry of its stack."""
    disk["resource"] = [*values_of(disk, "resource"), entry.conf["resource"]]
    for key, default in zip(LONGEST, DEFAULTS["drbd"]):
        longest = max(disk.pop(key, default), entry.conf.get(key, default))
        if longest != default:
            disk[key] = longest

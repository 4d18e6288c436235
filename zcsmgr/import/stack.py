# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes one resource as an entry in the stack of a service."""
import ipaddress
import re
from typing import Callable, Dict, List, Tuple

from conf import DISKS, Group, is_key, is_name, is_value
from kinds import TYPES
from networks import network_of
from notes import differs, todo
from pacemaker import Pacemaker, Resource, number_of, seconds_of


def plain_path(text: str) -> str:
    """Removes double and trailing slashes, as zcsmgr.conf requires."""
    return re.sub("//+", "/", text).rstrip("/") or "/"


def device_path(text: str) -> str:
    """The agent takes -L LABEL and -U UUID, too."""
    text = re.sub("^(-U|UUID=) *", "/dev/disk/by-uuid/", text)
    return re.sub("^(-L|LABEL=) *", "/dev/disk/by-label/", text)


Convert = Callable[[str], str]
# Settings with an equivalent: our key, the agents' parameter names, and a placeholder if it is required.
SETTINGS: Dict[str, List[Tuple[str, str, str, Convert]]] = {
    "drbd": [("resource", "drbd_resource", "r0", str)],
    "lvm": [("group", "vgname volgrpname", "vg0", str)],
    "filesystem": [("device", "device", "/dev/drbd0", device_path),
                   ("directory", "directory", "/mnt", plain_path),
                   ("fstype", "fstype", "ext4", str), ("options", "options", "", str)],
    "address": [("ip", "", "192.0.2.1/24", str),
                ("interface", "nic", "eth0", lambda text: text.partition(":")[0])],  # of "eth0:1"
    # Zimbra has no standard agent, so the parameter names vary.
    "zimbra": [("directory", "directory dir home zimbra_dir zimbra_home zimbradir zimbra_path", "/opt/zimbra",
                plain_path), ("user", "user zimbra_user zimbrauser", "zimbra", str)],
}
OPERATIONS = {"start": "start_timeout", "promote": "start_timeout", "stop": "stop_timeout",
              "demote": "stop_timeout"}
LONGEST = {"start_timeout": 7200, "stop_timeout": 7200, "monitor_interval": 86400, "monitor_timeout": 600}
DEFAULTS = {"drbd": (240, 100, 0, 20), "lvm": (60, 60, 0, 20), "filesystem": (60, 60, 0, 20),
            "address": (20, 20, 0, 20), "systemd": (100, 100, 0, 20), "ocf": (60, 60, 10, 20),
            "zimbra": (360, 360, 120, 40)}  # in the same order


class Entry:
    """A stack entry under construction. nodes: the indexes of its service's nodes."""

    def __init__(self, pacemaker: Pacemaker, resource: Resource, kind: str, nodes: List[int]) -> None:
        self.pacemaker, self.resource, self.kind, self.nodes = pacemaker, resource, kind, nodes
        self.conf: Group = {"type": kind}

    def copy(self, group: Group, key: str, parameter: str, convert: Convert = str) -> None:
        """Copies a parameter, with a value for each node if the values differ."""
        names = [self.pacemaker.nodes[node].name for node in self.nodes if self.pacemaker.nodes]
        found = [self.resource.parameters.take(parameter, node) for node in self.nodes]
        values = [convert(value) for value in found if value is not None]
        if not values:
            return
        if not is_key(key) or not all(map(is_value, values)):
            todo(self.resource.name, f"parameter '{parameter}' is not imported: it is empty, has an invalid "
                 "name or a line break, or is longer than 255 bytes")
            return
        group[key] = values[0]
        if len(set(found)) > 1 and len(values) == len(names) and all(map(is_key, names)):
            group[key] = dict(zip(names, values))
        elif len(set(found)) > 1:
            todo(self.resource.name, f"parameter '{parameter}' differs between nodes in a way that "
                 f"zcsmgr.conf cannot express. Correct '{key}'")

    def add_settings(self) -> None:
        for key, parameters, example, convert in SETTINGS.get(self.kind, []):
            for parameter in parameters.split():
                if key not in self.conf:
                    self.copy(self.conf, key, parameter, convert)
            if example and key not in self.conf:
                self.conf[key] = example
                if self.kind != "zimbra":
                    todo(self.resource.name, f"the CIB has no usable value for '{key}'. Replace the "
                         f"placeholder {key} = \"{example}\"")

    def add_ip(self) -> None:
        parameters, node = self.resource.parameters, self.nodes[0]
        text = parameters.take("ip", node) or parameters.take("ipv6addr", node)
        if not text:
            return
        address, _, length = text.partition("/")
        network = network_of(address, self.pacemaker.networks)
        known = str(network.own.network.prefixlen) if network else "unknown"
        try:
            length = length or parameters.take("cidr_netmask", node) or known
            self.conf["ip"] = ipaddress.ip_interface(f"{address}/{length}").with_prefixlen
        except ValueError:
            self.conf["ip"] = f"{address}/{64 if ':' in address else 24}"
            todo(self.resource.name, "the CIB has no valid prefix length for the VIP. Look it up with `ip "
                 "address` on a node, and correct 'ip'")
        if network and parameters.take("nic", node) is None:
            self.conf["interface"] = network.interface

    def add_unit(self) -> None:
        standard, _, name = self.resource.agent
        self.conf["unit"] = name if name.endswith((".service", ".target")) else f"{name}.service"
        if standard != "systemd":
            differs(self.resource.name,
                    f"the script in /etc/init.d now runs as the systemd unit {name}.service")

    def add_agent(self) -> None:
        self.conf["agent"] = f"{self.resource.agent.provider}:{self.resource.agent.type}"
        options: Group = {}
        for name in list(self.resource.parameters.values):
            self.copy(options, name, name)
        if options:
            self.conf["options"] = options

    def add_times(self) -> None:
        """Operations that are one step in zcsmgr (start and promote) get their longest timeout. Of several
        monitors the most thorough is kept, since it detects all that the others do."""
        about, is_polled = self.resource.name, self.kind in ("ocf", "zimbra")
        times, depth, monitors = dict.fromkeys(LONGEST, 0.0), -1.0, 0
        for name, settings in self.resource.operations:
            timeout = seconds_of(settings.take("timeout") or
                                 self.pacemaker.operation_defaults.take("timeout") or "")
            interval = seconds_of(settings.take("interval") or "")
            if name in OPERATIONS:
                times[OPERATIONS[name]] = max(times[OPERATIONS[name]], timeout)
            elif name == "monitor" and interval > 0:
                monitors += 1
                level = number_of(settings.take("OCF_CHECK_LEVEL") or "") if self.kind == "ocf" else 0
                if is_polled and level > depth:
                    depth, times["monitor_interval"], times["monitor_timeout"] = level, interval, timeout
        for (key, seconds), default in zip(times.items(), DEFAULTS[self.kind]):
            possible = max(1, min(LONGEST[key], seconds))
            if seconds > 0 and possible != seconds:
                differs(about, f"'{key}' of {seconds:.10g} s is out of range, and was changed to "
                        f"{possible:.10g} s")
            if seconds > 0 and possible != default:
                self.conf[key] = possible
        if depth > 0 and self.kind == "ocf":
            self.conf["depth"] = min(100, int(depth))
        if monitors and not is_polled:
            differs(about, "the monitor operation is not needed. zcsmgr is notified when the resource "
                    "changes state")
        elif monitors > 1:
            differs(about, "zcsmgr has one monitor per resource. The most thorough monitor operation was "
                    "kept, with its interval")


def add_to_stack(stack: List[Group], entry: Entry) -> None:
    kind, name = entry.kind, entry.resource.name
    alike = sum(other["type"] == kind for other in stack)
    if alike:  # the first of a type is named after the type
        entry.conf["name"] = name if is_name(name) and name not in TYPES else f"{kind}-{alike + 1}"
    if kind == "address":
        entry.add_ip()
    elif kind == "systemd":
        entry.add_unit()
    elif kind == "ocf":
        entry.add_agent()
    entry.add_settings()
    entry.add_times()
    stack.append(entry.conf)


def add_to_disk(disk: Group, entry: Entry) -> None:
    """All DRBD resources of a service are one entry of its stack."""
    entry.add_settings()
    entry.add_times()
    first, name = disk["resource"], entry.conf["resource"]
    names = [*(first if isinstance(first, list) else [first]), name]
    if len(names) > DISKS or not all(isinstance(one, str) for one in names):
        todo(entry.resource.name, f"not imported: a service is limited to {DISKS} DRBD resources, each with "
             "the same name on all nodes")
        return
    disk["resource"] = names
    for key, default in zip(LONGEST, DEFAULTS["drbd"]):
        longest = max(disk.get(key, default), entry.conf.get(key, default))
        if longest != default:
            disk[key] = longest

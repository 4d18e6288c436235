# SPDX-License-Identifier: GPL-2.0-or-later
"""Fence devices: their options on the command line, their passwords, and a test from the peer."""
import argparse
import re
from typing import Dict, NamedTuple, Tuple

from base import conf
from base.console import Console
from base.host import Host
from base.outcome import UsageError
from base.password import read as read_password_file
from base.review import Review
from node import query

FROM_FILE = "-"  # the value of the option that takes the password
HIDDEN = "***"
VALUE_SIZE = 255


class Device(NamedTuple):
    agent: str
    options: Dict[str, str]

    @property
    def needs_password(self) -> bool:
        return FROM_FILE in self.options.values()

    def expecting_password(self) -> "Device":
        return self if self.needs_password else Device(self.agent, {**self.options, "password": FROM_FILE})

    def with_password(self, password: str) -> "Device":
        return Device(self.agent, {name: password if value == FROM_FILE else value
                                   for name, value in self.options.items()})

    def argument(self) -> str:
        return ",".join([self.agent, *(f"{name}={value.replace(',', ',,')}"
                                       for name, value in self.options.items())])

    def entry(self, node: str) -> conf.Group:
        """For `fencing` in zcsmgr.conf."""
        return {"node": node, "agent": self.agent, "options": self.options}


def parse_device(text: str) -> Device:
    """AGENT,OPTION=VALUE,... A comma within a value is doubled. An error does not repeat the text, which may
    contain a password."""
    parts = re.sub(",,?", lambda comma: "," if comma[0] == ",," else "\0", text).split("\0")
    agent, *pairs = (part.strip() for part in parts)
    options = {name: value for name, _, value in (pair.partition("=") for pair in pairs)}
    if any(pair and "=" not in pair for pair in pairs[1:]):
        raise argparse.ArgumentTypeError("a comma is not followed by OPTION=VALUE. If it is part of a value, "
                                         "write it twice: plug=1,,2. A switch needs a value: lanplus=1")
    if not re.fullmatch(r"[\w/][\w/.-]*", agent, re.A) or not all(
            re.fullmatch(r"[A-Za-z][\w-]*", name, re.A) and value and value.isprintable()
            for name, value in options.items()):
        raise argparse.ArgumentTypeError("write the device as AGENT,OPTION=VALUE,... For example: "
                                         "fence_ipmilan,ip=192.0.2.1,username=admin,lanplus=1")
    return Device(agent, options)


def parse_node_device(text: str) -> Tuple[str, Device]:
    node, separator, device = text.partition("=")
    if not separator or "," in node:
        raise argparse.ArgumentTypeError("begin with the node that the device powers off: NODE=AGENT,...")
    return node, parse_device(device)


def _checked(password: str, source: str) -> str:
    if not password.isprintable() or len(password.encode()) > VALUE_SIZE:
        raise UsageError(f"{source} must be one line of text, of at most {VALUE_SIZE} bytes")
    if password != password.strip():
        raise UsageError(f"{source} begins or ends with a space, which fence agents drop")
    return password


def read_password(path: str) -> str:
    return _checked(read_password_file(path), f"the password in {path}")


def ask_password(console: Console, node: str) -> str:
    """Empty without a terminal."""
    if not console.interactive:
        return ""
    return _checked(console.ask_password(f"Password of {node}'s fence device (Enter for none):"),
                    "a password")


def hypervisor(host: Host) -> str:
    """Its name, or nothing on hardware."""
    found = host.attempt("systemd-detect-virt", "--vm")
    return found.output.strip() if found.code == 0 else ""


def suggestion(host: Host) -> str:
    """What the machine reveals of its own fence device."""
    name = hypervisor(host)
    if name:
        return (f"{host.name} is a virtual machine ({name}): use its hypervisor's agent. For Proxmox: "
                "fence_pve,ip=HOST,username=USER@pve,plug=VMID,pve_node_auto=1,ssl_insecure=1. For libvirt "
                "and VMware, see virtual-machines.md in the manual.")
    settings = host.attempt("ipmitool", "lan", "print").output if host.exists("/dev/ipmi0") else ""
    address = re.search(r"^IP Address +: (\S+)", settings, re.M)
    return f"{host.name} has a BMC at {address[1]}." if address else ""


def check(review: Review, caller: Host, node: str, device: Device, password: str = "") -> None:
    """Tests a device that --fence describes. It switches nothing."""
    if device.needs_password and not password:
        review.obstacle("fencing", caller, f"give the password of {node}'s fence device with --password-file")
    else:
        query.check_fence_entries(review, caller, [device.with_password(password).entry(node)],
                                  ". Check --fence and the password")

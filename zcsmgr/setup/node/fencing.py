# SPDX-License-Identifier: GPL-2.0-or-later
"""Fence devices: their options on the command line, their passwords, and a test from the peer."""
import argparse
import re
from typing import Dict, NamedTuple, Tuple

from base.console import Console
from base.host import Host
from base.outcome import Refusal, Timeout, UsageError
from base.password import read as read_password_file
from base.review import Review

SECRET = re.compile(r"(pass|pwd|secret|token|community|api.?key|_kg)(?!.*[_-](script|file|path)$)", re.I)
FROM_FILE = "-"  # the value of the option that takes the password
HIDDEN = "***"
VALUE_SIZE = 255
AGENT_S = 60
POWER_OFF = 2  # exit code of the action `status`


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
        return ",".join([self.agent, *(f"{name}={value}" for name, value in self.options.items())])


def parse_device(text: str) -> Device:
    """AGENT,OPTION=VALUE,... An error does not repeat the text, which may contain a password."""
    agent, *pairs = (part.strip() for part in text.split(","))
    options = {name: value for name, _, value in (pair.partition("=") for pair in pairs)}
    if not re.fullmatch(r"[\w/][\w/.-]*", agent, re.A) or not all(
            re.fullmatch(r"[A-Za-z][\w-]*", name, re.A) and value and value.isprintable()
            for name, value in options.items()):
        raise argparse.ArgumentTypeError("write the device as AGENT,OPTION=VALUE,... For example: "
                                         "fence_ipmilan,ip=192.0.2.1,username=admin,lanplus=1")
    for name, value in options.items():
        if name.lower() in ("action", "option"):
            raise argparse.ArgumentTypeError(f"remove the option {name}: zcsmgr chooses the action")
        if SECRET.search(name) and value != FROM_FILE:
            raise argparse.ArgumentTypeError("other users can read a command line. Write "
                                             f"{name}={FROM_FILE}, and give the value with --password-file")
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
        return f"{host.name} is a virtual machine ({name}): use its hypervisor's agent."
    settings = host.attempt("ipmitool", "lan", "print").output if host.exists("/dev/ipmi0") else ""
    address = re.search(r"^IP Address +: (\S+)", settings, re.M)
    return f"{host.name} has a BMC at {address[1]}." if address else ""


def literal(text: str) -> str:
    """A string of zcsmgr.conf."""
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def config_options(device: Device) -> str:
    return "{ " + "".join(f"{name} = {literal(value)}; " for name, value in device.options.items()) + "}"


def config_entry(node: str, device: Device) -> str:
    return (f"{{ node = {literal(node)}; agent = {literal(device.agent)};\n"
            f"    options = {config_options(device)}; }}")


def _require_power_on(caller: Host, node: str, device: Device, password: str) -> None:
    if device.needs_password and not password:
        raise Refusal(f"give the password of {node}'s fence device with --password-file")
    if not caller.which(device.agent):
        raise Refusal(f"{device.agent} is not installed. It is in the package fence-agents")
    options = {name: value
               for name, value in device.with_password(password).options.items() if name != "option"}
    lines = "".join(f"{name}={value}\n" for name, value in {**options, "action": "status"}.items())
    try:
        result = caller.attempt(device.agent, stdin=lines, timeout_s=AGENT_S)
    except Timeout:
        raise Refusal(f"the fence device of {node} has not answered within {AGENT_S} s. Check its "
                      "address") from None
    message = result.message
    for secret in filter(None,
                         [password, *(value for name, value in options.items() if SECRET.search(name))]):
        message = message.replace(secret, HIDDEN)
    if result.code == POWER_OFF and re.search(r"\boff\b", result.output, re.I):
        raise Refusal(f"{device.agent} reports {node} as powered off, so its options name another machine. "
                      "Correct them with --fence")
    if result.code != 0:
        raise Refusal(f"{device.agent} cannot read the power status of {node}: {message}. Check --fence and "
                      "the password")


def check(review: Review, caller: Host, node: str, device: Device, password: str = "") -> None:
    """Only asks for the status."""
    with review.collecting("fencing", caller):
        _require_power_on(caller, node, device, password)

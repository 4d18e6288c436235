# SPDX-License-Identifier: GPL-2.0-or-later
"""The limits and syntax of zcsmgr.conf. A group is a dictionary; a list of groups or of names is a list."""
import ipaddress
import re
from typing import Any, Dict

SERVICES, NODES, RESOURCES, DISKS, ENTRIES, LEVELS, OPTIONS = 32, 8, 32, 8, 16, 9, 32  # at most
ALL_RESOURCES = 256  # of all services together
NEEDS = 8  # units of a service
OCF_OPTIONS_SIZE, FILE_SIZE = 2048, 256 << 10  # in bytes
FILE_SETTINGS = 8192  # counted by each = and :
WIDTH = 98
CONTROLS = [*range(32), *range(127, 160)]
ESCAPES = {code: "".join(f"\\x{byte:02x}" for byte in chr(code).encode()) for code in CONTROLS}
ESCAPES.update({ord('"'): '\\"', ord("\\"): "\\\\"})

Group = Dict[str, Any]


def is_key(text: str) -> bool:
    return re.fullmatch("[A-Za-z][A-Za-z0-9_-]{0,62}", text) is not None


def is_name(text: str) -> bool:
    return re.fullmatch("[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}", text) is not None


def is_value(text: str) -> bool:
    return 0 < len(text.encode()) < 256 and not any(ord(character) in CONTROLS for character in text)


def is_path(text: str) -> bool:
    return is_value(text) and text.startswith("/") and not {"", ".", ".."} & set(text[1:].split("/"))


def is_unit(text: str) -> bool:
    """A service or a target, but not a template."""
    return re.fullmatch(r"\w[\w.:@\\-]*(?<!@)\.(service|target)", text, re.A) is not None and is_value(text)


def is_instance(text: str) -> bool:
    return re.fullmatch("[A-Za-z0-9_][A-Za-z0-9_.:-]{0,126}", text) is not None


def is_agent(text: str) -> bool:
    return text.count(":") == 1 and all(map(is_name, text.split(":")))


def is_host(text: str) -> bool:
    """Whether an address, with or without a prefix length, may be a VIP or the gateway."""
    try:
        own = ipaddress.ip_interface(text)
    except ValueError:
        return False
    ip, network = own.ip, own.network
    if isinstance(ip, ipaddress.IPv6Address):
        is_valid = int(ip) > 1 and not ip.is_multicast and ip.ipv4_mapped is None and "%" not in text
    else:
        is_valid = ip.packed[0] not in (0, 127) and ip.packed[0] < 224 and (
            network.prefixlen > 30 or ip not in (network.network_address, network.broadcast_address))
    return is_valid and network.prefixlen > 0


def write(value: Any, before: str = "", width: int = WIDTH) -> str:
    """Formats a value on one line if it fits. In a list of groups, each group starts a new line."""
    if isinstance(value, str):
        return f'{before}"{value.translate(ESCAPES)}"'
    if isinstance(value, (bool, int, float)):
        return before + (str(value).lower() if isinstance(value, bool) else f"{value:.10g}")
    if isinstance(value, dict):
        ends = "{}"
        parts = [write(one, f"{key} = ", width - 2) + ";" for key, one in value.items()]
    else:
        ends = "()" if isinstance(value[0], dict) else "[]"
        parts = [write(one, "", width - 2) + "," for one in value]
        parts[-1] = parts[-1][:-1]
    lines = [before + ends[0], *parts, ends[1]]
    if ends != "()" and len(" ".join(lines)) <= width and "\n" not in "".join(parts):
        return " ".join(lines)
    return "\n  ".join(line.replace("\n", "\n  ") for line in lines[:-1]) + "\n" + ends[1]

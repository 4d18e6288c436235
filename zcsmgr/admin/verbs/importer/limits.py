# SPDX-License-Identifier: GPL-2.0-or-later
"""The limits of zcsmgr.conf, and the names and values that it allows."""
import ipaddress
import re

from base.conf import CONTROLS

SERVICES, NODES, RESOURCES, DISKS, ENTRIES, LEVELS, OPTIONS = 32, 8, 32, 8, 16, 9, 32  # at most
ALL_RESOURCES = 256  # of all services together
NEEDS = 8  # units of a service
STALL_GRACE_S = 120
OCF_OPTIONS_SIZE, FILE_SIZE = 2048, 256 << 10  # in bytes
FILE_SETTINGS = 8192  # counted by each = and :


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

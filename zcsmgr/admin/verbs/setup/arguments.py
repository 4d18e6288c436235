# SPDX-License-Identifier: GPL-2.0-or-later
"""The options of `zcsmgr setup`. Their help is in zcsmgr/cli/verbs.c."""
import argparse
import ipaddress
import re
from functools import partial
from typing import Any, Callable, List, Optional, Sequence, Tuple, TypeVar

from base import plan, ssh
from base.host import absolute, quote
from base.outcome import Refusal, UsageError
from base.review import WAIVABLE
from base.units import MIB, matching, parse_size
from node import disks, fencing
from node.timing import TIMINGS
from verbs.setup.spec import IN_PLACE, SERVICES, Node, Spec
from zimbra import zimbra

# These describe the pair. change_answers.py has those that can change on a finished pair.
DEFINING = ("adopt", "service", "name", "address", "link", "disk", "volume_group", "size", "meta_disk",
            "fence", "qdevice", "watchdog", "manual", "timing", "peer_address", "dns_server", "dns_key")
NO_LINK = NO_QDEVICE = "none"
Value = TypeVar("Value")


def _normalized(text: str, parse: Callable[[str], object], what: str) -> str:
    try:
        return str(parse(text))
    except ValueError:
        raise argparse.ArgumentTypeError(f"'{text}' is not {what}") from None


def word(text: str) -> str:
    return matching(text, r"\w[\w.+-]*", "a name of letters, digits and . _ + -")


def host_name(text: str) -> str:
    label = "[a-z0-9][a-z0-9-]{0,62}"
    return matching(text.lower().rstrip("."), rf"(?=.*[a-z]){label}(\.{label})*", "a host name")


def address(text: str) -> str:
    parse = ipaddress.ip_interface if "/" in text else ipaddress.ip_address
    return _normalized(text, parse, "an address such as 192.0.2.10/24")


def ip(text: str) -> str:
    return _normalized(text, ipaddress.ip_address, "an IP address such as 192.0.2.53")


def link(text: str) -> str:
    parse = partial(ipaddress.ip_network, strict=False)
    return text if text == NO_LINK else _normalized(text, parse, "a network such as 192.168.10.0/24")


def _split_node(text: str) -> Tuple[str, str]:
    match = re.fullmatch(r"([\w.-]+)=(.*)", text, re.S)
    return (match[1], match[2]) if match else ("", text)


def node_disk(text: str) -> Tuple[str, str]:
    node, path = _split_node(text)
    return node, disks.parse_path(path)


def node_file(text: str) -> Tuple[str, str]:
    node, path = _split_node(text)
    return node, absolute(path)


def add(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("peer", metavar="PEER", type=ssh.parse_peer)
    for flag in ("--adopt", "--manual", "--crash-test", "--undo"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--service", choices=SERVICES)
    parser.add_argument("--name", type=host_name)
    parser.add_argument("--address", type=address)
    parser.add_argument("--peer-address", type=address)
    parser.add_argument("--dns-server", type=ip)
    parser.add_argument("--dns-key", type=absolute)
    parser.add_argument("--link", type=link)
    parser.add_argument("--disk", type=node_disk, action="append", default=[])
    parser.add_argument("--volume-group", type=word)
    parser.add_argument("--size", type=parse_size)
    parser.add_argument("--meta-disk", type=disks.parse_path)
    parser.add_argument("--fence", type=fencing.parse_node_device, action="append", default=[])
    parser.add_argument("--password-file", type=node_file, action="append", default=[])
    parser.add_argument("--qdevice", type=ssh.parse_target)
    parser.add_argument("--watchdog", type=word)
    parser.add_argument("--timing", choices=TIMINGS)
    parser.add_argument("--installer", type=zimbra.installer_directory)
    parser.add_argument("--write", type=absolute)
    parser.add_argument("--waive", choices=WAIVABLE, action="append", default=[])


def check_combination(options: argparse.Namespace) -> None:
    other_service = options.service not in (None, "zimbra")
    for is_wrong, text in (
            (options.manual and (options.fence or options.qdevice),
             "--manual excludes --fence and --qdevice"),
            (options.size and not options.volume_group, "--size needs --volume-group"),
            (bool(options.dns_server) != bool(options.dns_key), "--dns-server and --dns-key need each other"),
            (options.meta_disk and not options.adopt, "--meta-disk needs --adopt"),
            (other_service and (options.adopt or options.installer),
             "--adopt and --installer are for Zimbra"),
            (options.undo and options.write, "--undo excludes --write")):
        if is_wrong:
            raise UsageError(f"{text}; see `zcsmgr setup --help`")


def for_node(flag: str, values: Sequence[Tuple[str, Value]], spec: Spec, node: Node) -> Optional[Value]:
    """The value of an option of the form [NODE=]VALUE."""
    by_name = {name.partition(".")[0]: value for name, value in values}
    names = [one.name for one in spec.nodes]
    if len(by_name) < len(values):
        raise UsageError(f"{flag} is given twice for the same node")
    if not set(by_name) <= {"", *names}:
        raise UsageError(f"{flag} names an unknown node; the nodes are {' and '.join(names)}")
    return by_name.get(node.name, by_name.get(""))


def _flag(name: str, value: Any) -> str:
    flag = "--" + name.replace("_", "-")
    if isinstance(value, tuple):
        node, value = value
        value = value.argument() if isinstance(value, fencing.Device) else value
        value = f"{node}={value}" if node else value
    return flag if value is True else quote([flag, f"{value // MIB}M" if name == "size" else value])


def _flags(**values: Any) -> List[str]:
    return [_flag(name, one) for name, value in values.items()
            for one in (value if isinstance(value, list) else [value]) if one]


def given_flags(options: argparse.Namespace) -> List[str]:
    return _flags(**{name: getattr(options, name) for name in DEFINING})


def equivalent_flags(spec: Spec) -> List[str]:
    """The options that give this pair without a question."""
    with_new_disk = spec.nodes[1:] if spec.adoption == IN_PLACE else spec.nodes
    is_manual = not (spec.has_agents or spec.qdevice or "manual" in spec.unanswered)
    return _flags(adopt=bool(spec.adoption), service=spec.service, name=spec.name,
                  address=spec.vip_with_prefix if spec.network else spec.vip,
                  peer_address=spec.peer_vip, dns_server=spec.dns_server, dns_key=spec.dns_key,
                  link="" if "link" in spec.unanswered else spec.link or NO_LINK,
                  disk=[(node.name, node.disk) for node in with_new_disk
                        if node.disk and not node.new_volume],
                  volume_group=spec.volume_group, size=spec.size, meta_disk=spec.nodes[0].meta_disk,
                  fence=[(node.name, node.fence) for node in spec.nodes if node.fence], qdevice=spec.qdevice,
                  watchdog=spec.watchdog, manual=is_manual, timing=spec.timing)


def equivalent_command(spec: Spec, options: argparse.Namespace) -> List[str]:
    """In parts, at which a line may be broken."""
    needs_password = any(node.fence_device and node.fence_device.needs_password for node in spec.nodes)
    return [f"zcsmgr setup {spec.peer}", *equivalent_flags(spec),
            *_flags(password_file=options.password_file or "FILE" * needs_password,
                    installer=spec.installer, waive=options.waive)]


def changed_flags(spec: Spec, options: argparse.Namespace) -> List[str]:
    same = spec.given + equivalent_flags(spec) + _flags(address=spec.vip)
    same += _flags(fence=[(node.name, node.fence.replace(f",password={fencing.FROM_FILE}", ""))
                          for node in spec.nodes], qdevice="" if spec.qdevice else NO_QDEVICE)
    return [flag for flag in given_flags(options) if flag not in same]


def require_same_pair(spec: Spec, options: argparse.Namespace) -> None:
    """Until the setup has finished, a repeated command may leave options out, but not change them."""
    changed = changed_flags(spec, options)
    if changed:
        raise Refusal(f"this node's setup was begun with other answers than `{' '.join(changed)}`. Continue "
                      f"it with `zcsmgr setup {spec.peer}`; --timing, --fence and --qdevice can be changed "
                      f"afterwards. Or start over after `zcsmgr setup {spec.peer} --undo`, which keeps the "
                      "data", "OTHER_ANSWERS")

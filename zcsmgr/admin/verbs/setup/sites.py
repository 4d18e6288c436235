# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair at two sites: the round trip and the times that follow from it, and the place of the third vote."""
import ipaddress
from typing import Any, Dict

from node import ports, query
from verbs.setup.spec import Pair


def _rules(pair: Pair) -> Dict[str, Any]:
    return query.ask(pair.here, "round-trip", str(pair.spec.round_trip_ms))


def measure(pair: Pair) -> None:
    """On DRBD's path. If its port is closed, the survey reports that."""
    spec = pair.spec
    own, other = spec.nodes
    spec.round_trip_ms = ports.round_trip_ms(
        pair.here, pair.peer, ports.Port("tcp", other.drbd_address, spec.port, own.drbd_address))
    rules = _rules(pair)
    if not spec.round_trip_ms or not (spec.peer_vip or rules["is_wan"]):
        return
    spec.wan_times = rules["times"]
    pair.review.note(f"{rules['cost']}.")
    pair.review.note(f"{rules['privacy']}. It will flow between {own.drbd_address} and {other.drbd_address}; "
                     "--link chooses a network that both nodes have, such as that of a VPN.")
    if spec.peer_vip and spec.service == "zimbra":
        pair.review.note(f"Add {spec.peer_vip} to Zimbra's trusted networks, and to your SPF and PTR "
                         "records. See setup.md in the manual.")


def check_third_vote(pair: Pair) -> None:
    spec = pair.spec
    if not spec.wan_times:
        return
    rules = _rules(pair)
    pair.review.note(f"{rules['third_site' if spec.qdevice else 'no_third_vote']}.")
    for host, node in pair.members if spec.peer_vip and spec.qdevice_address else []:
        if ipaddress.ip_address(spec.qdevice_address) in ipaddress.ip_network(spec.site(node).network):
            pair.review.obstacle("qdevice", host, f"the quorum device {spec.qdevice_address} is at this "
                                 "node's site. Give --qdevice a machine at a third place")

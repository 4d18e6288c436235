# SPDX-License-Identifier: GPL-2.0-or-later
"""The end of a plan: what the administrator confirms, on one screen."""
import textwrap
from typing import Dict

from base.console import WIDTH
from base.units import format_size
from verbs.setup.spec import IN_PLACE, Node, Pair, Spec

NOTES_SHOWN = 4
LABEL_WIDTH = 16


def _disk(spec: Spec, node: Node) -> str:
    if spec.adoption == IN_PLACE and node is spec.nodes[0]:
        return f"{node.disk}, whose mail stays"
    if node.former_replica:
        return f"{node.disk}, {node.former_replica}"
    size = f"a new volume of {format_size(spec.size)}" if node.new_volume else "which is empty"
    return f"{node.disk}, {size}"


def _changeable(spec: Spec) -> Dict[str, str]:
    rows = {f"fence {node.name}": node.fence or "none" for node in spec.nodes}
    rows["quorum device"] = f"{spec.qdevice_address}, and a watchdog" if spec.qdevice else "none"
    rows["timing"] = spec.timing
    return rows


def _second_site(spec: Spec) -> Dict[str, str]:
    if not spec.peer_vip:
        return {}
    update = f"{spec.dns_server} points the name at the active site" if spec.dns_server else "no DNS update"
    return {"second site": f"VIP {spec.peer_vip}, {spec.round_trip_ms:.1f} ms away; {update}"}


def _show(pair: Pair, rows: Dict[str, str]) -> None:
    console, notes = pair.changes.console, pair.review.notes
    console.heading("Summary")
    for label, text in rows.items():
        console.paragraph(text, f"  {label:{LABEL_WIDTH}} ")
    for note in notes[:NOTES_SHOWN]:
        console.line(f"  {'note':{LABEL_WIDTH}} " +
                     textwrap.shorten(note, WIDTH - LABEL_WIDTH - 3, placeholder=" ..."))
    if notes:
        console.line(f"  {'':{LABEL_WIDTH}} (all {len(notes)} in full under Notes, above the plan)")
    console.line()


def show_setup(pair: Pair) -> None:
    spec = pair.spec
    path = spec.link or ("the route between the sites" if spec.peer_vip else spec.network)
    _show(pair, {
        "service": f"{spec.service} as {spec.name}, with the VIP {spec.vip_with_prefix}",
        **_second_site(spec),
        **{f"disk {node.name}": _disk(spec, node) for node in spec.nodes},
        "replication": f"over {path}, mounted on {spec.directory}",
        **_changeable(spec),
        **({"downtime": "one stop and start of Zimbra"} if spec.adoption else {})})


def show_change(old: Spec, new: Pair, edits_corosync: bool) -> None:
    before = _changeable(old)
    rows = {label: f"{text} (was: {before[label]})" if text != before[label] else text
            for label, text in _changeable(new.spec).items()}
    rows["downtime"] = "none. Keep both nodes up" + (
        ": while Corosync's settings change, a failover may have to wait" if edits_corosync else "")
    _show(new, rows)

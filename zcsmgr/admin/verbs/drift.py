# SPDX-License-Identifier: GPL-2.0-or-later
"""For `zcsmgr check`: finds settings of this node that do no harm until its next boot or failover.

Most are obstacles of setup. A finding cannot be waived, so each rule here needs more evidence than setup."""
import re
from typing import Iterator, Sequence, Tuple

from base import agent, tagged_lines
from base.console import Console
from base.host import Host
from base.outcome import Refusal
from node import cluster, corosync, corosync_settings, network, system
from zimbra import zimbra

CLOUD_TEMPLATES = "/etc/cloud/templates/hosts.*"
KEYS_NAMED = 3


def _corosync_problem(host: Host) -> str:
    try:
        differences = corosync_settings.differences(host, corosync_settings.read(host))
    except (ValueError, Refusal) as error:
        return (f"Corosync would not start with this file. The reason: {error}. Correct that, and run "
                "`zcsmgr copy-config --apply`")
    keys = [key for key in differences if key not in corosync_settings.TUNING]
    if not keys and corosync.has_slow_links(host):
        return ("Corosync still has the link timeouts of a longer token, so the loss of one link splits the "
                "cluster. Run `zcsmgr copy-config --apply`")
    if not keys:
        return ""
    return (f"differs from the running Corosync in {', '.join(keys[:KEYS_NAMED])}"
            f"{' and more' * (len(keys) > KEYS_NAMED)}, so the next boot would change the cluster. Undo the "
            "edit, or run `zcsmgr copy-config --apply`")


def _fails_heuristics(host: Host) -> bool:
    """Whether the quorum device's heuristics fail here, although all services are active on this node."""
    def runs_all() -> bool:
        status = cluster.find_status(host)
        return bool(status and all((one["holder"], one["phase"]) == (status["node"], "active")
                                   for one in status["services"]))

    running = corosync.cmap(host, corosync.HEURISTICS)
    # The second attempt rules out a start that has ended during the first.
    return all(not corosync.passes_heuristics(host, running) and runs_all() for _ in range(2))


def _has_line(host: Host, pattern: str, ip: str) -> bool:
    return any(tagged_lines.host_fields(line)[:1] == [ip]
               for path in host.matches(pattern) for line in host.text(path).splitlines())


def _assigns(text: str, ip: str) -> bool:
    """The VIP may also be named as a name server or in a route. Netplan's addresses have a prefix length."""
    by_key = rf"(address|ipaddr|ipv6addr)\d*[ \t=]+['\"]?{re.escape(ip)}(?![\w.:])"
    in_list = rf"(-|addresses:[^#\n]*[\[,]) *['\"]?{re.escape(ip)}/"
    return re.search(rf"^[ \t]*({by_key}|{in_list})", text, re.M | re.I) is not None


def problems(host: Host, has_drbd: bool, vips: Sequence[str]) -> Iterator[Tuple[str, str]]:
    """Yields the object and the text of each finding. The status shows a text's first sentence."""
    text = _corosync_problem(host)
    if text:
        yield corosync.CONFIG, text
    if _fails_heuristics(host):
        yield "quorum device", ("the heuristics fail on the active node, so the vote does not follow the "
                                f"service in a partition. Correct the `exec_` lines of {corosync.CONFIG}, "
                                "and run `zcsmgr copy-config --apply`")
    if has_drbd and system.selinux_problem(host) == system.HANDLER_CONFINED:
        yield "SELinux", system.HANDLER_CONFINED
    if system.cloud_init_mode(host) not in ("", "localhost") and any(
            _has_line(host, network.HOSTS, vip) and not _has_line(host, CLOUD_TEMPLATES, vip)
            for vip in vips):
        yield network.HOSTS, system.HOSTS_REWRITTEN
    if zimbra.runs_dns_cache(host):
        yield "DNS cache", zimbra.dns_cache_advice()
    for path in host.matches(*system.NETWORK_FILES):
        for vip in (vip for vip in vips if _assigns(host.text(path), vip)):
            yield path, (f"assigns the VIP {vip} at boot, even while the service runs on another node. "
                         "Remove the address from the file")


def main(zcsmgr: str, storage: str, *vips: str) -> int:
    """Prints two lines for each finding. storage: "drbd" or "none"."""
    agent.prepare("")
    for finding in problems(Host(zcsmgr), storage == "drbd", vips):
        for line in finding:
            Console(as_json=False).line(line)
    return 0

# SPDX-License-Identifier: GPL-2.0-or-later
"""What a machine needs to become a node."""
import re
import time
from typing import Dict, Iterable

from base.host import Host
from base.review import Review
from node import corosync, cluster, drbd, network, systemd

CLOCK_TOLERANCE_S = 5
PACKAGES = {"corosync": "corosync", "drbdadm": "drbd-utils", "mkfs.ext4": "e2fsprogs"}
SMTP_PORT = 25


def release(host: Host) -> str:
    """Such as "debian 12" or "rocky 9"."""
    values = dict(re.findall(r'^(ID|VERSION_ID)="?([\w-]+)', host.text("/etc/os-release"), re.M))
    return f"{values.get('ID', 'unknown')} {values.get('VERSION_ID', '')}".strip()


def check_programs(review: Review, host: Host, packages: Dict[str, str]) -> None:
    """packages: the package for each program."""
    missing = [package for program, package in packages.items() if not host.which(program)]
    if missing:
        review.obstacle("programs", host, f"install these packages: {' '.join(missing)}")


def check_machine(review: Review, host: Host, has_qdevice: bool) -> None:
    qdevice = {corosync.QDEVICE: corosync.QDEVICE} if has_qdevice else {}
    check_programs(review, host, {"zcsmgr": "zcsmgr", **PACKAGES, **qdevice})
    if not host.exists("/run/systemd/system"):
        review.obstacle("systemd", host,
                        "systemd is not running. Follow manual-setup.md in the manual instead")
    if not drbd.module_version(host):
        review.obstacle("drbd", host,
                        "the kernel has no DRBD module. drbd.md in the manual names the package")
    if systemd.is_wanted(host, "pacemaker"):
        review.obstacle("pacemaker", host, "Pacemaker is running or enabled. To migrate its cluster, use "
                        "`zcsmgr import`. If it manages nothing: `systemctl disable --now pacemaker`")


def check_unconfigured(review: Review, host: Host) -> None:
    if host.exists(cluster.CONFIG):
        review.obstacle("configuration", host, f"{cluster.CONFIG} exists. If the cluster that it describes "
                        "is gone, move the file away")
    if corosync.is_configured(host):
        review.obstacle("configuration", host, f"{corosync.CONFIG} describes a cluster. If that cluster is "
                        "gone, stop corosync and move the file away")
    elif len(corosync.nodes(host)) > 1:
        review.obstacle("configuration", host, "corosync is running with other nodes. If that cluster is "
                        "gone: `systemctl stop corosync`")


def check_alike(review: Review, here: Host, peer: Host) -> None:
    if release(here) != release(peer):
        review.obstacle("system", peer, f"it runs {release(peer)}, and {here.name} runs {release(here)}. "
                        "Install the same release on both")
    own, other = (" ".join(host.attempt(host.zcsmgr[0], "version").output.split()[:2])
                  for host in (here, peer))
    if other and other != own:
        review.obstacle("version", peer, f"it has {other}. Install {own}, as on {here.name}")
    own, other = (drbd.module_version(host) for host in (here, peer))
    if own and other and own[0] != other[0]:
        review.obstacle("drbd", peer, f"it has DRBD {other}, and {here.name} has {own}. Install the same "
                        "major version on both")
    before, remote, after = time.time(), peer.call("time"), time.time()
    offset_s = max(before - remote, remote - after)
    if offset_s > CLOCK_TOLERANCE_S:
        review.obstacle("clock", peer, f"its clock differs from {here.name}'s by {offset_s:.0f} s. "
                        "Synchronize both by NTP")


def check_smtp_port(review: Review, host: Host) -> None:
    if SMTP_PORT in network.listening_ports(host):
        review.obstacle("port", host, "another mail server listens on port 25, which Zimbra needs. Find it "
                        "with `ss -ltnp sport = :25`, and remove its package")


def note_firewall(review: Review, host: Host, drbd_ports: Iterable[int]) -> None:
    rules = host.attempt("nft", "list", "ruleset").output + host.attempt("iptables-save").output
    if re.search(r"\b(drop|reject)\b", rules, re.I):
        review.note(f"{host.name} has a firewall, which is left as it is. It must allow UDP 5405 and 5406 "
                    f"and TCP {', '.join(map(str, drbd_ports))} from the peer, and the service's ports from "
                    "clients.")

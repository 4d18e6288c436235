# SPDX-License-Identifier: GPL-2.0-or-later
"""What Zimbra's installer demands of a machine. It would say so only after setup has changed the machine."""
import glob
import os
import re
from typing import Collection, List, Optional

from base import tagged_lines
from base.host import Host
from base.review import Review
from base.units import GIB, MIB, format_size
from node import accounts, network, system
from zimbra import zimbra

STORE_SIZE, TMP_SIZE = 5 * GIB, 100 * MIB  # free, as install.sh demands
STORE_DISK_SIZE = 6 * GIB  # leaves STORE_SIZE after ext4's own structures and reserve
STORE, MTA = "zimbra-store", "zimbra-mta"
# Setup cannot know which packages the administrator will choose in the installer.
WITHOUT_MTA = "For a server without Zimbra's MTA, install Zimbra by hand instead, and then use --adopt"


def _free(host: Host, path: str) -> int:
    while not host.exists(path):
        path = os.path.dirname(path)
    blocks, block_size = host.run("stat", "--file-system", "--format", "%a %S", path).split()
    return int(blocks) * int(block_size)


def _mail_servers(host: Host) -> List[str]:
    """The installer looks for them only with dpkg, and also counts one whose installation has failed."""
    rows = host.attempt("dpkg-query", "-W", "-f", "${db:Status-Status} ${Package} ${Provides}\n").output
    return [name for status, name in re.findall(r"^(\S+) (\S+) .*mail-transport-agent", rows, re.M)
            if name != MTA and status not in ("not-installed", "config-files")]


def _check_localhost(review: Review, host: Host) -> None:
    """Setup takes the machine's own names off that line."""
    names = [name for row in map(tagged_lines.host_fields, host.text(network.HOSTS).splitlines())
             if row[:1] == ["127.0.0.1"]
             for name in row[1:] if name.partition(".")[0].lower() != host.name.lower()]
    if names and not names[0].startswith("localhost"):
        review.obstacle("installer", host, f"in {network.HOSTS}, Zimbra's installer needs localhost as the "
                        f"first name of 127.0.0.1. Move {names[0]} behind it")


def _check_links(review: Review, host: Host) -> None:
    """The installer refuses them only on systems with dpkg."""
    for path in (os.path.dirname(zimbra.HOME), zimbra.HOME):
        if host.succeeds("test", "-L", path) and zimbra.has_dpkg(host):
            review.obstacle("installer", host, f"{path} is a symbolic link, which Zimbra's installer "
                            "refuses. Replace it with a directory")


def _check_user(review: Review, host: Host) -> None:
    """Setup keeps a user that exists."""
    row = accounts.table(host, "passwd").get(zimbra.USER)
    if row and (row[accounts.HOME], os.path.basename(row[accounts.SHELL])) != (zimbra.HOME, "bash"):
        review.obstacle("installer", host, f"Zimbra's installer refuses the user {zimbra.USER} with the home "
                        f"{row[accounts.HOME]} and the shell {row[accounts.SHELL]}. If nobody logs in with "
                        f"that name: `usermod -d {zimbra.HOME} -s /bin/bash {zimbra.USER}`")


def offered(installer: str) -> List[str]:
    """The larger parts that a release would install. Without the release they are unknown."""
    return [name for name in (STORE, MTA)
            if installer and glob.glob(f"{glob.escape(installer)}/packages/{name}[-_][0-9]*")]


def may_have_mta(node: Host) -> bool:
    """By the packages, which a standby has too."""
    installed = zimbra.packages(node)
    return MTA in installed or STORE not in installed


def check(review: Review, host: Host, wanted: Collection[str], disk_size: Optional[int] = None) -> None:
    """wanted: the packages that the host will get; empty if that is unknown. disk_size: of the replica, if
    the installer runs on it; 0 if that is unknown."""
    def report(package: str, text: str) -> None:
        if package in wanted:
            review.obstacle("installer", host, text)
        elif not wanted:
            review.note(f"{host.name}: {text}.")

    if "zimbra-core" in zimbra.packages(host):
        return
    system.check_programs(review, host, {"/usr/bin/perl": "perl", "tar": "tar"})
    _check_localhost(review, host)
    _check_links(review, host)
    _check_user(review, host)
    if _free(host, "/tmp") < TMP_SIZE:
        review.obstacle("installer", host, f"Zimbra's installer needs {format_size(TMP_SIZE)} free in /tmp")
    if disk_size and disk_size < STORE_DISK_SIZE:
        report(STORE, f"Zimbra's installer needs {format_size(STORE_SIZE)} free for {STORE}, and the disk "
               f"has {format_size(disk_size)}. Choose one of {format_size(STORE_DISK_SIZE)} or more")
    if disk_size is None and _free(host, zimbra.HOME) < STORE_SIZE:
        report(STORE, f"Zimbra's installer needs {format_size(STORE_SIZE)} free for {STORE}, also on a "
               f"standby, and the file system of {os.path.dirname(zimbra.HOME)} has "
               f"{format_size(_free(host, zimbra.HOME))}. Enlarge it")
    servers = " ".join(_mail_servers(host))
    if servers:
        report(MTA, f"Zimbra's installer refuses {MTA} beside another mail server, even a stopped one: "
               f"`apt-get purge {servers}`")


def _outdated(host: Host) -> List[str]:
    """By the package lists that the host has. Holds are ignored."""
    installed = sorted(zimbra.packages(host))
    if not installed:
        return []
    if not zimbra.has_dpkg(host):
        rows = host.attempt("dnf", "--cacheonly", "--noplugins", "--quiet", "check-update", *installed).output
        return re.findall(r"^(zimbra-\S+)\.\w+\s", rows, re.M)
    versions = re.findall(r"^([^\s:]+)\S*:\n +Installed: (\S+)\n +Candidate: (\S+)",
                          host.run("apt-cache", "policy", *installed), re.M)
    return [name for name, version, candidate in versions if candidate not in (version, "(none)")]


def check_original(review: Review, active: Host) -> None:
    """Of a running server whose packages a standby is about to get."""
    outdated = _outdated(active)
    if outdated:
        review.obstacle("zimbra-packages", active, f"Zimbra's repository has newer {', '.join(outdated)}, "
                        "which the installer would give the standby. Patch this server first; see zimbra.md "
                        "in the manual")


def check_dns_cache(review: Review, active: Host) -> None:
    """The installer selects it by default. Its stop restores the resolver, by a sudo rule of the package."""
    names = zimbra.dns_cache_packages(active)
    if names:
        review.obstacle("installer", active,
                        zimbra.dns_cache_advice(f" && {zimbra.purge_command(active, names)}"))

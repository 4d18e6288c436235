# SPDX-License-Identifier: GPL-2.0-or-later
"""What this node's package database says about the files of Zimbra's packages."""
import os
import re
from typing import Dict, List, Tuple

from base.changes import SLOW_COMMAND_S
from base.host import Host
from zimbra import zimbra

Files = Dict[str, List[str]]  # by package: its files and directories below HOME
RPM_FILES = r"%{NAME}\n[ %{FILENAMES}\n]"


def _parse(listing: str) -> Files:
    found: Files = {}
    for name, paths in re.findall(r"^(\S+)\n((?: .*\n)*)", listing, re.M):
        found.setdefault(name, []).extend(re.findall(rf"^ \.?({zimbra.HOME}/.+?)/?$", paths, re.M))
    return found


def files(host: Host) -> Files:
    query = (["dpkg-query", "-Wf", r"${Package}\n${db-fsys:Files}\n"] if zimbra.has_dpkg(host) else
             ["rpm", "-q", "--qf", RPM_FILES])
    names = zimbra.known_packages(host)
    return _parse(host.run(*query, *names)) if names else {}


def files_in(host: Host, archives: List[str]) -> Files:
    """Of packages that are only downloaded."""
    query = (["sh", "-c", 'dpkg-deb -f "$0" Package && dpkg-deb --fsys-tarfile "$0" | tar -t | sed "s/^/ /"']
             if zimbra.has_dpkg(host) else ["rpm", "-qp", "--qf", RPM_FILES])
    return _parse("".join(host.run(*query, path, timeout_s=SLOW_COMMAND_S) for path in archives))


def rpms(host: Host) -> List[Tuple[float, str, str]]:
    """When each was unpacked, its name, and its full name; the oldest first."""
    rows = host.run("rpm", "-qa", "--qf", r"%{INSTALLTIME} %{NAME} %{NEVRA}\n", "zimbra-*").splitlines()
    return sorted((float(time), name, full) for time, name, full in map(str.split, rows))


def unpack_times(host: Host) -> Dict[str, float]:
    if not zimbra.has_dpkg(host):
        return {name: time for time, name, _ in rpms(host)}
    return {re.sub(r".*/|(:\w+)?\.md5sums$", "", path): os.stat(path).st_ctime
            for path in host.matches("/var/lib/dpkg/info/zimbra-*.md5sums")}


def different_files(host: Host, name: str) -> List[str]:
    """Those of the package that are missing, or have another checksum."""
    command = ["dpkg", "--verify"] if zimbra.has_dpkg(host) else ["rpm", "--verify", "--nodeps"]
    output = host.attempt(*command, name, timeout_s=SLOW_COMMAND_S).output
    return re.findall(rf"^(?:missing|..5)[^/\n]*({zimbra.HOME}/.*)$", output, re.M)

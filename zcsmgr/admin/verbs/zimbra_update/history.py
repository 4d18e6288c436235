# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads .install_history, to which Zimbra's installer appends what it has done."""
import re
from typing import Dict

from base.host import Host
from zimbra.zimbra import HOME, numbers

CORE = "zimbra-core"  # Only the installer may change it; see Packages.download().
INSTALLED, CONFIGURED = "INSTALL SESSION COMPLETE", "CONFIGURED END"


def text(host: Host) -> str:
    return host.text(f"{HOME}/.install_history")


def versions_in(file_names: str) -> Dict[str, str]:
    return dict(re.findall(r"(zimbra-[^\s_/]+)_([^\s/]+)_[^\s_]+\.deb$", file_names, re.M) or
                re.findall(r"(zimbra-[^\s/]+)-([^\s/-]+-[^\s/-]+)\.\w+\.rpm$", file_names, re.M))


def platform(version: str) -> str:
    """The OS release in a version of CORE, such as UBUNTU22 or RHEL9. Empty if the version names none."""
    found = re.search(r"\.([A-Z]+\d+)[._]64", version)
    return found[1] if found else ""


def configured(host: Host) -> Dict[str, str]:
    """The packages of the last installation that was configured. zmsetup.pl logs nothing if the release and
    its build number have stayed the same, as after an upgrade of the operating system."""
    found: Dict[str, str] = {}
    for session in text(host).split("INSTALL SESSION START"):
        versions = versions_in(session)
        is_same = numbers(versions.get(CORE, ""))[:4] == numbers(found.get(CORE, ""))[:4]
        if INSTALLED in session and (CONFIGURED in session or is_same):
            found = versions
    return found

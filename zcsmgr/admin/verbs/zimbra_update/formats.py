# SPDX-License-Identifier: GPL-2.0-or-later
"""The formats of Zimbra's data. Older programs cannot use data that an update has converted.

New attributes in LDAP's schema are no conversion: Zimbra's older servers work with an upgraded master."""
import re
from typing import Dict, List

from base.host import Host
from verbs.zimbra_update import history
from verbs.zimbra_update.contents import INSTALLING
from zimbra.zimbra import HOME, as_user, numbers

Formats = Dict[str, str]  # by a name for people; empty if unknown
SERVERS = {"MariaDB": "zimbra-mariadb", "OpenLDAP": "zimbra-openldap-server"}
QUERY = "SELECT name, value FROM zimbra.config WHERE name LIKE '%.version'"


def _series(version: str) -> str:
    return ".".join(map(str, numbers(version)[:2]))


def _of_programs(host: Host, versions: Dict[str, str]) -> Formats:
    """What the programs make of the data when they run."""
    expected = re.findall(r"'(\w+\.version)', *'([\d.]+)'", host.text(f"{HOME}/db/versions-init.sql"))
    return {**dict(expected), **{name: _series(versions.get(one, "")) for name, one in SERVERS.items()}}


def look(host: Host, versions: Dict[str, str]) -> Formats:
    """versions: of the replica's packages. The installer converts nothing before its setup begins."""
    session = history.text(host).rpartition("INSTALL SESSION START")[2]
    has_not_run = versions.get(history.CORE) == INSTALLING and "CONFIG SESSION" not in session
    found = {} if has_not_run else _of_programs(host, versions)
    answer = host.attempt(*as_user("timeout", "20", "mysql", "--skip-column-names", "-e", QUERY)).output
    found.update(re.findall(r"^((?:db|index)\.version)\t(\d+)$", answer, re.M))
    found["mysql_upgrade_info"] = _series(host.text(f"{HOME}/db/data/mysql_upgrade_info"))
    found["reloads of LDAP"] = str(len(host.matches(f"{HOME}/data/ldap/mdb.prev*")))
    return found


def conversions(before: Formats, now: Formats) -> List[str]:
    return [f"{name} from {old} to {now[name]}" for name, old in sorted(before.items())
            if old and now.get(name, "") not in ("", old)]

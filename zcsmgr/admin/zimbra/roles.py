# SPDX-License-Identifier: GPL-2.0-or-later
"""A Zimbra server's roles, and where its LDAP is, from its own files. Zimbra need not run."""
import re
from typing import FrozenSet, List, NamedTuple

from base.host import Host
from zimbra.zimbra import HOME, USER, as_user

LOCALCONFIG = "conf/localconfig.xml"
SERVICES = "log/.zmcontrol.cache"  # Each `zmcontrol start` and `zmcontrol status` writes it.


class Ldap(NamedTuple):
    host: str
    port: int


class Server(NamedTuple):
    name: str  # empty if localconfig.xml cannot be read
    roles: FrozenSet[str]  # the enabled services, such as "mailbox", "mta", "ldap"; empty if unknown
    remote_ldap: List[Ldap]  # those of ldap_url and ldap_master_url that are other machines
    has_master: bool  # Its own slapd is an LDAP master, so it can run without other servers.


def _value(xml: str, key: str) -> str:
    found = re.search(rf'<key name="{key}">\s*<value>([^<]*)<', xml)
    return found[1].strip().lower() if found else ""


def _ldap_servers(urls: str) -> List[Ldap]:
    return [Ldap(host.strip("[]"), int(port) if port else 636 if scheme == "ldaps" else 389)
            for scheme, host, port in re.findall(r"(ldaps?)://(\[[^]]*\]|[\w.-]+)(?::(\d+))?", urls)]


def parse(localconfig: str, services: str = "") -> Server:
    """A master may call itself by another name in its URLs. Its own URL is then the first."""
    name = _value(localconfig, "zimbra_server_hostname")
    if not re.fullmatch(r"[\w.-]+", name):
        name = ""
    masters = _ldap_servers(_value(localconfig, "ldap_master_url"))
    servers = _ldap_servers(_value(localconfig, "ldap_url")) + masters
    is_master = _value(localconfig, "ldap_is_master") == "true"
    own = {name, "localhost", *(one.host for one in servers[:1] if is_master)}
    return Server(name, frozenset(services.split()),
                  list(dict.fromkeys(one for one in servers if one.host not in own)),
                  is_master or not masters or any(one.host in own for one in masters))


def read(host: Host, home: str = HOME, user: str = USER) -> Server:
    """On the node that has Zimbra's directory."""
    return parse(*(host.attempt(*as_user("cat", f"{home}/{name}", home=home, user=user)).output
                   for name in (LOCALCONFIG, SERVICES)))


def is_known_to_lack_ldap(host: Host, service: str) -> bool:
    """Also on a standby: each node remembers the remote servers of a Zimbra without slapd (zimbra_ldap.h)."""
    return bool(host.text(f"/var/lib/zcsmgr/ldap-urls-{service}"))

# SPDX-License-Identifier: GPL-2.0-or-later
"""Zimbra's LDAP, read on one of its servers with that server's own settings and tools."""

import hashlib
import shlex
from urllib.parse import urlsplit

from lifecycle.hosts import Failed, Host, require

SERVERS, GLOBAL_CONFIG = "cn=servers,cn=zimbra", "cn=config,cn=zimbra"
SEARCH_S = 120
# Attributes by entry. The values are digests, since some are secrets.
Entries = dict[str, dict[str, str]]


def setting(host: Host, key: str) -> str:
    value = host.ask_zimbra(f"zmlocalconfig -m nokey {key}")
    require(value, f"{host.name}: Zimbra's localconfig has no {key}")
    return value


def urls(host: Host) -> list[str]:
    """The LDAP servers that this Zimbra server uses."""
    return list(dict.fromkeys(f"{setting(host, 'ldap_url')} {setting(host, 'ldap_master_url')}".split()))


def is_among(host: Host, key: str) -> bool:
    """Whether the server itself is among the LDAP servers of that setting."""
    names = [urlsplit(url).hostname for url in setting(host, key).split()]
    return setting(host, "zimbra_server_hostname") in names


def _search(host: Host, url: str, *query: str, seconds: int = SEARCH_S) -> list[list[str]]:
    """The lines of each entry. url: empty for the servers that the host reads from."""
    found = host.ask_zimbra(f"""source /opt/zimbra/bin/zmshutil; zmsetvars
        url={shlex.quote(url) if url else "$ldap_url"}
        [[ $ldap_starttls_supported != 1 || $url == ldaps:* ]] || tls=-ZZ
        LDAPTLS_REQCERT=never timeout {seconds} ldapsearch -xLLL -o ldif-wrap=no $tls -H "$url" \\
            -D "$zimbra_ldap_userdn" -w "$zimbra_ldap_password" {shlex.join(query)}""", "ldapsearch")
    return [entry.splitlines() for entry in found.split("\n\n") if entry]


def answers(host: Host) -> bool:
    try:
        return bool(_search(host, "", "-s", "base", "-b", SERVERS, "cn", seconds=15))
    except Failed:
        return False


def _entries(host: Host, url: str, base: str) -> Entries:
    entries: Entries = {}
    for head, *lines in _search(host, url, "-b", base):
        attributes = entries[head.partition(" ")[2]] = {}
        for line in sorted(lines):
            name = line.partition(":")[0]
            attributes[name] = hashlib.sha256((attributes.get(name, "") + line).encode()).hexdigest()
    return entries


def shared_entries(host: Host, own_name: str) -> Entries:
    """The global configuration, and the entries of all servers but the named one."""
    servers = _entries(host, "", SERVERS)
    own = f"cn={own_name},{SERVERS}"
    require(own in servers, f"the LDAP of {host.name} has no server {own_name}")
    return {**_entries(host, "", GLOBAL_CONFIG), **{dn: one for dn, one in servers.items() if dn != own}}


def differences(first: Entries, second: Entries) -> list[str]:
    """Each entry that differs, with the names of its attributes that do."""
    found = []
    for dn in sorted(first.keys() | second.keys()):
        if dn not in first or dn not in second:
            found.append(f"{dn} (the whole entry)")
        elif changed := dict(first[dn].items() ^ second[dn].items()):
            found.append(f"{dn} ({', '.join(sorted(changed))})")
    return found


def require_agreement(host: Host) -> str:
    """Of all servers with the role ldap, on all entries."""
    servers = _search(host, "", "-b", SERVERS, "zimbraServiceEnabled=ldap", "cn")
    names = [line.partition(" ")[2] for entry in servers for line in entry[1:]]
    require(len(names) > 1, f"the directory lists only these LDAP servers: {' '.join(names)}")
    usual = urlsplit(urls(host)[0])
    contents = [_entries(host, f"{usual.scheme}://{name}:{usual.port or 389}", "") for name in names]
    for name, entries in zip(names[1:], contents[1:]):
        found = differences(contents[0], entries)
        require(not found, f"{names[0]} and {name} differ in {len(found)} entries, such as {found[:3]}")
    return f"{' and '.join(names)} agree on {len(contents[0])} entries"

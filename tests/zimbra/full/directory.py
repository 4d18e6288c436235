# SPDX-License-Identifier: GPL-2.0-or-later
"""LDAP as mailboxd and zmconfigd see it: the first server of ldap_url that accepts a connection."""

import subprocess

import localconfig
from standin import HOST

CONNECT_S, READ_S = 30, 300  # Zimbra's ldap_connect_timeout and ldap_read_timeout
URLS = localconfig.read()["ldap_url"]


def search(base: str, *query: str) -> str:
    """Returns LDIF, or raises a SubprocessError."""
    return subprocess.run(["ldapsearch", "-xLLL", "-o", "ldif-wrap=no", "-o", f"nettimeout={CONNECT_S}",
                           "-H", URLS, "-b", base, *query],
                          capture_output=True, text=True, check=True, timeout=READ_S).stdout


def server_entry() -> str:
    """Empty if LDAP does not answer."""
    try:
        return search(f"cn={HOST},cn=servers,cn=zimbra")
    except subprocess.SubprocessError:
        return ""

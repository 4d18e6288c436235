# SPDX-License-Identifier: GPL-2.0-or-later
"""The accounts in LDAP, and mailboxd's cache of them."""

import base64
import re
from typing import NamedTuple, Optional

import directory


class Account(NamedTuple):
    id: str
    name: str
    password: str = ""
    status: str = "active"
    quota: int = 0  # bytes; 0 is unlimited


cache: dict[str, Account] = {}


def find_entry(key: str) -> dict[str, list[str]]:
    """key: an address, an alias or an id. Empty if there is no such account."""
    address = key if "@" in key else f"{key}@got.com"
    entry: dict[str, list[str]] = {}
    if re.fullmatch(r"[\w.@'+-]+", key):
        text = directory.search("", f"(|(mail={address})(zimbraId={key}))")
        for name, encoded, value in re.findall(r"(\w+):(:?) (.*)", text):
            entry.setdefault(name, []).append(base64.b64decode(value).decode() if encoded else value)
    return entry


def from_entry(entry: dict[str, list[str]]) -> Account:
    first = {name: values[0] for name, values in entry.items()}
    user, _, *domain = re.findall("=([^,]*)", first["dn"])
    return Account(first.get("zimbraId", ""), f"{user}@{'.'.join(domain)}", first.get("userPassword", ""),
                   first.get("zimbraAccountStatus", "active"), int(first.get("zimbraMailQuota", 0)))


def find(key: str) -> Optional[Account]:
    if key not in cache and (entry := find_entry(key)):
        cache[key] = from_entry(entry)
    return cache.get(key)


def authenticate(name: str, password: str) -> Optional[Account]:
    account = find(name)
    return account if account and (account.password, account.status) == (password, "active") else None

# SPDX-License-Identifier: GPL-2.0-or-later
"""The facts of the file `description`, which lies beside this module, for Python."""

import os


def _read() -> dict[str, str]:
    facts: dict[str, str] = {}
    with open(os.path.join(os.path.dirname(os.path.realpath(__file__)), "description"),
              encoding="ascii") as file:
        for line in file:
            if line[0] in "#\n":
                continue
            name, value = line.rstrip().split("=", 1)
            for earlier, text in facts.items():
                value = value.replace(f"${earlier}", text)
            facts[name] = value.strip('"')
    return facts


FACTS = _read()
SERVER_NAME = FACTS["SERVER_NAME"]
IN_CALLERS_GROUP = FACTS["IN_CALLERS_GROUP"].split()
ZIMBRA_ID = int(FACTS["ZIMBRA_ID"])
POSTFIX_ID = int(FACTS["POSTFIX_ID"])
POSTDROP_ID = int(FACTS["POSTDROP_ID"])
ZIMBRA_GROUPS = FACTS["ZIMBRA_GROUPS"].split()
DEFAULT_PACKAGES = FACTS["DEFAULT_PACKAGES"].split()
DNSCACHE_DEPENDENCIES = FACTS["DNSCACHE_DEPENDENCIES"].split()
DNSCACHE_SUDOERS = FACTS["DNSCACHE_SUDOERS"]


def listener(name: str) -> tuple[str, int]:
    """The host and the port of NAME_LISTEN."""
    host, port = FACTS[f"{name}_LISTEN"].split(":")
    return host, int(port)

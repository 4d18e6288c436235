# SPDX-License-Identifier: GPL-2.0-or-later
"""Installs the quick stand-in on a host, with the servers of tests/zimbra/quick/recovering."""

import os
import shutil

from support.lab import cluster
from support.zimbra import description

SERVERS_OF = {"ldap": ["ldap"], "mailbox": ["mysql", "mailboxd"], "proxy": ["nginx"], "mta": ["postfix"],
              "zmconfigd": ["zmconfigd"]}
SCRIPT_OF = {"ldap": "ldap", "mysql": "mysql.server", "mailboxd": "zmmailboxdctl", "nginx": "zmproxyctl",
             "postfix": "postfix", "zmconfigd": "zmconfigdctl"}


def install(host, *roles, address="127.0.0.1"):
    """address: that of the server name, and the only one at which slapd listens."""
    cluster.write(host.path("/etc/hosts"), f"127.0.0.1 localhost\n{address} {description.SERVER_NAME}\n")
    root = host.path("/opt/zimbra")
    services = ("zmconfigd", *roles)
    for folder in ("db/data", "common/sbin"):
        os.makedirs(f"{root}/{folder}", exist_ok=True)
    for name in ("recovering/server", "recovering/serverctl", "recovering/servicectl", "../description",
                 "../description.py"):
        shutil.copy(os.path.join(cluster.QUICK_ZIMBRA, name), f"{root}/libexec")
    shutil.copy(os.path.join(cluster.QUICK_ZIMBRA, "zmcontrol"), f"{root}/bin")
    programs = {}
    for service in services:
        servers = SERVERS_OF[service]
        programs[f"libexec/zm{service.removeprefix('zm')}ctl"] = \
            f'#!/bin/sh\nexec /opt/zimbra/libexec/servicectl {service} "$1" {" ".join(servers)}\n'
        for server in servers:
            programs[f"bin/{SCRIPT_OF[server]}"] = \
                f'#!/bin/sh\nexec /opt/zimbra/libexec/serverctl {server} "$1"\n'
    programs["bin/zmshutil"] = f"zmsetvars() {{ export zimbra_server_hostname={description.SERVER_NAME}; }}\n"
    programs["common/sbin/postconf"] = "#!/bin/sh\necho 3.6.1\n"
    files = {"conf/services": "".join(f"{service}\n" for service in services),
             "conf/zmconfigd.cf": "SECTION mailbox\nREWRITE conf/template conf/generated\n",
             ".install_history": "1700000000: INSTALLED zimbra-core_10.1.3.GA.deb\n",
             "db/data/ibdata1": "x" * (1 << 20), "redolog/redo.log": "x" * (1 << 20)}
    for name, text in {**programs, **files}.items():
        with open(f"{root}/{name}", "w", encoding="ascii") as file:
            file.write(text)
        os.chmod(f"{root}/{name}", 0o755 if name in programs else 0o644)
    host.run("chown", "-R", "zimbra:", *(f"/opt/zimbra/{name}" for name in ("conf", "db", "log", "redolog")))


def arrange(host, **files):
    """Writes files of /run/lab; "_" in a name stands for "-"."""
    for name, text in files.items():
        cluster.write(host.path(f"/run/lab/{name.replace('_', '-')}"), text)


def kill(host, server):
    host.run("bash", "-c", f"kill -KILL $(</opt/zimbra/log/{server}.pid)")


def start(suite, *options):
    """Returns the outcome, its text, and the notes for the event log."""
    *lines, last = suite.call("start", *options)
    notes = [line["text"].removeprefix("note ") for line in lines if line["text"].startswith("note ")]
    return last["outcome"], last["text"], notes

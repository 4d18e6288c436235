# SPDX-License-Identifier: GPL-2.0-or-later
"""Installs tiny_zimbra below a zmcontrol, on a host of test_zimbra.py."""

import os
import shutil

from support.lab import cluster
from support.zimbra import description

SERVERS_OF = {"ldap": ["ldap"], "mailbox": ["mysql", "mailboxd"], "proxy": ["nginx"], "mta": ["postfix"]}
SCRIPT_OF = {"ldap": "ldap", "mysql": "mysql.server", "mailboxd": "zmmailboxdctl", "nginx": "zmproxyctl",
             "postfix": "postfix", "zmconfigd": "zmconfigdctl"}
SCRIPT = """#!/bin/bash
pid_file=/opt/zimbra/log/{server}.pid
if [ "$1" = stop ]; then
    kill "$(<$pid_file)"
elif [ ! -e $pid_file ]; then
    {setsid}/opt/zimbra/libexec/tiny_zimbra {server} </dev/null &>/dev/null &
    echo $! >$pid_file
fi
"""
# While /run/lab/wait exists, it waits for mailboxd, as the real one does for some minutes.
ZMCONTROL = """#!/bin/bash
cd /opt/zimbra
[ -e /run/lab/disk-full ] && : >log/.zmcontrol.cache || cat conf/roles >log/.zmcontrol.cache
case $1 in
startup)
    for script in {scripts}; do bin/$script start; done
    echo generated >conf/generated
    while [ -e /run/lab/wait ] && ! : 2>/dev/null </dev/tcp/127.0.0.1/7025; do sleep 0.2; done
    [ ! -e /run/lab/give-up ] ;;
shutdown) for script in {scripts}; do bin/$script stop; done ;;
esac
"""


def _script(server):
    return SCRIPT.format(server=server, setsid="" if server in description.IN_CALLERS_GROUP else "setsid ")


def install(host, *roles, address="127.0.0.1"):
    """address: that of the server name, and the only one at which slapd listens."""
    cluster.write(host.path("/etc/hosts"), f"127.0.0.1 localhost\n{address} {description.SERVER_NAME}\n")
    root = host.path("/opt/zimbra")
    servers = ["zmconfigd"] + [server for role in roles for server in SERVERS_OF[role]]
    for folder in ("db/data", "common/sbin"):
        os.makedirs(f"{root}/{folder}", exist_ok=True)
    for name in ("tiny_zimbra", "../../zimbra/description", "../../zimbra/description.py"):
        shutil.copy(os.path.join(cluster.PROGRAMS, name), f"{root}/libexec")
    programs = {f"bin/{SCRIPT_OF[server]}": _script(server) for server in servers}
    programs["bin/zmcontrol"] = ZMCONTROL.format(scripts=" ".join(SCRIPT_OF[server] for server in servers))
    programs["bin/zmshutil"] = f"zmsetvars() {{ export zimbra_server_hostname={description.SERVER_NAME}; }}\n"
    programs["common/sbin/postconf"] = "#!/bin/sh\necho 3.6.1\n"
    files = {"conf/roles": "".join(f"{role}\n" for role in ("zmconfigd", *roles)),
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

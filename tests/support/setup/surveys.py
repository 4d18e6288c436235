# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs parts of `zcsmgr setup` and `zcsmgr check` on a stock server."""

import pathlib
import sys

from support.lab.cluster import BUILD, SOURCE, VIP
from support.zimbra.description import ZIMBRA_ID

PRELUDE = f"""
import sys; sys.dont_write_bytecode = True; sys.path.insert(0, "{SOURCE}/zcsmgr/admin")
from base.console import Console
from base.host import Host
from base.outcome import Failure
from base.review import Review
here, console = Host("zcsmgr"), Console(False)
review = Review(console)
"""


def python(hosts, source):
    return hosts.here.namespace.run(sys.executable, "-c", PRELUDE + source, env=hosts.environment)


def by_check(answer):
    found = {}
    for one in answer["obstacles"]:
        found[one["check"], one["node"]] = found.get((one["check"], one["node"]), "") + one["text"]
    return found


def register(machine, *packages):
    """Each package is a name, a version, and what it provides."""
    status = "".join(f"Package: {name}\nStatus: install ok installed\nVersion: {version}\nArchitecture: all\n"
                     f"Provides: {provided or name}\nMaintainer: none\nDescription: none\n\n"
                     for name, version, provided in packages)
    machine.shell(f"mkdir -p /var/lib/dpkg/updates /var/lib/dpkg/info; echo '{status}' >/var/lib/dpkg/status")


SERVER = f"""
    ip address add {VIP}/24 dev eth0; echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
    useradd -M -U -u {ZIMBRA_ID} -d /opt/zimbra -s /bin/bash zimbra
    mkdir /opt/zimbra; cd /opt/zimbra; mkdir bin conf libexec log redolog
    echo 'PATH=/opt/zimbra/bin:$PATH' >.bash_profile"""
OPEN_PAIR = f"""
from base.changes import Changes
from base.record import Record
from base.ssh import Remote
from verbs.setup.adopt import adopt
from zimbra import zimbra
sys.argv[0] = "{BUILD}/bin/setup/main.py"
peer, changes = Remote(here, "braavos", False), Changes(console, Record(here, "setup"), None)
"""


def path(machine, name):
    return pathlib.Path(f"/proc/{machine.pid}/root{name}")


def prepare_for_installer(machine):
    register(machine, ("base-files", "1", ""))
    machine.shell("""mount -t tmpfs none /var/cache; mount -t tmpfs none /etc/apt; mkdir /var/lib/apt
        echo 'APT::Sandbox::User "root";' >/etc/apt/apt.conf
        echo "127.0.1.1 $(hostname).got.com $(hostname)" >/etc/hosts""")

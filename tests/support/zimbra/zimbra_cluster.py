# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster that runs the full stand-in for Zimbra; see tests/zimbra/full/README.md."""

import contextlib
import json
import os
import re
import shutil
import subprocess
from typing import Any, Iterator, NamedTuple, Optional

from support.lab.cgroups import read
from support.lab.cluster import BUILD, FULL_ZIMBRA, PACKAGES, Cluster, require_programs, run, write

UNPACKED = os.path.join(PACKAGES, "zimbra-servers")
STORE2 = "/opt/zimbra/store2"
OWN_NAME = "172.17.18.190 zcs-ha.got.com\n"
WAYS = ("zmcontrol", "parallel")
SETTINGS = 'checks = [ "smtp", "imap", "https" ]; monitor_interval = 3600;'

# Processor time in ms on a fast and on a slow machine. Jython, slapd (slow) and clamd (fast) are
# from published logs; the rest is assumed. zmlocalconfig launches two of the small JVMs.
COSTS_MS = {
    "jvm": (350, 1250), "zmprov": (2000, 7000), "zmconfigd": (6000, 24000), "pass": (9000, 27000),
    "slapd": (1500, 6000), "mysqld": (2000, 6000), "mailboxd": (20000, 60000),
    "amavisd": (3000, 8000), "clamd": (12000, 40000), "postfix": (2000, 5000), "milter": (2000, 7000),
}
FULL_SCALE = {"second_ms": 1000, "postconf_calls": 157, "collectors": 12, "configd_interval_s": 60}
PROFILES = {
    "quick": {"second_ms": 50, "postconf_calls": 3, "collectors": 1, "configd_interval_s": 86400},
    "fast": {**FULL_SCALE, **{name: fast for name, (fast, _) in COSTS_MS.items()}},
    "slow": {**FULL_SCALE, **{name: slow for name, (_, slow) in COSTS_MS.items()}},
}

# The command line of each server, while it loads and afterwards.
COMMAND_LINES = {
    "slapd": r"/slapd ", "mysqld": r"sbin/mysqld ", "postfix": r"sbin/master -w",
    "opendkim": r"sbin/opendkim ", "memcached": r"bin/memcached ", "clamd": r"sbin/clamd ",
    "amavisd": r"sbin/amavisd |^amavisd \(", "nginx": r"^nginx: master",
    **{name: rf"/{name}\.py " for name in ("mailboxd", "zmconfigd")},
    **{name: rf"/responders\.py {name} " for name in ("saslauthd", "cbpolicyd", "milter")},
    **{name: rf"^idle \S+ {name} "
       for name in ("amavis-mc", "freshclam", "logswatch", "swatch", "httpd", "zmstat-1")},
}
# instances() of a node that runs the default services.
EACH_ONCE = {name: 1 for name in COMMAND_LINES if name not in ("cbpolicyd", "milter")}


class Event(NamedTuple):
    time: float  # as time.time()
    kind: str  # call, jvm, launch, held, loaded or pass
    name: str
    arguments: str


class ZimbraCluster(Cluster):
    DISK_MB = 300  # the smallest XFS
    store2: Optional[str] = None

    def up(self, start: str = "zmcontrol", profile: str = "quick", overlay: Optional[str] = None,
           settings: str = SETTINGS, fstype: str = "ext4", store2: Optional[str] = None,
           **options: Any) -> None:
        """Zimbra is installed with its default settings. overlay: a directory that is copied over
        /opt/zimbra; settings: of the resource zimbra; store2: the mount options of an empty second DRBD
        resource at STORE2, which belongs to root."""
        require_programs("zimbra-servers", "name-server", "postfix-ldap")
        self.start, self.settings, self.first_profile, self.overlay = start, settings, profile, overlay
        self.fstype, self.store2 = fstype, store2
        super().up(**options)

    def _build(self, boot: bool) -> None:
        if self.store2 is not None:  # in the file too, from which the BMCs boot a node
            self.options["resources"] = ["optzimbra", "files"]
            write(self.path("lab.json"), json.dumps(self.options))
        super()._build(boot)

    def zimbra_resource(self) -> str:
        start = "" if self.start == "zmcontrol" else f'start = "{self.start}"; '
        return f'{{ type = "zimbra"; directory = "/opt/zimbra"; user = "zimbra"; {start}{self.settings} }}'

    def zcsmgr_conf(self) -> str:
        """The servers keep the machine busy, so the resources below Zimbra get more time."""
        timeouts = "start_timeout = 60; stop_timeout = 60;"
        text = re.sub(r"start_timeout = 1[05]; stop_timeout = 10;", timeouts, super().zcsmgr_conf(), count=3)
        if self.store2 is not None:
            mount = (f'{{ type = "filesystem"; name = "store2"; device = "/dev/drbd1"; '
                     f'directory = "{STORE2}"; fstype = "ext4"; options = "{self.store2}"; '
                     f'{timeouts} }},\n    ')
            text = text.replace('{ type = "address";', mount + '{ type = "address";', 1)
            text = text.replace('resource = "optzimbra"', 'resource = [ "optzimbra", "files" ]')
        return text.replace('"ext4"', f'"{self.fstype}"')

    def drbd_res(self, resource: str) -> str:
        """Likewise, a busy peer must not count as dead."""
        return super().drbd_res(resource).replace("ping-timeout 5;", "ping-timeout 30;")

    def _format(self, image: str) -> None:
        if self.fstype == "xfs":
            run(["mkfs.xfs", "-q", image])
        else:
            super()._format(image)

    def _fill_command(self, directory: str) -> list[str]:
        return [os.path.join(FULL_ZIMBRA, "mkfs_content"), directory, PACKAGES, self.overlay or ""]

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        etc = self.node_path(node, "etc", "upper")
        write(f"{etc}/sudoers", "Defaults !fqdn, !syslog, !use_pty, !pam_session, !pam_setcred, "
              "!pam_acct_mgmt\nzimbra ALL = NOPASSWD: /opt/zimbra/libexec/, /opt/zimbra/common/sbin/\n",
              0o440)
        write(f"{etc}/resolv.conf", "nameserver 127.0.0.1\n")
        write(f"{etc}/group", read(f"{etc}/group", "").replace("postfix:x:6998:", "postfix:x:6998:zimbra"))
        os.symlink("/opt/zimbra/common/conf", f"{etc}/postfix")

        os.mkdir(self.node_path(node, "private"), 0o700)  # keeps the host's users away from sudo
        usr = self.node_path(node, "private", "usr")
        os.makedirs(f"{usr}/bin")
        os.chmod(shutil.copy(f"{UNPACKED}/usr/bin/sudo", f"{usr}/bin"), 0o4755)
        os.symlink("nc.openbsd", f"{usr}/bin/nc")
        write(self.node_path(node, "usr-layers"),
              f"{usr}:{UNPACKED}/usr:{PACKAGES}/name-server/usr:{PACKAGES}/postfix-ldap/usr")
        os.symlink(os.path.join(FULL_ZIMBRA, "rc.local"), self.node_path(node, "rc.local"))
        write(self.node_path(node, "knobs", "events"), "", 0o666)
        write(self.node_path(node, "knobs", "names"), OWN_NAME)
        self.set_profile(self.first_profile)

    # ---- knobs ----------------------------------------------------------------------------

    def set_profile(self, profile: str, **changes: int) -> None:
        """Takes effect at once, also for what is loading."""
        text = "".join(f"{key} {value}\n" for key, value in {**PROFILES[profile], **changes}.items())
        for node in self.nodes:
            path = self.node_path(node, "knobs", "profile")
            write(path + ".new", text)
            os.rename(path + ".new", path)

    def set_knob(self, knob: str, is_on: bool = True) -> None:
        """On all nodes; it survives a power cut."""
        for node in self.nodes:
            path = self.node_path(node, "knobs", knob)
            if is_on:
                write(path, "")
            elif os.path.exists(path):
                os.unlink(path)

    @contextlib.contextmanager
    def knob(self, knob: str) -> Iterator[None]:
        self.set_knob(knob)
        try:
            yield
        finally:
            self.set_knob(knob, False)

    @contextlib.contextmanager
    def name_server_knows(self, node: int, names: str) -> Iterator[None]:
        """names: in the format of /etc/hosts."""
        def load(text: str) -> None:
            write(self.node_path(node, "knobs", "names"), text)
            self.exec(node, "pkill", "-HUP", "-x", "dnsmasq")
            self.until("the name server has read the names", lambda: self.exec(
                node, "getent", "-s", "dns", "hosts", "zcs-ha.got.com.", check=False).stdout.split() ==
                text.split())

        load(names)
        try:
            yield
        finally:
            load(OWN_NAME)

    def restore(self) -> None:
        for name in os.listdir(self.node_path(1, "knobs")):
            if name.startswith(("hold-", "fail-")):
                self.set_knob(name, False)
        super().restore()

    def zimbra_command(self, node: int, script: str) -> list[str]:
        return self.command(node, self.login(script))

    def as_zimbra(self, node: int, script: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
        return self.exec(node, *self.login(script), check=check, timeout=300)

    @staticmethod
    def login(script: str) -> list[str]:
        return ["setpriv", "--reuid=zimbra", "--regid=zimbra", "--init-groups", "--reset-env",
                "bash", "-lc", f"cd /; {script}"]

    def set_attribute(self, node: int, name: str, value: str) -> None:
        """Changes the server's entry in LDAP. +NAME adds a value, and -NAME removes one."""
        self.as_zimbra(node, f"zmprov -l ms zcs-ha.got.com {name} '{value}'")

    def enable_sync(self, node: int) -> str:
        """Runs by hand what the driver does by itself, and returns its output."""
        return self.exec(node, os.path.join(BUILD, "bin", "zimbra-enable-sync"), timeout=300).stdout

    def replace_certificate(self, node: int, days: int) -> None:
        """Gives the running slapd a certificate with so many days left; -1 is an expired one."""
        change = ("dn: cn=config\\nchangetype: modify\\nreplace: olcTLSCertificateFile\\n"
                  "olcTLSCertificateFile: /opt/zimbra/conf/slapd.crt\\n")
        self.as_zimbra(node, f"cd && lab/certify {days} slapd && printf '{change}' | "
                       "ldapmodify -x -H ldapi:/// -D cn=config -w lab-ldap-root-password")

    # ---- observations ---------------------------------------------------------------------

    def postqueue(self, node: int, option: str) -> str:
        return self.exec(node, "/opt/zimbra/common/sbin/postqueue", option).stdout

    def events(self, node: int, kind: Optional[str] = None, name: Optional[str] = None) -> list[Event]:
        lines = read(self.node_path(node, "knobs", "events"), "").split("\n")[:-1]
        events = [Event(float(time), *rest) for time, *rest in (line.split(" ", 3) for line in lines)]
        return [one for one in events if kind in (None, one.kind) and name in (None, one.name)]

    def clear_events(self) -> None:
        for node in self.nodes:
            os.truncate(self.node_path(node, "knobs", "events"), 0)

    def wait_event(self, node: int, kind: str, name: str, seconds: float = 120) -> Event:
        return self.until(f"{kind} {name}", lambda: self.events(node, kind, name), seconds)[0]

    def instances(self, node: int) -> dict[str, int]:
        """How often each running server runs. A server's own children do not count."""
        listing = self.exec(node, "ps", "-eww", "-o", "pid=,ppid=,args=").stdout
        processes = [line.split(None, 2) for line in listing.splitlines()]
        counts = {}
        for server, pattern in COMMAND_LINES.items():
            parents = {pid: parent for pid, parent, line in processes if re.search(pattern, line + " ")}
            if parents:
                counts[server] = sum(parent not in parents for parent in parents.values())
        return counts

# SPDX-License-Identifier: GPL-2.0-or-later
"""Machines whose replicated disk has the full stand-in for Zimbra, as a mailbox server with its own LDAP. A
mail is a blob and a row in Debian's MariaDB, and an account is in Debian's slapd, both with Zimbra's default
settings. The machines lack the MTA's packages, so mail arrives by LMTP, as from another server."""

import os
import pathlib
import shutil
import subprocess

import pymysql

from support.lab.cluster import FULL_ZIMBRA, PACKAGES, require_programs, run, write
from support.vm.machines import Machines
from support.zimbra.zimbra_cluster import PROFILES, ZimbraCluster

ROLES = ("ldap", "mailbox")
FILESYSTEM_MB = 600  # as in tests/vm/image; DRBD's metadata follows
# The machines have no sudo. mailboxd needs no privilege, and its manager only drops those.
WITHOUT_ROOT = {"sudo": 'exec "$@"', "setpriv": 'shift 3; exec "$@"'}


class RealStore(Machines):
    """zcsmgr is installed, but has no zcsmgr.conf and has never run."""

    def _make_disks(self) -> None:
        require_programs("zimbra-servers")
        super()._make_disks()
        run(["debugfs", "-w", "-R", "rm /etc/zcsmgr/zcsmgr.conf", self.path("root.img")])
        root = pathlib.Path(self.path("zimbra"))
        root.mkdir()
        run([os.path.join(FULL_ZIMBRA, "mkfs_content"), str(root), str(PACKAGES)], timeout=300)
        shutil.copytree(os.path.dirname(pymysql.__file__), root / "lab" / "pymysql")
        for name, text in WITHOUT_ROOT.items():
            write(root / "common" / "bin" / name, f"#!/bin/sh\n{text}\n", 0o755)
        entry = root / "lab" / "server.ldif"
        entry.write_text("".join(line for line in entry.read_text().splitlines(keepends=True)
                                 if not line.startswith("zimbraServiceEnabled:") or line.split()[1] in ROLES))
        (root / "common" / "sbin" / "postconf").unlink()
        run(["mke2fs", "-qF", "-t", "ext4", "-b", "4096", "-E", "nodiscard,lazy_itable_init=0",
             "-d", str(root), self.path("opt.img"), f"{FILESYSTEM_MB}M"], timeout=300)

    def prepare_node(self, node: int) -> None:
        """What tests/zimbra/full/rc.local does in the lab."""
        self.wait_up(node)
        profile = "".join(f"{key} {value}\n" for key, value in PROFILES["quick"].items())
        self.exec(node, "sh", "-ec", f"""
            systemctl disable --now zcsmgr; rm -rf /var/lib/zcsmgr/*
            rm /etc/mysql/my.cnf  # which would send the clients to another socket
            mkdir -p /var/knobs; printf '{profile}' >/var/knobs/profile
            install -m 666 /dev/null /var/knobs/events
            echo 'd /run/slapd 0755 zimbra zimbra' >/etc/tmpfiles.d/slapd.conf
            systemd-tmpfiles --create slapd.conf; sync""", timeout=240)

    def as_zimbra(self, node: int, script: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
        return self.exec(node, *ZimbraCluster.login(script), check=check, timeout=300)

    def hold_repairs(self, node: int) -> None:
        """The driver's script hangs on that node, until its next boot."""
        self.exec(node, "sh", "-ec", "touch /run/hold; ln -sf /run/hold /var/knobs/hold-zmlocalconfig")

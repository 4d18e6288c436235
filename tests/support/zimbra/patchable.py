# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives a cluster with the full stand-in for Zimbra real apt, and a repository with a patch."""

import os
import subprocess

from support.lab.cluster import write
from support.zimbra.package_cluster import write_package_databases
from support.zimbra.release import Package, Publisher
from support.zimbra.zimbra_cluster import ZimbraCluster

CORE = Package("zimbra-core", "10.0.8.GA.4518.UBUNTU20.64")  # as in the stand-in's .install_history
MANAGER = "/opt/zimbra/libexec/zmmailboxdmgr"
# As Zimbra's patches do, it changes a template and the history, and zmfixperms follows.
POSTINST = """cd /opt/zimbra
echo '# patched' >>conf/mailboxd.properties.in
echo '1700000001: INSTALLED zimbra-patch' >>.install_history
chown -R --from=zimbra zimbra conf
"""
BREAK_MAILBOXD = f"""cp -L {MANAGER} {MANAGER}.new
sed -i '2i [ "$1" != start ] || FAILURE' {MANAGER}.new
mv {MANAGER}.new {MANAGER}
"""


class Patchable(ZimbraCluster):
    """Only the first node gets the packages."""

    patches = 0

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        write_package_databases(self, node)
        write(self.node_path(node, "etc", "upper", "apt", "sources.list"),
              f"deb [trusted=yes] copy:{self.path('repository')} ./\n")

    def publish_patch(self, is_bad: bool = False, jars: int = 1, failure: str = "exit 1") -> None:
        """After a bad one, mailboxd's launcher runs the shell command failure."""
        publisher, self.patches = Publisher(self.path("repository"), ""), self.patches + 1
        if not os.path.exists(self.path("repository")):
            publisher.publish(CORE, Package("zimbra-patch", "0"))
            self.exec(1, "sh", "-ec", "apt-get update; apt-get install -y zimbra-core zimbra-patch")
        files = {f"/opt/zimbra/lib/jars/{number}.jar": f"{self.patches}\n" for number in range(jars)}
        script = POSTINST + (BREAK_MAILBOXD.replace("FAILURE", failure) if is_bad else "")
        publisher.publish(Package("zimbra-patch", str(self.patches), files, scripts={"postinst": script}))

    def update(self, *options: str, node: int = 1, check: bool = True) -> "subprocess.CompletedProcess[str]":
        return self.zcsmgr(node, "zimbra-update", "--yes", *options, check=check, timeout=1200)

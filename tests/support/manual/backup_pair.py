# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair on which the manual's commands for backups run as printed."""

from support.lab.cluster import write
from support.manual.reader import Installed
from support.zimbra.snapshot_cluster import SnapshotCluster


class BackupPair(Installed, SnapshotCluster):
    def search_path(self):
        return f"/run/lab/lvm:{super().search_path()}"

    def _write_node(self, node):
        super()._write_node(node)
        write(self.node_path(node, "etc", "upper", "shadow"), "root:*:::::::\nzimbra:!:::::::\n", 0o600)  # su

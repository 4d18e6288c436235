# SPDX-License-Identifier: GPL-2.0-or-later
"""The pair as a mailbox server among others. other_servers.py has LDAP, the MTA and the proxy."""

import contextlib
import os
from typing import Any, Iterator

from support.lab.cluster import read, require_programs, write
from support.zimbra import zimbra_clients as clients
from support.zimbra.other_servers import HOSTS, OtherServers
from support.zimbra.snapshot_cluster import PATIENCE_S, SnapshotCluster

SERVER_CACHE_S = 20  # as make_mailbox_only sets it
EDGE_PORTS = (25, 143, 443, 993)


class MultiCluster(SnapshotCluster):
    def up(self, ldap_replica: bool = False, settings: str = "", start: str = "parallel",
           **options: Any) -> None:
        """By default the resource has the start that setup writes, and no other setting."""
        self.others = OtherServers(self, ldap_replica)
        self.edge, self.replica = self.others.edge, self.others.replica
        super().up(settings=settings, start=start, **options)

    def _build(self, boot: bool) -> None:
        self.others.prepare()
        super()._build(boot)

    def _fill_command(self, directory: str) -> list[str]:
        install = super()._fill_command(directory)
        script = f'"${{@:1:{len(install)}}}"; "${{@:{len(install) + 1}}}"'
        return ["bash", "-ec", script, "bash", *install, *self.others.mailbox_only_command(directory)]

    def _build_network(self) -> None:
        super()._build_network()
        self.others.boot()

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        hosts = self.node_path(node, "etc", "upper", "hosts")
        write(hosts, read(hosts) + HOSTS)
        write(self.node_path(node, "etc", "upper", "sudoers.d", "02_zimbra-store"),
              "%zimbra ALL=NOPASSWD:/opt/zimbra/libexec/zmmailboxdmgr\n", 0o440)

    def restore(self) -> None:
        self.others.restore()
        super().restore()

    def address_for(self, port: int) -> str:
        return self.edge.address if port in EDGE_PORTS else super().address_for(port)

    def postqueue(self, node: int, option: str) -> str:
        return self.edge.postqueue(option)

    def delivers(self) -> bool:
        """Whether the mailbox server takes a mail by LMTP."""
        with contextlib.suppress(OSError):
            return clients.deliver(self, "probe") == 250
        return False

    def mailboxd_launches(self) -> int:
        """On all nodes, since clear_events()."""
        return sum(len(self.events(node, "launch", "mailboxd")) for node in self.nodes)


@contextlib.contextmanager
def multi_cluster(kind: type[MultiCluster] = MultiCluster, **options: Any) -> Iterator[MultiCluster]:
    """Zimbra is active on node 1, and syncs its commits. options: those of up()."""
    require_programs("systemd-container")
    lab = kind(f"{MultiCluster().base}-{os.getpid()}")
    lab.down()
    lab.up(**{"mode": "fencing", "board_s": 0.2, **options})
    try:
        lab.wait_active(1, seconds=PATIENCE_S)
        lab.wait_sync(seconds=PATIENCE_S)
        lab.mark()
        lab.clear_events()
        yield lab
    finally:
        lab.down()

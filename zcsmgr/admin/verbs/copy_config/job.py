# SPDX-License-Identifier: GPL-2.0-or-later
"""What the parts of `copy-config --apply` share."""
from typing import Dict, List, NamedTuple, Set

from base.changes import Changes
from base.host import Host
from base.review import Review
from node import cluster, corosync
from node.cluster import Json
from verbs.copy_config.staging import Staged
from verbs.copy_config.transaction import Files, Transaction


class Job(NamedTuple):
    here: Host  # has the edited files; if a change is continued, perhaps not the node of the command
    nodes: Dict[str, Host]  # those that run zcsmgr, by their names in Corosync
    witnesses: List[str]  # the other nodes, which only vote
    status: Json  # from before the plan
    in_force: str  # the path of the daemon's copy of the zcsmgr.conf that it uses
    review: Review
    changes: Changes
    transaction: Transaction
    wanted: Files  # the edited files, or the previous ones on the way back
    staged: Dict[Host, Host]  # each node, as if it had the wanted files
    layout: Json  # of the wanted zcsmgr.conf

    @property
    def hosts(self) -> List[Host]:
        return list(self.nodes.values())

    @property
    def peers(self) -> List[Host]:
        return [host for host in self.hosts if host is not self.here]

    @property
    def active_hosts(self) -> List[Host]:
        holders = {service["holder"] for service in self.status["services"] if service["phase"] == "active"}
        return [host for node, host in self.nodes.items() if node in holders]

    @property
    def edited(self) -> Set[str]:
        """The paths of the files that the transaction changes."""
        return {path for path, text in self.transaction.edited.items()
                if text != self.transaction.previous[path]}

    @property
    def drbd_files(self) -> Set[str]:
        return set(self.layout["files"]) - {cluster.CONFIG, corosync.CONFIG, corosync.AUTHKEY,
                                            *self.layout["alerts"]}

    def wanting(self, files: Files) -> "Job":
        """The same job, with these files staged on all nodes, and with the present status."""
        wanted = {**{path: self.here.text(path) for path in (cluster.CONFIG, corosync.CONFIG)}, **files}
        staged: Dict[Host, Host] = {host: Staged(host, wanted) for host in self.hosts}
        return self._replace(wanted=wanted, staged=staged, layout=cluster.layout(staged[self.here]),
                             status=cluster.status(self.here))

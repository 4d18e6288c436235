# SPDX-License-Identifier: GPL-2.0-or-later
"""What the parts of `copy-config --apply` share."""
from typing import Dict, List, NamedTuple

from base.changes import Changes
from base.host import Host
from base.review import Review
from node.cluster import Json


class Job(NamedTuple):
    here: Host  # has the edited files
    nodes: Dict[str, Host]  # those that run zcsmgr, by their names in Corosync
    witnesses: List[str]  # the other nodes, which only vote
    status: Json  # from before the change
    layout: Json  # of the edited zcsmgr.conf
    review: Review
    changes: Changes

    @property
    def hosts(self) -> List[Host]:
        return list(self.nodes.values())

    @property
    def peers(self) -> List[Host]:
        return [host for host in self.hosts if host is not self.here]

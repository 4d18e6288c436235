# SPDX-License-Identifier: GPL-2.0-or-later
"""What the parts of `zcsmgr replace-node` work with."""
import argparse
from typing import List, NamedTuple

from base.changes import Changes
from base.host import Host
from base.review import Review
from node.cluster import Json


class Job(NamedTuple):
    options: argparse.Namespace
    node: str  # its name in the cluster
    here: Host
    new: Host
    layout: Json
    services: List[Json]  # those of the layout that may run on the node
    review: Review
    changes: Changes

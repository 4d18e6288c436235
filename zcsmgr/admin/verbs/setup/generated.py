# SPDX-License-Identifier: GPL-2.0-or-later
"""Has zcsmgr check the generated zcsmgr.conf before the plan. Later, its errors would stop the plan after
the disks have been written to."""
from node import cluster, query
from verbs.setup import files
from verbs.setup.spec import Pair


def check(pair: Pair) -> None:
    """The survey has tested each fence device from the peer. `zcsmgr check` also tests a node's own."""
    if pair.changes.record.has(files.written_mark(cluster.CONFIG)):
        return
    text = files.zcsmgr_conf(pair.spec, pair.passwords)
    errors = query.config(pair.here, text).errors
    for error in errors:
        pair.review.obstacle("answer", None, error)
    for host, node in [] if errors else pair.members:
        for error in query.config(host, text, node.name).errors:
            pair.review.obstacle("fencing", host, f"its own fence device: {error}")

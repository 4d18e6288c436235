# SPDX-License-Identifier: GPL-2.0-or-later
"""Chooses the node for a run, and notices when the cluster needs that node. The daemon knows nothing of a
run, and never waits for it."""
from typing import List, Optional

from base.host import Host
from base.outcome import Failure, Interrupted
from node import cluster
from node.cluster import Json

ANSWER_S = 10


def _storage(service: Json, node: str) -> Json:
    return dict(cluster.named(service["nodes"], node, "node").get("storage") or {})


def current_nodes(status: Json, service: Json) -> List[str]:
    """The nodes in contact whose replica has every write. Standbys come first."""
    present = [node["name"] for node in status["nodes"] if node["present"]]
    names = [side["name"] for side in service["nodes"] if side["name"] in present and side["current"] and
             _storage(service, side["name"]).get("disk") == "UpToDate"]
    standbys = [name for name in names if name != service["holder"] and
                (not service["holder"] or _storage(service, name)["link"] == "Connected")]
    return standbys + [name for name in names if name == service["holder"]]


class Watch:
    def __init__(self, host: Host, status: Json, service: str) -> None:
        self._host, self._node = host, status["node"]
        self._before = cluster.named(status["services"], service)

    def _change(self, status: Json) -> Optional[str]:
        before, name = self._before, self._before["name"]
        if "services" not in status:
            return "zcsmgrd does not answer"
        now = next((one for one in status["services"] if one["name"] == name), None)
        if not now or any(now[key] != before[key] for key in ("holder", "phase", "epoch")):
            return f"{name} is moving, stopping or failing over"
        old, new = _storage(before, self._node), _storage(now, self._node)
        if old.get("link") == "Connected" != new.get("link"):
            return "DRBD has lost its peer"
        if old.get("disk") == "UpToDate" != new.get("disk"):
            return "the replica is no longer up to date"
        return None

    def check(self) -> None:
        try:
            status = cluster.ask(self._host, "status", "--timeout", str(ANSWER_S))
        except Interrupted:
            raise
        except Failure:
            status = {}
        change = self._change(status)
        if change:
            raise Interrupted(f"interrupted, because {change}. Repeat the command when the cluster is OK")

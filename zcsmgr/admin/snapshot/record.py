# SPDX-License-Identifier: GPL-2.0-or-later
"""The last result of a backup or a rehearsal. common/snapshot_runs.h reads it for the status."""
import json
import os
import textwrap
import time
from contextlib import suppress
from typing import Any, Callable, Optional

from base.host import Host, try_lock, wait_until
from base.outcome import Failure
from node.cluster import Json

DIRECTORY = "/var/lib/zcsmgr-snapshot"
OVERDUE = 1.5  # intervals after the last success
LOCK_S = 5.0
TEXT_SIZE = 220
OF_SUCCESS = ("success_time", "duration_s")
REFUSED = 1  # zcsmgr's exit code


def _path(service: str, kind: str) -> str:
    return f"{DIRECTORY}/{service}.{kind}.json"


def read(host: Host, service: str, kind: str) -> Json:
    """Empty if there is no record, or a damaged one."""
    return host.read_object(_path(service, kind))


def _with_result(old: Json, result: str, every_s: int, keys: Json) -> Json:
    now = int(time.time())
    # The later record counts on both nodes, even if the peer's clock is ahead.
    new: Json = {"result": result, "time": max(now, old.get("time", 0) + 1), **keys}
    if result == "forgotten":
        return new
    if result == "interrupted" and old.get("result") == "failed":
        return old  # Only a success ends the warning.
    kept = {key: old[key] for key in (*OF_SUCCESS, "every_s", "due_time") if key in old}
    new = {**kept, **new, **({"every_s": every_s} if every_s else {})}
    if result == "ok":
        new["success_time"] = now
    if "every_s" in new and (result == "ok" or "due_time" not in new):
        new["due_time"] = now + int(OVERDUE * new["every_s"])
    return new


def _with_clock(old: Json, every_s: int, node: str, since: int) -> Json:
    """A run by hand before the schedule began does not satisfy the schedule, but its failure still warns."""
    if "due_time" in old:
        return old
    if old.get("result") == "forgotten":
        since = max(since, old.get("time", 0))
    kept = old if old.get("result") == "failed" else {
        "result": "scheduled", "node": node, **{key: old[key] for key in OF_SUCCESS if key in old}}
    return {**kept, "time": max(since, old.get("time", 0) + 1), "every_s": every_s,
            "due_time": since + int(OVERDUE * every_s)}


def _change(host: Host, service: str, kind: str, change: Callable[[Json], Json]) -> bool:
    """Returns whether the record is different now."""
    os.makedirs(DIRECTORY, exist_ok=True)
    fd = os.open(DIRECTORY, os.O_RDONLY)
    try:
        wait_until(lambda: try_lock(fd), LOCK_S, 0.05)
        old = read(host, service, kind)
        new = change(old)
        if new != old:
            host.write(_path(service, kind), json.dumps(new) + "\n")
        return new != old
    finally:
        os.close(fd)


def start_clock(host: Host, service: str, kind: str, every_s: int, node: str,
                since: Optional[int] = None) -> bool:
    """Returns whether the schedule was unknown until now. since: when it began; default: now."""
    now = int(time.time())
    return _change(host, service, kind, lambda old: _with_clock(old, every_s, node, min(since or now, now)))


def write(host: Host, service: str, kind: str, result: str, every_s: int = 0, **keys: Any) -> None:
    """every_s: the interval of a scheduled run."""
    if "text" in keys:
        keys["text"] = textwrap.shorten(keys["text"].encode(errors="replace").decode(), TEXT_SIZE)
    _change(host, service, kind, lambda old: _with_result(old, result, every_s, keys))


def publish(host: Host, service: str, kind: str) -> None:
    """Sends the record to all nodes. If that fails, they get it with their next comparison. A daemon that is
    older than this program refuses the request, and can only compare."""
    published = json.dumps([service, kind, read(host, service, kind)], ensure_ascii=False)
    with suppress(Failure):
        if host.attempt(*host.zcsmgr, "internal-publish", published).code == REFUSED:
            host.attempt(*host.zcsmgr, "check")

# SPDX-License-Identifier: GPL-2.0-or-later
"""The last result of a backup or a rehearsal. common/snapshot_runs.h reads it for the status."""
import json
import os
import textwrap
import time
from contextlib import suppress
from typing import Any

from base.host import Host, try_lock, wait_until
from base.outcome import Failure
from node import cluster
from node.cluster import Json

DIRECTORY = "/var/lib/zcsmgr-snapshot"
OVERDUE = 1.5  # intervals after the last success
LOCK_S = 5.0
TEXT_SIZE = 220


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
    kept = {key: old[key] for key in ("success_time", "duration_s", "every_s", "due_time") if key in old}
    new = {**kept, **new, **({"every_s": every_s} if every_s else {})}
    if result == "ok":
        new["success_time"] = now
    if "every_s" in new and (result == "ok" or "due_time" not in new):
        new["due_time"] = now + int(OVERDUE * new["every_s"])
    return new


def write(host: Host, service: str, kind: str, result: str, every_s: int = 0, **keys: Any) -> None:
    """every_s: the interval of a scheduled run."""
    if "text" in keys:
        keys["text"] = textwrap.shorten(keys["text"].encode(errors="replace").decode(), TEXT_SIZE)
    os.makedirs(DIRECTORY, exist_ok=True)
    fd = os.open(DIRECTORY, os.O_RDONLY)
    try:
        wait_until(lambda: try_lock(fd), LOCK_S, 0.05)
        new = _with_result(read(host, service, kind), result, every_s, keys)
        host.write(_path(service, kind), json.dumps(new) + "\n")
    finally:
        os.close(fd)


def publish(host: Host, config: str) -> None:
    """`zcsmgr check` makes the daemons exchange their records. Otherwise they do within a day."""
    with suppress(Failure):
        cluster.ask(host, "check", "--config", config)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The last result for each service on this node. common/verification.h reads it for status and check."""
import json
import os
import time
from contextlib import contextmanager
from typing import Iterator

from base.host import Host, try_lock, wait_until
from base.outcome import Failure, Refusal
from node.cluster import Json

DIRECTORY = "/var/lib/zcsmgr-verify"
LOCK_S = 1.0  # zcsmgr-check takes the lock for a moment


@contextmanager
def locked() -> Iterator[None]:
    try:
        os.makedirs(DIRECTORY, exist_ok=True)
        fd = os.open(f"{DIRECTORY}/lock", os.O_RDWR | os.O_CREAT, 0o600)
    except OSError as error:
        raise Failure(f"{DIRECTORY}: {error.strerror}. Make it writable", "NOT_WRITTEN") from None
    try:
        if not wait_until(lambda: try_lock(fd), LOCK_S, 0.1):
            raise Refusal("another `zcsmgr verify` is running on this node. Wait until it has finished; see "
                          "`systemctl status zcsmgr-verify`", "REFUSED_BUSY")
        yield
    finally:
        os.close(fd)


def path(service: str) -> str:
    return f"{DIRECTORY}/{service}.json"


def read(host: Host, service: str) -> Json:
    return {"result": "unknown", **host.read_object(path(service))}


def update(host: Host, service: str, **keys: object) -> None:
    """None removes a key."""
    merged = {key: value for key, value in {**read(host, service), **keys}.items() if value is not None}
    host.write(path(service), json.dumps(merged) + "\n")


def set_result(host: Host, service: str, differing_bytes: int, skipped_bytes: int) -> None:
    update(host, service, result="different" if differing_bytes else "equal", time=int(time.time()),
           differing_bytes=differing_bytes, skipped_bytes=skipped_bytes)

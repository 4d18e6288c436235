# SPDX-License-Identifier: GPL-2.0-or-later
"""Shared by the stand-in's Python programs. `functions` has the same for those in shell."""

import contextlib
import io
import os
import socket
import sys
import threading
import time
from collections.abc import Callable

from description import SERVER_NAME

ROOT = "/opt/zimbra"
KNOBS = "/var/knobs"
HOST = SERVER_NAME
Stream = io.BufferedRWPair


def profile(key: str) -> int:
    with open(f"{KNOBS}/profile", encoding="ascii") as file:
        return int(dict(line.split() for line in file).get(key, 0))


def record(kind: str, name: str) -> None:
    with open(f"{KNOBS}/events", "a", encoding="ascii") as file:
        file.write(f"{time.time():.6f} {kind} {name} \n")


def obey_knobs(name: str, meanwhile: Callable[[], object] = lambda: None) -> None:
    if os.path.exists(f"{KNOBS}/hold-{name}"):
        record("held", name)
    while os.path.exists(f"{KNOBS}/hold-{name}"):
        meanwhile()
        time.sleep(0.1)
    if os.path.exists(f"{KNOBS}/fail-{name}"):
        sys.exit(f"{name} fails, as the test demands")


def used_ms() -> float:
    """The processor time of this process and its children."""
    return 1000 * sum(os.times()[:4])


def burn(cost: str, since_ms: float, share: float = 1) -> None:
    while used_ms() - since_ms < share * profile(cost):
        sum(range(200000))


def pause(seconds: float) -> None:
    time.sleep(seconds * profile("second_ms") / 1000)


def send(stream: Stream, data: bytes) -> None:
    stream.write(data)
    stream.flush()


def serve(listener: socket.socket, talk: Callable[[Stream], None],
          wrap: Callable[[socket.socket], socket.socket] = lambda plain: plain) -> None:
    """Answers in the background, with a thread for each connection."""
    def answer(plain: socket.socket) -> None:
        with contextlib.suppress(OSError), wrap(plain) as connection, connection.makefile("rwb") as stream:
            talk(stream)

    def accept() -> None:
        while True:
            threading.Thread(target=answer, args=(listener.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


def read_headers(stream: Stream) -> dict[str, str]:
    """Reads up to an empty line. Of a folded header it keeps the first line."""
    headers = {}
    while line := stream.readline().rstrip(b"\r\n"):
        name, _, value = line.decode("latin-1").partition(": ")
        if not name[:1].isspace():
            headers[name] = value
    return headers

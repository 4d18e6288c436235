# SPDX-License-Identifier: GPL-2.0-or-later
"""The connection to the process of worker.py on a node, through pipes or ssh.

A request is [OPERATION, ARGUMENT...], and its answer {"value": ...} or {"error": TEXT}. Each message is a
line with two lengths, followed by so much JSON and so many bytes of data."""
import json
import os
import signal
import subprocess
import sys
import tempfile
from contextlib import contextmanager, suppress
from typing import IO, Any, Iterator, NoReturn, Optional, Tuple

from base import agent
from base.host import Host, Result, quote
from base.outcome import Failure, Refusal, Timeout
from node.query import OtherVersion

GREETING = b"zcsmgr-replica-worker 1\n"  # The number changes with the operations.
STALL_S = 1800  # for one request. Each is a limited part of the work.
EXIT_S = 120


class CannotSave(Refusal):
    code = "CANNOT_SAVE"


def send(output: IO[bytes], message: Any, data: bytes = b"") -> None:
    text = json.dumps(message).encode()
    output.write(b"%d %d\n%s" % (len(text), len(data), text))
    output.write(data)
    output.flush()


def receive(source: IO[bytes]) -> Optional[Tuple[Any, bytes]]:
    """None if the other end has closed the connection."""
    line = source.readline()
    if not line.endswith(b"\n"):
        return None
    text_size, data_size = map(int, line.split())
    text, data = source.read(text_size), source.read(data_size)
    return (json.loads(text), data) if (len(text), len(data)) == (text_size, data_size) else None


class Worker:
    def __init__(self, host: Host, zcsmgr: str, service: str) -> None:
        self.name = host.name
        self._errors = tempfile.TemporaryFile()
        program = ["python3", "-EsB", os.path.abspath(sys.argv[0]), zcsmgr, "replica-worker", service]
        self._process = host.start(quote(["exec", "env", f"LC_ALL={agent.UTF8_LOCALE}", *program]),
                                   self._errors)
        assert self._process.stdin and self._process.stdout
        self._input, self._output = self._process.stdin, self._process.stdout

    def __enter__(self) -> "Worker":
        with self._deadline():
            if any(line.endswith(GREETING) for line in self._output):
                return self
        raise OtherVersion(f"zcsmgr on {self.name} cannot read its replica: {self._last_words()}. Install "
                           "the same version on both nodes, and repeat the command")

    def __exit__(self, *exception: object) -> None:
        self._end()

    def _end(self) -> None:
        """The worker unmounts the replica, and removes an unfinished copy."""
        for pipe in (self._input, self._output):
            with suppress(OSError):
                pipe.close()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(EXIT_S)
        self._process.kill()

    def _last_words(self) -> str:
        self._end()
        self._errors.seek(0)
        return Result(self._process.returncode, "", agent.decode(self._errors.read())).message

    @contextmanager
    def _deadline(self) -> Iterator[None]:
        def give_up(number: int, frame: object) -> NoReturn:
            self._process.kill()
            raise Timeout(f"the work on {self.name} has stalled. See `zcsmgr status` and dmesg there")

        signal.signal(signal.SIGALRM, give_up)
        signal.alarm(STALL_S)
        try:
            yield
        finally:
            signal.alarm(0)

    def request(self, *request: Any, data: bytes = b"") -> None:
        """Does not wait for the answer, so that both nodes can work at the same time."""
        with self._deadline(), suppress(BrokenPipeError):  # answer() finds the reason
            send(self._input, request, data)

    def answer(self) -> Tuple[Any, bytes]:
        with self._deadline():
            received = receive(self._output)
        if not received:
            raise Failure(f"the connection to {self.name} was closed: {self._last_words()}", "SSH_FAILED")
        if "error" in received[0]:
            raise CannotSave(f"{self.name}: {received[0]['error']}")
        return received[0]["value"], received[1]

    def call(self, *request: Any, data: bytes = b"") -> Any:
        self.request(*request, data=data)
        return self.answer()[0]

# SPDX-License-Identifier: GPL-2.0-or-later
"""The helper of `zcsmgr crash-test --mailbox`. zcsmgr/cli/crash_test/mail_count.h describes its requests."""
import json
import os
import select
import signal
import socket
import time
from contextlib import suppress
from typing import Any, Dict, List, Optional

from base.agent import ENDING_SIGNALS
from base.console import Console
from base.outcome import Failure
from mailtest.account import read_account
from mailtest.count import Count
from mailtest.imap import Unavailable
from mailtest.postfix import Queue

ROUND_TRIP_S = 120
DRAIN_S = 15 * 60  # Postfix retries a deferred mail after 5 to 10 minutes.
LAST_TRY_S = 5  # to clean up after a test that has ended by itself

Message = Dict[str, Any]


class CallerGone(Exception):
    pass


class Helper:
    def __init__(self, fd: int, address: str, password_file: str, user: str) -> None:
        self._caller = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM, fileno=fd)
        self._lines = self._caller.makefile("rb", buffering=0)
        self._console = Console(as_json=True)  # Standard output is the caller's.
        self._address, self._password_file, self._password = address, password_file, ""
        self._user = user or address
        self._timeout_s = 0.0
        self._count: Optional[Count] = None

    def _pause(self, seconds: float) -> None:
        """The caller sends nothing while it waits, so any input is the end of the connection."""
        if select.select([self._caller], [], [], max(seconds, 0))[0]:
            raise CallerGone

    def _end_progress(self) -> None:
        if os.isatty(self._console.fd):
            self._console.progress("")

    def _deadline(self, usual_s: float) -> float:
        return time.monotonic() + (self._timeout_s or usual_s)

    def _open(self, request: Message) -> None:
        self._password = read_account(self._address, self._user, self._password_file).password
        self._timeout_s = request["timeout_s"]
        # The daemon kills whatever uses a file system that it unmounts.
        os.chdir("/")
        for fd in {int(name) for name in os.listdir("/proc/self/fd")} - {0, 1, 2, self._caller.fileno()}:
            with suppress(OSError):
                os.close(fd)
        for number in ENDING_SIGNALS:  # The caller gets them too, and ends the connection.
            signal.signal(number, signal.SIG_IGN)

    def _carry_out(self, request: Message) -> Message:
        if request["verb"] == "open":
            self._open(request)
        elif not self._count:
            self._count = Count(self._address, self._user, self._password, request["vips"], request["lmtp"],
                                self._console, self._pause)
            if not self._count.mailbox.has_tls:
                self._console.paragraph("IMAP offers no TLS, so the password is sent in clear.")
            self._count.round_trip(self._deadline(ROUND_TRIP_S))
        elif request["verb"] == "start":
            self._count.start(self._deadline(ROUND_TRIP_S))
        else:
            queue = Queue(request["postqueue"], request["user"], self._count.began, self._address)
            mail, problem = self._count.finish(queue, self._deadline(DRAIN_S))
            return {"mail": mail, "text": problem}
        return {}

    def serve(self) -> bool:
        """Returns whether the caller has ended the test itself, and was not interrupted."""
        with suppress(CallerGone, ConnectionError):
            for request in (json.loads(line.decode()) for line in self._lines):
                if request["verb"] == "end":
                    return True
                try:
                    answer: Message = {"exit": 0, **self._carry_out(request)}
                except Failure as failure:
                    answer = {"exit": failure.exit_code, "code": failure.code, "text": str(failure)}
                self._end_progress()
                self._caller.sendall(json.dumps(answer).encode() + b"\n")
        return False

    def clean_up(self, was_interrupted: bool) -> None:
        count = self._count
        if not count:
            return
        count.pause = lambda seconds: time.sleep(max(seconds, 0))
        try:
            for number in (signal.SIGINT, signal.SIGTERM):
                signal.signal(number, signal.default_int_handler)
            if was_interrupted and count.has_mails:
                self._console.line("Removing the test mails once they have arrived. Ctrl-C skips that.")
            count.clean_up(self._deadline(DRAIN_S) if was_interrupted else time.monotonic() + LAST_TRY_S)
        except (Unavailable, KeyboardInterrupt) as error:
            cause = str(error) or "interrupted"
            self._console.paragraph(f"Test mails may remain in {self._address} ({cause}). "
                                    f"Delete those with the subject `{count.series.subject}`.")
        if count.mailbox.only_flagged:
            self._console.paragraph("The test mails are only marked as deleted: this IMAP server lacks "
                                    "UIDPLUS, and would expunge other deleted mails with them.")
        self._end_progress()


def main(arguments: List[str]) -> int:
    """arguments: the descriptor of the connection to the caller, --mailbox, --password-file, --imap-user."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    helper = Helper(int(arguments[0]), *arguments[1:4])
    helper.clean_up(was_interrupted=not helper.serve())
    return 0

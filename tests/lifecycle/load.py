# SPDX-License-Identifier: GPL-2.0-or-later
"""The mail load. The numbers of the acknowledged mails are kept in a file, so that a run can continue."""

import contextlib
import pathlib
import threading
import time
from collections import Counter
from typing import Iterator

from base.outcome import Refusal
from lifecycle.hosts import Failed, eventually, require
from mailtest.account import Account
from mailtest.imap import Mailbox, Unavailable
from mailtest.sender import Sender
from mailtest.series import Series

SMTP_S = 300
DELIVERY_S = 1200  # Zimbra's Postfix retries a deferred mail after 300 to 600 s.


class Load:
    def __init__(self, account: Account, vip: str, token: str, file: pathlib.Path) -> None:
        self._account, self._vip, self._file = account, vip, file
        self._series = Series(account.address)
        self._series.token = token
        self._sender = Sender(self._series, [vip])
        # No number is used twice, not even that of an unacknowledged mail of an interrupted run.
        self._sender.last_number = time.time_ns() // 1000000
        file.touch()

    def acknowledged(self) -> set[int]:
        return set(map(int, self._file.read_text().split()))

    def _send(self, per_second: float, stopping: threading.Event) -> None:
        with self._file.open("a") as file:
            while not stopping.wait(1 / per_second):
                if self._sender.send():
                    print(self._sender.last_number, file=file, flush=True)
        self._sender.hang_up()

    @contextlib.contextmanager
    def running(self, per_second: float) -> Iterator[None]:
        stopping = threading.Event()
        thread = threading.Thread(target=self._send, args=(per_second, stopping), daemon=True)
        thread.start()
        try:
            yield
        finally:
            stopping.set()
            thread.join()

    def longest_pause_s(self, since: float) -> float:
        """Between two acknowledged mails. since: by time.monotonic()."""
        times = [since, *(when for when in self._sender.acknowledged().values() if when > since)]
        return max((after - before for before, after in zip(times, times[1:])), default=0)

    def await_new_mail(self) -> None:
        first = self._sender.last_number + 1
        eventually(lambda: require(self._sender.acknowledged(first),
                                   f"no new mail is acknowledged yet. {self._sender.error}"), SMTP_S)

    def _open(self) -> Mailbox:
        try:
            return Mailbox(self._series, [self._vip], self._account.user, self._account.password)
        except Refusal as refusal:
            raise Failed(str(refusal)) from None

    def read_back(self, expected: set[int], seconds: float = DELIVERY_S) -> int:
        """Fetches every mail anew, and compares its body. Returns how many have arrived more than once."""
        mailbox = eventually(self._open, seconds)

        def count() -> int:
            try:
                mailbox.scan(lambda: None)
            except Unavailable as error:
                raise Failed(f"IMAP failed: {error}") from None
            copies = Counter(copy.number for copy in mailbox.copies.values() if copy.intact)
            missing = sorted(expected - copies.keys())
            require(not missing, f"{len(missing)} of {len(expected)} acknowledged mails are missing or "
                    f"damaged, such as {missing[:3]}")
            return sum(copies[number] > 1 for number in expected)
        return eventually(count, seconds)

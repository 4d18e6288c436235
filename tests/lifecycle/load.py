# SPDX-License-Identifier: GPL-2.0-or-later
"""The mail load. The numbers of the acknowledged mails are kept in a file, so that a run can continue."""

import contextlib
import pathlib
import socket
import threading
import time
from collections import Counter
from typing import Callable, Iterator

from base.outcome import Refusal
from lifecycle.hosts import Failed, eventually, require
from mailtest.account import Account
from mailtest.imap import Mailbox, Unavailable
from mailtest.sender import Sender
from mailtest.series import Series

SMTP_S = 300
DELIVERY_S = 1200  # Zimbra's Postfix retries a deferred mail after 300 to 600 s.
LOGIN_PAUSE_S = 0.2


class Load:
    def __init__(self, account: Account, vip: str, token: str, file: pathlib.Path, front: str = "") -> None:
        """front: the address of an MTA and a proxy in front of the VIP."""
        self._account, self._vip, self._front, self._file = account, vip, front or vip, file
        self._series = Series(account.address)
        self._series.token = token
        self._sender = Sender(self._series, [self._front])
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

    def _open(self, address: str) -> Mailbox:
        try:
            return Mailbox(self._series, [address], self._account.user, self._account.password)
        except Refusal as refusal:
            raise Failed(str(refusal)) from None

    def imap_port(self) -> int:
        """At the VIP."""
        return self._open(self._vip).port

    def can_log_in(self, port: int) -> bool:
        """At the VIP, since a proxy would add its own pauses."""
        try:
            socket.create_connection((self._vip, port), 1).close()  # fails soon if no node has the VIP
            self._open(self._vip).skip_old_mails()
        except (OSError, Failed, Unavailable):
            return False
        return True

    def downtime_s(self, port: int, action: Callable[[], None]) -> float:
        """The longest time without a login, from the action's beginning until a login works after its end."""
        logins, stopping = [time.monotonic()], threading.Event()

        def log_in() -> None:
            while not stopping.wait(LOGIN_PAUSE_S):
                if self.can_log_in(port):
                    logins.append(time.monotonic())

        thread = threading.Thread(target=log_in, daemon=True)
        thread.start()
        try:
            action()
            ended = time.monotonic()
            eventually(lambda: require(logins[-1] > ended, f"no IMAP login works at {self._vip}"), SMTP_S)
        finally:
            stopping.set()
        thread.join()
        return max(after - before for before, after in zip(logins, logins[1:]))

    def read_back(self, expected: set[int], seconds: float = DELIVERY_S,
                  hurry: Callable[[], object] = lambda: None) -> int:
        """Fetches every mail anew, and compares its body. Returns how many have arrived more than once.
        hurry: is called before each look."""
        mailbox = eventually(lambda: self._open(self._front), seconds)

        def count() -> int:
            hurry()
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

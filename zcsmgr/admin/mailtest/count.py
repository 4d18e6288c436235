# SPDX-License-Identifier: GPL-2.0-or-later
"""Sends mails across an interruption, and counts those that have arrived."""
import time
from collections import Counter
from contextlib import suppress
from typing import Any, Callable, Dict, List, Optional, Set, Tuple

from base.console import Console
from base.outcome import Failure, Refusal
from mailtest.imap import LoginRefused, Mailbox, Unavailable
from mailtest.postfix import Queue
from mailtest.sender import Sender
from mailtest.series import Series

POLL_S = 0.5
LOGIN_PAUSE_S = 15  # Refused logins can lock the account.
LAST_SCAN_S = 60  # how long a scan may go on after the deadline
WARM_UP_S = 2.0
QUIET_S = 3.0  # without news, before a result counts: a duplicate may be on its way
LISTED = 20


class Count:
    def __init__(self, address: str, user: str, password: str, vips: List[str], by_lmtp: bool,
                 console: Console, pause: Callable[[float], None]) -> None:
        """pause(seconds) raises an exception if the test is interrupted."""
        self.series = Series(address)
        self.mailbox = Mailbox(self.series, vips, user, password)
        self.sender = Sender(self.series, vips, by_lmtp)
        self.began = time.time()
        self.pause = pause
        self.has_mails = False  # The server may have test mails.
        self._console, self._vip = console, " or ".join(vips)
        self._first = 1  # the number of the first mail that is neither counted nor removed
        self._per_second = 0.0
        self._error = ""  # why the last scan failed

    # ---- reading --------------------------------------------------------------------------

    def _arrived(self) -> List[int]:
        return [copy.number for copy in self.mailbox.copies.values()
                if copy.intact and copy.number >= self._first]

    def _missing(self) -> Set[int]:
        return self.sender.acknowledged(self._first).keys() - set(self._arrived())

    def _scan(self, deadline: float) -> bool:
        def tick() -> None:
            self.pause(0)
            if time.monotonic() > deadline + LAST_SCAN_S:
                raise Unavailable("the server is too slow")
        try:
            self.mailbox.scan(tick)
            self._error = ""
        except Unavailable as error:
            self._error = str(error) or "the connection ended"
            if isinstance(error, LoginRefused):
                self.pause(min(LOGIN_PAUSE_S, deadline - time.monotonic()))
        return not self._error

    def _await_first(self, deadline: float) -> None:
        while not (self._scan(deadline) and self._arrived()):
            if time.monotonic() >= deadline:
                cause = self._error or self.sender.error
                raise Refusal(f"no test mail has reached the inbox or the spam folder of "
                              f"{self.series.address} in time{f' ({cause})' if cause else ''}. Check the "
                              "mail queue, and that no filter moves or forwards the mail", "MAILBOX_UNUSABLE")
            self.pause(POLL_S)

    def _await_all(self, queue: Queue, deadline: float) -> Optional[int]:
        """Waits until the queue has drained; if it is out of reach, until no mail is missing.

        Returns Queue.waiting()."""
        last_state, quiet_since = None, 0.0
        while True:
            # First, so that a mail that leaves the queue is seen by the scan.
            queued = 0 if self.sender.by_lmtp else queue.waiting()
            was_read = self._scan(deadline)
            missing, now = len(self._missing()), time.monotonic()
            state = (was_read, len(self.mailbox.copies), queued)
            if state != last_state:
                last_state, quiet_since = state, now
            # A listing can miss a mail that moves between queues, so one empty listing is not enough.
            is_final = was_read and (not missing or queued == 0)
            if now >= deadline or (is_final and now - quiet_since >= QUIET_S):
                return queued
            if not is_final:
                self._console.progress(
                    f"Waiting up to {deadline - now:.0f} s for " +
                    (f"{missing} test mails" if was_read else f"IMAP ({self._error[:40]})") +
                    (f"; {queued} in the queue" if queued else ""))
            self.pause(POLL_S)

    def _remove(self) -> None:
        self.mailbox.remove()
        self._first = self.sender.last_number + 1
        self.has_mails = bool(self.mailbox.unreadable)

    # ---- the steps ------------------------------------------------------------------------

    def round_trip(self, deadline: float) -> None:
        address = self.series.address
        try:
            self.mailbox.skip_old_mails()
            if not self.sender.send():
                raise Refusal(f"{self._vip} port {self.sender.port} did not accept a mail for {address} "
                              f"({self.sender.error}). Check --mailbox", "MAILBOX_UNUSABLE")
            self.has_mails = True
            self.sender.hang_up()
            self._await_first(deadline)
            self._remove()
        except LoginRefused as error:
            raise Refusal(f"the IMAP login of {self.mailbox.user} failed at {self._vip} port "
                          f"{self.mailbox.port} ({error}). Check --mailbox, and that --password-file has "
                          "only the password. If the login name is not the address, give it as --imap-user",
                          "MAILBOX_UNUSABLE") from None
        except Unavailable as error:
            raise Refusal(f"IMAP failed at {self._vip} port {self.mailbox.port} ({error}). Check the server",
                          "MAILBOX_UNUSABLE") from None

    def start(self, deadline: float) -> None:
        """Returns when mails flow all the way to the store, which is where they can be lost."""
        self._first = self.sender.last_number + 1
        self.has_mails = True
        self.sender.start()
        self._await_first(deadline)
        self.pause(WARM_UP_S)
        now = time.monotonic()
        recent = [when for when in self.sender.acknowledged(self._first).values() if when >= now - WARM_UP_S]
        self._per_second = len(recent) / WARM_UP_S
        if self._per_second < 1:
            raise Refusal(f"{self._vip} port {self.sender.port} accepts less than one mail a second "
                          f"({self.sender.error or 'it is too slow'}), so a loss might not show. Exempt this "
                          "node from rate limits, or test when the server is less busy", "MAILBOX_UNUSABLE")

    def finish(self, queue: Queue, deadline: float) -> Tuple[Dict[str, Any], str]:
        """Call it when the service is back. Returns the counts (docs/json.md), and what is wrong."""
        self.sender.stop()
        self.mailbox.forget()
        while not self.sender.send() and time.monotonic() < deadline:
            self._console.progress(f"Waiting for port {self.sender.port} ({self.sender.error[:50]})")
            self.pause(POLL_S)
        self.sender.hang_up()
        queued = self._await_all(queue, deadline)
        if self._error:
            raise Failure(f"the test mails could not be read back by IMAP ({self._error}); check the server")
        missing = sorted(self._missing())
        acknowledged = self.sender.acknowledged(self._first)
        queued = min(queued, len(missing)) if queued is not None else None if missing else 0
        result = {"acknowledged": len(acknowledged), "lost": len(missing) - (queued or 0),
                  "duplicated": sum(copies > 1 for copies in Counter(self._arrived()).values()),
                  "queued": queued, "missing": missing[:LISTED], "per_second": self._per_second}
        problem = self._judge(result)
        if queued == 0:
            with suppress(Unavailable):  # clean_up() tries again
                self._remove()
        return result, problem

    def _judge(self, result: Dict[str, Any]) -> str:
        of_all = f"of {result['acknowledged']} acknowledged mails"
        problems = []
        if result["queued"] is None:
            problems.append(f"{result['lost']} {of_all} have not arrived in time. They are lost, or still "
                            "queued: this node cannot read the queue. Run `postqueue -p` on the active node")
        elif result["lost"]:
            damaged = sum(not copy.intact for copy in self.mailbox.copies.values())
            damaged += len(self.mailbox.unreadable)
            problems.append(f"{result['lost']} {of_all} were lost" +
                            (f" ({damaged} in the mailbox are damaged or unreadable)" if damaged else "") +
                            ". Real mail of that moment may be lost too. Run `zcsmgr check`")
        if result["queued"]:
            problems.append(f"{result['queued']} {of_all} are still queued, and may arrive later. "
                            "`postqueue -p` shows why")
        if self.sender.error:
            problems.append(f"port {self.sender.port} accepts no mail ({self.sender.error}); "
                            "check the server")
        return ". ".join(problems)

    def clean_up(self, deadline: float) -> None:
        """Removes what a failed or interrupted test has left, or says what remains."""
        self.sender.stop()
        if self.has_mails:
            self.mailbox.forget()
            self._await_all(Queue("", "", self.began, self.series.address), deadline)
            is_complete = not self._missing() and not self.mailbox.unreadable
            self._remove()
            if not is_complete:
                raise Unavailable("some have not arrived, or cannot be read")

# SPDX-License-Identifier: GPL-2.0-or-later
"""Sends the test mails by SMTP or LMTP, and keeps the numbers of those that were acknowledged."""
import smtplib
import socket
import threading
import time
from contextlib import suppress
from typing import Dict, List, Optional

from mailtest.imap import unverified_tls
from mailtest.series import Series
from mailtest.sites import serving

SMTP_PORT, LMTP_PORT = 25, 7025
ANSWER_S = 15  # postscreen lets a new client wait for 6 s
FAST_S = 0.1  # between mails. Zimbra's default settings lose up to the last second
SLOW_S = 1.0  # after the interruption, when more mails would only lengthen the queue
FAST_LIMIT_S = 120
TLS_REQUIRED = "530 "


def describe(error: OSError) -> str:
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        code, text = next(iter(error.recipients.values()))
        return f"{code} {text.decode(errors='replace')}"
    if isinstance(error, smtplib.SMTPResponseException):
        reply = error.smtp_error
        return f"{error.smtp_code} {reply.decode(errors='replace') if isinstance(reply, bytes) else reply}"
    return error.strerror or str(error)


class Lmtp(smtplib.SMTP):
    """smtplib.LMTP has no timeout before Python 3.9."""
    ehlo_msg = "lhlo"


class Sender:
    def __init__(self, series: Series, vips: List[str], by_lmtp: bool = False) -> None:
        """by_lmtp: straight to Zimbra's mail store, so that no mail is queued."""
        self.by_lmtp, self.port = by_lmtp, LMTP_PORT if by_lmtp else SMTP_PORT
        self.error = ""  # why the last mail was not acknowledged; empty: it was
        self.last_number = 0
        self._series, self._vips = series, vips
        self._acknowledged: Dict[int, float] = {}
        self._smtp: Optional[smtplib.SMTP] = None
        self._needs_tls = False
        # The node's full name, or its address. Looked up once, because that may take seconds.
        self._greeting = smtplib.SMTP().local_hostname
        self._stopping = threading.Event()
        self._thread: Optional[threading.Thread] = None

    def acknowledged(self, first: int = 1) -> Dict[int, float]:
        """When each mail from that number on got its 250, by time.monotonic()."""
        return {number: when for number, when in self._acknowledged.copy().items() if number >= first}

    def _connect(self) -> smtplib.SMTP:
        client = Lmtp if self.by_lmtp else smtplib.SMTP
        smtp = self._smtp = client(serving(self._vips, self.port), self.port, self._greeting, ANSWER_S)
        if self._needs_tls:
            smtp.starttls(context=unverified_tls())
        return smtp

    def send(self) -> bool:
        """A mail that failed is never repeated, so every duplicate is the server's."""
        try:
            smtp = self._smtp or self._connect()
            self.last_number += 1
            # The empty sender gets no bounce and no automatic reply.
            smtp.sendmail("", [self._series.address], self._series.mail(self.last_number))
        except OSError as error:
            self.error = describe(error)
            if self._smtp:
                self._smtp.close()
            self._smtp = None
            if self.error.startswith(TLS_REQUIRED) and not self._needs_tls:
                self._needs_tls = True
                return self.send()
            return False
        self._acknowledged[self.last_number] = time.monotonic()
        self.error = ""
        return True

    def hang_up(self) -> None:
        if self._smtp:
            with suppress(OSError):
                self._smtp.quit()
            self._smtp.close()
        self._smtp = None

    def _run(self) -> None:
        fast_until, failures = time.monotonic() + FAST_LIMIT_S, 0
        while not self._stopping.is_set():
            began = time.monotonic()
            failures = 0 if self.send() else failures + 1
            if failures > 1:  # A single failure may be a limit on the mails of one connection.
                fast_until = began
            self._stopping.wait(began + (FAST_S if began < fast_until else SLOW_S) - time.monotonic())
        self.hang_up()

    def start(self) -> None:
        self._stopping.clear()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        if self._thread:
            # A connection to a node without power would end only at its timeout.
            self._thread.join(1)
            connection = self._smtp.sock if self._smtp else None
            if connection:
                with suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)
            self._thread.join()

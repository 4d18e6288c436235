# SPDX-License-Identifier: GPL-2.0-or-later
"""The test mails: how they are written, and how they are recognised."""
import email.parser
import email.utils
import secrets
from typing import List, NamedTuple, Optional

HEADER = "X-Zcsmgr-Test"
BODY_LINES = 60  # more than one block of a file system


class Copy(NamedTuple):
    number: int
    intact: bool


class Series:
    """The mails of one run. No other run has its token."""

    def __init__(self, address: str) -> None:
        self.address = address
        self.token = secrets.token_hex(8)
        self.subject = f"zcsmgr crash-test {self.token}"

    def _body(self, number: int) -> List[str]:
        return [f"This is line {line} of mail {number} of a failover test. You may delete this mail."
                for line in range(1, BODY_LINES + 1)]

    def mail(self, number: int) -> bytes:
        """Each has its own Message-ID: Zimbra drops a mail whose id it has seen."""
        return "\r\n".join([
            f"From: {self.address}", f"To: {self.address}", f"Subject: {self.subject}, mail {number}",
            f"Date: {email.utils.formatdate(localtime=True)}",
            f"Message-ID: <{self.token}.{number}@{self.address.partition('@')[2]}>",
            "Auto-Submitted: auto-generated", f"{HEADER}: {self.token} {number}",
            "", *self._body(number), ""]).encode()

    def recognise(self, data: bytes) -> Optional[Copy]:
        """None: it is another mail, such as a reply to ours. Filters may add to subject and body."""
        header = email.parser.BytesHeaderParser().parsebytes(data).get(HEADER, "")
        token, _, number = str(header).strip().partition(" ")
        if token != self.token or not number.isdecimal():
            return None
        return Copy(int(number), "\r\n".join(self._body(int(number))).encode() in data)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads a file of Postfix's queue. postcat cannot do that here: Zimbra's is on the replica that is not
mounted, and a mail's text can imitate the separators in postcat's output.

A file is a sequence of records: a letter for the type, the length in groups of seven bits with the lowest
first, and the data. The envelope comes first, then the mail, then more of the envelope. A milter's changes
are appended to the file, and linked in by pointer records."""
import os
from typing import BinaryIO, Iterator, List, NamedTuple, Tuple

from verbs.recovery.header import text_of

ARRIVAL, RECIPIENT, DONE, MAIL, LINE, LINE_PART, AFTER_MAIL, POINTER, END = (
    bytes([letter]) for letter in b"TRDMNLXpE")
LENGTH_BYTES = 4


class Recipient(NamedTuple):
    address: str  # in lower case
    offset: int  # of its record


class Envelope(NamedTuple):
    arrival: int  # in seconds since 1970
    recipients: List[Recipient]  # those who still wait for the mail


def _read_record(file: BinaryIO) -> Tuple[bytes, bytes]:
    kind, length = file.read(1), 0
    for group in range(LENGTH_BYTES):
        byte = file.read(1)
        if not byte:
            break
        length |= (byte[0] & 0x7F) << 7 * group
        if byte[0] < 0x80:
            return kind, file.read(length)
    raise ValueError("the queue file is incomplete")


def _records(file: BinaryIO) -> Iterator[Tuple[bytes, bytes, int, bool]]:
    """The type, the data and the offset of each record, and whether it is part of the mail."""
    file.seek(0)
    followed, in_mail = set(), False
    while True:
        offset = file.tell()
        kind, data = _read_record(file)
        if kind == END:
            return
        if kind in (MAIL, AFTER_MAIL):
            in_mail = kind == MAIL
        elif kind != POINTER:
            yield kind, data, offset, in_mail
        elif offset in followed:
            raise ValueError("the queue file has a loop")
        elif int(data):
            followed.add(offset)
            file.seek(int(data))


def envelope(file: BinaryIO) -> Envelope:
    """Raises ValueError unless this is a complete queue file."""
    arrival, recipients = 0, []
    for kind, data, offset, in_mail in _records(file):
        if kind == ARRIVAL and not in_mail:
            arrival = int(data.partition(b" ")[0])
        elif kind == RECIPIENT and not in_mail:
            recipients.append(Recipient(text_of(data).lower(), offset))
    return Envelope(arrival, recipients)


def lines(file: BinaryIO) -> Iterator[bytes]:
    """The mail. A long line comes in several parts."""
    for kind, data, _, in_mail in _records(file):
        if in_mail and kind in (LINE, LINE_PART):
            yield data + b"\n" if kind == LINE else data


def mark_done(fd: int, recipient: Recipient) -> None:
    """As Postfix does after a delivery."""
    os.pwrite(fd, DONE, recipient.offset)

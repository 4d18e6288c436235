# SPDX-License-Identifier: GPL-2.0-or-later
"""A file that holds one mail: plain, compressed, or as a file of Postfix's queue."""
import bz2
import errno
import gzip
import hashlib
import lzma
import os
import re
import stat
import zlib
from contextlib import contextmanager
from itertools import chain
from typing import Any, BinaryIO, Callable, Dict, Iterable, Iterator, List, NamedTuple, Optional, Set, Tuple

from verbs.recovery import header, places, queue_file

CHUNK_BYTES = 16 * 1024
# Zimbra compresses with gzip. Dovecot offers all three, and also lz4 and zstd, which Python 3.6 lacks.
DECOMPRESSORS: Dict[bytes, Callable[[BinaryIO], Any]] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open,
                                                         b"\xfd7zXZ": lzma.open}
UNREADABLE = (OSError, EOFError, ValueError, zlib.error, lzma.LZMAError)
HEADER_END = re.compile(rb"\n\r?\n")
SHOWN_RECIPIENTS = 5

Heading = Tuple[str, ...]  # the fields that identify a mail, and that no delivery changes
Identity = Tuple[Heading, str]  # with the digest of the body


class Mail(NamedTuple):
    fields: header.Fields
    envelope: Optional[queue_file.Envelope]  # only of a queue file

    @property
    def heading(self) -> Heading:
        names = ("message-id", "from", "date", "subject")
        return tuple("".join(self.fields.get(name, "").split()) for name in names)

    @property
    def recipients(self) -> List[str]:
        """Those of the queue file, or the one whom the delivery to a Maildir has noted, in lower case."""
        if self.envelope:
            return [recipient.address for recipient in self.envelope.recipients]
        delivered = self.fields.get("delivered-to")
        return [delivered.strip("<>").lower()] if delivered else []

    def summary(self) -> Dict[str, str]:
        recipients = list(dict.fromkeys(self.recipients))
        more = [f"and {len(recipients) - SHOWN_RECIPIENTS} more"] * (len(recipients) > SHOWN_RECIPIENTS)
        fields = {**self.fields, "to": ", ".join(recipients[:SHOWN_RECIPIENTS] + more)
                  or self.fields.get("to", "")}
        return {name: header.shown(fields.get(name, "")) for name in ("date", "from", "to", "subject")}


UNKNOWN = Mail({}, None)


def open_regular(path: str) -> BinaryIO:
    """The service's account may have put a link or a pipe in a mail's place."""
    fd = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    if not stat.S_ISREG(os.fstat(fd).st_mode):
        os.close(fd)
        raise OSError(errno.EINVAL, "not a regular file", path)
    return open(fd, "rb")


def _is_queue_file(path: str, file: BinaryIO) -> bool:
    """Postfix makes a file executable when it is complete."""
    return bool(places.queued(path) and os.fstat(file.fileno()).st_mode & stat.S_IXUSR)


def _chunks(path: str, file: BinaryIO) -> Iterator[bytes]:
    if _is_queue_file(path, file):
        return queue_file.lines(file)
    start = os.pread(file.fileno(), 8, 0)
    source = next((unpack(file) for magic, unpack in DECOMPRESSORS.items() if start.startswith(magic)), file)
    return iter(lambda: bytes(source.read(CHUNK_BYTES)), b"")


@contextmanager
def content(path: str) -> Iterator[Iterator[bytes]]:
    """The mail as it was received, in chunks. Raises one of UNREADABLE."""
    with open_regular(path) as file:
        yield _chunks(path, file)


def _split(chunks: Iterator[bytes]) -> Tuple[bytes, Iterable[bytes]]:
    """The header and the body."""
    start = b""
    for chunk in chunks:
        start += chunk
        end = HEADER_END.search(start, max(len(start) - len(chunk) - 2, 0))
        if end:
            return start[:end.start() + 1], chain([start[end.end():]], chunks)
        if len(start) >= header.HEADER_BYTES or not header.FIELD_NAME.match(start):
            break
    return start, chunks


def read(path: str) -> Mail:
    """Raises one of UNREADABLE."""
    with open_regular(path) as file:
        envelope = queue_file.envelope(file) if _is_queue_file(path, file) else None
        return Mail(header.parse(_split(_chunks(path, file))[0]), envelope)


def identify(path: str, mail: Mail) -> Tuple[Identity, int]:
    """What is equal in all copies of a mail, whichever way each took, and the uncompressed size. The body
    counts because senders reuse a Message-ID. Raises one of UNREADABLE."""
    digest = hashlib.sha256()
    with content(path) as chunks:
        head, body = _split(chunks)
        size = len(head) + (2 if head.endswith(b"\r\n") else 1)
        for chunk in body:
            digest.update(chunk.translate(None, b"\r\n"))
            size += len(chunk)
    if "message-id" not in mail.fields:  # The first server's line tells two such mails apart.
        digest.update(b"".join(b"".join(re.findall(rb"(?im)^received:.*(?:\n[ \t].*)*", head)[-1:]).split()))
    return (mail.heading, digest.hexdigest()), size


def find(paths: Iterable[str], headings: Set[Heading]) -> Iterator[Tuple[str, Mail, Identity]]:
    """The files that hold a mail with one of the headings. A server may remove them meanwhile."""
    for path in paths:
        try:
            mail = read(path)
            if mail.heading in headings:
                yield path, mail, identify(path, mail)[0]
        except UNREADABLE:
            continue

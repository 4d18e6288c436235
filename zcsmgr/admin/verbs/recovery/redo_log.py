# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes the mail of damaged blobs from Zimbra's redo log.

Zimbra syncs a compressed blob before it writes the blob's end, so a power failure destroys the newest ones.
The redo log is synced, and has each of them whole. Zimbra's own replay is of no use, because the kept side
has given the same ids to other mails. So this file reads two kinds of record, as Zimbra 10 writes them. A
mail counts only if it has the SHA-256 that its record names, so another format yields nothing."""
import base64
import hashlib
import mmap
import os
import re
import struct
import zlib
from contextlib import suppress
from typing import Any, Dict, Iterator, List, Set, Tuple

from base.units import MIB
from verbs.recovery import mail_file, places

PATH = "redolog/redo.log"
# CreateMessage: the version, the operation, the time; the change; the transaction; the mailbox; and the
# length of the recipient's address, or -1. The date, a flag and the digest's length follow that address.
CREATE_MESSAGE = re.compile(rb"ZMREDO.{4}\0\0\0\x1b.{8}(.{4}).{16}(.{4})(.{4})", re.S)
AFTER_ADDRESS = struct.Struct(">13x44s8xi")  # the digest; the size; the item
# The data of a blob follows its length, and begins with the gzip header that Java writes.
COMPRESSED = re.compile(rb"\x1f\x8b\x08\0{6}[\0\xff]")
GZIP_FORMAT, LARGEST_MAIL_BYTES = 31, 512 * MIB


def digest(mail: bytes) -> str:
    """As in Zimbra's database and redo log."""
    return base64.b64encode(hashlib.sha256(mail).digest(), b"+,").decode()


def _created(log: Any) -> Iterator[Tuple[Tuple[int, str], str]]:
    """The mailbox and the name of each new blob, and its digest."""
    for found in CREATE_MESSAGE.finditer(log):
        change, mailbox, length = (int.from_bytes(field, "big", signed=True) for field in found.groups())
        with suppress(struct.error):
            text, item = AFTER_ADDRESS.unpack_from(log, found.end() + max(length, 0))
            yield (mailbox, f"{item}-{change}.msg"), text.decode("ascii", "replace")


def _compressed_mails(log: Any) -> Iterator[bytes]:
    for start in (found.start() for found in COMPRESSED.finditer(log)):
        with suppress(zlib.error):
            data = log[start:start + int.from_bytes(log[start - 4:start], "big")]
            yield zlib.decompressobj(GZIP_FORMAT).decompress(data, LARGEST_MAIL_BYTES)


def salvage(log_path: str, blobs: List[str]) -> Iterator[Tuple[str, bytes]]:
    """Each of these paths that the log has a mail for, and that mail."""
    with suppress(FileNotFoundError, ValueError), mail_file.open_regular(log_path) as file, \
            mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ) as log:
        paths = {(blob.mailbox, os.path.basename(path)): path
                 for path, blob in zip(blobs, map(places.blob, blobs)) if blob}
        digests: Dict[str, Set[str]] = {}
        for key, text in _created(log):
            if key in paths:
                digests.setdefault(paths[key], set()).add(text)
        wanted: Dict[str, List[str]] = {}
        for path, texts in digests.items():
            if len(texts) == 1:  # The text of a mail can imitate a record.
                wanted.setdefault(texts.pop(), []).append(path)
        for mail in _compressed_mails(log) if wanted else ():
            yield from ((path, mail) for path in wanted.pop(digest(mail), []))

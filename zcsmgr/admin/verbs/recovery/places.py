# SPDX-License-Identifier: GPL-2.0-or-later
"""Where Zimbra, Maildirs and Postfix keep mail. Everything here judges by the path alone."""
import os
import re
from typing import Container, NamedTuple, Optional, Tuple

SAVED = ".zcsmgr-saved"  # in the service's first directory; see tree.py
MAILDIR_PARTS = ("cur", "new", "tmp")
# Zimbra has VOLUME/GROUP/MAILBOX in each store and index volume. Its blobs are msg/GROUP/ITEM-CHANGE.msg.
MAILBOX_DIRECTORY = re.compile(r"(.+)/[0-9]+/([0-9]+)", re.S)
BLOB_DIRECTORY = re.compile(MAILBOX_DIRECTORY.pattern + r"/msg/[0-9]+", re.S)
BLOB_NAME = re.compile(r"([0-9]+)-([0-9]+)\.msg")
QUEUE_FILE = re.compile(r"(.+)/(maildrop|incoming|active|deferred|hold)(?:/[0-9A-F])*/[0-9A-Za-z]{6,}", re.S)
UNFINISHED = re.compile(r".*/(tmp|incoming)/.*", re.S)


class Blob(NamedTuple):
    volume: str
    mailbox: int


class Queued(NamedTuple):
    spool: str  # Postfix's queue_directory
    queue: str


def blob(path: str) -> Optional[Blob]:
    directory, name = os.path.split(path)
    found = BLOB_NAME.fullmatch(name) and BLOB_DIRECTORY.fullmatch(directory)
    return Blob(found[1], int(found[2])) if found else None


def queued(path: str) -> Optional[Queued]:
    found = QUEUE_FILE.fullmatch(path)
    return Queued(found[1], found[2]) if found else None


def is_unfinished(path: str) -> bool:
    """Outside of mail directories and queues: whether a server only works on the file, and has the mail
    elsewhere or has not acknowledged it."""
    return bool(UNFINISHED.fullmatch(path))


def is_maildir(entries: Container[str]) -> bool:
    """Dovecot creates tmp last, and backups may leave it out."""
    return "cur" in entries and "new" in entries


def is_mail_directory(path: str, siblings: Container[str]) -> bool:
    """Whether each file in that directory is one mail, which never changes under its name."""
    return bool(BLOB_DIRECTORY.fullmatch(path)) or (
        os.path.basename(path) in ("cur", "new") and is_maildir(siblings))


def maildir_name(name: str) -> str:
    """The unique part of a file's name in a Maildir, which stays when its flags change."""
    return name.partition(":")[0]


def age_rank(name: str) -> Tuple[int, ...]:
    """Sorts the files of a mail directory from old to new: blobs by the number of the change that made them,
    and the files of a Maildir by the time with which their names begin."""
    found = BLOB_NAME.fullmatch(name)
    return (int(found[2]), int(found[1])) if found else tuple(map(int, re.findall(r"^[0-9]{1,18}", name)))

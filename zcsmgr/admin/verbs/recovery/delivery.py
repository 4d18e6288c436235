# SPDX-License-Identifier: GPL-2.0-or-later
"""What the three destinations of recovered mail share: Zimbra's mailboxes, Maildirs and Postfix's queue."""
import os
import pwd
from contextlib import contextmanager, suppress
from typing import Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from verbs.recovery import mail_file
from verbs.recovery.mail_file import Heading, Identity, Mail

Copies = Set[Tuple[str, Identity]]  # who has which mail: an owner or an address


class StaysAFile(Exception):
    """The text is the reason, for the administrator."""


class Saved(NamedTuple):
    """A mail in a saved tree or in an archive."""
    path: str  # that it had on the replica
    source: str  # where it is now
    mail: Mail
    identity: Identity
    size: int  # uncompressed


ByOwner = Dict[str, List[Saved]]
# A delivery yields these: the mails of one step, and why they were not delivered, or None if they were.
Step = Tuple[List[Saved], Optional[str]]


def load(root: str, path: str) -> Saved:
    """Raises one of mail_file.UNREADABLE."""
    mail = mail_file.read(root + path)
    return Saved(path, root + path, mail, *mail_file.identify(root + path, mail))


def headings(mails: List[Saved]) -> Set[Heading]:
    return {one.mail.heading for one in mails}


@contextmanager
def acting_as(uid: int, gid: int) -> Iterator[None]:
    """For writing where that account can plant links."""
    groups, own_groups = [gid], os.getgroups()
    with suppress(KeyError):
        groups = os.getgrouplist(pwd.getpwuid(uid).pw_name, gid)
    try:
        os.setgroups(groups)
        os.setegid(gid)
        os.seteuid(uid)
        yield
    finally:
        os.seteuid(0)
        os.setegid(0)
        os.setgroups(own_groups)


class Store:
    """Where stored mail goes. An owner is a text that only the store understands."""
    folder = ""  # into which all mail goes, if it does not return to its own

    def owner(self, path: str, source: str) -> str:
        """Raises StaysAFile unless the owner is certain."""
        raise NotImplementedError

    def salvage(self, root: str, paths: List[str]) -> Iterator[Tuple[str, bytes]]:
        """The mail of these damaged files, if the server has a second copy below that root."""
        return iter(())

    def describe(self, owner: str) -> str:
        raise NotImplementedError

    def addresses(self, owner: str, mail: Saved) -> List[str]:
        """The recipients in Postfix's queue who have the mail if the owner has it."""
        raise NotImplementedError

    def find(self, wanted: ByOwner, since_s: Optional[int]) -> Copies:
        """Which owners have their mail already. A copy has the same size, or has arrived since that time."""
        raise NotImplementedError

    def find_delivered(self, queued: List[Saved], since_s: int) -> Copies:
        """Which recipients of the queued mails have received them since that time."""
        raise NotImplementedError

    def deliver(self, mails: ByOwner) -> Iterator[Step]:
        raise NotImplementedError

    def list_missing(self, archive: str, mailbox: str) -> List[str]:
        """The paths of one user's mails that an archive has, and the store lacks under their names."""
        raise NotImplementedError

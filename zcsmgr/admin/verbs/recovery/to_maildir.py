# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts mail back into its Maildir, with its name, its flags and its date. An owner is the top directory of a
user's folders."""
import os
import shutil
import stat
from contextlib import suppress
from typing import Iterable, Iterator, List, Optional, Set

from base import agent
from base.host import lies_in
from base.outcome import Refusal
from verbs.recovery import mail_file, places
from verbs.recovery.delivery import ByOwner, Copies, Saved, StaysAFile, Step, Store, acting_as, headings
from verbs.recovery.mail_file import Mail


def _mail_directories(top: str) -> Iterator[str]:
    for directory, subdirectories, _ in os.walk(top):
        is_maildir = places.is_maildir(subdirectories)
        if is_maildir:
            yield from (f"{directory}/cur", f"{directory}/new")
        subdirectories[:] = [name for name in subdirectories
                             if name != places.SAVED and not (is_maildir and name in places.MAILDIR_PARTS)]


def _files(directories: Iterable[str]) -> Iterator[str]:
    for directory in directories:
        with suppress(FileNotFoundError):
            if not os.path.islink(directory):
                yield from (f"{directory}/{name}" for name in os.listdir(directory))


def _name(path: str) -> str:
    return places.maildir_name(os.path.basename(path))


def _may_be_copy(path: str, sizes: Set[int], since_s: Optional[int]) -> bool:
    with suppress(FileNotFoundError):
        found = os.lstat(path)
        return found.st_size in sizes or (since_s is not None and found.st_ctime >= since_s)
    return False


def _own_addresses(path: str, mail: Mail) -> List[str]:
    """Postfix notes an alias as the recipient in each member's copy, and other members may still lack the
    mail. So an address counts only if the Maildir's path has its name."""
    names = path.lower().split("/")
    return [address for address in mail.recipients if address in names or address.partition("@")[0] in names]


def _make_folder(folder: str, mode: int) -> None:
    missing = []
    while not os.path.isdir(folder):
        missing.append(folder)
        folder = os.path.dirname(folder)
    for directory in reversed(missing):
        os.mkdir(directory, mode)
        agent.sync_directory(os.path.dirname(directory))


def _put(saved: Saved) -> None:
    """Into new, with the flags in its name. Dovecot misses a file in cur if a delivery follows at once."""
    folder, name = os.path.dirname(os.path.dirname(saved.path)), os.path.basename(saved.path)
    directory = os.stat(os.path.dirname(saved.source))
    with mail_file.open_regular(saved.source) as source, acting_as(directory.st_uid, directory.st_gid):
        original = os.fstat(source.fileno())
        for part in places.MAILDIR_PARTS:
            _make_folder(f"{folder}/{part}", stat.S_IMODE(directory.st_mode))
        temporary = f"{folder}/tmp/zcsmgr.{places.maildir_name(name)[:200]}"
        agent.remove(temporary)
        with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, original.st_mode & 0o666),
                  "wb") as file:
            shutil.copyfileobj(source, file)
            file.flush()
            os.utime(file.fileno(), ns=(original.st_atime_ns, original.st_mtime_ns))
            os.fsync(file.fileno())
        os.link(temporary, f"{folder}/new/{name}")
        os.unlink(temporary)
        agent.sync_directory(f"{folder}/new")


class Maildirs(Store):
    def __init__(self, directories: List[str]) -> None:
        """directories: of the service."""
        self._directories = directories
        self._archived: Set[str] = set()  # names that need not be read

    def owner(self, path: str, source: str) -> str:
        if os.path.basename(os.path.dirname(path)) not in ("cur", "new") or f"/{places.SAVED}/" in path:
            raise StaysAFile("it is in no mailbox, Maildir or queue")
        top = os.path.dirname(os.path.dirname(path))
        if os.path.basename(top).startswith(".") and all(
                os.path.isdir(f"{os.path.dirname(top)}/{part}") for part in ("cur", "new")):  # a subfolder
            top = os.path.dirname(top)
        uid = os.stat(os.path.dirname(source)).st_uid
        if os.lstat(source).st_uid != uid or (os.path.exists(top) and os.stat(top).st_uid != uid):
            raise StaysAFile(f"{top} and the saved mail belong to different users")
        return top

    def describe(self, owner: str) -> str:
        return owner

    def addresses(self, owner: str, mail: Saved) -> List[str]:
        return _own_addresses(owner, mail.mail)

    def find(self, wanted: ByOwner, since_s: Optional[int]) -> Copies:
        found: Copies = set()
        for top, mails in wanted.items():
            files = {_name(path): path for path in _files(_mail_directories(top))}
            found.update((top, one.identity) for one in mails if _name(one.path) in files)
            others = [one for one in mails if _name(one.path) not in files]
            sizes = {os.lstat(one.source).st_size for one in others}
            candidates = (path for name, path in files.items()
                          if others and name not in self._archived and _may_be_copy(path, sizes, since_s))
            found.update((top, identity) for _, _, identity in mail_file.find(candidates, headings(others)))
        return found

    def find_delivered(self, queued: List[Saved], since_s: int) -> Copies:
        directories = (one for top in self._directories for one in _mail_directories(top)
                       if _may_be_copy(one, set(), since_s))
        candidates = (path for path in _files(directories) if _may_be_copy(path, set(), since_s))
        return {(address, identity) for path, mail, identity in mail_file.find(candidates, headings(queued))
                for address in _own_addresses(os.path.dirname(path), mail)}

    def deliver(self, mails: ByOwner) -> Iterator[Step]:
        for saved in (one for owned in mails.values() for one in owned):
            try:
                _put(saved)
            except OSError as error:
                yield [saved], f"cannot write {error.filename or 'it'} as its owner: {error.strerror}"
            else:
                yield [saved], None

    def list_missing(self, archive: str, mailbox: str) -> List[str]:
        top = os.path.realpath(mailbox)
        if not os.path.isabs(mailbox) or not lies_in(top, self._directories):
            raise Refusal(f"--mailbox must be the path of a Maildir in {' or '.join(self._directories)}",
                          "UNKNOWN_MAILBOX")
        if not os.path.isdir(archive + top):
            raise Refusal(f"the archive has no directory {archive}{top}", "UNKNOWN_MAILBOX")
        archived = {path[len(archive):]: _name(path) for path in _files(_mail_directories(archive + top))}
        present = set(map(_name, _files(_mail_directories(top))))
        self._archived = set(archived.values())
        return [path for path, name in archived.items() if name not in present]

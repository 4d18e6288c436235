# SPDX-License-Identifier: GPL-2.0-or-later
"""Lists, copies, compares and moves Zimbra's programs. A name is a path relative to the top of a tree."""
import errno
import filecmp
import os
import re
import shutil
import stat
from contextlib import contextmanager, suppress
from typing import Dict, Iterable, Iterator, List

from verbs.zimbra_update.program_files import opened
from zimbra.zimbra import HOME

Listing = Dict[str, os.stat_result]
LEFT_ALONE = re.compile(
    r"(backup|data|db/data|fbqueue|index\d*|log|logger/db/(data|work)|redolog|ssl|store\d*|zmstat"
    r"|jetty[^/]*/(logs|temp|work|webapps/[^/]+/tmp)|onlyoffice/(.*/)?(App_Data|logs)"  # written at run time
    r"|conf/(ca|domaincerts|localconfig\.xml\..*|[^/]*\.(crt|key|keytab|pem))|.*/keystore)$")
DATA_FILES = {"data.mdb", "ibdata1", "redo.log"}  # of a database that was moved among the programs
CLOCKS_DIFFER_S = 3600  # at most, between the nodes


def _holds_data(path: str, entries: List[str]) -> bool:
    """A volume may be anywhere, and the database that lists it may be down. So its parts are known by their
    shape: incoming, and GROUP/MAILBOX/msg or index."""
    name = os.path.basename(path)
    if name == "incoming" or DATA_FILES.intersection(entries):
        return True
    return name.isdigit() and any(os.path.isdir(f"{path}/{mailbox}/{part}")
                                  for mailbox in filter(str.isdigit, entries) for part in ("msg", "index"))


def walk(top: str, roots: Iterable[str]) -> Listing:
    """Follows no link, and stays on one file system."""
    found, waiting, device = {}, list(roots), os.stat(top).st_dev
    while waiting:
        name = waiting.pop()
        with suppress(FileNotFoundError):
            facts = os.lstat(f"{top}/{name}")
            if LEFT_ALONE.match(name) or facts.st_dev != device:
                continue
            if stat.S_ISDIR(facts.st_mode):
                entries = os.listdir(f"{top}/{name}")
                if _holds_data(f"{top}/{name}", entries):
                    continue
                waiting += [f"{name}/{entry}" for entry in entries]
            if stat.S_IFMT(facts.st_mode) in (stat.S_IFDIR, stat.S_IFREG, stat.S_IFLNK):
                found[name] = facts
    return found


def copy(listing: Listing, target: str) -> None:
    """The owner is set first, because that clears setuid bits and capabilities."""
    for name, facts in sorted(listing.items()):
        old, new = f"{HOME}/{name}", f"{target}/{name}"
        with suppress(FileNotFoundError):  # a temporary file of the running Zimbra
            if stat.S_ISDIR(facts.st_mode):
                os.mkdir(new)
            else:
                shutil.copyfile(old, new, follow_symlinks=False)
            os.lchown(new, facts.st_uid, facts.st_gid)
            shutil.copystat(old, new, follow_symlinks=False)


def _capabilities(path: str) -> bytes:
    with suppress(OSError):
        return os.getxattr(path, "security.capability")
    return b""


def is_same(copied: str, name: str) -> bool:
    """By content: a package's script may keep the size, the time and the inode of a file that it replaces."""
    paths = f"{copied}/{name}", f"{HOME}/{name}"
    try:
        old, new = map(os.lstat, paths)
        if (old.st_mode, old.st_uid, old.st_gid) != (new.st_mode, new.st_uid, new.st_gid):
            return False
        if stat.S_ISLNK(old.st_mode):
            return os.readlink(paths[0]) == os.readlink(paths[1])
        if stat.S_ISDIR(old.st_mode) or new.st_ctime < old.st_ctime - CLOCKS_DIFFER_S:
            return True
        return _capabilities(paths[0]) == _capabilities(paths[1]) and filecmp.cmp(*paths, shallow=False)
    except (FileNotFoundError, NotADirectoryError):
        return False


@contextmanager
def _unless_gone() -> Iterator[None]:
    """The file, or its directory, was removed after the update or by an interrupted undo."""
    try:
        yield
    except OSError as error:
        if error.errno not in (errno.ENOENT, errno.ENOTDIR, errno.ELOOP):
            raise


def set_aside(name: str, target: str, keeps_directory: bool) -> None:
    """Moves a file from HOME into the target tree. A directory is removed only if it is empty."""
    directory, entry = os.path.split(f"{HOME}/{name}")
    with _unless_gone(), opened(directory) as fd:
        if not stat.S_ISDIR(os.lstat(entry, dir_fd=fd).st_mode):
            os.makedirs(os.path.dirname(f"{target}/{name}"), exist_ok=True)
            os.rename(entry, f"{target}/{name}", src_dir_fd=fd)
        elif not keeps_directory:
            with suppress(OSError):
                os.rmdir(entry, dir_fd=fd)


def put_back(name: str, copied: str) -> None:
    """Moves a file from the copy into HOME, which takes the same time at any size."""
    directory, entry = os.path.split(f"{HOME}/{name}")
    with _unless_gone(), opened(directory) as fd:
        facts = os.lstat(f"{copied}/{name}")
        if not stat.S_ISDIR(facts.st_mode):
            os.rename(f"{copied}/{name}", entry, dst_dir_fd=fd)
            return
        with suppress(FileExistsError):
            os.mkdir(entry, dir_fd=fd)
        with opened(f"{HOME}/{name}") as own:
            os.fchown(own, facts.st_uid, facts.st_gid)
            os.fchmod(own, stat.S_IMODE(facts.st_mode))


def touch(name: str) -> None:
    directory, entry = os.path.split(f"{HOME}/{name}")
    with _unless_gone(), opened(directory) as fd:
        os.utime(entry, dir_fd=fd, follow_symlinks=False)

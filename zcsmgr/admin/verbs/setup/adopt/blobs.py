# SPDX-License-Identifier: GPL-2.0-or-later
"""The directories of Zimbra's store that a pass of the copy need not compare.

Zimbra writes a blob once. So a directory that holds only blobs still equals its copy if the ctime of neither
has changed since a pass compared them. Blobs that may yet be written to or given to Zimbra are watched one by
one. Times are compared for equality, so the clock may be set.

This is kept in memory only, at 8 bytes for each blob. Each run of setup begins with a full comparison."""
import os
import re
from array import array
from contextlib import suppress
from typing import Dict, Iterable, List, NamedTuple, Optional, Sequence, Set, Tuple

from node.filesystems import STAGING

DIRECTORY = re.compile(r".*/\d+/\d+/msg/\d+/", re.S)  # VOLUME/GROUP/MAILBOX/msg/GROUP/
BLOB = re.compile(r"\d+-\d+\.msg")
WRITING_S = 3600  # Zimbra may continue to write a blob that it has last written so long ago.
TIME_RESOLUTION_S = 2  # Some file systems store whole seconds.

Stamp = Tuple[int, int]  # inode, and ctime in ns


class Directory(NamedTuple):
    watched: Dict[str, Stamp]  # by name; "." is the directory itself
    inodes: Sequence[int]  # of all its blobs
    copy: Optional[Stamp] = None


Directories = Dict[str, Directory]  # by relative path, as "./store/0/7/msg/0/"


def _stamp(status: os.stat_result) -> Stamp:
    return status.st_ino, status.st_ctime_ns


def describe(own: os.stat_result, entries: List["os.DirEntry[str]"], began: float) -> Optional[Directory]:
    """None if the next pass must compare the directory in any case. `own` was read before the entries."""
    watched = {".": own}
    for entry in entries:
        if not BLOB.fullmatch(entry.name) or not entry.is_file(follow_symlinks=False):
            return None
        if entry.stat().st_mtime > began - WRITING_S or entry.stat().st_uid != own.st_uid:
            watched[entry.name] = entry.stat()
    if any(status.st_ctime > began - TIME_RESOLUTION_S for status in watched.values()):
        return None  # Another change could get the same ctime.
    return Directory({name: _stamp(status) for name, status in watched.items()},
                     array("Q", (entry.inode() for entry in entries)))


def is_unchanged(source: str, path: str, known: Directory) -> bool:
    with suppress(OSError):
        return _stamp(os.lstat(f"{STAGING}/{path}")) == known.copy and all(
            _stamp(os.lstat(f"{source}/{path}{name}")) == stamp for name, stamp in known.watched.items())
    return False


def find_links(source: str, directories: Directories, inodes: Set[int]) -> List[str]:
    """The names of these inodes in the directories."""
    found: List[str] = []
    for path, known in directories.items():
        if inodes and not inodes.isdisjoint(known.inodes):
            with suppress(FileNotFoundError):
                found += [path + one.name for one in os.scandir(f"{source}/{path}") if one.inode() in inodes]
    return found


def confirm_copies(source: str, directories: Directories, paths: Iterable[str]) -> None:
    """After rsync has written to these. It may have missed a directory that had another name for a while."""
    for path in paths:
        with suppress(OSError):
            if set(os.listdir(f"{source}/{path}")) == set(os.listdir(f"{STAGING}/{path}")):
                directories[path] = directories[path]._replace(copy=_stamp(os.lstat(f"{STAGING}/{path}")))

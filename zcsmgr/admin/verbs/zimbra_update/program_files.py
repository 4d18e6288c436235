# SPDX-License-Identifier: GPL-2.0-or-later
"""The files below /opt/zimbra that are neither mail nor configuration, and the removal of obsolete ones.

Obsolete are the files that only earlier versions of a package had, the temporary files of dpkg and rpm,
and a jar of no package if a package has a newer version of it in the same directory. The removal follows
no symbolic link. Files that no list names stay, as after an interrupted installer that the other node has
finished with newer packages."""
import errno
import filecmp
import os
import re
import stat
import time
from contextlib import ExitStack, contextmanager, suppress
from typing import Dict, Iterable, Iterator, Set, Tuple

from base.outcome import Failure
from zimbra.zimbra import HOME, numbers

DATA = re.compile(rf"{HOME}/(backup|data|db/data|index\d*|log|redolog|ssl|store\d*|(.*/)?(conf|etc))(/|$)")
TEMPORARY = re.compile(r"(\.dpkg-(new|tmp)|;[0-9a-f]{8})$")  # left by an interrupted dpkg or rpm
JAR_VERSION = re.compile(r"-\d[\d.v]*(\.[A-Za-z]+)?\.jar$")
PATCHES = f"{HOME}/lib/patches/"
NOT_OURS = (errno.ENOENT, errno.ENOTDIR, errno.ELOOP, errno.ENOTEMPTY, errno.EBUSY)


def is_program(path: str) -> bool:
    return path.startswith(f"{HOME}/") and path == os.path.normpath(path) and not DATA.match(path)


def look(paths: Iterable[str]) -> Dict[str, Tuple[int, float]]:
    """The inode and the modification time of each program file that exists."""
    found = {}
    for path in filter(is_program, paths):
        with suppress(OSError):
            facts = os.lstat(path)
            if not stat.S_ISDIR(facts.st_mode):
                found[path] = (facts.st_ino, facts.st_mtime)
    return found


def is_fix(path: str, packaged: Iterable[str]) -> bool:
    """Whether a script has copied the file from lib/patches. `cp -a` keeps the time of the build."""
    for source in (one for one in packaged if one.startswith(PATCHES)):
        with suppress(OSError):
            if os.path.getsize(path) and filecmp.cmp(source, path, shallow=False):
                return True
    return False


@contextmanager
def opened(directory: str) -> Iterator[int]:
    """Follows no link below HOME, since the user zimbra may have made it."""
    with ExitStack() as stack:
        fd = os.open(HOME, os.O_DIRECTORY)
        stack.callback(os.close, fd)
        for name in os.path.relpath(directory, HOME).split("/"):
            fd = os.open(name, os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=fd)
            stack.callback(os.close, fd)
        yield fd


def _delete(path: str, began: float) -> None:
    directory, name = os.path.split(path)
    try:
        with opened(directory) as fd:
            facts = os.lstat(name, dir_fd=fd)
            if stat.S_ISDIR(facts.st_mode):
                os.rmdir(name, dir_fd=fd)
            elif not began <= facts.st_mtime <= time.time():
                os.unlink(name, dir_fd=fd)
    except OSError as error:
        if error.errno not in NOT_OURS:
            raise Failure(f"cannot delete the obsolete {path}: {error.strerror}. Fix the cause, and repeat "
                          "the command") from None


def _older_jars(present: Set[str], wanted: Set[str]) -> Set[str]:
    """Zimbra loads every jar of a directory. These may be older than any list of files."""
    jars = {path: JAR_VERSION.sub("", path) for path in present if JAR_VERSION.search(path)}
    packaged = {stem: numbers(path) for path, stem in sorted(jars.items()) if path in wanted}
    return {path for path, stem in jars.items() if numbers(path) < packaged.get(stem, [])}


def delete_obsolete(former: Set[str], wanted: Set[str], began: float) -> None:
    """former, wanted: the paths of the earlier and of the current packages. A file that was written since
    the time `began`, or that is_fix(), comes from a package's script, and stays."""
    known = former | wanted
    real = {one: os.path.realpath(one) for one in {os.path.dirname(path) for path in known}}
    present: Set[str] = set()
    for directory in real:
        with suppress(OSError):
            present.update(f"{directory}/{name}" for name in os.listdir(directory))
    obsolete = {path for path in present if TEMPORARY.sub("", path) in known} | _older_jars(present, wanted)
    aliases = {f"{real[os.path.dirname(path)]}/{os.path.basename(path)}" for path in wanted}
    for path in sorted(filter(is_program, obsolete - wanted - aliases), reverse=True):
        if path.startswith(PATCHES) or TEMPORARY.search(path) or not is_fix(path, wanted):
            _delete(path, began)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A saved tree: the files that a discarded replica had, and the kept replica lacked.

Trees are in a directory that only root can enter: places.SAVED in the service's first directory, and so on
the replica; or STAGING/SERVICE while the replica is not mounted. A link in the latter names a tree that
--save-to has put elsewhere. `zcsmgr status` looks at both. A name that begins with a dot is no tree.

    files/        the files, with their full paths, owners and times
    list.txt      a line for each of them
    origin.json   node, superblocks, written_ns: identify the discarded replica and its state
    tree.json     exists only when the rest is on the disk:
                      format        1
                      day           of the saving, for the name of the folder in Zimbra
                      shared_ns     a time before the split, or 0
                      mailboxes     by Zimbra's volume: the highest mailbox id that precedes the split
                      mails         by path: true if the kept replica had that file, and has removed it since
    recovered     a line of JSON for each mail that recover-mail has delivered or found: its path"""
import json
import os
import stat
from contextlib import suppress
from typing import Any, Dict, Iterable, List, Set

from base import agent
from base.host import LONG_S, Host
from base.outcome import Refusal
from base.units import GIB

STAGING = "/var/lib/zcsmgr/saved"
FILES, LIST, ORIGIN, CONTENTS, RECOVERED = "files", "list.txt", "origin.json", "tree.json", "recovered"
FORMAT = 1
TAR = ["tar", "--numeric-owner", "--acls", "--xattrs"]
PACK = [*TAR, "--create", "--format=posix", "--sparse"]  # Only this format has nanoseconds.
UNPACK = [*TAR, "--extract", "--preserve-permissions", "--delay-directory-restore", "--warning=no-timestamp"]
RESERVE_BYTES, RESERVE_PART = GIB, 20  # The lesser of the two stays free, for the running service.


def pin(directory: str, flags: int = 0) -> str:
    """A path that means this directory, also for child processes, whatever is renamed or unmounted later."""
    return f"/proc/{os.getpid()}/fd/{os.open(directory, os.O_RDONLY | os.O_DIRECTORY | flags)}"


def pin_private(directory: str, shown: str) -> str:
    """The parent may belong to the service's account, which must not choose what root writes or delivers."""
    with suppress(FileExistsError):
        os.mkdir(directory, 0o700)
    with suppress(NotADirectoryError):
        pinned = pin(directory, os.O_NOFOLLOW)
        found = os.stat(pinned)
        if found.st_uid == 0 and not found.st_mode & (stat.S_IRWXG | stat.S_IRWXO):
            return pinned
    raise Refusal(f"{shown} is not a directory that only root can enter. If you trust its contents, run "
                  f"`chown root: {shown} && chmod 700 {shown}`; otherwise move it away")


def pin_staging(service: str) -> str:
    os.makedirs(STAGING, 0o700, exist_ok=True)
    return pin_private(f"{STAGING}/{service}", f"{STAGING}/{service}")


def room(directory: str, reserve_share: float = 1.0) -> int:
    """In bytes, beyond that share of the reserve."""
    found = os.statvfs(directory)
    reserve = min(RESERVE_BYTES, found.f_blocks * found.f_frsize // RESERVE_PART)
    return max(found.f_bavail * found.f_frsize - int(reserve * reserve_share), 0)


def names(directory: str) -> List[str]:
    return [name for name in agent.entries(directory) if not name.startswith(".")]


def sync(host: Host, directory: str) -> None:
    host.run("sync", "--file-system", f"{directory}/.", timeout_s=LONG_S)


def delete(host: Host, path: str) -> None:
    host.run("rm", "-rf", "--one-file-system", path, timeout_s=LONG_S)


class Tree:
    def __init__(self, host: Host, directory: str, shown: str) -> None:
        """directory: for this process. shown: for the administrator."""
        self.directory, self.shown, self.name = directory, shown, os.path.basename(shown)
        self.files = f"{directory}/{FILES}"
        self.origin = host.read_object(f"{directory}/{ORIGIN}")
        self.is_complete = os.path.exists(f"{directory}/{CONTENTS}")
        self._host = host

    def write(self, name: str, text: str) -> None:
        self._host.write(f"{self.directory}/{name}", text, 0o600)

    def contents(self) -> Dict[str, Any]:
        found = self._host.read_object(f"{self.directory}/{CONTENTS}")
        if found.get("format") != FORMAT:
            raise Refusal(f"{self.shown}/{CONTENTS} is damaged, or from a newer zcsmgr")
        return found

    def recovered(self) -> Set[str]:
        """A power failure may have cut the last line short."""
        paths = set()
        for line in self._host.text(f"{self.directory}/{RECOVERED}").splitlines():
            with suppress(ValueError):
                paths.add(json.loads(line))
        return paths

    def add_recovered(self, paths: Iterable[str]) -> None:
        with open(f"{self.directory}/{RECOVERED}", "a", encoding="ascii") as file:
            file.write("".join(f"\n{json.dumps(path)}" for path in paths))
            file.flush()
            os.fsync(file.fileno())

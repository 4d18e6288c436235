# SPDX-License-Identifier: GPL-2.0-or-later
"""The copy of the programs that `zimbra-update --undo` puts back. It is on the replica, in DIRECTORY.

OPEN is a full copy, and lasts until an update has finished, however often that is repeated. It then becomes
LAST, which keeps only what the update has changed. A copy counts only while it has its STATE:

    time, versions, formats    when it was made, and the packages and the data at that time
    roots                      the entries of HOME that it covers
    generated                  the files that zmconfigd had made of its templates
    new                        the versions that the update installs; when it has finished, all of them
    changes                    only in LAST; see Copy.changes()
    plan                       only during an undo; see undo.py"""
import os
import re
import shutil
import stat
import time
from contextlib import suppress
from typing import Any, Dict, List, Optional

from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import Host
from base.outcome import Refusal
from base.units import format_size
from verbs.zimbra_update import contents, formats, program_tree
from zimbra.zimbra import HOME

DIRECTORY = f"{HOME}/.zcsmgr-undo"
OPEN, LAST, STATE = f"{DIRECTORY}/open", f"{DIRECTORY}/last", "state.json"
REPLACED = f"{DIRECTORY}/replaced"  # what an undo has taken out of HOME
# Besides whatever the packages own.
PROGRAMS = re.compile(r"(bin|common|conf|db|extensions.*|jetty.*|lib|libexec|mailboxd|zimlets.*"
                      r"|\.install_history|\.platform)$")
RECORD = [os.path.basename(contents.VERSIONS), os.path.basename(contents.FILES)]
CONTROL, LOCALCONFIG = "bin/zmcontrol", "conf/localconfig.xml"
START_RECORD = "log/.zcsmgr-start"  # zimbra_last_start.c: a line about the VIP, then the generated files


def _is_ours() -> bool:
    """HOME may belong to the user zimbra, who must not choose what root puts back."""
    return os.path.isdir(DIRECTORY) and not os.path.islink(DIRECTORY) and os.stat(DIRECTORY).st_uid == 0


def delete(host: Host, path: str) -> None:
    host.run("rm", "-rf", "--one-file-system", path, timeout_s=SLOW_COMMAND_S)


class Copy:
    def __init__(self, host: Host, directory: str) -> None:
        self._host, self._directory, self.tree = host, directory, f"{directory}/tree"
        self.state: Dict[str, Any] = contents.read(host, f"{directory}/{STATE}", object) if _is_ours() else {}
        self.is_new = not self.state

    def save(self, **more: Any) -> None:
        self.state.update(more)
        contents.write(self._host, f"{self._directory}/{STATE}", self.state)

    def invalidate(self) -> None:
        self._host.remove(f"{self._directory}/{STATE}")

    def discard(self) -> None:
        self.invalidate()
        delete(self._host, self._directory)

    def make(self, console: Console, record: contents.Record) -> None:
        """Does not save(): until the update begins, later changes by others would be blamed on it."""
        host = self._host
        roots = sorted({*filter(PROGRAMS.match, host.entries(HOME)), *record.roots(), *RECORD})
        listing = program_tree.walk(HOME, {*roots, START_RECORD} - set(RECORD))
        if CONTROL not in listing:  # half purged, or unmounted by a failover
            return
        delete(host, self._directory if _is_ours() else DIRECTORY)
        size = sum(facts.st_blocks * 512 for facts in listing.values())
        free = shutil.disk_usage(HOME).free
        if free < 2 * size:
            raise Refusal(f"{HOME} has {format_size(free)} free, but a copy of the programs and the update "
                          f"need {format_size(2 * size)}. Delete files, or grow the disk", "NO_SPACE")
        with console.busy(f"Keeping a copy of the programs, {format_size(size)}"):
            os.makedirs(DIRECTORY, 0o700, exist_ok=True)
            os.makedirs(os.path.dirname(f"{self.tree}/{START_RECORD}"))
            program_tree.copy(listing, self.tree)
            record.save(directory=self.tree)
            host.run("sync", "--file-system", HOME, timeout_s=SLOW_COMMAND_S)
        generated = [*host.text(f"{self.tree}/{START_RECORD}").splitlines()[1:], START_RECORD]
        self.state = {"time": time.time(), "versions": dict(record.versions), "roots": roots, "new": {},
                      "formats": formats.look(host, record.versions),
                      "generated": [name for name in generated if name in listing]}

    def changes(self) -> Dict[str, List[Any]]:
        """{NAME: [whether the copy has it, its modification time after the update or None]}"""
        if self._directory == LAST:
            return dict(self.state["changes"])
        old, new = (program_tree.walk(top, self.state["roots"]) for top in (self.tree, HOME))
        return {name: [name in old, None] for name in {*old, *new}
                if not program_tree.is_same(self.tree, name)}

    def close(self, console: Console, versions: Dict[str, str]) -> None:
        """After a finished update. One that has brought no new version leaves the earlier copy in place."""
        if not self.state or versions == self.state["versions"]:
            self.discard()
            return
        with console.busy("Finding out what the update has changed"):
            changes = {name: [is_old, modified(name)] for name, (is_old, _) in self.changes().items()}
        self.save(changes=changes, new=versions)
        Copy(self._host, LAST).discard()
        os.rename(OPEN, LAST)
        self._host.remove(contents.UNDONE)
        delete(self._host, REPLACED)
        needed = {*changes, *self.state["generated"], CONTROL, LOCALCONFIG}
        for name, facts in program_tree.walk(f"{LAST}/tree", self.state["roots"]).items():
            if name not in needed and not stat.S_ISDIR(facts.st_mode):
                os.unlink(f"{LAST}/tree/{name}")


def modified(name: str) -> int:
    """0 for a directory, and for a missing file."""
    with suppress(OSError):
        facts = os.lstat(f"{HOME}/{name}")
        return 0 if stat.S_ISDIR(facts.st_mode) else facts.st_mtime_ns
    return 0


def newest(host: Host) -> Optional[Copy]:
    return next((one for one in (Copy(host, OPEN), Copy(host, LAST)) if one.state), None)

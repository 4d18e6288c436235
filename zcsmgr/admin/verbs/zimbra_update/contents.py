# SPDX-License-Identifier: GPL-2.0-or-later
"""The replica's record of the packages whose files are on it.

A node's package database does not say: the node may have been updated as a standby, and then have taken over
before its peer was updated, or in the middle of that.

VERSIONS is {PACKAGE: VERSION}, and is written after an update. `zcsmgr check` reads it too. zcsmgr 0.4.0 and
zimbra-after-restore write only this file, and from a package database, so it is not believed without FILES.
FILES is {PACKAGE: [PATH...]}, with whatever the package may have on the replica. It grows before an update,
and shrinks once the obsolete files are deleted."""
import json
import time
from typing import Any, Dict, Iterable, List, Set, Tuple

from base.changes import SLOW_COMMAND_S
from base.host import Host
from base.outcome import Failure, Refusal
from base.record import DIRECTORY
from verbs.zimbra_update import database, history, program_files
from verbs.zimbra_update.database import Files
from verbs.zimbra_update.history import CORE
from zimbra import zimbra
from zimbra.zimbra import HOME

VERSIONS, FILES = f"{HOME}/.zcsmgr-packages", f"{HOME}/.zcsmgr-files"
# As VERSIONS, for the packages that an undone update had changed; "" for one that it had removed.
UNDONE = f"{HOME}/.zcsmgr-undone"
# As FILES, for the packages that this node has had since it last updated the replica.
FORMER_FILES = f"{DIRECTORY}/zimbra-files.json"
FORMER_VERSIONS = f"{DIRECTORY}/zimbra-packages.json"  # A standby of 0.4.0 wrote this in place of VERSIONS.
INSTALLING = "unknown"  # the version of CORE until the installer has finished
OTHER = "other"  # the version of files that do not match the package database


def read(host: Host, path: str, kind: type) -> Dict[str, Any]:
    """A damaged file counts as missing. HOME may belong to the user zimbra, so no link is followed."""
    try:
        found = json.loads(host.attempt("dd", f"if={path}", "iflag=nofollow,nonblock", "bs=1M").output)
        return {name: value for name, value in found.items() if isinstance(value, kind)}
    except (ValueError, AttributeError):
        return {}


def write(host: Host, path: str, content: Dict[str, Any]) -> None:
    """Unlike Host.write(), this replaces a link."""
    script = 'rm -f "$0.new"; dd of="$0.new" conv=excl,fsync bs=1M; mv -T "$0.new" "$0"; sync "${0%/*}"'
    host.run("sh", "-ec", script, path, stdin=json.dumps(content, indent=1, sort_keys=True) + "\n")


def _paths(files: Files, names: Iterable[str]) -> Set[str]:
    return {path for name in names for path in files.get(name, [])}


def _merged(first: Files, second: Files) -> Files:
    return {name: sorted(_paths(first, [name]) | _paths(second, [name])) for name in {*first, *second}}


def remember_own_files(host: Host) -> None:
    """Before this node's package database changes."""
    write(host, FORMER_FILES, _merged(read(host, FORMER_FILES, list), database.files(host)))


class Record:
    """Needs the replica on HOME. Only save() and finish() write the record."""

    def __init__(self, host: Host) -> None:
        self._host, self._began, self._unpacked = host, time.time(), database.unpack_times(host)
        self.versions: Dict[str, str] = read(host, VERSIONS, str)
        self._files: Files = read(host, FILES, list)
        self.is_interrupted = self.versions.get(CORE) == INSTALLING
        release = history.configured(host)
        if CORE in release and self.versions.get(CORE) not in (None, INSTALLING, release[CORE]):
            self.versions = {}  # The installer was run by hand, or 0.4.0 believed its exit code.
        elif not self.versions:
            self.versions, self._files = read(host, FORMER_VERSIONS, str), {}
        if not self.versions or not self._files:
            self._examine(release)

    def _has_files(self, name: str, packaged: Set[str]) -> bool:
        """A file that is newer than its package, or a fix, was changed on purpose."""
        different = list(filter(program_files.is_program, database.different_files(self._host, name)))
        found = program_files.look(different)
        return all(path in found and (found[path][1] >= self._unpacked.get(name, 0) or
                                      program_files.is_fix(path, packaged - {path})) for path in different)

    def _examine(self, release: Dict[str, str]) -> None:
        """A version of the package database needs evidence: the installer's history, or the checksums."""
        own = _merged(read(self._host, FORMER_FILES, list), database.files(self._host))
        packaged = _paths(own, own)
        for name, version in zimbra.packages(self._host).items():
            if self.versions.get(name, version) == version:
                is_proved = release.get(name) == version or self._has_files(name, packaged)
                self.versions[name] = version if is_proved else OTHER
        if CORE in release and not self.is_interrupted:
            self.versions[CORE] = release[CORE]
        self._files = _merged(self._files, own)

    def require_same_release(self) -> None:
        if self.versions.get(CORE) != zimbra.packages(self._host).get(CORE):
            raise Refusal("the upgrade to another release of Zimbra has not reached both this node and the "
                          "replicated disk, or was interrupted. Give the command the directory of the "
                          "installer", "INSTALLER_NEEDED")

    def require_newer_than_undone(self, offered: Dict[str, str], wanted: List[str]) -> None:
        """offered: the versions that an update would install. wanted: the packages of --package."""
        undone = {name: version for name, version in read(self._host, UNDONE, str).items() if version}
        again = [name for name in undone if offered.get(name) == undone[name] != self.versions.get(name)]
        deciding = [name for name in undone if name.endswith("-patch")] or undone
        has_newer = any(offered.get(name) not in (None, undone[name], self.versions.get(name))
                        for name in deciding)
        if again and not has_newer and not set(again).intersection(wanted):
            name = max(again, key=lambda one: (one in deciding, one))
            raise Refusal(f"the update to {name} {undone[name]} was undone, and no newer patch was found. "
                          f"Add --package {name} to install it again", "UPDATE_UNDONE")

    def save(self, is_installing: bool = False, directory: str = HOME) -> None:
        versions = {**self.versions, CORE: INSTALLING} if is_installing else self.versions
        write(self._host, VERSIONS.replace(HOME, directory), versions)
        write(self._host, FILES.replace(HOME, directory), self._files)

    def roots(self) -> Set[str]:
        """The entries of HOME that the packages have."""
        return {path[len(HOME):].split("/")[1] for path in _paths(self._files, self._files)
                if program_files.is_program(path)}

    def expect(self, files: Files) -> None:
        self._files = _merged(self._files, files)

    def fingerprint(self) -> object:
        """Changes when a package or a program file does, even if the package manager was killed."""
        host = self._host
        return (zimbra.packages(host), database.unpack_times(host),
                program_files.look(_paths(self._files, self._files)))

    def left_out(self) -> List[str]:
        """The packages that this run has not unpacked, although the replica may lack their files."""
        unpacked = database.unpack_times(self._host)
        return sorted(name for name, version in zimbra.packages(self._host).items()
                      if version != self.versions.get(name) and
                      unpacked.get(name) == self._unpacked.get(name))

    def delete_obsolete(self) -> Tuple[Dict[str, str], Files]:
        """Returns what the replica has then. A package that only the peer has installed keeps its files."""
        host, left_out = self._host, self.left_out()
        own, former = database.files(host), read(host, FORMER_FILES, list)
        current = {name: version for name, version in zimbra.packages(host).items() if name not in left_out}
        if CORE not in current or CORE not in own:
            raise Failure(f"the package database lacks a complete {CORE}. Repair it, and repeat the command")
        kept = {name: paths for name, paths in self._files.items() if name not in current and
                (name in own or (name not in former and program_files.look(paths)))}
        changed = [name for name in self._files if self.versions.get(name, OTHER) != current.get(name)]
        files = _merged(own, kept)
        program_files.delete_obsolete(_paths(self._files, changed), _paths(files, files), self._began)
        return {**{name: self.versions.get(name, OTHER) for name in kept}, **current}, files

    def finish(self, failed: List[str]) -> None:
        """failed: the packages whose script has failed. The next update installs them again."""
        host = self._host
        self.versions, self._files = self.delete_obsolete()
        self.versions.update({name: OTHER for name in failed if name in self.versions})
        host.run("sync", "--file-system", HOME, timeout_s=SLOW_COMMAND_S)  # dpkg does not sync its renames.
        self.save()
        host.remove(FORMER_FILES)
        host.remove(FORMER_VERSIONS)

# SPDX-License-Identifier: GPL-2.0-or-later
"""One pass of the copy to the new disk. rsync does the work, but three of its habits do not suit Zimbra.

It skips a file whose size and mtime are equal. So the copies that cannot be trusted are removed first:
  - of a file whose ctime is later than the beginning of the previous pass. Postfix sets mtimes itself, and a
    write through mmap changes no time if the page is already dirty. Each pass therefore begins with a sync
  - after a reboot, those that were not synced: they may have the right size and mtime, and hold zeros

It reads holes, and LDAP's database has 80 GiB of them. So `cp` copies sparse files.

It looks at every old mail. So it gets a list of all directories but those that blobs.py knows to be
unchanged. The list also has the blobs in those that are hard links to a file that must be copied."""
import os
import re
import shutil
import time
from contextlib import contextmanager, suppress
from tempfile import NamedTemporaryFile
from typing import ContextManager, Dict, Iterator, List, Set

from base import agent
from base.console import Console
from base.estimate import Estimate
from base.host import LONG_S
from base.outcome import Failure
from base.units import MIB, format_duration, format_size
from node import disks, filesystems
from node.filesystems import STAGING
from verbs.setup.adopt import blobs
from verbs.setup.adopt.blobs import TIME_RESOLUTION_S
from verbs.setup.spec import Pair

# Zimbra has hard links and file capabilities. Times are compared in nanoseconds.
RSYNC = ["rsync", "-aHAXSx", "--numeric-ids", "--delete", "--modify-window=-1", "--exclude=/lost+found"]
FILES_VANISHED = 24  # exit code of rsync
TOLERATED_HOLES = 64 * MIB
LMDB_SUFFIX = ".mdb"  # written through mmap, so copied in each pass whatever its times and holes
UPTIME = "/run/zcsmgr-copy-began"  # time.monotonic() at spec.copy_began; a reboot resets both


class Scan:
    """What a pass has to do. Paths begin with "./", and those of directories end with a slash."""

    def __init__(self, source: str, known: blobs.Directories, before: Dict[str, int], since: float) -> None:
        """before: `compared` of the earlier passes."""
        self._source, self._known, self._before, self._since = source, known, before, since
        self._device, self._began = os.stat(source).st_dev, time.time()
        self.compared: Dict[str, int] = {}  # the inode of each directory
        self.skipped: blobs.Directories = {}
        self.settled: blobs.Directories = {}  # compared now, and perhaps skipped next time
        self.changed: List[str] = []
        self.sparse: List[str] = []
        self.linked: Set[int] = set()  # inodes of the files with several names that will be copied
        self.size = 0  # in bytes, of the files in the compared directories
        pending = ["./"]
        while pending:
            try:
                with suppress(FileNotFoundError, NotADirectoryError):
                    self._read(pending.pop(), pending)
            except OSError as error:
                raise Failure(f"{error.filename} cannot be read: {error.strerror}") from None

    def _read(self, path: str, pending: List[str]) -> None:
        if path in self._known and blobs.is_unchanged(self._source, path, self._known[path]):
            self.skipped[path] = self._known[path]
            return
        own = os.stat(f"{self._source}/{path}")
        if own.st_dev != self._device or path == "./lost+found/":
            return
        self.compared[path] = own.st_ino
        # The files in a directory that has taken the name of another keep their old ctimes.
        since = self._since - TIME_RESOLUTION_S if self._before.get(path, own.st_ino) == own.st_ino else 0
        entries = list(os.scandir(f"{self._source}/{path}"))
        for entry in entries:
            with suppress(FileNotFoundError):
                if entry.is_dir(follow_symlinks=False):
                    pending.append(f"{path}{entry.name}/")
                elif entry.is_file(follow_symlinks=False):
                    self._add_file(path + entry.name, entry.stat(), since)
        settled = blobs.describe(own, entries, self._began) if blobs.DIRECTORY.fullmatch(path) else None
        if settled:
            self.settled[path] = settled

    def _add_file(self, path: str, status: os.stat_result, since: float) -> None:
        allocated, is_changed = status.st_blocks * disks.SECTOR, status.st_ctime > since
        self.size += allocated // max(status.st_nlink, 1)
        if status.st_size - allocated > TOLERATED_HOLES or path.endswith(LMDB_SUFFIX):
            self.sparse.append(path)
        elif is_changed:
            self.changed.append(path)
        if self._known and status.st_nlink > 1 and (is_changed or not os.path.lexists(f"{STAGING}/{path}")):
            self.linked.add(status.st_ino)


def _remove_copies(paths: List[str]) -> None:
    for path in paths:
        copy = agent.encode(os.path.normpath(f"{STAGING}/{path}"))
        # An earlier pass may have copied a symbolic link where the source now has a directory.
        if os.path.realpath(os.path.dirname(copy)) == os.path.dirname(copy):
            try:
                with suppress(FileNotFoundError, NotADirectoryError, IsADirectoryError):
                    os.unlink(copy)
            except OSError as error:
                raise Failure(f"{STAGING}/{path} cannot be removed: {error.strerror}") from None


@contextmanager
def _rsync_command(source: str, excluded: List[str]) -> Iterator[List[str]]:
    # In a pattern, a backslash escapes only if there is a wildcard.
    patterns = [re.sub(r"[*?[\\]", r"\\\g<0>", path) if re.search(r"[*?[]", path) else path
                for path in excluded]
    with NamedTemporaryFile(prefix="zcsmgr-exclude.") as file:
        file.write(agent.encode("".join(f"{pattern[1:]}\0" for pattern in patterns)))
        file.flush()
        yield [*RSYNC, "--from0", f"--exclude-from={file.name}", f"{source}/", f"{STAGING}/"]


def _showing_progress(console: Console, size: int) -> ContextManager[None]:
    """By how the new disk fills up to `size`. rsync knows its total only when it has nearly finished."""
    first, estimate = shutil.disk_usage(STAGING).used, Estimate()

    def describe(elapsed_s: float) -> str:
        used = shutil.disk_usage(STAGING).used
        if first < used < size:
            return f"    copying: {format_size(size - used)} left{estimate.describe(size - used)}"
        return f"    comparing and copying ({format_duration(elapsed_s)})"
    return console.showing(describe)


class Copier:
    """The passes of one run of setup."""

    def __init__(self, pair: Pair) -> None:
        self._pair = pair
        self._known: blobs.Directories = {}
        self._compared: Dict[str, int] = {}
        self.needed_s = 0.0  # by the latest pass
        self.ended = float("-inf")  # of that pass, by time.monotonic()

    def _mount(self) -> None:
        spec, here = self._pair.spec, self._pair.here
        if not disks.mount_at(here, STAGING):
            # Stored first: if this run is interrupted after the mount, the next one must still clean up.
            spec.copy_is_suspect = True
        spec.copy_synced = min(spec.copy_synced, time.time())  # The clock may have been set back.
        self._pair.save_spec()
        filesystems.mount_staging(here, spec.nodes[0].disk, spec.uuid)
        if spec.copy_is_suspect:
            since = max(spec.copy_synced - TIME_RESOLUTION_S, 0)
            here.run("find", STAGING, "-xdev", "-type", "f", "-newerct", f"@{since:.3f}", "-delete",
                     timeout_s=LONG_S)
            spec.copy_is_suspect = False
            self._pair.save_spec()

    def _previous_began(self) -> float:
        """No later change has an earlier ctime, even if the clock has been set back since."""
        spec, ago_s = self._pair.spec, time.monotonic() - float(self._pair.here.text(UPTIME) or 0)
        return min(spec.copy_began, time.time() - ago_s) if spec.copy_began else spec.began

    def _run(self, argv: List[str], paths: List[str], may_vanish: bool) -> None:
        result = self._pair.here.attempt(*argv, stdin="\0".join(paths), timeout_s=LONG_S)
        has_vanished = result.code == FILES_VANISHED or all(
            line.endswith("No such file or directory") for line in result.errors.splitlines() or [""])
        if result.code != 0 and not (may_vanish and has_vanished):
            raise Failure(f"the copy to the new disk has failed: {result.message}")

    def _copy(self, source: str, may_vanish: bool) -> None:
        here, console = self._pair.here, self._pair.changes.console
        with console.busy("    looking for changed files"):
            self._mount()
            here.run("sync", "--file-system", source, timeout_s=LONG_S)
            scan = Scan(source, self._known, self._compared, self._previous_began())
            links = blobs.find_links(source, scan.skipped, scan.linked)
            _remove_copies(scan.changed + scan.sparse + links)
        with _showing_progress(console, scan.size), _rsync_command(source, scan.sparse) as rsync:
            if scan.skipped:  # With a list, rsync compares the entries of each directory, and no deeper.
                rsync += ["--files-from=-", *(["--ignore-missing-args"] if may_vanish else [])]
            self._run(rsync, [*scan.compared, *links] if scan.skipped else [], may_vanish)
            self._run(["env", f"--chdir={source}", "xargs", "-0r", "cp", "-a", "--parents", "--sparse=always",
                       "-t", STAGING, "--"], scan.sparse, may_vanish)
            here.run("sync", "--file-system", STAGING, timeout_s=LONG_S)  # umount reports no write errors
            self._compared.update(scan.compared)
            self._known = {**scan.skipped, **scan.settled}
            blobs.confirm_copies(source, self._known,
                                 {*scan.settled, *(f"{os.path.dirname(link)}/" for link in links)})

    def while_serving(self, source: str) -> None:
        """Does the same work as the last pass, so that its duration is an estimate for that."""
        spec, here = self._pair.spec, self._pair.here
        began, uptime_s = time.time(), time.monotonic()
        self._copy(source, may_vanish=True)
        spec.copy_began, spec.copy_synced = began, time.time()
        self._pair.save_spec()
        here.write(UPTIME, str(uptime_s))
        # An unmount takes seconds for each million of cached inodes. It drops them now, while mail is served.
        filesystems.unmount(here, STAGING)
        filesystems.mount_staging(here, spec.nodes[0].disk, spec.uuid)
        self.ended = time.monotonic()
        self.needed_s = self.ended - uptime_s

    def last(self, source: str) -> None:
        """Nothing writes to the source. A file that vanishes would disprove that, and is an error."""
        self._copy(source, may_vanish=False)

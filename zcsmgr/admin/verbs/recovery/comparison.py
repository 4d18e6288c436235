# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the files that only the discarded replica has, or has in another version.

Both replicas were one disk until the split. So a file with the same size, mtime and ctime on both, to the
nanosecond, was last changed before the split, and the newest such ctime is a time that precedes the split.
Only data that was in flight then can differ under equal times, so recent files are also read.

Old mail costs almost nothing, because a mail never changes under its name. A mail directory with equal times
is not opened. In another one, the names are compared, and only the newest files are examined: both sides may
have used the same new names, but everything older than a shared file precedes the split."""
import heapq
import os
import stat
from itertools import filterfalse
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from base.units import KIB, MIB
from verbs.recovery import places
from verbs.recovery.batches import batches

IN_FLIGHT_NS = 600 * 10**9  # how long data may take to reach the disk, or a mail to be received
DIRECTORY_BATCH, FILE_BATCH = 500, 5000
FIRST_PROBE = 4  # files of a mail directory that are examined at first
READ_BYTES = 64 * MIB  # A larger file is saved without being read; also the size of a batch.
DIRECTORY_BYTES = 4 * KIB

# Calls an operation of worker.py on the discarded and on the kept side, each with a list of paths.
Ask = Callable[[str, List[str], List[str]], Tuple[Any, Any]]


class Stamp(NamedTuple):
    kind: int  # stat.S_IFREG, S_IFDIR or S_IFLNK
    size: int
    mtime_ns: int
    ctime_ns: int
    allocated: int  # bytes, divided among the file's links

    def has_data_of(self, other: "Stamp") -> bool:
        """As far as size and mtime tell."""
        return (self.kind, self.size, self.mtime_ns) == (other.kind, other.size, other.mtime_ns)

    def is_shared_with(self, other: "Stamp") -> bool:
        return self.has_data_of(other) and self.ctime_ns == other.ctime_ns


class Directory(NamedTuple):
    path: str
    kept: Optional[Stamp]  # None if the kept replica has no such directory


def _stamp(values: Optional[List[int]]) -> Optional[Stamp]:
    return Stamp(*values) if values else None


class Comparison:
    def __init__(self, ask: Ask, now_ns: int, report: Callable[["Comparison"], None]) -> None:
        """report: is called after each batch."""
        self.different: Dict[str, Stamp] = {}  # by path
        self.stored: Set[str] = set()  # those in mail directories
        self.examined = self.allocated = 0  # files and directories; bytes of the different files
        self.shared_ns = 0  # a time before the split; 0: none is known
        self.written_ns = self.kept_written_ns = 0  # the last changes that were seen
        self.shared_mailboxes: Dict[str, int] = {}  # by volume: the highest id that precedes the split
        self._ask, self._now_ns, self._report = ask, now_ns, report
        self._plain: List[Directory] = []
        self._changed_mail: List[Directory] = []
        self._shared_mail: List[Directory] = []
        self._kept_mtimes: Dict[str, int] = {}  # of mail directories
        self._kept_mails: Set[Tuple[str, ...]] = set()  # see _lasting_name()
        self._newest_shared: Dict[str, Tuple[Tuple[int, ...], int]] = {}  # by mail directory: rank and mtime
        self._reused_names: Set[str] = set()  # paths under which each side has a mail of its own
        self._recent: List[Tuple[int, str, Stamp]] = []  # a heap of shared files by ctime
        self._doubtful: List[Tuple[str, Stamp]] = []

    def run(self, roots: List[str]) -> None:
        self._plain = [Directory(root, Stamp(stat.S_IFDIR, 0, 0, 0, 0)) for root in roots]
        while self._plain or self._changed_mail or self._take_recent_mail():
            pending, compare = ((self._plain, self._compare_plain) if self._plain else
                                (self._changed_mail, self._compare_mail))
            batch = pending[-DIRECTORY_BATCH:]
            del pending[-DIRECTORY_BATCH:]
            compare(batch)
            self._report(self)
        self._compare_contents(self._doubtful + [(path, stamp) for _, path, stamp in self._recent
                                                 if self._is_recent(stamp)])
        if self._has_clock_gone_back():
            self.shared_ns = 0

    def precedes_split(self, path: str, margin_ns: int) -> bool:
        """Whether the kept replica had this different file, and has removed it since. That has changed the
        kept directory."""
        return (self.different[path].ctime_ns < self.shared_ns - margin_ns and
                self._kept_mtimes.get(os.path.dirname(path), self.shared_ns) >= self.shared_ns)

    def is_renamed(self, path: str) -> bool:
        """Whether the kept replica seems to have this mail too, with other flags or in another queue."""
        return _lasting_name(path, self.different[path].size) in self._kept_mails

    def _has_clock_gone_back(self) -> bool:
        """Whether Zimbra's numbers contradict the times. New mail would then look as if it had been
        deleted."""
        for path in filter(places.blob, self.stored):
            directory, name = os.path.split(path)
            rank, mtime_ns = self._newest_shared.get(directory, ((), 0))
            earliest_ns = (self.shared_ns if path in self._reused_names else
                           mtime_ns if places.age_rank(name) > rank else 0)
            if self.different[path].ctime_ns < earliest_ns:
                return True
        return False

    def _is_recent(self, stamp: Stamp) -> bool:
        return stamp.ctime_ns >= self.shared_ns - IN_FLIGHT_NS

    def _take_recent_mail(self) -> bool:
        """A blob that Zimbra copies from another volume has its name before it has its data."""
        self._changed_mail = [one for one in self._shared_mail if one.kept and self._is_recent(one.kept)]
        self._shared_mail = []
        return bool(self._changed_mail)

    def _add(self, path: str, stamp: Stamp) -> None:
        self.different[path] = stamp
        self.allocated += stamp.allocated

    def _note_times(self, ours: Stamp, kept: Optional[Stamp]) -> None:
        self.examined += 1
        self.written_ns = max(self.written_ns, ours.ctime_ns)
        if kept and ours.is_shared_with(kept) and ours.ctime_ns <= self._now_ns:
            self.shared_ns = max(self.shared_ns, ours.ctime_ns)

    def _add_directory(self, path: str, ours: Stamp, kept: Optional[Stamp], is_mail: bool) -> None:
        kept = kept if kept and kept.kind == stat.S_IFDIR else None
        self.allocated += 0 if kept else DIRECTORY_BYTES
        mailbox = places.MAILBOX_DIRECTORY.fullmatch(path)
        if mailbox and kept and is_same_mailbox(ours.mtime_ns, kept.mtime_ns):
            self.shared_mailboxes[mailbox[1]] = max(self.shared_mailboxes.get(mailbox[1], 0), int(mailbox[2]))
        if not is_mail:
            self._plain.append(Directory(path, kept))
        elif kept and ours.is_shared_with(kept):
            self._shared_mail.append(Directory(path, kept))
        else:
            self._changed_mail.append(Directory(path, kept))

    def _add_plain_file(self, path: str, ours: Stamp, kept: Optional[Stamp]) -> None:
        if not kept or not ours.has_data_of(kept):
            self._add(path, ours)
        elif not ours.is_shared_with(kept):  # after a chown, or from a program that sets the mtime
            self._doubtful.append((path, ours))
        elif self._is_recent(ours):
            heapq.heappush(self._recent, (ours.ctime_ns, path, ours))
            while not self._is_recent(self._recent[0][2]):
                heapq.heappop(self._recent)

    def _list(self, operation: str, batch: List[Directory]) -> Iterator[Tuple[Directory, Any, Any]]:
        ours, kept = self._ask(operation, [one.path for one in batch],
                               [one.path for one in batch if one.kept])
        answers = iter(kept)
        return ((one, listing, next(answers) if one.kept else {}) for one, listing in zip(batch, ours))

    def _compare_plain(self, batch: List[Directory]) -> None:
        for directory, ours, theirs in self._list("list_stamps", batch):
            for name, values in theirs.items():
                path, stamp = f"{directory.path}/{name}", Stamp(*values)
                self.kept_written_ns = max(self.kept_written_ns, stamp.ctime_ns)
                if places.queued(path):
                    self._kept_mails.add(_lasting_name(path, stamp.size))
            for name, values in ours.items():
                path, stamp, kept = f"{directory.path}/{name}", Stamp(*values), _stamp(theirs.get(name))
                self._note_times(stamp, kept)
                if stamp.kind == stat.S_IFDIR:
                    self._add_directory(path, stamp, kept, places.is_mail_directory(path, ours))
                else:
                    self._add_plain_file(path, stamp, kept)

    def _compare_mail(self, batch: List[Directory]) -> None:
        only_ours: List[str] = []
        common: Dict[str, Set[str]] = {}  # by directory
        for directory, ours, theirs in self._list("list_names", batch):
            ours, theirs = set(ours), set(theirs)
            only_ours += (f"{directory.path}/{name}" for name in ours - theirs)
            common[directory.path] = ours & theirs
            if directory.kept:
                self._kept_mtimes[directory.path] = directory.kept.mtime_ns
            if not places.BLOB_DIRECTORY.fullmatch(directory.path):
                self._kept_mails.update(_lasting_name(f"{directory.path}/{name}") for name in theirs - ours)
        for paths in batches(only_ours, FILE_BATCH):
            for path, values in zip(paths, self._ask("stamps", paths, [])[0]):
                self._add_mail_entry(path, _stamp(values), None)
        self._probe(common)

    def _probe(self, common: Dict[str, Set[str]]) -> None:
        """Examines the names that both sides have, in each directory from the newest to a shared mail. Names
        that show no age are always examined."""
        count = FIRST_PROBE
        undated: List[str] = []
        dated: Dict[str, List[str]] = {}  # by directory, the newest last
        for directory, names in common.items():
            ranks = dict(zip(names, map(places.age_rank, names)))
            undated += (f"{directory}/{name}" for name in filterfalse(ranks.get, names))
            dated[directory] = sorted(filter(ranks.get, names), key=ranks.__getitem__)
        self._examine(undated)
        while dated:
            newest = [f"{directory}/{name}" for directory, names in dated.items() for name in names[-count:]]
            ended = self._examine(newest)
            dated = {directory: names[:-count] for directory, names in dated.items()
                     if directory not in ended and len(names) > count}
            count *= 2

    def _examine(self, common: List[str]) -> Set[str]:
        """Returns the directories in which a mail is shared."""
        return {os.path.dirname(path) for paths in batches(common, FILE_BATCH)
                for path, ours, kept in zip(paths, *self._ask("stamps", paths, paths))
                if self._add_mail_entry(path, _stamp(ours), _stamp(kept))}

    def _add_mail_entry(self, path: str, ours: Optional[Stamp], kept: Optional[Stamp]) -> bool:
        """Returns whether it is a shared mail. A new link changes a mail's ctime, but not its data."""
        if not ours:
            return False
        self._note_times(ours, kept)
        if ours.kind == stat.S_IFDIR:
            self._add_directory(path, ours, kept, is_mail=False)
            return False
        if not kept or not ours.has_data_of(kept):
            self._add(path, ours)
            self.stored.add(path)
            self._reused_names.update([path] if kept else [])
        if not kept or not ours.is_shared_with(kept):
            return False
        directory, name = os.path.split(path)
        self._newest_shared[directory] = max(self._newest_shared.get(directory, ((), 0)),
                                             (places.age_rank(name), ours.mtime_ns))
        return True

    def _compare_contents(self, files: List[Tuple[str, Stamp]]) -> None:
        for path, stamp in files:
            if stamp.size > READ_BYTES:
                self._add(path, stamp)
        readable = (file for file in files if file[1].size <= READ_BYTES)
        for batch in batches(readable, FILE_BATCH, READ_BYTES, lambda file: file[1].size):
            group = dict(batch)
            for path, ours, kept in zip(group, *self._ask("digests", list(group), list(group))):
                if ours != kept:
                    self._add(path, group[path])
            self._report(self)


def _lasting_name(path: str, size: int = 0) -> Tuple[str, ...]:
    """What stays when a server renames a file of a Maildir or of Postfix's queue."""
    (directory, name), queued = os.path.split(path), places.queued(path)
    if queued:
        return queued.spool, name, str(size)
    return os.path.dirname(directory), places.maildir_name(name)


def is_same_mailbox(mtime_ns: int, other_mtime_ns: int) -> bool:
    """Whether two of Zimbra's directories for one mailbox id prove that the id means the same account. Such
    a directory gets its only entry when it is created, so its mtime identifies that event. Whole seconds do
    not suffice."""
    return mtime_ns == other_mtime_ns and mtime_ns % 10**9 != 0

# SPDX-License-Identifier: GPL-2.0-or-later
"""What the discarded replica has and the kept one lacks, for the administrator and for the saved tree."""
import time
from typing import Any, Dict, Iterable, List, NamedTuple, Optional

from base.console import Console
from base.units import format_size
from verbs.recovery import header
from verbs.recovery.batches import batches
from verbs.recovery.channel import Worker
from verbs.recovery.comparison import IN_FLIGHT_NS, Comparison
from verbs.recovery.worker import OTHER, QUEUED, UNREADABLE

SHOWN, REPORTED = 20, 200  # mails on the screen, and in JSON
DESCRIBED_BATCH = 1000
COLUMNS = ("date", "from", "to", "subject")


class File(NamedTuple):
    path: str
    kind: str
    summary: Dict[str, str]
    is_removed: bool  # The kept replica had it, and has removed it since.
    is_renamed: bool

    @property
    def is_lacking(self) -> bool:
        return self.kind != OTHER and not self.is_removed and not self.is_renamed


def count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def show_mail(console: Console, summary: Dict[str, str], path: str) -> None:
    if any(summary.values()):
        console.line(f"  {summary['date']}  {summary['from']}")
        console.line(f"    to {summary['to'] or 'unknown recipients'}")
        console.heading(f"    {summary['subject']}")
    else:
        console.line("  (unreadable)")
    console.line(f"    {header.clean(path)}")


def _local_time(time_ns: int) -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S", time.localtime(time_ns // 10**9))


def _seconds(time_ns: int) -> Optional[int]:
    return time_ns // 10**9 or None


class Losses:
    def __init__(self, console: Console, comparison: Comparison, discarded: Worker,
                 clock_gap_ns: int) -> None:
        """clock_gap_ns: between the two nodes. The times of files are that uncertain."""
        self.comparison, self._console = comparison, console
        self._shared_ns = max(comparison.shared_ns - clock_gap_ns, 0)
        self._files: List[File] = []  # the newest first
        paths = sorted(comparison.different, key=lambda path: comparison.different[path].ctime_ns,
                       reverse=True)
        for batch in batches(paths, DESCRIBED_BATCH):
            described = discarded.call("describe", [[path, path in comparison.stored] for path in batch])
            for path, (kind, summary, arrival) in zip(batch, described):
                # Each attempt at a delivery changes a queue file's ctime.
                is_removed = (comparison.precedes_split(path, clock_gap_ns) or
                              0 < arrival * 10**9 < self._shared_ns - IN_FLIGHT_NS)
                self._files.append(File(path, kind, summary, is_removed, comparison.is_renamed(path)))
            console.progress(f"    reading the headers: {len(self._files)} of {len(paths)} files")
        self._mails = [one for one in self._files if one.is_lacking]
        self._older = [one for one in self._files if one.kind != OTHER and not one.is_lacking]
        self._others = len(self._files) - len(self._mails) - len(self._older)

    def _count(self, kind: str) -> int:
        return sum(one.kind == kind for one in self._mails)

    def as_json(self) -> Dict[str, Any]:
        return {"since": _seconds(self._shared_ns), "written": _seconds(self.comparison.written_ns),
                "mails": len(self._mails), "queued": self._count(QUEUED),
                "others": self._others + len(self._older), "all": True, "remark": None, "file": None,
                "list": [{**dict.fromkeys(COLUMNS, ""), **one.summary, "path": header.clean(one.path)}
                         for one in self._mails[:REPORTED]]}

    def newer_files(self) -> List[str]:
        """Those that may have changed since the split."""
        return [path for path, stamp in self.comparison.different.items() if stamp.ctime_ns > self._shared_ns]

    def sizes(self, paths: Iterable[str]) -> Dict[str, int]:
        return {path: self.comparison.different[path].size for path in paths}

    def listing(self) -> str:
        return "".join("\t".join([one.kind if one.is_lacking or one.kind == OTHER else "older mail",
                                  *(one.summary.get(name, "") for name in COLUMNS), header.clean(one.path)])
                       + "\n" for one in self._files)

    def contents(self) -> Dict[str, Any]:
        """For tree.json."""
        return {"shared_ns": self._shared_ns, "mailboxes": self.comparison.shared_mailboxes,
                "mails": {one.path: one.is_removed for one in self._mails + self._older}}

    def show(self) -> None:
        console = self._console
        for one in self._mails[:SHOWN]:
            show_mail(console, one.summary, one.path)
        if len(self._mails) > SHOWN:
            console.line(f"  ... and {len(self._mails) - SHOWN} more")
        kinds = [f"{self._count(kind)} {kind}" for kind in (QUEUED, UNREADABLE) if self._count(kind)]
        text = (f"{count(len(self._mails), 'mail')}{' (' + ', '.join(kinds) + ')' if kinds else ''} in "
                f"Zimbra's store, Maildirs, Postfix's queue or single files, and "
                f"{count(self._others, 'other file')}")
        if self._older:
            text += (f". Also {count(len(self._older), 'mail')} from before the split, in files that either "
                     "side has deleted or renamed since")
        console.line()
        console.paragraph(f"{text}. In all {format_size(self.comparison.allocated)}.")
        if self._shared_ns:
            console.line(f"The replicas were still equal at {_local_time(self._shared_ns)}.")
        else:
            console.line("The replicas share no unchanged file, so the time of the split is unknown.")

    def show_last_writes(self, kept_node: str, is_in_use: bool) -> None:
        """After a rollback, only the replicas themselves show which is newer."""
        written, kept_written = self.comparison.written_ns, self.comparison.kept_written_ns
        if written:
            self._console.line(f"The replica to be discarded was last written at {_local_time(written)}.")
        if is_in_use:
            self._console.line(f"The replica to be kept is in use on {kept_node}.")
        elif kept_written:
            self._console.line(f"The replica to be kept was last written at {_local_time(kept_written)}.")
            if written > kept_written:
                self._console.heading("You are about to discard the replica that was written later.")

# SPDX-License-Identifier: GPL-2.0-or-later
"""Lists what was written below a directory since a given time.

Prints a line of JSON for each of the newest mails ({"date", "from", "subject", "path"}), then the totals:
{"since": SECONDS | null, "mails", "others", "all": whether every file was examined, "remark": TEXT | null,
"file": PATH | null, "written": SECONDS | null}. That file has the full list, including unreadable files,
which count neither as mails nor as others. "written" is the last change of any file, also before the given
time.

A mail in Zimbra's store or in a Maildir is written once, so it is no newer than its directory. Those
directories are read last, the newest first, and only as long as they can add to the list. Everything else,
such as a mail queue, is always read."""
import heapq
import json
import os
import re
import sys
import time
from contextlib import suppress
from typing import Dict, Iterator, List, Optional, Tuple

from header import HEADER_BYTES, clean, parse, text_of

KEPT = 20000  # only the newest files are read
DEPTH = 64  # of nested directories
REPORTED = 200  # mails that get a line of JSON; drbd_examine.c has room for them
LINE_BYTES = 511  # less than DRIVER_LINE
FROM_BYTES, PATH_BYTES, REMARK_BYTES = 79, 159, 299
BLOB_DIRECTORY = re.compile(rb".*/\d+/\d+/msg/\d+", re.S)  # VOLUME/GROUP/MAILBOX/msg/GROUP
WRITING_S = 600  # Zimbra may still write to a blob so long after it has created the file.


def _send(line: Dict[str, object]) -> None:
    """If escapes make the line too long, its texts are left out. Truncated JSON would be unreadable."""
    shortened = {key: "..." for key in ("subject", "from", "remark") if key in line}
    for form in (line, {**line, **shortened}):
        data = json.dumps(form, ensure_ascii=False, separators=(",", ":")).encode("utf-8", "replace")
        if len(data) <= LINE_BYTES:
            sys.stdout.buffer.write(data + b"\n")
            return


def _save(path: str, rows: Iterator[str]) -> Optional[str]:
    with suppress(OSError):
        os.unlink(path)
    try:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as file:
            file.writelines(rows)
    except OSError:
        return None
    return path


def _is_mail_directory(entry: "os.DirEntry[bytes]") -> bool:
    """Neither kind has subdirectories. More than two links disprove that; btrfs always counts one."""
    is_maildir = entry.name in (b"cur", b"new") and all(
        os.path.isdir(os.path.join(entry.path, b"..", name)) for name in (b"cur", b"new", b"tmp"))
    return bool(is_maildir or BLOB_DIRECTORY.fullmatch(entry.path)) and entry.stat().st_nlink <= 2


class Listing:
    def __init__(self, root: str, since_s: int, remark: str) -> None:
        self._root, self._since_s, self._remark = os.fsencode(root), since_s, remark
        self._newest: List[Tuple[int, bytes]] = []  # a heap of (ctime in ns, path)
        self._mail_directories: List[Tuple[int, bytes]] = []  # (ctime in ns, path)
        self._found = self._mails = self._others = self._written_ns = 0
        self._searched_all, self._knows_last_write = True, False

    def search(self, until_s: float) -> None:
        try:
            self._walk(self._root, 0, until_s)
            self._knows_last_write = self._searched_all
            self._read_mail_directories(until_s)
        except MemoryError:
            self._searched_all = False
            self._remark = ("this list is incomplete because that node ran out of memory; free some memory "
                            "and try again")

    def _walk(self, directory: bytes, depth: int, until_s: float, may_postpone: bool = True) -> None:
        with os.scandir(directory) as entries:
            for entry in entries:
                if depth > DEPTH or time.monotonic() >= until_s:
                    self._searched_all = False
                    return
                try:
                    if entry.is_file(follow_symlinks=False):
                        self._add(entry.stat().st_ctime_ns, entry.path)
                    elif entry.is_dir(follow_symlinks=False):
                        if may_postpone and _is_mail_directory(entry):
                            self._mail_directories.append((entry.stat().st_ctime_ns, entry.path))
                            self._written_ns = max(self._written_ns, entry.stat().st_ctime_ns)
                        else:
                            self._walk(entry.path, depth + 1, until_s, may_postpone)
                except OSError:  # The entry may be a mail.
                    self._searched_all = False

    def _read_mail_directories(self, until_s: float) -> None:
        for time_ns, path in sorted(self._mail_directories, reverse=True):
            latest_ns = time_ns + WRITING_S * 10**9
            if latest_ns < self._since_s * 10**9 or (self._found > KEPT and latest_ns < self._newest[0][0]):
                return
            try:
                self._walk(path, 0, until_s, may_postpone=False)
            except OSError:
                self._searched_all = False
            if time.monotonic() >= until_s:
                self._searched_all = False
                return

    def _add(self, time_ns: int, path: bytes) -> None:
        self._written_ns = max(self._written_ns, time_ns)
        if time_ns < self._since_s * 10**9:
            return
        self._found += 1
        heapq.heappush(self._newest, (time_ns, path))
        if len(self._newest) > KEPT:
            heapq.heappop(self._newest)

    def _examine(self, path: bytes) -> str:
        """Counts and reports a file. Returns its row of the full list."""
        shown = clean(text_of(path[len(self._root):]))
        try:
            with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW), "rb") as file:
                fields = parse(file.read(HEADER_BYTES))
        except (OSError, MemoryError):
            return f"unreadable\t\t\t\t{shown}\n"
        if not fields:
            self._others += 1
            return f"other\t\t\t\t{shown}\n"
        date, sender, subject = fields
        self._mails += 1
        if self._mails <= REPORTED:
            _send({"date": date, "from": clean(sender, FROM_BYTES), "subject": subject,
                   "path": clean(shown, PATH_BYTES)})
        return f"mail\t{date}\t{sender}\t{subject}\t{shown}\n"

    def report(self, list_file: str, until_s: float) -> None:
        self._newest.sort(reverse=True)
        rows = (self._examine(path) for _, path in self._newest if time.monotonic() < until_s)
        saved = _save(list_file, rows)
        for _ in rows:  # Files that could not be listed there are still counted and reported.
            pass
        _send({"since": self._since_s or None, "mails": self._mails, "others": self._others,
               "all": self._searched_all and self._mails + self._others == self._found,
               "remark": clean(self._remark, REMARK_BYTES) or None, "file": saved,
               "written": (self._knows_last_write and self._written_ns // 10**9) or None})

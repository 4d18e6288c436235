# SPDX-License-Identifier: GPL-2.0-or-later
"""Decides for each saved mail whether it is delivered, is already there, or stays a file; and delivers."""
import os
import tempfile
from contextlib import suppress
from typing import Callable, Dict, Iterable, Iterator, List, NamedTuple, Optional, Set, Tuple

from base.console import Console
from verbs.recovery import delivery, header, mail_file, places
from verbs.recovery.comparison import IN_FLIGHT_NS
from verbs.recovery.delivery import ByOwner, Copies, Saved, StaysAFile, Store
from verbs.recovery.losses import count
from verbs.recovery.mail_file import Mail
from verbs.recovery.to_queue import Queue

IN_FLIGHT_S = IN_FLIGHT_NS // 10**9
SHOWN_OWNERS = 20


class Left(NamedTuple):
    """A mail that stays a file."""
    path: str  # for the administrator
    reason: str
    mail: Mail
    has_failed: bool  # Its owner is known, so a repetition may deliver it.


class Tally:
    def __init__(self) -> None:
        self.delivered = self.requeued = self.present = self.deleted = 0
        self.left: List[Left] = []


class Source(NamedTuple):
    root: str  # stands for /
    shown: str  # the same, for the administrator
    since_s: Optional[int]  # The service may have received the same mails since then, by another way.
    record: Callable[[Iterable[str]], None]  # remembers paths that need no delivery any more


class Redelivery:
    def __init__(self, console: Console, tally: Tally, source: Source, store: Store,
                 queue: Optional[Queue]) -> None:
        self._console, self._tally, self._source = console, tally, source
        self._store, self._queue = store, queue
        self._stored: ByOwner = {}
        self._queued: List[Saved] = []
        self._to_queue: List[Tuple[Saved, List[str]]] = []  # with the recipients who lack the mail
        self._present: List[str] = []
        self._recorded: Set[str] = set()
        self._salvaged: Optional["tempfile.TemporaryDirectory[str]"] = None  # is removed with this object

    def _leave(self, path: str, reason: str, mail: Mail, has_failed: bool = False) -> None:
        self._tally.left.append(Left(header.clean(self._source.shown + path), reason, mail, has_failed))

    def _leave_damaged(self, path: str) -> None:
        mail, whose = mail_file.UNKNOWN, ""
        with suppress(*mail_file.UNREADABLE):
            mail = mail_file.read(self._source.root + path)
        with suppress(StaysAFile, OSError):
            whose = f", and was for {self._store.describe(self._store.owner(path, self._source.root + path))}"
        self._leave(path, f"the file is damaged or cannot be read{whose}", mail)

    def _load(self, paths: List[str]) -> Iterator[Saved]:
        damaged = set()
        for number, path in enumerate(paths):
            self._console.progress(f"    reading the mail: {number} of {len(paths)}")
            try:
                yield delivery.load(self._source.root, path)
            except mail_file.UNREADABLE:
                damaged.add(path)
        for path, data in self._store.salvage(self._source.root, list(damaged)) if damaged else ():
            self._salvaged = self._salvaged or tempfile.TemporaryDirectory(prefix="zcsmgr-salvaged-")
            os.makedirs(os.path.dirname(self._salvaged.name + path), exist_ok=True)
            with open(self._salvaged.name + path, "wb") as file:
                file.write(data)
            damaged.remove(path)
            yield delivery.load(self._salvaged.name, path)
        for path in sorted(damaged):
            self._leave_damaged(path)

    def _classify(self, saved: Saved) -> None:
        path, mail = saved.path, saved.mail
        try:
            if mail.envelope and self._queue and self._queue.owns(path):
                self._queued.append(saved)
            elif mail.envelope:
                raise StaysAFile("it is from a queue that is not this service's")
            elif header.is_of_mail(mail.fields):
                self._stored.setdefault(self._store.owner(path, saved.source), []).append(saved)
            elif not places.blob(path):  # Zimbra's other blobs are documents, appointments and contacts.
                raise StaysAFile("it does not begin like a mail, and may be encrypted or compressed")
        except StaysAFile as reason:
            self._leave(path, str(reason), mail)

    def _plan_stored(self, waiting: Copies) -> Copies:
        """Returns the recipients who will have a mail afterwards."""
        present, served = self._store.find(self._stored, self._source.since_s), set()
        lacking: ByOwner = {}
        for owner, saved in ((owner, one) for owner, mails in self._stored.items() for one in mails):
            copies = {(address, saved.identity) for address in self._store.addresses(owner, saved)}
            if (owner, saved.identity) in present:
                self._present.append(saved.path)
            elif copies & waiting:  # not recorded: if Postfix gives up, a repetition delivers the mail
                self._tally.present += 1
            else:
                lacking.setdefault(owner, []).append(saved)
                present.add((owner, saved.identity))
            served |= copies
        self._stored = lacking
        return served

    def _plan_queued(self, served: Copies) -> None:
        unrecorded = [saved for saved in self._queued if saved.path not in self._recorded]
        arrivals = [saved.mail.envelope.arrival for saved in unrecorded if saved.mail.envelope]
        if arrivals:
            since_s = max(min(arrivals) - IN_FLIGHT_S, 0)
            served |= self._store.find_delivered(unrecorded, min(since_s, self._source.since_s or 0))
        for saved in unrecorded:
            lacking = [one for one in saved.mail.recipients if (one, saved.identity) not in served]
            served.update((address, saved.identity) for address in lacking)
            if lacking:
                self._to_queue.append((saved, lacking))
            else:
                self._present.append(saved.path)

    def plan(self, paths: List[str], recorded: Set[str]) -> None:
        """recorded: the paths that an earlier run has recorded. The queue is read before the mailboxes,
        because mail moves in that direction meanwhile."""
        self._recorded = recorded
        self._tally.present += len(recorded.intersection(paths))
        paths = [path for path in paths if path not in recorded or places.queued(path)]  # may be on hold
        for saved in self._load(paths):
            self._classify(saved)
        mails = [*self._queued, *(one for owned in self._stored.values() for one in owned)]
        with self._console.busy("    looking for these mails in the mailboxes and the queue"):
            waiting = self._queue.find(mails) if self._queue and mails else set()
            self._plan_queued(waiting | self._plan_stored(waiting))
        self._tally.present += len(self._present)

    @property
    def planned(self) -> Dict[str, int]:
        return {"delivered": sum(map(len, self._stored.values())), "requeued": len(self._to_queue)}

    def show(self) -> None:
        owners = sorted(self._stored, key=lambda owner: -len(self._stored[owner]))
        for owner in owners[:SHOWN_OWNERS]:
            self._console.line(f"  {count(len(self._stored[owner]), 'mail')} to "
                               f"{header.clean(self._store.describe(owner))}")
        if owners[SHOWN_OWNERS:]:
            rest = sum(len(self._stored[owner]) for owner in owners[SHOWN_OWNERS:])
            self._console.line(f"  {count(rest, 'mail')} to {len(owners) - SHOWN_OWNERS} more users")
        if owners and self._store.folder:
            self._console.line(f'  (each into the folder "{self._store.folder}")')
        if self._to_queue:
            self._console.line(f"  {count(len(self._to_queue), 'mail')} into Postfix's queue")

    def _deliver(self) -> None:
        total, done = self.planned["delivered"], 0
        self._console.progress(f"    delivering {count(total, 'mail')}")
        for mails, problem in self._store.deliver(self._stored):
            if problem:
                for saved in mails:
                    self._leave(saved.path, problem, saved.mail, has_failed=True)
            elif mails:
                self._source.record(saved.path for saved in mails)
                self._tally.delivered += len(mails)
            done += len(mails)
            self._console.progress(f"    delivering: {done} of {total} mails")

    def _requeue(self, queue: Queue) -> None:
        """A mail is recorded only when it is on hold, and is released only when it is recorded. So an
        interruption neither loses it, nor sends it twice."""
        for saved, addresses in self._to_queue:
            queue.put_on_hold(saved, addresses)
            self._tally.requeued += 1
            self._console.progress(f"    requeueing: {self._tally.requeued} of {len(self._to_queue)} mails")
        self._source.record(saved.path for saved, _ in self._to_queue)
        queue.release(self._queued)

    def apply(self) -> None:
        if self._stored:
            self._deliver()
        self._source.record(self._present)
        if self._queue and self._queued:
            self._requeue(self._queue)

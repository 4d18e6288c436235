# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts queued mail back into Postfix's queue.

The file goes into the hold queue as it is, and postsuper releases it. So Postfix continues where it was: it
neither expands aliases again, nor forgets who has the mail. Held mail stays on hold."""
import os
import random
import shutil
from contextlib import suppress
from typing import Dict, Iterator, List, Optional, Set

from base import agent
from base.changes import SLOW_COMMAND_S
from base.host import Host
from verbs.recovery import mail_file, places, queue_file
from verbs.recovery.delivery import Copies, Saved, acting_as, headings
from verbs.recovery.mail_file import Identity

QUEUES = ("maildrop", "incoming", "deferred", "active", "hold")
SCANS = 2  # Postfix moves files from one queue to another meanwhile.
# A queue id is five hexadecimal digits of microseconds, and the file's inode number. No microsecond begins
# so, which identifies a file that an interrupted run has left on hold.
OUR_PREFIX = "FF"


class Queue:
    def __init__(self, host: Host, spool: str, programs: str) -> None:
        """programs: the directory of postsuper and postqueue."""
        self._host, self._spool, self._programs = host, spool, programs
        self._unreleased: Dict[Identity, List[str]] = {}  # ids

    def owns(self, path: str) -> bool:
        """The queue may be mounted at a second place."""
        found = places.queued(path)
        return bool(found and os.path.isdir(found.spool) and os.path.samefile(found.spool, self._spool))

    def _files(self) -> Iterator[str]:
        seen: Set[str] = set()
        for queue in QUEUES * SCANS:
            for directory, _, names in os.walk(f"{self._spool}/{queue}"):
                for path in {f"{directory}/{name}" for name in names} - seen:
                    seen.add(path)
                    yield path

    def find(self, mails: List[Saved]) -> Copies:
        """Which recipients wait in the queue for one of the mails."""
        waiting: Copies = set()
        for path, mail, identity in mail_file.find(self._files(), headings(mails)):
            place, name = places.queued(path), os.path.basename(path)
            if mail.envelope and place:
                waiting.update((address, identity) for address in mail.recipients)
                if place.queue == "hold" and name.startswith(OUR_PREFIX):
                    self._unreleased.setdefault(identity, []).append(name)
        return waiting

    def put_on_hold(self, saved: Saved, addresses: List[str]) -> None:
        """For these recipients alone."""
        assert saved.mail.envelope
        hold = f"{self._spool}/hold"
        temporary, owner = f"{hold}/zcsmgr.tmp", os.stat(hold)
        with mail_file.open_regular(saved.source) as source, acting_as(owner.st_uid, owner.st_gid):
            agent.remove(temporary)
            with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
                shutil.copyfileobj(source, file)
                file.flush()
                for recipient in saved.mail.envelope.recipients:
                    if recipient.address not in addresses:
                        queue_file.mark_done(file.fileno(), recipient)
                os.fsync(file.fileno())
                name = f"{OUR_PREFIX}{random.getrandbits(12):03X}{os.fstat(file.fileno()).st_ino:X}"
                os.rename(temporary, f"{hold}/{name}")
                os.fchmod(file.fileno(), 0o700)
                os.fsync(file.fileno())
            agent.sync_directory(hold)
        self._unreleased.setdefault(saved.identity, []).append(name)

    def release(self, mails: List[Saved]) -> None:
        """Those that this run or an interrupted one has put on hold. A mail that a local program has
        submitted must still pass through Postfix's cleanup."""
        ids: Dict[str, List[str]] = {"-H": [], "-r": []}
        if self._unreleased:  # The hold queue may have subdirectories.
            self._host.run(f"{self._programs}/postsuper", "-s", "hold", timeout_s=SLOW_COMMAND_S)
        for saved in mails:
            place = places.queued(saved.path)
            if place and place.queue != "hold":
                ids["-r" if place.queue == "maildrop" else "-H"] += self._unreleased.pop(saved.identity, [])
        for option in filter(ids.get, ids):
            self._host.run(f"{self._programs}/postsuper", option, "-", "hold",
                           stdin="".join(f"{name}\n" for name in ids[option]), timeout_s=SLOW_COMMAND_S)
        for name in ids["-H"]:  # Otherwise the mail waits for the next scan of the deferred queue.
            if not self._host.succeeds(f"{self._programs}/postqueue", "-i", name):
                break


def of_service(host: Host, directories: List[str], zimbra_home: Optional[str]) -> Optional[Queue]:
    """Zimbra's Postfix, or the system's if its queue is on the replica."""
    if zimbra_home:
        spool, programs = f"{zimbra_home}/data/postfix/spool", f"{zimbra_home}/common/sbin"
    else:
        spool = host.attempt("postconf", "-h", "queue_directory").output.strip()
        programs = os.path.dirname(host.which("postsuper"))
    with suppress(OSError):
        if os.stat(f"{spool}/hold").st_dev in (os.stat(directory).st_dev for directory in directories):
            return Queue(host, spool, programs)
    return None

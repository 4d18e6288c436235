# SPDX-License-Identifier: GPL-2.0-or-later
"""Imports mail into Zimbra's mailboxes with zmmailbox. An owner is an account's id.

A blob's path has only the id of its mailbox. Zimbra gives out those ids in ascending order, so two diverged
replicas give the same ids to different accounts. An id is trusted only if it, or a higher one, provably
precedes the split; see comparison.is_same_mailbox().

The import of a tar file keeps a mail's bytes and takes its date, and runs no filter, forward or vacation
reply. Unlike addMessage, it does not process invitations. It reports no errors, so the database is asked
afterwards."""
import email.utils
import io
import os
import pwd
import re
import shutil
import tarfile
import time
from contextlib import suppress
from typing import Dict, Iterable, Iterator, List, NamedTuple, Optional, Set, Tuple

from base import agent
from base.changes import SLOW_COMMAND_S
from base.host import Host
from base.outcome import Failure, Refusal
from base.units import MIB
from node.cluster import Json
from verbs.recovery import mail_file, places, redo_log, tree
from verbs.recovery.batches import batches
from verbs.recovery.comparison import is_same_mailbox
from verbs.recovery.delivery import ByOwner, Copies, Saved, StaysAFile, Step, Store, headings
from zimbra.zimbra import as_user

GROUP_BITS, GROUP_MASK = 12, 255  # of the directories for mailboxes and for blobs
# zmmailbox gives up after 30 s without an answer, and mailboxd answers when it has indexed the whole file.
TAR_BYTES, TAR_MAILS = 4 * MIB, 50
BATCH_BYTES, BATCH_TARS = 64 * MIB, 40  # for one zmmailbox, whose start takes seconds
STALL_S, POLL_S = 120, 5  # for an import that mailboxd continues alone
UNREAD = 0o400  # as the mode of an entry
ACCOUNT_ID = r"[0-9A-Za-z][\w.-]*"


class Mailbox(NamedTuple):
    number: int
    group: int
    account: str
    address: str  # Zimbra's comment, which some renames leave as it was


class Upload(NamedTuple):
    account: str
    mails: List[Saved]

    @property
    def size(self) -> int:
        return sum(saved.size for saved in self.mails)


class Item(NamedTuple):
    number: int
    change: int
    volume: str
    digest: str

    @property
    def name(self) -> str:
        return f"{self.number}-{self.change}.msg"


def _mailbox_directory(volume: str, number: int) -> str:
    return f"{volume}/{number >> GROUP_BITS & GROUP_MASK}/{number}"


def _subdirectories(directory: str) -> List[str]:
    with suppress(FileNotFoundError, NotADirectoryError):
        return [entry.path for entry in os.scandir(directory)
                if entry.name.isdigit() and entry.is_dir(follow_symlinks=False)]
    return []


def _is_same_file(archive: str, path: str) -> bool:
    with suppress(FileNotFoundError):
        old, new = os.lstat(archive + path), os.lstat(path)
        return (old.st_size, old.st_mtime_ns) == (new.st_size, new.st_mtime_ns)
    return False


def _has_digest(path: str, digest: str) -> bool:
    with suppress(*mail_file.UNREADABLE), mail_file.content(path) as chunks:
        return redo_log.digest(b"".join(chunks)) == digest
    return False


def _received_time(saved: Saved) -> int:
    """A blob's mtime is the last resort: a migration has set it for all older mail."""
    for text in (saved.mail.fields.get("received", "").rpartition(";")[2], saved.mail.fields.get("date", "")):
        with suppress(TypeError, ValueError, OverflowError, IndexError):
            seconds = int(email.utils.parsedate_to_datetime(" ".join(text.split())).timestamp())
            if 0 < seconds < 1 << 31:
                return seconds
    return int(os.lstat(saved.source).st_mtime)


class Mailboxes(Store):
    def __init__(self, host: Host, resource: Json, work: str, folder: str, shared: Dict[str, int]) -> None:
        """work: a directory to create and remove. shared: as "mailboxes" of tree.json."""
        self._host, self._home, self._user = host, resource["directory"], resource["user"]
        self._work, self._lock, self.folder = work, f"{work}.lock", folder
        os.close(os.open(self._lock, os.O_CREAT, 0o600))
        host.run("flock", self._lock, "true", timeout_s=SLOW_COMMAND_S)  # waits for an interrupted import
        self._volumes: Dict[str, str] = {}  # by id
        self._by_account: Dict[str, Mailbox] = {}
        self._read_tables()
        self._by_number = {mailbox.number: mailbox for mailbox in self._by_account.values()}
        self._trusted = max((shared.get(volume, 0) for volume in self._volumes.values()), default=0)
        self._assigned: Dict[int, str] = {}
        self._addresses = {mailbox.account: mailbox.address for mailbox in self._by_account.values()}

    def _tool(self, *argv: str) -> List[str]:
        return as_user(f"LC_ALL={agent.UTF8_LOCALE}", *argv, home=self._home, user=self._user)

    def _rows(self, statements: Iterable[str]) -> List[List[str]]:
        """Each call starts Java."""
        text = "".join(f"{statement};\n" for statement in statements)
        output = self._host.run(*self._tool("mysql", "--batch", "--skip-column-names"), stdin=text,
                                timeout_s=SLOW_COMMAND_S) if text else ""
        return [line.split("\t") for line in output.split("\n") if line]

    def _read_tables(self) -> None:
        for row in self._rows(["SELECT id, path FROM zimbra.volume",
                               "SELECT id, group_id, account_id, comment FROM zimbra.mailbox"]):
            if len(row) == 2:
                self._volumes[row[0]] = os.path.realpath(row[1])
            elif re.fullmatch(ACCOUNT_ID, row[2]):
                self._by_account[row[2]] = Mailbox(int(row[0]), int(row[1]), row[2], row[3].lower())

    def _items(self, conditions: Dict[str, str]) -> Dict[str, List[Item]]:
        """By account: the items with a blob that meet its condition."""
        items: Dict[str, List[Item]] = {account: [] for account in conditions}
        mailboxes = [self._by_account[account] for account in conditions if account in self._by_account]
        accounts = {str(mailbox.number): mailbox.account for mailbox in mailboxes}
        for mailbox, number, change, volume, digest in self._rows(
                "SELECT mailbox_id, id, mod_content, locator, blob_digest "
                f"FROM mboxgroup{one.group}.mail_item WHERE mailbox_id = {one.number} "
                f"AND blob_digest IS NOT NULL AND ({conditions[one.account]})" for one in mailboxes):
            items[accounts[mailbox]].append(Item(int(number), int(change), volume, digest))
        return items

    def _sync(self) -> None:
        """Before a blob counts as a copy: Zimbra does not sync the end of a compressed one."""
        volumes = {os.stat(path).st_dev: path for path in self._volumes.values() if os.path.isdir(path)}
        for path in volumes.values():
            tree.sync(self._host, path)

    def _blob(self, account: str, item: Item) -> str:
        directory = _mailbox_directory(self._volumes.get(item.volume, ""), self._by_account[account].number)
        return f"{directory}/msg/{item.number >> GROUP_BITS & GROUP_MASK}/{item.name}"

    def _look_up(self, address: str) -> str:
        result = self._host.attempt(*self._tool("zmprov", "-l", "getAccount", address, "zimbraId"))
        found = re.search(rf"^# name (\S+)\nzimbraId: ({ACCOUNT_ID})$", result.output, re.M)
        if not found:
            raise Refusal(f"Zimbra does not know the account {address}: {result.message}", "UNKNOWN_MAILBOX")
        self._addresses[found[2]] = found[1].lower()
        return found[2]

    def assign(self, number: int, address: str) -> None:
        """The administrator says whose mailbox had this id. That does not overrule a proof."""
        self._assigned[number] = self._look_up(address)

    def owner(self, path: str, source: str) -> str:
        blob = places.blob(path)
        if not blob or blob.volume not in self._volumes.values():
            raise StaysAFile("it is in no mailbox of Zimbra's present volumes")
        if blob.mailbox <= self._trusted and blob.mailbox in self._by_number:
            return self._by_number[blob.mailbox].account
        if blob.mailbox in self._assigned:
            return self._assigned[blob.mailbox]
        reason = "has been deleted" if blob.mailbox <= self._trusted else "may be another account's now"
        raise StaysAFile(f"mailbox {blob.mailbox} {reason}. If you know its owner, add --assign "
                         f"{blob.mailbox}=ADDRESS to `zcsmgr recover-mail`")

    def salvage(self, root: str, paths: List[str]) -> Iterator[Tuple[str, bytes]]:
        return redo_log.salvage(f"{root}{self._home}/{redo_log.PATH}", paths)

    def describe(self, owner: str) -> str:
        return self._addresses[owner]

    def addresses(self, owner: str, mail: Saved) -> List[str]:
        return [self._addresses[owner]]

    def find(self, wanted: ByOwner, since_s: Optional[int]) -> Copies:
        recent = "" if since_s is None else f" OR date >= {since_s}"
        items = self._items({account: f"size IN ({', '.join({str(one.size) for one in mails})}){recent}"
                             for account, mails in wanted.items()})
        self._sync()
        return {(account, identity) for account, mails in wanted.items() for _, _, identity in mail_file.find(
            (self._blob(account, item) for item in items[account]), headings(mails))}

    def find_delivered(self, queued: List[Saved], since_s: int) -> Copies:
        """Zimbra's Postfix has already replaced aliases and lists with the accounts' addresses."""
        accounts = {address: account for account, address in self._addresses.items()}
        wanted: ByOwner = {}
        for saved in queued:
            for address in filter(accounts.get, saved.mail.recipients):
                wanted.setdefault(accounts[address], []).append(saved)
        return {(self._addresses[account], identity) for account, identity in self.find(wanted, since_s)}

    # ---- the import ----

    def _pack(self, path: str, mails: List[Saved], gid: int) -> List[str]:
        """Returns the digest that Zimbra will give each mail."""
        digests = []
        with open(path, "xb") as file, tarfile.open(None, "w", file, format=tarfile.USTAR_FORMAT) as tar:
            os.fchown(file.fileno(), 0, gid)
            for number, saved in enumerate(mails):
                with mail_file.content(saved.source) as chunks:
                    data = b"".join(chunks)
                entry = tarfile.TarInfo(f"{self.folder}/{number}.eml")
                entry.size, entry.mtime, entry.mode = len(data), _received_time(saved), UNREAD
                tar.addfile(entry, io.BytesIO(data))
                digests.append(redo_log.digest(data))
        return digests

    def _upload(self, batch: List[Upload]) -> Tuple[List[List[str]], str]:
        """Returns the digests of each upload, and zmmailbox's errors. It goes on after an error. A failed
        selectMailbox leaves no mailbox selected, so no mail reaches the previous one."""
        gid = pwd.getpwnam(self._user).pw_gid
        os.mkdir(self._work, 0o750)
        os.chown(self._work, 0, gid)
        digests, commands = [], ""
        for number, upload in enumerate(batch):
            digests.append(self._pack(f"{self._work}/{number}.tar", upload.mails, gid))
            commands += (f"selectMailbox {upload.account}\n"
                         f'postRestURL "//?fmt=tar&resolve=skip" {self._work}/{number}.tar\n')
        self._host.write(f"{self._work}/commands", commands)
        # mailboxd finishes an upload even after an interruption. So zmmailbox outlives this process, and
        # holds the lock until its next file is missing.
        result = self._host.attempt("setsid", "--wait", "flock", self._lock, "timeout", str(SLOW_COMMAND_S),
                                    *self._tool("zmmailbox", "-z", "-f", f"{self._work}/commands"),
                                    timeout_s=2 * SLOW_COMMAND_S)
        if result.code != 0:
            raise Failure(f"zmmailbox has failed: {result.message}")
        return digests, result.errors

    def _find_digests(self, wanted: Set[Tuple[str, str]]) -> Set[Tuple[str, str]]:
        """Each is an account and a digest."""
        by_account: Dict[str, List[str]] = {}
        for account, digest in wanted:
            by_account.setdefault(account, []).append(f"'{digest}'")
        if not self._by_account.keys() >= by_account.keys():  # selectMailbox has created the mailbox.
            self._read_tables()
        items = self._items({account: f"blob_digest IN ({', '.join(digests)})"
                             for account, digests in by_account.items()})
        self._sync()
        return {(account, item.digest) for account, found in items.items() for item in found
                if _has_digest(self._blob(account, item), item.digest)}

    def _import(self, batch: List[Upload]) -> Iterator[Step]:
        digests, errors = self._upload(batch)
        missing = {(upload.account, digest) for upload, own in zip(batch, digests) for digest in own}
        missing -= self._find_digests(missing)
        progressed = time.monotonic()
        while missing and "timed out" in errors and time.monotonic() < progressed + STALL_S:
            time.sleep(POLL_S)
            found = self._find_digests(missing)
            missing -= found
            progressed = time.monotonic() if found else progressed
        said = "".join(f". zmmailbox: {line}" for line in re.findall(r"^ERROR: (.*)", errors, re.M)[:1])
        for (account, mails), own in zip(batch, digests):
            yield [saved for saved, digest in zip(mails, own) if (account, digest) not in missing], None
            yield [saved for saved, digest in zip(mails, own) if (account, digest) in missing], (
                f"Zimbra has not imported it for {self._addresses[account]}. The mailbox may be full or in "
                f"maintenance; see {self._home}/log/mailbox.log{said}")

    def deliver(self, mails: ByOwner) -> Iterator[Step]:
        uploads = (Upload(account, part) for account, owned in mails.items()
                   for part in batches(owned, TAR_MAILS, TAR_BYTES, lambda saved: saved.size))
        for batch in batches(uploads, BATCH_TARS, BATCH_BYTES, lambda upload: upload.size):
            shutil.rmtree(self._work, ignore_errors=True)
            try:
                yield from self._import(batch)
            finally:
                shutil.rmtree(self._work, ignore_errors=True)

    # ---- archives ----

    def _trust_archive(self, archive: str, number: int) -> None:
        """An archive may be from a discarded replica, from before a restore, or from another server."""
        for candidate in (one for one in sorted(self._by_number) if one >= number):
            for directory in (_mailbox_directory(volume, candidate) for volume in self._volumes.values()):
                with suppress(FileNotFoundError):
                    if is_same_mailbox(*(os.lstat(top + directory).st_mtime_ns for top in (archive, ""))):
                        self._trusted = max(self._trusted, candidate)
                        return

    def _archived_blobs(self, archive: str, number: int) -> List[str]:
        directories = (directory for volume in self._volumes.values()
                       for directory in _subdirectories(f"{archive}{_mailbox_directory(volume, number)}/msg"))
        return [f"{directory[len(archive):]}/{name}" for directory in directories
                for name in os.listdir(directory) if places.BLOB_NAME.fullmatch(name)]

    def list_missing(self, archive: str, mailbox: str) -> List[str]:
        if not any(os.path.isdir(archive + volume) for volume in self._volumes.values()):
            raise Refusal(f"{archive} has none of Zimbra's volumes, such as {self._home[1:]}/store. Give "
                          "--from the directory that stands for /", "NO_ARCHIVE")
        account = self._look_up(mailbox)
        numbers: Set[int] = {number for number, owner in self._assigned.items() if owner == account}
        if account in self._by_account:
            numbers.add(self._by_account[account].number)
        for number in numbers:
            self._trust_archive(archive, number)
            other = self._by_number.get(number)
            if other and other.account != account and number <= self._trusted:
                raise Refusal(f"mailbox {number} belongs to {other.address}", "UNKNOWN_MAILBOX")
        archived = [path for number in numbers for path in self._archived_blobs(archive, number)]
        if not archived:
            raise Refusal(f"the archive has no mail of {mailbox}. If the account was created anew since, add "
                          "--assign ID=ADDRESS with its former mailbox id", "UNKNOWN_MAILBOX")
        present = {item.name for item in self._items({account: "TRUE"})[account]}
        missing = [path for path in archived if os.path.basename(path) not in present]
        # After a restore from an older archive, Zimbra has used the newest names again.
        for path in sorted(set(archived) - set(missing), reverse=True,
                           key=lambda path: places.age_rank(os.path.basename(path))):
            if not self._assigned and _is_same_file(archive, path):
                break
            missing.append(path)
        return missing

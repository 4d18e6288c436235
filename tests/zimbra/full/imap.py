# SPDX-License-Identifier: GPL-2.0-or-later
"""mailboxd's IMAP server.

As in Zimbra, a mail without its blob is counted and found, and FETCH leaves it out but answers OK."""

import email
import re
import time
from collections.abc import Callable, Iterator
from typing import Optional

import accounts
import store
from standin import Stream, send

Numbered = list[tuple[int, store.Mail]]


class Refusal(Exception):
    """Its text is the tagged answer."""


def read_command(stream: Stream) -> Optional[list[str]]:
    """Its words, without quotes and parentheses. nginx sends the user and the password as literals."""
    words = []
    while line := stream.readline().decode():
        literal = re.search(r"\{(\d+)\}\r\n", line)
        for quoted, atom in re.findall(r'"((?:\\.|[^"])*)"|((?:\[[^]]*\]|[^\s()])+)',
                                       line[:literal.start()] if literal else line):
            words.append(atom or re.sub(r"\\(.)", r"\1", quoted))
        if not literal:
            return words
        send(stream, b"+ go on\r\n")
        words.append(stream.read(int(literal[1])).decode())
    return None


def section(text: bytes, name: str) -> bytes:
    head, _, body = text.partition(b"\r\n\r\n")
    if fields := re.fullmatch(r"HEADER\.FIELDS \((.*)\)", name):
        wanted = fields[1].replace('"', "").encode().split()
        lines = re.split(rb"\r\n(?![ \t])", head)
        return b"".join(line + b"\r\n" for line in lines if line.split(b":")[0].upper() in wanted) + b"\r\n"
    return {"": text, "HEADER": head + b"\r\n\r\n", "TEXT": body}[name]


def fetch_item(mail: store.Mail, text: bytes, item: str) -> bytes:
    plain = {"UID": mail.uid, "FLAGS": f"({mail.flags})", "RFC822.SIZE": len(text),
             "INTERNALDATE": time.strftime('"%d-%b-%Y %H:%M:%S +0000"', time.gmtime(mail.date))}
    if item in plain:
        return f"{item} {plain[item]}".encode()
    item = item.replace(".PEEK", "")
    name = item[5:-1] if item.startswith("BODY[") else {"RFC822": "", "RFC822.HEADER": "HEADER"}[item]
    data = section(text, name)
    return f"{item} {{{len(data)}}}\r\n".encode() + data


class Session:
    def __init__(self, stream: Stream) -> None:
        self.stream = stream
        self.mailbox: store.Mailbox
        self.state = "connected"
        self.folder: Optional[int] = None
        self.is_read_only = True
        self.mails: list[store.Mail] = []
        self.by_uid = False

    def say(self, text: str) -> None:
        self.stream.write(f"* {text}\r\n".encode())

    def chosen(self, numbers: str, by_uid: bool) -> Numbered:
        last = str(self.mails[-1].uid if by_uid and self.mails else len(self.mails))
        spans = [[int(end) for end in span.split(":")] for span in numbers.replace("*", last).split(",")]
        return [(number, mail) for number, mail in enumerate(self.mails, 1)
                if any(min(span) <= (mail.uid if by_uid else number) <= max(span) for span in spans)]

    def refresh(self) -> None:
        """Announces new mail."""
        last = self.mails[-1].uid if self.mails else 0
        if self.folder and (new := [mail for mail in self.mailbox.mails(self.folder) if mail.uid > last]):
            self.mails += new
            self.say(f"{len(self.mails)} EXISTS")

    def login(self, user: str, password: str) -> None:
        if not (account := accounts.authenticate(user, password)):
            raise Refusal("NO LOGIN failed")
        self.mailbox, self.state = store.Mailbox(account), "authenticated"

    def list_folders(self, _reference: str, pattern: str) -> None:
        for folder in ("INBOX" if path == "Inbox" else path for path in self.mailbox.folders()):
            if re.fullmatch(".*".join(map(re.escape, re.split("[*%]", pattern))), folder, re.I):
                self.say(f'LIST (\\HasNoChildren) "/" "{folder}"')

    def select(self, folder: str, is_read_only: bool = False) -> str:
        self.folder, self.mails, self.state = self.mailbox.find_folder(folder), [], "authenticated"
        if not self.folder:
            raise Refusal("NO no such folder")
        self.mails, self.is_read_only, self.state = self.mailbox.mails(self.folder), is_read_only, "selected"
        for line in (f"{len(self.mails)} EXISTS", "0 RECENT", r"FLAGS (\Deleted \Seen)",
                     "OK [UIDVALIDITY 1] valid", f"OK [UIDNEXT {self.mailbox.next_uid()}] next"):
            self.say(line)
        return "[READ-ONLY] " if is_read_only else "[READ-WRITE] "

    def criterion(self, key: str, words: Iterator[str]) -> Callable[[store.Mail], bool]:
        key = key.upper()
        if key in ("HEADER", "SUBJECT", "FROM", "TO"):
            name, text = next(words) if key == "HEADER" else key, next(words).lower()
            return lambda mail: any(text in str(value).lower()
                                    for value in email.message_from_bytes(mail.headers).get_all(name, []))
        if key in ("DELETED", "UNDELETED", "SEEN", "UNSEEN"):
            return lambda mail: (key.removeprefix("UN") in mail.flags.upper()) != key.startswith("UN")
        chosen = self.chosen({"ALL": "1:*"}.get(key, next(words) if key == "UID" else key), key == "UID")
        uids = {mail.uid for _, mail in chosen}
        return lambda mail: mail.uid in uids

    def search(self, *keys: str) -> None:
        words = iter(keys[2:] if keys[0].upper() == "CHARSET" else keys)
        criteria = [self.criterion(key, words) for key in words]
        self.say("SEARCH" + "".join(f" {mail.uid if self.by_uid else number}"
                                    for number, mail in enumerate(self.mails, 1)
                                    if all(matches(mail) for matches in criteria)))

    def fetch(self, numbers: str, *items: str) -> None:
        wanted = dict.fromkeys([*["UID"] * self.by_uid, *map(str.upper, items)])
        needs_blob = bool(wanted.keys() - {"UID", "FLAGS", "INTERNALDATE"})
        for number, mail in self.chosen(numbers, self.by_uid):
            if not needs_blob or mail.blob.exists():
                text = store.read_blob(mail.blob) if needs_blob else b""
                parts = b" ".join(fetch_item(mail, text, item) for item in wanted)
                self.stream.write(b"* %d FETCH (%s)\r\n" % (number, parts))

    def require_writable(self) -> None:
        if self.is_read_only:
            raise Refusal("NO the folder is read-only")

    def set_flags(self, numbers: str, action: str, *flags: str) -> None:
        self.require_writable()
        changed = []
        for number, mail in self.chosen(numbers, self.by_uid):
            old, given = set(mail.flags.split()), {flag.title() for flag in flags}
            new = {"+FLAGS": old | given, "-FLAGS": old - given, "FLAGS": given}
            mail = mail._replace(flags=" ".join(sorted(new[action.upper().removesuffix(".SILENT")])))
            self.mails[number - 1] = mail
            changed.append(mail)
            if not action.upper().endswith(".SILENT"):
                self.say(f"{number} FETCH (UID {mail.uid} FLAGS ({mail.flags}))")
        self.mailbox.save_flags(changed)

    def remove_deleted(self, uids: str = "1:*") -> list[int]:
        """Returns their numbers, highest first."""
        deleted = {number: mail for number, mail in self.chosen(uids, True) if r"\Deleted" in mail.flags}
        self.mailbox.delete(list(deleted.values()))
        self.mails = [mail for number, mail in enumerate(self.mails, 1) if number not in deleted]
        return sorted(deleted, reverse=True)

    def expunge(self, uids: str = "1:*") -> None:
        self.require_writable()
        for number in self.remove_deleted(uids):
            self.say(f"{number} EXPUNGE")

    def close(self) -> None:
        if not self.is_read_only:
            self.remove_deleted()
        self.folder, self.state = None, "authenticated"

    def commands(self) -> dict[str, Callable[..., Optional[str]]]:
        """Those that the state allows."""
        allowed: dict[str, Callable[..., Optional[str]]] = {
            "CAPABILITY": lambda: self.say("CAPABILITY IMAP4rev1 UIDPLUS"), "NOOP": lambda: None,
            "LOGOUT": lambda: self.say("BYE closing")}
        if self.state == "connected":
            return {**allowed, "LOGIN": self.login}
        allowed.update(LIST=self.list_folders, SELECT=self.select,
                       EXAMINE=lambda folder: self.select(folder, True))
        if self.state == "selected":
            allowed.update(SEARCH=self.search, FETCH=self.fetch, STORE=self.set_flags, EXPUNGE=self.expunge,
                           CLOSE=self.close)
        return allowed

    def answer(self, words: list[str]) -> str:
        try:
            self.by_uid = words[0].upper() == "UID"
            verb, *arguments = words[self.by_uid:]
            note = self.commands()[verb.upper()](*arguments)
            if verb.upper() != "LOGOUT":
                self.refresh()
            return f"OK {note or ''}completed"
        except Refusal as refusal:
            return str(refusal)
        except store.Failure:
            return "NO the mail store is unavailable"
        except (LookupError, TypeError, ValueError, StopIteration):
            return "BAD the stand-in does not know this command, or not in this state"


def talk(stream: Stream) -> None:
    session = Session(stream)
    send(stream, b"* OK IMAP ready\r\n")
    while words := read_command(stream):
        send(stream, f"{words[0]} {session.answer(words[1:])}\r\n".encode())
        if words[-1].upper() == "LOGOUT" and len(words) == 2:
            return

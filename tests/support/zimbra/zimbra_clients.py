# SPDX-License-Identifier: GPL-2.0-or-later
"""Zimbra's users. They connect from the network of the lab's client."""

import base64
import concurrent.futures
import contextlib
import ctypes
import email
import imaplib
import json
import re
import smtplib
import socket
import ssl
import threading
import time
import uuid
from typing import Any, NamedTuple, Optional, Sequence

from support.lab.watched import VIP
from support.waiting import LabError
from support.zimbra.zimbra_cluster import ZimbraCluster

CLONE_NEWNET = 0x40000000
CONNECT_S = 0.5  # less than TCP's first retransmission, which would blur a measurement
DELIVERY_S = 15  # then a delivery to a node that has lost its power is given up
NO_ANSWER = 0
PASSWORD = "secret"
VIRUS = "made-up-virus-of-the-zcsmgr-lab"  # mkfs_content makes clamd's signature from the same text


def connect(lab: ZimbraCluster, port: int, seconds: float) -> socket.socket:
    def create() -> socket.socket:
        with open(f"/proc/{lab.holder('client')}/ns/net", "rb") as network:
            if ctypes.CDLL(None).setns(network.fileno(), CLONE_NEWNET) != 0:
                raise LabError("cannot enter the client's network; run this as root")
        return socket.socket()

    with concurrent.futures.ThreadPoolExecutor(1) as thread:  # setns() moves only that thread
        connection = thread.submit(create).result()
    try:
        connection.settimeout(CONNECT_S)
        connection.connect((lab.address_for(port), port))
    except OSError:
        connection.close()
        raise
    connection.settimeout(seconds)
    return connection


def smtp(lab: ZimbraCluster, commands: list[str], seconds: float) -> int:
    """Returns the code of the last reply or of the first refusal, or NO_ANSWER."""
    try:
        with connect(lab, 25, seconds) as connection, connection.makefile("rb") as replies:
            def reply() -> int:
                return next((int(line[:3]) for line in replies if line[3:4] == b" "), NO_ANSWER)

            code = reply()
            for command in ["EHLO client.got.com", *commands]:
                if not 200 <= code < 400:
                    break
                connection.sendall(command.encode() + b"\r\n")
                code = reply()
            return code
    except OSError:
        return NO_ANSWER


def send_mail(lab: ZimbraCluster, name: str = "probe", body: str = "Hello", seconds: float = 60,
              to: Sequence[str] = ("bob@got.com",)) -> int:
    """250 means that the mail was accepted."""
    text = f"From: ann@got.com\r\nTo: {', '.join(to)}\r\nSubject: test\r\nX-Name: {name}\r\n\r\n{body}\r\n."
    return smtp(lab, ["MAIL FROM:<ann@got.com>", *(f"RCPT TO:<{one}>" for one in to), "DATA", text], seconds)


def deliver(lab: ZimbraCluster, name: str, user: str = "bob@got.com", seconds: float = 60,
            body: str = "Hello") -> int:
    """Hands a mail to mailboxd by LMTP. After a 250, Postfix would delete its copy."""
    lmtp = smtplib.LMTP(local_hostname="client.got.com")
    with contextlib.closing(lmtp):
        lmtp.sock = connect(lab, 7025, seconds)
        lmtp.getreply()
        lmtp.ehlo()
        lmtp.mail("ann@got.com")
        code, _ = lmtp.rcpt(user)
        text = f"Subject: {name}\r\nX-Name: {name}\r\n\r\n{body}\r\n"
        return lmtp.data(text)[0] if code == 250 else code


def smtp_auth(lab: ZimbraCluster, password: str = PASSWORD, seconds: float = 60) -> int:
    """235 means success. After 535, a mail client asks its user for the password."""
    return smtp(lab, ["AUTH PLAIN " + base64.b64encode(f"\0bob\0{password}".encode()).decode()], seconds)


def imap_login(lab: ZimbraCluster, seconds: float = 60) -> bool:
    try:
        with connect(lab, 143, seconds) as connection, connection.makefile("rb") as replies:
            replies.readline()
            connection.sendall(f"a LOGIN bob {PASSWORD}\r\n".encode())
            return replies.readline().startswith(b"a OK")
    except OSError:
        return False


class Imap(imaplib.IMAP4):
    """A session of that user. Port 7143 is mailboxd's own, and 143 is nginx."""

    def __init__(self, lab: ZimbraCluster, user: str = "bob@got.com", password: str = PASSWORD,
                 port: int = 143) -> None:
        self.lab = lab
        super().__init__(VIP, port)
        self.login(user, password)

    def _create_socket(self, timeout: Optional[float]) -> socket.socket:
        return connect(self.lab, self.port, 60)


def read_mailbox(lab: ZimbraCluster, user: str = "bob@got.com") -> list[dict[str, str]]:
    """The headers of each mail that the user can read. It waits for mailboxd, and needs no nginx."""
    def read() -> Optional[list[Any]]:
        with contextlib.suppress(OSError, imaplib.IMAP4.error), Imap(lab, user, port=7143) as imap:
            imap.select("INBOX", readonly=True)
            return imap.uid("FETCH", "1:*", "(BODY.PEEK[HEADER])")[1]
        return None

    parts = lab.until(f"the mailbox of {user} can be opened", read, 300, 0.2)
    return [dict(email.message_from_bytes(part[1])) for part in parts if isinstance(part, tuple)]


class StoredMail(NamedTuple):
    folder: str
    name: str  # its header X-Name
    received: int  # as time.time()
    is_unread: bool
    text: bytes


def mail_folders(imap: Imap) -> list[str]:
    """Zimbra also shows its address books as folders."""
    names = [line.decode().split('"')[-2] for line in imap.list()[1] if isinstance(line, bytes)]
    return [name for name in names if not name.endswith("Contacts")]


def read_folders(lab: ZimbraCluster, user: str = "bob@got.com") -> list[StoredMail]:
    """Each mail that the user can read, in any folder. It waits for mailboxd."""
    def parse(folder: str, facts: bytes, text: bytes) -> StoredMail:
        received = int(time.mktime(imaplib.Internaldate2tuple(facts) or time.localtime(0)))
        name = re.search(rb"^X-Name: (.*?)\r?$", text, re.M)
        return StoredMail(folder, name[1].decode() if name else "", received, rb"\Seen" not in facts, text)

    mails: list[StoredMail] = []

    def read() -> bool:
        mails.clear()
        with contextlib.suppress(OSError, imaplib.IMAP4.error), Imap(lab, user, port=7143) as imap:
            for folder in mail_folders(imap):
                imap.select(f'"{folder}"', readonly=True)
                parts = imap.uid("FETCH", "1:*", "(FLAGS INTERNALDATE BODY.PEEK[])")[1]
                mails.extend(parse(folder, part[0] + rest, part[1])
                             for part, rest in zip(parts, parts[1:]) if isinstance(part, tuple))
            return True
        return False

    lab.until(f"the mailbox of {user} can be opened", read, 300, 0.2)
    return mails


def delete_mail(lab: ZimbraCluster, name: str, user: str = "bob@got.com", folder: str = "INBOX") -> None:
    """Expunges each mail whose X-Name is exactly that."""
    with Imap(lab, user, port=7143) as imap:
        imap.select(f'"{folder}"')
        parts = imap.fetch("1:*", "(BODY.PEEK[HEADER])")[1]
        numbers = [part[0].split()[0].decode() for part in parts
                   if isinstance(part, tuple) and email.message_from_bytes(part[1])["X-Name"] == name]
        if not numbers:
            raise LabError(f"{user} has no mail {name} in {folder}")
        imap.store(",".join(numbers), "+FLAGS", r"(\Deleted)")
        imap.expunge()


def web(lab: ZimbraCluster, seconds: float = 60) -> int:
    """Returns the HTTP status, or NO_ANSWER."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    try:
        with tls.wrap_socket(connect(lab, 443, seconds)) as connection:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            return int(connection.recv(4096).split()[1])
    except (OSError, IndexError):
        return NO_ANSWER


def queued(lab: ZimbraCluster, node: int) -> list[str]:
    """For each mail that Postfix has, the name of its queue."""
    listing = lab.postqueue(node, "-j")
    return [json.loads(line)["queue_name"] for line in listing.splitlines()]


class Deliveries:
    """Within `with`, mail flows to mailboxd by LMTP. No queue keeps a copy of what it has acknowledged."""

    def __init__(self, lab: ZimbraCluster, mails_a_second: float) -> None:
        self.lab, self.pause = lab, 1 / mails_a_second
        self.acknowledged: set[str] = set()
        self.failures = 0
        self.ended = threading.Event()

    def __enter__(self) -> "Deliveries":
        self.thread = concurrent.futures.ThreadPoolExecutor(1)
        self.flow = self.thread.submit(self._deliver)
        return self

    def __exit__(self, *_: object) -> None:
        self.ended.set()
        self.thread.shutdown()
        self.flow.result()

    def _deliver(self) -> None:
        while not self.ended.wait(self.pause):
            name, code = uuid.uuid4().hex, NO_ANSWER
            with contextlib.suppress(OSError):
                code = deliver(self.lab, name, seconds=DELIVERY_S)
            if code == 250:
                self.acknowledged.add(name)
            else:
                self.failures += 1

    def wait_flowing(self, seconds: float = 120) -> None:
        before = len(self.acknowledged)
        self.lab.until("mail is delivered", lambda: len(self.acknowledged) > before, seconds)

    def lost(self) -> set[str]:
        acknowledged = set(self.acknowledged)
        return acknowledged - {mail.get("X-Name") for mail in read_mailbox(self.lab)}


class Count(NamedTuple):
    acknowledged: int
    delivered: int
    queued: int  # mails of any sender that are still in Postfix's queue
    lost: int  # acknowledged, but not delivered
    unscanned: int
    viruses_found: int
    password_prompts: int


class MailLoad:
    """Mail that is accounted for. Within `with`, mails and SMTP logins flow in the background."""

    def __init__(self, lab: ZimbraCluster, mails_a_second: float = 2) -> None:
        self.lab, self.pause = lab, 1 / mails_a_second
        self.has_virus: dict[str, bool] = {}  # of all that were sent, by name
        self.acknowledged: set[str] = set()
        self.auth_codes: list[int] = []
        self.ended = threading.Event()

    def __enter__(self) -> "MailLoad":
        self.ended.clear()
        self.threads = concurrent.futures.ThreadPoolExecutor(2)
        self.flows = [self.threads.submit(self._send_mails), self.threads.submit(self._log_in)]
        return self

    def __exit__(self, *_: object) -> None:
        self.ended.set()
        self.threads.shutdown()
        for flow in self.flows:
            flow.result()

    def _send_mails(self) -> None:
        while not self.ended.wait(self.pause):
            self.send(virus=len(self.has_virus) % 3 == 0, seconds=10)

    def _log_in(self) -> None:
        while not self.ended.wait(self.pause):
            self.auth_codes.append(smtp_auth(self.lab, seconds=10))

    def send(self, virus: bool = False, seconds: float = 60) -> int:
        name = uuid.uuid4().hex
        self.has_virus[name] = virus
        code = send_mail(self.lab, name, f"{name} {VIRUS if virus else 'is harmless'}", seconds)
        if code == 250:
            self.acknowledged.add(name)
        return code

    def wait_flowing(self, seconds: float = 120) -> None:
        before = len(self.acknowledged)
        self.lab.until("mail is accepted", lambda: len(self.acknowledged) > before, seconds)

    def _stored(self) -> list[dict[str, str]]:
        return [mail for mail in read_mailbox(self.lab) if mail.get("X-Name") in self.has_virus]

    def _verdict(self, mail: dict[str, str]) -> Optional[bool]:
        """Whether clamd found a virus; None if it was not asked."""
        if "X-Virus-Scanned" not in mail or "UNCHECKED" in mail["Subject"]:
            return None
        return "INFECTED" in mail.get("X-Amavis-Alert", "")

    def count(self, node: int, seconds: float = 120) -> Count:
        """Waits that long for the mails acknowledged so far. It does not flush the queue."""
        expected = set(self.acknowledged)
        with contextlib.suppress(LabError):
            self.lab.until("all mail is delivered", lambda: expected <= {
                mail["X-Name"] for mail in self._stored()}, seconds, 0.3)
        verdicts = [(mail["X-Name"], self._verdict(mail)) for mail in self._stored()]
        missing = expected - {name for name, _ in verdicts}
        return Count(acknowledged=len(expected), delivered=len(expected - missing),
                     queued=len(queued(self.lab, node)), lost=len(missing),
                     unscanned=len({name for name, found in verdicts if found != self.has_virus[name]}),
                     viruses_found=len({name for name, found in verdicts if found}),
                     password_prompts=self.auth_codes.count(535))

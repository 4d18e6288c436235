# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds and removes the test mails by IMAP.

It reads whatever is new in the inbox and the spam folder. SEARCH is avoided, because Zimbra answers
it from an index that may lag behind, or be damaged by the power-off."""
import base64
import imaplib
import re
import socket
import ssl
from contextlib import contextmanager, suppress
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from base.outcome import Refusal
from mailtest.series import Copy, Series
from mailtest.sites import serving

TLS_PORTS = (993, 7993)
PORTS = (993, 143, 7993, 7143)  # The last two are mailboxd's own, behind Zimbra's proxy.
CONNECT_S = 3
ANSWER_S = 30
FOLDER = re.compile(r'\((?P<flags>[^)]*)\) (?:"[^"]*"|NIL) (?P<name>.+)')
SPAM = re.compile(r'"?(INBOX.)?(Junk|Spam)"?', re.I)


class Unavailable(Exception):
    """The mailbox cannot be read now. The message has no password."""


class LoginRefused(Unavailable):
    pass


class Place(NamedTuple):
    folder: str  # quoted as the server has listed it
    validity: int
    uid: int


def unverified_tls() -> ssl.SSLContext:
    """The certificate does not name the VIP."""
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return context


def _connect(vip: str, port: int) -> imaplib.IMAP4:
    """With TLS if the port offers it."""
    context = unverified_tls()
    socket.setdefaulttimeout(ANSWER_S)  # imaplib has no timeout before Python 3.9
    if port in TLS_PORTS:
        return imaplib.IMAP4_SSL(vip, port, ssl_context=context)
    imap = imaplib.IMAP4(vip, port)
    if "STARTTLS" in imap.capabilities:
        imap.starttls(context)
    return imap


def _has_tls(imap: imaplib.IMAP4) -> bool:
    return isinstance(imap.socket(), ssl.SSLSocket)


def _choose_port(vip: str) -> Tuple[int, bool]:
    """The first port with TLS; only if there is none, the first without. Sends no password."""
    plain, broken = [], []
    for port in PORTS:
        try:
            socket.create_connection((vip, port), CONNECT_S).close()
        except OSError:
            continue
        try:
            with _connect(vip, port) as imap:
                if _has_tls(imap):
                    return port, True
            plain.append(port)
        except (OSError, imaplib.IMAP4.error) as error:
            broken.append(f"port {port}: {error}")
    if plain and not broken:
        return plain[0], False
    raise Refusal(f"no usable IMAP server at {vip} ({'; '.join(broken) or 'ports 993 and 143 are closed'}). "
                  "Check the server, its TLS settings and the firewall", "MAILBOX_UNUSABLE")


def _ok(answer: Tuple[str, List[Any]]) -> List[Any]:
    if answer[0] != "OK":
        raise imaplib.IMAP4.error(answer[1][-1])
    return [one for one in answer[1] if one is not None]


class Mailbox:
    def __init__(self, series: Series, vips: List[str], user: str, password: str) -> None:
        self.user = user
        self.port, self.has_tls = _choose_port(vips[0])
        self.copies: Dict[Place, Copy] = {}  # the test mails that scan() has found
        self.unreadable: Set[Place] = set()  # new mails that are listed, but have no content
        self.only_flagged = False  # remove() could not expunge
        self._series, self._vips, self._password = series, vips, password
        self._foreign: Set[Place] = set()
        self._first_uid: Dict[Tuple[str, int], int] = {}

    def _describe(self, error: Exception) -> str:
        """A server may quote the command that it rejects."""
        cause = error.args[-1] if error.args else error
        text = cause.decode(errors="replace") if isinstance(cause, bytes) else str(cause)
        escaped = self._password.replace("\\", "\\\\").replace('"', '\\"')
        forms = (self._password, escaped, repr(escaped.encode())[2:-1],
                 base64.b64encode(self._credentials()).decode())
        return "the server's answer is not shown" if any(form in text for form in forms) else text

    def _credentials(self, challenge: bytes = b"") -> bytes:
        return f"\0{self.user}\0{self._password}".encode()

    def _log_in(self, imap: imaplib.IMAP4) -> None:
        if self.has_tls and not _has_tls(imap):
            raise Unavailable(f"port {self.port} no longer offers STARTTLS")
        try:
            if max(self._password) <= "~":
                imap.login(self.user, self._password)
            else:  # LOGIN takes only ASCII
                imap.authenticate("PLAIN", self._credentials)
        except imaplib.IMAP4.error as error:
            raise LoginRefused(self._describe(error)) from None

    @contextmanager
    def _session(self) -> Iterator[imaplib.IMAP4]:
        """Ends without CLOSE, which would expunge the user's own deleted mails."""
        try:
            imap = _connect(serving(self._vips, self.port), self.port)
            try:
                self._log_in(imap)
                yield imap
                imap.logout()
            finally:
                with suppress(OSError):
                    imap.shutdown()
        except (OSError, imaplib.IMAP4.error) as error:
            raise Unavailable(self._describe(error)) from None

    @staticmethod
    def _folders(imap: imaplib.IMAP4) -> List[str]:
        lines = [FOLDER.fullmatch(line.decode(errors="replace"))
                 for line in _ok(imap.list()) if isinstance(line, bytes)]
        return ["INBOX", *(line["name"] for line in lines
                           if line and "\\noselect" not in line["flags"].lower() and max(line["name"]) <= "~"
                           and ("\\junk" in line["flags"].lower() or SPAM.fullmatch(line["name"])))]

    @staticmethod
    def _open(imap: imaplib.IMAP4, folder: str, readonly: bool = True) -> Tuple[int, int, int]:
        """Returns the number of mails, UIDVALIDITY and UIDNEXT."""
        count = _ok(imap.select(folder, readonly))
        validity, following = (imap.response(code)[1][-1] or 1 for code in ("UIDVALIDITY", "UIDNEXT"))
        return int(count[-1]), int(validity), int(following)

    def skip_old_mails(self) -> None:
        with self._session() as imap:
            for folder in self._folders(imap):
                _, validity, following = self._open(imap, folder)
                self._first_uid[folder, validity] = following

    def forget(self) -> None:
        """What was read before an interruption proves nothing afterwards."""
        self.copies.clear()
        self.unreadable.clear()
        self._foreign.clear()

    def _new_places(self, imap: imaplib.IMAP4, folder: str) -> List[Place]:
        count, validity, _ = self._open(imap, folder)
        first = self._first_uid.get((folder, validity), 1)
        listing = _ok(imap.uid("FETCH", f"{first}:*", "(UID)")) if count else []
        uids = {int(uid) for line in listing for uid in re.findall(rb"UID (\d+)", line)}
        return [Place(folder, validity, uid) for uid in sorted(uids) if uid >= first]

    def _read(self, imap: imaplib.IMAP4, place: Place) -> None:
        self.unreadable.add(place)  # also if the server hangs up
        parts = imap.uid("FETCH", str(place.uid), "(BODY.PEEK[])")[1]
        imap.response("FETCH")  # drops what came before a NO
        data: Optional[bytes] = next((part[1] for part in parts if isinstance(part, tuple)), None)
        if not data:
            return
        self.unreadable.remove(place)
        copy = self._series.recognise(data)
        if copy:
            self.copies[place] = copy
        else:
            self._foreign.add(place)

    def scan(self, tick: Callable[[], None]) -> None:
        """Reads the mails that it has not read yet. Calls tick() before each."""
        with self._session() as imap:
            for folder in self._folders(imap):
                for place in sorted(self._new_places(imap, folder), key=self.unreadable.__contains__):
                    if place not in self.copies and place not in self._foreign:
                        tick()
                        self._read(imap, place)

    def remove(self) -> None:
        """Removes the mails that scan() has found. Only UID EXPUNGE spares other deleted mails."""
        with self._session() as imap:
            self.only_flagged = b"UIDPLUS" not in _ok(imap.capability())[-1].upper().split()
            for folder in sorted({place.folder for place in self.copies}):
                validity = self._open(imap, folder, readonly=False)[1]
                uids = [str(place.uid) for place in self.copies if place[:2] == (folder, validity)]
                for start in range(0, len(uids), 100):
                    chosen = ",".join(uids[start:start + 100])
                    _ok(imap.uid("STORE", chosen, "+FLAGS.SILENT", r"(\Deleted)"))
                    if not self.only_flagged:
                        _ok(imap.uid("EXPUNGE", chosen))

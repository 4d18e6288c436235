# SPDX-License-Identifier: GPL-2.0-or-later
"""The mail store: LMTP, IMAP, nginx's route lookup, saslauthd's password check, and a web page."""

import os
import signal
import socket
import ssl
import sys
import time
from collections.abc import Callable
from typing import Optional
from urllib.parse import parse_qsl, unquote

import accounts
import archives
import description
import directory
import imap
import store
from console import ADMIN_PORT
from standin import HOST, ROOT, Stream, burn, obey_knobs, pause, read_headers, record, send, serve

LMTP, IMAP, HTTPS, AUTH = (description.listener(name)[1] for name in ("LMTP", "IMAP", "HTTPS", "AUTH"))
SERVER_CACHE_S = 60 * float(store.CONFIG["ldap_cache_server_maxage"])


class ServerEntry:
    """The cache of this server's entry in LDAP. A failed read is not cached."""

    def __init__(self) -> None:
        self.read_at: Optional[float] = None

    def read(self) -> bool:
        if self.read_at is None or time.monotonic() - self.read_at >= SERVER_CACHE_S:
            if not directory.server_entry():
                return False
            self.read_at = time.monotonic()
        return True

    def before(self, talk: Callable[[Stream], None]) -> Callable[[Stream], None]:
        """A greeting reads the entry for the server's name, and again for its version. Both have defaults."""
        def greet(stream: Stream) -> None:
            self.read()
            self.read()
            talk(stream)
        return greet


def read_data(stream: Stream) -> Optional[bytes]:
    lines: list[bytes] = []
    for line in stream:
        if line == b".\r\n":
            return b"".join(lines)
        lines.append(line.removeprefix(b"."))
    return None


def deliver(stream: Stream, sender: str, recipients: list[accounts.Account], text: bytes) -> None:
    """As in Zimbra, the added headers have the time, and do not name the recipient."""
    now = time.strftime("%a, %-d %b %Y %H:%M:%S +0000 (UTC)", time.gmtime())
    trace = (f"Return-Path: <{sender}>\r\n"
             f"Received: from {HOST} (LHLO {HOST})\r\n by {HOST} with LMTP; {now}\r\n")
    with store.incoming(trace.encode() + text) as mail:
        for account in recipients:
            try:
                store.Mailbox(account).add(mail)
                send(stream, b"250 stored\r\n")
            except store.OverQuota:
                send(stream, b"452 4.2.2 Over quota\r\n")


def converse(stream: Stream) -> None:
    sender = ""
    recipients: list[accounts.Account] = []
    for line in stream:
        verb, address = line[:4].upper(), line.decode().partition("<")[2].partition(">")[0]
        if verb == b"QUIT":
            send(stream, b"221 bye\r\n")
            return
        if verb == b"RCPT":
            if not (account := accounts.find(address)) or account.status == "closed":
                send(stream, b"550 5.1.1 No such user here\r\n")
            elif account.status == "maintenance":
                send(stream, b"450 4.2.1 Mailbox disabled, not accepting messages\r\n")
            else:
                recipients.append(account)
                send(stream, b"250 ok\r\n")
        elif verb == b"DATA":
            send(stream, b"354 go on\r\n")
            if (text := read_data(stream)) is None:
                return
            deliver(stream, sender, recipients, text)
        else:
            sender, recipients = address, []
            send(stream, b"250 ok\r\n")


def lmtp(stream: Stream) -> None:
    send(stream, b"220 LMTP ready\r\n")
    try:
        converse(stream)
    except store.Failure as error:
        print(f"LMTP: {error}", flush=True)
        send(stream, b"421 4.3.2 Service not available\r\n")


def http(stream: Stream) -> None:
    headers = read_headers(stream)
    account = accounts.authenticate(*(unquote(headers.get(key, "")) for key in ("Auth-User", "Auth-Pass")))
    send(stream, f"HTTP/1.0 200 OK\r\nAuth-Status: {'OK' if account else 'LOGIN failed'}\r\n"
         f"Auth-Server: {socket.gethostbyname(HOST)}\r\nAuth-Port: {IMAP}\r\n"
         "Content-Length: 0\r\n\r\n".encode())


def administer(stream: Stream) -> None:
    """zmprov calls here when it has changed an account, and zmmailbox with a file to import."""
    headers = read_headers(stream)
    accounts.cache.clear()
    if "Account" in headers and (account := accounts.find(headers["Account"])):
        data = stream.read(int(headers["Content-Length"]))
        archives.import_mail(store.Mailbox(account), data, dict(parse_qsl(headers["Query"])))
    send(stream, b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")


def bind(*ports: int) -> dict[int, socket.socket]:
    return {port: socket.create_server(("", port), backlog=4096) for port in ports}


def wait_for(host: str, port: int) -> None:
    while True:
        try:
            socket.create_connection((host, port), 5).close()
            return
        except OSError:
            pause(5)


def end(*_: object) -> None:
    obey_knobs("mailboxd-exit")
    os._exit(0)


def main() -> None:
    signal.signal(signal.SIGTERM, end)
    record("jvm", "mailboxd")
    record("launch", "mailboxd")
    entry = ServerEntry()
    if not entry.read():
        sys.exit("mailboxd: LDAP does not answer")
    # Zimbra 10.1.3 opened 7025 after 17 s, 8080 and 7071 after 21 s, and 7073 after 48 s.
    burn("mailboxd", 0, 17 / 48)
    listeners = bind(LMTP, IMAP)
    burn("mailboxd", 0, 21 / 48)
    listeners |= bind(8080, HTTPS, ADMIN_PORT)  # zmmailboxdctl waits only for 8080
    wait_for(*description.listener("MYSQL"))
    burn("mailboxd", 0, 0.9)
    obey_knobs("mailboxd")
    serve(listeners.pop(LMTP), entry.before(lmtp))
    serve(listeners.pop(IMAP), entry.before(imap.talk))

    burn("mailboxd", 0)
    obey_knobs("mailboxd-tls")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{ROOT}/conf/server.crt", f"{ROOT}/conf/server.key")
    listeners |= bind(7072, AUTH)
    record("loaded", "mailboxd")
    serve(listeners.pop(8080), http)
    for port, listener in listeners.items():
        serve(listener, administer if port == ADMIN_PORT else http,
              lambda plain: tls.wrap_socket(plain, server_side=True))
    signal.pause()


if __name__ == "__main__":
    main()

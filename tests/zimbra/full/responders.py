# SPDX-License-Identifier: GPL-2.0-or-later
"""responders.py saslauthd|cbpolicyd|milter: the servers that Postfix asks during an SMTP dialogue."""

import contextlib
import os
import signal
import socket
import ssl
import struct
import sys
from urllib.parse import quote

from standin import ROOT, Stream, read_headers, send, serve

MUX = f"{ROOT}/data/sasl2/state/mux"


def read_counted(stream: Stream, length_bytes: int) -> bytes:
    return stream.read(int.from_bytes(stream.read(length_bytes), "big"))


def mailboxd_accepts(user: bytes, password: bytes) -> bool:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    try:
        with tls.wrap_socket(socket.create_connection(("127.0.0.1", 7073), 8)) as connection:
            connection.sendall(f"GET / HTTP/1.0\r\nAuth-User: {quote(user)}\r\n"
                               f"Auth-Pass: {quote(password)}\r\n\r\n".encode())
            return b"Auth-Status: OK" in connection.recv(4096)
    except OSError:
        return False  # saslauthd's protocol has no temporary failure


def saslauthd(stream: Stream) -> None:
    user, password, _service, _realm = (read_counted(stream, 2) for _ in range(4))
    send(stream, b"\0\2OK" if mailboxd_accepts(user, password) else b"\0\2NO")


def cbpolicyd(stream: Stream) -> None:
    while read_headers(stream):
        send(stream, b"action=dunno\n\n")


def milter(stream: Stream) -> None:
    """Negotiates version 6 without options, and accepts each SMTP connection."""
    while command := read_counted(stream, 4)[:1]:
        if command == b"O":
            send(stream, struct.pack("!IcIII", 13, b"O", 6, 0, 0))
        elif command == b"C":
            send(stream, struct.pack("!Ic", 1, b"a"))


def main(name: str) -> None:
    if name == "saslauthd":
        with contextlib.suppress(FileNotFoundError):
            os.unlink(MUX)
        os.umask(0)
        serve(socket.create_server(MUX, family=socket.AF_UNIX), saslauthd)
    else:
        port, talk = {"cbpolicyd": (10031, cbpolicyd), "milter": (7026, milter)}[name]
        serve(socket.create_server(("127.0.0.1", port)), talk)
    signal.pause()


if __name__ == "__main__":
    main(sys.argv[1])

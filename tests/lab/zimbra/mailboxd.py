# SPDX-License-Identifier: GPL-2.0-or-later
"""The mail store: LMTP, IMAP logins, nginx's route lookup, saslauthd's password check, and a web page."""

import json
import os
import signal
import socket
import ssl

from standin import HOST, ROOT, Stream, burn, obey_knobs, pause, read_headers, record, send, serve

PASSWORD = "secret"


def store(headers: dict[str, str]) -> None:
    with open(f"{ROOT}/store/mails", "ab", buffering=0) as file:
        file.write(b"\n" + json.dumps(headers).encode())  # the newline ends a torn record
        os.fsync(file.fileno())


def lmtp(stream: Stream) -> None:
    send(stream, b"220 LMTP ready\r\n")
    recipients = 0
    for line in stream:
        verb = line[:4].upper()
        if verb == b"QUIT":
            send(stream, b"221 bye\r\n")
            return
        if verb != b"DATA":
            recipients = recipients + 1 if verb == b"RCPT" else 0
            send(stream, b"250 ok\r\n")
            continue
        send(stream, b"354 go on\r\n")
        headers = read_headers(stream)
        if any(text == b".\r\n" for text in stream):
            store(headers)
            send(stream, b"250 stored\r\n" * recipients)


def imap(stream: Stream) -> None:
    send(stream, b"* OK IMAP ready\r\n")
    for line in stream:
        tag, _, command = line.partition(b" ")
        while line.endswith(b"}\r\n"):  # nginx sends the user and the password as literals
            send(stream, b"+ go on\r\n")
            line = stream.readline()
        is_refused = command.upper().startswith(b"LOGIN") and PASSWORD.encode() not in line
        send(stream, tag + (b" NO refused\r\n" if is_refused else b" OK done\r\n"))
        if command.upper().startswith(b"LOGOUT"):
            return


def http(stream: Stream) -> None:
    verdict = "OK" if read_headers(stream).get("Auth-Pass") == PASSWORD else "refused"
    send(stream, f"HTTP/1.0 200 OK\r\nAuth-Status: {verdict}\r\nAuth-Server: 127.0.0.1\r\n"
         "Auth-Port: 7143\r\nContent-Length: 0\r\n\r\n".encode())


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
    listeners = {port: socket.create_server(("", port), backlog=4096)
                 for port in (7025, 7143, 7073, 7072, 8443)}
    wait_for(HOST, 389)
    wait_for("127.0.0.1", 7306)
    burn("mailboxd", 0, 0.9)
    obey_knobs("mailboxd")
    serve(listeners.pop(7025), lmtp)
    serve(listeners.pop(7143), imap)

    burn("mailboxd", 0)
    obey_knobs("mailboxd-tls")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{ROOT}/conf/server.crt", f"{ROOT}/conf/server.key")
    record("loaded", "mailboxd")
    for listener in listeners.values():
        serve(listener, http, lambda plain: tls.wrap_socket(plain, server_side=True))
    serve(socket.create_server(("", 8080)), http)  # zmmailboxdctl waits for this port
    signal.pause()


if __name__ == "__main__":
    main()

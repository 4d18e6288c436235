# SPDX-License-Identifier: GPL-2.0-or-later
"""A small SMTP and IMAP server on 127.0.0.1 with one mailbox, whose store a test can damage."""
import base64
import contextlib
import dataclasses
import itertools
import re
import shlex
import socket
import threading
import time

ADDRESS = "test@got.com"


@dataclasses.dataclass
class Mail:
    data: bytes  # empty: the database has the mail, but its file is gone
    folder: str = "INBOX"
    deleted: bool = False
    stored: float = dataclasses.field(default_factory=time.monotonic)


class Peer:
    def __init__(self, connection):
        self.connection, self.lines, self.is_secure = connection, connection.makefile("rb"), False

    def secure(self, tls):
        self.lines.close()
        self.__init__(tls.wrap_socket(self.connection, server_side=True))
        self.is_secure = True

    def read(self):
        line = self.lines.readline()
        if not line:
            raise ConnectionError
        return line.decode().rstrip("\r\n")

    def say(self, *lines):
        self.connection.sendall(b"".join((line if isinstance(line, bytes) else line.encode()) + b"\r\n"
                                         for line in lines))


class MailServer:
    def __init__(self, tls, ports=(25, 143, 993)):
        self.tls, self.password = tls, "s3cret-word"
        self.capabilities = {"IMAP4rev1", "STARTTLS", "UIDPLUS", "AUTH=PLAIN"}
        self.is_up, self.folder, self.recipient_answer = True, "INBOX", "250 ok"
        self.user = ADDRESS
        self.is_strict = False  # SMTP demands STARTTLS, and a full name or an address in the greeting
        self.queue = None  # a list: mails are acknowledged, but wait there
        self.mails, self.accepted, self.logins = {}, 0, []  # mails by UID; logins: whether each had TLS
        self._uids, self._ids = itertools.count(1), set()
        self.listen("127.0.0.1", ports)

    def listen(self, address, ports):
        self.listeners = {port: socket.create_server((address, port)) for port in ports}
        for port, listener in self.listeners.items():
            threading.Thread(target=self._accept, args=(listener, port), daemon=True).start()

    def close(self, *ports):
        for port in ports or list(self.listeners):
            self.listeners[port].shutdown(socket.SHUT_RDWR)
            self.listeners.pop(port).close()

    def store(self, data, **more):
        self.mails[next(self._uids)] = Mail(data, **more)

    def deliver(self, data):
        """As Zimbra, it drops a mail whose Message-ID it knows."""
        identifier = re.search(rb"Message-ID: (.*)", data)[1]
        if identifier not in self._ids:
            self._ids.add(identifier)
            self.store(data, folder=self.folder)

    def _accept(self, listener, port):
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(listener.accept()[0], port), daemon=True).start()

    def _serve(self, connection, port):
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        peer = Peer(connection)
        with contextlib.suppress(OSError):
            if port == 993:
                peer.secure(self.tls)
            if self.is_up:
                (self._smtp if port == 25 else self._imap)(peer)
        peer.lines.close()
        peer.connection.close()

    def _demand(self, peer, verb, line):
        """Returns whether it has answered."""
        if verb in ("EHLO", "HELO"):
            peer.say(*(("250-mail", "250 STARTTLS") if "." in line else ("504 need a full name",)))
        elif verb == "STAR":
            peer.say("220 go on")
            peer.secure(self.tls)
        elif verb == "MAIL" and not peer.is_secure:
            peer.say("530 5.7.0 Must issue a STARTTLS command first")
        else:
            return False
        return True

    def _smtp(self, peer):
        peer.say("220 mail")
        while (verb := (line := peer.read())[:4].upper()) != "QUIT" and self.is_up:
            if self.is_strict and self._demand(peer, verb, line):
                continue
            if verb == "DATA":
                peer.say("354 go on")
                data = "".join(line + "\r\n" for line in iter(peer.read, ".")).encode()
                if not self.is_up:
                    return
                (self.deliver if self.queue is None else self.queue.append)(data)
                self.accepted += 1
            peer.say(self.recipient_answer if verb == "RCPT" else "250 ok")
        peer.say("221 bye")

    def _log_in(self, peer, line):
        if " LOGIN " in line:
            credentials = shlex.split(line)[2:]
        else:
            peer.say("+ ")
            credentials = base64.b64decode(peer.read()).decode().split("\0")[1:]
        self.logins.append(peer.is_secure)
        return "OK welcome" if credentials == [self.user, self.password] else f"NO cannot accept {line}"

    def _by_uid(self, peer, mails, verb, uids, *rest):
        if uids.endswith(":*"):  # which always includes the last mail
            chosen = [uid for uid in mails if uid >= min(int(uids[:-2]), max(mails))]
        else:
            chosen = [uid for uid in map(int, uids.split(",")) if uid in mails]
        for uid in chosen:
            start, data = f"* {list(mails).index(uid) + 1} FETCH (UID {uid}", mails[uid].data
            if verb == "STORE":
                mails[uid].deleted = True
            elif verb == "EXPUNGE" and mails[uid].deleted and "UIDPLUS" in self.capabilities:
                del self.mails[uid]
            elif rest == ("(UID)",):
                peer.say(start + ")")
            elif rest == ("(BODY.PEEK[])",) and data:
                peer.say(f"{start} BODY[] {{{len(data)}}}", data + b")")
            else:
                return "NO no such blob"
        return "OK done"

    def _imap(self, peer):
        peer.say("* OK mail")
        folder = None
        while self.is_up:
            line = peer.read()
            tag, verb, *words = line.split(" ")
            answer = "OK done"
            if verb in ("SELECT", "EXAMINE"):
                folder = words[0].strip('"')
            mails = {uid: mail for uid, mail in self.mails.copy().items() if mail.folder == folder}
            if verb == "CAPABILITY":
                peer.say("* CAPABILITY " + " ".join(self.capabilities))
            elif verb in ("LOGIN", "AUTHENTICATE"):
                answer = self._log_in(peer, line)
            elif verb == "LIST":
                peer.say('* LIST () "/" "INBOX"', '* LIST (\\Junk) "/" "Unerw&APw-nscht"')
            elif verb in ("SELECT", "EXAMINE"):
                peer.say(f"* {len(mails)} EXISTS", "* OK [UIDVALIDITY 1]",
                         f"* OK [UIDNEXT {max(self.mails.copy(), default=0) + 1}]")
            elif verb == "UID":
                answer = self._by_uid(peer, mails, *words)
            elif verb in ("EXPUNGE", "CLOSE"):
                self.mails = {uid: mail for uid, mail in self.mails.items() if not mail.deleted}
            elif verb == "LOGOUT":
                peer.say("* BYE")
            peer.say(f"{tag} {answer}")
            if verb == "STARTTLS":
                peer.secure(self.tls)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The users of a SystemdCluster: they reach mail and the database at the VIPs, from the clients'
network, and remember what was acknowledged."""

from support.lab.cluster import run
from support.lab.systemd_cluster import DATABASE, MAIL, PASSWORD, SystemdCluster

SEND = """import smtplib, sys
with smtplib.SMTP(sys.argv[1], timeout=20) as server:
    server.sendmail("client@example.org", "anna@localhost", f"Subject: {sys.argv[2]}\\n\\n")
"""
FETCH = """import imaplib, sys
with imaplib.IMAP4(sys.argv[1], timeout=20) as server:
    server.starttls()
    server.login("anna", sys.argv[2])
    server.select(readonly=True)
    for answer in server.fetch("1:*", "(BODY.PEEK[HEADER.FIELDS (SUBJECT)])")[1]:
        if isinstance(answer, tuple):
            print(answer[1].decode().split()[1])
"""
CERTIFICATE = """import imaplib, ssl, sys
with imaplib.IMAP4_SSL(sys.argv[1], timeout=20) as server:
    print(ssl.DER_cert_to_PEM_cert(server.sock.getpeercert(True)), end="")
"""


class Users:
    def __init__(self, lab: SystemdCluster) -> None:
        self.lab = lab
        self.acknowledged: dict[str, set[str]] = {MAIL.name: set(), DATABASE.name: set()}
        lab.exec(lab.wait_holder(DATABASE.name), "runuser", "-u", "postgres", "--", "psql", "-c",
                 "CREATE TABLE IF NOT EXISTS numbers (number int); "
                 f"ALTER ROLE postgres PASSWORD '{PASSWORD}'")

    def _python(self, program: str, *arguments: str, check: bool = True) -> str:
        return self.lab.client("/usr/bin/python3", "-ISc", program, MAIL.address, *arguments,
                               check=check).stdout

    def _sql(self, command: str) -> str:
        """With a node's psql, since this host may have none."""
        node = next(node for node in self.lab.nodes if self.lab.is_on(node))
        return run(self.lab.client_command(
            f"--root=/proc/{self.lab.init_pid(node)}/root", "--wd=/", "env", "-i", f"PGPASSWORD={PASSWORD}",
            "/usr/lib/postgresql/15/bin/psql", "-XqAt", "-h", DATABASE.address, "-U", "postgres", "-c",
            command), timeout=60).stdout

    def _next(self, service: str) -> str:
        number = str(len(self.acknowledged[service]) + 1)
        self.acknowledged[service].add(number)
        return number

    def use_mail(self) -> None:
        """A new mail is accepted at the first attempt, and arrives beside all earlier ones."""
        self._python(SEND, self._next(MAIL.name))
        self.lab.until("every mail is in the mailbox", lambda: self.acknowledged[MAIL.name] <= set(
            self._python(FETCH, PASSWORD, check=False).split()), 30, 0.5)

    def use_database(self) -> None:
        found = self._sql(f"INSERT INTO numbers VALUES ({self._next(DATABASE.name)}); "
                          "SELECT number FROM numbers")
        assert self.acknowledged[DATABASE.name] <= set(found.split())

    def use_both(self) -> None:
        self.use_mail()
        self.use_database()

    def certificate(self) -> str:
        """The one that the IMAP server presents."""
        return self._python(CERTIFICATE)

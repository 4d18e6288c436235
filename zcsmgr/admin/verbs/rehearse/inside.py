# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of a rehearsal that runs in the container. It reads JOB, and writes REPORT.

JOB: "service" of the layout, "config", "node", "network" (the node's namespace), "sysctls", "began"
(time.monotonic()), "command", "account" (the fields of mailtest.account.Account, or null), and "stored_mail"
(the arguments of StoredMail.check()).
REPORT: "steps" ({"at_s", "text"}), "start_s", "untested", "stored_mail", and unless all went well, "failure"
and its "code"."""
import json
import os
import subprocess
import time
from contextlib import suppress
from typing import List

from base import agent
from base.console import Console
from base.host import LONG_S, Host, wait_until
from base.outcome import Failure
from mailtest.account import Account
from mailtest.imap import LoginRefused, Mailbox, Unavailable
from mailtest.sender import Sender
from mailtest.series import Series
from node import cluster
from node.cluster import Json
from verbs.rehearse.stored_mail import StoredMail
from zimbra import roles
from zimbra.zimbra import as_user, helper_program

JOB, REPORT = "/zcsmgr-rehearsal-job.json", "/zcsmgr-rehearsal-report.json"
DELIVERY_S = 180.0


class Rehearsal:
    def __init__(self, host: Host, job: Json) -> None:
        self.report: Json = {"steps": [], "untested": []}
        self._host, self._job, self._console = host, job, Console(as_json=True)
        self._addresses = cluster.resources([job["service"]], "address")
        self._zimbra = cluster.resources([job["service"]], "zimbra")[0]

    def _step(self, text: str) -> None:
        at_s = round(time.monotonic() - self._job["began"], 1)
        self.report["steps"].append({"at_s": at_s, "text": text})
        self._console.line(f"{at_s:7.1f} s  {text}")

    def _make_network(self) -> None:
        """Each interface is one end of a cable whose other end is in the container too."""
        if os.readlink("/proc/self/ns/net") == self._job["network"]:
            raise Failure("the container has the node's network, so nothing was started")
        for path, value in self._job["sysctls"].items():
            with suppress(OSError), open(path, "w", encoding="ascii") as file:
                file.write(value)
        for number, name in enumerate({one["interface"] for one in self._addresses}):
            self._host.run("ip", "link", "add", name, "type", "veth", "peer", "name", f"nowhere{number}")
            for end in name, f"nowhere{number}":
                self._host.run("ip", "link", "set", end, "up")

    def _drive(self, action: str, resource: Json) -> None:
        result = self._host.attempt(helper_program("zcsmgr-resource"), action, self._job["service"]["name"],
                                    resource["name"], "--json", "--config", self._job["config"], "--node",
                                    self._job["node"], timeout_s=LONG_S)
        if result.code != 0:
            texts = [json.loads(line)["text"] for line in result.output.splitlines() if line.startswith("{")]
            raise Failure(f"{resource['name']}: {texts[-1] if texts else result.message}")

    def _why_not_by_postfix(self) -> str:
        home, user = self._zimbra["directory"], self._zimbra["user"]
        enabled = roles.read(self._host, home, user).roles
        if enabled and "mta" not in enabled:
            return "is on another server"
        lookup = self._host.attempt(*as_user(f"{home}/common/sbin/postconf", "-h", "lmtp_host_lookup",
                                             home=home, user=user))
        return "needs a name server" if lookup.code == 0 and "native" not in lookup.output else ""

    def _send(self, series: Series, vips: List[str]) -> None:
        reason = self._why_not_by_postfix()
        if reason:
            self.report["untested"] = [f"delivery by Postfix, which {reason}"]
        sender = Sender(series, vips, by_lmtp=bool(reason))
        if not sender.send():
            raise Failure(f"port {sender.port} did not accept a mail for {series.address}: {sender.error}")
        sender.hang_up()

    def _deliver_and_read(self, account: Account) -> None:
        series, vips = Series(account.address), [one["ip"] for one in self._addresses[:1]] or ["127.0.0.1"]
        mailbox = Mailbox(series, vips, account.user, account.password)

        def has_arrived() -> bool:
            mailbox.scan(lambda: None)
            return any(copy.intact for copy in mailbox.copies.values())

        try:
            mailbox.skip_old_mails()
            self._send(series, vips)
            if not wait_until(has_arrived, DELIVERY_S):
                raise Failure(f"a mail to {account.address} was accepted, but not delivered within "
                              f"{DELIVERY_S:.0f} s")
        except LoginRefused as error:
            raise Failure(f"the IMAP login of {account.user} failed: {error}. Check the password. The copy "
                          "cannot reach an outside directory, so use an account with a password in Zimbra's "
                          "own LDAP") from None
        except Unavailable as error:
            raise Failure(f"IMAP failed: {error}") from None
        self._step("logged in; a new mail was delivered and read")

    def _check_mail(self) -> None:
        if self._job["account"]:
            self._deliver_and_read(Account(*self._job["account"]))

    def _check_stored_mail(self) -> None:
        stored = StoredMail(self._host, self._zimbra)
        self._step("comparing the database with the stored mail")
        self.report["stored_mail"] = stored.check(**self._job["stored_mail"])
        self.report["untested"] += stored.untested

    def _run_command(self, argv: List[str]) -> None:
        try:
            code = subprocess.call(argv)
        except OSError as error:
            raise Failure(f"{argv[0]}: {error.strerror}") from None
        if code != 0:
            raise Failure(f"{argv[0]} exited with {code}")
        self._step("the command has succeeded")
        self._drive("monitor", self._zimbra)
        self._step("health checks passed")
        self._check_mail()

    def run(self) -> None:
        self._make_network()
        self._host.attempt("systemd-tmpfiles", "--create", "--prefix=/run")  # as at boot
        self._step("container started")
        began = time.monotonic()
        for resource in [*self._addresses, self._zimbra]:
            self._drive("start", resource)
        self.report["start_s"] = round(time.monotonic() - began, 1)
        self._step("Zimbra started; health checks passed")
        self._check_mail()
        if self._job["command"]:
            self._run_command(self._job["command"])
        self._check_stored_mail()  # Last: a damaged mail must not prevent the recovery of a mailbox.


def main(zcsmgr: str) -> int:
    """The end of this process ends the container, and Zimbra with it."""
    agent.prepare(os.path.dirname(zcsmgr))
    host = Host(zcsmgr)
    rehearsal = Rehearsal(host, json.loads(host.text(JOB)))
    host.remove(JOB)  # It has the password.
    try:
        rehearsal.run()
    except Failure as failure:
        rehearsal.report.update(failure=str(failure), code=failure.code)
    host.write(REPORT, json.dumps(rehearsal.report))
    return 0

# SPDX-License-Identifier: GPL-2.0-or-later
"""zmmailbox -z [-t SECONDS] [-m ACCOUNT [-A]] [-f FILE | COMMAND...]

As in Zimbra, a script goes on after an error and exits with 0, and an import does not report what it skips.
mailboxd goes on with an import when this program has ended, or has waited for socket_so_timeout."""

import getopt
import sys
from pathlib import Path
from typing import Optional
from urllib.parse import parse_qsl, urlencode, urlsplit

import accounts
import archives
import store
from console import Error, call_mailboxd, interact, require_entry, succeeds

SILENCE_S = int(store.CONFIG["socket_so_timeout"]) / 1000  # As in Zimbra, -t does not change it.


def format_size(size: int) -> str:
    for unit, name in ((2**30, "GB"), (2**20, "MB"), (2**10, "KB")):
        if size > unit:
            return f"{size / unit:.2f} {name}"
    return f"{size} B"


def read_query(url: str) -> dict[str, str]:
    query = dict(parse_qsl(urlsplit(url).query))
    if url.partition("?")[0].strip("/") or query.get("fmt") not in ("tar", "tgz"):
        sys.exit("zmmailbox: the stand-in knows only //?fmt=tar and //?fmt=tgz")
    return query


class Session:
    def __init__(self, is_script: bool) -> None:
        self.is_script = is_script
        self.mailbox: Optional[store.Mailbox] = None
        self.prompt, self.is_admin = "mbox> ", False

    def select(self, *words: str) -> None:
        self.mailbox = None
        as_admin, (key,) = getopt.getopt(list(words), "A", ["admin-priv"])
        account = accounts.from_entry(require_entry(key))
        if account.status == "maintenance":
            raise Error("service.AUTH_EXPIRED", "auth credentials have expired")
        self.mailbox, self.prompt = store.Mailbox(account), f"mbox {account.name}> "
        self.is_admin = bool(as_admin)
        if self.is_script:
            size, count, unread = self.mailbox.totals()
            print(f"mailbox: {account.name}, size: {format_size(size)}, messages: {count}, unread: {unread}\n"
                  f"authenticated as {'zimbra (admin)' if as_admin else key}")

    def selected(self) -> store.Mailbox:
        if not self.mailbox:
            raise Error("zclient.CLIENT_ERROR",
                        "no mailbox opened. select one with authenticate/adminAuthenticate/selectMailbox")
        if self.is_admin:  # REST does not take an administrator's token.
            raise Error("service.FAILURE", "system failure: POST failed, status=401 401")
        return self.mailbox

    def get(self, *words: str) -> None:
        options, (url,) = getopt.getopt(list(words), "o:")
        mailbox, is_compressed = self.selected(), read_query(url)["fmt"] == "tgz"
        with open(options[0][1] if options else sys.stdout.fileno(), "wb", closefd=bool(options)) as output:
            archives.export_mail(mailbox, output, is_compressed)

    def post(self, url: str, path: str) -> None:
        account, query = self.selected().account, urlencode(read_query(url))
        try:
            data = Path(path).read_bytes()
        except OSError as error:
            raise Error("zclient.CLIENT_ERROR", f"file not found: {path}") from error
        call_mailboxd(data, SILENCE_S, Account=account.id, Query=query)

    def execute(self, verb: str, *arguments: str) -> None:
        commands = {("sm", "selectMailbox"): self.select, ("gru", "getRestURL"): self.get,
                    ("pru", "postRestURL"): self.post}
        command = next((command for names, command in commands.items() if verb in names), None)
        call_mailboxd()
        (command or sys.exit(f"zmmailbox: the stand-in does not know {verb}"))(*arguments)


def main() -> None:
    pairs, words = getopt.getopt(sys.argv[1:], "zAt:m:f:")
    options, session = dict(pairs), Session(not words)
    if "-z" not in options:
        sys.exit(__doc__)
    if not succeeds(call_mailboxd):
        sys.exit(2)
    if "-m" in options and not succeeds(session.select, *options.keys() & {"-A"}, options["-m"]):
        sys.exit(2)
    if not words:
        interact(options.get("-f"), lambda: session.prompt, session.execute)
    elif not succeeds(session.execute, *words):
        sys.exit(2)


if __name__ == "__main__":
    main()

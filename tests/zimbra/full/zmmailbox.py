# SPDX-License-Identifier: GPL-2.0-or-later
"""zmmailbox -z [-t SECONDS] [-m ACCOUNT [-A]] [-f FILE | COMMAND...]

As in Zimbra, a script goes on after an error and exits with 0, and an import does not report what it skips.
Unlike Zimbra's, this program writes to the store itself."""

import getopt
import io
import json
import sys
import tarfile
from pathlib import PurePosixPath
from typing import IO, Optional
from urllib.parse import parse_qsl, urlsplit

import accounts
import store
from console import Error, call_mailboxd, interact, require_entry, succeeds
from standin import obey_knobs

MAX_LINE_BYTES = 10240  # zimbra_lmtp_max_line_length
OWNER_WRITE = 0o200  # An entry without this bit is unread.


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


def export_mail(mailbox: store.Mailbox, output: IO[bytes], is_compressed: bool) -> None:
    with tarfile.open(fileobj=output, mode="w|gz" if is_compressed else "w|") as archive:
        for path, folder in mailbox.folders().items():
            for mail in mailbox.mails(folder):
                meta = json.dumps({"id": mail.uid}).encode()
                for suffix, data in ((".meta", meta), ("", store.read_blob(mail.blob))):
                    entry = tarfile.TarInfo(f"{path}/{mail.uid:010}.eml{suffix}")
                    entry.size, entry.mtime = len(data), mail.date
                    entry.mode = 0o644 if "Seen" in mail.flags else 0o444
                    archive.addfile(entry, io.BytesIO(data))


def import_mail(mailbox: store.Mailbox, archive: tarfile.TarFile) -> None:
    """Only a mail that Zimbra has exported, with a .meta entry, is skipped if its folder has it."""
    has_meta = False
    for entry in archive:
        has_meta |= entry.name.endswith(".meta")
        if not entry.name.endswith(".eml") or not (file := archive.extractfile(entry)):
            continue
        text, path = file.read(), str(PurePosixPath(entry.name).parent).strip("/.") or "Inbox"
        folder = mailbox.find_folder(path) or mailbox.create_folder(path)
        if max(map(len, text.split(b"\n"))) > MAX_LINE_BYTES or has_meta and mailbox.has(folder, text):
            continue
        with store.incoming(text) as mail:
            mailbox.add(mail, folder, int(entry.mtime), r"\Seen" if entry.mode & OWNER_WRITE else "")
        obey_knobs("zmmailbox-import")


class Session:
    def __init__(self, is_script: bool) -> None:
        self.is_script = is_script
        self.mailbox: Optional[store.Mailbox] = None
        self.prompt = "mbox> "

    def select(self, *words: str) -> None:
        self.mailbox = None
        as_admin, (key,) = getopt.getopt(list(words), "A", ["admin-priv"])
        account = accounts.from_entry(require_entry(key))
        if account.status != "active" and not as_admin:
            raise Error("service.AUTH_EXPIRED", "auth credentials have expired")
        self.mailbox, self.prompt = store.Mailbox(account), f"mbox {account.name}> "
        if self.is_script:
            size, count, unread = self.mailbox.totals()
            print(f"mailbox: {account.name}, size: {format_size(size)}, messages: {count}, unread: {unread}\n"
                  f"authenticated as {'zimbra (admin)' if as_admin else key}")

    def selected(self) -> store.Mailbox:
        if not self.mailbox:
            raise Error("zclient.CLIENT_ERROR",
                        "no mailbox opened. select one with authenticate/adminAuthenticate/selectMailbox")
        return self.mailbox

    def get(self, *words: str) -> None:
        options, (url,) = getopt.getopt(list(words), "o:")
        mailbox, is_compressed = self.selected(), read_query(url)["fmt"] == "tgz"
        with open(options[0][1] if options else sys.stdout.fileno(), "wb", closefd=bool(options)) as output:
            export_mail(mailbox, output, is_compressed)

    def post(self, url: str, path: str) -> None:
        mailbox, query = self.selected(), read_query(url)
        try:
            file = open(path, "rb")
        except OSError as error:
            raise Error("zclient.CLIENT_ERROR", f"file not found: {path}") from error
        if query.get("resolve") == "reset":
            mailbox.delete([mail for folder in mailbox.folders().values() for mail in mailbox.mails(folder)])
        try:
            with file, tarfile.open(fileobj=file, mode="r|gz" if query["fmt"] == "tgz" else "r|") as archive:
                import_mail(mailbox, archive)
        except (store.OverQuota, tarfile.TarError, *store.Failure):
            pass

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

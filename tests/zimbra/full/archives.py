# SPDX-License-Identifier: GPL-2.0-or-later
"""A mailbox as a tar file, for getRestURL and postRestURL."""

import contextlib
import io
import json
import tarfile
from pathlib import PurePosixPath
from typing import IO

import store
from standin import obey_knobs

MAX_LINE_BYTES = 10240  # zimbra_lmtp_max_line_length
MAX_NAME_BYTES = 100  # Zimbra ignores the PAX header of a longer name.
OWNER_WRITE = 0o200  # An entry without this bit is unread.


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


def add_entries(mailbox: store.Mailbox, archive: tarfile.TarFile) -> None:
    """Only a mail that Zimbra has exported, with a .meta entry, is skipped if its folder has it."""
    has_meta = False
    for entry in archive:
        has_meta |= entry.name.endswith(".meta")
        path = str(PurePosixPath(entry.name).parent).strip("/.") or "Inbox"
        is_valid = entry.name.endswith(".eml") and len(entry.name) <= MAX_NAME_BYTES and ":" not in path
        if not is_valid or not (file := archive.extractfile(entry)):
            continue
        text, folder = file.read(), mailbox.find_folder(path) or mailbox.create_folder(path)
        if max(map(len, text.split(b"\n"))) > MAX_LINE_BYTES or has_meta and mailbox.has(folder, text):
            continue
        with store.incoming(text) as mail:
            mailbox.add(mail, folder, int(entry.mtime), r"\Seen" if entry.mode & OWNER_WRITE else "")
        obey_knobs("zmmailbox-import")


def import_mail(mailbox: store.Mailbox, data: bytes, query: dict[str, str]) -> None:
    """As in Zimbra, it reports neither a skipped entry nor an early end."""
    if query.get("resolve") == "reset":
        mailbox.delete([mail for folder in mailbox.folders().values() for mail in mailbox.mails(folder)])
    with contextlib.suppress(store.OverQuota, tarfile.TarError, *store.Failure):
        with tarfile.open(fileobj=io.BytesIO(data), mode="r|gz" if query["fmt"] == "tgz" else "r|") as tar:
            add_entries(mailbox, tar)

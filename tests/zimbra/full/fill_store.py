# SPDX-License-Identifier: GPL-2.0-or-later
"""fill_store.py MAILS MAILBOXES NEWEST: stores old mails, much faster than by delivery.

MAILBOXES is a number of new mailboxes that have no account, or addresses with commas between them.
NEWEST is the time of the newest mail; the others are a second apart."""

import os
import sys
import uuid

import accounts
from standin import ROOT
from store import INBOX, MESSAGE, Mailbox, blob_path, digest, transaction


def fill(mailbox: Mailbox, numbers: range, newest: int) -> None:
    with transaction() as sql:
        (uid, change), rows = mailbox.allocate(sql, len(numbers)), []
        for step, number in enumerate(numbers):
            blob = blob_path(f"{ROOT}/store", mailbox.id, uid + step, change + step)
            blob.parent.mkdir(parents=True, exist_ok=True)
            text, date = f"Subject: old {number}\r\n\r\nHello\r\n".encode(), newest - number
            blob.write_bytes(text)
            os.utime(blob, (date, date))
            rows.append((mailbox.id, uid + step, MESSAGE, INBOX, 1, date, len(text), digest(text),
                         change + step, ""))
        sql.executemany(f"INSERT INTO {mailbox.items} (mailbox_id, id, type, folder_id, locator, date, size, "
                        f"blob_digest, mod_content, headers) VALUES ({', '.join(['%s'] * 10)})", rows)


def main(mails: str, mailboxes: str, newest: str) -> None:
    if mailboxes.isdigit():
        owners = [accounts.Account(str(uuid.uuid4()), f"old{one}@got.com") for one in range(int(mailboxes))]
    else:
        owners = [accounts.find(name) or sys.exit(f"no account {name}") for name in mailboxes.split(",")]
    for first, owner in enumerate(owners):
        fill(Mailbox(owner), range(first, int(mails), len(owners)), int(newest))
    os.execvp("sync", ["sync", "--file-system", ROOT])


if __name__ == "__main__":
    main(*sys.argv[1:])

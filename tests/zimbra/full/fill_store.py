# SPDX-License-Identifier: GPL-2.0-or-later
"""fill_store.py MAILS MAILBOXES NEWEST: stores old mails in new mailboxes, much faster than by delivery.

NEWEST is the time of the newest mail; the others are a second apart."""

import os
import sys
import uuid

from standin import ROOT
from store import blob_path, transaction


def main(mails: int, mailboxes: int, newest: int) -> None:
    with transaction() as sql:
        for first in range(mailboxes):
            numbers = range(first, mails, mailboxes)
            sql.execute("INSERT INTO mailbox (account_id, item_id_checkpoint) VALUES (%s, %s)",
                        [str(uuid.uuid4()), 256 + len(numbers)])
            mailbox, rows = sql.lastrowid, []
            for uid, number in enumerate(numbers, 257):
                blob = blob_path(f"{ROOT}/store", mailbox, uid)
                blob.parent.mkdir(parents=True, exist_ok=True)
                size = blob.write_bytes(f"Subject: old {number}\r\n\r\nHello\r\n".encode())
                rows.append((mailbox, uid, 1, newest - number, size, ""))
            sql.executemany("INSERT INTO mboxgroup1.mail_item (mailbox_id, id, locator, date, size, headers) "
                            "VALUES (%s, %s, %s, %s, %s, %s)", rows)
    os.execvp("sync", ["sync", "--file-system", ROOT])


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))

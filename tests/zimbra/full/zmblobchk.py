# SPDX-License-Identifier: GPL-2.0-or-later
"""zmblobchk [--mailboxes IDS] [--volumes IDS] start

It prints Zimbra's lines for a missing blob, a wrong size and a blob without a row, and exits with 0."""

import argparse
import sys
from pathlib import Path

from store import blob_path, transaction


def numbers(text: str) -> list[int]:
    return [int(number) for number in text.split(",")]


def check(mailbox: int, volume: int, directory: str) -> None:
    with transaction() as sql:
        sql.execute("SELECT id, size FROM mboxgroup1.mail_item WHERE mailbox_id = %s AND locator = %s",
                    [mailbox, volume])
        rows = {blob_path(directory, mailbox, uid): (uid, size) for uid, size in sql}
    files = set(Path(f"{directory}/{mailbox >> 12}/{mailbox}/msg").glob("*/*.msg"))
    for blob, (uid, size) in rows.items():
        item = f"Mailbox {mailbox}, item {uid}, rev {uid}, volume {volume}, {blob}"
        if blob not in files:
            print(f"{item}: blob not found.")
        elif (found := len(blob.read_bytes())) != size:
            print(f"{item}: incorrect data size.  Expected {size}, was {found}.  File size is {found}.")
    for blob in files - set(rows):
        print(f"Mailbox {mailbox}, volume {volume}, {blob}: unexpected blob.  "
              f"File size is {blob.stat().st_size}.")


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("-m", "--mailboxes", type=numbers)
    parser.add_argument("--volumes", type=numbers)
    parser.add_argument("verb", nargs="?")
    options = parser.parse_args()
    if options.verb != "start":
        parser.print_usage(sys.stderr)  # and exit with 0
        return
    with transaction() as sql:
        sql.execute("SELECT id, path FROM volume WHERE type != 10")
        volumes = dict(sql.fetchall())
        sql.execute("SELECT id FROM mailbox")
        mailboxes = [row[0] for row in sql]
    for mailbox in options.mailboxes or mailboxes:
        print(f"Checking mailbox {mailbox}.")
        for volume in options.volumes or volumes:
            check(mailbox, volume, volumes.get(volume) or sys.exit(f"Index volume {volume} is not supported"))


if __name__ == "__main__":
    main()

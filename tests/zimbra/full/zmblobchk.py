# SPDX-License-Identifier: GPL-2.0-or-later
"""zmblobchk [--mailboxes IDS] [--volumes IDS] start

It prints Zimbra's lines for a missing blob, a wrong size and a blob without a row, and exits with 0."""

import argparse
import sys

from store import blob_path, item_table, mailbox_path, read_blob, transaction


def numbers(text: str) -> list[int]:
    return [int(number) for number in text.split(",")]


def check(mailbox: int, volume: int, directory: str) -> None:
    with transaction() as sql:
        sql.execute(f"SELECT id, mod_content, size FROM {item_table(mailbox)} "
                    "WHERE mailbox_id = %s AND locator = %s", [mailbox, volume])
        rows = {blob_path(directory, mailbox, uid, change): (uid, change, size) for uid, change, size in sql}
    files = set(mailbox_path(directory, mailbox).glob("msg/*/*"))
    for blob, (uid, change, size) in rows.items():
        item = f"Mailbox {mailbox}, item {uid}, rev {change}, volume {volume}, {blob}"
        if blob not in files:
            print(f"{item}: blob not found.")
        elif (found := len(read_blob(blob))) != size:
            print(f"{item}: incorrect data size.  Expected {size}, was {found}.  "
                  f"File size is {blob.stat().st_size}.")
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

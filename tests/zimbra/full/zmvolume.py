# SPDX-License-Identifier: GPL-2.0-or-later
"""zmvolume -l | -a -n NAME -t TYPE -p PATH | -e -id ID -c true|false [-ct BYTES] | -sc -id ID | -d -id ID"""

import argparse
import os
import sys
from typing import Optional

from store import transaction

TYPES = {"primaryMessage": 1, "secondaryMessage": 2, "index": 10}
CURRENT = {1: "message_volume_id", 2: "secondary_message_volume_id", 10: "index_volume_id"}


def add(name: str, kind: str, path: str) -> None:
    if not (os.path.isabs(path) and os.path.isdir(path) and os.access(path, os.W_OK)):
        sys.exit(f"zmvolume: {path} is not a writable directory")
    with transaction() as sql:
        sql.execute("INSERT INTO volume (type, name, path) VALUES (%s, %s, %s)", [TYPES[kind], name, path])
        print(f"Volume {sql.lastrowid} is created")


def volumes() -> dict[int, tuple[str, int, str, bool, int, bool]]:
    """Name, type, path, whether it compresses, the threshold, and whether it is current, by id."""
    with transaction() as sql:
        sql.execute("SELECT id, name, type, path, compress_blobs, compression_threshold, "
                    f"id IN ({', '.join(CURRENT.values())}) FROM volume, current_volumes ORDER BY id")
        return {row[0]: row[1:] for row in sql}


def show() -> None:
    names = {number: name for name, number in TYPES.items()}
    for number, (name, kind, path, compresses, threshold, is_current) in volumes().items():
        compressed = f"true\t         threshold: {threshold} bytes" if compresses else "false"
        print(f" Volume id: {number}\n      name: {name}\n      type: {names[kind]}\n      path: {path}\n"
              f"compressed: {compressed}\n   current: {'true' if is_current else 'false'}\n")


def edit(number: int, compresses: bool, threshold: Optional[int]) -> None:
    with transaction() as sql:
        sql.execute("UPDATE volume SET compress_blobs = %s, compression_threshold = "
                    "IFNULL(%s, compression_threshold) WHERE id = %s", [compresses, threshold, number])


def change(number: int, is_deletion: bool) -> None:
    _, kind, *_, is_current = volumes().get(number) or sys.exit(f"zmvolume: there is no volume {number}")
    if is_deletion and is_current:
        sys.exit(f"zmvolume: volume {number} is current; make another one current first")
    with transaction() as sql:
        sql.execute("DELETE FROM volume WHERE id = %s" if is_deletion else
                    f"UPDATE current_volumes SET {CURRENT[kind]} = %s", [number])


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__, allow_abbrev=False)
    verbs = parser.add_mutually_exclusive_group(required=True)
    for short, long in (("-l", "--list"), ("-a", "--add"), ("-e", "--edit"), ("-sc", "--setCurrent"),
                        ("-d", "--delete")):
        verbs.add_argument(short, long, action="store_true")
    parser.add_argument("-id", "--id", type=int)
    parser.add_argument("-n", "--name")
    parser.add_argument("-t", "--type", choices=TYPES)
    parser.add_argument("-p", "--path")
    parser.add_argument("-c", "--compressBlobs", choices=("true", "false"))
    parser.add_argument("-ct", "--compressionThreshold", type=int)
    options = parser.parse_args()
    if options.list:
        show()
    elif options.add and options.name and options.type and options.path:
        add(options.name, options.type, options.path)
    elif options.edit and options.id and options.compressBlobs:
        edit(options.id, options.compressBlobs == "true", options.compressionThreshold)
    elif (options.setCurrent or options.delete) and options.id:
        change(options.id, options.delete)
    else:
        parser.error("an option is missing")


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-2.0-or-later
"""main.py DRBD_RESOURCE MOUNT_ROOT LIST_FILE SINCE_S DEADLINE_MS (DISK FSTYPE DIRECTORY)...

Lists the mail that discarding the local replica would lose. zcsmgrd runs this program (drbd_examine.c).
DEADLINE_MS is of CLOCK_MONOTONIC. Prints the JSON lines of listing.py, or fails with the reason."""
import sys
import time

from listing import Listing
from replica import MountError, Replica


def main(resource: str, root: str, list_file: str, since_s: str, deadline_ms: str, *filesystems: str) -> None:
    deadline_s = int(deadline_ms) / 1000
    replica = Replica(resource, root)
    for at in range(0, len(filesystems), 3):
        replica.mount(*filesystems[at:at + 3])
    listing = Listing(root, int(since_s), replica.remark)
    listing.search(until_s=(time.monotonic() + deadline_s) / 2)
    listing.report(list_file, until_s=deadline_s)


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except MountError as error:
        sys.exit(str(error))

# SPDX-License-Identifier: GPL-2.0-or-later
"""Notices whether any process opens a file or a directory of the snapshot, by fanotify(7).

An incremental backup opens directories even if nothing is new. `test -e` opens nothing."""
import ctypes
import os
import select
from contextlib import contextmanager
from typing import Callable, Iterator

FAN_CLOEXEC, FAN_OPEN, FAN_ONDIR, AT_FDCWD = 0x1, 0x20, 0x40000000, -100
FAN_MARK_ADD, FAN_MARK_MOUNT, FAN_MARK_FILESYSTEM = 0x1, 0x10, 0x100


@contextmanager
def watched(directory: str, warn: Callable[[str], None]) -> Iterator[Callable[[], bool]]:
    """Gives a function that says whether anything was opened. The events are never read: the kernel drops
    those beyond its limit, and no process waits for them."""
    libc = ctypes.CDLL(None, use_errno=True)
    fd = libc.fanotify_init(FAN_CLOEXEC, os.O_RDONLY)
    try:
        # Linux before 4.20 can watch only one mount of the file system.
        if fd >= 0 and any(libc.fanotify_mark(fd, FAN_MARK_ADD | scope, ctypes.c_uint64(FAN_OPEN | FAN_ONDIR),
                                              AT_FDCWD, os.fsencode(directory)) == 0
                           for scope in (FAN_MARK_FILESYSTEM, FAN_MARK_MOUNT)):
            yield lambda: bool(select.select([fd], [], [], 0)[0])
        else:
            warn("Warning: zcsmgr cannot see whether the command reads the snapshot. fanotify: "
                 f"{os.strerror(ctypes.get_errno())}")
            yield lambda: True
    finally:
        if fd >= 0:
            os.close(fd)

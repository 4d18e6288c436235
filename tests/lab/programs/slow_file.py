# SPDX-License-Identifier: GPL-2.0-or-later
"""slow_file.py FOLDER: the FUSE server below a SlowDisk. It serves FOLDER/image as FOLDER/served, and
writes at the rate in FOLDER/rate."""

import ctypes
import os
import struct
import sys
import time
from pathlib import Path

from support.drivers.slow_disk import MIB, SIZE

GETATTR, OPEN, READ, WRITE, RELEASE, FSYNC, FLUSH, INIT, INTERRUPT = 3, 14, 15, 16, 18, 20, 25, 26, 36
ANSWERS = {
    INIT: struct.pack("IIIIHHI40x", 7, 26, 0, 32, 0, 0, 128 << 10),
    GETATTR: struct.pack("QI4xQQQ36xIIIIII4x", 3600, 0, 1, SIZE, SIZE // 512, 0o100600, 1, 0, 0, 0, 4096),
    OPEN: struct.pack("QI4x", 0, 1),  # direct I/O, or the page cache would hide the delay
    RELEASE: b"", FSYNC: b"", FLUSH: b"",
}


def delay(folder, size):
    while not (rate := float((folder / "rate").read_text())):
        time.sleep(0.05)
    time.sleep(size / MIB / rate)


def serve(folder):
    fuse, image = os.open("/dev/fuse", os.O_RDWR), os.open(folder / "image", os.O_RDWR)
    options = f"fd={fuse},rootmode=100000,user_id=0,group_id=0".encode()
    if ctypes.CDLL(None).mount(b"slow", bytes(folder / "served"), b"fuse", ctypes.c_ulong(0), options) != 0:
        sys.exit("mount failed")
    print("ready", flush=True)
    while True:
        request = os.read(fuse, 2 * MIB)
        code, unique = struct.unpack_from("4xIQ", request)
        reply = ANSWERS.get(code)
        if code == INTERRUPT:
            continue
        if code in (READ, WRITE):
            offset, size = struct.unpack_from("8xQI", request, 40)
        if code == READ:
            reply = os.pread(image, size, offset)
        if code == WRITE:
            delay(folder, size)
            reply = struct.pack("I4x", os.pwrite(image, request[80:80 + size], offset))
        error = -38 if reply is None else 0  # ENOSYS
        os.write(fuse, struct.pack("IiQ", 16 + len(reply or b""), error, unique) + (reply or b""))


if __name__ == "__main__":
    serve(Path(sys.argv[1]))

# SPDX-License-Identifier: GPL-2.0-or-later
"""fuse_server.py FOLDER SOURCE DIRECTORY ...: a mount helper that leaves a FUSE server running, as sshfs
does. It serves an empty directory. Files in FOLDER control it:

    error    opening the directory fails with this errno
    lingers  it does not exit when it is unmounted; with the text "stubborn", not at SIGTERM either
    flushed  is written when it exits in an orderly way
"""
import ctypes
import errno
import os
import signal
import struct
import sys
from pathlib import Path

FORGET, GETATTR, STATFS, INIT, OPENDIR, READDIR, RELEASEDIR, INTERRUPT = 2, 3, 17, 26, 27, 28, 29, 36
ANSWERS = {
    INIT: struct.pack("4I2HI", 7, 22, 0, 0, 0, 0, 4096),
    GETATTR: struct.pack("Q2I6Q10I", 0, 0, 0, 1, *[0] * 8, 0o40755, 2, *[0] * 5),
    STATFS: struct.pack("5Q10I", *[1 << 30] * 5, 4096, 255, 4096, *[0] * 7),
    OPENDIR: bytes(16),
    READDIR: b"",
    RELEASEDIR: b"",
}


def serve(folder: Path, device: int) -> None:
    """Returns when it is unmounted."""
    while True:
        try:
            operation, request = struct.unpack_from("4xIQ", os.read(device, 1 << 17))
            if operation in (FORGET, INTERRUPT):
                continue
            error = 0 if operation in ANSWERS else errno.ENOSYS
            if operation == OPENDIR and (folder / "error").exists():
                error = int((folder / "error").read_text())
            body = b"" if error else ANSWERS[operation]
            os.write(device, struct.pack("IiQ", 16 + len(body), -error, request) + body)
        except OSError as failure:
            if failure.errno != errno.ENOENT:  # a request that was withdrawn
                return


def main(folder: Path, directory: str) -> None:
    def finish(*_: object) -> None:
        (folder / "flushed").touch()
        os._exit(0)

    device = os.open("/dev/fuse", os.O_RDWR)
    options = f"fd={device},rootmode=40000,user_id=0,group_id=0".encode()
    if ctypes.CDLL(None).mount(b"its-own-name", directory.encode(), b"fuse.test", 0, options) != 0:
        sys.exit("mount failed")
    lingers = (folder / "lingers").read_text() if (folder / "lingers").exists() else None
    signal.signal(signal.SIGTERM, signal.SIG_IGN if lingers == "stubborn" else finish)
    if os.fork() != 0:
        return
    os.setsid()
    for descriptor in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
    serve(folder, device)
    while lingers is not None:
        signal.pause()
    finish()


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[3])

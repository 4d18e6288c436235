# SPDX-License-Identifier: GPL-2.0-or-later
"""holding.py WAY PATH: keeps a file system busy in a way that is hard to find or to end, and says
so."""
import array
import ctypes
import os
import signal
import socket as sockets
import sys
import threading

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_FS, CLONE_FILES = 0x200, 0x400
SYS_EXIT = {"x86_64": 60, "aarch64": 93}[os.uname().machine]


def ready() -> None:
    print("ready", flush=True)


def go_on() -> None:
    ready()
    threading.Event().wait()


def first_thread_ended(path: str) -> None:
    """The process goes on in another thread; its own folder in /proc is as good as empty."""
    kept = os.open(path, os.O_RDONLY)
    threading.Thread(target=go_on).start()
    LIBC.syscall(SYS_EXIT, 0)
    os.close(kept)


def thread_apart(path: str) -> None:
    """A thread with a directory and descriptors of its own."""
    def leave() -> None:
        if LIBC.unshare(CLONE_FS | CLONE_FILES) != 0:
            raise OSError(ctypes.get_errno(), "unshare")
        os.open(path, os.O_RDONLY)
        go_on()
    threading.Thread(target=leave).start()


def send(descriptor: int) -> sockets.socket:
    """The other end of a pair of sockets, in which the descriptor waits; nobody else has it."""
    near, far = sockets.socketpair()
    near.sendmsg([b"?"], [(sockets.SOL_SOCKET, sockets.SCM_RIGHTS, array.array("i", [descriptor]))])
    near.detach()
    return far


def in_a_socket(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    kept = send(descriptor)
    os.close(descriptor)
    ready()
    signal.pause()
    kept.close()


def in_a_socket_in_a_socket(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    inner = send(descriptor)
    os.close(descriptor)
    outer = send(inner.fileno())
    inner.close()
    ready()
    signal.pause()
    outer.close()


def busy_and_stubborn(path: str) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    with open(os.path.join(path, "held"), "w", encoding="ascii"):
        ready()
        signal.pause()


def dead_server(path: str) -> None:
    """Mounts what looks like another machine's file system, and never answers."""
    server = os.open("/dev/fuse", os.O_RDWR)
    options = f"fd={server},rootmode=40000,user_id=0,group_id=0".encode()
    if LIBC.mount(b"nas:/backup", path.encode(), b"fuse.sshfs", 0, options) != 0:
        raise OSError(ctypes.get_errno(), "mount")
    ready()
    signal.pause()


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])

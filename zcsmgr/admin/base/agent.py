# SPDX-License-Identifier: GPL-2.0-or-later
"""The operations on a machine. They are called directly for this node. For another machine, ssh.py sends
this file to python3 there, so it imports only the standard library.

Request: [OPERATION, ARGUMENT...]. Answer: {"value": ...} or {"error": TEXT}. Each is one line of JSON.
Bytes travel as UTF-8 with surrogate escapes, so that a file in any encoding is written back unchanged."""
import errno
import fcntl
import glob
import json
import os
import select
import signal
import socket
import stat
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any, Callable, Dict, List, Optional

GREETING = "zcsmgr-agent-ready"
LOCK = "/run/zcsmgr-setup.lock"
LOCK_WAIT_S = 20
ENDING_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM)
NOT_FOUND = 127
PROBE, PROBE_S = b"zcsmgr-setup-probe", 3
UTF8_LOCALE = "C.UTF-8"
SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_held_locks: List[int] = []


def encode(text: str) -> bytes:
    return text.encode("utf-8", "surrogateescape")


def decode(data: bytes) -> str:
    return data.decode("utf-8", "surrogateescape")


def prepare(program_directory: str) -> None:
    """The PATH of `su` and of ssh may lack the sbin directories. The working directory may get unmounted."""
    os.environ["PATH"] = ":".join(filter(None, (program_directory, os.environ.get("PATH"), SYSTEM_PATH)))
    os.umask(0o022)
    os.chdir("/")


def run(argv: List[str], stdin: str, timeout_s: float) -> List[Any]:
    """Returns the exit code, or None after the timeout; standard output; and standard error."""
    # Files, not pipes: a server that the command starts may keep them open.
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        try:
            process = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=output, stderr=errors,
                                       env={**os.environ, "LC_ALL": "C"}, start_new_session=True)
        except FileNotFoundError:
            return [NOT_FOUND, "", f"{argv[0]} is not installed"]
        try:
            with suppress(subprocess.TimeoutExpired):
                process.communicate(encode(stdin), timeout_s)
        finally:
            if process.poll() is None:  # Not waited for: it may be blocked on a frozen disk.
                os.killpg(process.pid, signal.SIGKILL)
        output.seek(0)
        errors.seek(0)
        return [process.returncode, decode(output.read()), decode(errors.read())]


def read(path: str) -> Optional[str]:
    try:
        with open(path, "rb") as file:
            return decode(file.read())
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return None


def sync_directory(path: str) -> None:
    fd = os.open(path, os.O_RDONLY)
    try:
        os.fsync(fd)
    finally:
        os.close(fd)


def write(path: str, text: str, mode: int) -> None:
    """After a power failure the file is either old or new. Its owner and a symbolic link stay."""
    path = os.path.realpath(path)
    directory, name = os.path.split(path)
    new = os.path.join(directory, f".{name}.new")
    os.makedirs(directory, exist_ok=True)
    remove(new)
    with open(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(encode(text))
        file.flush()
        with suppress(FileNotFoundError):
            old = os.stat(path)
            os.fchown(file.fileno(), old.st_uid, old.st_gid)
        os.fchmod(file.fileno(), mode)
        with suppress(OSError):  # a new file, or no SELinux
            os.setxattr(new, "security.selinux", os.getxattr(path, "security.selinux"))
        os.fsync(file.fileno())
    os.rename(new, path)
    sync_directory(directory)


def remove(path: str) -> None:
    with suppress(FileNotFoundError):
        os.unlink(path)
        sync_directory(os.path.dirname(path))


def describe(path: str) -> Optional[Dict[str, Any]]:
    """Follows symbolic links. "block" is the number of a block device, as "MAJOR:MINOR"."""
    try:
        found = os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return None
    number = f"{os.major(found.st_rdev)}:{os.minor(found.st_rdev)}"
    return {"path": os.path.realpath(path), "mode": stat.S_IMODE(found.st_mode),
            "block": number if stat.S_ISBLK(found.st_mode) else ""}


def entries(directory: str) -> List[str]:
    return sorted(os.listdir(directory)) if os.path.isdir(directory) else []


def matches(pattern: str) -> List[str]:
    return sorted(glob.glob(pattern))


def which(program: str) -> Optional[str]:
    paths = (os.path.join(directory, program) for directory in os.get_exec_path())
    return next((path for path in paths if os.path.isfile(path) and os.access(path, os.X_OK)), None)


def is_busy(device: str) -> bool:
    """The kernel refuses an exclusive open if the device is mounted in any namespace, or has a holder."""
    try:
        os.close(os.open(device, os.O_RDONLY | os.O_EXCL))
    except OSError as error:
        if error.errno != errno.EBUSY:
            raise
        return True
    return False


def read_blocks(device: str, offsets: List[int], size: int) -> List[str]:
    """Returns each block in hexadecimal, without trailing zeros. DRBD writes past the page cache of its
    backing disk, so the cache is dropped first."""
    with open(device, "rb", buffering=0) as file:
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        return [os.pread(file.fileno(), size, offset).rstrip(b"\0").hex() for offset in offsets]


def connect(address: str, port: int) -> str:
    """Returns why a TCP connection fails, or an empty string."""
    try:
        socket.create_connection((address, port), 5).close()
    except OSError as error:
        return error.strerror or str(error)
    return ""


def _socket(protocol: str, address: str) -> socket.socket:
    return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET,
                         socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM)


def _listen(protocol: str, address: str, number: int) -> Optional[socket.socket]:
    """None if a server has the port. The address may be one that a router translates."""
    listener = _socket(protocol, address)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, protocol == "tcp")
    for own in (address, ""):
        try:
            listener.bind((own, number))
            if protocol == "tcp":
                listener.listen()
            return listener
        except OSError as error:
            if error.errno != errno.EADDRNOTAVAIL:
                break
    listener.close()
    return None


_listeners: List[Optional[socket.socket]] = []


def open_ports(ports: List[List[Any]]) -> None:
    """Listens until close_ports(). Each port is [PROTOCOL, ADDRESS, NUMBER, SOURCE ADDRESS or ""]."""
    _listeners[:] = [_listen(*port[:3]) for port in ports]


def _send_probe(port: List[Any]) -> bool:
    protocol, address, number, source = port
    with suppress(OSError), _socket(protocol, address) as sender:
        sender.settimeout(PROBE_S)
        sender.bind((source, 0))
        if protocol == "tcp":
            sender.connect((address, number))
        else:
            for _ in range(3):  # One may get lost.
                sender.sendto(PROBE, (address, number))
        return True
    return False


def send_probes(ports: List[List[Any]]) -> List[bool]:
    """Whether each TCP connection was made, and each datagram sent."""
    with ThreadPoolExecutor(len(ports) or 1) as pool:
        return list(pool.map(_send_probe, ports))


def time_connections(port: List[Any], count: int) -> float:
    """The shortest of so many TCP handshakes, in milliseconds; 0 if the first fails."""
    times = []
    for _ in range(count):
        began = time.monotonic()
        if not _send_probe(port):
            break
        times.append(1000 * (time.monotonic() - began))
    return min(times, default=0.0)


def _has_probe(listener: socket.socket, deadline: float) -> bool:
    while select.select([listener], [], [], max(deadline - time.monotonic(), 0))[0]:
        if listener.recv(len(PROBE)) == PROBE:  # A running Corosync sends here too.
            return True
    return False


def close_ports() -> List[bool]:
    """False for each UDP port at which no probe has arrived."""
    deadline = time.monotonic() + PROBE_S
    datagram_sockets = [one if one and one.type == socket.SOCK_DGRAM else None for one in _listeners]
    for listener in _listeners:  # first, since a running DRBD may connect
        if listener and listener not in datagram_sockets:
            listener.close()
    arrived = [not one or _has_probe(one, deadline) for one in datagram_sockets]
    for listener in filter(None, datagram_sockets):
        listener.close()
    return arrived


def lock(caller: str, path: str = LOCK) -> bool:
    """Takes this machine's lock until unlock(), or the end of the process. caller is the node that has logged
    in by ssh, or empty. That node holds its own lock, so an earlier agent of the same caller is stale: it is
    still waiting for a node that has lost power."""
    fd = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
    deadline = time.monotonic() + LOCK_WAIT_S
    while time.monotonic() < deadline:
        with suppress(BlockingIOError):
            fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
            os.ftruncate(fd, 0)
            os.write(fd, encode(f"{os.getpid()} {caller}"))
            _held_locks.append(fd)
            return True
        pid, _, owner = decode(os.pread(fd, 512, 0)).partition(" ")
        if not caller or owner != caller:
            break
        with suppress(ProcessLookupError):
            os.kill(int(pid), signal.SIGTERM)
        time.sleep(0.2)
    os.close(fd)
    return False


def unlock() -> None:
    while _held_locks:
        os.close(_held_locks.pop())


FUNCTIONS: List[Callable[..., Any]] = [prepare, run, read, write, remove, describe, entries, matches, which,
                                       is_busy, read_blocks, connect, open_ports, send_probes, close_ports,
                                       time_connections, lock, time.time, os.getenv, os.uname]
OPERATIONS = {function.__name__: function for function in FUNCTIONS}


def answer(request: List[Any]) -> Dict[str, Any]:
    try:
        return {"value": OPERATIONS[request[0]](*request[1:])}
    except OSError as error:
        return {"error": f"{error.filename or request[1]}: {error.strerror}"}


def serve() -> None:
    signal.signal(signal.SIGTERM, lambda number, frame: sys.exit(1))  # so that run() ends its command
    print(f"\n{GREETING}", flush=True)
    for line in sys.stdin.buffer:
        print(json.dumps(answer(json.loads(decode(line)))), flush=True)


if __name__ == "__main__":
    serve()

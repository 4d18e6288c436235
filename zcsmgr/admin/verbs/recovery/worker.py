# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of `recover-split-brain` that runs on each of the two nodes. It reads that node's replica, and on
the kept side writes the saved tree. It ends with its connection; see channel.py.

All paths in requests are those that the running service sees."""
import hashlib
import os
import signal
import stat
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, suppress
from typing import Any, Callable, Dict, List, NoReturn, Optional

from base import agent
from base.host import Host, lies_in
from base.outcome import Failure
from base.units import MIB
from node import cluster, private_mounts
from verbs.recovery import channel, header, mail_file, places, read_only, tree
from verbs.recovery.saving import Saving, Tar

CHUNK_BYTES = 4 * MIB
SAVED_KINDS = (stat.S_IFREG, stat.S_IFDIR, stat.S_IFLNK)
DISCARDED, KEPT, FROZEN = "discarded", "kept", "kept and frozen"  # the replica
MAIL, QUEUED, UNREADABLE, OTHER = "mail", "queued", "unreadable", "other"


def take_over(service: str) -> None:
    """Ends an earlier recovery of the service on this node, which may be waiting for a node that has lost
    power. Every step of a recovery may be interrupted."""
    if not agent.lock("recovery", f"/run/zcsmgr-recovery-{service}.lock"):
        raise Failure(f"an earlier recovery of {service} does not end; see `zcsmgr status` and dmesg")


def _stamp(found: os.stat_result) -> Optional[List[int]]:
    """The fields of comparison.Stamp; None for a socket, a pipe or a device."""
    kind = stat.S_IFMT(found.st_mode)
    is_file = kind != stat.S_IFDIR
    return [kind, found.st_size * is_file, found.st_mtime_ns, found.st_ctime_ns,
            found.st_blocks * 512 // max(found.st_nlink, 1)] if kind in SAVED_KINDS else None


class Side:
    def __init__(self, host: Host, service: str, resources: ExitStack) -> None:
        self._host, self._service, self._resources = host, service, resources
        self._roots: Dict[str, str] = {}  # where each of the service's top directories is read
        self._is_discarded = self._is_live = False
        self._tar: Optional[Tar] = None

    def open(self, filesystems: List[List[str]], role: str) -> bool:
        """Returns whether the service's own mounts are used. After some rollbacks, DRBD keeps those frozen
        until the discard."""
        wanted = [read_only.FileSystem(*one) for one in filesystems]
        directories = [one.directory for one in wanted]
        if role == FROZEN and any(one.fstype == "btrfs" for one in wanted):
            raise Failure("DRBD has suspended I/O, and btrfs cannot be mounted a second time")
        self._is_discarded = role == DISCARDED
        self._is_live = role == KEPT and all(map(os.path.ismount, directories))
        if not self._is_live:
            self._resources.enter_context(private_mounts.entered(self._host,
                                                                 cluster.layout(self._host)["services"]))
            read_only.mount(self._host, self._service, wanted)
        for directory in directories:
            if not lies_in(directory, self._roots):
                self._roots[directory] = tree.pin(directory) if self._is_live else read_only.ROOT + directory
        return self._is_live

    def roots(self) -> List[str]:
        return list(self._roots)

    def _locate(self, path: str) -> str:
        return next(place + path[len(root):] for root, place in self._roots.items()
                    if path == root or path.startswith(root + "/"))

    def _each(self, paths: List[str], read: Callable[[str], Any], otherwise: Any) -> List[Any]:
        """A kept file that cannot be read counts as missing. A discarded one cannot be saved."""
        results = []
        for path in paths:
            try:
                results.append(read(self._locate(path)))
            except OSError as error:
                if self._is_discarded:
                    raise Failure(f"cannot read {path} on its replica: {error.strerror}") from None
                results.append(otherwise)
        return results

    def list_names(self, directories: List[str]) -> List[Any]:
        return self._each(directories, os.listdir, [])

    def list_stamps(self, directories: List[str]) -> List[Any]:
        def read(directory: str) -> Dict[str, List[int]]:
            stamps = {}
            for entry in os.scandir(directory):
                with suppress(*[FileNotFoundError] * self._is_live):
                    stamps[entry.name] = _stamp(entry.stat(follow_symlinks=False))
            return {name: stamp for name, stamp in stamps.items() if stamp}
        return self._each(directories, read, {})

    def stamps(self, paths: List[str]) -> List[Any]:
        return self._each(paths, lambda path: _stamp(os.lstat(path)), None)

    def digests(self, paths: List[str]) -> List[Any]:
        def read(path: str) -> str:
            if os.path.islink(path):
                return os.readlink(path)
            with mail_file.open_regular(path) as file:
                return hashlib.sha256(file.read(os.fstat(file.fileno()).st_size)).hexdigest()
        return self._each(paths, read, None)

    def _describe(self, path: str, is_stored: bool) -> List[Any]:
        try:
            mail = mail_file.read(self._locate(path))
        except mail_file.UNREADABLE:
            is_mail = (is_stored or places.queued(path)) and not os.path.islink(self._locate(path))
            return [UNREADABLE if is_mail else OTHER, {}, 0]
        if mail.envelope:
            return [QUEUED if mail.envelope.recipients else OTHER, mail.summary(), mail.envelope.arrival]
        if header.is_of_mail(mail.fields) and (is_stored or not places.is_unfinished(path)):
            return [MAIL, mail.summary(), 0]
        return [UNREADABLE if is_stored and not places.blob(path) else OTHER, {}, 0]

    def describe(self, files: List[List[Any]]) -> List[Any]:
        """Each file is its path, and whether it is in a mail directory. Returns for each its kind, the
        summary of its mail, and for queued mail the time of its arrival."""
        return [self._describe(*file) for file in files]

    def pack(self, paths: List[str]) -> None:
        """With their directories, for the owners and modes."""
        members = set(paths)
        for path in paths:
            while path != "/" and os.path.dirname(path) not in members:
                path = os.path.dirname(path)
                members.add(path)
        with tempfile.TemporaryFile() as listing:
            listing.writelines(os.fsencode(f".{path}\0") for path in sorted(members - {"/"}))
            listing.seek(0)
            self._tar = Tar([*tree.PACK, "--directory", read_only.ROOT, "--no-recursion", "--no-unquote",
                             "--null", "--files-from=-"], stdin=listing, stdout=subprocess.PIPE)
        self._resources.callback(self._tar.kill)

    def read(self) -> bytes:
        """The next part of what pack() has begun. Empty at the end."""
        assert self._tar and self._tar.process.stdout
        data: bytes = self._tar.process.stdout.read(CHUNK_BYTES)
        if not data:
            self._tar.wait()
        return data

    def open_saving(self, chosen: Optional[str]) -> Saving:
        """chosen: the directory of --save-to."""
        if chosen:
            if not os.path.isdir(chosen):
                raise Failure(f"{chosen} is not a directory")
            parent, pinned, links = chosen, tree.pin(chosen), tree.pin_staging(self._service)
        elif self._is_live:
            (parent, pinned), links = next(iter(self._roots.items())), ""
        else:
            return Saving(self._host, tree.pin_staging(self._service), f"{tree.STAGING}/{self._service}")
        shown = os.path.join(parent, places.SAVED)
        return Saving(self._host, tree.pin_private(f"{pinned}/{places.SAVED}", shown), shown, links)


def _serve(side: Side, resources: ExitStack) -> None:
    functions: List[Callable[..., Any]] = [side.open, side.roots, side.list_names, side.list_stamps,
                                           side.stamps, side.digests, side.describe, side.pack, side.read,
                                           time.time]
    operations = {function.__name__: function for function in functions}

    def open_saving(chosen: Optional[str]) -> None:
        saving = side.open_saving(chosen)
        resources.callback(saving.abandon)
        operations.update(prepare=saving.prepare, begin=saving.begin, add=saving.add, finish=saving.finish)

    operations["open_saving"] = open_saving
    for (name, *arguments), data in iter(lambda: channel.receive(sys.stdin.buffer), None):
        try:
            value = operations[name](*arguments, *[data] * bool(data))
        except (Failure, OSError) as error:
            channel.send(sys.stdout.buffer, {"error": str(error)})
            return
        if isinstance(value, bytes):
            channel.send(sys.stdout.buffer, {"value": None}, value)
        else:
            channel.send(sys.stdout.buffer, {"value": value})


def _end(number: int, frame: object) -> NoReturn:
    sys.exit("stopped by a signal: another recovery has begun, or the service is stopping")


def main(zcsmgr: str, service: str) -> int:
    agent.prepare(os.path.dirname(zcsmgr))
    for number in agent.ENDING_SIGNALS:
        signal.signal(number, _end)
    try:
        take_over(service)
        sys.stdout.buffer.write(channel.GREETING)
        sys.stdout.buffer.flush()
        with ExitStack() as resources, suppress(BrokenPipeError):
            _serve(Side(Host(zcsmgr), service, resources), resources)
    except Failure as failure:
        sys.exit(str(failure))
    return 0

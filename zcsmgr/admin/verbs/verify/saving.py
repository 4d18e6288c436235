# SPDX-License-Identifier: GPL-2.0-or-later
"""Saves the marked blocks of a replica before a resync overwrites them, in case they were the good ones.

DRBD reports how many blocks are marked, but not which. So each verification lists the blocks that it has not
found equal. Another marked block was equal then, and has had the same writes on both nodes since. The list
counts only while nothing else can have added marks.

The result is a tar file. Each member is named RESOURCE/VOLUME/OFFSET, with the offset in bytes."""
import io
import json
import os
import shutil
import tarfile
import time
from contextlib import contextmanager, suppress
from typing import Iterator, List, NamedTuple, Optional, Tuple

from base import agent
from base.console import Console
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.units import MIB, format_size
from node import cluster, drbd, peers
from node.cluster import Json
from verbs.verify import record
from verbs.verify.compare import Comparison
from verbs.verify.scan import KEPT_BLOCKS
from verbs.verify.volumes import BLOCK_BYTES, Volume

DIRECTORY = f"{record.DIRECTORY}/saved"
MEMBER_BLOCKS = 256
RESERVE_BYTES = 100 * MIB  # A node that cannot write its state file gives up its services.


class Part(NamedTuple):
    name: str  # in the tar file
    disk: str
    blocks: range


def _list_path(service: str) -> str:
    return f"{record.DIRECTORY}/{service}.blocks"


def write_list(host: Host, service: str, comparisons: List[Comparison]) -> None:
    listed = {found.volume.name: {"marked_bytes": found.volume.state.out_of_sync,
                                  "is_complete": found.are_all_listed,
                                  "ranges": [[blocks.start, blocks.stop] for blocks in found.suspect]}
              for found in comparisons}
    host.write(_list_path(service), json.dumps(listed) + "\n")


def _newest_list(hosts: List[Host], service: str) -> Json:
    """Empty if a run was aborted or the replicas were resynced since. The service may have moved."""
    def age(host: Host) -> Tuple[int, bool]:
        found = record.read(host, service)
        return -found.get("unfinished", found.get("time", 0)), "unfinished" not in found

    host = min(hosts, key=age)
    last = record.read(host, service)
    is_valid = "unfinished" not in last and last["result"] in ("different", "equal")
    return host.read_object(_list_path(service)) if is_valid else {}


@contextmanager
def refusing() -> Iterator[None]:
    """Turns a failure to save into the refusal of a repair."""
    try:
        yield
    except Interrupted:
        raise
    except (Failure, OSError) as failure:
        raise Refusal(f"the standby's blocks cannot be saved: {failure}. Nothing was changed. To overwrite "
                      "them anyway, add --without-saving", "CANNOT_SAVE") from None


class Saver:
    """Fails as early as it can, so that the administrator is not asked in vain."""

    def __init__(self, host: Host, console: Console, service: str, marked: List[Volume], node: str,
                 login: Optional[str]) -> None:
        """node: whose blocks are saved."""
        self._console, self._service, self._node = console, service, node
        is_here = node == cluster.status(host)["node"]
        self._source = host if is_here else peers.connect(console, host, node, login or "")
        listed = _newest_list([host, self._source], service)
        self._parts = [part for volume in marked
                       for part in self._find_parts(volume, listed.get(volume.name, {}))]
        self._require_room()

    def _find_parts(self, volume: Volume, listed: Json) -> List[Part]:
        if volume.state.out_of_sync > listed.get("marked_bytes", 0):
            raise Failure(f"{volume.name} has marked blocks that no finished verification has listed. Run "
                          f"`zcsmgr verify {self._service}`, and repeat the repair")
        if not listed["is_complete"]:
            raise Failure(f"the verification could not list all differing blocks of {volume.name}. Its limit "
                          f"is {format_size(KEPT_BLOCKS * BLOCK_BYTES)}")
        disk, = (one.disk for one in drbd.section(self._source, volume.resource, self._source.uname).volumes
                 if one.number == volume.number)
        return [Part(f"{volume.name}/{first * BLOCK_BYTES}", disk, range(first, stop)[:MEMBER_BLOCKS])
                for start, stop in listed["ranges"] for first in range(start, stop, MEMBER_BLOCKS)]

    def _require_room(self) -> None:
        size = sum(len(part.blocks) * BLOCK_BYTES + tarfile.BLOCKSIZE for part in self._parts)
        free, needed = shutil.disk_usage(record.DIRECTORY).free, size + RESERVE_BYTES
        if size and free < needed:
            raise Failure(f"{record.DIRECTORY} has {format_size(free)} free, and needs {format_size(needed)}")

    def _read(self, part: Part) -> bytes:
        size = len(part.blocks) * BLOCK_BYTES
        data, = self._source.call("read_blocks", part.disk, [part.blocks.start * BLOCK_BYTES], size)
        return bytes.fromhex(data).ljust(size, b"\0")

    def _write(self, path: str) -> None:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            with tarfile.open(fileobj=file, mode="w", format=tarfile.GNU_FORMAT) as archive:
                for number, part in enumerate(self._parts, 1):
                    self._console.progress(f"{self._service}: saving range {number} of {len(self._parts)}")
                    data, member = self._read(part), tarfile.TarInfo(part.name)
                    member.size, member.mode, member.mtime = len(data), 0o600, int(time.time())
                    archive.addfile(member, io.BytesIO(data))
            file.flush()
            os.fsync(file.fileno())

    def save(self, occasion: str) -> str:
        """Returns the path of the synced file, or an empty string if all marked blocks are equal."""
        if not self._parts:
            return ""
        path = f"{DIRECTORY}/{self._service}-{time.strftime('%Y%m%d-%H%M%S')}-{occasion}-{self._node}.tar"
        new = f"{DIRECTORY}/.new"
        try:
            os.makedirs(DIRECTORY, 0o700, exist_ok=True)
            agent.remove(new)
            self._write(new)
            os.link(new, path)  # Unlike a rename, this cannot replace the file of an earlier attempt.
            for directory in DIRECTORY, record.DIRECTORY:
                agent.sync_directory(directory)
        finally:
            with suppress(OSError):
                os.unlink(new)
        return path


def save_each_replica(host: Host, console: Console, service: Json, comparisons: List[Comparison],
                      login: Optional[str]) -> str:
    """DRBD resyncs the marked blocks at the next reconnection, in either direction and without asking.
    Returns what the administrator must know."""
    marked = [found.volume for found in comparisons if found.volume.state.out_of_sync]
    texts = []
    for node in service["nodes"]:
        try:
            path = Saver(host, console, service["name"], marked, node, login).save("found")
            texts.append(f"The blocks of {node} are saved in {path}.")
        except Interrupted:
            raise
        except (Failure, OSError) as failure:
            texts.append(f"The blocks of {node} are NOT saved, and any resync can overwrite them: {failure}.")
    return "\n".join(texts)

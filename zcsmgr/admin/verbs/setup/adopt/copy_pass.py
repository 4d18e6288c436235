# SPDX-License-Identifier: GPL-2.0-or-later
"""One pass of the copy to the new disk. rsync does the work, but two of its habits do not suit Zimbra.

It skips a file whose size and mtime are equal. So the copies that cannot be trusted are removed first:
  - of a file whose ctime is later than the beginning of the previous pass. Postfix sets mtimes itself, and a
    write through mmap changes no time if the page is already dirty. Each pass therefore begins with a sync
  - after a reboot, those that were not synced: they may have the right size and mtime, and hold zeros

It reads holes, and LDAP's database has 80 GiB of them. So `cp` copies sparse files, in the last pass."""
import os
import re
import time
from contextlib import contextmanager, suppress
from tempfile import NamedTemporaryFile
from typing import Iterator, List, Tuple

from base import agent
from base.host import LONG_S, Host, quote
from base.outcome import Failure
from base.units import MIB
from node import disks, filesystems
from node.filesystems import STAGING
from verbs.setup.spec import Pair

# Zimbra has hard links and file capabilities. Times are compared in nanoseconds.
RSYNC = ["rsync", "-aHAXSx", "--numeric-ids", "--delete", "--modify-window=-1", "--exclude=/lost+found"]
FILES_VANISHED = 24  # exit code of rsync
TOLERATED_HOLES = 64 * MIB
LMDB_SUFFIX = ".mdb"  # written through mmap, so copied last whatever its times and holes
TIME_RESOLUTION_S = 2  # Some file systems store whole seconds.


def _changed_since(seconds: float) -> List[str]:
    return ["-newerct", f"@{max(seconds - TIME_RESOLUTION_S, 0):.3f}"]


def _mount(pair: Pair) -> None:
    spec, here = pair.spec, pair.here
    if not disks.mount_at(here, STAGING):
        # Stored first: if this run is interrupted after the mount, the next one must still clean up.
        spec.copy_is_suspect = True
        pair.save_spec()
    filesystems.mount_staging(here, spec.nodes[0].disk, spec.uuid)
    if spec.copy_is_suspect:
        here.run("find", STAGING, "-xdev", "-type", "f", *_changed_since(spec.copy_synced), "-delete",
                 timeout_s=LONG_S)
        spec.copy_is_suspect = False
        pair.save_spec()


def _scan(host: Host, source: str, since: float) -> Tuple[List[str], List[str]]:
    """Returns the files that have changed, and those for `cp`, relative to the source."""
    found = host.attempt("find", source, "-xdev", "-type", "f", "(",
                         *_changed_since(since), "-printf", r"changed 0 0 %P\0", ",",
                         "(", "-size", f"+{TOLERATED_HOLES}c", "-o", "-name", f"*{LMDB_SUFFIX}", ")",
                         "-printf", r"large %s %b %P\0", ")", timeout_s=LONG_S)
    errors = found.errors.splitlines() or [""]
    if found.code != 0 and not all(line.endswith("No such file or directory") for line in errors):
        raise Failure(f"{source} cannot be read: {found.message}")
    rows = [row.split(" ", 3) for row in found.output.split("\0")[:-1]]
    return ([path for kind, _, _, path in rows if kind == "changed"],
            [path for kind, size, blocks, path in rows if kind == "large" and (
                int(size) - int(blocks) * disks.SECTOR > TOLERATED_HOLES or path.endswith(LMDB_SUFFIX))])


def _remove_copies(paths: List[str]) -> None:
    for path in paths:
        copy = agent.encode(f"{STAGING}/{path}")
        # An earlier pass may have copied a symbolic link where the source now has a directory.
        if os.path.realpath(os.path.dirname(copy)) == os.path.dirname(copy):
            try:
                with suppress(FileNotFoundError, NotADirectoryError, IsADirectoryError):
                    os.unlink(copy)
            except OSError as error:
                raise Failure(f"{STAGING}/{path} cannot be removed: {error.strerror}") from None


@contextmanager
def _rsync_command(source: str, excluded: List[str]) -> Iterator[List[str]]:
    # In a pattern, a backslash escapes only if there is a wildcard.
    patterns = [re.sub(r"[*?[\\]", r"\\\g<0>", path) if re.search(r"[*?[]", path) else path
                for path in excluded]
    with NamedTemporaryFile(prefix="zcsmgr-exclude.") as file:
        file.write(agent.encode("".join(f"/{pattern}\0" for pattern in patterns)))
        file.flush()
        yield [*RSYNC, "--from0", f"--exclude-from={file.name}", f"{source}/", f"{STAGING}/"]


def _prepare(pair: Pair, source: str) -> List[str]:
    """Returns the files that are left to `cp`."""
    _mount(pair)
    pair.here.run("sync", "--file-system", source, timeout_s=LONG_S)
    changed, sparse = _scan(pair.here, source, pair.spec.copy_began or pair.spec.began)
    _remove_copies(changed + sparse)
    return sparse


def while_serving(pair: Pair, source: str) -> None:
    here, fd, began = pair.here, pair.changes.console.fd, time.time()
    progress = "--info=progress2" if os.isatty(fd) else "--info=stats1"
    with _rsync_command(source, _prepare(pair, source)) as rsync:
        if here.run_attached("exec " + quote([*rsync, progress]), fd) not in (0, FILES_VANISHED):
            raise Failure("rsync has failed; see its messages above")
    here.run("sync", "--file-system", STAGING, timeout_s=LONG_S)
    pair.spec.copy_began, pair.spec.copy_synced = began, time.time()
    pair.save_spec()


def last(pair: Pair, source: str) -> None:
    """Nothing writes to the source. A file that vanishes would disprove that, and is an error."""
    sparse = _prepare(pair, source)
    with _rsync_command(source, sparse) as rsync:
        pair.here.run(*rsync, timeout_s=LONG_S)
    pair.here.run("env", f"--chdir={source}", "xargs", "-0r", "cp", "-a", "--parents", "--sparse=always",
                  "-t", STAGING, "--", stdin="\0".join(sparse), timeout_s=LONG_S)
    pair.here.run("sync", "--file-system", STAGING, timeout_s=LONG_S)  # umount reports no write errors

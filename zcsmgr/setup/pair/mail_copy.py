# SPDX-License-Identifier: GPL-2.0-or-later
"""--adopt by copy: moves /opt/zimbra to a plain file system on the new disk, with room for DRBD behind it.

Renaming the old directory is the commit. Before it only the old directory counts, and after it only the new
disk, which is never again the target of a copy."""
import os
import time
from typing import List

from base.host import LONG_S, quote
from base.outcome import Failure
from base.plan import Action, never
from node import disks, drbd, filesystems, replica
from node.filesystems import STAGING
from node.zimbra import HOME
from pair.spec import BY_COPY, OLD_SUFFIX, Pair

COMMITTED = "the mail is on the new disk"
# Zimbra has hard links, file capabilities, and a sparse file of 80 GiB. Times are compared in nanoseconds.
RSYNC = ["rsync", "-aHAXSx", "--numeric-ids", "--delete", "--modify-window=-1", "--exclude=/lost+found",
         f"{HOME}/", f"{STAGING}/"]
FILES_VANISHED = 24  # exit code of rsync
PASSES, SHORT_PASS_S = 4, 60
WRITEBACK_S = 600  # far longer than the kernel keeps a page dirty


def is_pending(pair: Pair) -> bool:
    return pair.spec.adoption == BY_COPY and not (
        pair.changes.record.has(COMMITTED) or pair.here.exists(HOME + OLD_SUFFIX))


def _format(pair: Pair) -> None:
    spec, here, disk = pair.spec, pair.here, pair.spec.nodes[0].disk
    size = min(drbd.usable_size(disks.size(host, node.disk), spec.slots) for host, node in pair.members)
    replica.claim(pair.changes.record, here, disk, spec.uuid)
    filesystems.create(here, disk, spec.uuid, size).apply()


def _copy_while_serving(pair: Pair) -> None:
    here, console = pair.here, pair.changes.console
    if not here.exists(f"{HOME}/bin/zmcontrol"):
        raise Failure(f"{HOME} no longer has Zimbra")
    pair.changes.remember(here, run=["umount", STAGING], when=["mountpoint", "-q", STAGING])
    filesystems.mount_staging(here, pair.spec.nodes[0].disk, pair.spec.uuid)
    for _ in range(PASSES):
        began = time.monotonic()
        progress = "--info=progress2" if os.isatty(console.fd) else "--info=stats1"
        if here.run_attached("exec " + quote([*RSYNC, progress]), console.fd) not in (0, FILES_VANISHED):
            raise Failure("rsync has failed; see its messages above")
        if time.monotonic() - began < SHORT_PASS_S:
            break
    # A write to a memory-mapped database need not change the file's time, so the last pass must not trust it.
    databases = here.matches(f"{STAGING}/data", f"{STAGING}/db")
    if databases:
        here.run("find", *databases, "-type", "f", "-newermt", f"@{pair.spec.began - WRITEBACK_S:.0f}",
                 "-delete",
                 timeout_s=LONG_S)
    here.run("sync", "--file-system", STAGING, timeout_s=LONG_S)


def actions(pair: Pair) -> List[Action]:
    here = pair.here
    mkfs = filesystems.create(here, pair.spec.nodes[0].disk, pair.spec.uuid)
    return [*pair.changes.each_once([Action(here, f"{mkfs.text} (leaving room for DRBD's metadata)", never,
                                            lambda: _format(pair))]),
            Action(here, f"{quote(RSYNC)} (up to {PASSES} times)", lambda: not is_pending(pair),
                   lambda: _copy_while_serving(pair))]


def commit(pair: Pair) -> None:
    """Zimbra is stopped."""
    here = pair.here
    if is_pending(pair):
        filesystems.mount_staging(here, pair.spec.nodes[0].disk, pair.spec.uuid)
        here.run(*RSYNC, timeout_s=LONG_S)
        filesystems.unmount(here, STAGING)
        here.run("mv", "--no-target-directory", HOME, HOME + OLD_SUFFIX)
    here.run("mkdir", "-p", HOME)
    here.run("sync", os.path.dirname(HOME))
    pair.changes.record.mark(COMMITTED)

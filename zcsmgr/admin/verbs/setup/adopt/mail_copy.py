# SPDX-License-Identifier: GPL-2.0-or-later
"""--adopt by copy: moves /opt/zimbra to a plain file system on the new disk, with room for DRBD behind it.

For the last pass the old directory is renamed to FROZEN. Local sendmail and Zimbra's cron jobs then find no
program, as on a standby, so nothing is accepted that the pass would miss. The second renaming is the commit.
Before it only the old directory counts, and after it only the new disk, which is never again the target of a
copy."""
import os
from typing import List

from base.host import Host, quote
from base.outcome import Failure
from base.plan import Action, never
from node import disks, drbd, filesystems, replica
from node.filesystems import STAGING
from verbs.setup.adopt import copy_pass, plain_server
from verbs.setup.spec import BY_COPY, OLD_SUFFIX, Pair
from zimbra.zimbra import HOME

COMMITTED = "the mail is on the new disk"
FROZEN = f"{HOME}.being-copied"
PASSES, SHORT_PASS_S = 4, 10


def is_pending(pair: Pair) -> bool:
    return pair.spec.adoption == BY_COPY and not (
        pair.changes.record.has(COMMITTED) or pair.here.exists(HOME + OLD_SUFFIX))


def _format(pair: Pair) -> None:
    spec, here, disk = pair.spec, pair.here, pair.spec.nodes[0].disk
    size = min(drbd.usable_size(disks.size(host, node.disk), spec.slots) for host, node in pair.members)
    replica.claim(pair.changes.record, here, disk, spec.uuid)
    filesystems.create(here, disk, spec.uuid, size).apply()


def thaw(host: Host) -> None:
    """Undoes the renaming for a last pass that has failed, or was ended by a power failure."""
    if host.exists(FROZEN):
        # What root has written to the empty directory meanwhile is kept as /opt/zimbra.~1~.
        backup = "numbered" if host.entries(HOME) else "none"
        host.run("mv", "--no-target-directory", f"--backup={backup}", FROZEN, HOME)
        host.run("sync", os.path.dirname(HOME))


def catch_up(copier: copy_pass.Copier) -> None:
    """A pass copies what has changed since the previous one began, so the passes get shorter."""
    for _ in range(PASSES - 1):
        copier.while_serving(HOME)
        if copier.needed_s < SHORT_PASS_S:
            break


def _copy_while_serving(pair: Pair, copier: copy_pass.Copier) -> None:
    here = pair.here
    thaw(here)
    if not here.exists(f"{HOME}/bin/zmcontrol"):
        raise Failure(f"{HOME} no longer has Zimbra")
    pair.changes.remember(here, run=["umount", STAGING], when=["mountpoint", "-q", STAGING])
    copier.while_serving(HOME)  # It compares every file, so its duration says nothing of the last pass.
    catch_up(copier)


def actions(pair: Pair, copier: copy_pass.Copier) -> List[Action]:
    here = pair.here
    mkfs = filesystems.create(here, pair.spec.nodes[0].disk, pair.spec.uuid)
    return [*pair.changes.each_once([Action(here, f"{mkfs.text} (leaving room for DRBD's metadata)", never,
                                            lambda: _format(pair))]),
            Action(here, f"{quote(copy_pass.RSYNC)} {HOME}/ {STAGING}/ (up to {PASSES} times)",
                   lambda: not is_pending(pair), lambda: _copy_while_serving(pair, copier))]


def commit(pair: Pair, copier: copy_pass.Copier) -> None:
    """Zimbra is stopped."""
    here = pair.here
    if is_pending(pair):
        here.run("mv", "--no-target-directory", HOME, FROZEN)
        plain_server.evict_users(here, FROZEN)
        copier.last(FROZEN)
        filesystems.unmount(here, STAGING)
        here.run("mv", "--no-target-directory", FROZEN, HOME + OLD_SUFFIX)
    here.run("mkdir", "-p", HOME)
    here.run("sync", os.path.dirname(HOME))
    pair.changes.record.mark(COMMITTED)

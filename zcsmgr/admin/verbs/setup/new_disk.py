# SPDX-License-Identifier: GPL-2.0-or-later
"""DRBD and a new file system on two empty disks."""
from typing import List

from base.host import quote
from base.outcome import Refusal
from base.plan import Action, Step, never
from node import disks, drbd, filesystems, replica
from verbs.setup import former_replicas
from verbs.setup.former_replicas import FORMATTED, KEPT, OVERWRITTEN, TAKEN_BACK
from verbs.setup.spec import Pair


def _declare_up_to_date(pair: Pair) -> None:
    """Skipping the initial resync leaves unused blocks as they are. If the disks have old content,
    `zcsmgr verify` would find it, so then the resync runs, in the background."""
    spec, state = pair.spec, drbd.state(pair.here, pair.spec.resource)
    are_new = all(disks.is_metadata(signature) for host, node in pair.members
                  for signature in disks.signatures(host, node.disk))
    if not (are_new and state.is_connected and state.disk == state.peer_disk == "Inconsistent"):
        raise Refusal(f"the disks of {spec.resource} are no longer as this setup left them, and may hold "
                      "data. See `drbdadm status`, and `wipefs DISK` on each node")
    if all(disks.looks_zeroed(host, node.disk, state.size) for host, node in pair.members):
        argv = ["drbdadm", "new-current-uuid", "--clear-bitmap", f"{spec.resource}/0"]
    else:
        pair.changes.console.line("    The disks have been used before: a full resync runs in the "
                                  "background.")
        argv = ["drbdadm", "primary", "--force", spec.resource]
    pair.changes.console.line(f"  {pair.here.name}: {quote(argv)}")
    pair.here.run(*argv)


def _format(pair: Pair) -> Action:
    here, resource = pair.here, pair.spec.resource
    mkfs = filesystems.create(here, pair.spec.device, pair.spec.uuid)

    def apply() -> None:
        pair.changes.record.mark(replica.HAS_DATA)
        here.run("drbdadm", "primary", resource)
        mkfs.apply()
        replica.demote(here, resource)
    return pair.changes.once(FORMATTED, Action(here, f"{mkfs.text} (as Primary)", never, apply))


def _take_back(pair: Pair) -> Action:
    """The disks are judged again, since they may have been mounted after the plan was made. New metadata on
    the peer makes DRBD resync it from this node."""
    spec, changes, other = pair.spec, pair.changes, pair.spec.nodes[1]
    metadata = replica.create_metadata(changes, pair.peer, spec.volume(other), spec.slots, spec.uuid)

    def apply() -> None:
        former = former_replicas.load(pair.here)
        if not former:
            raise Refusal("the record of the former replicas is gone. Run "
                          f"`zcsmgr setup {spec.peer} --undo`")
        former_replicas.require_usable(pair, former)
        verdict = former_replicas.judge_peer(pair, former)
        if verdict == OVERWRITTEN and other.former_replica == KEPT:
            changes.console.line("    The disk was mounted meanwhile: a full resync runs in the background.")
        if verdict != KEPT:
            metadata.apply()
    text = "(compare the generation identifiers and superblocks of the former replicas)"
    action = Action(pair.peer, text if other.former_replica == KEPT else metadata.text, never, apply)
    return changes.once(TAKEN_BACK, action)


def steps(pair: Pair) -> List[Step]:
    spec, changes, here = pair.spec, pair.changes, pair.here
    is_taken_back = bool(spec.nodes[0].former_replica)

    def is_up_to_date() -> bool:
        state = drbd.state(here, spec.resource)
        return changes.record.has(FORMATTED) or "UpToDate" in (state.disk, state.peer_disk)

    metadata = [replica.create_metadata(changes, host, spec.volume(node), spec.slots)
                for host, node in pair.members]
    return [
        Step("Start DRBD", [*([_take_back(pair)] if is_taken_back else changes.each_once(metadata)),
                            *(replica.bring_up(changes, host, spec.volume(node))
                              for host, node in pair.members),
                            replica.await_connection(here, spec.volume(spec.nodes[0]), spec.port)]),
        Step("Make the file system", [
            Action(here, "(see whether both disks read as zeros)\n"
                   f"(if so: drbdadm new-current-uuid --clear-bitmap {spec.resource}/0)\n"
                   f"(otherwise a full resync: drbdadm primary --force {spec.resource})", is_up_to_date,
                   lambda: _declare_up_to_date(pair)),
            _format(pair)])]

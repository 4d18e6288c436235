# SPDX-License-Identifier: GPL-2.0-or-later
"""The replicas that `--undo` leaves behind, and how a later setup recognises them.

--undo records the generation identifier of each replica. DRBD does not notice a write to a disk while it is
down, so the file system's superblock is recorded too: any writable mount changes it.

This node's replica is the one that counts, as during the first setup. The peer's is kept if it is equal. It
is overwritten only if nobody has written to it since the undo."""
import hashlib
from typing import List, NamedTuple, Optional

from base.host import Host
from base.outcome import Refusal
from base.record import Record
from node import daemon, disks, drbd, filesystems, replica
from verbs.setup import new_zimbra
from verbs.setup.spec import Node, Pair, Spec

RECORD = "former-replicas"
FORMATTED = "the file system is made"
FILLED = "the service's data is on the disks"
TAKEN_BACK = "the former replicas are in use again"
KEPT, OVERWRITTEN = "whose former replica is kept", "whose former replica is overwritten by a full resync"
SUPERBLOCK_SIZE = 2048  # covers those of ext4 and XFS


class Fingerprint(NamedTuple):
    generation: str  # empty without DRBD's metadata
    is_consistent: bool
    superblock: str


class Former(NamedTuple):
    spec: Spec
    fingerprints: List[Fingerprint]
    marks: List[str]  # those that describe the content of the disks


def fingerprint(host: Host, disk: str) -> Fingerprint:
    if not disks.number(host, disk):
        return Fingerprint("", False, "")
    superblock, = host.call("read_blocks", disk, [0], SUPERBLOCK_SIZE)
    return Fingerprint(*disks.generation(host, disk), hashlib.sha256(superblock.encode()).hexdigest())


def load(here: Host) -> Optional[Former]:
    stored = Record(here, RECORD).answers
    if not stored:
        return None
    return Former(Spec.from_json(stored["spec"]), [Fingerprint(*one) for one in stored["fingerprints"]],
                  stored["marks"])


def store(pair: Pair) -> None:
    """DRBD must be down. A setup that has not touched the former replicas knows less than the last undo."""
    spec, record = pair.spec, pair.changes.record
    if not record.has(replica.HAS_DATA) or (spec.nodes[0].former_replica and not record.has(TAKEN_BACK)):
        return
    marks = [mark for mark in (FORMATTED, FILLED, new_zimbra.INSTALLED) if record.has(mark)]
    former = Record(pair.here, RECORD)
    former.answers = {"spec": spec.to_json(),
                      "marks": marks + [FILLED] * record.has(daemon.start_mark(pair.here)),
                      "fingerprints": [fingerprint(host, node.disk) for host, node in pair.members]}
    former.save()


def forget(here: Host) -> None:
    Record(here, RECORD).remove()


def look_command(node: Node) -> str:
    """Changes nothing on the disk, not even by replaying the journal."""
    return f"mount -t ext4 -o ro,noload {node.disk} /mnt"


def _is_former(host: Host, node: Node, former: Former, number: int) -> bool:
    if not disks.number(host, node.disk):
        return False
    now = fingerprint(host, node.disk)
    return disks.has_filesystem(host, node.disk, former.spec.uuid) or (
        bool(now.generation) and now == former.fingerprints[number])


def _other_disk(spec: Spec, node: Node) -> str:
    if node.new_volume:
        return f"`lvrename {spec.volume_group} {spec.resource} {spec.resource}.old` on {node.name}"
    return f"give {node.name} another, empty disk with --disk"


def _require_unchanged(pair: Pair, former: Former) -> None:
    """An inconsistent replica has nothing of its own: it was new, or being overwritten."""
    node, then = pair.spec.nodes[1], former.fingerprints[1]
    now = fingerprint(pair.peer, node.disk)
    if now.superblock != then.superblock or (now.is_consistent and now.generation != then.generation):
        raise Refusal(f"{node.disk} has been mounted or written to since the undo, so it may have data that "
                      f"{pair.here.name} lacks. Setup does not overwrite it. To keep it aside, and continue "
                      f"with the data of {pair.here.name}: {_other_disk(pair.spec, node)}")


def judge_peer(pair: Pair, former: Former) -> str:
    """KEPT, OVERWRITTEN, or empty if the peer's disk is no former replica."""
    own, other = pair.spec.nodes
    if not _is_former(pair.peer, other, former, 1):
        return ""
    disks.require_empty(pair.peer, other.disk, former.spec.uuid)
    if own.former_replica and fingerprint(pair.here, own.disk) == fingerprint(pair.peer, other.disk):
        return KEPT
    if not own.former_replica and pair.spec.uuid != former.spec.uuid:
        raise Refusal(f"{other.disk} holds a replica of the setup that was undone, but the disk of "
                      f"{pair.here.name} does not. To get that data back, give {pair.here.name} its former "
                      f"disk, {former.spec.nodes[0].disk}. To start anew: {_other_disk(pair.spec, other)}")
    _require_unchanged(pair, former)
    if disks.size(pair.peer, other.disk) < drbd.disk_size_for(pair.spec.data_size, pair.spec.slots):
        raise Refusal(f"{other.disk}, with the former replica, is too small for the data by now. Enlarge it")
    return OVERWRITTEN


def require_usable(pair: Pair, former: Former) -> None:
    """For the former replica of this node."""
    spec, node = pair.spec, pair.spec.nodes[0]
    disks.require_empty(pair.here, node.disk, former.spec.uuid)
    now = fingerprint(pair.here, node.disk)
    if not now.generation:
        raise Refusal(f"{node.disk} holds the data of the setup that was undone, without DRBD's metadata. To "
                      f"keep it, mount it on {former.spec.directory} from /etc/fstab, start Zimbra, and use "
                      f"--adopt. To start anew: {_other_disk(spec, node)}")
    if not now.is_consistent:
        raise Refusal(f"the former replica on {node.disk} is inconsistent. Follow manual-setup.md in the "
                      f"manual to use that of {pair.peer.name}. To start anew: {_other_disk(spec, node)}")
    if now.generation != former.fingerprints[0].generation and now != fingerprint(pair.peer,
                                                                                  spec.nodes[1].disk):
        raise Refusal(f"{node.disk} is not the replica that the undo has left on "
                      f"{former.spec.nodes[0].disk}: its generation identifier differs, so its data may be "
                      "older. Give that disk. If you have used it with DRBD since, follow \"Replicas without "
                      "a record\" in setup.md of the manual")
    is_named = former.spec.service == "zimbra" and new_zimbra.INSTALLED in former.marks
    if spec.service != former.spec.service or (is_named and spec.name != former.spec.name):
        raise Refusal(f"{node.disk} holds the data of the setup that was undone. To keep it, give "
                      f"`--service {former.spec.service} --name {former.spec.name}`. To start anew: "
                      f"{_other_disk(spec, node)}")
    if spec.slots != former.spec.slots:
        raise Refusal(f"the former replica on {node.disk} has the metadata of another major version of DRBD. "
                      "Install that version again, and upgrade DRBD after the setup")


def _refuse_unknown_twins(pair: Pair) -> None:
    """As an older release leaves them, or a pair that was set up by hand."""
    first, second = (fingerprint(host, node.disk) for host, node in pair.members)
    if first.is_consistent and second.is_consistent and first.generation == second.generation:
        for host, node in pair.members:
            replica.assume_claimed(pair.changes.record, host, node.disk)
        own = pair.spec.nodes[0]
        pair.review.obstacle("disk", None, "the two disks are replicas of each other (DRBD's generation "
                             f"identifier {first.generation}), but {pair.here.name} has no record of them. "
                             f"`{look_command(own)}` shows the data. If they are from `--undo`, type the "
                             "command on the same node. Otherwise follow \"Replicas without a record\" in "
                             "setup.md of the manual, or choose other disks")


def recognise(pair: Pair) -> None:
    """Before the first change. A disk that is judged here counts as claimed, so that the survey does not
    take it for a foreign one. The marks are saved only with a confirmed plan."""
    spec, record, former = pair.spec, pair.changes.record, load(pair.here)
    own, other = spec.nodes
    is_own = bool(former and not spec.adoption and _is_former(pair.here, own, former, 0))
    if former and is_own:
        own.former_replica, spec.uuid = KEPT, former.spec.uuid
        replica.assume_claimed(record, pair.here, own.disk)
        for mark in (replica.HAS_DATA, *former.marks):
            record.assume(mark)
        with pair.review.collecting("disk", pair.here):
            require_usable(pair, former)
        if disks.has_filesystem(pair.here, own.disk, spec.uuid) and not former.spec.adoption:
            spec.data_size = filesystems.size(pair.here, own.disk, spec.fstype)
    if former and _is_former(pair.peer, other, former, 1):
        replica.assume_claimed(record, pair.peer, other.disk)
        with pair.review.collecting("disk", pair.peer):
            other.former_replica = judge_peer(pair, former)
    elif not is_own:
        _refuse_unknown_twins(pair)

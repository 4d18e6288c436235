# SPDX-License-Identifier: GPL-2.0-or-later
"""Notes on the failures that the chosen installation does not survive."""
from typing import Dict

from base.units import format_size
from node import disks, fencing, lvm, query
from verbs.setup.spec import Pair

NO_QDEVICE = ("There is no quorum device. If {} failover waits for an operator. If the standby fails in "
              "that way, writes pause for over a minute. --qdevice HOST covers both.")
SERVER_DIES = "the active node loses all power, its BMC dies with it, and"
HOST_DIES = "the active node's host hangs or loses power, no hypervisor can prove the node off, and"
NO_AGENTS = ("There are no fence agents. Every failover waits for the lost node's lease and watchdog, and a "
             "paused virtual machine is not powered off. --fence makes failover faster.")
MANUAL = ("Manual mode: if the active node hangs or loses power, the service stays down until you run "
          "`zcsmgr confirm-down`. --fence and --qdevice make failover automatic.")
VIRTUAL = ("{} {}. Keep the nodes on different hosts, and read virtual-machines.md in the manual before you "
           "migrate, suspend, back up or roll back a node.")
UNTESTED = ("Only the power status was tested. Run `zcsmgr crash-test` to show that the hypervisor's account "
            "may also stop and start the nodes.")
PLAIN_DISK = ("{} on {} is no logical volume, so `zcsmgr backup` and `zcsmgr rehearse` cannot snapshot it. "
              "We recommend --volume-group, with a --size that leaves a tenth of the group free.")
NO_RESERVE = ("The volume group {} on {} will have {} free. The snapshots of `zcsmgr backup` and "
              "`zcsmgr rehearse` need about {}.")


def _guests(pair: Pair) -> Dict[str, query.Guest]:
    """The nodes that a hypervisor fences, as zcsmgr judges them."""
    entries = [node.fence_device.entry(node.name) for node in pair.spec.nodes if node.fence_device]
    return query.fencing_config(pair.here, entries).guests if entries else {}


def note_installation(pair: Pair) -> None:
    spec = pair.spec
    if not spec.has_agents:
        pair.review.note(NO_AGENTS if spec.qdevice else MANUAL)
    elif not spec.qdevice:
        needs_host = any(guest.needs_host for guest in _guests(pair).values())
        pair.review.note(NO_QDEVICE.format(HOST_DIES if needs_host else SERVER_DIES))


def note_virtual_machines(pair: Pair) -> None:
    names = [host.name for host in pair.hosts if fencing.hypervisor(host)]
    if names:
        pair.review.note(VIRTUAL.format(" and ".join(names),
                                        "are virtual machines" if names[1:] else "is a virtual machine"))
    guests = _guests(pair)
    for name, guest in guests.items():
        for risk in guest.risks:
            pair.review.note(f"The fence device of {name}: {risk}.")
    if guests:
        pair.review.note(UNTESTED)


def note_snapshots(pair: Pair) -> None:
    """Backups and rehearsals need an LVM snapshot of each node's replica."""
    for host, node in pair.members:
        volume = None if node.new_volume else lvm.find_volume(host, node.disk)
        if not node.new_volume and not volume:
            pair.review.note(PLAIN_DISK.format(node.disk, host.name))
            continue
        group = volume.group if volume else pair.spec.volume_group
        size = disks.size(host, node.disk) if volume else pair.spec.size
        free = (lvm.free_space(host, group) or 0) - (0 if volume else size)
        if free < lvm.snapshot_reserve(size):
            pair.review.note(NO_RESERVE.format(group, host.name, format_size(free),
                                               format_size(lvm.snapshot_reserve(size))))


def note_timing(pair: Pair) -> None:
    if pair.spec.timing != "patient" and any(map(fencing.hypervisor, pair.hosts)):
        pair.review.note(f"With --timing {pair.spec.timing}, a snapshot or migration that stalls a virtual "
                         "machine for a few seconds causes a failover. The default, --timing patient, "
                         "rides out 30 s.")

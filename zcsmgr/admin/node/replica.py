# SPDX-License-Identifier: GPL-2.0-or-later
"""The actions that make a new DRBD replica."""
import time
from typing import List

from base.changes import WAIT_S, Changes, wait
from base.estimate import Estimate
from base.host import LONG_S, Host, quote, wait_until
from base.outcome import Failure, Refusal, Timeout
from base.plan import Action, never
from base.record import Record
from base.units import format_size
from node import disks, drbd

HAS_DATA = "the disks may hold data"  # From this mark on, --undo leaves disks and users alone.


def _claim_mark(host: Host, device: str) -> str:
    return f"{device} was empty on {host.name}"


def is_claimed(record: Record, host: Host, device: str) -> bool:
    return record.has(_claim_mark(host, device))


def assume_claimed(record: Record, host: Host, device: str) -> None:
    """For a disk that an earlier setup has claimed."""
    record.assume(_claim_mark(host, device))


def require_clean_volume(record: Record, host: Host, device: str) -> Action:
    """A new logical volume may lie where a removed one was. That cannot be seen before it exists."""
    def apply() -> None:
        kinds = sorted({one.kind for one in disks.signatures(host, device)})
        if kinds:
            raise Refusal(f"the new volume {device} has what a removed volume left in its place: "
                          f"{', '.join(kinds)}. If nobody needs that data, run `wipefs --all {device}` on "
                          f"{host.name}, and repeat the command")
    return Action(host, f"(check that {device} is empty)", lambda: is_claimed(record, host, device), apply)


def claim(record: Record, host: Host, device: str, uuid: str = "") -> None:
    """The last look before a disk is written to. Only a disk that was seen empty may have DRBD metadata, or
    the file system with that UUID, from an interrupted run."""
    disks.require_empty(host, device, uuid if is_claimed(record, host, device) else None)
    record.mark(_claim_mark(host, device))


def metadata_command(volume: drbd.Volume, slots: int) -> List[str]:
    """--force answers drbdmeta's questions. It recognises too few kinds of data to be the guard."""
    return ["drbdadm", "create-md", "--force", *([f"--max-peers={slots}"] if slots > 1 else []), volume.name]


def create_metadata(changes: Changes, host: Host, volume: drbd.Volume, slots: int, uuid: str = "") -> Action:
    argv = metadata_command(volume, slots)

    def apply() -> None:
        claim(changes.record, host, volume.disk, uuid)
        if volume.meta_disk:
            disks.require_empty(host, volume.meta_disk, "")
        changes.remember(host, run=["wipefs", "--all", "--types", "drbd", volume.disk], unless=HAS_DATA)
        host.run("modprobe", "drbd")  # drbdadm chooses the format by the loaded module
        host.run(*argv, timeout_s=LONG_S)
    return Action(host, quote(argv), never, apply)


def adjust(host: Host, resource: str) -> None:
    """Tries twice: zcsmgrd retries a disk that it could not attach, perhaps at the same moment."""
    argv = ["drbdadm", "adjust", resource]
    if not host.succeeds(*argv):
        host.run(*argv)


def bring_up(changes: Changes, host: Host, volume: drbd.Volume) -> Action:
    """`adjust` also completes an interrupted `up`."""
    def is_up() -> bool:
        state = drbd.state(host, volume.resource, volume.number)
        return state.is_attached and state.connection not in ("", "StandAlone")

    def apply() -> None:
        changes.remember(host, run=["drbdsetup", "down", volume.resource],
                         when=["drbdsetup", "status", volume.resource])
        host.run("modprobe", "drbd")
        adjust(host, volume.resource)
    return Action(host, f"drbdadm adjust {volume.resource}", is_up, apply)


def take_down(host: Host, resource: str) -> None:
    if drbd.state(host, resource).role:
        host.run("drbdadm", "down", resource)


def demote(host: Host, resource: str) -> None:
    """udev opens a device for a moment after it was written to."""
    if not wait_until(lambda: host.succeeds("drbdadm", "secondary", resource), WAIT_S, 0.2):
        host.run("drbdadm", "secondary", resource)


def await_connection(host: Host, volume: drbd.Volume, port: int) -> Action:
    return wait(host, f"DRBD to connect {volume.resource}",
                lambda: drbd.state(host, volume.resource, volume.number).is_connected,
                f"Allow TCP port {port} between the nodes, and see `dmesg`")


def await_resync(changes: Changes, host: Host, volume: drbd.Volume) -> Action:
    def look() -> drbd.State:
        return drbd.state(host, volume.resource, volume.number)

    def apply() -> None:
        state, estimate = look(), Estimate()
        began = moved = time.monotonic()
        while not state.is_synced:
            time.sleep(2)
            before, state, now = state, look(), time.monotonic()
            if state.out_of_sync < before.out_of_sync or state.replication.startswith(("Sync", "PausedSync")):
                moved = now
            if now - moved > WAIT_S:
                raise Failure(f"{volume.resource} is not resyncing (connection {state.connection}, disks "
                              f"{state.disk}/{state.peer_disk}). See `zcsmgr status`")
            if now - began > changes.resync_timeout_s:
                raise Timeout(f"the resync of {volume.resource} has not finished within --timeout")
            is_paused = state.replication.startswith("PausedSync")
            end = ", paused" if is_paused else estimate.describe(state.out_of_sync)
            changes.console.progress(f"  resync: {format_size(state.out_of_sync)} left{end}")
    return Action(host, f"(wait for the resync of {volume.resource})", lambda: look().is_synced, apply)

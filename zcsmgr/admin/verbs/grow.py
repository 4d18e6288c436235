# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr grow SERVICE --to SIZE`: enlarges the backing disks, DRBD and the file system, while it is in use.

Internal metadata is at the end of the backing disk, and moves only with `drbdadm resize`. Maintenance mode
keeps the service from moving until then. If a node dies in between, `drbdadm check-resize` finds the metadata
at its last known position."""
import argparse
from contextlib import suppress
from typing import List, NamedTuple, Tuple

from base import plan, ssh
from base.changes import Changes, wait
from base.console import Console
from base.host import LONG_S, Host
from base.outcome import Failure, Refusal
from base.plan import Action, Plan, Step, never
from base.record import Record
from base.review import Review
from base.units import format_size, parse_size, round_up
from node import cluster, disks, drbd, filesystems, lvm, peers, replica, system

IN_MAINTENANCE = "grow has turned maintenance on"
MOST_SLOTS = 32


class Replica(NamedTuple):
    host: Host
    volume: drbd.Volume

    @property
    def state(self) -> drbd.State:
        return drbd.state(self.host, self.volume.resource, self.volume.number)

    @property
    def disk_size(self) -> int:
        return disks.size(self.host, self.volume.disk)

    def note_metadata_position(self) -> Action:
        """A resize updates the last known position only on the node that requested it."""
        argv = ["drbdsetup", "check-resize", str(self.volume.minor)]

        def apply() -> None:
            if disks.has_metadata(self.host, self.volume.disk):  # at the present end of the disk
                self.host.run(*argv)
                self.host.flush()
        return Action(self.host, " ".join(argv), never, apply)

    def reattach(self) -> Action:
        def apply() -> None:
            self.host.attempt("drbdadm", "check-resize", self.volume.name, timeout_s=LONG_S)
            replica.adjust(self.host, self.volume.resource)
        text = f"drbdadm check-resize {self.volume.name}; drbdadm adjust {self.volume.resource}"
        return Action(self.host, text, lambda: self.state.is_attached, apply)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("service", metavar="SERVICE")
    parser.add_argument("--to", type=parse_size, required=True)
    parser.add_argument("--directory")
    parser.add_argument("--login", type=ssh.parse_user)


def _find_filesystem(here: Host, service: cluster.Json, directory: str) -> Tuple[cluster.Json, drbd.Volume]:
    volumes = [volume for resource in cluster.drbd_resources([service])
               for volume in drbd.section(here, resource, here.uname).volumes]
    found = {mount["directory"]: (mount, volume) for mount in cluster.resources([service], "filesystem")
             for volume in volumes if mount["fstype"] in filesystems.KINDS and
             drbd.is_device_of(here, mount["device"], volume)}
    if not found:
        raise Refusal(f"{service['name']} has no ext4 or XFS file system directly on DRBD. Grow its storage "
                      "with `lvextend`, `drbdadm resize` and the file system's own tool", "UNKNOWN_RESOURCE")
    directory = directory.rstrip("/") or (next(iter(found)) if len(found) == 1 else "")
    if directory not in found:
        raise Refusal(f"choose the file system with --directory: {', '.join(found)}", "UNKNOWN_RESOURCE")
    return found[directory]


class Growth:
    def __init__(self, options: argparse.Namespace, console: Console, here: Host) -> None:
        service = cluster.named(cluster.layout(here)["services"], options.service)
        self._here, self._service, self._size = here, options.service, options.to
        self.mount, wanted = _find_filesystem(here, service, options.directory or "")
        self.record = Record(here, f"grow-{options.service}")
        self._changes = Changes(console, self.record, options.timeout)
        self._replicas: List[Replica] = []
        own_name = cluster.status(here)["node"]
        for node in service["nodes"]:
            host = here if node == own_name else peers.connect(console, here, node, options.login)
            if host is not here:
                host.lock(here.name)
            self._replicas += [Replica(host, volume)
                               for volume in drbd.section(host, wanted.resource, host.uname)
                               .volumes if volume.number == wanted.number]
        self._replicas.sort(key=lambda one: one.state.role == "Primary")  # the standby's disk first

    def _active(self) -> Replica:
        return next((one for one in self._replicas if one.state.role == "Primary"), self._replicas[-1])

    def filesystem_size(self) -> int:
        active = self._active()
        return filesystems.size(active.host, active.volume.device, self.mount["fstype"])

    def is_done(self) -> bool:
        """How much the metadata takes depends on its peer slots, so the largest amount is allowed for."""
        return not self.record.resumed and all(one.disk_size >= self._size for one in self._replicas) and (
            self.filesystem_size() >= drbd.usable_size(self._size, MOST_SLOTS))

    def _require_room(self, one: Replica) -> None:
        lvm.require_growth(one.host, one.volume.disk, self._size)
        needed = drbd.metadata_size(self._size, drbd.peer_slots(one.host))
        if one.volume.meta_disk and disks.size(one.host, one.volume.meta_disk) < needed:
            raise Refusal(f"first enlarge the metadata disk {one.volume.meta_disk} to {format_size(needed)}")

    def check(self, review: Review) -> None:
        service, state = cluster.service(self._here, self._service), self._active().state
        tool = {"xfs_growfs": "xfsprogs"} if self.mount["fstype"] == "xfs" else {"resize2fs": "e2fsprogs"}
        for one in self._replicas:
            system.check_programs(review, one.host, tool)
            with review.collecting("disk", one.host):
                self._require_room(one)
        if self.record.resumed:
            return
        if service["phase"] != "active" or not state.is_synced:
            review.obstacle("state", None, f"{self._service} must be active, and both replicas connected and "
                            "UpToDate. See `zcsmgr status`")
        extent = max(lvm.extent_size(one.host, one.volume.disk) for one in self._replicas)
        if round_up(self._size, extent) < state.size:
            review.obstacle("size", None, f"the disk already has {format_size(state.size)}, and cannot "
                            "shrink. --to is the new size, not the increase")

    def _hold(self) -> None:
        if not cluster.service(self._here, self._service)["maintenance"]:
            self.record.mark(IN_MAINTENANCE)
            cluster.command(self._here, "maintenance", "on", self._service)

    def release(self) -> None:
        """Maintenance that the administrator had turned on stays on."""
        if self.record.has(IN_MAINTENANCE):
            cluster.command(self._here, "maintenance", "off", self._service, "--force")
            self.record.unmark(IN_MAINTENANCE)

    def _await_resync(self) -> Action:
        return replica.await_resync(self._changes, *self._replicas[-1])

    def _recovery(self) -> List[Action]:
        here = self._here
        return [*(one.reattach() for one in self._replicas),
                Action(here, f"zcsmgr maintenance off {self._service}",
                       lambda: not self.record.has(IN_MAINTENANCE), self.release),
                self._await_resync(),
                wait(here, f"{self.mount['directory']} to be mounted",
                     lambda: disks.mount_at(self._active().host, self.mount["directory"]),
                     "See `zcsmgr status`")]

    def _resize_drbd(self) -> None:
        active = self._active()
        active.host.run("drbdadm", "resize", active.volume.name, timeout_s=LONG_S)
        wait(active.host, "DRBD to take the new size",
             lambda: active.state.size >= drbd.usable_size(self._size, MOST_SLOTS),
             "Remove any `size` from the resource file, and see `dmesg`").apply()

    def _resize_filesystem(self, argv: List[str]) -> None:
        with self._changes.console.busy("  growing the file system"):
            self._active().host.run(*argv, timeout_s=LONG_S)

    def steps(self) -> List[Step]:
        here, active = self._here, self._active()
        resize = filesystems.grow_command(self.mount["device"], self.mount["directory"], self.mount["fstype"])
        positions = [one.note_metadata_position() for one in self._replicas]
        return [
            Step("Recover from the interrupted run", self._recovery() if self.record.resumed else []),
            Step("Grow the disks and DRBD", [
                *positions,
                Action(here, f"zcsmgr maintenance on {self._service}", never, self._hold),
                *(action for one in self._replicas
                  for action in lvm.extend(self._changes, one.host, one.volume.disk, self._size)),
                Action(active.host, f"drbdadm resize {active.volume.name}", never, self._resize_drbd),
                Action(here, f"zcsmgr maintenance off {self._service}", never, self.release),
                *positions]),
            Step("Grow the file system", [
                Action(active.host, " ".join(resize), never, lambda: self._resize_filesystem(resize))]),
            Step("Resync the new space (no failover is possible meanwhile)",
                 [self._await_resync()._replace(is_done=never)])]


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    here.lock()
    growth, review = Growth(options, console, here), Review(console)
    growth.check(review)
    review.conclude()
    directory = growth.mount["directory"]
    if growth.is_done():
        console.details["code"] = "DONE_ALREADY"
        return f"{directory} already has {format_size(growth.filesystem_size())}; nothing was changed."
    steps = Plan(console, growth.steps())
    steps.show()
    if options.dry_run:
        return plan.DRY_RUN
    console.confirm("A disk cannot shrink again. Apply this plan?", options.yes)
    growth.record.save()
    try:
        steps.apply()
    finally:
        with suppress(Failure):  # `zcsmgr status` shows the maintenance, and the next run ends it.
            growth.release()
    growth.record.remove()
    return f"{directory} has grown to {format_size(growth.filesystem_size())}."

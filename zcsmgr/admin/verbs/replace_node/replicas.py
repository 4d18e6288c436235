# SPDX-License-Identifier: GPL-2.0-or-later
"""The new node's replicas. They get new metadata, so DRBD resyncs them in full. Nothing is ever forced."""
from typing import List

from base.changes import WAIT_S
from base.host import wait_until
from base.outcome import Refusal
from base.plan import Action, Step
from base.units import format_size
from node import cluster, disks, drbd, replica
from verbs.replace_node import edits, missing_disk
from verbs.replace_node.job import Job


class Replicas:
    def __init__(self, job: Job) -> None:
        self._job = job
        self.sections = {resource: drbd.section(job.here, resource, job.node)
                         for resource in cluster.drbd_resources(job.services)}
        self.volumes = [volume for section in self.sections.values() for volume in section.volumes]
        self.edits: List[Action] = []  # of this node's files
        if job.options.disk_only:
            self.volumes = [volume for volume in self.volumes if self._is_claimed(volume) or
                            not drbd.state(job.new, volume.resource, volume.number).is_attached]

    def _is_claimed(self, volume: drbd.Volume) -> bool:
        return replica.is_claimed(self._job.changes.record, self._job.new, volume.disk)

    def _data_size(self, volume: drbd.Volume) -> int:
        return drbd.state(self._job.here, volume.resource, volume.number).size

    def _use_disk(self, disk: str) -> None:
        job, old = self._job, self.volumes[0]
        if len(self.volumes) > 1:
            raise Refusal("--disk is for a single volume. Enter the new disks in this node's resource files")
        self.volumes = [old._replace(disk=disk)]
        if old.disk == disk:
            return
        for path in job.layout["files"]:
            text = edits.with_disk(job.here.text(path), self.sections[old.resource].uname, old.disk, disk)
            if text:
                self.edits.append(job.changes.rewrite(job.here, path, text,
                                                      f"on {job.node} {{ disk {disk}; }}"))
                return
        raise Refusal(f"the section `on {job.node}` of {old.resource} has no `disk` of its own. Enter {disk} "
                      f"there, on {job.here.name}")

    def _require_no_own_writes(self, volume: drbd.Volume) -> None:
        """The refusal of any other disk with data advises erasing it. A replica that was given up, or is in a
        split brain, has a generation that this node has never had."""
        here, new = self._job.here, self._job.new
        own, = (one for one in drbd.section(here, volume.resource, here.uname).volumes
                if one.number == volume.number)
        if not any(one.uuid and not disks.is_metadata(one) and disks.has_filesystem(here, own.disk, one.uuid)
                   for one in disks.signatures(new, volume.disk)):
            return
        generation, _ = disks.generation(new, volume.disk)
        if generation and int(generation, 16) in drbd.generations(here, own):
            return
        fix = (f"Reboot {new.name} with it. If `zcsmgr why` then asks you to choose a replica, "
               "`zcsmgr recover-split-brain` saves them. Or give" if self._job.options.disk_only else "Give")
        raise Refusal(f"{volume.disk} holds a replica that may have writes which {here.name} lacks. Do not "
                      f"erase it. {fix} an empty disk with --disk")

    def _require_fit(self, volume: drbd.Volume) -> None:
        new = self._job.new
        if not disks.number(new, volume.disk):
            raise missing_disk.refusal(new, volume, self._data_size(volume))
        self._require_no_own_writes(volume)
        disks.require_empty(new, volume.disk)
        if volume.meta_disk:
            disks.require_empty(new, volume.meta_disk, "" if self._job.options.disk_only else None)
        data_size = self._data_size(volume)
        needed = data_size if volume.meta_disk else drbd.disk_size_for(data_size, 1)
        if disks.size(new, volume.disk) < needed:
            raise Refusal(f"{volume.disk} is {format_size(needed - disks.size(new, volume.disk))} too small. "
                          f"The replica needs {format_size(needed)}")

    def check(self) -> None:
        job = self._job
        if not self.volumes:
            job.review.obstacle("state", job.new, "its disks are attached, so there is none to replace. See "
                                "`zcsmgr why`. After a split brain or a rollback, "
                                "`zcsmgr recover-split-brain` saves its files and resyncs it")
        elif job.options.disk:
            with job.review.collecting("disk", job.new):
                self._use_disk(disks.stable_path(job.new, job.options.disk))
        for volume in self.volumes:
            if not self._is_claimed(volume):
                with job.review.collecting("disk", job.new):
                    self._require_fit(volume)

    def _slots(self, volume: drbd.Volume) -> int:
        """The spare slot is left out if the disk is only as large as one that never had it."""
        slots, size = drbd.peer_slots(self._job.new), disks.size(self._job.new, volume.disk)
        return slots if volume.meta_disk or drbd.usable_size(size, slots) >= self._data_size(volume) else 1

    def metadata_step(self) -> Step:
        changes, new = self._job.changes, self._job.new
        return Step(f"Make an empty replica on {new.name}", [
            changes.once(f"{volume.disk} has new metadata",
                         replica.create_metadata(changes, new, volume, self._slots(volume)))
            for volume in self.volumes])

    def _bring_up(self, volume: drbd.Volume) -> Action:
        """A daemon that has just started brings the replica up and recreates its metadata. `adjust` would
        collide with that, so it runs only if the replica stays down or StandAlone."""
        action = replica.bring_up(self._job.changes, self._job.new, volume)
        if self._job.options.disk_only:
            return action

        def apply() -> None:
            if not wait_until(action.is_done, WAIT_S):
                self._job.changes.console.line(f"  {action.host.name}: {action.text}")
                action.apply()
        return action._replace(text=f"(wait for zcsmgrd to bring up {volume.resource})", apply=apply)

    def connect_step(self) -> Step:
        here = self._job.here

        def listen(resource: str) -> Action:
            """The daemon connects a resource that it holds by itself, perhaps at the same moment."""
            argv = ["drbdadm", "connect", resource]

            def is_done() -> bool:
                return drbd.state(here, resource).connection != "StandAlone"

            def apply() -> None:
                if not here.succeeds(*argv) and not is_done():
                    here.run(*argv)
            return Action(here, " ".join(argv), is_done, apply)

        return Step("Connect DRBD", [
            *map(self._bring_up, self.volumes), *map(listen, self.sections),
            *(replica.await_connection(here, volume, self.sections[volume.resource].port)
              for volume in self.volumes)])

    def resync_step(self) -> Step:
        return Step("Resync (no failover is possible meanwhile; Ctrl-C ends only the display)",
                    [replica.await_resync(self._job.changes, self._job.here, volume)
                     for volume in self.volumes])

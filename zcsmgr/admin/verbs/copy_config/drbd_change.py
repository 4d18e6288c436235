# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts DRBD's options into effect, without a disconnection.

`drbdadm adjust` would also detach a disk, or connect replicas that zcsmgr keeps apart. So it runs only if its
dry run lists nothing but options."""
import re
from typing import List, Sequence

from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from node import cluster, corosync, drbd
from verbs.copy_config.job import Job

SETS_OPTIONS = re.compile(r"\s*\S*drbdsetup\S* (net|disk|resource|peer-device)-options ")


def _pending(host: Host, resource: str) -> List[str]:
    """The commands that `drbdadm adjust` would run, without the shared secret."""
    output = host.run("drbdadm", "--dry-run", "adjust", resource)
    return [re.sub(r"(--shared-secret=).*", r"\1...", line.strip()) for line in output.splitlines()
            if line.strip()]


def _refusal(resource: str) -> Refusal:
    return Refusal(f"the edit of {resource} changes a disk, a device or an address, which a running pair "
                   "cannot change. Undo that edit; changes.md has the procedure for new addresses")


def _require_only_options(host: Host, resource: str) -> None:
    if not all(map(SETS_OPTIONS.match, _pending(host, resource))):
        raise _refusal(resource)


def _changes_disk_of(peer: Host, here: Host, resource: str) -> bool:
    """A dry run on this node ignores the peer's disk. The peer's file shows that disk, unless the file is
    itself wrong; then _adjust() finds a change after the copy."""
    dry_run = peer.attempt("drbdadm", "--dry-run", "adjust", resource)
    return (dry_run.code == 0 and all(map(SETS_OPTIONS.match, dry_run.output.splitlines())) and
            drbd.section(here, resource, peer.uname) != drbd.section(peer, resource, peer.uname))


def _adjust(host: Host, resource: str) -> Action:
    def apply() -> None:
        if not drbd.state(host, resource).is_connected:
            raise Failure(f"{resource} is no longer connected; see `zcsmgr status`")
        _require_only_options(host, resource)
        host.run("drbdadm", "adjust", resource)
        left = _pending(host, resource)
        if left:
            raise Failure(f"DRBD on {host.name} has not taken all of these options: {left[0]}")
    return Action(host, f"drbdadm adjust {resource}", never, apply)


class DrbdChange:
    def __init__(self, job: Job, copied: Sequence[str]) -> None:
        self._job = job
        self._is_copied = bool(set(copied) - {corosync.CONFIG, corosync.AUTHKEY, cluster.CONFIG,
                                              *job.layout["alerts"]})
        self.actions: List[Action] = []
        self.resources: List[str] = []  # those that are adjusted
        for service in job.layout["services"]:
            for resource in cluster.drbd_resources([service]):
                with job.review.collecting("drbd"):
                    self._plan(resource, [job.nodes[node] for node in service["nodes"]])

    def _plan(self, resource: str, hosts: List[Host]) -> None:
        here, states = self._job.here, [drbd.state(host, resource) for host in hosts]
        if not all(state.is_connected and state.is_attached for state in states):
            if self._is_copied:
                raise Refusal(f"DRBD's options can change only while both replicas of {resource} are "
                              "connected. See `zcsmgr status`")
            self._job.review.note(f"{resource} is not connected, so its options are left as they are")
            return
        for host in hosts:
            if host is here or not self._is_copied:
                _require_only_options(host, resource)
            elif _changes_disk_of(host, here, resource):
                raise _refusal(resource)
        if self._is_copied or any(_pending(host, resource) for host in hosts):
            self.resources.append(resource)
            self.actions += [_adjust(host, resource) for host in hosts]

# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts DRBD's options into effect, without a disconnection.

`drbdadm adjust` would also detach a disk, or connect replicas that zcsmgr keeps apart. So it runs only if its
dry run lists nothing but options."""
import re
from typing import List, Set

from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from node import cluster, drbd
from verbs.copy_config.job import Job

SETS_OPTIONS = re.compile(r"\s*\S*drbdsetup\S* (net|disk|resource|peer-device)-options ")
SIZE = re.compile(r"(\d+)([skmg]?)")
BYTES = {"": 1, "s": 512, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30}
# The kernel lowers these to what the disk allows, so a file that is in force may have another value.
CORRECTED = ("al-extents ", "rs-discard-granularity ")


def _without_secret(command: str) -> str:
    return re.sub(r"(--shared-secret=).*?(?= --|$)", r"\1...", command.strip())


def _pending(host: Host, resource: str) -> List[str]:
    """The commands that `drbdadm adjust` would run, without the shared secret."""
    output = host.run("drbdadm", "--dry-run", "adjust", resource)
    return [_without_secret(line) for line in output.splitlines() if line.strip()]


def _is_same(wanted: str, shown: str) -> bool:
    """drbdsetup shows a size in the unit that the option has by default."""
    one, other = SIZE.fullmatch(wanted.lower()), SIZE.fullmatch(shown.lower())
    if not one or not other:
        return wanted.lower() == shown.lower()
    return int(one[1]) * BYTES[one[2] or other[2]] == int(other[1]) * BYTES[other[2]]


def _unmet(host: Host, resource: str) -> Set[str]:
    """The options of the host's files that have another value in the kernel, such as "al-extents 65534"."""
    wanted = re.findall(r"--(?!shared-secret)([\w-]+)=(\S+)", " ".join(_pending(host, resource)))
    shown = re.findall(r'([\w-]+)\s+"?([^\s;"]+)"?;',
                       host.run("drbdsetup", "show", resource, "--show-defaults"))
    return {f"{name} {value}" for name, value in wanted
            if not any(key == name and _is_same(value, other) for key, other in shown)}


def find_lost_edits(job: Job, peer: Host) -> List[str]:
    """The edits of the peer's files that are not in force, and that the copy would overwrite. Raises
    ValueError if drbdadm refuses those files."""
    lost = []
    for resource in cluster.drbd_resources(job.layout["services"]):
        if not drbd.state(peer, resource).is_connected:
            continue
        try:
            pending = _pending(peer, resource)
        except Failure as failure:
            raise ValueError(failure) from None
        if pending and pending != _require_only_options(job.staged[peer], resource):
            unmet = _unmet(peer, resource)
            lost += sorted(unmet - _unmet(job.staged[peer], resource)) if unmet else [pending[0]]
    return [option for option in lost if not option.startswith(CORRECTED)]


def _require_only_options(host: Host, resource: str) -> List[str]:
    try:
        pending = _pending(host, resource)
    except Failure as failure:
        raise Refusal(str(failure), "BAD_CONFIG") from None
    if not all(map(SETS_OPTIONS.match, pending)):
        raise Refusal(f"the edit of {resource} changes a disk, a device or an address, which a running pair "
                      "cannot change. Undo that edit; changes.md has the procedure for new addresses")
    return pending


class DrbdChange:
    def __init__(self, job: Job) -> None:
        self._job, self._is_edited = job, bool(job.edited & job.drbd_files)
        self.actions: List[Action] = []
        self.resources: List[str] = []  # those that are adjusted
        for service in job.layout["services"]:
            for resource in cluster.drbd_resources([service]):
                self._plan(resource, [job.nodes[node] for node in service["nodes"]])

    def _plan(self, resource: str, hosts: List[Host]) -> None:
        if self._is_edited if self._job.transaction.undoing else self._try(resource, hosts):
            self.resources.append(resource)
            self.actions += [self._adjust(host, resource) for host in hosts]

    def _try(self, resource: str, hosts: List[Host]) -> bool:
        """Returns whether the resource is to be adjusted."""
        job, states = self._job, [drbd.state(host, resource) for host in hosts]
        if not all(state.is_connected and state.is_attached for state in states):
            if self._is_edited:
                raise Refusal(f"DRBD's options can change only while both replicas of {resource} are "
                              "connected. See `zcsmgr status`")
            job.review.note(f"{resource} is not connected, so its options are left as they are")
            return False
        is_pending = any([_require_only_options(job.staged[host], resource) for host in hosts])
        if is_pending and not self._is_edited:
            job.review.note(f"the files of {resource} are not copied, so its options have no previous "
                            "version to go back to")
        return is_pending or self._is_edited

    def _adjust(self, host: Host, resource: str) -> Action:
        def apply() -> None:
            if not _require_only_options(host, resource):
                return
            result = host.attempt("drbdadm", "adjust", resource)
            if result.code != 0:  # The message quotes the command with all options.
                raise Failure(f"{host.name}: `drbdadm adjust {resource}` failed: "
                              f"{_without_secret(result.message)}")
            if _pending(host, resource):
                text = (f"DRBD on {host.name} has corrected {', '.join(sorted(_unmet(host, resource)))}"
                        f"; `drbdsetup show {resource}` has the values in force")
                self._job.review.note(text)
                self._job.changes.console.paragraph(text, "    ")
        return Action(host, f"drbdadm adjust {resource}", never, apply)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts zcsmgr.conf into effect, and restarts the services that cannot take it while they run."""
from typing import List, Set

from base.changes import wait
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.plan import Action, never
from node import cluster, daemon, network, query
from verbs.copy_config import difference, observation
from verbs.copy_config.job import Job

REQUEST_S = 5  # for the delivery of a request to start; the start itself goes on


def _vips(layout: cluster.Json) -> Set[str]:
    return {ip.partition("/")[0] for resource in cluster.resources(layout["services"], "address")
            for ip in resource["ips"].values()}


def find_lost_edits(job: Job, peer: Host) -> List[str]:
    """The edits of the peer's file that are not in force, and that the copy would overwrite. Raises
    ValueError if that file is invalid."""
    if peer.text(cluster.CONFIG) == peer.text(job.in_force):
        return []
    in_force, theirs, ours = (difference.values(text) for text in (
        peer.text(job.in_force), peer.text(cluster.CONFIG), job.wanted[cluster.CONFIG]))
    return [key for key in {**in_force, **theirs}
            if theirs.get(key) not in (in_force.get(key), ours.get(key))]


class DaemonChange:
    def __init__(self, job: Job) -> None:
        self._job, self._new = job, job.wanted[cluster.CONFIG]
        # The daemons may differ, since one that starts loads the edited file.
        stacks = [query.ask(job.staged[host], "stacks", job.in_force, cluster.CONFIG)
                  for host in (job.here, *job.peers)]
        if stacks[0]["exposure"]:
            raise Refusal(f"nothing was changed: {cluster.CONFIG}: {stacks[0]['exposure']}", "BAD_CONFIG")
        self._changed, need_stop = ({name for one in stacks for name in one[key]}
                                    for key in ("changed", "need_stop"))
        owed = [one["name"] for one in job.status["services"]
                if one["stopped"] and job.transaction.must_start(one["name"])]
        self.stopped: List[str] = [one["name"] for one in job.status["services"] if one["name"] in need_stop
                                   and (not one["stopped"] or one["name"] in owed)]
        self._started: List[str] = [one["name"] for one in job.layout["services"]
                                    if one["name"] in self.stopped + owed]

    # ---- obstacles ----------------------------------------------------------------------------

    def _check_services(self) -> None:
        job = self._job
        nodes = {one["name"]: one["nodes"] for one in job.layout["services"]}
        for service in job.status["services"]:
            name, active = service["name"], service["holder"]
            if name in self._changed and (service["maintenance"] or service["until"]):
                fix = (f"`zcsmgr maintenance off {name}`" if service["maintenance"]
                       else f"`zcsmgr start {name}`")
                job.review.obstacle("service", None, f"the stack of {name} cannot change in maintenance, or "
                                    f"while it is only partly started. Run {fix} first")
            if name not in nodes:
                job.review.note(f"new warning: the service {name} is removed. If you have only renamed it, "
                                "its backup timers keep the old name")
            if active and name not in self.stopped and active not in nodes.get(name, [active]):
                job.review.obstacle("service", None, f"{name} runs on {active}, which the edit removes from "
                                    f"its nodes. Run `zcsmgr move {name}` first")

    def _check_vips(self) -> None:
        job = self._job
        for ip in sorted(_vips(job.layout) - _vips(cluster.layout(job.here, job.in_force))):
            if any(network.is_in_use(host, ip) for host in job.hosts):
                job.review.obstacle("address", None, f"another machine already has the new VIP {ip}. Choose "
                                    "a free address")

    def check(self) -> None:
        self._check_services()
        self._check_vips()

    # ---- actions ------------------------------------------------------------------------------

    def _command(self, *arguments: str) -> None:
        with self._job.changes.console.busy(f"    zcsmgr {' '.join(arguments)}"):
            cluster.command(self._job.here, *arguments)

    def _stop(self, name: str) -> None:
        """Leaves a service alone that an administrator has stopped since the plan was made."""
        job = self._job
        if not cluster.service(job.here, name)["stopped"] or job.transaction.must_start(name):
            with job.changes.console.busy(f"    zcsmgr stop {name}"):
                job.transaction.stop(job.here, name)

    def _start(self, name: str) -> None:
        """An edit gets one attempt. On the way back, the daemon is left to do all that it can."""
        job = self._job
        failures = {host: cluster.service(host, name)["failures"] for host in job.hosts}
        answer = cluster.ask(job.here, "--timeout", str(REQUEST_S), "start", name)
        if job.transaction.undoing and answer["result"] != "refused":
            return
        try:
            if answer["result"] != "done" and answer["code"] != "TIMEOUT":
                raise Failure(answer["text"])
            daemon.await_start(job.changes.console, job.here, name, failures)
        except Interrupted:
            raise
        except Failure:
            self._stop(name)
            raise

    def _lift_bans(self) -> None:
        """Clears the failures that the change has caused."""
        worse = observation.find_worse(self._job)
        for name in (service["name"] for service in self._job.layout["services"]):
            if any(text.startswith(name + observation.HAS_FAILED) for text in worse):
                self._command("cleanup", name)

    def _apply(self) -> None:
        for name in self.stopped:
            self._stop(name)
        self._command("reload")
        if self._job.transaction.undoing:
            self._lift_bans()
        for name in filter(self._job.transaction.must_start, self._started):
            self._start(name)

    def _read_back(self, host: Host) -> Action:
        return wait(host, "zcsmgrd's new settings", lambda: host.read(self._job.in_force) == self._new,
                    "See `zcsmgr status`")._replace(is_done=never)

    def actions(self) -> List[Action]:
        job = self._job
        outdated = {host.text(job.in_force) for host in job.hosts} - {self._new}
        if not outdated and not self._started and not job.transaction.undoing:
            return []
        commands = [*(f"zcsmgr stop {name}" for name in self.stopped), "zcsmgr reload",
                    *(f"zcsmgr start {name}" for name in self._started)]
        shown = "\n".join(difference.describe(min(outdated, default=self._new), self._new))
        return [Action(job.here, "; ".join(commands), never, self._apply, shown),
                *map(self._read_back, job.hosts)]

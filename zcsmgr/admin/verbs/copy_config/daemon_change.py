# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts zcsmgr.conf into effect, and restarts the services that cannot take it while they run.

Each node records a service before it is stopped. So a repeated command starts it again, on any node."""
import os
from typing import List, Sequence, Set

from base.changes import wait
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.plan import Action, never
from base.record import Record
from node import cluster, daemon, network, query
from verbs.copy_config import difference
from verbs.copy_config.job import Job

RECORD = "apply-stopped"
REQUEST_S = 5  # for the delivery of a request to start; the start itself goes on
REJECTED = f"{cluster.CONFIG}.rejected"


def _vips(layout: cluster.Json) -> Set[str]:
    return {ip.partition("/")[0] for resource in cluster.resources(layout["services"], "address")
            for ip in resource["ips"].values()}


class DaemonChange:
    def __init__(self, job: Job, run_directory: str) -> None:
        self._job, self._in_force = job, os.path.join(run_directory, "in-force.conf")
        self._old, self._new = job.here.text(self._in_force), job.here.text(cluster.CONFIG)
        if not self._old or job.status["config"]["path"] != cluster.CONFIG:
            raise Refusal(f"nothing was changed: zcsmgrd does not use {cluster.CONFIG}, or {self._in_force} "
                          "is missing. Run `zcsmgr copy-config`, and follow the steps that it prints")
        self._stacks = query.ask(job.here, "stacks", self._in_force, cluster.CONFIG)
        if self._stacks["exposure"]:
            raise Refusal(f"nothing was changed: {cluster.CONFIG}: {self._stacks['exposure']}", "BAD_CONFIG")
        self._old_layout = cluster.layout(job.here, self._in_force)
        self._records = [Record(host, RECORD) for host in job.hosts]
        is_wanted = {one["name"]: not one["stopped"] for one in job.status["services"]}
        unfinished = [name for name in is_wanted if any(record.has(name) for record in self._records)]
        self.stopped: List[str] = [name for name in self._stacks["need_stop"]
                                   if is_wanted[name] or name in unfinished]
        self._started: List[str] = [one["name"] for one in job.layout["services"]
                                    if one["name"] in self.stopped + unfinished]

    # ---- obstacles ----------------------------------------------------------------------------

    def _check_services(self) -> None:
        job = self._job
        nodes = {one["name"]: one["nodes"] for one in job.layout["services"]}
        for service in job.status["services"]:
            name, active = service["name"], service["holder"]
            if name in self._stacks["changed"] and (service["maintenance"] or service["until"]):
                fix = (f"`zcsmgr maintenance off {name}`" if service["maintenance"]
                       else f"`zcsmgr start {name}`")
                job.review.obstacle("service", None, f"the stack of {name} cannot change in maintenance, or "
                                    f"while it is only partly started. Run {fix} first")
            if active and name not in self.stopped and active not in nodes.get(name, [active]):
                job.review.obstacle("service", None, f"{name} runs on {active}, which the edit removes from "
                                    f"its nodes. Run `zcsmgr move {name}` first")

    def _check_vips(self) -> None:
        job = self._job
        for ip in sorted(_vips(job.layout) - _vips(self._old_layout)):
            if any(network.is_in_use(host, ip) for host in job.hosts):
                job.review.obstacle("address", None, f"another machine already has the new VIP {ip}. Choose "
                                    "a free address")

    def _changed_parts(self, host: Host, adjusted: Sequence[str]) -> List[str]:
        """The parts to check on the host, as helpers/check/query.h names them."""
        old, new = self._old_layout, self._job.layout
        parts = [name for name in ("alerts", "watchdog") if old[name] != new[name]]
        parts += sorted({f"fencing {one['node']}" for one in new["fencing"] if one not in old["fencing"]})
        for service in new["services"]:
            for resource in service["stack"]:
                if set(resource.get("resources", [])) & set(adjusted):
                    is_checked = host is self._job.here  # A peer does not have the edited DRBD files yet.
                else:
                    is_checked = service["name"] in self._stacks["changed"]
                if is_checked:
                    parts.append(f"{service['name']}/{resource['name']}")
        return parts

    def check(self, copied: Sequence[str], adjusted: Sequence[str]) -> None:
        """Runs the checks of the changed parts on each node. An error elsewhere, such as a dead BMC, does not
        prevent the change. copied: paths; adjusted: DRBD resources."""
        job = self._job
        self._check_services()
        self._check_vips()
        for node, host in job.nodes.items():
            answer = query.ask(host, "parts", node, *self._changed_parts(host, adjusted), stdin=self._new,
                               timeout_s=query.AGENTS_S)
            errors = {one["text"]: one["object"] for one in answer["findings"] if one["finding"] == "error"}
            for text, subject in errors.items():
                if host is job.here or subject not in copied:  # A new alert command comes with the copy.
                    job.review.obstacle("check", host, f"{subject}: {text}")

    # ---- actions ------------------------------------------------------------------------------

    def _command(self, *arguments: str) -> None:
        with self._job.changes.console.busy(f"    zcsmgr {' '.join(arguments)}"):
            cluster.command(self._job.here, *arguments)

    def _stop(self) -> None:
        for name in self.stopped:
            for record in self._records:
                record.mark(name)
            self._command("stop", name)

    def _start(self, name: str) -> None:
        """Ends at the first failure, so that a bad edit costs one attempt and not all restarts."""
        job = self._job
        failures = {host: cluster.service(host, name)["failures"] for host in job.hosts}
        answer = cluster.ask(job.here, "--timeout", str(REQUEST_S), "start", name)
        if answer["result"] != "done" and answer["code"] != "TIMEOUT":
            raise Failure(answer["text"])
        daemon.await_start(job.changes.console, job.here, name, failures)

    def _reload_and_start(self, services: List[str]) -> None:
        self._command("reload")
        for name in services:
            self._start(name)
        for record in self._records:
            record.remove()

    def _go_back(self, failure: Failure) -> Failure:
        """Starts the services with the previous zcsmgr.conf. Returns the failure to report."""
        job = self._job
        job.changes.console.line(f"    {failure}\n    going back to the previous {cluster.CONFIG}")
        job.here.write(REJECTED, self._new, 0o600)
        for host in job.hosts:
            host.write(cluster.CONFIG, self._old, 0o600)
        restored = f"The previous {cluster.CONFIG} is back on all nodes, and your edit is in {REJECTED}"
        try:
            for service in cluster.status(job.here)["services"]:
                if service["name"] in self._stacks["need_stop"]:
                    self._command("stop", service["name"])
                    self._command("cleanup", service["name"])
            self._reload_and_start(self.stopped)
        except Interrupted:
            raise
        except Failure as again:
            return Failure(f"{failure}. {restored}, but {again}. See `zcsmgr why`")
        return Failure(f"{failure}. {restored}. {', '.join(self.stopped)} is running again", "CHANGE_UNDONE")

    def _apply(self) -> None:
        try:
            self._stop()
            self._reload_and_start(self._started)
        except Interrupted:
            raise
        except Failure as failure:
            raise self._go_back(failure) if self.stopped else failure from None

    def _read_back(self, host: Host) -> Action:
        return wait(host, "zcsmgrd's new settings", lambda: host.read(self._in_force) == self._new,
                    "See `zcsmgr status`")._replace(is_done=never)

    def actions(self) -> List[Action]:
        job = self._job
        if not any(record.resumed for record in self._records) and all(
                host.read(self._in_force) == self._new for host in job.hosts):
            return []
        commands = [*(f"zcsmgr stop {name}" for name in self.stopped), "zcsmgr reload",
                    *(f"zcsmgr start {name}" for name in self._started)]
        shown = "\n".join(difference.describe(self._old, self._new))
        return [Action(job.here, "; ".join(commands), never, self._apply, shown),
                *map(self._read_back, job.hosts)]

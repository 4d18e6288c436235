# SPDX-License-Identifier: GPL-2.0-or-later
"""Tries the edited files on each node while the services run, with the checks of `zcsmgr check`.

Only the changed parts are checked, once with the edited files and once with the previous ones. A new error is
an obstacle, and a new warning is shown with the plan. So a fault that was there before blocks nothing."""
import re
from typing import Dict, Iterator, List, NamedTuple, Set, Tuple

from base.host import Host
from node import cluster, query
from node.cluster import CONFIG, Json
from verbs.copy_config import difference
from verbs.copy_config.job import Job
from verbs.copy_config.staging import Staged

CONCLUSIONS = ("mode", "power loss", "stalls")  # findings that say which failures the cluster survives
TIMES = re.compile(r".*_(timeout|interval)|fall")  # of a resource; they need no validation
DURATIONS = {"start_timeout": "STARTED", "stop_timeout": "STOPPED_STEP"}  # with the event that has it


class Resource(NamedTuple):
    service: Json  # of the layout
    layout: Json
    edits: Dict[str, str]  # the changed settings

    @property
    def path(self) -> str:
        return f"{self.service['name']}/{self.layout['name']}"


class Trial:
    def __init__(self, job: Job, adjusted: List[str], assumed: List[str]) -> None:
        """adjusted: DRBD resources; assumed: the new settings of Corosync, as KEY=VALUE."""
        self._job, self._adjusted, self._assumed = job, adjusted, assumed
        self._previous = {host: Staged(host, {**job.wanted, **job.transaction.previous})
                          for host in job.hosts}
        self._old_layout = cluster.layout(job.here, job.in_force)
        self._stacks = query.ask(job.here, "stacks", job.in_force, CONFIG)
        edits = difference.of_resources(self._previous[job.here].text(CONFIG), job.wanted[CONFIG])
        self._resources = [Resource(service, resource, edits.get((service["name"], index), {}))
                           for service in job.layout["services"]
                           for index, resource in enumerate(service["stack"])]

    def _parts(self, node: str) -> Iterator[str]:
        """As helpers/check/query.h names them."""
        active = [one["name"] for one in self._job.status["services"]
                  if (one["holder"], one["phase"]) == (node, "active") and not one["until"]]
        yield "settings"
        if self._old_layout["alerts"] != self._job.layout["alerts"]:
            yield "alerts"
        for one in self._resources:
            if (one.service["name"] in self._stacks["changed"] or not all(map(TIMES.fullmatch, one.edits)) or
                    set(one.layout.get("resources", [])) & set(self._adjusted)):
                yield one.path
            if one.edits and one.service["name"] in active and one.path in self._stacks["kept"]:
                yield f"monitor {one.path}"

    @staticmethod
    def _find(host: Host, node: str, parts: List[str]) -> List[Tuple[str, str, str]]:
        answer = query.ask(host, "parts", CONFIG, node, *parts, timeout_s=query.AGENTS_S)
        return [(one["finding"], one["object"], one["text"]) for one in answer["findings"]
                if one["finding"] != "ok" or one["object"] in CONCLUSIONS]

    def _check_node(self, node: str, host: Host, copied: Set[str]) -> None:
        job, parts = self._job, list(self._parts(node))
        # A changed fence device must work, even if it has failed before: its password may have changed.
        devices = sorted({f"fencing {one['node']}" for one in job.layout["fencing"]
                          if one not in self._old_layout["fencing"]})
        if devices:  # It may now be the same as another node's.
            parts += sorted({f"fencing {one['node']}" for one in job.layout["fencing"]} - set(devices))
        found = self._find(job.staged[host], node, [*self._assumed, *parts, *devices])
        known = self._find(self._previous[host], node, parts)
        for level, subject, text in (one for one in dict.fromkeys(found) if one not in known):
            if host is not job.here and subject in copied:
                continue  # A new alert command comes with the copy.
            if level == "error" or subject.endswith("/needs"):  # The service would leave the node.
                job.review.obstacle("check", host, f"{subject}: {text}")
            else:
                job.review.note(f"{'new warning' if level == 'warning' else 'after the change'}: "
                                f"{subject}: {text}")

    def _check_durations(self, resource: Resource) -> None:
        """A timeout that is too short does no harm until the next failover."""
        for key, code in DURATIONS.items():
            if not re.fullmatch(r"\d+\.?\d*", resource.edits.get(key, "")):
                continue
            events = [one for host in self._job.hosts for one in cluster.ask(host, "history", "--all")
                      if one["code"] == code and f"{one['service']}/{one['resource']}" == resource.path]
            took_s = max(events, key=lambda one: float(one["time"]))["number"] / 1000 if events else 0
            if took_s > float(resource.edits[key]):
                self._job.review.obstacle("check", None, f"{resource.path}: {key} is shorter than the "
                                          f"{took_s:.1f} s that it needed last time. Raise it")

    def _check_restart(self, service: Json) -> None:
        """An obstacle to a stop or a start counts even if it is old: it would block the way back too."""
        job, name = self._job, service["name"]
        if service["phase"] != "active" or service["holder"] not in job.nodes:
            return
        host, lowest = job.nodes[service["holder"]], service["resources"][0]["name"]
        answer = query.ask(host, "parts", job.in_force, service["holder"], f"restart {name}/{lowest}")
        for one in [*answer["findings"], *(one for one in service["why"] if one.get("cannot_start"))]:
            job.review.obstacle("service", host, f"{name} cannot be restarted: {one['text']}")

    def check(self, copied: Set[str], stopped: List[str]) -> None:
        """copied: paths; stopped: the services that the change stops."""
        for name in stopped:
            self._check_restart(cluster.named(self._job.status["services"], name))
        for node, host in self._job.nodes.items():
            self._check_node(node, host, copied)
        for resource in self._resources:
            self._check_durations(resource)

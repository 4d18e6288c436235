# SPDX-License-Identifier: GPL-2.0-or-later
"""The record of an unfinished change, with all that is needed to finish or undo it.

Every node has it as change.json, from before the first step until the change is kept or undone. The daemon
reports it in the status. It has whole configuration files, and so their passwords. Its answers are
  "origin": the node with the edited files
  "previous", "edited": the texts of zcsmgr.conf, corosync.conf and each other changed file, by path
  "before": the faults before the change, as observation.py counts them
  "stopped": the services that the command has stopped, each with the stop commands that were known then
  "undoing": why the change is being undone, or an empty string"""
from typing import Any, Dict, List, Optional

from base.host import Host
from base.record import Record
from node import cluster

Files = Dict[str, str]
NAME = "change"
STOPPED_BY_0_5 = "apply-stopped"  # That release recorded only the services, as marks.


def _stop_commands(hosts: List[Host], service: str) -> List[str]:
    """The node on which a command is typed logs it, even if the service is already stopped."""
    return [f"{event['node']} {event['time']}" for host in hosts
            for event in cluster.ask(host, "history", "--all", service)
            if event["code"] == "COMMAND" and event["text"].startswith("`zcsmgr stop")]


class Transaction:
    def __init__(self, nodes: Dict[str, Host], own_node: str, services: List[str]) -> None:
        """Continues the change that any node has recorded. Otherwise nothing is stored before save()."""
        self._hosts = list(nodes.values())
        records = {node: Record(host, NAME) for node, host in nodes.items()}
        stored: Dict[str, Any] = next((one.answers for one in records.values() if one.resumed), {})
        self.origin: str = stored["origin"] if stored.get("origin") in nodes else own_node
        stored = records[self.origin].answers or stored
        # The origin's record is written and removed last, so it decides if the records differ.
        self._records = [records[node] for node in sorted(nodes, key=lambda node: node == self.origin)]
        self._old_records = [Record(host, STOPPED_BY_0_5) for host in self._hosts]
        self.is_resumed = bool(stored)
        self.previous: Files = stored.get("previous", {})
        self.edited: Files = stored.get("edited", {})
        self.before: Dict[str, int] = stored.get("before", {})
        self.undoing: str = stored.get("undoing", "")
        self._stopped: Dict[str, Optional[List[str]]] = stored.get(
            "stopped", {name: None for name in services if any(one.has(name) for one in self._old_records)})

    def save(self) -> None:
        for record in self._records:
            record.answers = {"origin": self.origin, "previous": self.previous, "edited": self.edited,
                              "before": self.before, "stopped": self._stopped, "undoing": self.undoing}
            record.save()

    def finish(self) -> None:
        for record in (*self._old_records, *self._records):
            record.remove()

    def stop(self, host: Host, service: str) -> None:
        """Stops a service, which the change must start again."""
        self._stopped[service] = None  # until the command is in the event log
        self.save()
        try:
            cluster.command(host, "stop", service)
        finally:
            self._stopped[service] = _stop_commands(self._hosts, service)
            self.save()

    def must_start(self, service: str) -> bool:
        """Whether the change has stopped the service, and no administrator has stopped it since."""
        if service not in self._stopped:
            return False
        known = self._stopped[service]
        return known is None or set(_stop_commands(self._hosts, service)) <= set(known)

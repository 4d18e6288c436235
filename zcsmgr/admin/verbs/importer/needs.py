# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts anonymous clones of units to 'needs' of the services that depend on them."""
from typing import List

from verbs.importer.kinds import is_cloned_unit, unit_of
from verbs.importer.limits import NEEDS
from verbs.importer.notes import todo
from verbs.importer.pacemaker import Pacemaker
from verbs.importer.services import Service, dismiss_clone_settings


def write_needs(pacemaker: Pacemaker, services: List[Service]) -> None:
    managed = {entry.get("unit") for service in services for entry in service.conf["stack"]}
    for service in services:
        for resource in (one for part in service.parts for one in part.needs):
            unit, needs = unit_of(resource), service.conf.get("needs", [])
            if unit in needs:
                continue
            if unit in managed or len(needs) == NEEDS:
                todo(resource.name, f"not in 'needs' of '{service.name}', which is limited to {NEEDS} units "
                     "that are in no stack. Check that the service works without it")
            else:
                service.conf["needs"] = [*needs, unit]
    for resource in filter(is_cloned_unit, pacemaker.resources):
        todo(resource.name, "zcsmgr neither starts nor restarts a unit that runs on every node. Run "
             f"`systemctl enable {unit_of(resource)}` on each node")
        dismiss_clone_settings(pacemaker, resource)

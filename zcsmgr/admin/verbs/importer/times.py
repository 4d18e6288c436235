# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts the operations of a resource to its timeouts and its monitor."""
from typing import Dict, List, Optional

from base.conf import Group
from verbs.importer.notes import differs, todo
from verbs.importer.pacemaker import Pacemaker, Resource, Settings
from verbs.importer.values import STOPPED, flag_of, role_of, score_of, seconds_of

LONGEST = {"start_timeout": 7200, "stop_timeout": 7200, "monitor_interval": 86400, "monitor_timeout": 600}
DEFAULTS = {"drbd": (240, 100, 0, 20), "lvm": (60, 60, 0, 20), "filesystem": (60, 60, 0, 20),
            "address": (20, 20, 0, 20), "systemd": (100, 100, 0, 20), "ocf": (60, 60, 10, 20),
            "zimbra": (360, 360, 120, 40)}  # in the same order
STEPS = {"start_timeout": ("start", "promote"), "stop_timeout": ("stop", "demote")}
PACEMAKER_TIMEOUT = 20
# zcsmgr never calls these actions. Live migration needs allow-migrate, which gets a to-do.
UNUSED = ("notify", "reload", "reload-agent", "migrate_to", "migrate_from", "meta-data", "validate-all",
          "methods", "promote", "demote")


class Operations:
    def __init__(self, pacemaker: Pacemaker, resource: Resource) -> None:
        self.resource, self.defaults = resource, pacemaker.operation_defaults
        self.default_timeout = self.defaults.read("timeout", seconds_of)
        self.unused = list(resource.operations)

    def take(self, name: str) -> List[Settings]:
        """The operations of that name."""
        self.unused = [one for one in self.unused if one.name != name]
        found = [one.settings for one in self.resource.operations if one.name == name]
        for settings in found:
            settings.read("role", role_of)
            settings.read("interval", seconds_of)
            settings.read("start-delay", lambda text: seconds_of(text) == 0 or None)
            settings.choice("on-fail", "fence" if name == "stop" else "restart")
        return found

    def timeout(self, settings: Settings) -> Optional[float]:
        return settings.read("timeout", seconds_of) or self.default_timeout

    def step_timeout(self, names: List[str]) -> Optional[float]:
        """Operations that are one step in zcsmgr get their longest timeout. op_defaults also applies to an
        operation that is not listed. None: the CIB sets none."""
        found = [self.timeout(settings) for name in names for settings in self.take(name) or [Settings()]]
        return max(one or PACEMAKER_TIMEOUT for one in found) if any(found) else None

    def monitors(self) -> List[Settings]:
        """The recurring monitors of the running resource."""
        found = []
        for settings in self.take("monitor"):
            self.timeout(settings)
            is_enabled = settings.read("enabled", flag_of) is not False
            interval, role = settings.read("interval", seconds_of), settings.read("role", role_of)
            if is_enabled and interval and role != STOPPED:
                found.append(settings)
        return found

    def note_unused(self) -> None:
        for operation in self.unused:
            operation.settings.ignore(*operation.settings.values)
            if operation.name not in UNUSED:
                todo(self.resource.name, f"operation '{operation.name}' is not imported: zcsmgr only starts, "
                     "stops and monitors a resource. Check whether you need it")


def polling_of(operations: Operations, kind: str) -> Dict[str, Optional[float]]:
    """Of several monitors the most thorough is kept, since it detects all that the others do."""
    def depth(settings: Settings) -> int:
        return max(0, min(100, settings.read("OCF_CHECK_LEVEL", score_of) or 0)) if kind == "ocf" else 0

    about, monitors = operations.resource.name, operations.monitors()
    if not monitors and kind == "ocf":
        differs(about, "neither Pacemaker nor zcsmgr monitors the resource, and `zcsmgr check` warns of "
                "that. To monitor it, remove 'monitor_interval'")
        return {"monitor_interval": 0}
    if not monitors and kind == "zimbra":
        todo(about, "Pacemaker did not monitor Zimbra. zcsmgr does, and restarts it when it fails. Run "
             "`zcsmgr maintenance on` before you or a script stop Zimbra, as for a backup or an upgrade")
        return {}
    if not monitors:
        differs(about, "Pacemaker did not monitor the resource. zcsmgr restarts it when it fails")
        return {}
    if kind not in ("ocf", "zimbra"):
        if kind == "systemd" and operations.resource.agent.standard != "systemd":
            todo(about, "Pacemaker asked the init script for its status, but systemd may not notice that "
                 "the script's server has exited. Add 'checks' to the resource, or name a native unit")
        else:
            differs(about, "the monitor operation is not needed. zcsmgr is notified when the resource "
                    "changes state")
        for settings in monitors:
            settings.ignore("start-delay")
        return {}
    if len(monitors) > 1:
        differs(about, "zcsmgr has one monitor per resource. The most thorough monitor operation was kept, "
                "with its interval")
    kept = max(monitors, key=depth)
    return {"monitor_interval": kept.read("interval", seconds_of),
            "monitor_timeout": operations.timeout(kept),
            "depth": depth(kept)}


def times_of(pacemaker: Pacemaker, resource: Resource, kind: str) -> Group:
    """The settings of the stack entry that differ from their defaults."""
    operations = Operations(pacemaker, resource)
    times = {key: operations.step_timeout(list(names if resource.is_promotable() else names[:1]))
             for key, names in STEPS.items()}
    times.update(polling_of(operations, kind))
    operations.note_unused()
    conf: Group = {}
    for (key, longest), default in zip(LONGEST.items(), DEFAULTS[kind]):
        seconds = times.get(key)
        if seconds is None:
            continue
        possible = seconds and max(1, min(longest, seconds))
        if possible < seconds and key != "monitor_interval":
            todo(resource.name, f"'{key}' of {seconds:.10g} s was cut to the limit of {possible:.10g} s. "
                 "Check that this is enough")
        elif possible != seconds:
            differs(resource.name, f"'{key}' of {seconds:.10g} s is out of range, and was changed to "
                    f"{possible:.10g} s")
        if possible != default:
            conf[key] = possible
    if kind == "filesystem" and any(key in conf for key in STEPS):
        differs(resource.name, "the imported timeouts are hard limits. If you remove them, a slow mount or "
                "unmount of a disk may go on while it progresses")
    if times.get("depth"):
        conf["depth"] = times["depth"]
    return conf

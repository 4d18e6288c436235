# SPDX-License-Identifier: GPL-2.0-or-later
"""systemd units."""
from typing import Any, NamedTuple

from base.changes import Changes
from base.host import Host
from base.plan import Action


class Unit(NamedTuple):
    exists: bool
    is_enabled: bool
    is_active: bool


def look(host: Host, name: str) -> Unit:
    lines = host.attempt("systemctl", "show", "-p", "LoadState,UnitFileState,ActiveState",
                         name).output.split()
    # Zimbra's boot service is a SysV script, whose unit is "generated" whether it is enabled or not.
    is_enabled = "UnitFileState=enabled" in lines or (
        "UnitFileState=generated" in lines and host.succeeds("systemctl", "is-enabled", name))
    return Unit("LoadState=loaded" in lines, is_enabled,
                any(f"ActiveState={state}" in lines for state in ("active", "activating", "reloading")))


def is_wanted(host: Host, name: str) -> bool:
    """The unit runs now, or will after a reboot."""
    unit = look(host, name)
    return unit.is_enabled or unit.is_active


def enable(changes: Changes, host: Host, name: str) -> Action:
    return changes.command(host, ["systemctl", "enable", "--now", name], lambda: all(look(host, name)),
                           run=["systemctl", "disable", "--now", name])


def disable(changes: Changes, host: Host, name: str, **undo: Any) -> Action:
    """Does not stop the unit."""
    return changes.command(host, ["systemctl", "disable", name], lambda: not look(host, name).is_enabled,
                           **undo)

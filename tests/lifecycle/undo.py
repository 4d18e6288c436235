# SPDX-License-Identifier: GPL-2.0-or-later
"""The step that installs a patch after which mailboxd does not start, and undoes it."""

import re

from support.manual import manual

from lifecycle.hosts import Failed, Host, Untested, require
from lifecycle.run import Run

PACKAGE, LAUNCHER = "zimbra-acceptance-test", "/opt/zimbra/libexec/zmmailboxdmgr"  # as in bad-patch
CAN_BUILD = "command -v dpkg-query || { command -v rpmbuild && command -v createrepo_c; }"


def _install_bad_patch(run: Run, roles: list[Host]) -> None:
    for host in roles:
        run.type_script(host, "bad-patch", "publish")
    for node, line in manual.steps("patches", 1, 2):
        run.type(roles[node - 1], f"{line} --yes --package {PACKAGE}")


def _move_fails(run: Run, active: Host, standby: Host) -> bool:
    try:
        run.type(active, f"zcsmgr move zimbra {standby.name}")
    except Failed:
        return True
    return False


def undo_bad_patch(run: Run) -> str:
    """A downtime lasts until an IMAP login at the VIP works. The undo's begins with its command."""
    roles = active, standby = run.roles()
    if not all(host.ask(f"if {{ {CAN_BUILD}; }} >/dev/null; then echo yes; fi") for host in roles):
        raise Untested("the hosts need rpm-build and createrepo_c to build the bad patch")
    port, checksum = run.once("port", run.load.imap_port), f"sha256sum {LAUNCHER}"
    original = run.once("launcher", lambda: active.ask(checksum))

    def downtime_s(line: str) -> float:
        return run.once(line, lambda: run.load.downtime_s(port, lambda: run.type(active, line)))

    undo_command, = re.findall(r"^ {4}(\S.*)$", manual.section("undoing-an-update"), re.M)
    restart_s = downtime_s("zcsmgr restart zimbra")
    run.once("restarted", run.await_ready)
    _install_bad_patch(run, roles)
    is_down = run.once("down", lambda: _move_fails(run, active, standby) and not run.load.can_log_in(port))
    require(is_down, "mailboxd runs in spite of the bad patch")
    undo_s = downtime_s(f"{undo_command} --yes")
    if run.await_ready() != active.name:
        run.type(active, f"zcsmgr move zimbra {active.name}")
    require(active.ask(checksum) == original, f"{LAUNCHER} is not the original")
    for host in roles:
        run.type_script(host, "bad-patch", "withdraw")
    return f"downtime: undo {undo_s:.1f} s, restart {restart_s:.1f} s, ratio {undo_s / restart_s:.2f}"

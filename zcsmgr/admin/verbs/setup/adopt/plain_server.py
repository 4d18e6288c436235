# SPDX-License-Identifier: GPL-2.0-or-later
"""Stops and starts a Zimbra that zcsmgr does not manage, with its mount and its address."""
from typing import List

from base import tagged_lines
from base.changes import SLOW_COMMAND_S
from base.host import Host, wait_until
from base.outcome import Failure
from node import disks, filesystems, network, processes, systemd
from verbs.setup.spec import Spec
from zimbra.zimbra import HOME, UNIT, USER

FSTAB = "/etc/fstab"
LEFTOVERS_S = 30
ROUNDS = 5  # cron may start another job at any time


def zmcontrol(verb: str) -> List[str]:
    return ["su", "-", USER, "-c", f"{HOME}/bin/zmcontrol {verb}"]


def is_running(host: Host) -> bool:
    return host.attempt(*zmcontrol("status"), timeout_s=SLOW_COMMAND_S).code == 0


def _mounts_home(row: List[str]) -> bool:
    return len(row) > 1 and row[1].rstrip("/") == HOME


def fstab_row(host: Host) -> List[str]:
    return next(filter(_mounts_home, map(tagged_lines.fields, host.text(FSTAB).splitlines())), [])


def _end_present_users(host: Host, directory: str) -> bool:
    """Returns whether there were any. Those of other accounts, such as a sendmail, get time to finish."""
    present = processes.users_of(directory).keys()
    if not present:
        return False
    host.attempt("pkill", "-TERM", "-u", USER)  # its cron jobs and collectors of statistics
    if not wait_until(lambda: not present & processes.users_of(directory).keys(), LEFTOVERS_S, 0.2):
        raise Failure(f"{HOME} is still used by {processes.describe(processes.users_of(directory))}")
    return True


def stop(host: Host) -> None:
    """zmcontrol's exit code proves nothing, so the proof is that the users of the directory have ended."""
    if systemd.look(host, UNIT).is_active:  # Otherwise systemd would stop Zimbra again at shutdown.
        host.attempt("systemctl", "stop", UNIT, timeout_s=SLOW_COMMAND_S)
    elif processes.users_of(HOME):
        host.attempt(*zmcontrol("stop"), timeout_s=SLOW_COMMAND_S)
    _end_present_users(host, HOME)


def evict_users(host: Host, directory: str) -> None:
    """Ends the processes that have started since stop()."""
    if all(_end_present_users(host, directory) for _ in range(ROUNDS)):
        raise Failure(f"new processes keep using {HOME}. Find what starts them with `fuser -vm {HOME}`")


def unmount(host: Host) -> None:
    for _ in range(ROUNDS):
        if not disks.mount_at(host, HOME) or host.attempt("umount", HOME, timeout_s=SLOW_COMMAND_S).code == 0:
            return
        _end_present_users(host, HOME)
    filesystems.unmount(host, HOME)


def start(host: Host) -> None:
    through_unit = systemd.look(host, UNIT).exists
    host.run(*(["systemctl", "start", UNIT] if through_unit else zmcontrol("start")),
             timeout_s=SLOW_COMMAND_S)
    host.run(*zmcontrol("status"), timeout_s=SLOW_COMMAND_S)


def _write_fstab(host: Host, text: str) -> None:
    if text != host.text(FSTAB):
        host.write(FSTAB, text)
        host.run("systemctl", "daemon-reload")


def remove_from_fstab(host: Host) -> None:
    """The backing disk has the same UUID as the DRBD device, and mounting it would bypass replication."""
    _write_fstab(host, tagged_lines.edit(host.text(FSTAB), _mounts_home))


def mount_from_fstab(host: Host, spec: Spec) -> None:
    """Restores the old line, or adds one if the mail was copied to a new disk."""
    disk = spec.nodes[0].disk
    text = tagged_lines.revert(host.text(FSTAB))
    if not any(_mounts_home(tagged_lines.fields(line)) for line in text.splitlines()):
        text = "\n".join([*text.splitlines(), f"{disk} {HOME} {spec.fstype} defaults 0 2\n"])
    _write_fstab(host, text)
    if not disks.mount_at(host, HOME):
        host.run("mkdir", "-p", HOME)
        host.run("mount", "-t", spec.fstype, "-o", spec.mount_options or "defaults", disk, HOME,
                 timeout_s=SLOW_COMMAND_S)


def remove_address(host: Host, spec: Spec) -> None:
    for own in network.addresses(host):
        if own.ip == spec.vip:
            # With the first address of a network, the kernel would remove the node's own address too.
            host.run("sysctl", "-w", f"net/ipv4/conf/{own.interface}/promote_secondaries=1")
            host.run("ip", "address", "del", f"{own.ip}/{own.network.prefixlen}", "dev", own.interface)


def add_address(host: Host, spec: Spec) -> None:
    if all(own.ip != spec.vip for own in network.addresses(host)):
        host.run("ip", "address", "add", spec.vip_with_prefix, "dev", spec.nodes[0].interface)

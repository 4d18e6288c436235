# SPDX-License-Identifier: GPL-2.0-or-later
"""The schedule of backups or rehearsals: its timer, and the ways in which it could fail without a run.

A schedule exists once its record has a "due_time". `zcsmgr check` sets that for an enabled timer, so a
command that never starts still becomes overdue. Every scheduled command sets it too, for users of cron."""
import argparse
import os
from contextlib import contextmanager, suppress
from typing import Callable, Iterator, List, NamedTuple, Optional, Sequence

from base.console import Console
from base.host import Host
from base.outcome import Failure, UsageError
from mailtest.account import read_account
from node import cluster
from snapshot import options_file, record

DAY_S = 86400
UNITS = "/etc/systemd/system"
SCRIPT = "/etc/zcsmgr/backup"


class Kind(NamedTuple):
    name: str  # in the records and the status
    verb: str
    resource_type: str  # that a service needs for it
    default_days: int
    unit_pattern: str

    def unit(self, service: str) -> str:
        """Without .timer or .service."""
        return self.unit_pattern.format(service)

    def every_s(self, options: argparse.Namespace) -> int:
        return int(options.every or self.default_days) * DAY_S


BACKUP = Kind("backup", "backup", "drbd", 1, "zcsmgr-backup@{}")
REHEARSAL = Kind("rehearsal", "rehearse", "zimbra", 7, "zcsmgr-rehearse")
KINDS = {kind.verb: kind for kind in (BACKUP, REHEARSAL)}


def _enabled_at(unit: str) -> Optional[int]:
    """When this node's timer was enabled, in seconds since 1970; None if it is not."""
    with suppress(OSError):
        return int(os.lstat(f"{UNITS}/timers.target.wants/{unit}.timer").st_mtime)
    return None


def exists(host: Host, kind: Kind, service: str) -> bool:
    return "due_time" in record.read(host, service, kind.name) or _enabled_at(kind.unit(service)) is not None


def _record_wrong_option(host: Host, kind: Kind, arguments: List[str], text: str) -> None:
    """The arguments could not be parsed, so the service is the one that they name, or the only one."""
    status = cluster.status(host)
    node = status["node"]
    services = cluster.layout(host, status["config"]["path"], node)["services"]
    names = [one["name"] for one in cluster.having(services, kind.resource_type, node)]
    for name in (name for name in names if name in arguments or len(names) == 1):
        every_s = record.read(host, name, kind.name).get("every_s", kind.default_days * DAY_S)
        record.write(host, name, kind.name, "failed", every_s, node=node, text=text)
        record.publish(host, name, kind.name)


@contextmanager
def command_line(zcsmgr: str, verb: str, arguments: List[str], console: Console) -> Iterator[List[str]]:
    """For a command with --scheduled: gives the arguments with the timer's options. Nobody reads that
    command's output, so a wrong option or service counts as a failed run. arguments: those before --."""
    try:
        if "--timer" in arguments:
            found = options_file.read(Host(zcsmgr), verb)
            arguments = [*arguments, *found.words]
            for warning in found.ignored:
                console.line(f"Warning: {warning}")
        yield arguments
    except Failure as failure:
        if (isinstance(failure, UsageError) or failure.code == "UNKNOWN_SERVICE") and os.geteuid() == 0:
            with suppress(Failure):
                _record_wrong_option(Host(zcsmgr, *options_file.values(arguments, "--socket")[-1:]),
                                     KINDS[verb], arguments, str(failure))
        raise


def _has_own_command(host: Host, service: str) -> bool:
    """The administrator's unit may run another script."""
    paths = host.matches(*(f"{UNITS}/{BACKUP.unit(name)}.service{suffix}"
                           for name in (service, "") for suffix in ("", ".d/*.conf")))
    return any("ExecStart=" in text and f"-- {SCRIPT}\n" not in text for text in map(host.text, paths))


def _missing_parts(host: Host, kind: Kind, options: argparse.Namespace) -> Iterator[str]:
    """What a run with valid options needs on this node."""
    if kind == BACKUP and not _has_own_command(host, options.service) and not host.which(options.command[0]):
        yield f"{options.command[0]} is missing or not executable. See backup.md in the manual"
    if kind == REHEARSAL and not host.which("systemd-nspawn"):
        yield "systemd-nspawn is missing. Install the package systemd-container"
    if kind == REHEARSAL and options.mailbox:
        try:
            read_account(options.mailbox, options.imap_user, options.password_file)
        except Failure as failure:
            yield f"every run will fail: {failure}"


def check_timer(host: Host, timer: str, node: str, services: Sequence[str],
                parse: Callable[[str, List[str]], argparse.Namespace]) -> Iterator[str]:
    """For check_timers.c: gives the problems of an enabled timer, and starts its clock.
    services: those that it could be for; parse: takes a verb and its arguments."""
    unit = timer[:-len(".timer")]
    kind = REHEARSAL if unit == REHEARSAL.unit("") else BACKUP
    named, every_s = unit.partition("@")[2], kind.default_days * DAY_S
    try:
        found = options_file.read(host, kind.verb)
        yield from found.ignored
        options = parse(kind.verb, [*filter(None, [named]), "--scheduled", *found.words,
                                    *(["--", SCRIPT] if kind == BACKUP else [])])
        named, every_s = options.service, kind.every_s(options)
        yield from _missing_parts(host, kind, options)
    except Failure as failure:
        yield f"every run will fail because of {options_file.path_of(kind.verb)}: {failure}"
    chosen = [name for name in services if name == named or not named]
    if len(chosen) != 1:
        yield (f"every run will fail, because it needs the name of one service with a {kind.resource_type} "
               f"resource ({', '.join(services) or 'there is none'}). Run `systemctl disable --now {timer}`")
    elif os.geteuid() == 0:
        record.start_clock(host, chosen[0], kind.name, every_s, node, _enabled_at(unit))

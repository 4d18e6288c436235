# SPDX-License-Identifier: GPL-2.0-or-later
"""Settings that a single Zimbra server does not need, but a pair does."""
from typing import List, Sequence

from base.changes import Changes
from base.host import LONG_S, Host
from base.plan import Action, never
from zimbra.zimbra import CRON_GUARD, HOME, USER, as_user

GUARD_LINE = f"BASH_ENV={CRON_GUARD}"
GUARD_SCRIPT = f"mountpoint -q {HOME} || exit 0\n"
NATIVE_LOOKUP = "zmprov ms $(zmhostname) zimbraMtaLmtpHostLookup native && zmmtactl reload"


def _crontab(host: Host) -> List[str]:
    return host.attempt("crontab", "-u", USER, "-l").output.splitlines()


def guard_crontab(host: Host) -> None:
    jobs = [line for line in _crontab(host) if not line.startswith("BASH_ENV=")]
    if jobs:
        host.run("crontab", "-u", USER, "-", stdin="\n".join([GUARD_LINE, *jobs, ""]))


def _guard_crontab(changes: Changes, host: Host) -> Action:
    def apply() -> None:
        if _crontab(host):
            changes.remember(host, when=["crontab", "-u", USER, "-l"], run=[
                "sh", "-c", f"crontab -u {USER} -l | grep -vxF {GUARD_LINE} | crontab -u {USER} -"])
        guard_crontab(host)
    return Action(host, f"(begin the crontab of {USER} with {GUARD_LINE})",
                  lambda: _crontab(host)[:1] == [GUARD_LINE], apply)


def silence_cron(changes: Changes, hosts: Sequence[Host]) -> List[Action]:
    """On the standby, Zimbra's jobs would report their missing programs by mail."""
    return [action for host in hosts for action in (
        changes.write(host, CRON_GUARD, GUARD_SCRIPT), _guard_crontab(changes, host))]


def use_hosts_file(hosts: Sequence[Host]) -> Action:
    """By default Postfix asks the name server for the mail store, and bounces all mail on a node whose name
    server lacks the name. Zimbra may run on any of the hosts, and may have no MTA."""
    def as_zimbra(script: str) -> List[str]:
        return as_user("sh", "-c", f"cd / && {script}")

    def apply() -> None:
        for host in hosts:
            if host.attempt(*as_zimbra(f"{HOME}/common/sbin/postconf -h lmtp_host_lookup")).output == "dns\n":
                host.run(*as_zimbra(NATIVE_LOOKUP), timeout_s=LONG_S)
    return Action(hosts[0], f"{NATIVE_LOOKUP}  # delivery needs no name server", never, apply)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps in which the third host's LDAP is missing: three kinds of outage, and the orders of booting."""

import concurrent.futures
import itertools
import shlex
import subprocess
import sys
import time
from urllib.parse import urlsplit

from lifecycle import directory
from lifecycle.hosts import POLL_S, QUERY_S, Failed, Host, Untested, as_zimbra, eventually, require
from lifecycle.run import READY_S, Run

CACHE_KEY = "ldap_cache_server_maxage"  # in minutes. LMTP's and IMAP's greetings read that entry.
BEYOND_CACHE_S = 120  # Failing health checks would restart Zimbra within that time.
BOOT_GAP_S = 20  # Meanwhile a host has to do without those that boot later.
SLAPD = "$(cat /opt/zimbra/data/ldap/state/run/slapd.pid)"
WHY_LDAP = "WHY_LDAP"


def _has_only_third_ldap(run: Run) -> bool:
    """Asked on the active node."""
    active, own = run.roles()[0], run.other.ask("ip -o address | awk -F '[ /]+' '{ print $4 }'").split()
    names = [shlex.quote(urlsplit(url).hostname or "") for url in directory.urls(active)]
    return all(active.ask(f"getent ahosts {name}").split()[0] in own for name in names)


def _mailboxd(host: Host) -> str:
    """The id and the start time of the process that serves LMTP."""
    return host.ask("""pid=$(ss -Hltnp 'sport = :7025' | grep -o 'pid=[0-9]*' | sed -n '1s/pid=//p')
        [ -z "$pid" ] || echo "$pid $(sed 's/.*) //' /proc/$pid/stat | cut -d ' ' -f 20)" """)


def _require_no_ban(run: Run) -> None:
    banned = [node["name"] for node in run.service()["nodes"] if node["barred"]]
    require(not banned, f"the service is banned from {' and '.join(banned)}")


def _require_named(run: Run) -> None:
    codes = [reason["code"] for service in run.zcsmgr("why") for reason in service["why"]]
    require(WHY_LDAP in codes, f"`zcsmgr why` does not name LDAP, only: {' '.join(codes)}")


def _attention(run: Run) -> list[str]:
    return [reason["code"] for reason in run.zcsmgr("status").get("attention", [])]


def _await_ok(run: Run, known: list[str]) -> None:
    """known: what needed attention before the step."""
    def look() -> None:
        state, new = run.service()["users"]["state"], set(_attention(run)) - set(known)
        require(state == "served", f"the users are {state}")
        require(not new, f"`zcsmgr status` reports {' '.join(sorted(new))}")
    run.await_ready()
    eventually(look, QUERY_S)


def _await_ldap(host: Host) -> None:
    eventually(lambda: require(directory.answers(host), f"LDAP does not answer {host.name}"), QUERY_S)


def _outage(run: Run, fault: str, repair: str) -> str:
    if not _has_only_third_ldap(run):
        raise Untested(f"Zimbra also uses another LDAP server than {run.other.name}")
    active = run.roles()[0]
    seconds = 60 * float(directory.setting(active, CACHE_KEY)) + BEYOND_CACHE_S
    _await_ldap(active)  # An interrupted run may still be repairing it.
    known, process = _attention(run), _mailboxd(active)
    require(process, f"no mailboxd listens on {active.name}")

    def require_untouched() -> None:
        require(_mailboxd(active) == process, f"mailboxd was stopped or restarted on {active.name}")
        _require_no_ban(run)

    print(f"LDAP fails for {seconds:.0f} s: {run.other.name}# {fault}", file=sys.stderr, flush=True)
    with run.other.impaired(fault, repair, seconds + QUERY_S):
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            require_untouched()
            time.sleep(POLL_S)
        require(not directory.answers(active), f"LDAP still answers {active.name}")
        _require_named(run)
    _await_ldap(active)
    _await_ok(run, known)
    require_untouched()
    return f"{seconds:.0f} s without LDAP: the same mailboxd, no ban, and `why` names LDAP"


def stop_ldap(run: Run) -> str:
    return _outage(run, as_zimbra("ldap stop"), as_zimbra("ldap start"))


def block_ldap(run: Run) -> str:
    """A routing rule drops the answers to other machines. It needs no firewall, and ends with a reboot."""
    url = urlsplit(directory.urls(run.roles()[0])[0])
    rule = f"priority 1 ipproto tcp sport {url.port or (636 if url.scheme == 'ldaps' else 389)} blackhole"
    fault, repair = (f"ip -6 rule {verb} {rule}; ip -4 rule {verb} {rule}" for verb in ("add", "del"))
    return _outage(run, fault, repair)


def hang_ldap(run: Run) -> str:
    return _outage(run, f"kill -STOP {SLAPD}", f"kill -CONT {SLAPD}")


def _switch(run: Run, state: str, host: Host) -> None:
    command = f"{run.options.power} {state} {shlex.quote(host.target)}"
    try:
        code = subprocess.run(command, shell=True, stdin=subprocess.DEVNULL, stdout=sys.stderr,
                              timeout=QUERY_S).returncode
    except subprocess.TimeoutExpired:
        raise Failed(f"`{command}` did not end within {QUERY_S} s") from None
    require(code == 0, f"`{command}` ended with exit code {code}")


def _boot(run: Run, order: tuple[Host, ...], known: list[str], needs_third: bool) -> None:
    print(f"Booting {', then '.join(host.name for host in order)}", file=sys.stderr, flush=True)
    boots = [host.boot_id() for host in order]
    with concurrent.futures.ThreadPoolExecutor(len(order)) as threads:  # at once, or a node fences its peer
        list(threads.map(lambda host: _switch(run, "off", host), order))
    try:
        for host, before in zip(order, boots):
            if host is order[-1] and host is run.other and needs_third:
                eventually(lambda: _require_named(run), QUERY_S)
            if host is not order[0]:
                time.sleep(BOOT_GAP_S)
            _switch(run, "on", host)
            require(eventually(host.boot_id, READY_S) != before, f"--power has not powered {host.name} off")
    except BaseException:
        for host in order:  # A continued run needs all of them.
            _switch(run, "on", host)
        raise
    eventually(lambda: run.other.ask_zimbra("ldap status", "Zimbra's own start of LDAP at boot"), QUERY_S)
    _await_ok(run, known)
    _require_no_ban(run)
    run.load.await_new_mail()


def boot_in_all_orders(run: Run) -> str:
    if not run.options.power:
        raise Untested("--power was not given")
    known = run.once("attention", lambda: _attention(run))
    needs_third = run.once("needs the third host", lambda: _has_only_third_ldap(run))
    for order in itertools.permutations([*run.hosts, run.other]):
        run.once(" ".join(host.name for host in order), lambda: _boot(run, order, known, needs_third))
    return "after a power cut of all three hosts, each of the six orders ends in OK without a command"

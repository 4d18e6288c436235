# SPDX-License-Identifier: GPL-2.0-or-later
"""Starting zcsmgrd on a new node, and checking the result."""
import time
from typing import Callable, Dict, List, Optional

from base.changes import WAIT_S, Changes, wait
from base.console import Console
from base.host import Host, quote
from base.outcome import Failure, Timeout
from base.plan import Action, Plan, Step, never
from base.record import Record
from base.review import Review
from base.units import format_duration
from node import cluster, systemd

UNIT, VERIFY_TIMER = "zcsmgr", "zcsmgr-verify.timer"
WATCHDOG = "/dev/watchdog"
MAIL_NOT_COUNTED = " Mail was not counted; `zcsmgr crash-test --mailbox` does that."


def start_mark(host: Host) -> str:
    return f"zcsmgrd may run on {host.name}"


def check_never_ran(review: Review, record: Record, host: Host) -> None:
    """The early steps assume that no service has used the node's disk."""
    if not record.has(start_mark(host)) and (host.exists(cluster.STATE) or systemd.is_wanted(host, UNIT)):
        review.obstacle("daemon", host, "zcsmgr was enabled or started by hand. If no service has written to "
                        f"this node's replica: `systemctl disable --now {UNIT}; rm -f {cluster.STATE}`")


def load_watchdog(changes: Changes, host: Host, module: str) -> List[Action]:
    """Without a module, a hardware watchdog is used if there is one. softdog must be loaded at each boot."""
    is_software = host.exists("/sys/module/softdog") and len(host.entries("/sys/class/watchdog")) == 1
    if not module and host.exists(WATCHDOG) and not is_software:
        return []
    return [systemd.enable(changes, host, f"zcsmgr-watchdog@{module or 'softdog'}")]


def report(console: Console, answer: List[cluster.Json], source: str) -> None:
    """Shows warnings, and fails on errors."""
    findings = [one for one in answer if one["finding"] != "ok"]
    console.details["findings"] = findings
    for one in findings:
        where = f" on {one['node']}" if one.get("node") else ""
        console.paragraph(f"{one['object']}{where}: {one['text']}", f"    {one['finding']:8} ")
    if any(one["finding"] == "error" for one in findings):
        raise Failure(f"{source} has found errors", "CHECK_FAILED")


def check(console: Console, host: Host, ignore: Callable[[cluster.Json], bool] = lambda _: False) -> Action:
    def apply() -> None:
        with console.busy("    checking the configuration, the nodes and the fence devices"):
            answer = cluster.ask(host, "check")
        report(console, [one for one in answer if not ignore(one)], f"`zcsmgr check` on {host.name}")
    return Action(host, "zcsmgr check", never, apply)


def check_after_change(console: Console, host: Host) -> None:
    try:
        Plan(console, [Step("Check the pair", [check(console, host)])]).apply()
    except Failure as failure:
        if failure.code != "CHECK_FAILED":
            raise
        raise Failure("the change is in force, but `zcsmgr check` has found errors. Fix them, and run "
                      "`zcsmgr check` again", failure.code) from None
    console.line(f"\n{summary(host)}")


def start(changes: Changes, host: Host, is_checked: bool = False) -> List[Action]:
    enable = systemd.enable(changes, host, UNIT)

    def apply() -> None:
        changes.record.mark(start_mark(host))
        changes.remember(host, remove=cluster.STATE)
        enable.apply()

    def needs_no_check() -> bool:
        return is_checked or changes.record.has(start_mark(host))

    return [check(changes.console, host)._replace(is_done=needs_no_check), enable._replace(apply=apply)]


def await_node(host: Host, node: str) -> Action:
    def has_joined() -> bool:
        status = cluster.find_status(host)
        return bool(status and status["settled"] and cluster.named(status["nodes"], node, "node")["heard"])
    return wait(host, f"{node} to join", has_joined, f"See `journalctl -u {UNIT}` on {node}")


def command(host: Host, *arguments: str) -> Action:
    return Action(host, quote(["zcsmgr", *arguments]), never, lambda: cluster.command(host, *arguments))


def _last_error(host: Host) -> str:
    events = [one for one in cluster.ask(host, "history", "--all") if one["level"] == "error"]
    return "".join(f"{one['text']}: {one.get('detail', 'no details')}" for one in events[-1:])


def await_start(console: Console, host: Host, name: str, failures: Optional[Dict[Host, int]] = None) -> None:
    """Unlike `zcsmgr start`, this ends at the first failure, and does not sit out the restarts.
    failures: the nodes that may start the service, each with its count from before; default: only host."""
    began = progressed = time.monotonic()
    while time.monotonic() < began + cluster.COMMAND_S:
        service = cluster.find_service(host, name)
        if service.get("phase") == "active":
            return
        for node, before in (failures or {host: 0}).items():
            if (service if node is host else cluster.find_service(node, name)).get("failures", 0) > before:
                raise Failure(_last_error(node))
        if service.get("phase") == "starting":
            progressed = time.monotonic()
            what = service["step"] or name
            console.progress(f"    starting {what} ({format_duration(progressed - began)})")
        elif time.monotonic() > progressed + WAIT_S:
            break
        time.sleep(2)
    raise Timeout(f"{name} has not started: {'; '.join(one['text'] for one in service.get('why', []))}")


def await_readiness(host: Host, service: str, kind: str) -> Action:
    """kind: "failover" or "switchover"."""
    def is_ready() -> bool:
        found = cluster.find_service(host, service)
        return bool(found and found[kind]["ready"])
    return wait(host, f"readiness for a {kind}", is_ready, "See `zcsmgr status`")


def crash_test(console: Console, host: Host, *arguments: str) -> Action:
    words = ["crash-test", "--yes", *arguments]

    def apply() -> None:
        if host.run_attached(quote([*host.zcsmgr, *words]), console.fd) != 0:
            raise Failure("the crash test has not passed", "FAILED_CRASH_TEST")
    return Action(host, quote(["zcsmgr", *words]), never, apply)


def summary(host: Host) -> str:
    """The last line of `zcsmgr status`."""
    return "".join(host.attempt(*host.zcsmgr, "status").output.strip().splitlines()[-1:])

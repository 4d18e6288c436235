# SPDX-License-Identifier: GPL-2.0-or-later
"""Brings a changed result into the status of all nodes. `zcsmgr check` makes the daemons exchange their
findings, and zcsmgr/helpers/check/check_verification.c makes a finding of the record."""
from typing import Set

from base.console import Console
from base.host import Host, wait_until
from node import cluster
from verbs.verify import record

ATTEMPTS = 3
IDLE_S = 120.0


def finding_object(service: str) -> str:
    """VERIFICATION_OBJECT of common/verification.h."""
    return f"differing replicas of {service}/drbd"


def is_warned(host: Host, service: str) -> bool:
    problems = (cluster.find_status(host) or {}).get("attention", [])
    return any(problem.get("object") == finding_object(service) for problem in problems)


def is_idle(host: Host) -> bool:
    services = (cluster.find_status(host) or {}).get("services", [])
    return all(service["phase"] not in ("starting", "stopping") for service in services)


def exchange(host: Host, console: Console, service: str, config: str) -> Set[str]:
    """Returns the nodes that report a difference. The daemons discard the findings if a service is starting
    or stopping, and a comparison that was already under way has the old record."""
    for _ in range(ATTEMPTS):
        wait_until(lambda: is_idle(host), IDLE_S, 3.0)
        findings = cluster.ask(host, "check", "--config", config)
        reporters = {finding["node"] for finding in findings if finding["object"] == finding_object(service)}
        if bool(reporters) == is_warned(host, service):
            return reporters
    console.paragraph("The daemons have not updated their status yet. Run `zcsmgr check` when no service is "
                      "starting or stopping, and any edit of zcsmgr.conf is reloaded.")
    return reporters


def publish(host: Host, console: Console, service: str, status: cluster.Json) -> None:
    differs = record.read(host, service)["result"] == "different"
    if not differs and not is_warned(host, service):
        return
    console.line(f"{service}: updating the status on all nodes")
    reporters = exchange(host, console, service, status["config"]["path"])
    if not differs:
        for node in sorted(reporters - {status["node"]}):
            console.paragraph(f"{node} still warns of the differences that it found earlier. To end that, "
                              f"run `zcsmgr verify {service}` there, or repair the replicas.")

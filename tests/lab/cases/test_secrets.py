# SPDX-License-Identifier: GPL-2.0-or-later
"""What an agent or a configuration error repeats of a secret reaches no viewer, alert, page or report."""

import re
from collections.abc import Iterator

import pytest

from support.lab.alarms import VIEWER
from support.lab.cluster import Cluster, require_programs
from support.lab.daemons import file  # noqa: F401
from support.waiting import until

CONF = "/etc/zcsmgr/zcsmgr.conf"
AGENT = "/usr/lib/ocf/resource.d/lab/talker"
HOOK = "/etc/zcsmgr/hook"
# Each place has a marker of its own, so that a failure names the place.
RESOURCE = """{ type = "ocf"; name = "talker"; agent = "lab:talker"; monitor_interval = 1;
      options = { run_opts = "-e POSTGRES_PASSWORD=MARKinside"; url = "http://joe:MARKurl@db/";
        phrase = { astapor = "MARKastapor"; braavos = "MARKbraavos"; }; }; },
    { type = "zimbra";"""
MOUNT = """{ type = "filesystem"; name = "nas"; device = "//nas/mail"; directory = "/srv"; fstype = "cifs";
      options = "username=mail, password=MARKcifs"; },
    { type = "zimbra";"""
FILES = {
    AGENT: """case $1 in
start) touch /run/talker;;
stop) rm -f /run/talker;;
monitor) [ -e /run/talker ] || exit 7
    rm /run/talker.fail 2>/dev/null || exit 0
    echo "ocf-exit-reason:login refused: ${OCF_RESKEY_run_opts##*=} $OCF_RESKEY_url" \\
        "$OCF_RESKEY_phrase TOKEN=MARKunconfigured" >&2
    exit 1;;
*) exit 3;;
esac""",
    HOOK: "{ env; cat; } >>/run/alerts",
    # The report stays on this node, and has no log but the daemon's own.
    "/run/tools/ssh": "exit 255",
    "/run/tools/journalctl": "exit 0",
}
PAGE = """import urllib.request
for path in "", "status.json", "history.json", "metrics":
    print(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
        "http://127.0.0.1:7632/" + path, timeout=20).read().decode())
"""


@pytest.fixture
def talker(lab: Cluster, file: str) -> Iterator[str]:  # noqa: F811
    """The service runs on astapor with that agent. Yields the configuration."""
    require_programs("resource-agents")  # for the mount point
    text = file.replace('{ type = "zimbra";', RESOURCE) + f'alerts = ( {{ command = "{HOOK}"; }} );\n'
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.exec(node, "sh", "-ec", "mount -t tmpfs none /usr/lib/ocf; "
                 "mkdir -p /usr/lib/ocf/resource.d/lab /run/tools")
        for path, script in FILES.items():
            lab.put(node, path, f"#!/bin/sh\n{script}\n")
            lab.exec(node, "chmod", "755", path)
        lab.put(node, CONF, text)
    lab.zcsmgr(1, "reload")
    lab.zcsmgr(1, "start", "zimbra")
    lab.wait_active(1)
    yield text
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.exec(node, "umount", "-l", "/usr/lib/ocf")


def alerts(lab: Cluster) -> str:
    return lab.exec(1, "cat", "/run/alerts", check=False).stdout


def page(lab: Cluster) -> str:
    lab.exec(1, "sh", "-c", "setsid -f zcsmgr-web </dev/null >/dev/null 2>&1")
    try:
        return until("the page is served", lambda: lab.exec(
            1, "/usr/bin/python3", "-c", PAGE, check=False).stdout)
    finally:
        lab.kill(1, "zcsmgr-web")


def report(lab: Cluster) -> str:
    return lab.exec(1, "sh", "-ec", 'cd "$(mktemp -d -p /run)"; PATH=/run/tools:$PATH; '
                    "zcsmgr report --yes; tar -xzOf ./*.tar.gz", timeout=180).stdout


def test_no_secret_leaves_the_daemon(lab: Cluster, talker: str) -> None:
    lab.exec(1, "touch", "/run/talker.fail")
    until("the failure is alerted", lambda: "login refused" in alerts(lab))
    lab.wait_active(1)
    lab.put(1, CONF, talker.replace('{ type = "zimbra";', MOUNT))
    assert lab.zcsmgr(1, "reload", check=False).returncode != 0
    until("the refusal is alerted", lambda: "CONFIG_REFUSED" in alerts(lab))

    seen = {"alerts": alerts(lab), "page": page(lab), "report": report(lab), "viewer": "".join(
        lab.exec(node, *VIEWER, "zcsmgr", *verb, check=False).stdout for node in lab.nodes
        for verb in (["status"], ["status", "--json"], ["why"], ["history", "--all"]))}
    for where, text in seen.items():
        # Of the events, the page has only the latest and those of the last failover.
        assert ("talker" if where == "page" else "login refused") in text, where
        assert re.findall(r"MARK[a-z]+", text) == [], where

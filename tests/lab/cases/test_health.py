# SPDX-License-Identifier: GPL-2.0-or-later
"""A server that hangs while its OCF agent still finds the process."""

import re

from support.lab.cluster import Cluster, require_programs
from support.lab.daemons import file  # noqa: F401
from support.waiting import until

WEB = """{ type = "ocf"; name = "web"; agent = "ocf:heartbeat:anything";
      start_timeout = 60; stop_timeout = 15;
      options = { binfile = "/usr/bin/python3"; cmdline_options = "-m http.server -b 127.0.0.1 -d /run";
                  pidfile = "/run/web.pid"; stop_timeout = 2; };
      checks = ( { type = "http"; port = 8000; } ); monitor_interval = 1; monitor_timeout = 6; fall = 1; },
    { type = "zimbra";"""


def test_a_hung_server_is_noticed_and_restarted(lab: Cluster, file: str) -> None:  # noqa: F811
    require_programs("resource-agents")
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace('{ type = "zimbra";', WEB))
    lab.zcsmgr(1, "reload")
    lab.zcsmgr(1, "start", "zimbra")
    lab.wait_active(1)
    lab.exec(1, "bash", "-c", ": </dev/tcp/127.0.0.1/8000")
    until("the standby warns", lambda: lab.is_told(2, "port 8000 is open on loopback, but not on the VIP"))
    lab.exec(1, "sh", "-c", "cp /run/web.pid /run/hung.pid && kill -STOP $(cat /run/web.pid)")
    until("the standby shows it",
          lambda: "health check failed" in lab.zcsmgr(2, "status", check=False).stdout,
          seconds=90, pause=0.5)
    failed = until("it is seen", lambda: lab.news(1, "RESOURCE_FAILED"), seconds=90, pause=0.5)
    assert "http port 8000 (timeout)" in str(failed)
    lab.wait_active(1)
    lab.exec(1, "sh", "-c", "! cmp /run/web.pid /run/hung.pid")

    unmonitored = re.sub(r"checks = .*monitor_interval = 1;", "monitor_interval = 0;", WEB)
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace('{ type = "zimbra";', unmonitored))
    lab.zcsmgr(1, "reload")
    assert "started on astapor, not monitored" in lab.zcsmgr(2, "status", check=False).stdout
    assert "zimbra/web: not monitored" in lab.zcsmgr(1, "check", check=False).stdout
    lab.zcsmgr(1, "stop", "zimbra")

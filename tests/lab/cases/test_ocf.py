# SPDX-License-Identifier: GPL-2.0-or-later
"""A service that an OCF resource agent runs beside the mail suite."""

import pytest

from support.lab.cluster import require_programs
from support.lab.daemons import file  # noqa: F401
from support.waiting import until

IDLER = """{ type = "ocf"; name = "idler"; agent = "ocf:heartbeat:anything"; monitor_interval = 1;
      options = { binfile = "/usr/bin/tail"; cmdline_options = "-f /dev/null"; pidfile = "/run/idler.pid"; };
      start_timeout = 15; stop_timeout = 15; },
    { type = "zimbra";"""


@pytest.fixture
def idler(lab, file):  # noqa: F811
    """The suite's service with one more resource, below the suite."""
    require_programs("resource-agents")
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace('{ type = "zimbra";', IDLER))
    lab.zcsmgr(1, "reload")
    lab.zcsmgr(1, "start", "zimbra")
    lab.wait_active(1)
    yield
    lab.zcsmgr(1, "stop", "zimbra")


def test_it_is_restarted_where_it_dies_and_moves_with_the_service(lab, idler):  # noqa: ARG001
    before = lab.pids(1, "tail")
    assert before and not lab.pids(2, "tail")
    lab.exec(1, "sh", "-c", "kill -9 $(cat /run/idler.pid)")
    until("it is seen", lambda: lab.news(1, "RESOURCE_FAILED"))
    lab.wait_active(1)
    assert lab.pids(1, "tail") and lab.pids(1, "tail") != before
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.wait_active(2)
    assert lab.pids(2, "tail") and not lab.pids(1, "tail")


def test_a_restart_of_zimbra_leaves_it_running(lab, idler):  # noqa: ARG001
    before = lab.pids(1, "tail")
    lab.kill(1, "zmconfigd")
    lab.kill(1, "master")
    until("Zimbra is restarted", lambda: lab.news(1, "RESTART"), 90)
    lab.wait_active(1)
    assert lab.pids(1, "master")
    assert lab.pids(1, "tail") == before

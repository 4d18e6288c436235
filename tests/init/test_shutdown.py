# SPDX-License-Identifier: GPL-2.0-or-later
"""While zcsmgr.service stops, systemd leaves it the units of its stacks, and what they use."""

import re

import pytest

from support.init.box import Box
from support.init.unit_monitor import SLEEPER, findings, watch  # noqa: F401
from support.paths import SOURCE
from support.waiting import until

BELOW = ("blk-availability.service", "iscsid.service", "open-iscsi.service", "libvirtd.service")
TARGETS = ("remote-fs.target", "resource-agents-deps.target")


@pytest.fixture
def box(tmp_path):
    """Its zcsmgr.service has the real order, and takes for ever to stop."""
    order = re.findall(r"^After=.*\n", (SOURCE / "init/zcsmgr.service.in").read_text(), re.M)
    made = Box(tmp_path)
    made.write("/etc/systemd/system/zcsmgr.service",
               f"[Unit]\n{''.join(order)}{SLEEPER}ExecStop=sleep 1000\nTimeoutStopSec=1000\n")
    yield made
    made.close()


def test_a_reboot_takes_nothing_away_before_the_handover(box, watch):  # noqa: F811
    for name in (*BELOW, "bystander.service"):
        box.write(f"/etc/systemd/system/{name}", SLEEPER)
    box.write("/etc/systemd/system/resource-agents-deps.target", "[Unit]\nDescription=deps\n")
    box.write("/etc/systemd/system/helper.service",
              "[Unit]\nPartOf=mail@main.service\nAfter=mail@main.service\n"
              f"{SLEEPER}ExecStop=sh -c 'sleep 2; echo helper >>/run/order'\n")
    box.unit("mail@.service",
             f"[Unit]\nWants=helper.service\n{SLEEPER}ExecStop=sh -c 'echo mail >>/run/order'\n")
    box.configure("mail@main")
    box.exec("systemctl", "start", "zcsmgr", "bystander", *BELOW, *TARGETS)
    link = "zcsmgr-order-mail:main.service"
    assert box.outcome("start") == ("ok", "")
    for _ in range(2):  # the second is that of a new daemon
        watch(box).close()
        until("it is ordered", lambda: box.active(link) == "active", 20)
    box.exec("systemctl", "daemon-reload")
    box.exec("systemctl", "--no-block", "start", "poweroff.target")
    until("systemd stops what it may", lambda: box.active("bystander") == "inactive", 20)
    assert {box.active(name) for name in ("mail@main", "helper", *BELOW, *TARGETS)} == {"active"}
    assert box.outcome("stop") == ("ok", "")
    assert box.exec("cat", "/run/order").stdout.split() == ["helper", "mail"]
    until("the order is removed", lambda: box.active(link) == "inactive", 20)


def test_orders_of_the_administrator_cause_neither_cycle_nor_deadlock(box, watch):  # noqa: F811
    box.write("/etc/systemd/system/booted.target", "[Unit]\nWants=zcsmgr.service\n")
    box.write("/etc/systemd/system/late.service", "[Unit]\nAfter=booted.target\n" + SLEEPER)
    box.unit("early.service", "[Unit]\nBefore=zcsmgr.service\n" + SLEEPER)
    box.exec("systemctl", "start", "booted.target", "late", "early")
    box.configure("late")
    watch(box).close()
    assert box.active("zcsmgr-order-late") == "inactive"
    assert "late.service is ordered after zcsmgr.service" in findings(box, "warning")
    box.configure("early")
    box.exec("systemctl", "--no-block", "stop", "zcsmgr")
    until("the daemon is stopping", lambda: box.active("zcsmgr") == "deactivating", 20)
    assert box.outcome("stop", "--timeout", "20") == ("ok", "")

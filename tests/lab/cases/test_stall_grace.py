# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation with the manual's times for riding out a stall."""

import os
import time

from support.drivers.pressure import squeezable_copy
from support.lab.cgroups import read
from support.lab.cluster import BUILD
from support.lab.shipped import RECOMMENDED
from support.waiting import until

LAB = RECOMMENDED
STALL_S = 20  # A busy host adds some seconds.


def test_a_stall_of_the_active_node_restarts_nothing(lab, mail):
    before = lab.pids(1, "master")
    lab.freeze(1)
    began = time.monotonic()
    try:
        until("the standby waits before it fences", lambda: any(
            reason["code"] == "WHY_CLEARANCE_DELAY" for reason in lab.service(2)["why"]), STALL_S)
        time.sleep(max(began + STALL_S - time.monotonic(), 0))
    finally:
        lab.thaw(1)
    mail.flows()
    lab.wait_settled()
    lab.wait_sync()
    assert lab.pids(1, "master") == before
    assert not lab.news(1, "FENCED") and not lab.news(2, "FENCED")


def pages_read_from_disk(pid):
    """The major faults of the main thread."""
    return int(read(f"/proc/{pid}/task/{pid}/stat").rpartition(")")[2].split()[9])


def test_memory_pressure_does_not_page_the_daemon_out(lab):
    copy = os.path.join(BUILD, f"zcsmgrd-{os.getpid()}")
    with squeezable_copy(os.path.join(BUILD, "bin", "zcsmgrd"), copy) as squeeze:
        lab.replace_daemon(1, copy)
        try:
            pid, = lab.pids(1, "zcsmgrd")
            before = pages_read_from_disk(pid)
            squeeze()
            lab.zcsmgr(1, "standby", "braavos")  # code that has not run yet
            squeeze()
            lab.zcsmgr(1, "online", "braavos")
            assert pages_read_from_disk(pid) == before
        finally:
            lab.replace_daemon(1, None)


def test_a_hung_active_node_is_still_fenced(lab, mail):
    lab.hang(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert lab.news(2, "CLEARED_FENCED")
    lab.wait_powered_on(1)
    lab.wait_back(1)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation with the manual's times for riding out a stall."""

import time

from cluster import until

LAB = {"mode": "fencing", "qdevice": {"algorithm": "ffsplit"}, "token": 1000, "stall_grace": 30,
       "watchdog": 45, "lease": 45}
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


def test_a_hung_active_node_is_still_fenced(lab, mail):
    lab.hang(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert lab.news(2, "CLEARED_FENCED")
    until("astapor is powered on again", lambda: lab.is_on(1))
    lab.wait_back(1)

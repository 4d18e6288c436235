# SPDX-License-Identifier: GPL-2.0-or-later
"""What a fault of the standby costs in the recommended installation, with the lease for one Corosync link."""

import signal
import time

from support.lab.shipped import RECOMMENDED
from support.waiting import until

LAB = {**RECOMMENDED, "lease": 150, "rtc": True}
STALL_S = 15  # A busy host adds some seconds.


def test_a_stalled_standby_is_not_powered_off(lab, mail):
    before = lab.pids(2, "zcsmgrd")
    lab.freeze(2)
    began = time.monotonic()
    try:
        lab.wait_why(1, "WHY_SUSPENDED_LEASE", seconds=STALL_S)
        time.sleep(max(began + STALL_S - time.monotonic(), 0))
    finally:
        lab.thaw(2)
    mail.flows()
    lab.wait_settled()
    lab.wait_sync()
    assert lab.pids(2, "zcsmgrd") == before
    assert not lab.news(1, "FENCING")


def test_writes_resume_long_before_the_lease_of_a_dead_standby_ends(lab, mail):
    before = lab.pids(1, "master")
    lab.lose_power(2)
    lab.wait_why(1, "WHY_SUSPENDED_LEASE")
    mail.flows(60)
    assert not lab.news(1, "FENCED")
    assert lab.pids(1, "master") == before


def test_a_standby_whose_drbd_hangs_is_fenced(lab, mail):
    before = lab.pids(1, "master")
    lab.kill(2, "drbd_kernel", signal.SIGSTOP)
    lab.wait_why(1, "WHY_SUSPENDED_OUTDATE")
    until("the standby is fenced", lambda: lab.news(1, "FENCED"), 90, 0.5)
    mail.flows()
    assert lab.news(1, "OUTDATE_OVERDUE")
    assert lab.pids(1, "master") == before
    lab.wait_powered_on(2)
    lab.wait_back(2)


def test_the_replica_of_the_standby_outlasts_the_wait_for_a_hung_active_node(lab, mail):
    lab.hang(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert not lab.news(2, "REPLICA_LEASE_ENDED")
    lab.wait_powered_on(1)
    lab.wait_back(1)

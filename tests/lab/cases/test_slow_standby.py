# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes wait for the standby, while DRBD stays connected. Unlike DRBD, the stand-in also delays
local reads, so the file system's monitor times out, as a check that writes would."""

import time

from support.lab.cluster import Cluster
from support.lab.slow_standby import names_standby, slow_link
from support.lab.witness import Witness

# The stand-in has one socket, so its pings queue behind the data. DRBD's do not.
LAB = {"drbd_times": {"ping-int": 20, "ping-timeout": 100, "timeout": 150, "connect-int": 20}}
TIMEOUT_S = 32  # of the file system's monitor, with the default settings


def test_a_slow_standby_is_named_and_restarts_nothing(lab: Cluster, mail: Witness) -> None:
    suite = lab.suite(1)
    with slow_link(lab, 1, "2mbit"):
        lab.until("both nodes name the standby",
                  lambda: names_standby(lab, 1, 2) and names_standby(lab, 2, 2), 60, 1)
        lab.until("a monitor has timed out", lambda: lab.news(1, "RESOURCE_WAITS"), 60, 1)
        time.sleep(2 * TIMEOUT_S + 2)  # two timeouts in a row would be a failure
        assert lab.news(1, "RESOURCE_FAILED") == []
    mail.flows(60)
    lab.until("the warning ends", lambda: not lab.is_told(1, "writes wait"), 60, 1)
    assert lab.suite(1) == suite

# SPDX-License-Identifier: GPL-2.0-or-later
"""While an unmount is slow, both nodes say so, and the lease holds. test_slow_unmount.py waits beyond the
timeout."""

import signal

from support.lab.cluster import Cluster
from support.lab.slow_unmount import DRBD_TIMES, PROGRESSING, note, slow_move

LEASE_S, WATCHDOG_S = 8, 3
LAB = {"nodes": 3, "mode": "third-vote", "token": 1000, "lease": LEASE_S, "watchdog": WATCHDOG_S,
       "drbd_times": DRBD_TIMES}


def test_it_is_shown_and_does_not_postpone_the_end_of_the_lease(lab: Cluster) -> None:
    with slow_move(lab, 100, asked=2) as move:
        assert any(PROGRESSING in line for line in move.stderr)
        for node in (1, 2):
            assert PROGRESSING in " ".join(lab.zcsmgr(node, "status", check=False).stdout.split())
        first = note(lab, 2)
        lab.until("the amount grows", lambda: note(lab, 2) != first, pause=0.3)
        for node in (1, 2):
            assert sum(PROGRESSING in event["text"] for event in lab.news(node)) == 1

        lab.kill(1, "corosync", signal.SIGSTOP)  # the unmount still progresses
        lab.wait_reset(1, LEASE_S + WATCHDOG_S)
        lab.wait_active(2)

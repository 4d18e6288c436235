# SPDX-License-Identifier: GPL-2.0-or-later
"""A move whose unmount outlasts the default stop_timeout resets no node."""

from support.lab.cluster import Cluster
from support.lab.slow_unmount import DRBD_TIMES, note, slow_move
from support.lab.witness import Witness

LAB = {"mode": "fencing", "drbd_times": DRBD_TIMES}
STOP_TIMEOUT_S = 60


def assert_unharmed(lab: Cluster) -> None:
    assert lab.is_on(1)
    assert not {"OPERATION_STUCK", "STOP_TIMEOUT", "RESET_STOP"} & {event["code"] for event in lab.news(1)}
    stop, = (event for event in lab.news(1, "STOPPED_STEP") if event["resource"] == "filesystem")
    assert stop["number"] > STOP_TIMEOUT_S * 1000


def test_the_move_completes(lab: Cluster, mail: Witness) -> None:
    with slow_move(lab, STOP_TIMEOUT_S + 10, asked=1) as move:
        assert move.wait(180) == 0
        lab.wait_active(2)
        assert note(lab, 1) == note(lab, 2) == ""
        assert_unharmed(lab)


def test_the_standby_is_lost_meanwhile(lab: Cluster, mail: Witness) -> None:
    """DRBD freezes the writes until the standby is fenced, here for longer than any stall may last."""
    with slow_move(lab, STOP_TIMEOUT_S + 10, asked=1):
        lab.bmc_silence(2, STOP_TIMEOUT_S + 10)
        lab.crash(2)
        lab.until("the stall is shown", lambda: "has stalled for" in note(lab, 1), pause=1)
        lab.wait_holder(seconds=150)
        assert_unharmed(lab)

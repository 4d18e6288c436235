# SPDX-License-Identifier: GPL-2.0-or-later
"""Partitions with two_node and without fencing: both sides stay quorate, and nothing moves."""

import pytest

from support.lab.alarms import Watch


@pytest.mark.parametrize("cable", ["cut", "unplug"])
def test_the_holder_keeps_the_service(lab, mail, cable):
    before = lab.pids(1, "master")
    if cable == "cut":
        lab.cut()
    else:
        lab.unplug(2)
    lab.wait_why(2, "WHY_CLEARANCE_MANUAL")
    mail.flows()
    assert not lab.facts(2)["primary"]
    if cable == "cut":
        lab.heal()
    else:
        lab.plug(2)
    lab.wait_settled()
    lab.wait_active(1, seen_from=2)
    mail.flows()
    assert lab.pids(1, "master") == before
    storage = lab.service(1)["nodes"][0]["storage"]
    assert not storage["split_brain"]


def test_one_node_that_sees_the_service_is_enough_for_the_alerts(lab, tmp_path):
    watch = Watch(lab, tmp_path)
    watch.sees_nothing()
    lab.cut()
    watch.sees("NodeLost", "CopyNotCurrent", astapor=1, braavos=2)
    lab.heal()
    watch.sees_nothing()
    watch.judge()

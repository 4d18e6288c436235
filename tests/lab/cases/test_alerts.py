# SPDX-License-Identifier: GPL-2.0-or-later
"""What several nodes see is told once."""

import pytest

from support.lab.telling import telling
from support.waiting import until

LAB = {"nodes": 3, "mode": "fencing"}


@pytest.fixture
def told(lab):
    with telling(lab) as told:
        yield told


def test_the_loss_of_the_active_node_is_told_once(lab, mail, told):
    lab.crash(1)
    until("its loss is told", lambda: any(record["code"] == "NODE_LOST" for record in told.by(2)))
    mail.flows(60)
    lab.wait_powered_on(1)
    lab.wait_back(1)
    assert any(record["code"] == "NODE_LOST" for record in lab.history(3))
    assert [record["about"] for record in told.in_the_end("NODE_LOST")] == ["astapor"]

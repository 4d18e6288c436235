# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with BMCs and no third vote: a standby that loses all power cannot be fenced."""

from support.lab.cluster import Cluster
from support.lab.witness import Witness

# The lowest value that the file accepts. Twice the fencing delay is longer, and takes its place.
LAB = {"mode": "fencing", "token": 1000, "continue_alone_after": 40}
EFFECTIVE_S = 2 * (20 + 1)


def test_the_active_node_resumes_writing_without_its_standby(lab: Cluster, mail: Witness) -> None:
    before = lab.suite(1)
    lab.lose_power(2)
    lab.wait_why(1, "WHY_CONTINUE_ALONE")
    assert lab.storage(1)["suspended"]
    alone, = lab.until("the active node continues alone", lambda: lab.news(1, "CONTINUING_ALONE"),
                       EFFECTIVE_S + 30, 0.5)
    assert alone["time"] - lab.news(1, "FENCE_PEER_ASKED")[0]["time"] >= EFFECTIVE_S - 0.1
    mail.flows()
    assert lab.news(1, "FENCE_FAILED") and not lab.news(1, "FENCED")
    assert not lab.service(1)["nodes"][1]["current"]

    lab.restore_power(2)
    lab.wait_back(2)
    lab.wait_sync()
    assert lab.suite(1) == before
    assert not lab.news(1, "FENCING")
    lab.zcsmgr(1, "move", "zimbra", "braavos")  # the mail is counted on the resynced replica

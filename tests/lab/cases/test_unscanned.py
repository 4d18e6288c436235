# SPDX-License-Identifier: GPL-2.0-or-later
"""After a failover, no mail passes while clamd loads its signatures, whatever the resource's `start` is and
whatever keeps a start from being parallel."""

import os

import pytest

from support.waiting import LabError
from support.zimbra.unsynced import PATIENCE_S, ready_to_fail_over
from support.zimbra.zimbra_clients import MailLoad
from support.zimbra.zimbra_cluster import WAYS, ZimbraCluster

LOADING_S = 8  # zmcontrol alone needs half of that to start the MTA
# What the failed node leaves on the replica.
LEFT = {
    "nothing": "true",
    "empty_clamd_conf": ": >conf/clamd.conf",
    "empty_list_of_services": ": >log/.zmcontrol.cache",
    "unknown_version": "echo '1800000000: UPGRADED zimbra-core_11.0.0.GA.1.deb' >>.install_history",
}


@pytest.fixture(scope="module", params=WAYS, name="built")
def _built(request):
    lab = ZimbraCluster(f"{ZimbraCluster().base}-{os.getpid()}")
    lab.down()
    lab.up(start=request.param, mode="fencing", board_s=0.2)
    yield lab
    lab.down()


@pytest.mark.parametrize("left", LEFT)
def test_mail_waits_for_the_signatures(built, left):
    node = ready_to_fail_over(built)
    built.clear_events()
    built.as_zimbra(node, f"cd; {LEFT[left]}; sync -f .")
    with MailLoad(built, 4) as mails:
        with built.knob("hold-clamd"):
            built.crash(node)
            built.wait_event(3 - node, "held", "clamd", PATIENCE_S)
            with pytest.raises(LabError):
                built.wait_event(3 - node, "launch", "amavisd", LOADING_S)
        built.wait_active(3 - node, seconds=PATIENCE_S)
        built.until("a virus is accepted", lambda: mails.send(virus=True) == 250, PATIENCE_S)
    built.postqueue(3 - node, "-f")
    count = mails.count(3 - node)
    assert count.viruses_found > 0 and (count.unscanned, count.lost) == (0, 0)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes and a quorum device, without fence agents: the third vote decides who goes on."""

import json
import signal
import time

from support.lab.quorum_hosts import wait_votes
from support.waiting import until

LAB = {"mode": "third-vote", "token": 1000, "lease": 12, "qdevice": {"algorithm": "ffsplit"}}
NOTICED_S = 20  # 7 s, and time for a busy host


def check(lab):
    """What it says of the votes, as {text: finding}."""
    result = lab.zcsmgr(1, "--json", "check", check=False)
    return {one["text"]: one["finding"] for one in json.loads(result.stdout)
            if one["object"].startswith(("corosync", "quorum device"))}


def doubts(lab):
    """For each node: whether its status warns that the quorum device is lost."""
    return [lab.is_told(node, "quorum device") for node in lab.nodes]


def test_a_holder_without_the_majority_is_reset_and_succeeded(lab, mail):
    wait_votes(lab, 3)
    lab.unplug(1, "ring", "disk", "vote")  # clients still reach it
    lab.wait_reset(1)
    lab.wait_active(2)
    mail.flows()
    assert any(record["code"] == "CLEARED_EXPIRED" for record in lab.news(2))
    lab.boot(1)
    lab.wait_back(1)
    assert lab.news(1, "LEASE_ENDED")


def test_a_power_cut_costs_half_a_minute(lab, mail):
    """With the times that docs/fencing.md has; a busy machine gets some more."""
    wait_votes(lab, 3)
    lab.crash(1)
    lab.wait_active(2, seconds=45)
    mail.flows()
    lab.boot(1)
    lab.wait_back(1)


def test_when_the_nodes_lose_each_other_the_holder_goes_on(lab, mail):
    """By its heuristics: of two that are alike the device would choose the first."""
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.wait_active(2)
    wait_votes(lab, 3)
    before = lab.pids(2, "master")
    lab.separate(1, 2)
    until("the other one is without the majority",
          lambda: (lab.status(1) or {}).get("quorate") is False)
    time.sleep(LAB["lease"] + 2)
    mail.flows()
    assert lab.pids(2, "master") == before
    assert lab.is_on(1)
    assert lab.status(2)["quorate"]


def test_users_do_not_notice_that_the_device_is_away_and_the_operator_does(lab, mail):
    wait_votes(lab, 3)
    said = check(lab)
    assert "error" not in said.values()
    assert said["quorum is 2 of 3 votes (1 from the quorum device): the cluster survives the "
                "loss of any one voter"] == "ok"
    before, failures = lab.pids(1, "master"), mail.failures()
    lab.stop_qnetd()
    wait_votes(lab, 2)
    until("status warns of it on every node", lambda: doubts(lab) == [True, True], NOTICED_S, 0.5)
    time.sleep(LAB["lease"])  # longer than all its times
    consequence = "If another vote is lost, astapor may self-fence when its lease ends"
    assert all(lab.is_told(node, consequence) for node in lab.nodes)
    assert any("no vote: unreachable from this node" in text for text in check(lab))
    assert all(lab.status(node)["quorate"] for node in lab.nodes)
    lab.start_qnetd()
    wait_votes(lab, 3)
    until("status is content again", lambda: doubts(lab) == [False, False], NOTICED_S, 0.5)
    mail.flows()
    assert mail.failures() == failures
    assert lab.pids(1, "master") == before


def test_a_dead_link_is_reported_until_it_is_back(lab):
    def is_up():
        return 'zcsmgr_corosync_link_up{node="braavos",link="0"} 1' in lab.zcsmgr(1, "metrics").stdout

    def events(code):
        return [one for one in lab.news(1, code) if one["problem"] == "WHY_LINK_DOWN"]

    lab.unplug(2, "ring")
    warning = "a Corosync link from astapor to braavos is down: link 0, to 10.77.1.2"
    until("status names the link", lambda: lab.is_told(1, warning), NOTICED_S, 0.5)
    metrics = lab.zcsmgr(1, "metrics").stdout
    assert 'zcsmgr_corosync_link_up{node="braavos",link="0"} 0' in metrics
    assert 'zcsmgr_corosync_link_up{node="braavos",link="1"} 1' in metrics
    assert [finding for text, finding in check(lab).items() if "10.77.1.2" in text] == ["warning"]
    until("it is an event", lambda: events("PROBLEM"))
    lab.plug(2)
    until("the link is back", is_up, NOTICED_S, 0.5)
    until("that is an event too", lambda: events("PROBLEM_ENDED"))
    text = " ".join(lab.zcsmgr(1, "status", check=False).stdout.split())
    assert "Quorum 3 of 3 votes, 2 needed; the quorum device votes" in text
    assert "Links to braavos: link 0 up, link 1 up" in text
    assert "Watchdog astapor: armed" in text


def test_why_names_the_quorum_device_if_the_standby_lacks_its_vote(lab):
    wait_votes(lab, 3)
    lab.kill(2, "corosync-qdevice", signal.SIGTERM)
    warning = "corosync-qdevice is not running on braavos"
    until("both nodes warn", lambda: all(lab.is_told(node, warning) for node in lab.nodes), NOTICED_S, 0.5)
    assert [one["code"] for one in lab.service(1)["failover"]["reasons"]] == ["WHY_DEVICE_STOPPED"]
    lab.crash(1)
    lab.wait_why(2, "WHY_NO_QUORUM")
    assert warning in " ".join(lab.zcsmgr(2, "why", check=False).stdout.split())
    lab.exec(2, "corosync-qdevice")
    lab.wait_active(2, seconds=90)
    metrics = lab.zcsmgr(2, "metrics").stdout
    assert 'zcsmgr_service_active{service="zimbra",node="astapor"} 0' in metrics
    assert 'zcsmgr_service_active{service="zimbra",node="braavos"} 1' in metrics

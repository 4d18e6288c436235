# SPDX-License-Identifier: GPL-2.0-or-later
"""Power cuts and partitions with fence agents for both nodes."""

import os
import re
import signal
import subprocess
import time

from support.lab.cluster import NAMES
from support.lab.reloading import reloaded
from support.lab.shadowing import shadow
from support.waiting import until

LAB = {"mode": "fencing"}
KNOWN_S = 4  # from then on a dead node is not taken for alive; corosync itself needs 6.6 s
DELAY_S = 3 + 20  # the default fencing_delay: Corosync's token and 20 s
GRACE_S = 6  # a corosync_grace that keeps the tests short; the default is 20 s


def short_grace(lab):
    return reloaded(lab, lab.zcsmgr_conf() + f"corosync_grace = {GRACE_S};\n")


def waited_s(lab, node):
    """From the loss of the peer until this node began to power the peer off."""
    return lab.news(node, "FENCING")[0]["time"] - lab.news(node, "NODE_LOST")[0]["time"]


def test_while_fencing_fails_it_waits_and_says_why(lab, mail):
    open(lab.path("bmc-fail"), "w", encoding="ascii").close()
    lab.crash(1)
    lab.wait_why(2, "WHY_CLEARANCE_FENCE_FAILED")
    history = " ".join(lab.zcsmgr(2, "history", "--all").stdout.split())
    assert "no contact with the power switch" in history
    assert not lab.facts(2)["primary"]
    lab.zcsmgr(2, "confirm-down", "astapor", "--yes")
    lab.wait_active(2)
    mail.flows()
    os.unlink(lab.path("bmc-fail"))


def test_while_the_agent_hangs_it_waits(lab):
    open(lab.path("bmc-hang"), "w", encoding="ascii").close()
    lab.crash(1)
    lab.wait_why(2, "WHY_CLEARANCE_FENCING")
    lab.wait_why(2, "WHY_CLEARANCE_FENCE_FAILED", seconds=60)
    assert not lab.facts(2)["primary"]
    os.unlink(lab.path("bmc-hang"))
    lab.wait_active(2, seconds=90)


def test_a_holder_that_lost_corosync_for_long_is_fenced_after_the_grace(lab, mail):
    """The standby waits for the fencing delay on top of corosync_grace."""
    with short_grace(lab):
        lab.kill(1, "corosync")
        lab.wait_active(2, seconds=90)
        mail.flows()
        assert lab.news(2, "FENCED")
        assert GRACE_S + DELAY_S - 1 < waited_s(lab, 2) < GRACE_S + 2 * DELAY_S
        lab.wait_powered_on(1)


def test_corosync_stopped_on_the_standby_for_12_s_gets_nobody_fenced(lab, mail):
    before, failures = lab.suite(1), mail.failures()
    lab.kill(2, "corosync", signal.SIGTERM)
    until("Corosync has ended", lambda: not lab.pids(2, "corosync"))
    time.sleep(12)  # the length of the outage, within the default corosync_grace
    assert not lab.status(1)["nodes"][1]["member"]
    assert not lab.news(1, "FENCING")
    lab.exec(2, "corosync")
    lab.wait_settled()
    mail.flows()
    assert [lab.news(node, "FENCING") for node in lab.nodes] == [[], []]
    assert lab.suite(1) == before
    assert mail.failures() == failures


def test_a_holder_that_cannot_stop_is_reset_and_succeeded_without_an_operator(lab, mail):
    shadow(lab, 1, "drbdadm", '[ "$1" = secondary ] && while :; do sleep 1; done')
    subprocess.Popen(lab.command(2, ["zcsmgr", "standby", "astapor"]),
                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    lab.wait_reset(1)
    lab.wait_active(2)
    mail.flows()
    lab.wait_powered_on(1)
    lab.wait_back(1)
    assert lab.service(2)["nodes"][0]["barred"]


def fencings(lab):
    return [record["code"] for record in lab.history(2)].count("FENCING")


def test_the_operator_has_the_active_node_switched_off(lab, mail):
    earlier = fencings(lab)
    refused = lab.zcsmgr(1, "fence", "astapor", "--yes", check=False)
    assert refused.returncode == 1
    assert "Run this command on another node" in " ".join(refused.stderr.split())
    lab.zcsmgr(2, "fence", "astapor", "--yes")
    lab.wait_active(2)
    mail.flows()
    lab.wait_back(1)
    assert fencings(lab) == earlier + 1


def test_status_is_true_while_a_node_is_being_lost(lab, mail, active, passive):
    """Who restarts corosync, as he is told, prevents the takeover."""
    served_s, advice = 0.0, set()
    begin = time.monotonic()
    lab.crash(active)
    while True:
        asked_s, status = time.monotonic() - begin, lab.status(passive)
        service, = status["services"]
        if service["holder"] == NAMES[passive - 1]:
            break
        if service["users"]["state"] == "served":
            served_s = asked_s
        advice |= {one["text"] for one in status["attention"]
                   if "restart corosync" in one["text"].lower()}
        assert asked_s < 60
    mail.flows()
    assert not advice and served_s < KNOWN_S


def give_corosync(lab, conf):
    for node in lab.nodes:
        lab.put(node, "/etc/corosync/corosync.conf", conf)
    lab.exec(lab.nodes[0], "corosync-cfgtool", "-R")


def test_without_the_cluster_link_the_holder_goes_on(lab, mail, active, passive):
    """DRBD stays connected, so the active node fences only after corosync_grace."""
    before = lab.pids(active, "master")
    conf = lab.corosync_conf()
    give_corosync(lab, re.sub(r"\t\tring1_addr: .*\n", "", conf))
    try:
        with short_grace(lab):
            lab.unplug(passive, "ring")
            lab.until("the other node is fenced", lambda: lab.news(active, "FENCED"), 60)
            assert GRACE_S - 1 < waited_s(lab, active) < GRACE_S + DELAY_S
            mail.flows()
            assert lab.pids(active, "master") == before
            lab.wait_powered_on(passive)
            lab.wait_back(passive)
    finally:
        give_corosync(lab, conf)

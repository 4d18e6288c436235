# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes and a witness, which stores nothing and runs no service, instead of fence agents: who
is out of the majority for a lease gives up, and the other one takes over."""

import json
import re
import signal
import time

from support.waiting import until

LAB = {"nodes": 3, "mode": "third-vote", "token": 1000, "lease": 8, "drbd": "9.2.16"}


def test_status_tells_the_lease(lab):
    status = lab.status(1)
    assert status["mode"] == "third-vote"
    assert [node["protocol"] for node in status["nodes"]] == 3 * [status["protocol"]]
    assert 3 < status["lease_left_s"] <= 8


def check(lab):
    """What it says of corosync, as {text: finding}."""
    result = lab.zcsmgr(1, "--json", "check", check=False)
    return {one["text"]: one["finding"] for one in json.loads(result.stdout)
            if one["object"] == "corosync"}


def test_the_lease_follows_from_corosyncs_timers(lab):
    why = ("Corosync may need 7280 ms to establish quorum (token 1650 ms + consensus 1980 ms + "
           "2 x state_interval 1000 ms + token again)")
    assert check(lab)[f"watchdog.lease: 8.0 s; {why}"] == "ok"
    good = lab.zcsmgr_conf()
    lab.put(1, "/etc/zcsmgr/zcsmgr.conf", good.replace("lease = 8", "lease = 7"))
    try:
        said = check(lab)
    finally:
        lab.put(1, "/etc/zcsmgr/zcsmgr.conf", good)
    assert said["watchdog.lease: 8.0 s (raised: the configured value is too short); "
                f"{why}"] == "ok"


def test_a_lost_witness_is_told(lab, mail):
    """Users notice nothing, but the next loss costs the quorum."""
    lab.crash(3)
    until("status tells it",
          lambda: lab.is_told(1, "volantis is offline: without its vote"))
    said = json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
    assert any("no failover is possible from astapor, braavos" in one["text"] for one in said
               if one["object"] == "mode")
    mail.flows()
    lab.boot(3)
    lab.wait_back(3)


def test_a_node_whose_corosync_hangs_blames_no_other(lab, mail):
    lab.kill(2, "corosync", signal.SIGSTOP)
    until("it says so", lambda: lab.is_told(2, "corosync is hung on this node"))
    assert not lab.is_told(2, "sends no heartbeats")
    lab.kill(2, "corosync", signal.SIGCONT)
    lab.wait_settled()
    mail.flows()


def come_back(lab, node):
    lab.boot(node)
    lab.wait_back(node)
    return [record["code"] for record in lab.news(node)]


def test_a_holder_that_is_cut_off_is_reset_and_succeeded(lab, mail):
    lab.unplug(1, "ring", "disk")  # clients still reach it
    lab.wait_reset(1)
    assert not lab.facts(2)["primary"]
    lab.wait_active(2)
    mail.flows()
    assert lab.news(2, "CLEARED_EXPIRED")
    codes = come_back(lab, 1)
    assert "LEASE_ENDED" in codes and "RESET" in codes


def test_a_holder_that_stands_still_is_reset_by_its_watchdog(lab, mail):
    lab.freeze(1)
    lab.wait_reset(1)
    lab.wait_active(2)
    mail.flows()
    assert "LEASE_ENDED" not in come_back(lab, 1)


def test_a_witness_needs_corosync_alone(lab, mail):
    lab.kill(3, "zcsmgrd", signal.SIGTERM)
    until("its daemon has ended", lambda: not lab.pids(3, "zcsmgrd"))
    time.sleep(3)  # if both are lost in the same second, braavos must wait for volantis (pledge.c)
    lab.crash(1)
    lab.wait_active(2)
    mail.flows()
    assert lab.is_on(3)  # its watchdog was disarmed
    lab.start_daemon(3)
    come_back(lab, 1)


def test_the_watchdog_outlives_a_crash_of_the_daemon(lab, mail):
    before, failures = lab.pids(1, "master"), mail.failures()
    lab.kill(1, "zcsmgrd")
    lab.wait_back(1)
    time.sleep(4)
    assert lab.status(2)["nodes"][0]["watchdog"] == 3
    assert lab.pids(1, "master") == before
    assert mail.failures() == failures


def test_a_reload_brings_the_lease(lab, mail):
    """What was proved before does not count: it was proved longer ago than a lease."""
    good, before = lab.zcsmgr_conf(), lab.pids(1, "master")
    without = re.sub("watchdog = {.*};\n", "", good)
    assert without != good
    for text in (without, good):
        for node in lab.nodes:
            lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)
        lab.zcsmgr(2, "reload")
        time.sleep(9)
    assert 3 < lab.status(1)["lease_left_s"] <= 8
    assert lab.pids(1, "master") == before
    mail.flows()


def test_two_that_lose_only_each_other_serve_again_when_they_are_together(lab, mail):
    """Corosync finds no ring that lasts while the witness reaches both."""
    lab.separate(1, 2)
    lab.wait_reset(1)
    lab.heal()
    come_back(lab, 1)
    mail.flows(60)


def test_nobody_notices_that_the_witness_is_away(lab, mail):
    before, failures = lab.pids(1, "master"), mail.failures()
    lab.crash(3)
    until("it is seen", lambda: not lab.status(1)["nodes"][2]["member"])
    mail.flows()
    come_back(lab, 3)
    assert mail.failures() == failures
    assert lab.pids(1, "master") == before


def test_who_holds_nothing_is_not_reset(lab, mail):
    before = lab.pids(1, "master")
    lab.unplug(2)
    until("braavos' copy no longer counts",
          lambda: "LEASE_LAPSED" in [record["code"] for record in lab.history(2)])
    assert lab.is_on(2)
    mail.flows()
    assert lab.pids(1, "master") == before


def lose_all_power(lab):
    for node in lab.nodes:
        lab.crash(node)


def test_after_a_blackout_without_the_holder_an_equal_copy_serves(lab, mail, active, passive):
    mail.flows()
    lose_all_power(lab)
    lab.boot(passive)
    lab.boot(3)
    lab.wait_active(passive)
    assert any(record["code"] == "CLEARED_EXPIRED" for record in lab.news(passive))
    mail.flows()
    lab.boot(active)
    lab.wait_back(active)


def test_after_a_blackout_without_the_holder_an_older_copy_waits(lab, mail, active, passive):
    lab.crash(passive)
    lab.until("the holder goes on alone", lambda: lab.news(active, "DISK_RESUMED"))
    mail.flows()
    lose_all_power(lab)
    lab.boot(passive)
    lab.boot(3)
    lab.wait_why(passive, "WHY_NO_CURRENT_COPY")
    lab.boot(active)
    lab.wait_holder()
    mail.flows()


def test_votes_that_are_lowered_behind_a_partition_give_no_quorum(lab):
    """The majority cannot learn of that, and counts on this node's lease."""
    lab.unplug(2, "ring", "disk")
    until("braavos has no quorum", lambda: lab.news(2, "INQUORATE"), pause=0.2)
    lab.exec(2, "corosync-quorumtool", "-e", "1")
    until("braavos shows the setting", lambda: lab.is_told(2, "votes give braavos quorum"), 10, 0.2)
    assert re.search(r"Quorate: +Yes", lab.exec(2, "corosync-quorumtool", "-s", check=False).stdout)
    assert not lab.status(2)["quorate"]
    lab.plug(2)
    until("the setting has ended", lambda: not lab.is_told(2, "votes give braavos quorum"), pause=0.2)

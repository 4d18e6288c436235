# SPDX-License-Identifier: GPL-2.0-or-later
"""The daemons ask the fence agents for the status of their nodes before they are needed."""

import os
import re

import pytest

from support.lab.daemons import file  # noqa: F401
from support.lab.reloading import reloaded
from support.waiting import until

LAB = {"mode": "fencing", "token": 1000}

# As agents of the package fence-agents: it waits before it switches off, and a "cycle" ends when the
# device has accepted the order.
IMPATIENT = """#!/bin/sh
input=$(cat)
switch() { echo "$input" | sed "s/^action=.*/action=$1/" | fence_lab; }
case "$input" in
*action=metadata*) switch metadata | sed 's/.*"off".*/& <action name="reboot" \\/>/'; exit ;;
*action=status*) ;;
*delay=*) sleep 15 ;;
esac
case "$input" in
*action=reboot*) { sleep 7; switch off; sleep 3; switch on; } >/dev/null 2>&1 & ;;
*) echo "$input" | fence_lab ;;
esac
"""

# Never gets as far as the request when it is to power a node off.
SLOW_OFF = """#!/bin/sh
input=$(cat)
case "$input" in
*action=off*) exec sleep 600 ;;
esac
echo "$input" | fence_lab
"""


def test_nobody_waits_for_a_node_whose_agent_says_that_it_is_off(lab, mail):
    lab.crash(1)
    lab.wait_active(2)
    mail.flows()
    times = {record["code"]: record["time"] for record in lab.news(2)}
    assert times["FENCED"] - times["NODE_LOST"] < 4  # no fencing delay was waited for
    assert "FENCING" not in times


def test_a_device_that_does_not_find_the_machine_proves_nothing(lab, mail):
    """The device has forgotten both machines. If `status` counted as proof, both nodes would serve."""
    before = lab.suite(1)
    for node in lab.nodes:
        lab.bmc_forget(node)
    lab.cut()
    for node in lab.nodes:
        record, *_ = until("fencing ends", lambda: lab.news(node, "FENCE_FAILED") + lab.news(node, "FENCED"))
        assert "the fence device may not know" in record["detail"]
    assert not lab.facts(2)["primary"]
    lab.heal()
    lab.wait_back(2)
    mail.flows()
    assert lab.suite(1) == before


def test_an_agent_that_has_reported_a_running_node_off_proves_nothing(lab, mail):
    lab.zcsmgr(1, "check", check=False)  # an earlier test may have left the agent distrusted
    until("the agents are trusted",
          lambda: "a fence agent reports" not in str(lab.status(1)["attention"]), 60, 0.5)
    lab.mark()
    lab.migrate_away(2)
    lab.zcsmgr(1, "check", check=False)
    lab.cut()  # before the daemon's own test could have confirmed it
    record, *_ = until("fencing ends", lambda: lab.news(1, "FENCE_FAILED") + lab.news(1, "FENCED"))
    assert "fence_lab is not trusted" in record["detail"]
    lab.heal()
    lab.wait_back(2)
    until("astapor reports it", lambda: lab.news(1, "AGENT_MISTAKEN"), 60, 0.5)
    assert not lab.has_fault(2, "second-copy")
    lab.bmc_plug(2)
    lab.zcsmgr(1, "check", check=False)
    until("the agent is trusted again", lambda: lab.news(1, "AGENT_WORKS"), 60, 0.5)


@pytest.mark.parametrize("status", ("on", "off"))
def test_a_power_off_is_cancelled_when_the_node_rejoins(lab, status):
    """After the status "on" the power-off fences the node; after "off" it confirms the status.
    The timeout and the fencing delay are so long that no deadline ends the agent."""
    def waiting():
        return lab.exec(1, "pgrep", "-fx", "sleep 600", check=False).returncode == 0

    text = re.sub(r'agent = "fence_lab"; timeout = \d+;',
                  'agent = "/etc/zcsmgr/fence_slow_off"; timeout = 120;', lab.zcsmgr_conf())
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/fence_slow_off", SLOW_OFF)
        lab.exec(node, "chmod", "755", "/etc/zcsmgr/fence_slow_off")
    with reloaded(lab, text + "fencing_delay = 120;\n"):
        if status == "off":
            lab.bmc_forget(2)
        lab.cut()
        until("astapor is about to power braavos off", waiting)
        lab.heal()
        lab.wait_back(2)
        until("the agent is killed", lambda: not waiting())


def test_an_agent_that_does_not_answer_is_told_until_it_does(lab):
    fault = lab.path("bmc-fail")
    open(fault, "w", encoding="ascii").close()
    lab.zcsmgr(1, "reload")
    for node, other in ((1, "braavos"), (2, "astapor")):
        until("it is in the journal", lambda: lab.news(node, "AGENT_FAILS"))
        record, = lab.news(node, "AGENT_FAILS")  # and none about its own
        assert f"the fence agent for {other} does not respond" in record["text"]
        assert "no contact with the power switch" in record["detail"]
        status = lab.zcsmgr(node, "status", check=False)
        assert (f"{other} cannot be fenced if it fails. For details, run `zcsmgr check`"
                in " ".join(status.stdout.split()))
        assert status.returncode == 1
    os.unlink(fault)
    lab.zcsmgr(1, "reload")
    for node in lab.nodes:
        until("it works again", lambda: lab.news(node, "AGENT_WORKS"))
    for node in lab.nodes:  # each status also has the peer's result, once that has arrived
        until("the status is OK", lambda: lab.zcsmgr(node, "status", check=False).returncode == 0)
        assert "fence agent" not in lab.zcsmgr(node, "status").stdout


def test_what_people_bring_from_pacemaker_does_not_cost_the_healthy_node(lab, mail, file):
    """A static delay for astapor's sake, and reboots by method "cycle"."""
    text = re.sub(r'agent = "fence_lab"; timeout = \d+;',
                  'agent = "/etc/zcsmgr/fence_impatient"; timeout = 30; action = "reboot";', file)
    text = text.replace('plug = "astapor";', 'plug = "astapor"; delay = 15; method = "cycle";')
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/fence_impatient", IMPATIENT)
        lab.exec(node, "chmod", "755", "/etc/zcsmgr/fence_impatient")
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)
    lab.zcsmgr(1, "reload")
    checked = " ".join(lab.zcsmgr(1, "check", "--all", check=False).stdout.split())
    assert 'Remove action = "reboot", and remove \'method\' from the options' in checked
    assert "does not receive the option 'delay'" in checked
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.wait_active(2)
    before = lab.pids(2, "master")
    lab.cut()
    until("astapor is switched off", lambda: not lab.is_on(1), seconds=30)
    lab.heal()
    lab.wait_back(1)
    mail.flows()
    assert lab.pids(2, "master") == before

# SPDX-License-Identifier: GPL-2.0-or-later
"""The quorum host moves to a new machine, and the old one stays up. Two servers would give each node
a majority of its own."""

import json
import re
import time

import pytest

from support.lab import shipped
from support.lab.by_hand import ssh_to_braavos, type_on
from support.lab.cluster import NAMES
from support.lab.quorum_hosts import NEW, OLD, connected_to, kind, wait_ready, warning  # noqa: F401
from support.lab.reloading import exchange_heartbeats, reloaded
from support.manual import advice
from support.waiting import until

LAB = {"mode": "fencing", "token": shipped.TOKEN_MS, "qdevice": shipped.QDEVICE, "watchdog": 5, "lease": 12}
CONF = "/etc/corosync/corosync.conf"
CODE = "WHY_QUORUM_SERVERS"
# After a partition, a standby with a real majority has taken over by then, with or without fence agents.
FAILOVER_S = 40


def configure(lab, host, nodes=(1, 2)):
    for node in nodes:
        lab.put(node, CONF, lab.corosync_conf().replace(OLD, host))


def corosync_has_quorum(lab, node):
    return bool(re.search(r"Quorate: +Yes", lab.exec(node, "corosync-quorumtool", "-s", check=False).stdout))


def wait_inquorate(lab, node):
    until(f"{NAMES[node - 1]} has no quorum", lambda: (lab.status(node) or {}).get("quorate") is False,
          pause=0.2)


def findings(lab, level):
    return [one["text"] for one in json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
            if one["object"] == "quorum device" and one["finding"] == level]


@pytest.fixture(autouse=True)
def on_the_old_server(lab):
    configure(lab, OLD)
    lab.exec(1, "corosync-cfgtool", "-R")
    for node in lab.nodes:
        if connected_to(lab, node) != [OLD]:
            type_on(lab, node, "systemctl restart corosync-qdevice")
    wait_ready(lab, OLD)


@pytest.fixture(params=["no-agents", "agents", "silent-bmcs"])
def fencing(lab, request):
    if request.param == "no-agents":
        with reloaded(lab, re.sub(r"fencing = \(.*? \);\n", "", lab.zcsmgr_conf(), flags=re.S)):
            yield request.param
    else:
        yield request.param


def test_two_servers_give_no_node_the_majority(lab, fencing, mail):
    configure(lab, NEW)
    lab.exec(1, "corosync-cfgtool", "-R")
    type_on(lab, 2, "systemctl restart corosync-qdevice")
    for node in lab.nodes:
        until("status names both servers", lambda: f"astapor uses {OLD} port 5403, cluster zcs. braavos uses "
              f"{NEW}" in (warning(lab, node) or ""), pause=0.5)
    until("nothing else keeps failover from being ready",
          lambda: [one["code"] for one in lab.service(1)["failover"]["reasons"]] == [CODE], pause=0.5)
    assert any("the nodes use different quorum hosts" in text for text in findings(lab, "error"))
    exchange_heartbeats(lab)
    for node in lab.nodes if fencing == "silent-bmcs" else ():
        lab.bmc_silence(node)

    lab.cut()
    end = time.monotonic() + FAILOVER_S
    for node in lab.nodes:
        wait_inquorate(lab, node)
        until("Corosync counts the vote", lambda: corosync_has_quorum(lab, node))
    lab.wait_reset(1)
    while time.monotonic() < end:
        assert lab.is_on(2) and not lab.facts(2)["primary"]
        time.sleep(0.5)
    assert not lab.news(2, "FENCING")

    old = lab.kill(2, "zcsmgrd")
    until("a new daemon runs", lambda: lab.pids(2, "zcsmgrd") not in ([], old))
    lab.wait_why(2, CODE)
    assert corosync_has_quorum(lab, 2) and not lab.status(2)["quorate"]

    lab.heal()
    lab.switch_on(1)  # In the lab a reset leaves the node off, so its peer may have powered it on.
    lab.wait_holder()
    lab.wait_sync()
    assert lab.news(1, "LEASE_ENDED") and not lab.news(1, "FENCING")
    assert not lab.news(1, "CONTINUING_ALONE")


def test_a_node_that_changes_its_server_behind_a_partition_has_no_vote(lab, mail):
    """The nodes never see a difference. The active node keeps the server on which they had agreed."""
    def has_only_corosyncs_quorum():
        until("Corosync counts the new server's vote", lambda: corosync_has_quorum(lab, 2))
        lab.wait_why(2, CODE)
        assert connected_to(lab, 2) == [NEW] and not lab.status(2)["quorate"]

    before = lab.suite(1)
    configure(lab, NEW)
    lab.exec(1, "corosync-cfgtool", "-R")
    lab.bmc_silence(2)
    lab.cut()
    wait_inquorate(lab, 2)
    type_on(lab, 2, "systemctl restart corosync-qdevice")
    has_only_corosyncs_quorum()
    assert not lab.news(2, "FENCING")
    lab.crash(2)
    lab.boot(2)
    has_only_corosyncs_quorum()
    mail.flows(60)
    assert lab.suite(1) == before


def test_the_steps_of_copy_config_move_the_server_without_an_interruption(lab, mail):
    before, failures = lab.suite(1), mail.failures()
    configure(lab, NEW, [1])
    with ssh_to_braavos(lab):
        printed = type_on(lab, 1, "zcsmgr copy-config --yes").stdout
    steps = re.findall(r"^  (?:on (.*): )?(.*)$", printed.split("Run there:\n")[1], re.M)
    assert [where for where, _ in steps[-3:]] == ["braavos", "this node", "braavos"]
    for where, command in steps:
        type_on(lab, 1 if where == "this node" else NAMES.index(where or "braavos") + 1, command)
        assert {address for node in lab.nodes for address in connected_to(lab, node)} != {OLD, NEW}
    wait_ready(lab, NEW)
    assert not findings(lab, "error") and not findings(lab, "warning")
    mail.flows()
    assert (lab.suite(1), mail.failures()) == (before, failures)

    lab.bmc_silence(1)
    lab.crash(1)  # only the new server's vote can prove it off
    lab.wait_active(2)
    assert lab.news(2, "CLEARED_EXPIRED")
    lab.boot(1)  # while its BMC is silent, or the pending fencing could power it off in the next test
    lab.wait_back(1)


def test_a_server_is_known_by_its_address_and_not_by_its_name(lab):
    hosts = lab.exec(2, "cat", "/etc/hosts").stdout
    lab.put(2, "/etc/hosts", f"{hosts}{OLD} quorum\n")
    configure(lab, "quorum")
    lab.exec(1, "corosync-cfgtool", "-R")
    type_on(lab, 2, "systemctl restart corosync-qdevice")
    wait_ready(lab, OLD)
    assert "quorum:5403" in lab.exec(2, "corosync-qdevice-tool", "-s").stdout
    assert not findings(lab, "error")

    lab.put(1, "/etc/hosts", f"{hosts}{NEW} quorum\n")
    type_on(lab, 1, "systemctl restart corosync-qdevice")
    text = until("one name is two servers", lambda: warning(lab, 2), pause=0.5)
    reload, restart = advice.commands(text)
    configure(lab, NEW)
    type_on(lab, 1, reload)
    for node in lab.nodes:
        type_on(lab, node, restart)
        lab.put(node, "/etc/hosts", hosts)
    wait_ready(lab, NEW)

# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster of a released version is upgraded node by node, under load. What that version stored
is read, what it says is understood, and its command still works."""

import json
import os
import re

import pytest

from support.lab.cgroups import read
from support.lab.faults import GATEWAY
from support.lab.releases import CURRENT, RELEASED, VERSIONS, cluster, released, upgrade  # noqa: F401
from support.lab.reloading import distribute, exchange_heartbeats, reloaded
from support.waiting import until

LAB = {"mode": "fencing"}
NEW_SETTINGS = f'gateway = "{GATEWAY}";\ncontinue_alone_after = 60;\n'  # of protocol 6
DELAY_S = 3 + 20  # the default fencing_delay: Corosync's token and 20 s
BLOCK_BYTES = 4096
MORE = "".join(f"""{{ name = "more{number}"; nodes = [ "astapor", "braavos" ];
  stack = ( {{ type = "address"; ip = "172.17.18.{100 + number}/24"; interface = "eth0"; }} ); }},
""" for number in range(8))


def release_id(commit):
    """CI upgrades from the previous release in every run. The older ones are a slow test."""
    return f"{'previous' if commit == list(RELEASED)[-1] else 'older'}_release-{commit}"


@pytest.fixture(scope="module", params=RELEASED, ids=release_id)
def commit(request):
    return request.param


def drbd_logs(lab):
    return [read(lab.node_path(node, "drbd.log")) for node in lab.nodes]


def upgrade_without_interruption(lab, node, mail):
    """astapor is the active node."""
    suite, failures, logs = lab.suite(1), mail.failures(), drbd_logs(lab)
    upgrade(lab, node)
    lab.wait_active(1)
    mail.flows()
    assert lab.suite(1) == suite
    assert mail.failures() == failures, "mail was interrupted"
    assert drbd_logs(lab) == logs, "DRBD has changed its state"


def assert_no_full_resync(lab, earlier_logs):
    """Since those logs were read; and by the event logs, since the mark."""
    text = "".join(log[len(earlier):] for log, earlier in zip(drbd_logs(lab), earlier_logs))
    resynced = [int(blocks) * BLOCK_BYTES for blocks in re.findall(r"will send (\d+) blocks", text)]
    assert max(resynced, default=0) < lab.DISK_MB * 2**20 / 2
    assert [event for node in lab.nodes for event in lab.news(node)
            if event["code"] in ("INVALIDATING", "NODE_ROLLED_BACK", "REPLICA_DISTRUSTED")] == []


def configure(lab, more=""):
    distribute(lab, lab.zcsmgr_conf().replace("services = (", "services = (" + more))


def ninth_is_refused(lab):
    """The old version knows no more than eight services."""
    configure(lab, MORE)
    refused = lab.zcsmgr(2, "reload", check=False)
    assert refused.returncode != 0
    assert "zcsmgr on astapor is too old for this command. Upgrade it first" in \
        " ".join((refused.stdout + refused.stderr).split())
    configure(lab)


def ninth_is_served(lab):
    configure(lab, MORE)
    lab.zcsmgr(1, "reload")
    lab.wait_holder("more7")
    for number in range(8):
        lab.zcsmgr(1, "stop", f"more{number}")
    configure(lab)
    lab.zcsmgr(1, "reload")


def new_settings_are_refused(lab):
    """astapor runs the released version, which does not know these settings."""
    digest = lab.status(2)["config"]["digest"]
    distribute(lab, lab.zcsmgr_conf() + NEW_SETTINGS)
    refused = lab.zcsmgr(2, "--json", "reload", check=False)
    answer = json.loads(refused.stdout)
    assert (refused.returncode, answer["code"]) == (1, "REFUSED_RELOAD_BAD")
    assert "astapor" in answer["text"]
    assert lab.status(2)["config"]["digest"] == digest
    configure(lab)


def released_active_node_survives_a_partition(lab, mail):
    """The two versions time their fencing by different rules."""
    suite, standby = lab.suite(1), lab.init_pid(2)
    exchange_heartbeats(lab)
    lab.cut()
    until("braavos has rebooted, or astapor is off",
          lambda: lab.init_pid(2) not in (None, standby) or not lab.is_on(1), 90)
    assert lab.is_on(1), "the active node was powered off"
    lab.heal()
    lab.wait_back(2)
    lab.wait_sync()
    mail.flows()
    assert lab.suite(1) == suite


def failover_with_new_settings(lab, mail):
    """A reload is enough: the standby reaches the gateway, and fences without the delay."""
    suite = lab.suite(1)
    lab.gateway_on()
    lab.mark()
    with reloaded(lab, lab.zcsmgr_conf() + NEW_SETTINGS):
        until("each node has probed its peer",
              lambda: all(lab.news(node, "PEER_PROBE_OK") for node in lab.nodes))
        mail.flows()
        assert lab.suite(1) == suite
        lab.hang(1)
        lab.wait_active(2)
        mail.flows()
        assert lab.news(2, "FENCING")[0]["time"] - lab.news(2, "NODE_LOST")[0]["time"] < DELAY_S - 1
        lab.wait_powered_on(1)


def test_node_by_node_from_the_released_version(cluster, mail, commit, released):
    lab, protocol = cluster, RELEASED[commit]
    lab.zcsmgr(1, "standby", "braavos")
    logs = drbd_logs(lab)

    upgrade_without_interruption(lab, 2, mail)
    nodes = {node["name"]: node for node in lab.status(1)["nodes"]}
    assert nodes["braavos"]["standby"] and not nodes["astapor"]["standby"]
    checked = lab.zcsmgr(2, "check", check=False).stdout
    if protocol < 4:
        assert "astapor was not checked: its zcsmgr is too old" in checked
    newest = lab.status(2)["nodes"][1]["protocol"]
    assert (lab.status(2)["protocol"], newest) == (protocol, max(VERSIONS))
    assert [node["version"] for node in lab.status(2)["nodes"]] == [VERSIONS[protocol], CURRENT]
    if protocol < 7:
        restart = lab.zcsmgr(2, "--json", "restart", "zimbra", check=False)
        assert json.loads(restart.stdout)["code"] == "REFUSED_PROTOCOL"
    if protocol < 5:
        ninth_is_refused(lab)
    if protocol < 6:
        new_settings_are_refused(lab)
    mail.flows()
    lab.zcsmgr(2, "online", "braavos")
    lab.zcsmgr(2, "move", "zimbra", "braavos")  # the old one gives, the new one takes
    mail.flows()
    lab.zcsmgr(1, "move", "zimbra", "astapor")
    mail.flows()
    if protocol >= 5:
        released_active_node_survives_a_partition(lab, mail)

    upgrade_without_interruption(lab, 1, mail)
    assert [lab.status(node)["protocol"] for node in lab.nodes] == [newest, newest]
    old_command = lab.exec(1, os.path.join(released, "zcsmgr"), "status", "--json")
    assert json.loads(old_command.stdout)["services"][0]["holder"] == "astapor"
    assert "`zcsmgr standby braavos`" in lab.zcsmgr(1, "history", "--all").stdout
    ninth_is_served(lab)
    assert_no_full_resync(lab, logs)

    # DRBD reconnects for the first time since both nodes were upgraded.
    failover_with_new_settings(lab, mail)
    lab.wait_back(1)
    lab.wait_sync()
    assert_no_full_resync(lab, logs)

# SPDX-License-Identifier: GPL-2.0-or-later
"""While only one node can serve, no command ends the service unless the operator insists."""
import json

from support.lab.cluster import NAMES
from support.lab.reloading import distribute, reloaded

LAB = {"mode": "fencing"}


def refusal(lab, node, *arguments):
    result = lab.zcsmgr(node, "--json", *arguments, check=False)
    assert result.returncode == 1
    answer = json.loads(result.stdout)
    assert answer["code"] == "REFUSED_LAST" and "--force" in answer["text"]
    return " ".join(result.stderr.split())


def test_the_other_node_is_off(lab, mail, active, passive):
    lab.crash(passive)
    lab.until("its death is seen", lambda: lab.news(active, "FENCED"))
    assert f"{NAMES[passive - 1]} is unreachable" in refusal(lab, active, "standby")
    mail.flows()
    lab.zcsmgr(active, "standby", "--force")
    assert not lab.facts(active)["primary"]
    lab.zcsmgr(active, "online")
    lab.wait_active(active)


def test_the_status_is_ok_only_when_a_rebooted_standby_can_take_the_service(lab, mail, active, passive):
    lab.crash(passive)
    lab.until("its death is seen", lambda: lab.news(active, "FENCED"))
    assert "Wait until `zcsmgr status` is OK" in lab.zcsmgr(active, "--json", "standby", check=False).stdout
    lab.wait_powered_on(passive)
    lab.until("the status is OK", lambda: lab.zcsmgr(active, "status", check=False).returncode == 0, 90, 0.02)
    lab.zcsmgr(active, "standby")
    lab.zcsmgr(active, "online")
    assert "at_least" not in lab.service(passive)


def test_the_other_node_was_forgotten_in_standby(lab, mail, active, passive):
    lab.zcsmgr(active, "standby", NAMES[passive - 1])
    for arguments in (["standby", NAMES[active - 1]], ["fence", NAMES[active - 1], "--yes"]):
        assert f"zcsmgr online {NAMES[passive - 1]}" in refusal(lab, passive, *arguments)
    mail.flows()


def test_a_reload_does_not_take_the_active_node_out_of_its_service(lab, mail, active, passive):
    name, other = NAMES[active - 1], NAMES[passive - 1]
    text = lab.zcsmgr_conf().replace('nodes = [ "astapor", "braavos" ]', f'nodes = [ "{other}" ]')
    text = text.replace(",\n".join(lab.fence_devices(1) + lab.fence_devices(2)),
                        *lab.fence_devices(passive))  # a node without a service has no entry
    before, digest = lab.suite(active), lab.status(active)["config"]["digest"]
    distribute(lab, text)
    try:
        for node in lab.nodes:
            result = lab.zcsmgr(node, "--json", "reload", check=False)
            answer = json.loads(result.stdout)
            assert (result.returncode, answer["code"]) == (1, "REFUSED_RELOAD_NODE")
            assert f"running on {name}, which the new configuration removes" in answer["text"]
            assert answer["text"].startswith("zimbra: ")
            assert "Move the service first" in answer["text"]
            assert lab.status(node)["config"]["digest"] == digest
    finally:
        distribute(lab, lab.zcsmgr_conf())
    mail.flows()
    assert lab.suite(active) == before

    lab.zcsmgr(active, "move", "zimbra", other)  # the fix that the refusal names
    with reloaded(lab, text):
        assert [node["name"] for node in lab.service(passive)["nodes"]] == [other]
        mail.flows()

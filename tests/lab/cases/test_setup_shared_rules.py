# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` applies the daemon's rules for fence devices before it changes anything."""
import json

import pytest

from support.setup.setup_hosts import ZCSMGR, Hosts

METADATA = """! grep -qx action=metadata || echo '<actions><action name="on" automatic="1"/></actions>'"""
WRONG_PASSWORD = """cat >/dev/null; cat >&2 <<END
/usr/sbin/fence_ipmilan:5: DeprecationWarning: 'pipes' is deprecated and slated for removal in Python 3.13
  from pipes import quote
2026-12-22 06:13:34,713 ERROR: Failed: Unable to obtain correct plug status or plug is not available
END
exit 1"""


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    yield made
    made.close()


def obstacles(hosts, options):
    """The texts, by node. Each is about fencing, and nothing has changed."""
    before = hosts.state()
    found = hosts.setup(f"{options} --yes", 1)["obstacles"]
    assert {one["check"] for one in found} == {"fencing"} and hosts.state() == before
    assert len({one["node"] for one in found}) == len(found)
    return {one["node"]: one["text"] for one in found}


def test_an_agent_that_cannot_power_off_is_refused_and_not_called(hosts):
    for agent in "fence_sbd", "fence_scsi":
        hosts.tool(agent, "cat >/dev/null")
    options = hosts.answers.replace("fence_ipmilan", "fence_sbd", 1).replace("fence_ipmilan", "fence_scsi")
    found = obstacles(hosts, options)
    assert "of astapor: fence_sbd only writes a message" in found["braavos"]
    assert "of braavos: fence_scsi disconnects" in found["astapor"]
    assert "fence_s" not in hosts.calls


@pytest.mark.parametrize("script, text", [
    (METADATA, "disconnects a node from its storage"),
    ("cat >/dev/null; echo Status: OFF; exit 2", "reports that braavos is powered off"),
    (WRONG_PASSWORD, "status for braavos failed: Unable to obtain correct plug status")],
    ids=["fabric", "off", "password"])
def test_the_answer_of_an_agent_is_judged_as_by_check(hosts, script, text):
    hosts.tool("fence_ipmilan", script)
    assert text in obstacles(hosts, hosts.answers)["astapor"]


def test_an_option_that_the_daemon_withholds_is_refused_and_not_passed(hosts):
    hosts.tool("fence_ipmilan", f"cat >>{hosts.folder}/calls")
    found = obstacles(hosts, hosts.answers.replace("20.1,", "20.1,missing_as_off=1,").replace(
        "20.2,", "20.2,action=off,"))
    assert "does not receive the option 'missing_as_off'" in found["braavos"]
    assert "of braavos: 'action' is set by zcsmgr itself" in found["astapor"]
    assert "missing_as_off" not in hosts.calls and "action=off" not in hosts.calls


def test_virtual_machines_get_notes_on_their_hosts_and_none_on_a_bmc(hosts):
    hosts.tool("systemd-detect-virt", "echo kvm")
    hosts.tool("fence_virsh", "cat >/dev/null")
    notes = " ".join(hosts.setup(hosts.answers.replace("fence_ipmilan", "fence_virsh") + " --dry-run",
                                 0)["notes"])
    for part in ("astapor and braavos are virtual machines", "host hangs or loses power", "zcsmgr crash-test",
                 "Add an entry for every host"):
        assert part in notes
    assert "BMC" not in notes


def test_a_node_must_also_reach_its_own_fence_device(hosts):
    hosts.tool("fence_ipmilan", '! { hostname; grep ^ip=; } | xargs | grep -qx "braavos ip=192.168.20.2"')
    found = obstacles(hosts, hosts.answers)
    assert list(found) == ["braavos"] and found["braavos"].startswith("its own fence device: ")


def test_commas_and_options_that_only_refer_to_a_secret_reach_the_agent(hosts):
    hosts.tool("fence_ipmilan", f"cat >>{hosts.folder}/calls")
    more = "plug=1,,2,auth=md5,snmp_auth_prot=SHA,password_script=/root/secret"
    answer = hosts.setup(hosts.answers.replace("lanplus=1", more) + " --dry-run", 0)
    assert "\nplug=1,2\nauth=md5\nsnmp_auth_prot=SHA\npassword_script=/root/secret\n" in hosts.calls
    assert more in answer["command"]


def test_what_the_daemon_counts_as_secret_is_not_shown(hosts):
    answer = hosts.setup(hosts.answers.replace("lanplus=1", "access_key=EXAMPLE123") + " --dry-run", 3)
    assert "access_key=-" in answer["text"] and "EXAMPLE123" not in json.dumps(answer)
    hosts.setup(hosts.answers.replace("lanplus=1", "access_key=-") + " --dry-run", 0)


def test_a_peer_with_a_released_zcsmgr_gives_one_obstacle(hosts):
    hosts.tool("old", '[ "$1" != version ] || exec echo zcsmgr 0.2.0\necho "unknown verb $1" >&2; exit 3')
    hosts.peer.shell(f"mount --bind {hosts.folder}/tools/old {ZCSMGR}")
    obstacle, = hosts.setup(f"{hosts.answers} --yes", 1)["obstacles"]
    assert (obstacle["check"], obstacle["node"]) == ("version", "braavos")


def test_a_record_of_0_2_0_is_continued_and_undone(hosts):
    """It has no version of PostgreSQL, and may have an option that is now refused as a secret."""
    before, path = hosts.state(), "/var/lib/zcsmgr/setup.json"
    hosts.setup(f"{hosts.answers} --yes", 2)
    hosts.here.shell(f"sed -i '/postgresql_version/d; s/lanplus=1/&,access_key=A/' {path}")
    assert "no DRBD here" in hosts.setup("--yes", 2)["text"]
    hosts.setup("--undo --yes", 0)
    assert hosts.state() == before

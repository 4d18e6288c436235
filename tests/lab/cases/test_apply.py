# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply`: an edit on one node, then one command."""

import json

import pytest

import shipped
from by_hand import ssh_to, type_on
from cluster import write
from test_quorum_host import NEW, OLD, connected_to, kind, wait_ready  # noqa: F401
from test_split_brain import stop_daemon

LAB = {"mode": "fencing", "token": 3000, "qdevice": shipped.QDEVICE, "watchdog": 10, "lease": 30}
ZCSMGR, COROSYNC = "/etc/zcsmgr/zcsmgr.conf", "/etc/corosync/corosync.conf"
AUTHKEY, DRBD = "/etc/corosync/authkey", "/etc/drbd.d/optzimbra.res"
IN_FORCE, HOSTS = "/run/zcsmgr/in-force.conf", "/etc/hosts"
MOUNT_OPTION = ('"ext4";', '"ext4"; options = "nodiratime";')


def text(lab, node, path):
    return lab.exec(node, "cat", path).stdout


def edit(lab, node, path, old, new):
    before = text(lab, node, path)
    assert old in before
    lab.put(node, path, before.replace(old, new))


def run(lab, node, options):
    with ssh_to(lab, 3 - node):
        return type_on(lab, node, f"zcsmgr copy-config --apply {options}", check=False, timeout=300)


def apply(lab, node, code="DONE", options="--yes"):
    result = run(lab, node, f"--json {options}")
    assert result.stdout, result.stderr
    answer = json.loads(result.stdout)
    assert (answer["code"], result.returncode == 0) == (code, code == "DONE"), result.stderr + answer["text"]
    return answer


def running(lab):
    """What the programs of both nodes use, and the standby's files."""
    script = (f"cat {IN_FORCE}; corosync-cmapctl totem. quorum. nodelist.; drbdsetup show optzimbra; "
              "pidof corosync-qdevice")
    return ([lab.exec(node, "sh", "-ec", script).stdout for node in lab.nodes], lab.suite(1),
            lab.exec(2, "sha256sum", ZCSMGR, COROSYNC, AUTHKEY, DRBD).stdout)


def mount_options(lab):
    return lab.exec(lab.wait_holder(), "findmnt", "-no", "OPTIONS", "/opt/zimbra").stdout


@pytest.fixture(autouse=True)
def original_files(lab):
    for node in lab.nodes:
        lab.exec(node, "chmod", "600", ZCSMGR)
    files = {path: text(lab, 1, path) for path in (ZCSMGR, COROSYNC, DRBD, HOSTS)}
    yield
    lab.restore()
    lab.wait_settled()
    for path, content in files.items():
        lab.put(1, path, content)
    if any(text(lab, 2, path) != content for path, content in files.items()):
        apply(lab, 1)


@pytest.mark.parametrize("node", [1, 2])
def test_all_files_change_at_once_without_an_interruption(lab, mail, node):
    before, failures, alert = lab.suite(1), mail.failures(), f"/etc/zcsmgr/alert-{node}"
    lab.put(node, alert, "#!/bin/sh\n")
    lab.exec(node, "chmod", "755", alert)
    edit(lab, node, ZCSMGR, "watchdog =", f'alerts = ( {{ command = "{alert}"; }} );\nwatchdog =')
    edit(lab, node, ZCSMGR, "plug =", 'password = "n3w-s3cret"; plug =')
    edit(lab, node, ZCSMGR, "window = 600", "window = 700")
    edit(lab, node, COROSYNC, "token: 3000", "token: 4000")
    edit(lab, node, DRBD, "disk {", "disk {\n\t\tresync-rate 40000;")
    lab.exec(node, "corosync-keygen")

    result = run(lab, node, "--yes")

    assert result.returncode == 0, result.stdout + result.stderr
    assert "+ token: 4000" in result.stdout and "n3w-s3cret" not in result.stdout + result.stderr
    assert "services.zimbra.restart.window from 600 to 700" in result.stdout
    assert "fencing.braavos.options.password is added" in result.stdout
    assert result.stdout.index("Reload zcsmgr") < result.stdout.index("Reload Corosync")
    for one in lab.nodes:
        assert "n3w-s3cret" in text(lab, one, IN_FORCE) and lab.status(one)["fencing"]["token_ms"] == 4000
        assert "40000" in lab.exec(one, "drbdsetup", "show", "optzimbra").stdout
        lab.zcsmgr(one, "alert-test")
    applied = running(lab)
    assert [step["title"] for step in apply(lab, 3 - node)["steps"]] == ["Reload Corosync", "Check the pair"]
    mail.flows()
    assert (running(lab), lab.suite(1), mail.failures()) == (applied, before, failures)
    assert not lab.news(1, "NODE_LOST")

    lab.zcsmgr(1, "fence", "braavos", "--yes")
    lab.wait_back(2)  # It has booted with the new key, so astapor's Corosync uses that key too.


def test_an_edit_that_is_on_both_nodes_already_is_put_into_effect(lab):
    for node in lab.nodes:
        edit(lab, node, ZCSMGR, "watchdog =", "# only a comment\nwatchdog =")
        edit(lab, node, COROSYNC, OLD, NEW)
        edit(lab, node, DRBD, "disk {", "disk {\n\t\tresync-rate 40000;")
    lab.exec(1, "corosync-cfgtool", "-R")
    apply(lab, 2)
    for node in lab.nodes:
        assert connected_to(lab, node) == [NEW]
        assert "40000" in lab.exec(node, "drbdsetup", "show", "optzimbra").stdout


def test_a_second_link_is_removed_and_added(lab):
    def links():
        return [lab.exec(node, "corosync-cfgtool", "-n").stdout.count(" connected") for node in lab.nodes]

    both = text(lab, 1, COROSYNC)
    edit(lab, 1, COROSYNC, "ring1_addr", "# ring1_addr")
    apply(lab, 1)
    assert links() == [1, 1]
    lab.put(1, COROSYNC, both)
    apply(lab, 1)
    lab.until("both links are up", lambda: links() == [2, 2])
    assert not lab.news(1, "NODE_LOST") and not lab.news(1, "DISCONNECTED")


def test_a_new_vip_needs_its_line_in_the_hosts_file_of_the_standby(lab):
    localconfig = "/opt/zimbra/conf/localconfig.xml"
    lab.exec(1, "mkdir", "-p", "/opt/zimbra/conf")
    lab.put(1, localconfig, '<localconfig><key name="zimbra_server_hostname"><value>zcs-ha.got.com</value>'
                            "</key></localconfig>")
    lab.zcsmgr(1, "check", check=False)  # so that the standby knows Zimbra's host name
    lab.exec(1, "rm", localconfig)
    for path in (ZCSMGR, HOSTS):
        edit(lab, 1, path, "172.17.18.190", "172.17.18.189")
    obstacle, = apply(lab, 1, "OBSTACLES")["obstacles"]
    assert obstacle["node"] == "braavos" and "does not resolve to the VIP" in obstacle["text"]


def test_a_restart_needs_a_confirmation(lab):
    before = running(lab)
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    assert apply(lab, 1, options="--dry-run")["interrupts"] == ["zimbra"]
    apply(lab, 1, "NOT_CONFIRMED", options="")
    assert running(lab) == before
    apply(lab, 1)
    assert "nodiratime" in mount_options(lab) and len(lab.news(1, "ACQUIRED")) == 1


def test_a_service_that_the_operator_has_stopped_stays_stopped(lab):
    lab.zcsmgr(1, "stop", "zimbra")
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    assert apply(lab, 1)["interrupts"] == [] and lab.service(1)["stopped"]
    lab.zcsmgr(1, "start", "zimbra")
    assert "nodiratime" in mount_options(lab)


def test_a_service_that_does_not_start_gets_its_previous_configuration_back(lab):
    before = text(lab, 1, ZCSMGR)
    edit(lab, 1, ZCSMGR, '"ext4";', '"ext4"; options = "sb=77";')  # Only the mount finds that wrong.
    apply(lab, 1, "CHANGE_UNDONE")
    assert lab.service(1)["phase"] == "active" and "sb=77" in text(lab, 1, f"{ZCSMGR}.rejected")
    assert {text(lab, node, path) for node in lab.nodes for path in (ZCSMGR, IN_FORCE)} == {before}
    wait_ready(lab, OLD)


BAD_EDITS = [
    (ZCSMGR, "watchdog =", "watchdgo =", "watchdgo"),
    (ZCSMGR, '"braavos"', '"bravos"', "names the node bravos"),
    (ZCSMGR, '"eth0"', '"eth7"', "'eth7' does not exist"),
    (ZCSMGR, '"ext4";', '"ext4"; options = "noexec";', "noexec"),
    (ZCSMGR, "172.17.18.190", "172.17.18.192", "already has the new VIP"),
    (ZCSMGR, 'plug = "braavos"', 'plug = "nobody"', "fencing braavos"),
    (ZCSMGR, "/dev/watchdog", "/dev/watchdog7", "/dev/watchdog7"),
    (ZCSMGR, "watchdog =", 'alerts = ( { command = "/etc/none"; } );\nwatchdog =', "command not found"),
    (COROSYNC, "token: 3000", "token: soon", "Corosync on astapor refuses"),
    (COROSYNC, "cluster_name: zcs", "cluster_name: mail", "totem.cluster_name from zcs to mail"),
    (COROSYNC, "10.77.2.2", "10.77.2.22", "ring1_addr from 10.77.2.2 to 10.77.2.22"),
    (COROSYNC, "\tdevice {", "\ttwo_node: 1\n\tdevice {", "two_node cannot be combined"),
    (COROSYNC, "\tdevice {", "\texpected_votes: 1\n\tdevice {", "quorum.expected_votes"),
    (COROSYNC, "ffsplit", "test", "only to ffsplit"),
    (COROSYNC, OLD, "10.77.1.2", "third machine"),
    (COROSYNC, OLD, f"{OLD}\nport: 5404", "no quorum server answers"),
    (DRBD, "net {", "net {{", "drbdadm"),
    (DRBD, "resource-and-stonith", "dont-care", "dont-care"),
    (DRBD, ":7788", ":7799", "a running pair cannot change"),
    (DRBD, "on braavos {\n\t\tdisk ", "on braavos {\n\t\tdisk /other", "a running pair cannot change"),
]


def test_an_invalid_or_unsafe_edit_changes_nothing(lab):
    before = running(lab)
    for path, old, new, reason in BAD_EDITS:
        good = text(lab, 1, path)
        edit(lab, 1, path, old, new)
        result = run(lab, 1, "--yes")
        lab.put(1, path, good)
        printed = " ".join((result.stdout + result.stderr).split())
        assert result.returncode == 1 and reason in printed, (new, printed)
        assert running(lab) == before, new


def test_the_command_on_the_wrong_node_keeps_the_edit(lab):
    edit(lab, 2, ZCSMGR, "window = 600", "window = 700")
    lab.exec(1, "touch", "-d", "yesterday", ZCSMGR)
    assert "Repeat the command on braavos" in apply(lab, 1, "OBSTACLES")["obstacles"][0]["text"]
    assert "window = 700" in text(lab, 2, ZCSMGR)
    lab.exec(1, "touch", ZCSMGR)
    apply(lab, 1)
    assert "window = 600" in text(lab, 2, ZCSMGR)


def test_wrong_files_on_the_peer_are_repaired(lab):
    before = running(lab)
    for damage in [("{", "{{"), ("7788", "7799")]:
        for path in (ZCSMGR, COROSYNC, DRBD):
            lab.put(2, path, text(lab, 2, path).replace(*damage))
            lab.exec(1, "touch", path)
        apply(lab, 1)
        assert running(lab) == before


def test_nothing_changes_in_maintenance_or_without_the_peer(lab):
    before = text(lab, 1, IN_FORCE)
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    lab.zcsmgr(1, "maintenance", "on", "zimbra")
    assert "zcsmgr maintenance off zimbra" in apply(lab, 1, "OBSTACLES")["obstacles"][0]["text"]
    lab.zcsmgr(1, "maintenance", "off", "zimbra")
    stop_daemon(lab, 2)
    lab.until("astapor misses its peer", lambda: not lab.status(1)["nodes"][1]["heard"])
    assert "must run on braavos" in apply(lab, 1, "OBSTACLES")["text"]
    assert text(lab, 1, IN_FORCE) == before


# Runs the setup program, and kills it before it runs a command that ends in the given words.
KILLED = """import os, sys
sys.path.insert(0, os.path.join(os.path.dirname(sys.argv[1]), "setup"))
import main
from base.host import Host
attempt = Host.attempt
def attempt_or_die(host, *argv, **options):
    if " ".join(argv).endswith(sys.argv[2]):
        os.kill(os.getpid(), 9)
    return attempt(host, *argv, **options)
Host.attempt = attempt_or_die
main.main(sys.argv[1], "copy-config", ["--apply", "--yes"])
"""


def test_a_killed_command_is_continued_on_either_node(lab):
    write(lab.path("killed.py"), KILLED)
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    edit(lab, 1, COROSYNC, OLD, NEW)
    for node, words in [(1, "/var/lib"), (1, "corosync-cfgtool -R"), (2, "restart corosync-qdevice"),
                        (1, "corosync-quorumtool"), (2, "--json reload"), (1, "start zimbra")]:
        with ssh_to(lab, 3 - node):
            result = type_on(lab, node, f"python3 -B {lab.path('killed.py')} $(which zcsmgr) '{words}' || "
                             "echo exit $?", timeout=300)
        assert result.stdout.endswith("exit 137\n"), (words, result.stdout + result.stderr)
        assert {address for one in lab.nodes for address in connected_to(lab, one)} != {OLD, NEW}
    assert lab.service(1)["stopped"]
    apply(lab, 2)
    assert "nodiratime" in mount_options(lab)
    wait_ready(lab, NEW)

# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply`: an edit on one node, then one command."""

import json

import pytest

from support.lab import obstacles, shipped
from support.lab.applying import (AUTHKEY, COROSYNC, DRBD, HOSTS, IN_FORCE, MOUNT_OPTION, ZCSMGR, apply, edit,
                                  keeping_files, run, text)
from support.lab.daemons import stop_daemon
from support.lab.quorum_hosts import NEW, OLD, connected_to, kind  # noqa: F401

LAB = {"mode": "fencing", "token": 3000, "qdevice": shipped.QDEVICE, "watchdog": 10, "lease": 30}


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
    with keeping_files(lab):
        yield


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
    assert [step["title"] for step in apply(lab, 3 - node)["steps"]] == [
        "Reload Corosync", "Observe the effect", "Check the pair"]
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


def test_a_shorter_token_also_shortens_the_timeouts_of_the_links(lab):
    def link_timeouts_ms():
        return {line.split()[-1] for node in lab.nodes for line in lab.exec(
            node, "corosync-cmapctl", "runtime.config.totem.").stdout.splitlines() if "ping_timeout" in line}

    edit(lab, 1, COROSYNC, "token: 3000", "token: 8000")
    apply(lab, 1)
    for node in lab.nodes:
        edit(lab, node, COROSYNC, "token: 8000", "token: 2000")
    lab.exec(1, "corosync-cfgtool", "-R")  # by hand, and only once
    assert link_timeouts_ms() == {"4000"} and "a longer token" in lab.zcsmgr(1, "check", check=False).stdout
    apply(lab, 1)
    assert link_timeouts_ms() == {"1000"}
    edit(lab, 1, COROSYNC, "token: 2000", "token: 3000")
    apply(lab, 1)
    assert link_timeouts_ms() == {"1500"}


def test_a_timeout_is_refused_if_the_last_start_took_longer(lab):
    lab.exec(1, "touch", "/run/lab/zmcontrol-start-slow")
    lab.zcsmgr(1, "restart", "zimbra")
    edit(lab, 2, ZCSMGR, "start_timeout = 15; stop_timeout = 15", "start_timeout = 1.5; stop_timeout = 15")
    obstacle, = apply(lab, 2, "OBSTACLES")["obstacles"]
    assert "zimbra/zimbra: start_timeout is shorter than the" in obstacle["text"]
    lab.put(2, ZCSMGR, text(lab, 1, ZCSMGR))


def test_the_plan_shows_what_the_change_weakens(lab):
    for path, old, new, warning in [
            (ZCSMGR, "172.17.18.190/24", "172.17.19.190/24", "new warning: zimbra/address"),
            (ZCSMGR, "watchdog =", "# watchdog =", "power loss"),
            (COROSYNC, "token: 3000", "token: 30000", "before Corosync's token of 30000 ms has expired"),
            (COROSYNC, "ring1_addr", "# ring1_addr", "only one link"),
            (COROSYNC, "mode: sync", "mode: off", "does not follow the service")]:
        good = text(lab, 1, path)
        edit(lab, 1, path, old, new)
        notes = json.loads(run(lab, 1, "--json --dry-run").stdout)["notes"]
        lab.put(1, path, good)
        assert any(warning in note for note in notes), (new, notes)
    assert apply(lab, 1, options="--dry-run")["notes"] == []


def test_a_fault_in_an_unedited_file_does_not_block_a_new_password(lab):
    faults = [(COROSYNC, "cluster_name: zcs", "cluster_name: mail"), (DRBD, ":7788", ":7799")]
    for node in lab.nodes:
        for fault in faults:
            edit(lab, node, *fault)
    edit(lab, 1, ZCSMGR, "plug =", 'password = "n3w-s3cret"; plug =')
    try:
        notes = apply(lab, 1)["notes"]
    finally:
        for node in lab.nodes:
            for path, old, new in faults:
                edit(lab, node, path, new, old)
    assert len([note for note in notes if note.startswith("left as it is")]) == 2
    assert "n3w-s3cret" in text(lab, 2, IN_FORCE)


def test_check_warns_of_heuristics_that_fail_on_the_active_node(lab):
    for node in lab.nodes:
        edit(lab, node, COROSYNC, "/opt/zimbra", "/opt/zimbra # the mail")
    lab.exec(1, "corosync-cfgtool", "-R")
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
    assert [one["node"] for one in findings if "heuristics fail" in one["text"]] == ["astapor"]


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


@pytest.mark.parametrize("obstacle, reason", [
    (lambda lab: obstacles.duplicate_vip(lab.client, "172.17.18.190"), "address: "),
    (lambda lab: obstacles.overlay(obstacles.on_node(lab, 1), "/opt/zimbra"), "overlay")],
    ids=["VIP", "overlay"])
def test_an_old_obstacle_to_a_restart_refuses_only_an_edit_that_needs_one(lab, obstacle, reason):
    before = running(lab)
    with obstacle(lab):
        edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
        refused = apply(lab, 1, "OBSTACLES")["obstacles"][0]["text"]
        assert "zimbra cannot be restarted" in refused and reason in refused and running(lab) == before
        edit(lab, 1, ZCSMGR, *reversed(MOUNT_OPTION))
        edit(lab, 1, ZCSMGR, "window = 600", "window = 700")
        apply(lab, 1, options="--dry-run")


def test_a_service_that_the_operator_has_stopped_stays_stopped(lab):
    lab.zcsmgr(1, "stop", "zimbra")
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    assert apply(lab, 1)["interrupts"] == [] and lab.service(1)["stopped"]
    lab.zcsmgr(1, "start", "zimbra")
    assert "nodiratime" in mount_options(lab)


BAD_EDITS = [
    (ZCSMGR, "watchdog =", "watchdgo =", "watchdgo"),
    (ZCSMGR, '"braavos"', '"bravos"', "names the node bravos"),
    (ZCSMGR, '"eth0"', '"eth7"', "'eth7' does not exist"),
    (ZCSMGR, '"ext4";', '"ext4"; options = "noexec";', "noexec"),
    (ZCSMGR, "172.17.18.190", "172.17.18.192", "already has the new VIP"),
    (ZCSMGR, 'plug = "braavos"', 'plug = "nobody"', "fencing braavos"),
    (ZCSMGR, 'plug = "astapor"', 'plug = "braavos"', "fencing braavos"),
    (ZCSMGR, "/dev/watchdog", "/dev/watchdog7", "/dev/watchdog7"),
    (ZCSMGR, "watchdog =", 'alerts = ( { command = "/etc/none"; } );\nwatchdog =', "command not found"),
    (ZCSMGR, '[ "smtp" ]', '[ "smtp", "imap" ]', "would count as failed, and be restarted"),
    (COROSYNC, "crypto_cipher", "crypto_ciper", "line 6: Corosync would ignore the unknown key "
     "totem.crypto_ciper. Did you mean totem.crypto_cipher?"),
    (COROSYNC, "aes256", "none", "cannot change encryption to off"),
    (COROSYNC, "tls: off", "tls: off # for now", "comment as part of quorum.device.net.tls"),
    (COROSYNC, "mode: sync", "mode: snyc", "must be one of on, off, sync"),
    (COROSYNC, "/opt/zimbra", "/opt/zimbra2", "heuristics fail on the active node"),
    (COROSYNC, "token: 3000", "token: 3000\nlink_mode: active", "cannot change totem.link_mode"),
    (COROSYNC, "token: 3000", "token: soon", "Corosync on astapor refuses"),
    (COROSYNC, "cluster_name: zcs", "cluster_name: mail", "totem.cluster_name from zcs to mail"),
    (COROSYNC, "10.77.2.2", "10.77.2.22", "ring1_addr from 10.77.2.2 to 10.77.2.22"),
    (COROSYNC, "\tdevice {", "\ttwo_node: 1\n\tdevice {", "two_node cannot be combined"),
    (COROSYNC, "\tdevice {", "\texpected_votes: 1\n\tdevice {", "quorum.expected_votes"),
    (COROSYNC, "ffsplit", "test", "only to ffsplit"),
    (COROSYNC, OLD, "10.77.1.2", "for all nodes, and no node"),
    (COROSYNC, OLD, f"{OLD}\nport: 5404", "no corosync-qnetd answers"),
    (DRBD, "net {", "net {{", "drbdadm"),
    (DRBD, "resource-and-stonith", "dont-care", "dont-care"),
    (DRBD, "on braavos", "on bravos", "braavos: `drbdadm"),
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


def test_no_drbd_file_is_copied_to_another_major_version(lab):
    before, version = running(lab), "/sys/module/drbd/version"
    edit(lab, 1, DRBD, "disk {", "disk {\n\t\tresync-rate 40000;")
    lab.exec(2, "sh", "-ec", f"echo 9.2.16 >/run/version; mount --bind /run/version {version}")
    try:
        assert "8 on this node and 9 on braavos" in apply(lab, 1, "OTHER_DRBD")["text"]
    finally:
        lab.exec(2, "umount", version)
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

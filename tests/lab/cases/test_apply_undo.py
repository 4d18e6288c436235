# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply` undoes an edit that shows its harm only in effect, but never the work of
another administrator."""

import json

import pytest

from support.lab import shipped
from support.lab.applying import (AUTHKEY, BAD_MOUNT_OPTION, COROSYNC, DRBD, IN_FORCE, MOUNT_OPTION, ZCSMGR,
                                  Interrupter, apply, edit, files, keeping_files, text, wait_healthy)
from support.lab.by_hand import ssh_to, type_on
from support.lab.cluster import write

LAB = {**shipped.RECOMMENDED, "token": 3000}
WINDOW, RATE = ("window = 600", "window = 700"), ("disk {", "disk {\n\t\tresync-rate 40000;")
TOKEN = ("token: 3000", "token: 3500")


@pytest.fixture(autouse=True)
def original_files(lab):
    with keeping_files(lab):
        yield


def kill(lab, node):
    return lambda pid: lab.exec(node, "kill", "-KILL", pid)


def test_a_failed_start_undoes_all_files_and_costs_one_more_start(lab, mail):
    before, key = files(lab), lab.exec(2, "sha256sum", AUTHKEY).stdout
    for path, change in [(ZCSMGR, BAD_MOUNT_OPTION), (DRBD, RATE), (COROSYNC, ("tls: off", "tls: no"))]:
        edit(lab, 2, path, *change)
    edited = text(lab, 2, ZCSMGR)
    lab.exec(2, "corosync-keygen")

    answer = apply(lab, 2, "CHANGE_UNDONE")

    assert f"{ZCSMGR}.rejected, at line 7" in answer["text"] and "filesystem" in answer["text"]
    assert text(lab, 2, f"{ZCSMGR}.rejected") == edited and "40000" in text(lab, 2, f"{DRBD}.rejected")
    assert files(lab) == before and lab.exec(1, "sha256sum", AUTHKEY).stdout == key
    wait_healthy(lab)
    mail.flows()
    assert [lab.service(node)["failures"] for node in lab.nodes] == [0, 0]
    for code in ("STOPPING", "STARTING"):
        assert [one["resource"] for node in lab.nodes for one in lab.news(node, code)].count("zimbra") == 1


def test_a_resource_that_fails_after_it_was_added_to_the_running_service_is_removed_again(lab):
    before = files(lab)
    for node in lab.nodes:
        lab.exec(node, "mkdir", "-p", "/run/more", "/run/source")
    edit(lab, 1, ZCSMGR, "monitor_interval = 30; }", 'monitor_interval = 30; },\n{ type = "filesystem"; '
         'name = "more"; device = "/run/source"; directory = "/run/more"; fstype = "none"; '
         'options = "bind"; }')
    _, answer = Interrupter(lab, "reload").run(1, lambda _: lab.exec(1, "rmdir", "/run/source"))
    assert (answer["code"], answer["interrupts"]) == ("CHANGE_UNDONE", []) and "more" in answer["text"]
    assert files(lab) == before
    wait_healthy(lab)


def test_a_renamed_service_that_does_not_start_gets_its_old_name_back(lab):
    before = files(lab)
    edit(lab, 1, ZCSMGR, 'name = "zimbra"', 'name = "mail"')
    edit(lab, 1, ZCSMGR, *BAD_MOUNT_OPTION)
    assert any("zimbra is removed" in note for note in apply(lab, 1, "CHANGE_UNDONE")["notes"])
    assert files(lab) == before
    wait_healthy(lab)


def test_an_error_of_the_final_check_is_undone_only_if_the_edit_has_caused_it(lab):
    before, alert = files(lab), "/etc/zcsmgr/alert"
    lab.exec(1, "sh", "-ec", f"echo '#!/bin/sh' >{alert}; chmod 755 {alert}")
    with_alert = ("watchdog =", f'alerts = ( {{ command = "{alert}"; }} );\nwatchdog =')
    edit(lab, 1, ZCSMGR, *with_alert)
    _, answer = Interrupter(lab, "reload").run(1, lambda _: lab.exec(2, "rm", alert))
    assert answer["code"] == "CHANGE_UNDONE" and f"{alert} on braavos" in answer["text"]
    assert files(lab) == before

    edit(lab, 1, ZCSMGR, *with_alert)
    apply(lab, 1)
    edit(lab, 1, ZCSMGR, *WINDOW)
    _, answer = Interrupter(lab, "reload").run(1, lambda _: lab.exec(2, "rm", alert))
    assert answer["code"] == "CHECK_FAILED" and WINDOW[1] in files(lab)[ZCSMGR]


@pytest.mark.parametrize("nodes", [[1], [2, 1]], ids=["edited on one node", "edited on both"])
def test_the_third_vote_comes_back_if_the_client_cannot_use_the_edit(lab, mail, nodes):
    before, failures = files(lab), mail.failures()
    for node in nodes:
        edit(lab, node, COROSYNC, "tls: off", "tls: required")  # There are no certificates.
    answer = apply(lab, 1, "CHANGE_UNDONE")
    assert "corosync-qdevice" in answer["text"] and f"{COROSYNC}.rejected, at line" in answer["text"]
    assert files(lab) == before
    wait_healthy(lab)
    assert mail.failures() == failures


@pytest.mark.parametrize("path, theirs, ours, named", [
    (ZCSMGR, WINDOW, ("stall_grace = 30", "stall_grace = 29"), "services.zimbra.restart.window"),
    (COROSYNC, TOKEN, ("timestamp: hires", "timestamp: on"), "totem.token"),
    (DRBD, RATE, ("connect-int 2", "connect-int 3"), "resync-rate")], ids=["zcsmgr", "corosync", "drbd"])
def test_an_earlier_edit_of_the_same_file_on_the_peer_is_not_overwritten(lab, path, theirs, ours, named):
    edit(lab, 2, path, *theirs)
    lab.exec(2, "touch", "-d", "yesterday", path)
    edit(lab, 1, path, *ours)
    obstacle, = apply(lab, 1, "OBSTACLES")["obstacles"]
    assert named in obstacle["text"] and theirs[1] in text(lab, 2, path)
    edit(lab, 1, path, *theirs)  # as advised
    apply(lab, 1)
    assert all(change[1] in files(lab)[path] for change in (theirs, ours))


def test_edits_of_different_files_on_both_nodes_have_a_way_out(lab):
    edit(lab, 1, ZCSMGR, *WINDOW)
    edit(lab, 2, COROSYNC, *TOKEN)
    assert "make that one on astapor too" in apply(lab, 1, "OBSTACLES")["obstacles"][0]["text"]
    edit(lab, 1, COROSYNC, *TOKEN)
    apply(lab, 1)
    assert WINDOW[1] in text(lab, 2, IN_FORCE) and lab.status(2)["fencing"]["token_ms"] == 3500


def test_the_command_on_the_wrong_node_keeps_the_edit_until_it_is_discarded(lab):
    before = files(lab)
    edit(lab, 2, ZCSMGR, *WINDOW)
    for path in (COROSYNC, DRBD):
        edit(lab, 2, path, "{", "{{")
    obstacles = [one for one in apply(lab, 1, "OBSTACLES")["obstacles"] if one["check"] == "newer"]
    assert ["Repeat the command on braavos" in one["text"] for one in obstacles] == [True] * 3
    assert WINDOW[1] in text(lab, 2, ZCSMGR)
    with ssh_to(lab, 2):
        type_on(lab, 1, "zcsmgr copy-config --yes")
    apply(lab, 1)
    assert files(lab) == before


def test_a_stop_while_the_plan_is_being_read_stays_in_force(lab):
    before = text(lab, 1, IN_FORCE)
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    write(lab.path("answer.py"), "import os, pexpect\n"
          "command = pexpect.spawn('zcsmgr copy-config --apply', timeout=200, encoding='utf-8')\n"
          "command.expect('y/N')\n"
          "os.system('zcsmgr copy-config --apply --yes 2>&1; zcsmgr stop zimbra')\n"
          "command.sendline('y')\n"
          "print(command.read())\n")
    with ssh_to(lab, 2):
        printed = type_on(lab, 1, f"/usr/bin/python3 {lab.path('answer.py')}", timeout=300).stdout
    assert "is working on astapor" in printed and "has stopped, started or moved a service" in printed
    assert lab.service(1)["stopped"] and text(lab, 1, IN_FORCE) == before


@pytest.mark.parametrize("commands", [["stop"], ["start", "stop"]], ids="-".join)
def test_a_stop_after_an_interruption_stays_in_force(lab, commands):
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    Interrupter(lab, "reload").run(1, kill(lab, 1))
    for command in commands:
        lab.zcsmgr(2, command, "zimbra")
    assert apply(lab, 1)["interrupts"] == []
    assert lab.service(1)["stopped"] and MOUNT_OPTION[1] in files(lab)[ZCSMGR]


def test_a_stop_during_the_run_stays_in_force(lab):
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    _, answer = Interrupter(lab, "reload").run(1, lambda _: lab.zcsmgr(2, "stop", "zimbra"))
    assert answer["code"] == "DONE" and lab.service(1)["stopped"]


def test_an_edit_on_the_peer_during_a_run_that_goes_back_is_kept(lab):
    edit(lab, 1, ZCSMGR, *BAD_MOUNT_OPTION)
    _, answer = Interrupter(lab, "start").run(1, lambda _: edit(lab, 2, ZCSMGR, *WINDOW))
    assert answer["code"] == "CHANGE_UNDONE" and WINDOW[1] in text(lab, 2, f"{ZCSMGR}.rejected")


def test_a_service_that_an_interrupted_run_of_0_5_has_stopped_is_started(lab):
    lab.zcsmgr(1, "stop", "zimbra")
    record = "/var/lib/zcsmgr/apply-stopped.json"
    for node in lab.nodes:
        lab.put(node, record, json.dumps({"format": 1, "answers": {}, "marks": ["zimbra"], "undo": []}))
    apply(lab, 2)
    assert lab.service(1)["phase"] == "active" and lab.exec(1, "test", "-e", record, check=False).returncode

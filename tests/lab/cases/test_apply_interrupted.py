# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply` is interrupted before each of its steps, and repeated on alternating nodes."""

import itertools

import pytest

from support.lab import shipped
from support.lab.applying import (BAD_MOUNT_OPTION, COROSYNC, DRBD, MOUNT_OPTION, ZCSMGR, Interrupter, apply,
                                  edit, files, is_unfinished, keeping_files, text, wait_healthy)
from support.lab.quorum_hosts import NEW, OLD, connected_to, kind, wait_ready  # noqa: F401

LAB = {**shipped.RECOMMENDED, "token": 3000}
RECORD = "change.json"


@pytest.fixture(autouse=True)
def original_files(lab):
    with keeping_files(lab):
        yield


def edit_all_files(lab, mount_option):
    """Returns the files before and after."""
    before = files(lab)
    edit(lab, 1, ZCSMGR, *mount_option)
    edit(lab, 1, COROSYNC, OLD, NEW)
    edit(lab, 1, DRBD, "disk {", "disk {\n\t\tresync-rate 40000;")
    return before, {path: text(lab, 1, path) for path in before}


def press_ctrl_c(lab, node, pid):
    lab.exec(node, "kill", "-INT", pid)


def kill_the_command(lab, node, pid):
    lab.exec(node, "kill", "-KILL", pid)


def lose_ssh(lab, node, _):
    lab.exec(3 - node, "sh", "-c", "kill -KILL $(cut -d ' ' -f 1 /run/zcsmgr-setup.lock)")


def cut_own_power(lab, node, _):
    lab.crash(node)


def cut_peer_power(lab, node, _):
    lab.crash(3 - node)


def interrupt_each_step(lab, faults, steps=""):
    """Returns the last answer, and the steps."""
    interrupter, node = Interrupter(lab, steps), 1
    for fault in itertools.cycle(faults):
        has_paused, answer = interrupter.run(node, lambda pid: fault(lab, node, pid))
        if not has_paused:
            return answer, interrupter.passed
        lab.restore()
        lab.wait_settled(120)
        lab.wait_sync()
        if fault not in (cut_own_power, cut_peer_power):  # A node that boots loads its edited file.
            assert {address for one in lab.nodes for address in connected_to(lab, one)} != {OLD, NEW}
        unfinished = [one for one in lab.nodes if is_unfinished(lab, one)]
        if RECORD not in interrupter.passed[-1]:
            assert unfinished == [1, 2], interrupter.passed
        elif "remove" in interrupter.passed[-1] and not unfinished:  # The fault came too late to matter.
            return answer, interrupter.passed
        if unfinished:
            node = 3 - node


@pytest.mark.parametrize("is_harmful", [False, True], ids=["finished", "undone"])
def test_ctrl_c_a_kill_or_a_lost_ssh_connection_at_each_step(lab, is_harmful):
    before, edited = edit_all_files(lab, BAD_MOUNT_OPTION if is_harmful else MOUNT_OPTION)
    answer, steps = interrupt_each_step(lab, [press_ctrl_c, kill_the_command, lose_ssh],
                                        "back" if is_harmful else "")
    assert len(steps) >= 12, steps
    assert answer["code"] == ("CHANGE_UNDONE" if is_harmful else "DONE"), answer["text"]
    assert files(lab) == (before if is_harmful else edited)
    wait_ready(lab, OLD if is_harmful else NEW)
    wait_healthy(lab)


@pytest.mark.parametrize("faults", [[cut_own_power, cut_peer_power], [cut_peer_power, cut_own_power]],
                         ids=["own node first", "peer first"])
def test_a_power_cut_at_each_step(lab, mail, faults):
    _, edited = edit_all_files(lab, MOUNT_OPTION)
    answer, steps = interrupt_each_step(lab, faults, f"^(?!.*{RECORD})")
    assert len(steps) >= 6, steps
    assert answer["code"] == "DONE", answer["text"]
    assert files(lab) == edited
    assert "nodiratime" in lab.exec(lab.wait_holder(), "findmnt", "-no", "OPTIONS", "/opt/zimbra").stdout
    wait_ready(lab, NEW)
    wait_healthy(lab)


def test_a_power_cut_between_the_copy_of_a_new_key_and_the_reload(lab):
    lab.exec(1, "corosync-keygen")
    Interrupter(lab, "-R").run(1, lambda pid: (lab.crash(2), kill_the_command(lab, 1, pid)))
    lab.wait_powered_on(2)  # after it was fenced
    lab.until("braavos runs alone", lambda: (lab.status(2) or {}).get("connected"), 60)
    assert is_unfinished(lab, 1) and not lab.status(1)["nodes"][1]["heard"]
    apply(lab, 1)
    lab.wait_sync()
    files(lab)
    wait_healthy(lab)


def test_restoring_the_file_by_hand_undoes_an_interrupted_change(lab):
    before = files(lab)
    edit(lab, 1, ZCSMGR, *MOUNT_OPTION)
    Interrupter(lab, "start").run(1, lambda pid: kill_the_command(lab, 1, pid))
    lab.put(1, ZCSMGR, before[ZCSMGR])
    apply(lab, 2)
    assert files(lab) == before
    wait_healthy(lab)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Whatever interrupts `zcsmgr recover-split-brain`, no mail is lost, and the same command finishes.

After an accepted loss the service runs, and the tree is saved on its replica. After a rollback it does not
run, and the tree is staged on the system disk."""

import pytest

from support.zimbra.parting import ANN
from support.zimbra.saved_mail import DELIVERING, MOVING, SAVING, pairs, recovery  # noqa: F401

FAULTS = ("ctrl_c", "lost_ssh", "discarded_loses_power", "kept_loses_power")


@pytest.mark.parametrize("fault", FAULTS)
def test_each_step_is_interrupted_while_the_service_runs(recovery, fault):
    case = recovery("accepted_loss", "cut")
    node = case.kept if fault == "ctrl_c" else case.discarded
    case.interrupt(fault, node, SAVING + DELIVERING)
    case.finish(node)
    case.check_outcome()


@pytest.mark.parametrize("fault", FAULTS)
def test_each_step_is_interrupted_with_a_staged_tree(recovery, fault):
    case = recovery("both_rolled_back", "cut")
    node = case.kept if fault == "kept_loses_power" else case.discarded
    case.interrupt(fault, node, SAVING + MOVING + DELIVERING)
    case.finish(node)
    case.check_outcome()


def fill(case, directory):
    """Leaves room for the service, but not for a tree."""
    case.lab.shell(case.kept, f"fallocate --length $(($(df --output=avail {directory} | tail -1) - 4096))K "
                              f"{directory}/filler")


def refusal(case):
    answer = case.ask(case.discarded, *case.command, "--yes", code=1)
    assert answer["code"] == "CANNOT_SAVE", answer
    assert case.is_undecided() and not case.trees(case.kept)
    return answer["text"]


def test_a_full_replica_is_refused_until_there_is_room_and_mail_flows_during_the_saving(recovery):
    case = recovery("accepted_loss", "stop")
    fill(case, "/opt/zimbra")
    assert "Free some space" in refusal(case)
    case.lab.shell(case.kept, "rm /opt/zimbra/filler")

    with case.held_at("copying", case.discarded):
        fill(case, "/opt/zimbra")
    assert case.process.returncode == 1
    assert case.is_undecided() and not case.trees(case.kept)
    case.lab.shell(case.kept, "rm /opt/zimbra/filler")

    with case.held_at("copying", case.discarded):
        case.parting.store("meanwhile", ANN)
    assert case.process.returncode == 0
    case.check_outcome()


def test_a_full_system_disk_is_refused_and_another_directory_takes_the_tree(recovery):
    case = recovery("both_rolled_back", "cut")
    fill(case, "/var/lib/zcsmgr")
    assert "--save-to" in refusal(case)
    assert case.finish(case.discarded, "--save-to", "/srv")["saved"].startswith("/srv/")
    case.lab.shell(case.kept, "rm /var/lib/zcsmgr/filler")
    case.check_outcome()

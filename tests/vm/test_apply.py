# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply` with the real DRBD module: options that the kernel corrects or refuses, and
every generated mistake in the shipped resource file."""

import json

import pytest

from support.lab import mistakes
from support.lab.applying import DRBD, IN_FORCE, ZCSMGR, edit, text
from support.lab.stage import audited
from support.vm.machines import SSH_LOGIN, Machines

# A reboot of an emulated machine takes minutes. The other accepted mistakes only restart the standby's DRBD.
REBOOTED = ("ping-int-wrong", "c-max-rate-wrong1")


@pytest.fixture(scope="module")
def kind():
    """Machines of its own, because the tests change their files."""
    return Machines


def run(lab):
    return lab.exec(1, "zcsmgr", "copy-config", "--apply", "--yes", "--json", check=False, timeout=900)


def apply(lab, code="DONE"):
    answer = json.loads(run(lab).stdout)
    assert answer["code"] == code, answer
    return answer


def wait_healthy(lab):
    def is_healthy():
        service = lab.service(1)
        return service and service["users"]["state"] == "served" and service["failover"]["ready"]
    lab.until("the service is ready for failover", is_healthy, 120, 1)


def in_force(lab):
    return [lab.exec(node, "drbdsetup", "show").stdout for node in lab.nodes]


@pytest.fixture(name="judge", scope="module", autouse=True)
def _judge(built, request):
    for node in built.nodes:
        built.wait_up(node)
        built.exec(node, "sh", "-ec", f"{SSH_LOGIN}; systemctl enable ssh; sync", timeout=180)
    built.wait_holder(seconds=300)
    built.wait_sync()
    judge = mistakes.Judge(built, DRBD, lambda: run(built), wait_healthy)
    yield judge
    judge.report(request)


def test_an_option_that_the_kernel_refuses_is_undone(built):
    before, original = in_force(built), text(built, 1, DRBD)
    edit(built, 1, DRBD, "c-max-rate 200M", "c-max-rate 90M")
    edit(built, 1, DRBD, "verify-alg sha256", "shared-secret s3cret; verify-alg sha265")
    answer = apply(built, "CHANGE_UNDONE")
    assert "drbdadm adjust" in answer["text"] and "s3cret" not in json.dumps(answer)
    assert in_force(built) == before and {text(built, node, DRBD) for node in built.nodes} == {original}


def test_an_option_that_the_kernel_corrects_is_named_and_blocks_nothing(built, judge):
    edit(built, 1, DRBD, "al-extents 6433;", "al-extents 65534;")
    notes = apply(built)["notes"]
    assert len(notes) == 2 and all("has corrected al-extents 65534;" in note for note in notes), notes

    edit(built, 1, ZCSMGR, "window = 600", "window = 700")
    apply(built)
    assert "window = 700" in text(built, 2, IN_FORCE)

    edit(built, 1, DRBD, "c-max-rate 200M", "c-max-rate 90M")
    apply(built)
    assert all("92160k" in shown for shown in in_force(built))

    edit(built, 2, DRBD, "c-min-rate 20M", "c-min-rate 30M")
    built.exec(1, "touch", DRBD)
    assert "c-min-rate 30M" in apply(built, "OBSTACLES")["obstacles"][0]["text"]
    edit(built, 2, DRBD, "c-min-rate 30M", "c-min-rate 20M")
    judge.restore()  # which removes the corrected option


def survives_a_restart_of_drbd(lab):
    standby = 3 - lab.wait_holder()
    lab.exec(standby, "sh", "-ec", "systemctl stop zcsmgr; drbdadm down optzimbra; systemctl start zcsmgr",
             timeout=300)
    lab.wait_back(standby, 120)
    lab.wait_sync()


def generated():
    """DRBD's parser skips comments, so those of all lines are one mistake."""
    original = Machines().drbd_res()
    found = [one for one in mistakes.generate(original) if not one.name.endswith("-comment")]
    return [mistakes.Mistake("all-comment", original.replace("\n", " # changed today\n")), *found]


@pytest.mark.parametrize("mistake", generated(), ids=lambda mistake: mistake.name)
def test_a_mistake_is_refused_undone_or_harmless(built, judge, mistake):
    is_rebooted = mistake.name.endswith(REBOOTED)
    with audited(built):
        judge.play(mistake, mistakes.survives_a_reboot_and_a_failover if is_rebooted
                   else survives_a_restart_of_drbd)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Both sides were written to while they did not see each other; the operator says which gives way."""

import json

import pytest

from support.drivers.netfs_util import command
from support.lab.alarms import Watch
from support.lab.cluster import BUILD
from support.lab.split_brain import LOST, part, storages
from support.lab.stage import audited, counted, reset
from support.lab.telling import telling
from support.lab.watched import NAMES
from support.waiting import until

LAB = {"mode": "manual"}


@pytest.fixture
def told(built):
    reset(built, home=True)
    with telling(built) as told:
        yield told


@pytest.fixture
def parted(built, told, request):
    """Two Primaries are what makes a split brain: the audit begins when it is made, the count of
    mails before."""
    with counted(built, request.node.name, built.MAILS_A_SECOND) as mail:
        part(built)
        mail.flows()
        with audited(built):
            yield built, mail


def recover(lab, node, *arguments, check=True):
    return lab.zcsmgr(node, "recover-split-brain", *arguments, check=check)


def test_what_would_be_lost_is_shown_and_only_then_discarded(parted, told, tmp_path):
    lab, mail = parted
    suite = lab.pids(1, "master")
    assert len(told.in_the_end("DISK_SPLIT_BRAIN")) == 1
    for node in lab.nodes:
        assert "WHY_SPLIT_BRAIN" in lab.why(node)
    watch = Watch(lab, tmp_path)
    watch.sees("SplitBrain", "CopyNotCurrent", astapor=2, braavos=2)
    refused = recover(lab, 2, "--discard", NAMES[0], "--yes", check=False)
    assert refused.returncode == 1
    assert "zcsmgr stop zimbra" in refused.stderr

    list_loops = ("losetup", "--associated", lab.node_path(2, "disk", "optzimbra.img"))
    loops = command(*list_loops)
    shown = recover(lab, 1, "--discard", NAMES[1], check=False)
    assert shown.returncode == 1 and "--yes" in shown.stderr
    subjects = [line.strip() for line in shown.stdout.splitlines() if line.startswith("    ")][::2]
    # The newest come first; then what both had received in the seconds before the link was lost.
    assert sorted(subjects[:LOST]) == sorted(f"order {number + 1}" for number in range(LOST))
    assert all(subject.startswith("witness ") for subject in subjects[LOST:])
    assert "/opt/zimbra/store/0/7/msg/0/1-1.msg" in shown.stdout
    listed = lab.exec(2, "cat", "/var/lib/zcsmgr/lost-zimbra.txt").stdout
    assert listed.count("\tcustomer@got.com\t") == LOST
    lab.until("the examination's loop device is gone", lambda: command(*list_loops) == loops)
    assert any(side["split_brain"] for side in storages(lab, 1))

    answer = json.loads(recover(lab, 2, "--discard", NAMES[1], "--yes", "--json").stdout)
    assert answer["result"] == "done" and answer["losses"]["mails"] == len(subjects)
    assert answer["losses"]["list"][0]["subject"].startswith("order ")
    until("both copies are one again", lambda: all(
        side["link"] == "Connected" and side["disk"] == "UpToDate" for side in storages(lab, 1)))
    watch.sees_nothing()
    watch.judge()
    assert recover(lab, 1, "--discard", NAMES[1], "--yes", check=False).returncode == 1
    mail.flows()
    assert lab.pids(1, "master") == suite
    lab.zcsmgr(1, "move", "zimbra", NAMES[1])
    mail.flows()


def test_a_node_without_python_names_the_fix_and_still_recovers(parted):
    lab, mail = parted
    # The lab needs Python itself, so only the helper gets the exit code of a missing program.
    helper = f"{BUILD}/bin/lost_mail/main.py"
    lab.exec(2, "sh", "-ec", f"echo 'exit(127)' >/run/lab/missing; mount --bind /run/lab/missing {helper}")
    try:
        shown = " ".join(recover(lab, 1, "--discard", NAMES[1], "--yes").stdout.split())
    finally:
        lab.exec(2, "umount", helper)
    assert f"Cannot list the changes: {NAMES[1]} has no python3; install the package python3" in shown
    until("the replicas are in sync", lambda: all(
        side["link"] == "Connected" and side["disk"] == "UpToDate" for side in storages(lab, 1)))
    mail.flows()
